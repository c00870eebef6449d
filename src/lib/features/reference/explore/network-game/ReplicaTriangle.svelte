<script lang="ts">
  import ValueIcon from '#ui/cluster/protocols/benor/ValueIcon.svelte';
  import {
    possibleGameMoves,
    networkGameReplicaCount,
    networkGameReplicaNames,
    currentGamePhaseOf,
    type NetworkGameState,
  } from './game.ts';
  import { describeMoveAction } from './game-text.ts';
  import { bitLabel } from '#ui/cluster/protocols/benor/phases.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Draws the three replicas, and the two votes in flight to one of them. `MoveChoices` has the same as text. */
  const { game }: { readonly game: NetworkGameState } = $props();
  const { values, moves } = $derived(currentGamePhaseOf(game));
  const choices = $derived(possibleGameMoves(game));

  const radius = 36;
  const centres = [
    { x: 180, y: 196 },
    { x: 62, y: 76 },
    { x: 298, y: 76 },
  ] as const;

  /** The point at `distance` from one replica towards another. A negative distance counts from `to`; 0 is about halfway. */
  function along(from: number, to: number, distance: number) {
    const a = centres[from] ?? centres[0];
    const b = centres[to] ?? centres[0];
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const share = distance === 0 ? 0.47 : (distance + (distance < 0 ? length : 0)) / length;
    return { x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y) };
  }
</script>

<svg viewBox="0 0 360 272" aria-hidden="true">
  <marker
    id="tip"
    viewBox="0 0 10 10"
    refX="8"
    refY="5"
    markerWidth="5"
    markerHeight="5"
    orient="auto"
  >
    <path d="M0 0l10 5-10 5z" fill="currentColor" />
  </marker>
  <polygon points={centres.map(({ x, y }) => `${x},${y}`).join(' ')} />
  {#each choices as { from, to, received } (from)}
    {const [start, end, middle] = $derived(
      [radius, -radius - 7, 0].map((at) => along(from, to, at)),
    )}
    <line x1={start?.x} y1={start?.y} x2={end?.x} y2={end?.y} marker-end="url(#tip)" />
    <g transform="translate({middle?.x} {middle?.y})">
      <rect x="-17" y="-15" width="34" height="30" rx="5" />
      <ValueIcon value={received} size={22} x={-11} y={-12} />
    </g>
  {/each}
  {#each centres as { x, y }, i (i)}
    {const value = $derived(values[i] ?? null)}
    {const last = $derived(moves[networkGameReplicaCount + i] ?? moves[i])}
    {const top = $derived(i === 0 ? radius + 20 : -radius - 24)}
    <g transform="translate({x} {y})">
      {#if choices[0]?.to === i}<circle class="turn" r={radius + 4} />{/if}
      <g class="face">
        <circle r={radius} fill={eraColour(game.phases.length, 1)} />
        <ValueIcon {value} size={32} x={-16} y={-26} />
        <text y="22" translate="no">{bitLabel(value)}</text>
      </g>
      <text y={top} translate="no">{networkGameReplicaNames[i]}</text>
      <foreignObject x="-62" y={top + 2} width="124" height="18">
        <p class="deed ellipsis"><Text value={last ? describeMoveAction(last) : ''} /></p>
      </foreignObject>
    </g>
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    max-height: min(19rem, 30dvh);
  }

  @media (--not-narrow) {
    svg {
      max-height: 17rem;
    }
  }

  polygon {
    fill: none;
    stroke: var(--line);
  }

  line,
  rect,
  circle {
    stroke: currentColor;
    stroke-width: 1.5;
  }

  line {
    stroke-width: 2;
    stroke-dasharray: 6 4;
  }

  rect {
    fill: var(--raised);
  }

  .turn {
    fill: none;
    stroke-width: 3;
  }

  .face {
    color: var(--on-term);
  }

  text {
    fill: currentColor;
    font-size: 15px;
    font-weight: var(--bold);
    text-anchor: middle;
  }

  .deed {
    color: var(--ink-soft);
    font-size: 13px;
    line-height: 18px;
    text-align: center;
  }
</style>
