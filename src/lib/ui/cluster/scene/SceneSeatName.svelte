<script lang="ts">
  import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
  import { nameTypeOf, nameWidthMax } from './sizes.ts';

  /** The name of a seat. If the scene marks the seat, the name is highlighted like a marked cell. */
  const { seat }: { readonly seat: SceneSeat } = $props();
  const type = $derived(nameTypeOf(seat.name));
</script>

<svelte:element
  this={seat.isMarked ? 'mark' : 'b'}
  class="name"
  translate="no"
  style:font-size="{type.toFixed(2)}em"
  style:max-width="min(100%, {(nameWidthMax / type).toFixed(2)}em)"
>
  {seat.name}
</svelte:element>

<style>
  .name {
    display: block;
    width: fit-content;
    min-width: 0;
    padding: 0 0.2em;
    overflow: hidden;
    font-weight: var(--bold);
    color: var(--ink);
    text-overflow: ellipsis;
    white-space: nowrap;
    background: var(--ground);
    border-radius: 0.25em;
  }

  mark.name {
    color: var(--on-term);
    background: var(--term-5);
  }
</style>
