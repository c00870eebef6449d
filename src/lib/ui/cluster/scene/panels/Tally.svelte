<script lang="ts">
  import type { SceneTally } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';
  import { tallyGridOf } from './panel-sizes.ts';

  /** Draws a tally, such as votes, as rows of equal-sized cells. A bracket below a row marks the size of the quorum. */
  const { tally }: { readonly tally: SceneTally } = $props();
  const { columns } = $derived(tallyGridOf(tally));
</script>

{#each tally.rows as { label, cells, quorum }, r (r)}
  <div class="counted">
    {#if label}
      <b><Text value={label} /></b>
    {/if}
    <div class="cells" style:grid-template-columns="repeat({columns}, minmax(0, 1fr))">
      {#each cells as cell, i (i)}<Cell {cell} />{/each}
      {#if quorum}
        <span
          class="quorum"
          style:grid-column="1 / span {Math.max(1, Math.min(columns, quorum.count))}"
        >
          <Text value={quorum.label} />
        </span>
      {/if}
    </div>
  </div>
{/each}

<style>
  .counted {
    display: grid;
    gap: 0.2em;
    margin-bottom: 0.6em;
    padding-inline: 0.2em;
  }

  .cells {
    display: grid;
    gap: 0.4em;
    min-height: 1.6em;
  }

  .quorum {
    display: grid;
    margin-top: -0.2em;
    font-weight: var(--bold);
    text-align: center;
    white-space: nowrap;
  }

  .quorum::before {
    height: 0.3em;
    content: '';
    border: 0.12em solid;
    border-top: none;
  }
</style>
