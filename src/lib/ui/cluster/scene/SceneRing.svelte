<script lang="ts">
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { ringColumnCount, roundRingSeatsMax, type PlacedSeat } from './layout.ts';
  import SceneNode from './SceneNode.svelte';
  import SceneSeatName from './SceneSeatName.svelte';
  import { sceneSeatStatusText } from './scene-text.ts';

  /** The seats of one side, with their links, and what went from one to another. */
  const { scene, side }: { readonly scene: ClusterScene; readonly side: readonly PlacedSeat[] } =
    $props();
  const head = $props.id();

  const isCut = (a: PlacedSeat, b: PlacedSeat): boolean =>
    scene.cuts.some((ends) => ends.includes(a.place) && ends.includes(b.place));
  const links = $derived(side.flatMap((a, i) => side.slice(i + 1).map((b) => [a, b] as const)));
  const arrows = $derived(
    scene.arrows.flatMap(({ from, to, text }) => {
      const [a, b] = [from, to].map((end) => side.find(({ place }) => place === end));
      return a && b ? { a, b, text } : [];
    }),
  );
  /** A flat ring has no room for words on its arrows. They stand under the end that has only one arrow. */
  const isFlat = $derived(side.length > roundRingSeatsMax);
  const arrowWords = (one: PlacedSeat): string => {
    const [arrow, another] = arrows.filter(({ a, b }) => a === one || b === one);
    if (!isFlat || !arrow || another) return '';
    return `${arrow.a === one ? 'gave' : 'got'} ${arrow.text}`;
  };
  const along = (a: PlacedSeat, b: PlacedSeat, share: number) => ({
    x: `${a.x + (b.x - a.x) * share}%`,
    y: `${a.y + (b.y - a.y) * share}%`,
  });
  const line = (a: PlacedSeat, b: PlacedSeat, share = 1) => {
    const { x, y } = along(a, b, share);
    return { x1: `${a.x}%`, y1: `${a.y}%`, x2: x, y2: y };
  };
</script>

<div class="ring" class:many={side.length > 5} style:--columns={ringColumnCount(side.length)}>
  <svg aria-hidden="true">
    <marker
      id={head}
      viewBox="0 0 4 4"
      refX="2"
      refY="2"
      markerWidth="6"
      markerHeight="6"
      orient="auto"
    >
      <path d="M0 0 4 2 0 4Z" />
    </marker>
    {#each links as [a, b], i (i)}<line class:cut={isCut(a, b)} {...line(a, b)} />{/each}
    {#each arrows as { a, b }, i (i)}
      <line class="arrow" {...line(a, b)} />
      <line class="arrow" {...line(a, b, 0.36)} marker-end="url(#{head})" />
    {/each}
  </svg>
  {#each side as one (one.place)}
    {@const { seat, x, y } = one}
    <div class="seat" style:left="{x}%" style:top="{y}%">
      <SceneNode {seat} />
      <SceneSeatName {seat} />
      <span class="state" class:liar={seat.liar}><Text value={sceneSeatStatusText(seat)} /></span>
      <span class="state"><Text value={arrowWords(one)} /></span>
    </div>
  {/each}
  {#each links.filter(([a, b]) => isCut(a, b)) as [a, b], i (i)}
    {@const { x, y } = along(a, b, 0.5)}
    <span class="tag cut" style:left={x} style:top={y}>cut</span>
  {/each}
  {#each isFlat ? [] : arrows as { a, b, text }, i (i)}
    {@const { x, y } = along(a, b, 0.64)}
    <span class="tag" style:left={x} style:top={y}><Text value={text} /></span>
  {/each}
</div>

<style>
  /* Its box reaches from the centre of the highest circle to that of the lowest. */
  .ring {
    --disc: 2.7em;
    --text-min: 1em;

    position: relative;
    flex: 1;
    margin: calc(var(--disc) * 0.6 + 0.8em) 0 calc(var(--disc) / 2 + 2.6em);
  }

  .many {
    --disc: 2em;
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  line {
    stroke: var(--line);
    stroke-width: 0.08em;
  }

  line.cut {
    stroke: var(--fail);
    stroke-dasharray: 0.3em;
  }

  .arrow {
    stroke: var(--ink);
    stroke-width: 0.14em;
  }

  marker {
    fill: var(--ink);
    overflow: visible;
  }

  .seat {
    position: absolute;
    display: flex;
    flex-direction: column;
    align-items: center;
    width: calc(100% / var(--columns));
    text-align: center;
    translate: -50% calc(var(--disc) / -2);
  }

  .state {
    font-weight: var(--semibold);
    line-height: 1.05;
    background: var(--ground);
  }

  .liar,
  .tag.cut {
    color: var(--fail);
  }

  .tag {
    position: absolute;
    padding: 0 0.3em;
    font-weight: var(--bold);
    white-space: nowrap;
    background: var(--raised);
    border: 0.08em solid;
    border-radius: 1em;
    translate: -50% -50%;
  }
</style>
