<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { FittedSize } from './sizes.ts';

  /** A part of a scene in a flex box. It gets the largest font size at which its `size` fits the available space. */
  interface Props {
    /** The size of the content, in em. */
    readonly size: FittedSize;
    readonly children: Snippet;
  }
  const { size, children }: Props = $props();
  const wrapped = $derived(size.wrapped ?? size);
</script>

<div
  class="part"
  style:--width={size.width.toFixed(1)}
  style:--height={size.height.toFixed(1)}
  style:--wrapped-width={wrapped.width.toFixed(1)}
  style:--wrapped-height={wrapped.height.toFixed(1)}
>
  <div class="room"><div class="content">{@render children()}</div></div>
</div>

<style>
  /* The minimum height fits the content at the font size that the width allows, capped at `--type-min`. */
  .part {
    position: relative;
    flex: var(--height) 1 0;
    min-width: 0;
    min-height: calc(var(--height) * min(100cqw / var(--width), var(--type-min)));
  }

  .room {
    position: absolute;
    inset: 0;
    container-type: size;
  }

  .content {
    --whole: min(100cqw / var(--width), 100cqh / var(--height));
    --wrapped: min(100cqw / var(--wrapped-width), 100cqh / var(--wrapped-height));

    display: flex;
    flex-direction: column;
    justify-content: center;
    max-width: calc(var(--width) * 1.4em);
    height: 100%;
    margin-inline: auto;
    font-size: min(max(var(--whole), var(--wrapped)), var(--type-max));
  }
</style>
