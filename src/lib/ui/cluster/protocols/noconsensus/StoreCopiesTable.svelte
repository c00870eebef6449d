<script lang="ts">
  import { lostWritesMax } from '#protocols/noconsensus/merging.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import type { StoreCopiesProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import { describeConvergence, storeKeyRows, lostWrites } from './store-copies.ts';

  /** Each seat's value of the newest keys, in the colour of its writer. Below them: the writes that were lost. */
  const { seats, rowsMax, label }: StoreCopiesProps = $props();
  const people = getPeopleDirectory();
  const rows = $derived(storeKeyRows(seats, rowsMax, people));
  const lost = $derived(lostWrites(seats, people));
</script>

<div class="stack tight">
  {#if rows.length === 0}
    <p class="small soft">Nothing is written yet.</p>
  {:else}
    <p class="small"><Text value={describeConvergence(seats)} /></p>
    <ScrollRegion label={label ?? 'The copy of each replica'} framed>
      <ReplicaTable translate="no" corner="Key" columns={seats} widthsPx={{ other: 52 }}>
        {#each rows as { key, cells }, row (row)}
          <tr>
            <th scope="row" translate="no">{key}</th>
            {#each cells as cell, i (i)}
              <td>
                {#if typeof cell === 'string'}
                  <span class="note soft">{cell === 'absent' ? 'none' : 'not shown'}</span>
                {:else}
                  <span class="cell" style:background={cell.colour}>
                    {#if cell.value === null}
                      <i>deleted</i>
                    {:else}
                      <b translate="no">{cell.value}</b>
                    {/if}
                  </span>
                  {#if cell.by}<span class="note soft ellipsis">by {cell.by}</span>{/if}
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </ReplicaTable>
    </ScrollRegion>
  {/if}
  {#if lost.length > 0}
    <h3 class="small tone-fail">Acknowledged, and overwritten unseen</h3>
    <ul class="small" aria-label="Lost writes">
      {#each lost.slice(0, lostWritesMax) as { text }, i (i)}
        <li><Text value={text} /></li>
      {/each}
    </ul>
    {#if lost.length >= lostWritesMax}
      <p class="small soft">These are the newest. Earlier ones are warnings in the events.</p>
    {/if}
  {/if}
</div>

<style>
  tr {
    vertical-align: top;
    overflow-wrap: anywhere;
  }

  .cell {
    display: block;
    padding: 0 2px;
    color: var(--on-term);
    border-radius: 4px;
  }

  .cell,
  .note {
    font-size: var(--t-xs);
  }

  .note {
    display: block;
  }
</style>
