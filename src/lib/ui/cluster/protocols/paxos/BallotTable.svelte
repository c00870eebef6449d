<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import ValueLegend from '#ui/cluster/protocols/ValueLegend.svelte';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import type { BallotRow } from './ballot-grid.ts';

  /** A row for each ballot, the highest on top, and a column for each acceptor. */
  const {
    seats,
    rows,
  }: { readonly seats: readonly SeatView[]; readonly rows: readonly BallotRow[] } = $props();

  const rowsMax = 10;
  const shown = $derived(rows.slice(0, rowsMax));
  const cards = $derived(
    new Set(shown.flatMap(({ cells }) => cells.flatMap(({ card }) => card ?? []))),
  );
  const columns = $derived(
    seats.map(({ name, condition }) => ({ name, below: condition === 'crashed' ? condition : '' })),
  );
</script>

<ScrollRegion role="group" label="Ballots and acceptors">
  <ReplicaTable translate="no" corner="Ballot" {columns} isCentred>
    {#each shown as row (`${row.ballot} ${row.step}`)}
      <tr style:--ballot={eraColour(row.ballot, 1)}>
        <th scope="row" style:padding-left="{Math.min(row.side, 3) * 1.5}em">
          <b>{row.ballot}{row.step > 0 ? `.${row.step}` : ''}</b>
          {row.owner}
          <small class={{ overruled: row.isOverruled }}>{row.note}</small>
          {#if row.chosen}<small class="chosen">chosen here</small>{/if}
        </th>
        {#each row.cells as { card, promise, isClosed }, i (i)}
          <td class={{ closed: isClosed }}>
            {#if card}
              <span
                class={['card', { chosen: card === row.chosen }]}
                translate="no"
                style:background={card.colour}
              >
                {card.name}
              </span>
            {/if}
            {#if promise}<span class="bar {promise}">promised</span>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </ReplicaTable>
</ScrollRegion>
<ValueLegend values={[...cards]} />

<style>
  tr {
    vertical-align: bottom;
  }

  th {
    font-weight: var(--regular);
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--t-xs);
  }

  .overruled {
    text-decoration: line-through;
  }

  small.chosen {
    color: var(--ok);
    font-weight: var(--bold);
  }

  b,
  .card,
  .bar {
    border-radius: 4px;
    background: var(--ballot);
    color: var(--on-term);
  }

  b {
    padding: 1px 6px;
  }

  .card {
    display: block;
    max-width: 14ch;
    white-space: nowrap;
    margin: 4px auto;
    padding: 4px;
    font-weight: var(--semibold);
  }

  .card.chosen {
    outline: 2px solid var(--ok);
    outline-offset: -2px;
  }

  .bar {
    display: block;
    font-size: var(--t-xs);
    line-height: 1.2;
  }

  .bar.earlier {
    border-bottom: 2px solid var(--ballot);
    background: var(--surface);
    color: var(--ink-soft);
  }

  .closed {
    background: repeating-linear-gradient(135deg, var(--line) 0 1px, transparent 1px 7px);
  }
</style>
