<script lang="ts">
  import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
  import { getOwnSeatId } from './own-seat-context.ts';
  import { nameTypeOf, nameWidthMax } from './sizes.ts';

  /** The name of a seat. If the scene marks the seat, the name is highlighted like a marked cell. */
  const { seat }: { readonly seat: SceneSeat } = $props();
  const ownSeatId = getOwnSeatId();
  const isOwn = $derived(seat.id === ownSeatId());
  const name = $derived(isOwn ? 'You' : seat.name);
  const type = $derived(nameTypeOf(name));
</script>

<svelte:element
  this={seat.isMarked ? 'mark' : 'b'}
  class={['name', { own: isOwn }]}
  translate="no"
  style:font-size="{type.toFixed(2)}em"
  style:max-width="min(100%, {(nameWidthMax / type).toFixed(2)}em)"
>
  {name}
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

  .name.own {
    color: var(--ground);
    background: var(--ink);
  }
</style>
