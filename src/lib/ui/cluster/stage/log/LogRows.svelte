<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { valueLabelsOf } from '#ui/cluster/model/value-labels.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { describeLogCell, logRows, notStoredReasonAt } from './log-rows.ts';
  import LogColumnHeader from './LogColumnHeader.svelte';
  import LogCommand from './LogCommand.svelte';
  import LogEntry from './LogEntry.svelte';

  /** The newest entries of the logs as papers draw them: a row for each replica, a column for each index. It grows with its font. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly columnsMax?: number;
  }
  const { seats, columnsMax = 6 }: Props = $props();

  /** Short logs get empty columns, so that the picture stays in place while they grow. */
  const columnsMin = 3;
  const charactersMax = 7;

  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const columns = $derived(
    logRows(seats, columnsMax).map((column) => {
      const batches = column.versions.map(({ batch }) => batch);
      const labels = valueLabelsOf(batches, { charactersMax, empty: terms.noop });
      const hasLetter = labels.some(({ name, letter }) => name === letter);
      // Only terms have colours here, so that a committed entry is filled and any other is not.
      const values = labels.map((label) => ({ ...label, colour: 'none' }));
      return { ...column, hasLetter, values: hasLetter && values.length === 1 ? [] : values };
    }),
  );
  const first = $derived(columns[0]?.index ?? 1);
  const count = $derived(Math.max(columnsMin, columns.length));
  /** Whether some value is too long for its cell. The commands then stand below the columns. */
  const needsCommands = $derived(columns.some(({ hasLetter }) => hasLetter));
</script>

<table>
  <thead>
    <tr>
      <th class="soft" scope="col"><Text value={terms.entry} /></th>
      {#each { length: count } as _, i (i)}
        <th class="index soft number" scope="col" translate="no">{first + i}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each seats as seat, place (seat.id)}
      <tr>
        <th scope="row">
          <LogColumnHeader seat={{ ...seat, mine: false }} {first} isUpright={false} />
        </th>
        {#each columns as { index, cells, values } (index)}
          {const cell = $derived(cells[place] ?? ({ kind: 'none' } as const))}
          <td title={describeLogCell(seat, index, cell, terms)}>
            <LogEntry
              {cell}
              value={cell.kind === 'entry' ? values[cell.version] : undefined}
              notStored={notStoredReasonAt(seat, index)}
            />
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  {#if needsCommands}
    <tfoot>
      <tr>
        <td></td>
        {#each columns as { index, versions, values } (index)}
          <td><LogCommand {versions} values={versions.length > 1 ? values : []} /></td>
        {/each}
      </tr>
    </tfoot>
  {/if}
</table>

<style>
  table {
    --entry-font: 1em;
    --entry-edge: max(1.5px, 0.1em);
    --value-width: auto;

    width: auto;
  }

  th,
  td {
    padding: 0.2em 0.12em;
  }

  tbody tr {
    height: 2.5em;
  }

  tr > :first-child {
    min-width: 4.4em;
    max-width: 8em;
    padding-right: 0.5em;
  }

  thead th {
    padding-block: 0;
    font-weight: var(--regular);
  }

  .index {
    width: 6.2em;
    min-width: 6.2em;
    text-align: center;
  }

  td :global(b.number) {
    min-width: 1.9em;
  }

  td :global(.entry) {
    flex-wrap: nowrap;
  }

  td :global(.entry:not(.committed) .value) {
    color: var(--ink);
  }

  tfoot td {
    max-width: 6.2em;
    vertical-align: top;
  }
</style>
