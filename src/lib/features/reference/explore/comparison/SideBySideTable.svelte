<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { ComparisonCell, comparisonRowTitles } from './side-by-side.ts';

  /** The comparison table, with one column per protocol, filled in as it is measured. On a phone, rows become lists. */
  interface Props {
    readonly titles: readonly string[];
    readonly rows: typeof comparisonRowTitles;
    readonly columns: readonly (readonly ComparisonCell[])[];
  }
  const { titles, rows, columns }: Props = $props();
</script>

<table aria-label="What was measured" aria-busy={columns.length < titles.length}>
  <thead>
    <tr>
      <th scope="col"><span class="unseen">Figure</span></th>
      {#each titles as title (title)}
        <th scope="col"><Text value={title} /></th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { title, about }, row (title)}
      {const most = $derived(Math.max(1, ...columns.map((cells) => cells[row]?.amount ?? 0)))}
      <tr>
        <th scope="row">
          <Text value={title} /> <span class="about small soft"><Text value={about} /></span>
        </th>
        {#each titles as protocol, column (protocol)}
          {const cell = $derived(columns[column]?.[row])}
          <td>
            <span class="protocol"><Text value={protocol} /></span>
            {#if cell}
              <div>
                <a class="figure number tone-{cell.tone}" href={cell.href}>
                  <Text value={cell.text} />
                </a>
                {#if cell.amount}
                  <div class="bar" style:width="{(100 * cell.amount) / most}%"></div>
                {/if}
                {#if cell.all}
                  <p class="runs small soft">
                    {#each cell.all as { href, text }, i (i)}
                      <a {href}>
                        <Text value={text} />
                      </a>
                    {/each}
                  </p>
                {/if}
                {#each cell.parts ?? [] as part (part)}
                  <p class="small soft">
                    <Text value={part} />
                  </p>
                {/each}
                {#if cell.note}
                  <p class="small"><Text value={cell.note} /></p>
                {/if}
              </div>
            {:else}
              <span class="soft">…</span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    table-layout: fixed;
    background: var(--surface);
    line-height: 1.35;
  }

  th,
  td {
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    vertical-align: top;
  }

  .about {
    display: block;
    font-weight: var(--regular);
  }

  .protocol {
    display: none;
  }

  a {
    display: inline-block;
    min-width: 24px;
    min-height: 24px;
  }

  .figure {
    font-size: var(--t-l);
    font-weight: var(--bold);
  }

  .bar {
    height: 6px;
    margin: 2px 0 var(--s1);
    background: var(--line-strong);
    border-radius: 3px;
  }

  .runs {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s2);
  }

  @media (--narrow) {
    thead {
      display: none;
    }

    th {
      display: block;
      background: var(--sunken);
    }

    td {
      display: grid;
      grid-template-columns: 7.5rem minmax(0, 1fr);
      align-items: baseline;
      gap: var(--s2);
      border-top: 0;
    }

    .protocol {
      display: block;
    }
  }
</style>
