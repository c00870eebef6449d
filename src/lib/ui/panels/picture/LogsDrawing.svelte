<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ForkNote from '#ui/cluster/stage/ForkNote.svelte';
  import LegendMarks from '#ui/cluster/stage/legend/LegendMarks.svelte';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import { logRows } from '#ui/cluster/stage/log/log-rows.ts';
  import LogRows from '#ui/cluster/stage/log/LogRows.svelte';

  /** The logs for a file, as a table or in rows, with their legend. */
  const { seats, isInRows }: { readonly seats: readonly SeatView[]; readonly isInRows: boolean } =
    $props();

  /** As many entries as fit on a slide. The table of a large cluster has no more than six anyway. */
  const rowsMax = $derived(isInRows || seats.length > 12 ? 6 : 10);

  const room = getRoomProtocol();
  const { terms, instances, isUnordered } = $derived(room.screen);
  const isCut = $derived(seats.some(({ summary }) => (summary?.lastIndex ?? 0) > rowsMax));
  const fontPx = $derived.by(() => {
    const columns = logRows(seats, rowsMax).length;
    return Math.max(12, Math.min(105 / seats.length, 21, 700 / (8 + 6.2 * columns)));
  });
</script>

<div class="logs stack">
  {#if isInRows}
    <div class="large" style:font-size="{fontPx}px"><LogRows {seats} columnsMax={rowsMax} /></div>
  {:else}
    <ForkNote {seats} />
    <DecisionTable {seats} {rowsMax} />
  {/if}
  {#if !isUnordered}
    <div class="legend soft">
      <LegendMarks only={new Set(['entries'] as const)} />
      <p class="small">
        <Text value="The number in a box is its {terms.era}." />
        {#if !isInRows && !instances}
          <Text value="A blue line marks how far a replica has {terms.committedWord}." />
        {/if}
        {#if isCut}<Text value="Older {terms.entries} are left out." />{/if}
      </p>
    </div>
  {/if}
</div>

<style>
  .logs {
    grid-template-columns: minmax(0, 1fr);
  }

  .large {
    justify-self: center;
  }

  .legend,
  .legend :global(ul) {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s6);
    align-items: center;
    justify-content: center;
  }
</style>
