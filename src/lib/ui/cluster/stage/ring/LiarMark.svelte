<script lang="ts">
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';

  /** A ring and a “≠” at a liar's node: dashed and empty if it only says so, solid and filled if that is proved. */
  interface Props {
    readonly liar: NonNullable<SeatView['liar']>;
    readonly radius: number;
  }
  const { liar, radius }: Props = $props();
  /** Outside the timer. */
  const around = $derived(radius + (radius < 18 ? 5 : 9));
</script>

<g class={liar}>
  <circle r={around} />
  <g transform="translate({-around * 0.8} {-around * 0.6}) scale({Math.max(0.7, radius / 30)})">
    <circle class="badge" r="11" />
    <path d="M-5-2.5H5M-5 2.5H5M3-6-3 6" />
  </g>
</g>

<style>
  circle,
  path {
    fill: none;
    stroke: var(--fail);
    stroke-width: 2;
  }

  .declared circle {
    stroke-dasharray: 4 3;
  }

  .declared .badge {
    fill: var(--surface);
  }

  .convicted > circle {
    stroke-width: 3.5;
  }

  .convicted .badge {
    fill: var(--fail);
  }

  .convicted path {
    stroke: var(--surface);
  }
</style>
