<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { GroupState } from '#runtime/groups/follower.ts';
  import QrCode from '#ui/base/kit/graphics/QrCode.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import RoomCode from '#ui/screens/lobby/RoomCode.svelte';
  import {
    boardScreensText,
    describeGroupBoard,
    explainGroupBoard,
    gatheringText,
  } from './board-text.ts';
  import ExperimentCounts from './experiments/ExperimentCounts.svelte';
  import GroupGrid from './GroupGrid.svelte';
  import GroupKey from './GroupKey.svelte';

  /** The wall of a room that is split into groups. It must not import protocol code, because hall screens load it. */
  interface Props {
    readonly groups: GroupState;
    /** The code of the main room. With `url`, it makes up the invitation. */
    readonly code: string;
    readonly url: string;
    readonly notes: Snippet;
    readonly foot: Snippet;
    /** The facilitator's controls for one group. */
    readonly orders?: Snippet<[number: number]> | undefined;
  }
  const { groups, code, url, notes, foot, orders }: Props = $props();
  const { board } = $derived(groups);
  const counts = $derived(board?.counts ?? []);
  const instruction = $derived(board?.isGathering ? gatheringText : groups.instruction);
  const large = new MediaQuery(media['not-phone']);
</script>

<SlideLayout isWall {notes} {foot}>
  <div class="groups">
    <div class="head">
      {#if counts.length > 0}<ExperimentCounts {counts} isRunning />{/if}
      <div class={['state', { second: counts.length > 0 }]}>
        <h1 class="number"><Text value={describeGroupBoard(groups)} /></h1>
        {#if board}
          <p><Text value={explainGroupBoard(board)} /></p>
        {/if}
      </div>
      {#if instruction}
        <p class="instruction dark" dir="auto"><Text value={instruction} /></p>
      {/if}
    </div>
    {#if board}
      <GroupGrid {board} fillsParent={large.current} {orders} />
    {:else if !orders && groups.isAnswered && groups.isCoordinatorHere}
      <p class="soft"><Text value={boardScreensText} /></p>
    {/if}
    <div class="side">
      <div class="invitation">
        <QrCode text={url} label="QR code of {url}" />
        <p class="small soft">Scan to join</p>
        <p class="code"><RoomCode {code} /></p>
      </div>
      {#if board && !board.isGathering}<GroupKey {board} />{/if}
    </div>
  </div>
</SlideLayout>

<style>
  .groups {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em 0.9em;
    align-content: start;
    min-height: 0;
    padding: 0.5em var(--edge);
    overflow: auto;
  }

  /* Reserves two lines, so that the rings do not move when the heading gets longer. */
  .state {
    align-content: center;
    min-height: 2.4em;
    font-size: 1.35em;
    line-height: 1.2;
  }

  h1 {
    font-size: 1em;
  }

  .state p {
    font-size: max(var(--t-s), 0.7em);
  }

  .second {
    display: flex;
    gap: 0.6em;
    align-items: center;
    min-height: 2em;
  }

  .second h1 {
    flex: none;
    max-width: 60%;
  }

  .instruction {
    margin-top: 0.3em;
    padding: 0.25em 0.6em;
    color: var(--value-yellow);
    font-size: 1.2em;
    font-weight: var(--bold);
    line-height: 1.25;
    background: var(--raised);
    border-radius: var(--radius-l);
  }

  .side {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.7em;
  }

  .invitation {
    justify-self: center;
    width: min(100%, 12em);
    line-height: 1.25;
    text-align: center;
  }

  .code {
    font-size: 1.6em;
  }

  @media (--phone) {
    .state {
      font-size: 1em;
    }
  }

  @media (--not-phone) {
    .groups {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 8em;
    }

    /* The key has no say in the size of the grid, so the rings do not move when it changes. */
    .side {
      grid-area: 1 / 2 / 3;
      contain: size;
    }
  }
</style>
