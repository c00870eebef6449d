<script lang="ts">
  import { symbolPaths } from '#ui/cluster/signs/symbols.ts';
  import type { ForkMark } from './fork-mark.ts';
  import { centreOf, trimSegment } from './geometry.ts';

  /** Draws the sign of a fork. */
  const { mark, radius }: { readonly mark: ForkMark; readonly radius: number } = $props();
  const [from, to] = $derived(trimSegment(...mark.between, radius));
  const { x, y } = $derived(centreOf(mark.box));
</script>

<svg aria-hidden="true">
  <path class="line" d="M{from.x} {from.y}L{to.x} {to.y}" />
  <g transform="translate({x} {y}) scale({mark.box.width / 24})">
    <circle r="12" />
    <path d={symbolPaths.unequal} />
  </g>
</svg>

<style>
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }

  .line {
    stroke: var(--fail);
    stroke-width: 2;
    stroke-dasharray: 2 5;
    stroke-linecap: round;
  }

  circle {
    fill: var(--fail);
  }

  g path {
    stroke: var(--surface);
    stroke-width: 2.2;
    stroke-linecap: round;
  }
</style>
