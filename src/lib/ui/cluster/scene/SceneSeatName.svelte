<script lang="ts">
  import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';

  /** The name of a seat. If the sentence names it, it stands on a dark plate. */
  const { seat }: { readonly seat: SceneSeat } = $props();
</script>

<svelte:element this={seat.isMarked ? 'mark' : 'b'} class="name" translate="no">
  {seat.name}
</svelte:element>

<style>
  .name {
    display: block;
    width: fit-content;
    max-width: 100%;
    padding: 0 0.3em;
    overflow: hidden;
    font-weight: var(--bold);
    color: var(--ink);
    text-overflow: ellipsis;
    white-space: nowrap;
    background: var(--ground);
    border-radius: 0.25em;
  }

  mark.name {
    color: var(--surface);
    background: var(--ink);
  }
</style>
