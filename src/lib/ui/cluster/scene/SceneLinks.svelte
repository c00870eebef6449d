<script lang="ts">
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import Badge from '#ui/cluster/signs/Badge.svelte';
  import type { Point } from '#ui/cluster/stage/ring/geometry.ts';
  import Cell from './Cell.svelte';
  import type { PlacedSeat, SceneRingLayout } from './layout.ts';

  /** Draws the links and the message arrows between the seats of a ring. It fills the box of the seats. */
  const { scene, layout }: { readonly scene: ClusterScene; readonly layout: SceneRingLayout } =
    $props();
  const { seats, arrows, cuts } = $derived(layout);
  const head = $props.id();

  function faultOf(a: PlacedSeat, b: PlacedSeat): 'cut' | 'one-way' | 'slow' | 'down' | null {
    const ends = [a.seat, b.seat];
    if (scene.cuts.some((cut) => cut.includes(a.place) && cut.includes(b.place))) return 'cut';
    if (ends.some(({ condition }) => condition !== 'running')) return 'down';
    if (ends.some(({ links }) => links === 'mute' || links === 'deaf')) return 'one-way';
    const isSlow = scene.distance ? a.seat.side !== b.seat.side : ends.some(({ links }) => links);
    return isSlow ? 'slow' : null;
  }

  const links = $derived(
    seats.flatMap((a, i) =>
      seats
        .slice(i + 1)
        .filter((b) => scene.distance || a.seat.side === b.seat.side)
        .map((b) => ({ a, b, fault: faultOf(a, b) })),
    ),
  );
  const line = (a: Point, b: Point) => ({
    x1: `${a.x}%`,
    y1: `${a.y}%`,
    x2: `${b.x}%`,
    y2: `${b.y}%`,
  });
</script>

<svg aria-hidden="true">
  {#each links as { a, b, fault }, i (i)}<line class={fault} {...line(a, b)} />{/each}
  {#each arrows as { points, isLie }, i (i)}
    {const shaft = $derived(points.slice(0, -1))}
    {const [before, last] = $derived(shaft.slice(-2))}
    <g class={['arrow', { lie: isLie }]}>
      <marker
        id="{head}-{i}"
        viewBox="0 0 4 4"
        refX="2.6"
        refY="2"
        markerWidth="6"
        markerHeight="6"
        orient="auto"
      >
        <path d="M0 0 4 2 0 4Z" />
      </marker>
      <!-- The arrow's shaft stretches with the ring. The arrowhead must not be distorted, so it is a separate element. -->
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <polyline points={shaft.map(({ x, y }) => `${x},${y}`).join(' ')} />
      </svg>
      {#if before && last}<line {...line(before, last)} marker-end="url(#{head}-{i})" />{/if}
    </g>
  {/each}
</svg>
{#each cuts as { x, y }, i (i)}
  <span class="tag" style:left="{x}%" style:top="{y}%"><Badge symbol="cut" tone="fail" /></span>
{/each}
{#each arrows as { cell, card }, i (i)}
  {#if card}
    <span class="tag" style:left="{card.x}%" style:top="{card.y}%">
      <Cell {cell} />
    </span>
  {/if}
{/each}

<style>
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  line {
    stroke: var(--line-strong);
    stroke-width: 0.04em;
  }

  .down {
    stroke: var(--line);
    stroke-dasharray: 0.15em;
  }

  .slow {
    stroke: var(--unknown);
    stroke-dasharray: 0 0.3em;
    stroke-linecap: round;
    stroke-width: 0.13em;
  }

  .cut,
  .one-way {
    stroke: var(--fail);
    stroke-dasharray: 0.3em;
    stroke-width: 0.1em;
  }

  .lie {
    color: var(--fail);
  }

  polyline {
    fill: none;
    vector-effect: non-scaling-stroke;
  }

  .arrow :is(line, polyline) {
    stroke: currentcolor;
    stroke-width: 0.12em;
  }

  marker {
    fill: currentcolor;
    overflow: visible;
  }

  .tag {
    --badge: 1.3em;

    position: absolute;
    z-index: 1;
    font-size: 0.8em;
    white-space: nowrap;
    translate: -50% -50%;
  }
</style>
