<script lang="ts">
  import type { PrinterStatusBoard } from '#features/printer/device/messages.ts';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import PrintedPages from './PrintedPages.svelte';
  import LockBeliefBars from './LockBeliefBars.svelte';
  import SessionList from './SessionList.svelte';
  import {
    describeIgnoredSender,
    scenePaperOf,
    describeLockWaiters,
    type PrinterUsers,
  } from './view.ts';

  /** What the printer's tab knows: the paper, who believes that they hold the lock, and who is here. */
  interface Props {
    readonly board: PrinterStatusBoard;
    readonly people: PrinterUsers;
    readonly isWall?: boolean;
  }
  const { board, people, isWall = false }: Props = $props();
  const paper = $derived(scenePaperOf(board, people));
  const waiting = $derived(describeLockWaiters(board, people));
  const ignored = $derived(describeIgnoredSender(board, people));
</script>

<div class={['printer', { wall: isWall }]} {@attach isWall && fitToHeight}>
  {#if ignored}
    <p class="tone-fail" role="alert"><Text value={ignored} /></p>
  {/if}
  <PrintedPages panel={paper} />
  <p class="waiting number"><Text value={waiting} /></p>
  <div class="below">
    <LockBeliefBars beliefs={board.beliefs} {people} />
    <SessionList title="Who is here" here={board.here} {people} />
  </div>
</div>

<style>
  .printer {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.8em;
    align-content: start;
    min-width: 0;
    padding: 0.4em var(--edge, 0);
    font-size: 0.85em;
    line-height: 1.25;
  }

  .wall {
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1em);
  }

  .waiting {
    min-height: 1lh;
    margin-block: -0.3em;
    font-weight: var(--semibold);
  }

  .below {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18em), 1fr));
    gap: 0.8em 2em;
  }

  /* A full room has 31 names, and they need more width than the bars. */
  .wall .below:has(:global(li:nth-child(13))) {
    grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
  }
</style>
