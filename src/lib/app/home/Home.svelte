<script lang="ts">
  import ActionCard from '#ui/screens/entry/ActionCard.svelte';
  import type { DemoActions } from '#ui/screens/entry/demos.ts';
  import RoomCodeForm from '#ui/screens/entry/RoomCodeForm.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { afterFirstPaint } from './after-first-paint.ts';
  import ClusterCard from './cluster/ClusterCard.svelte';
  import DemoButtons from './DemoButtons.svelte';
  import FeaturedScenarios from './FeaturedScenarios.svelte';
  import LearnCard from './LearnCard.svelte';
  import PeerToPeerFigure from './PeerToPeerFigure.svelte';

  /** The home page. Parts that need the protocols' code load after the first paint, into boxes of a fixed size. */
  interface Props {
    readonly demoActions: DemoActions;
    readonly onFollow: (typed: string) => Promise<boolean>;
  }
  const { demoActions, onFollow }: Props = $props();

  const cards = afterFirstPaint(
    () => import('#features/reference/protocol-pages/ProtocolCards.svelte'),
  );
</script>

<Page title="Consensus between browsers">
  {#snippet heading()}
    <div class="hero">
      <hgroup>
        <p class="soft">A playground for distributed consensus</p>
        <h1><span>Crash your replica.</span> <span>Cut it off.</span> <span>Make it lie.</span></h1>
      </hgroup>
      <div class="claim"><PeerToPeerFigure /></div>
      <div class="demos"><DemoButtons actions={demoActions} /></div>
      <div class="cluster"><ClusterCard /></div>
    </div>
  {/snippet}

  <div class="ways">
    <LearnCard />
    <ActionCard
      icon="groups"
      title="Run a room"
      text="Guests scan a code, and every phone is a replica. Bots fill the free seats."
    >
      <a class="button" href="#/rooms#starter">Start a room</a>
    </ActionCard>
    <ActionCard
      icon="qr"
      title="Join"
      text="The code is on the facilitator’s screen. You give your name in the next step."
    >
      <RoomCodeForm {onFollow} />
    </ActionCard>
  </div>

  <section>
    <header class="wrap">
      <h2>Protocols</h2>
      <p class="soft">Each has a page: how it works, how it breaks, and a cluster to try alone.</p>
    </header>
    <div class="protocols">
      {#await cards then { default: ProtocolCards }}
        <ProtocolCards />
      {:catch}
        <p>The protocols did not load.</p>
      {/await}
    </div>
  </section>

  <section>
    <header class="wrap">
      <h2>Explore</h2>
      <p class="soft">Watch a run go wrong, and take control at any moment.</p>
      <a href="#/explore">All things to explore</a>
    </header>
    <FeaturedScenarios />
  </section>

  <section>
    <header class="wrap">
      <h2>Write it yourself</h2>
      <p class="soft">In the page, with nothing to install.</p>
    </header>
    <div class="ways">
      <ActionCard
        icon="steps"
        title="Your own Raft"
        text="About 150 lines, in five stages. The simulator shows a short run that breaks them."
      >
        <a class="button" href="#/code"><Text value="Write a Raft" /></a>
      </ActionCard>
      <ActionCard
        icon="mask"
        title="Your own lie"
        text="Ten lines decide what your replica tells the others. Can they convict you?"
      >
        <a class="button" href="#/code/lie">Write a lie</a>
      </ActionCard>
    </div>
  </section>
</Page>

<style>
  .hero {
    display: grid;
    grid-template: 'title cluster' 1fr 'claim cluster' 'demos cluster' / minmax(0, 1fr) minmax(
        0,
        1.15fr
      );
    gap: var(--s4) var(--s6);
    margin-bottom: var(--s4);
  }

  hgroup {
    display: grid;
    grid-area: title;
    gap: var(--s3);
    align-self: end;
    font-weight: var(--semibold);
  }

  h1 {
    font-size: clamp(2rem, 4.1vw, 3.375rem);
    line-height: 1.05;
    letter-spacing: -0.035em;
  }

  h1 span {
    display: block;
  }

  .claim {
    grid-area: claim;
  }

  .demos {
    grid-area: demos;
  }

  .cluster {
    grid-area: cluster;
  }

  .ways {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s4);
  }

  section {
    margin-top: var(--s7);
  }

  header {
    gap: var(--s1) var(--s3);
    align-items: baseline;
    margin-bottom: var(--s4);
  }

  header p {
    flex: auto;
  }

  h2 {
    font-size: var(--t-xl);
  }

  .protocols {
    min-height: 302px;
  }

  /* On a phone, the cluster comes before the sentences, so that the first screen shows it. */
  @media (--narrow) {
    .hero {
      grid-template: 'title' 'cluster' 'claim' 'demos' / minmax(0, 1fr);
      gap: var(--s4);
    }

    hgroup p {
      display: none;
    }

    h1 span + span {
      display: inline;
    }

    section {
      margin-top: var(--s6);
    }
  }
</style>
