<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
  import type { PartitionSides } from '#runtime/room/config/room-config.ts';
  import type { DrawnLie } from '#ui/cluster/lies/drawn-lie.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import MessageDot from './MessageDot.svelte';
  import { ringLayout } from './geometry.ts';
  import { describeCutLinks, faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
  import RingLabel from './RingLabel.svelte';
  import RingLinks from './RingLinks.svelte';
  import RingNode from './RingNode.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { clusterSentence, devicesSentence } from '../captions.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The replicas of the epoch in a ring, as this screen knows them, and the messages between them. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly flights: readonly InFlightMessage[];
    readonly quorum: number;
    readonly lie?: DrawnLie | null | undefined;
    /** The facilitator's partition at the moment that is drawn. Links that people have cut make sides too. */
    readonly partition?: PartitionSides | null | undefined;
    /** Offers *Details* at a pressed replica. */
    readonly onOpen?: ((seat: ReplicaId) => void) | undefined;
    /** Lets the person move replicas across `partition`. `null` heals it. */
    readonly onPartition?: ((sides: PartitionSides | null) => void) | undefined;
    /** Lets the person cut and restore the links of their own replica: perform `{ type: 'setLink', fault }`. */
    readonly onLink?: ((fault: LinkFaultChange) => void) | undefined;
    /** More buttons at a pressed replica. A press on one closes the popover, and removes the snippet. */
    readonly seatActions?: Snippet<[SeatView]> | undefined;
  }
  const { seats, flights, quorum, onOpen }: Props = $props();

  /** More dots would tell nothing new and slow down a phone. */
  const dotsMax = 120;

  let width = $state(0);
  let height = $state(0);
  /** Five nodes need this many pixels to show their names. A lower ring shrinks as a whole, while its text is readable. */
  const heightForNames = 240;
  const scale = $derived(Math.max(0.75, Math.min(1, height / heightForNames)));
  const layout = $derived(ringLayout(seats.length, width / scale, height / scale));
  const placeOf = $derived(new Map(seats.map((seat, i) => [seat.id, layout.places[i]])));
  const nameOf = $derived(new Map(seats.map((seat) => [seat.id, seat.name])));
  const marks = $derived(faultyLinksOf(seats));
  const cuts = $derived(describeCutLinks(marks, (id) => nameOf.get(id) ?? '?'));
  const devices = $derived(devicesSentence(seats));
  const drawn = $derived(flights.slice(-dotsMax));
  const timeTravel = getTimeTravel();
  const clock = $derived(timeTravel().clock);
  const room = getRoomProtocol();
  const caption = $derived(clusterSentence(seats, room.screen));
</script>

<div class="ring">
  <div class="area" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width > 0 && height > 0 && seats.length > 0}
      <div
        class="scaled"
        style:transform="scale({scale})"
        style:width="{100 / scale}%"
        style:height="{100 / scale}%"
      >
        <svg
          viewBox="0 0 {width / scale} {height / scale}"
          role="group"
          aria-label="Ring of {seats.length} replicas"
        >
          <RingLinks {layout} {marks} {placeOf} />
          <g aria-hidden="true">
            {#each drawn as flight (flight.id)}
              {@const from = placeOf.get(flight.from)}
              {@const to = placeOf.get(flight.to)}
              {#if from && to}
                <MessageDot {flight} {from} {to} nodeRadius={layout.nodeRadius} {clock} />
              {/if}
            {/each}
          </g>
          {#each seats as seat, i (seat.id)}
            {@const place = layout.places[i]}
            {#if place}
              <RingNode
                {seat}
                {place}
                {quorum}
                {clock}
                {onOpen}
                voters={seats.length}
                radius={layout.nodeRadius}
                labels={layout.labels}
              />
            {/if}
          {/each}
        </svg>
        {#if layout.labels !== 'inside'}
          {#each seats as seat, i (seat.id)}
            {@const place = layout.places[i]}
            {#if place}
              <RingLabel
                width={width / scale}
                {seat}
                {place}
                {quorum}
                radius={layout.nodeRadius}
                labels={layout.labels}
              />
            {/if}
          {/each}
        {/if}
      </div>
    {/if}
  </div>
  <p class="caption number small soft">
    <Explained text={caption} />
    {#if cuts}<span class="cut"><Text value="{cuts}." /></span>{/if}
    {#if devices}<span class="devices"><Text value={devices} /></span>{/if}
  </p>
</div>

<style>
  .ring {
    display: flex;
    flex-direction: column;
    width: 100%;
    height: 100%;
    min-height: 0;
  }

  .area {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }

  .scaled {
    position: absolute;
    inset: 0 auto auto 0;
    transform-origin: 0 0;
  }

  svg {
    display: block;
    width: 100%;
    height: 100%;
  }

  .caption {
    padding: 0 var(--s3) var(--s2);
  }

  .devices {
    color: var(--unknown);
    font-weight: var(--semibold);
  }

  .cut {
    color: var(--fail);
    font-weight: var(--semibold);
  }
</style>
