<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { instanceRows } from '#ui/cluster/model/consensus-instances.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import LogTable from './LogTable.svelte';

  /** What each replica has decided: its log, or in a protocol without one its instances or its keys. */
  const props: ComponentProps<typeof LogTable> = $props();
  const { seats, rowsMax = 8, label } = $derived(props);
  const room = getRoomProtocol();
  const { terms, instances, copies } = $derived(room.screen);
</script>

{#if copies}
  {#await copies() then { default: Copies }}
    <Copies {seats} {rowsMax} {label} />
  {:catch}
    <p class="small soft">This protocol’s picture could not be loaded.</p>
  {/await}
{:else if instances}
  <ScrollRegion label={label ?? terms.logs} framed>
    <ReplicaTable
      corner="#"
      cornerLabel={terms.entry}
      columns={seats}
      widthsPx={{ first: 44, other: 64 }}
    >
      {#each instanceRows(seats, rowsMax) as { instance, cells, isSplit } (instance)}
        <tr>
          <th class="number" scope="row">
            <Text value={instance} />{#if isSplit}<span class="note tone-fail">differ</span>{/if}
          </th>
          {#each cells as cell, i (i)}
            <td>
              {#if cell}
                {const { input, decision, phase } = $derived(cell)}
                <span class={['cell', { decided: decision !== null }]}>
                  <b class="number" style:background={eraColour(phase, terms.firstEra)}>
                    <span class="unseen"><Text value={terms.era} /></span>
                    <Text value={terms.eraLabel(phase)} />
                  </b>
                  <span class="word">
                    <Text value={decision === null ? 'open' : instances.values[decision]} />
                  </span>
                </span>
                {#if input !== null}
                  <span class="note soft"><Text value="input: {instances.values[input]}" /></span>
                {/if}
              {/if}
            </td>
          {/each}
        </tr>
      {:else}
        <tr>
          <td class="soft" colspan={seats.length + 1}><Text value={terms.emptyLogText} /></td>
        </tr>
      {/each}
    </ReplicaTable>
  </ScrollRegion>
{:else}
  <LogTable {...props} />
{/if}

<style>
  tr {
    vertical-align: top;
  }

  .cell {
    display: flex;
    flex-wrap: wrap;
    overflow: hidden;
    color: var(--ink-soft);
    border: 1.5px dashed var(--line-strong);
    border-radius: 4px;
  }

  .decided {
    color: var(--ink);
    font-weight: var(--semibold);
    border: 1.5px solid var(--ink-soft);
  }

  b {
    padding: 0 var(--s1);
    color: var(--on-term);
  }

  .word {
    padding: 0 2px;
    font-size: var(--t-xs);
  }

  .note {
    display: block;
    font-size: var(--t-xs);
  }
</style>
