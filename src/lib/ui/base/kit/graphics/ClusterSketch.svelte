<script lang="ts">
  import type { ClusterSketchData } from './cluster-sketch.ts';

  /** A small picture of a cluster. Screen readers skip it, so the text beside it must describe it. `size` is in pixels. */
  const { sketch, size = 52 }: { sketch: ClusterSketchData; size?: number } = $props();
  const { seats, colours = [0], leaders, crashed, liars, cutOff = [] } = $derived(sketch);

  const places = $derived(
    Array.from({ length: seats }, (_, seat) => {
      const angle = (2 * Math.PI * seat) / seats;
      return { seat, x: 28 + 17 * Math.sin(angle), y: 30 - 17 * Math.cos(angle) };
    }),
  );
  const links = $derived(places.flatMap((a) => places.slice(a.seat + 1).map((b) => ({ a, b }))));
</script>

<svg viewBox="0 0 56 56" width={size} height={size} aria-hidden="true">
  {#each links as { a, b }, i (i)}
    {const isCut = $derived(cutOff.includes(a.seat) !== cutOff.includes(b.seat))}
    <line class={{ cut: isCut }} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
  {/each}
  {#each places as { seat, x, y } (seat)}
    <g transform="translate({x} {y})">
      {#if liars?.includes(seat)}<circle class="liar" r="8" />{/if}
      {#if crashed?.includes(seat)}
        <circle class="crashed" r="5.5" />
        <path class="cross" d="M-2-2 2 2M2-2-2 2" />
      {:else}
        <circle r="5.5" fill="var(--term-{colours[seat % colours.length]})" />
      {/if}
      {#if leaders?.includes(seat)}
        <path class="crown" d="M-3.5-7.5-4.2-11.3-2-10 0-12.8 2-10 4.2-11.3 3.5-7.5z" />
      {/if}
    </g>
  {/each}
</svg>

<style>
  svg {
    flex: none;
  }

  line,
  circle,
  path {
    vector-effect: non-scaling-stroke;
  }

  line {
    stroke: var(--line-strong);
    stroke-opacity: 0.5;
  }

  circle {
    stroke: var(--ink);
  }

  .cut,
  .liar {
    fill: none;
    stroke: var(--fail);
    stroke-opacity: 1;
    stroke-dasharray: 3 2;
  }

  .liar {
    stroke-width: 1.5;
  }

  .crashed {
    fill: var(--sunken);
    stroke: var(--ink-faint);
    stroke-dasharray: 2 2;
  }

  .cross {
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }

  .crown {
    fill: var(--ink);
  }
</style>
