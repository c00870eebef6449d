<script lang="ts">
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { PlacedSeat } from '#ui/cluster/scene/layout.ts';
  import RingMessages from '#ui/cluster/stage/ring/RingMessages.svelte';
  import TimerArc from '#ui/cluster/stage/ring/TimerArc.svelte';
  import type { ClusterTraffic } from './cluster-traffic.ts';

  /**
   * Messages and election timers over the ring of a running step. They come from this screen's traces, so it may miss
   * some. Where the traces and the scene disagree, the scene decides.
   */
  interface Props {
    readonly traffic: ClusterTraffic;
    readonly scene: ClusterScene;
    readonly seats: readonly PlacedSeat[];
  }
  const { traffic, scene, seats }: Props = $props();
  const { clock } = $derived(traffic);
  setRoomProtocol(() => traffic.header.protocol);

  /** The width and height of the overlay, and the diameter of a seat, in px. */
  let width = $state(0);
  let height = $state(0);
  let diameter = $state(0);

  const traced = $derived(
    seats.flatMap((placed) => {
      const trace = traffic.seats.find(({ id }) => id === placed.seat.id);
      return trace ? { ...placed, trace } : [];
    }),
  );
  const placeOf = $derived(
    new Map(
      traced.map(({ trace, x, y }) => [trace.id, { x: (x * width) / 100, y: (y * height) / 100 }]),
    ),
  );

  /** Whether to draw a message. A dot that crossed a partition or a cut link would look as if the message arrived. */
  function isDrawn({ from, to }: InFlightMessage): boolean {
    const [a, b] = [from, to].map((id) => seats.find(({ seat }) => seat.id === id));
    if (!a || !b || a.seat.condition !== 'running') return false;
    const isCut = scene.cuts.some((ends) => ends.includes(a.place) && ends.includes(b.place));
    return !isCut && (a.seat.side === b.seat.side || Boolean(scene.distance));
  }
</script>

<div class="traffic" aria-hidden="true" bind:clientWidth={width} bind:clientHeight={height}>
  <i bind:clientWidth={diameter}></i>
  {#each traced as { seat, trace: { timer, stale }, x, y }, i (i)}
    {#if timer && !stale && seat.condition === 'running' && !seat.lead && !seat.liar}
      <span style:left="{x}%" style:top="{y}%">
        <TimerArc timer={{ startedAt: timer.setAt, durationMs: timer.ticks }} {clock} />
      </span>
    {/if}
  {/each}
  {#if diameter > 0}
    <RingMessages
      flights={traffic.flights.filter(isDrawn)}
      {placeOf}
      radius={diameter / 2}
      {clock}
      isBare
      colour="var(--term-0)"
    />
  {/if}
</div>

<style>
  .traffic {
    --halo: calc(0.63 * var(--disc));
    --timer: var(--ink-soft);
    --timer-width: 2.6;

    position: absolute;
    inset: 0;
    pointer-events: none;
  }

  i,
  span {
    position: absolute;
  }

  i {
    width: var(--disc);
  }

  /* With reduced motion, hide the message dots: if they stood still, they would look like part of the scene. */
  @media (prefers-reduced-motion: reduce) {
    .traffic {
      display: none;
    }
  }
</style>
