<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import CutMark from '#ui/cluster/signs/CutMark.svelte';
  import { headingDegrees, interpolatePoint, trimSegment, type Point } from './geometry.ts';

  /** Draws the links within one partition side, as SVG content. Healthy links are drawn only in small rings. */
  interface Props {
    readonly seats: readonly SeatView[];
    /** The position of each seat. It must contain all of `seats`. */
    readonly placeOf: ReadonlyMap<ReplicaId, Point>;
    readonly radius: number;
    readonly cutOff?: ReadonlySet<ReplicaId>;
    /** Called when the user clicks a link of their own replica. Keyboard users use the replica's popover instead. */
    readonly onPress?: ((peer: SeatView) => void) | undefined;
  }
  const { seats, placeOf, radius, cutOff, onPress }: Props = $props();

  /** The maximum number of replicas for which every link is drawn. More lines would merge into a grey disc. */
  const chordsMax = 9;

  const isCrowd = $derived(seats.length > chordsMax);
  const lineOf = (a: ReplicaId, b: ReplicaId) =>
    trimSegment(placeOf.get(a) as Point, placeOf.get(b) as Point, radius);
  const pathOf = ([from, to]: readonly [Point, Point]) => `M${from.x} ${from.y}L${to.x} ${to.y}`;

  // In a large ring, the links of an isolated replica are not drawn, because its badge already shows the fault.
  const faulty = $derived(
    faultyLinksOf(seats).filter(({ a, b }) => !(isCrowd && (cutOff?.has(a) || cutOff?.has(b)))),
  );
  const sound = $derived(
    (isCrowd ? [] : seats)
      .flatMap((a, i) => seats.slice(i + 1).map((b) => [a.id, b.id] as const))
      .filter(([a, b]) => !faulty.some((link) => link.a === a && link.b === b))
      .map(([a, b]) => pathOf(lineOf(a, b)))
      .join(''),
  );
  const mine = $derived(onPress && !isCrowd ? seats.find((seat) => seat.mine) : undefined);
  const markScale = $derived(Math.max(0.7, radius / 36));
</script>

<path class="sound" d={sound} />
{#each faulty as { a, b, cutAtoB, cutBtoA } (a + b)}
  {const [from, to] = $derived(cutAtoB ? lineOf(a, b) : lineOf(b, a))}
  <path class={cutAtoB || cutBtoA ? 'cut' : 'disturbed'} d={pathOf([from, to])} />
  {#if cutAtoB || cutBtoA}
    <!-- The mark is off-centre, because with an even number of replicas several links cross in the middle. -->
    {const { x, y } = $derived(interpolatePoint(from, to, 0.35))}
    <g transform="translate({x} {y}) rotate({headingDegrees(from, to)}) scale({markScale})">
      <CutMark isOneWay={cutAtoB !== cutBtoA} />
    </g>
  {/if}
{/each}
{#if mine}
  {#each seats.filter((seat) => seat !== mine) as peer (peer.id)}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (see onPress) -->
    <path class="own" d={pathOf(lineOf(mine.id, peer.id))} onclick={() => onPress?.(peer)} />
  {/each}
{/if}

<style>
  path {
    fill: none;
    stroke-linecap: round;
  }

  .sound {
    stroke: color-mix(in srgb, var(--line-strong) 45%, var(--line));
    stroke-opacity: 0.7;
    stroke-width: 0.1em;
  }

  .cut {
    stroke: var(--fail);
    stroke-width: 0.15em;
    stroke-dasharray: 0.5em 0.6em;
  }

  .disturbed {
    stroke: var(--unknown);
    stroke-width: 0.22em;
    stroke-dasharray: 0.01em 0.6em;
  }

  .own {
    stroke: transparent;
    stroke-width: 1.3em;
    cursor: pointer;
    pointer-events: stroke;
  }

  @media (hover: hover) {
    .own:hover {
      stroke: var(--fail);
      stroke-opacity: 0.15;
    }
  }
</style>
