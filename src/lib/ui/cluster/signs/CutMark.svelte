<script lang="ts">
  /** The SVG mark on a cut link. It is centred on the origin, for a link that runs along the x axis. */
  interface Props {
    /** Whether the link is cut only in the direction of the positive x axis. */
    readonly isOneWay?: boolean;
  }
  const { isOneWay = false }: Props = $props();
</script>

<rect x={isOneWay ? -14 : -5} y="-4" width={isOneWay ? 19 : 10} height="8" />
<path d={isOneWay ? 'M5-9V9M-12 0H-1M-5-5 0 0l-5 5' : 'M-4-9V9M4-9V9'} />

<style>
  rect {
    fill: var(--ground, var(--surface));
  }

  path {
    fill: none;
    stroke: var(--fail);
    stroke-width: 2.5;
    stroke-linecap: round;
  }
</style>
