<script lang="ts">
  import { commonLogPrefixLength } from '#features/own-code/judge/checks/checked-call.ts';
  import { eraColour } from '#ui/base/kit/colours.ts';
  import ScrollRegion from '#ui/base/kit/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RunFrame } from './frames.ts';

  /** All logs after a step. An entry shows its term. */
  const { frame }: { readonly frame: RunFrame } = $props();

  /** A run from a link can have any number of entries. */
  const columnsMax = 150;

  const rows = $derived(
    frame.step.replicas.map(({ log, committed }, i) => {
      const old = frame.before[i]?.log ?? log;
      return { log, committed, kept: commonLogPrefixLength(old, log), oldLength: old.length };
    }),
  );
  const length = $derived(
    Math.max(1, ...rows.flatMap(({ log, oldLength }) => [log.length, oldLength])),
  );
  const indices = $derived(Array.from({ length }, (_, i) => i + 1).slice(-columnsMax));

  function showEnd(table: HTMLElement) {
    table.parentElement?.scrollTo({ left: length * table.offsetWidth });
  }
</script>

<div class="logs">
  <ScrollRegion label="Logs">
    <table class="number" {@attach showEnd}>
      <thead>
        <tr>
          <th scope="row">Index</th>
          {#each indices as index (index)}<th scope="col"><Text value={index} /></th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { log, committed, kept, oldLength }, i (i)}
          <tr>
            <th scope="row" translate="no">S{i + 1}</th>
            {#each indices as index (index)}
              {@const entry = log[index - 1]}
              <td>
                {#if entry}
                  <span
                    class="entry"
                    class:committed={index <= committed}
                    class:fresh={index > kept}
                    style:--term={eraColour(entry.term, 1)}
                    title={entry.command ?? 'null'}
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
