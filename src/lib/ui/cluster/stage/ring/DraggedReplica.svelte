<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { clamp, type Point, type Size } from './geometry.ts';

  /** Draws the outline of a dragged replica, with a text that says what dropping it would do. */
  interface Props {
    readonly at: Point;
    readonly radius: number;
    /** The size of the ring's picture. */
    readonly size: Size;
    /** Says what a drop would do. Empty while the replica is over its own side. */
    readonly forecast: string;
  }
  const { at, radius, size, forecast }: Props = $props();
  let width = $state(0);
  let height = $state(0);
  /** The distance of the text from the pointer. It has a minimum, because a finger is larger than a small replica. */
  const away = $derived(Math.max(radius + 8, 30));
  // Put the text above the pointer if it fits there, because a hand covers the area below.
  const top = $derived(at.y - away > height ? at.y - away - height : at.y + away);
</script>

<div
  class="outline"
  style:width="{2 * radius}px"
  style:translate="{at.x - radius}px {at.y - radius}px"
></div>
{#if forecast}
  <p
    class="small"
    role="status"
    bind:offsetWidth={width}
    bind:offsetHeight={height}
    style:translate="{clamp(at.x - width / 2, 0, size.width - width)}px {clamp(
      top,
      0,
      size.height - height,
    )}px"
  >
    <Text value={forecast} />
  </p>
{/if}

<style>
  .outline,
  p {
    position: absolute;
    top: 0;
    left: 0;
    pointer-events: none;
    will-change: translate;
  }

  .outline {
    aspect-ratio: 1;
    background: color-mix(in srgb, var(--ink) 14%, transparent);
    border: 2px dashed var(--ink);
    border-radius: 50%;
  }

  p {
    max-width: 17em;
    padding: var(--s2) var(--s3);
    color: var(--surface);
    font-weight: var(--semibold);
    line-height: 1.3;
    text-align: center;
    background: var(--ink);
    border-radius: var(--radius);
  }
</style>
