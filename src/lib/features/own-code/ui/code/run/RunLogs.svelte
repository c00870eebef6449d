<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RunFrame } from './frames.ts';
  import { logColumnsOf, logRowsOf } from './log-table.ts';

  /** A table of all replicas' logs after a step. Each entry is labelled with its term. */
  const { frame }: { readonly frame: RunFrame } = $props();

  /** The most characters of a command that the tooltip of its entry shows. */
  const charactersMax = 80;

  const rows = $derived(logRowsOf(frame));
  const columns = $derived(logColumnsOf(rows));

  function showEnd(table: HTMLElement) {
    table.parentElement?.scrollTo({ left: columns.length * table.offsetWidth });
  }
</script>

<div class="logs">
  <ScrollRegion label="Logs">
    <table class="number" {@attach showEnd}>
      <thead>
        <tr>
          <th scope="row">Index</th>
          {#each columns as index, k (k)}
            <th scope="col"><Text value={index ?? '…'} /></th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { replicas, log, committed, kept, oldLength }, i (i)}
          <tr>
            <th scope="row">
              <span translate="no">S{replicas[0]}</span>
              {#if replicas.length > 1}<Text value="and {replicas.length - 1} more" />{/if}
            </th>
            {#each columns as index, k (k)}
              {const entry = $derived(log[(index ?? 0) - 1])}
              <td>
                {#if index === null}
                  {#if log.length > (columns[k - 1] ?? 0)}…{/if}
                {:else if entry}
                  <span
                    class={['entry', { committed: index <= committed, fresh: index > kept }]}
                    style:--term={eraColour(entry.term, 1)}
                    title={entry.command?.slice(0, charactersMax) ?? 'null'}
                    translate="no"
                  >
                    t{entry.term}
                  </span>
                  {#if index <= committed}<span class="unseen">committed</span>{/if}
                {:else if index <= oldLength}
                  <span class="tone-fail" role="img" aria-label="removed">×</span>
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </ScrollRegion>
  <p class="soft">
    <span><span class="entry">t1</span> entry of term 1</span>
    <span><span class="entry committed">t1</span> committed</span>
  </p>
</div>

<style>
  .logs {
    --term: var(--term-0);

    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
    align-items: end;
    justify-content: space-between;
    padding: 0 var(--s3) var(--s2);
    font-size: var(--t-xs);
    line-height: 1.2;
  }

  table {
    width: auto;
  }

  th,
  td {
    height: 19px;
    padding: 0 1px;
    text-align: center;
    white-space: nowrap;
  }

  thead th {
    padding-inline: 2px;
    font-weight: var(--regular);
    color: var(--ink-soft);
  }

  th[scope='row'] {
    position: sticky;
    left: 0;
    padding-right: var(--s2);
    text-align: left;
    background: var(--surface);
  }

  .entry {
    display: inline-block;
    min-width: 25px;
    text-align: center;
    color: var(--ink);
    background: color-mix(in srgb, var(--term) 30%, transparent);
    border: 1px dashed var(--ink-soft);
    border-radius: 3px;
  }

  .committed {
    color: var(--on-term);
    background: var(--term);
    border: 1px solid var(--ink);
  }

  .fresh {
    font-weight: var(--bold);
    box-shadow: 0 0 0 1.5px var(--unknown);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--s2);
  }
</style>
