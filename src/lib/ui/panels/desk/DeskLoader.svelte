<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type DeskPanel from './DeskPanel.svelte';
  import type { DeskPanelView } from './desk-panel-view.ts';

  /** Loads the message desk when it is first opened. `view` is `null` until the driver has one. */
  type Props = Omit<ComponentProps<typeof DeskPanel>, 'view'> & {
    readonly view: DeskPanelView | null;
  };
  const { view, ...props }: Props = $props();
</script>

{#await import('./DeskPanel.svelte')}
  <p class="surface soft" role="status">Loading the messages…</p>
{:then { default: Panel }}
  {#if view}
    <Panel {view} {...props} />
  {:else}
    <p class="surface soft" role="status">Loading the messages…</p>
  {/if}
{:catch}
  <p class="surface" role="alert">The messages did not load. Check your network, and reload.</p>
{/await}

<style>
  p {
    padding: var(--s4);
  }
</style>
