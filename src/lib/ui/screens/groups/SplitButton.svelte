<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { getSplitSheetOpener } from './split-sheet-context.ts';

  /** Opens the sheet *Split into groups*, for a facilitator. `isTool`: smaller, for a bar of tools. */
  const { isTool = false }: { readonly isTool?: boolean } = $props();
  const open = getSplitSheetOpener();
</script>

<button
  class={isTool ? 'tool' : 'quiet'}
  type="button"
  aria-haspopup="dialog"
  aria-keyshortcuts="g"
  title="Everybody runs a replica in a small cluster (g)"
  onclick={open}
>
  <Icon name="rings" />Split into groups
</button>
