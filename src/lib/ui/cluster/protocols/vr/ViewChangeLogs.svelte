<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ValueLegend from '#ui/cluster/protocols/ValueLegend.svelte';
  import LogColumn from './LogColumn.svelte';
  import { logComparisonOf, operationLabelsOf, type CandidateLog } from './log-comparison.ts';

  /** Who is the primary when, and how the newest primary chose its log: first by label, then by length. */
  const { seats, Explained }: ProtocolDetailProps = $props();
  const comparison = $derived(logComparisonOf(seats));
  const titles = {
    'first view': 'The labels in',
    changing: 'The logs before',
    chosen: 'The choice of a log for',
  };
</script>

{#snippet answer(column: CandidateLog, isYes: boolean | null, value: string)}
  <td class:wins={column.wins} class:yes={isYes} class="answer">
    {#if isYes !== null}<Text
        value="{isYes ? '✓ yes' : '✗ no'}: {value}"
      />{:else if column.log}<Text value="already out" />{/if}
  </td>
{/snippet}

{#if comparison}
  {@const { view, stage, columns, text } = comparison}
  {@const values = operationLabelsOf(columns)}
  {@const title = `${titles[stage]} view ${view}`}
  <section class="stack tight" aria-label={title}>
    <h3><Text value={title} /></h3>
    <ScrollRegion role="group" label="Logs side by side">
      <table translate="no" style:min-width="{44 + 52 * columns.length}px">
        <thead>
          <tr>
            <td class="corner"></td>
            {#each columns as { id, name, turn, wins } (id)}
              <th scope="col" class:wins>
                {name}<small>leads v{turn}</small>
              </th>
            {/each}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">Label</th>
            {#each columns as { id, log, absence, wins } (id)}
              <td class:wins>
                {#if log}
                  <b class="label" style:background={eraColour(log.lastNormal, 0)}>
                    view {log.lastNormal}
                  </b>
                {:else}{absence}{/if}
              </td>
            {/each}
          </tr>
          {#if stage !== 'first view'}
            <tr>
              <th scope="row">Log</th>
              {#each columns as { id, log, wins } (id)}
                <td class:wins>
                  {#if log}<LogColumn {log} {values} />{/if}
                </td>
              {/each}
            </tr>
          {/if}
          {#if stage === 'chosen'}
            <tr class="question">
              <th scope="row">Newest label?</th>
              {#each columns as column (column.id)}
                {@render answer(column, column.isNewest, `v${column.log?.lastNormal}`)}
              {/each}
            </tr>
            <tr class="question">
              <th scope="row">Then: longest?</th>
              {#each columns as column (column.id)}
                {@render answer(column, column.isLongest, `${column.log?.op}`)}
              {/each}
            </tr>
            <tr>
              <td></td>
              {#each columns as { id, wins } (id)}
                <td class:wins>
                  {#if wins}<b class="chosen">chosen</b>{/if}
                </td>
              {/each}
            </tr>
          {/if}
        </tbody>
      </table>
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

  table {
    font-size: var(--t-xs);
    table-layout: fixed;
  }

  th,
  td {
    padding: 3px 2px;
    overflow: hidden;
    color: var(--ink-soft);
    text-align: center;
    text-overflow: ellipsis;
    vertical-align: top;
  }

  .corner {
    width: 58px;
  }

  th[scope='row'] {
    font-weight: var(--regular);
    text-align: left;
  }

  small {
    display: block;
    font-size: inherit;
    font-weight: var(--regular);
  }

  th[scope='col'],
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

  .question {
    border-top: 1px solid var(--line);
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
