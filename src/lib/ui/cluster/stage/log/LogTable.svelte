<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import { on } from 'svelte/events';
  import type { RemovedLogEntries } from '#ui/cluster/time/stage-history.ts';
  import { committedIndexOf, type SeatView } from '#runtime/cluster/seat-view.ts';
  import { logColumns } from './columns.ts';
  import LogCommand from './LogCommand.svelte';
  import LogEntry from './LogEntry.svelte';
  import LogColumnHeader from './LogColumnHeader.svelte';
  import {
    describeLogCell,
    highestTermIn,
    logRows,
    notStoredReasonAt,
    versionLabelsOf,
  } from './log-rows.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { watchWidth } from '#ui/base/kit/layout/watch-width.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The table of all replicas' logs: one row for each index (newest last), one column for each replica. */
  interface Props {
    readonly seats: readonly SeatView[];
    /** While the user views the past: the entries that were removed later. */
    readonly removed?: RemovedLogEntries | undefined;
    readonly rowsMax?: number;
    /** The table's name for screen readers, needed if a screen has several such tables. */
    readonly label?: string;
  }
  const { seats, removed, rowsMax = 24, label }: Props = $props();

  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  /** Large clusters show fewer rows, because drawing takes time for each cell. */
  const height = $derived(Math.min(rowsMax, Math.max(6, Math.floor(120 / seats.length))));
  const rows = $derived(logRows(seats, height));
  const newest = $derived(rows.at(-1)?.index ?? 0);
  let width = $state(0);
  const names = $derived(seats.map(({ name }) => name));
  const { indexPx, commandPx, cellPx, isUpright, isStacked, charactersMax } = $derived(
    logColumns(width, names, { index: newest, mark: terms.eraLabel(highestTermIn(rows)) }),
  );

  /** Keeps the newest row in sight when the table grows or its frame shrinks, unless somebody has scrolled up to read. */
  const follow: Attachment<HTMLElement> = (node) => {
    let isFollowing = true;
    let top = 0;
    const stopListening = on(node, 'scroll', () => {
      const isAtEnd = node.scrollHeight - node.scrollTop - node.clientHeight < 20;
      isFollowing = isAtEnd || (isFollowing && node.scrollTop >= top);
      top = node.scrollTop;
    });
    const sizes = new ResizeObserver(() => isFollowing && (node.scrollTop = node.scrollHeight));
    for (const box of [node, ...node.children]) sizes.observe(box);
    return () => {
      stopListening();
      sizes.disconnect();
    };
  };
</script>

<ScrollRegion {@attach follow} label={label ?? terms.logs} framed>
  <div {@attach watchWidth((px) => (width = px))}>
    <table
      style:--index="{indexPx}px"
      style:--value-width={isStacked ? '100%' : 'auto'}
      style:--cell="{cellPx}px"
      style:min-width="{indexPx + commandPx + seats.length * cellPx}px"
    >
      <thead>
        <tr>
          <th class="index" scope="col">
            <span class="unseen"><Text value={terms.entry} /></span>#
          </th>
          <th class="command" scope="col">command</th>
          {#each seats as seat (seat.id)}
            <th class={['cell', { stale: seat.stale }]} scope="col">
              <LogColumnHeader {seat} {isUpright} first={rows[0]?.index ?? 1} />
            </th>
          {/each}
        </tr>
      </thead>
      <tbody>
        <!-- Rows are keyed modulo the row count, so that a new row reuses the DOM elements of the row it pushes out. -->
        {#each rows as row (row.index % height)}
          {const values = $derived(versionLabelsOf(row, { charactersMax, empty: terms.noop }))}
          <tr>
            <th class="index number" translate="no" scope="row">{row.index}</th>
            <td class="command"><LogCommand versions={row.versions} {values} /></td>
            {#each seats as seat, i (seat.id)}
              {const cell = $derived(row.cells[i] ?? ({ kind: 'none' } as const))}
              <td
                class={{
                  frontier: committedIndexOf(seat.summary) === row.index,
                  stale: seat.stale,
                }}
                title={describeLogCell(seat, row.index, cell, terms)}
              >
                <LogEntry
                  {cell}
                  value={cell.kind === 'entry' ? values[cell.version] : undefined}
                  notStored={notStoredReasonAt(seat, row.index)}
                  removedAfterMs={removed?.get(seat.id)?.get(row.index)}
                />
              </td>
            {/each}
          </tr>
        {:else}
          <tr>
            <td class="empty soft" colspan={seats.length + 2}>
              <Text value={terms.emptyLogText} />
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</ScrollRegion>

<style>
  div {
    container: log / inline-size;
  }

  table {
    table-layout: fixed;
    border-collapse: separate;
    border-spacing: 0;
    font-size: var(--t-xs);
  }

  th,
  td {
    padding: 2px 1px;
  }

  thead {
    position: sticky;
    top: 0;
    z-index: 2;
    background: var(--raised);
  }

  thead th {
    padding-block: var(--s1);
    vertical-align: bottom;
    border-bottom: 1px solid var(--line-strong);
  }

  .cell {
    width: var(--cell);
  }

  /* The index and command columns stay visible while the replicas' columns scroll sideways. */
  .index,
  .command {
    position: sticky;
    z-index: 1;
    font-weight: var(--regular);
    background: var(--raised);
  }

  .index {
    left: 0;
    width: var(--index);
    padding-inline: 0 6px;
    color: var(--ink-soft);
    text-align: right;
    white-space: nowrap;
  }

  .command {
    left: var(--index);
    padding-inline: 0 var(--s1);
  }

  thead :is(.index, .command) {
    color: var(--ink-soft);
  }

  td {
    border-bottom: 2px solid transparent;
  }

  /* Align at the top, so that an entry with a note below it stays level with its neighbours. */
  td:not(.command) {
    vertical-align: top;
  }

  td.frontier {
    border-bottom-color: var(--ok);
  }

  .stale {
    --ink: var(--ink-faint);

    color: var(--ink);
    filter: saturate(0.3);
  }

  .empty {
    padding: var(--s4);
    font-size: var(--t-s);
  }
</style>
