<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';

  /** One line that says what is chosen. A press on it shows the choices. */
  interface Props {
    readonly title: string;
    readonly chosen: string;
    readonly children: Snippet;
  }
  const { title, chosen, children }: Props = $props();
  let open = $state(false);
</script>

<div class="fold">
  <button type="button" aria-expanded={open} onclick={() => (open = !open)}>
    <span><strong><Text value="{title}:" /></strong> <Text value={chosen} /></span>
    <span class="turn" class:open><Icon name="down" size={16} /></span>
  </button>
  {#if open}{@render children()}{/if}
</div>

<style>
  .fold {
    display: grid;
    gap: var(--s4);
    min-width: 0;
  }

  button {
    justify-content: space-between;
    width: 100%;
    font-weight: var(--regular);
    text-align: left;
    text-wrap: pretty;
  }

  .turn {
    display: grid;
    flex: none;
    color: var(--ink-soft);
    transition: rotate 120ms;
  }

  .open {
    rotate: 180deg;
  }
</style>
