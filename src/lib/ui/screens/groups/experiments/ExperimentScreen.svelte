<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import type { GroupFollower, GroupState } from '#runtime/groups/follower.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import { plainWordingOf } from '#ui/cluster/wall/wall-text.ts';
  import type { RoomView } from '#ui/screens/room/room-view.ts';
  import GroupBanner from '../GroupBanner.svelte';
  import { describeCopies, describeEvidence, lieSeatNames } from './experiment-text.ts';
  import LiePicture from './LiePicture.svelte';
  import { memberLinesOf } from './member-lines.ts';
  import RoleCard from './RoleCard.svelte';

  /** A phone during an experiment: the copies of its group, and at most one button. */
  interface Props {
    readonly view: RoomView;
    readonly groups: GroupState;
    readonly experiment: NonNullable<GroupState['experiment']>;
    readonly actions: Pick<GroupFollower, 'chooseWords' | 'playRole'>;
    readonly nameOf: (id: MemberId) => string;
    readonly notes: Snippet;
    readonly onLeave: () => void;
  }
  const { view, groups, experiment, actions, nameOf, notes, onLeave }: Props = $props();
  const { trial, role } = $derived(experiment);
  const names = $derived(view.seats.map(({ name }) => name));
  const lie = $derived(trial?.outcome ? trial.lie : null);
  const lieNames = $derived(lie ? lieSeatNames(lie, nameOf) : []);
  const [heading, detail] = $derived(
    lie
      ? [describeCopies(lie), describeEvidence(lie, lieNames)]
      : memberLinesOf(experiment, { names, isSeated: view.header.seated }),
  );
</script>

<div class="screen">
  <GroupBanner {groups} />
  <main>
    {@render notes()}
    <div class={['picture', { drawn: lie }]}>
      {#if lie}
        <LiePicture {lie} names={lieNames} />
      {:else}
        <Ring picture={view} wording={plainWordingOf(view)} />
      {/if}
    </div>
    <section aria-label="Your part">
      {#if role && role.secondsLeft !== null && trial?.deal}
        <RoleCard
          {role}
          deal={trial.deal}
          {names}
          isBot={!view.seats[role.seat]?.mine}
          onWords={(words) => actions.chooseWords(words)}
          onPress={() => actions.playRole()}
        />
      {:else}
        <div class="stack tight" role="status">
          <h1><Explained text={heading} /></h1>
          <p><Text value={detail} /></p>
        </div>
      {/if}
    </section>
  </main>
  <footer><button class="quiet" type="button" onclick={onLeave}>Leave the room</button></footer>
</div>

<style>
  .screen,
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
  }

  .screen {
    min-height: 100dvh;
    background: var(--surface);
  }

  .picture {
    position: relative;
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 13rem;
  }

  .drawn {
    align-items: center;
    padding: var(--s2);
    font-size: clamp(1rem, 3dvh, 1.6rem);
  }

  section {
    min-height: 7.5rem;
    padding: var(--s3) max(var(--s3), 50% - 16rem) 0;
    font-size: var(--t-l);
    line-height: 1.25;
    background: var(--page);
    border-top: 1px solid var(--line);
  }

  h1 {
    font-size: 1.15em;
  }

  footer {
    padding-bottom: env(safe-area-inset-bottom);
    text-align: center;
    background: var(--page);
  }

  @media (--phone) {
    .drawn {
      font-size: 1rem;
    }
  }

  @media (--phone-sideways) {
    main {
      display: grid;
      grid-template-columns: 1fr 1fr;
    }

    main > :global(.note) {
      grid-column: 1 / -1;
    }
  }
</style>
