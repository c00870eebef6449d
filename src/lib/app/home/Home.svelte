<script lang="ts">
  import ActionCard from '#ui/screens/entry/ActionCard.svelte';
  import type { DemoActions } from '#ui/screens/entry/demos.ts';
  import RoomCodeForm from '#ui/screens/entry/RoomCodeForm.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import ClusterCard from './cluster/ClusterCard.svelte';
  import DemoButtons from './DemoButtons.svelte';
  import LearnCard from './LearnCard.svelte';
  import PeerToPeerFigure from './PeerToPeerFigure.svelte';

  /** The home page. Its one main button starts the demo. */
  interface Props {
    readonly demoActions: DemoActions;
    /** Called when the page has loaded all that it shows. */
    readonly onLoaded: () => void;
    readonly onFollow: (typed: string) => Promise<boolean>;
  }
  const { demoActions, onLoaded, onFollow }: Props = $props();
</script>

<Page title="Consensus between browsers">
  {#snippet heading()}
    <div class="hero">
      <hgroup>
        <p class="soft">A playground for distributed consensus</p>
        <h1><span>Crash your replica.</span> <span>Cut it off.</span> <span>Make it lie.</span></h1>
      </hgroup>
      <div class="demos"><DemoButtons actions={demoActions} /></div>
      <div class="cluster"><ClusterCard {onLoaded} /></div>
      <div class="claim"><PeerToPeerFigure /></div>
    </div>
  {/snippet}

  <div class="ways">
    <LearnCard />
    <ActionCard
      icon="groups"
      title="Run a room"
      text="Guests scan a code, and every phone is a replica. Bots fill the free seats."
    >
      <div class="pair">
        <a class="button" href="#/rooms#starter">Start a room</a>
        <a class="button" href="#/rooms#workshops">Hold a workshop</a>
      </div>
    </ActionCard>
    <ActionCard icon="qr" title="Join" text="The code is on the facilitator’s screen.">
      <RoomCodeForm {onFollow} />
    </ActionCard>
  </div>
</Page>

<style>
  .hero {
    display: grid;
    grid-template: 'title cluster' 1fr 'demos cluster' 'claim cluster' 1fr / minmax(0, 1fr) minmax(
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
    align-self: center;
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

  .pair {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }

  .pair a {
    flex: auto;
    padding-inline: var(--s2);
  }

  /* On a phone, the cluster comes before the sentences, so that the first screen shows it below the button. */
  @media (--narrow) {
    .hero {
      grid-template: 'title' 'demos' 'cluster' 'claim' / minmax(0, 1fr);
      gap: var(--s4);
    }

    hgroup p {
      display: none;
    }

    h1 span + span {
      display: inline;
    }
  }
</style>
