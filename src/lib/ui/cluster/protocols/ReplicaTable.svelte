<script lang="ts">
  import type { HTMLTableAttributes } from 'svelte/elements';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';

  interface ReplicaColumn extends Partial<Pick<SeatView, 'liar' | 'stale'>> {
    readonly name: string;
    /** A word or two above and below the name. */
    readonly above?: string;
    readonly below?: string;
    readonly isChosen?: boolean;
  }

  /** A table with a row or a column for each replica. Its children are the rows, and each begins with a `th`. */
  interface Props extends Pick<HTMLTableAttributes, 'aria-label' | 'translate' | 'children'> {
    /** The title of the first column, and its name for screen readers if that differs. */
    readonly corner?: string;
    readonly cornerLabel?: string;
    /** The headers of the columns after the first. Each is a replica or a plain title. */
    readonly columns: readonly (ReplicaColumn | string)[];
    /** The width of the first column, and the least width of each other. Without it, the content decides. */
    readonly widthsPx?: { readonly first?: number; readonly other: number };
    readonly isCentred?: boolean;
  }
  const { corner, cornerLabel, columns, widthsPx, isCentred, children, ...rest }: Props = $props();
  const widthMinPx = $derived(
    widthsPx && (widthsPx.first ?? widthsPx.other) + widthsPx.other * columns.length,
  );
</script>

<table
  class={['small', { fixed: widthsPx, centred: isCentred }]}
  style:min-width={widthMinPx && `${widthMinPx}px`}
  {...rest}
>
  <colgroup>
    <col style:width={widthsPx?.first && `${widthsPx.first}px`} />
  </colgroup>
  <thead>
    <tr class="soft">
      {#if corner}
        <th scope="col" aria-label={cornerLabel}><Text value={corner} /></th>
      {:else}
        <td></td>
      {/if}
      {#each columns as column, i (i)}
        {#if typeof column === 'string'}
          <th scope="col"><Text value={column} /></th>
        {:else}
          {const { name, liar, stale, above, below, isChosen } = $derived(column)}
          <th scope="col" class={{ 'wash-ok': isChosen }}>
            {#if above}
              <small><Text value={above} /></small>
            {/if}
            <b class={{ fresh: !stale }} translate="no">{name}</b>{#if liar}
              <b class="tone-fail">, lies</b>
            {/if}
            {#if below}
              <small><Text value={below} /></small>
            {/if}
          </th>
        {/if}
      {/each}
    </tr>
  </thead>
  <tbody>
    {@render children?.()}
  </tbody>
</table>

<style>
  table :global(:is(th, td)) {
    /* Contains the positioned screen-reader text, which would otherwise make the page larger. */
    position: relative;
    padding: 2px;
  }

  tbody > :global(tr) {
    border-top: 1px solid var(--line);
  }

  .fixed {
    table-layout: fixed;
  }

  .centred :global(tr > :not(:first-child)) {
    text-align: center;
  }

  th {
    font-size: var(--t-xs);
    font-weight: var(--regular);
    overflow-wrap: break-word;
  }

  table:not(.fixed, .centred) th {
    padding-right: var(--s2);
  }

  .fresh {
    color: var(--ink);
  }

  small {
    display: block;
    font-size: inherit;
  }
</style>
