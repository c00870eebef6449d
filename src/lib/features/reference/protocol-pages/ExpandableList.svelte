<script lang="ts" generics="Item">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The first items of a list, and a button that shows the rest. */
  interface Props {
    readonly items: readonly Item[];
    /** The plural noun for the items, such as `lies`. */
    readonly noun: string;
    readonly row: Snippet<[Item]>;
    readonly startsOpen?: boolean;
  }
  const { items, noun, row, startsOpen = false }: Props = $props();

  const firstCount = 4;
  /** Collapse the list only if that hides at least two items, since the button takes as much space as one. */
  const isLong = $derived(items.length > firstCount + 1);
  let isOpen = $derived(startsOpen);
</script>

<ul>
  {#each isLong && !isOpen ? items.slice(0, firstCount) : items as item (item)}
    <li>{@render row(item)}</li>
  {/each}
</ul>
{#if isLong}
  <button
    class="quiet compact soft"
    type="button"
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    <span><Text value={isOpen ? `Fewer ${noun}` : `All ${items.length} ${noun}`} /></span>
    <span class={['turn', { open: isOpen }]}><Icon name="down" size={14} /></span>
  </button>
{/if}

<style>
  li + li,
  button {
    border-top: 1px solid var(--line);
  }

  button {
    justify-content: start;
    width: 100%;
    margin-top: auto;
    padding-inline: var(--s4);
    border-radius: 0 0 var(--radius-l) var(--radius-l);
    outline-offset: -2px;
  }

  .turn {
    display: grid;
  }

  .open {
    rotate: 180deg;
  }
</style>
