<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { TreeBlock } from './merged-tree.ts';

  /** A block in the colour of its view: solid border if certified, filled if committed. */
  interface Props {
    readonly block: TreeBlock;
  }
  const { block }: Props = $props();
</script>

<span class="box number {block.standing}" style:--era={eraColour(block.view, 1)}>
  <Text value={block.name} />
</span>

<style>
  .box {
    display: inline-grid;
    place-content: center;
    min-width: 38px;
    height: 26px;
    padding: 0 3px;
    font-size: var(--t-xs);
    font-weight: var(--bold);
    line-height: 1;
    background: color-mix(in srgb, var(--era) 26%, var(--surface));
    border: 2px solid color-mix(in srgb, var(--era) 70%, var(--ink));
    border-radius: 5px;
    transition:
      background 200ms,
      color 200ms;
  }

  .committed {
    color: var(--on-term);
    background: var(--era);
    border-color: var(--ink);
    border-width: 1.5px;
  }

  .proposed {
    background: var(--surface);
    border-style: dashed;
  }

  .abandoned {
    color: var(--ink-faint);
    font-weight: var(--regular);
    background: var(--surface);
    border: 1.5px dashed var(--line-strong);
  }
</style>
