<script lang="ts">
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { WallTable } from '#ui/cluster/protocols/wall-table.ts';
  import { wallGridOf } from './tables.ts';

  /** A table that is readable from the back of a room. If it does not fit, it drops its note, then its oldest rows. */
  const { table, names }: { readonly table: WallTable; readonly names: readonly string[] } =
    $props();
  const { heads, lines, isBySeat } = $derived(wallGridOf(table, names));
  const headLength = $derived(Math.max(0, ...lines.map(({ head }) => head.length)));
  /** The font size, in em. Fewer columns allow a larger font. */
  const size = $derived(Math.min(1.35, 6 / (heads.length + (headLength > 3 ? 1.2 : 0))));
</script>

<div style:--size={size} {@attach fitToHeight}>
  <h2 data-spare={isBySeat ? 1 : undefined}><Text value={table.title} /></h2>
  {#if table.facts.length > 0}
    <table class={{ lined: isBySeat }}>
      <thead>
        <tr>
          <td style:width="{Math.min(isBySeat ? 9.5 : 7.5, 0.4 + 0.68 * headLength)}em"></td>
          {#each heads as head, i (i)}
            <th scope="col">
              <span class={{ ellipsis: !isBySeat }} translate={isBySeat ? undefined : 'no'}>
                <Text value={head} />
              </span>
            </th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each lines as { head, cells }, i (i)}
          <tr data-spare={2 + (isBySeat ? lines.length - i : i)}>
            {#if head}
              <th scope="row">
                <span class={{ ellipsis: isBySeat }}><Text value={head} /></span>
              </th>
            {:else}
              <td></td>
            {/if}
            {#each cells as cell, at (at)}
              <td>
                {#if cell}
                  <span
                    class={[
                      'cell',
                      cell.state,
                      { value: cell.colour, ellipsis: isBySeat || !cell.text.includes(' ') },
                    ]}
                    style:--colour={cell.colour}
                    translate={cell.colour ? 'no' : undefined}
                  >
                    <Text value={cell.text} />
                  </span>
                  {#if cell.state === 'done'}<i class="unseen">(committed)</i>{/if}
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if table.note}
    <p class="soft" data-spare="0"><Text value={table.note} /></p>
  {/if}
</div>

<style>
  div {
    display: grid;
    flex: 1;
    gap: 0.4em;
    align-content: safe center;
    min-height: 0;
    overflow: hidden;
    font-size: max(1em, var(--fit, 1) * var(--size) * 1em);
    line-height: 1.15;
  }

  h2 {
    font-size: 1.1em;
  }

  table {
    width: 100%;
    table-layout: fixed;
  }

  th,
  td {
    position: relative;
    height: 1.9em;
    padding: 0.12em;
    color: var(--ink);
    font-size: 1em;
  }

  .lined :is(th, td) {
    height: 1.5em;
    padding-block: 0.05em;
  }

  thead th {
    font-weight: var(--bold);
    text-align: center;
  }

  tbody th {
    font-weight: var(--regular);
    text-align: left;
  }

  tbody tr {
    border-top: 1px solid var(--line);
  }

  span {
    display: block;
  }

  span:not(.ellipsis) {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }

  .cell {
    padding: 0.15em 0.05em;
    text-align: center;
    border: 0.11em solid transparent;
    border-radius: 0.3em;
  }

  .lined .cell {
    padding-block: 0;
  }

  .open {
    background: color-mix(in srgb, var(--colour, transparent) 35%, transparent);
    border-color: var(--ink-soft);
    border-style: dashed;
  }

  .done {
    background: var(--colour, var(--ok-wash));
    border-color: var(--ink);
  }

  .plain.value {
    background: var(--colour);
  }

  .plain.value,
  .done.value {
    color: var(--on-term);
  }

  .fault {
    color: var(--fail);
    background: var(--fail-wash);
  }
</style>
