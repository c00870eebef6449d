<script lang="ts">
  import type { Look } from './chart-layout.ts';

  /** Draws operations by their looks. Shapes and outlines differ too, so that no look needs its colour. */
  interface Props {
    readonly paths: readonly (readonly [Look | 'chosen' | 'witness', string])[];
    readonly width: number;
    readonly height: number;
  }
  const { paths, width, height }: Props = $props();
</script>

<svg {width} {height} aria-hidden="true">
  {#each paths as [look, d] (look)}<path class={look} {d} />{/each}
</svg>

<style>
  svg {
    position: relative;
    display: block;
    overflow: visible;
  }

  .done {
    fill: var(--ok);
  }

  .slow {
    fill: var(--unknown);
    stroke: var(--surface);
    stroke-width: 0.5;
  }

  .waiting,
  .unknown {
    fill: none;
    stroke: var(--unknown);
    stroke-width: 1.5;
    stroke-dasharray: 3 2;
  }

  .unknown,
  .refused,
  .lost {
    stroke: var(--fail);
  }

  .refused {
    fill: var(--surface);
    stroke-width: 2;
  }

  .lost {
    fill: var(--fail);
    stroke-width: 4;
  }

  .chosen,
  .witness {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2;
  }

  .witness {
    stroke: var(--fail);
  }
</style>
