<script lang="ts">
  import { eraColour } from '#ui/base/kit/colours.ts';
  import { initialsOf } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
  import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import PartitionLine from '#ui/cluster/scene/PartitionLine.svelte';
  import MessageDot from '#ui/cluster/stage/ring/MessageDot.svelte';
  import { faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
  import RingLinks from '#ui/cluster/stage/ring/RingLinks.svelte';
  import { seatSentence } from '#ui/cluster/stage/captions.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { partitionSideGap, wallLayoutOf } from './layout.ts';
  import WallNode from './WallNode.svelte';
  import { describeSeatStatuses, wallSeatStatusOf, type IsKnownWord } from './wall-text.ts';

  /** The cluster on a wall: a ring for each side of a partition, and a name and one state for each seat. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly sides: readonly (readonly SeatView[])[];
    readonly flights: readonly InFlightMessage[];
    readonly quorum: number;
    readonly knows: IsKnownWord;
  }
  const { seats, sides, flights, quorum, knows }: Props = $props();

  /** Links and messages are drawn for text of this size, in px, and grow with it. */
  const emOfLines = 12;
  /** A longer number would not fit into a circle. */
  const eraMax = 999;

  let width = $state(0);
  let height = $state(0);
  let emBox = $state<DOMRectReadOnly>();
  const em = $derived(emBox?.width ?? 0);
  const room = getRoomProtocol();
  const timeTravel = getTimeTravel();
  const { terms } = $derived(room.screen);
  const clock = $derived(timeTravel().clock);
  const sideOf = (id: string) => sides.find((side) => side.some((seat) => seat.id === id));
  const layout = $derived(wallLayoutOf(sides, width / em, height / em));
  const { radius, labelWidth } = $derived(layout);
  const places = $derived(layout.sides.flatMap((side) => side.places));
  const onLines = ({ x, y }: { x: number; y: number }) => ({ x: x * emOfLines, y: y * emOfLines });
  const placeOf = $derived(new Map(places.map((place) => [place.seat.id, onLines(place)])));
  /** A dot between two sides would look as if it arrived. */
  const passing = $derived(flights.filter(({ from, to }) => sideOf(from) === sideOf(to)));
  const hasEras = $derived(!room.screen.isUnordered && knows(terms.era));
  const isCrowd = $derived(labelWidth === 0);

  function textOf({ name, summary }: SeatView): string {
    if (isCrowd) return radius >= 1 ? initialsOf(name) : '';
    const era = summary && hasEras && radius >= 0.8 ? eraOf(summary) : -1;
    return era >= terms.firstEra && era <= eraMax ? `${era}` : '';
  }
  const fillOf = ({ summary }: SeatView): string =>
    hasEras ? eraColour(summary && eraOf(summary), terms.firstEra) : 'var(--term-0)';
</script>

<div class="area" bind:clientWidth={width} bind:clientHeight={height}>
  <i class="em" bind:contentRect={emBox}></i>
  {#if width > 0 && height > 0 && em > 0 && seats.length > 0}
    {#if sides.length > 1}
      {#each layout.sides as side, i (i)}
        <div class="side" style:left="{side.left}em" style:width="{side.width}em"></div>
        {#if i > 0 && sides.length < 5}
          <div
            class="apart"
            style:left="{side.left - partitionSideGap}em"
            style:width="{partitionSideGap}em"
          >
            <PartitionLine />
          </div>
        {/if}
      {/each}
    {/if}
    <svg role="group" aria-label="Ring of {seats.length} replicas">
      <g transform="scale({em / emOfLines})" aria-hidden="true">
        {#each layout.sides as side, i (i)}
          <RingLinks
            layout={{ places: side.places.map(onLines), nodeRadius: radius * emOfLines - 8 }}
            marks={faultyLinksOf(sides[i] ?? [])}
            {placeOf}
          />
        {/each}
        {#each passing as flight (flight.id)}
          {@const from = placeOf.get(flight.from)}
          {@const to = placeOf.get(flight.to)}
          {#if from && to}
            {@const colour = hasEras ? undefined : 'var(--term-0)'}
            <MessageDot
              {flight}
              {from}
              {to}
              nodeRadius={radius * emOfLines}
              {clock}
              {colour}
              isBare
            />
          {/if}
        {/each}
      </g>
      {#each places as { seat, x, y } (seat.id)}
        <g
          class="node"
          role="img"
          aria-label={seatSentence(seat, quorum, room.screen)}
          transform="translate({x * em} {y * em})"
        >
          <WallNode {seat} radius={radius * em} fill={fillOf(seat)} text={textOf(seat)} {clock} />
        </g>
      {/each}
    </svg>
    {#each isCrowd ? [] : places as { seat, x, y } (seat.id)}
      {@const { text, tone } = wallSeatStatusOf(seat, seats, room.screen)}
      <div
        class="label"
        aria-hidden="true"
        style:left="{x - labelWidth / 2}em"
        style:top="{y + radius}em"
        style:width="{labelWidth}em"
      >
        <bdi class="name ellipsis" class:large={labelWidth > 7} translate="no">{seat.name}</bdi>
        {#if text}<span
            class="tone-{tone}"
            class:large={labelWidth > Math.max(10, 0.8 * text.length)}
          >
            <Text value={text} />
          </span>{/if}
      </div>
    {/each}
  {/if}
</div>
{#if seats.length > 9}
  <p class="key"><Text value={describeSeatStatuses(seats, room.screen)} /></p>
{:else if hasEras}
  <p class="key soft"><Text value="The number in a circle is its {terms.era}." /></p>
{/if}

<style>
  .area {
    position: relative;
    flex: 1;
    min-height: 0;
  }

  .area > * {
    position: absolute;
  }

  .em {
    width: 1em;
  }

  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  .side {
    height: 100%;
    background: var(--paper);
    border-radius: 0.6em;
  }

  .apart {
    display: grid;
    height: 100%;
  }

  .label {
    display: grid;
    justify-items: center;
    line-height: 1.05;
    text-align: center;

    > * {
      max-width: 100%;
      padding-inline: 0.15em;
      background: color-mix(in srgb, var(--surface) 80%, transparent);
      border-radius: 0.2em;
    }
  }

  .name {
    font-weight: var(--bold);
    line-height: 1.15;
  }

  .large {
    font-size: 1.25em;
  }

  .key {
    text-align: center;
  }
</style>
