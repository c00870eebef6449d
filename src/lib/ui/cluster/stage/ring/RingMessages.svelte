<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { Point } from './geometry.ts';
  import MessageDot from './MessageDot.svelte';

  /** Draws the messages in flight in their own layer, so that their movement does not repaint links and replicas. */
  interface Props {
    readonly flights: readonly InFlightMessage[];
    readonly placeOf: ReadonlyMap<ReplicaId, Point>;
    readonly radius: number;
    readonly clock: StageClock;
    /** Whether to fade the messages, so that they do not hide the drawing of a lie. */
    readonly isFaint?: boolean;
    /** Whether to omit the messages' letters. */
    readonly isBare?: boolean;
    /** The colour of all dots. By default, each has the colour of its term or view. */
    readonly colour?: string | undefined;
  }
  const {
    flights,
    placeOf,
    radius,
    clock,
    isFaint = false,
    isBare = false,
    colour,
  }: Props = $props();

  /** The maximum number of message dots drawn. More would add no information, and would slow down a phone. */
  const dotsMax = 120;
</script>

<svg class={{ faint: isFaint }} aria-hidden="true">
  {#each flights.slice(-dotsMax) as flight (flight.id)}
    {const from = $derived(placeOf.get(flight.from))}
    {const to = $derived(placeOf.get(flight.to))}
    {#if from && to}
      <MessageDot {flight} {from} {to} nodeRadius={radius} {clock} {colour} {isBare} />
    {/if}
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    pointer-events: none;
  }

  .faint {
    opacity: 0.2;
  }
</style>
