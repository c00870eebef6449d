<script lang="ts">
  import type { SceneChain } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';

  /** Draws a chain of blocks in a row, with a link from each block to its parent. */
  const { chain }: { readonly chain: SceneChain } = $props();
</script>

<div class="chain">
  {#each chain.blocks as { label, cell, link }, i (i)}
    {#if i > 0}
      <b class="link"><Text value={link} /></b>
    {/if}
    <div class="block">
      <small><Text value={label} /></small><Cell {cell} />
    </div>
  {/each}
</div>

<style>
  .chain {
    display: flex;
    justify-content: center;
    text-align: center;
    white-space: nowrap;
  }

  .block {
    display: grid;
    grid-template-rows: 1em 2.6em;
    min-width: 4em;
  }

  small,
  .link {
    font-size: 0.8em;
  }

  .link {
    position: relative;
    flex: 1;
    align-self: end;
    max-width: 5em;
    padding-inline: 0.6em 0.2em;
    margin: 0 0 1.5em 0.4em;
    border-bottom: 0.12em solid;
  }

  .link::before {
    position: absolute;
    bottom: -0.36em;
    left: -0.3em;
    content: '';
    border: solid transparent;
    border-width: 0.3em 0.7em 0.3em 0;
    border-right-color: currentcolor;
  }
</style>
