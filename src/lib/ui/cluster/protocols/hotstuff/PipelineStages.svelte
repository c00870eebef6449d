<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import BlockBox from './BlockBox.svelte';
  import type { BlockPipeline } from './pipeline.ts';

  /** Draws the stages of HotStuff's pipeline from left to right, each with the block that is in that stage. */
  interface Props {
    readonly pipeline: BlockPipeline;
  }
  const { pipeline }: Props = $props();
</script>

<ol aria-label="Pipeline, {pipeline.text}">
  {#each pipeline.stages as { name, block, done } (name)}
    <li class={{ here: block !== null }}>
      <span class="name"><Text value={name} /></span>
      {#if block}
        <BlockBox {block} />
      {:else}
        <span class="none">
          <span aria-hidden="true"><Text value={done ? '✓' : ''} /></span>
          <span class="unseen"><Text value={done ? 'done' : 'no block'} /></span>
        </span>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 2px;
  }

  li {
    display: flex;
    gap: 2px 5px;
    align-items: center;
    justify-content: center;
    padding: 3px 2px;
    background: var(--sunken);
  }

  li:first-child {
    border-radius: var(--radius) 0 0 var(--radius);
  }

  li:last-child {
    border-radius: 0 var(--radius) var(--radius) 0;
  }

  .name {
    color: var(--ink-faint);
    font-size: var(--t-xs);
  }

  .here .name {
    color: var(--ink);
    font-weight: var(--semibold);
  }

  .none {
    height: 26px;
    color: var(--ok);
    font-weight: var(--bold);
  }

  @container (max-width: 470px) {
    li {
      flex-direction: column;
    }
  }
</style>
