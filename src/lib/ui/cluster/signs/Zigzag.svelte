<script lang="ts">
  /** The line between two sides of a partition. It fills its parent, which should be about 1.2em thick. */
  const { isHorizontal = false }: { readonly isHorizontal?: boolean } = $props();

  const teeth = 13;
  const points = $derived(
    Array.from({ length: 2 * teeth + 1 }, (_, i) =>
      isHorizontal ? `${i},${i % 2}` : `${i % 2},${i}`,
    ).join(' '),
  );
</script>

<svg
  viewBox={isHorizontal ? `0 0 ${2 * teeth} 1` : `0 0 1 ${2 * teeth}`}
  preserveAspectRatio="none"
  aria-hidden="true"
>
  <polyline {points} />
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  polyline {
    fill: none;
    stroke: var(--fail);
    stroke-width: 0.22em;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
</style>
