<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ValueLegend from '#ui/cluster/protocols/ValueLegend.svelte';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import LogColumn from './LogColumn.svelte';
  import { logComparisonOf, operationLabelsOf, type CandidateLog } from './log-comparison.ts';

  /** Shows the order of primaries, and how the newest chose its log: by last normal view ("label"), then by length. */
  const { seats, Explained }: ProtocolDetailProps = $props();
  const comparison = $derived(logComparisonOf(seats));
  const titles = {
    'first view': 'The labels in',
    changing: 'The logs before',
    chosen: 'The choice of a log for',
  };
</script>

{#snippet answer(column: CandidateLog, isYes: boolean | null, value: string)}
  <td class={['answer', { wins: column.wins, yes: isYes }]}>
    {#if isYes !== null}
      <Text value="{isYes ? '✓ yes' : '✗ no'}: {value}" />
    {:else if column.log}
      <Text value="already out" />
    {/if}
  </td>
{/snippet}

{#if comparison}
  {const { view, stage, columns, text } = $derived(comparison)}
  {const values = $derived(operationLabelsOf(columns))}
  {const heads = $derived(
    columns.map(({ name, turn, wins }) => ({
      name,
      below: `leads v${turn}`,
      isChosen: wins,
    })),
  )}
  {const title = $derived(`${titles[stage]} view ${view}`)}
  <section class="stack tight" aria-label={title}>
    <h3><Text value={title} /></h3>
    <ScrollRegion role="group" label="Logs side by side">
      <ReplicaTable translate="no" columns={heads} widthsPx={{ first: 58, other: 50 }} isCentred>
        <tr>
          <th scope="row">Label</th>
          {#each columns as { id, log, absence, wins } (id)}
            <td class={{ wins }}>
              {#if log}
                <b class="label" style:background={eraColour(log.lastNormal, 0)}>
                  view {log.lastNormal}
                </b>
              {:else}
                {absence}
              {/if}
            </td>
          {/each}
        </tr>
        {#if stage !== 'first view'}
          <tr>
            <th scope="row">Log</th>
            {#each columns as { id, log, wins } (id)}
              <td class={{ wins }}>
                {#if log}<LogColumn {log} {values} />{/if}
              </td>
            {/each}
          </tr>
        {/if}
        {#if stage === 'chosen'}
          <tr>
            <th scope="row">Newest label?</th>
            {#each columns as column (column.id)}
              {@render answer(column, column.isNewest, `v${column.log?.lastNormal}`)}
            {/each}
          </tr>
          <tr>
            <th scope="row">Then: longest?</th>
            {#each columns as column (column.id)}
              {@render answer(column, column.isLongest, `${column.log?.op}`)}
            {/each}
          </tr>
          <tr>
            <td></td>
            {#each columns as { id, wins } (id)}
              <td class={{ wins }}>
                {#if wins}<b class="chosen">chosen</b>{/if}
              </td>
            {/each}
          </tr>
        {/if}
      </ReplicaTable>
    </ScrollRegion>
    {#if stage !== 'first view'}<ValueLegend values={[...values.values()]} />{/if}
    <p role="status"><Explained {text} /></p>
  </section>
{/if}

<style>
  section {
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    padding-bottom: var(--s2);
  }

  h3,
  p {
    max-width: 68ch;
    font-size: var(--t-s);
    line-height: 1.35;
  }

  tr {
    color: var(--ink-soft);
    font-size: var(--t-xs);
    vertical-align: top;
  }

  th {
    font-weight: var(--regular);
  }

  .chosen {
    color: var(--ink);
    font-weight: var(--bold);
  }

  .label {
    display: block;
    padding: 2px 0 2px 6px;
    color: var(--on-term);
    clip-path: polygon(8px 0, 100% 0, 100% 100%, 8px 100%, 0 50%);
  }

  .answer {
    vertical-align: middle;
  }

  .yes {
    color: var(--ok);
    font-weight: var(--bold);
  }

  .wins {
    background: var(--ok-wash);
  }
</style>
