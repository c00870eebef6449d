<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { timestampInversionsOf, paidTransfersOf } from '#features/banks/device/status-board.ts';
  import type { BanksView } from './view.ts';

  /** The last payments in two orders. Lines cross where the timestamps contradict what happened. */
  interface Props {
    readonly view: BanksView;
  }
  const { view }: Props = $props();

  const shownMax = 4;
  const happened = $derived(paidTransfersOf(view.board).slice(-shownMax));
  const stamped = $derived(happened.toSorted((a, b) => a.timestamp - b.timestamp));
  const crossed = $derived(new Set(timestampInversionsOf(happened).flat()));
  const middleOf = (place: number) => `${(100 * (place + 0.5)) / happened.length}%`;
</script>

{#snippet line(label: string, transfers: typeof happened)}
  <span class="soft"><Text value={label} /></span>
  <ol aria-label={label}>
    {#each transfers as transfer, i (i)}
      <li class:tone-fail={crossed.has(transfer)} translate="no">{view.names[transfer.from]}</li>
    {/each}
  </ol>
{/snippet}

<div class="threads">
  {@render line('As it happened', happened)}
  <svg aria-hidden="true">
    {#each happened as transfer, i (i)}
      <line
        class:crossed={crossed.has(transfer)}
        x1={middleOf(i)}
        x2={middleOf(stamped.indexOf(transfer))}
        y1="5%"
        y2="95%"
      />
    {/each}
  </svg>
  {@render line('By timestamp', stamped)}
</div>

<style>
  .threads {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    column-gap: 0.6em;
  }

  ol {
    display: flex;
    padding: 0;
    list-style: none;
    background: var(--paper);
    border-radius: var(--radius);
  }

  li {
    flex: 1;
    overflow: hidden;
    font-weight: var(--semibold);
    text-align: center;
    white-space: nowrap;
    text-overflow: ellipsis;
  }

  svg {
    grid-column: 2;
    width: 100%;
    height: 1.8em;
  }

  line {
    stroke: var(--ink-soft);
    stroke-width: 0.12em;
  }

  .crossed {
    stroke: var(--fail);
  }
</style>
