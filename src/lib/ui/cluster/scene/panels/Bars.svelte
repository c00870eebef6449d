<script lang="ts">
  import type { SceneBars } from '#runtime/hall/cluster-scene.ts';
  import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { largest } from '../sizes.ts';

  /** A bar chart on one scale, with each amount written at the end of its bar. */
  const { chart }: { readonly chart: SceneBars } = $props();
  const amountWidth = $derived(largest(chart.bars.map(({ amount }) => 1.2 * textWidthOf(amount))));
</script>

{#each chart.bars as { label, amount, share, state }, i (i)}
  <span><Text value={label} /></span>
  <div>
    <span class="bar {state}" style:width="calc({share} * (100% - {amountWidth + 0.4}em))"></span>
    <b><Text value={amount} /></b>
  </div>
{/each}

<style>
  div {
    display: flex;
    gap: 0.3em;
    align-items: center;
    margin: 0.1em 0 0.4em;
  }

  .bar {
    flex: none;
    min-width: 0.12em;
    height: 1.4em;
    background: var(--line-strong);
    border-radius: 0.12em;
  }

  .done {
    background: var(--ok);
  }

  .waits {
    background: var(--unknown);
  }

  .fault {
    background: var(--fail);
  }

  b {
    font-size: 1.2em;
    white-space: nowrap;
  }
</style>
