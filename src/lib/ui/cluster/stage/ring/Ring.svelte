<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
  import type { PartitionSides } from '#runtime/membership/partition.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeCutLinks, faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
  import { movedAcross } from '#ui/cluster/model/partition.ts';
  import { seatNamesOf } from '#ui/cluster/model/seat-text.ts';
  import { isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import NameTag from '#ui/cluster/signs/NameTag.svelte';
  import { haloRadii } from '#ui/cluster/signs/proportions.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { seatSentence } from '../captions.ts';
  import DraggedReplica from './DraggedReplica.svelte';
  import FaceLegend from './FaceLegend.svelte';
  import { boxStyle, centreOf, type Point } from './geometry.ts';
  import type { RingPlace } from './layout.ts';
  import { lieCaptionOf } from './lie-layout.ts';
  import LieCaption from './LieCaption.svelte';
  import RingFork from './RingFork.svelte';
  import RingLabel from './RingLabel.svelte';
  import RingLie from './RingLie.svelte';
  import RingLinks from './RingLinks.svelte';
  import RingMessages from './RingMessages.svelte';
  import RingNode from './RingNode.svelte';
  import RingPanels from './RingPanels.svelte';
  import RingReplica from './RingReplica.svelte';
  import { RingState } from './ring-state.svelte.ts';
  import { fittingNameOf, statusWordsOf, type RingWording } from './seat-look.ts';
  import SeatMenu from './SeatMenu.svelte';
  import { linkToggleOf, moveForecastOf, sideHeadingsOf } from './sides.ts';

  /** Draws the replicas in a ring, with their messages, any partition and any lie. It fills its parent. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats' | 'flights' | 'lie'>;
    /** Opens a replica's details. If set, the popover of a pressed replica has a *Details* button. */
    readonly onOpen?: ((seat: ReplicaId) => void) | undefined;
    /** Called with the new sides when the user moves a replica across the partition; `null` heals the partition. */
    readonly onPartition?: ((sides: PartitionSides | null) => void) | undefined;
    /** Lets the person cut and restore the links of their own replica: perform `{ type: 'setLink', fault }`. */
    readonly onLink?: ((fault: LinkFaultChange) => void) | undefined;
    /** The replica that has the dock, if that is not the person's own. */
    readonly docked?: ReplicaId | undefined;
    /** Called with a pressed replica if it is in reach, and else with `null`. */
    readonly onDock?: ((seat: ReplicaId | null) => void) | undefined;
    /** Ends the picture of a lie. Without this callback, the picture has no button. */
    readonly onCloseLie?: (() => void) | undefined;
    /** Extra buttons for the popover of a pressed replica. Pressing one closes the popover and unmounts the snippet. */
    readonly seatActions?: Snippet<[SeatView]> | undefined;
    /** The value that all messages are about, if there is one. The dots then have its colour. */
    readonly dotValue?: string | null | undefined;
    /** Labels to use instead of the protocol's own terms. */
    readonly wording?: RingWording | undefined;
    /** Whether the ring is on a wall. It then marks no replica as "you", and uses no small text. */
    readonly isWall?: boolean;
  }
  const {
    picture,
    onOpen,
    onPartition,
    onLink,
    docked,
    onDock,
    onCloseLie,
    seatActions,
    dotValue,
    wording,
    isWall,
  }: Props = $props();
  const { seats, flights, lie } = $derived(picture);
  const { quorum, partition } = $derived(picture.header);

  const room = getRoomProtocol();
  const timeTravel = getTimeTravel();
  const clock = $derived(timeTravel().clock);
  const ring = new RingState({
    seats: () => seats,
    partition: () => partition,
    lie: () => lie,
    dotValue: () => dotValue,
  });
  const plainColour = $derived(wording?.hasEras === false ? 'var(--term-0)' : undefined);
  const nameOf = $derived(seatNamesOf(seats));
  const cuts = $derived(
    describeCutLinks(
      ring.sides.flatMap((side) => faultyLinksOf(side.seats)),
      nameOf,
    ),
  );

  let element: HTMLElement;
  let pressed = $state.raw<{ id: ReplicaId; anchor: HTMLElement } | null>(null);
  let dragged = $state.raw<{ id: ReplicaId; at: Point } | null>(null);
  const isMovable = $derived(onPartition !== undefined && ring.partition !== null);
  const pressedSeat = $derived(seats.find(({ id }) => id === pressed?.id));
  const draggedSeat = $derived(isMovable ? seats.find(({ id }) => id === dragged?.id) : undefined);
  /** The side that a drop would move the dragged replica to; -1 for none. */
  const target = $derived.by(() => {
    const side = dragged && draggedSeat ? ring.sideAt(dragged.at) : -1;
    return dragged && side === ring.sideOf(dragged.id) ? -1 : side;
  });

  const measureEm = (box: DOMRectReadOnly | null) => (ring.em = box?.width ?? 0);

  function move(id: ReplicaId) {
    if (ring.partition) onPartition?.(movedAcross(ring.partition, id));
  }

  const movesOf = (id: ReplicaId) => ({
    onDrag(at: Point | null) {
      const { left, top } = element.getBoundingClientRect();
      dragged = at && { id, at: { x: at.x - left, y: at.y - top } };
      pressed = null;
    },
    onDrop() {
      if (target >= 0) move(id);
      dragged = null;
    },
    onArrow: (side: number) => side !== ring.sideOf(id) && move(id),
  });

  function press(id: ReplicaId, anchor: HTMLElement) {
    pressed = pressed?.id === id ? null : { id, anchor };
    // The own replica gets the dock back if the pressed one is out of reach, so that no button acts on a third replica.
    onDock?.(seats.find((seat) => seat.id === id)?.isInReach ? id : null);
  }
</script>

<div
  bind:this={element}
  bind:clientWidth={ring.width}
  bind:clientHeight={ring.height}
  class={['ring', { wall: isWall, gliding: ring.isGliding, divided: ring.sides.length > 1 }]}
  role="group"
  aria-label="Ring of {seats.length} replicas"
>
  <i class="em" bind:contentRect={null, measureEm}></i>
  {#if ring.isReady}
    {const { layout, sides, placeOf, cutOff, names, em, isCrowd } = $derived(ring)}
    {const { radius, fonts } = $derived(layout)}
    {#if sides.length > 1}
      {const members = $derived(
        sides.map((side) =>
          formatShortList(
            side.seats.map(({ name }) => name),
            8,
          ),
        ),
      )}
      <RingPanels
        {layout}
        headings={sideHeadingsOf(sides, quorum, room.screen.timing)}
        {members}
        {isMovable}
        {target}
      />
    {/if}
    {#key ring.arrangement}
      <svg class={['links', { faint: lie }]} aria-hidden="true">
        {#each sides as side, i (i)}
          {const onPress = $derived(
            onLink && ((peer: SeatView) => onLink(linkToggleOf(seats, peer))),
          )}
          <RingLinks seats={side.seats} {placeOf} {radius} {cutOff} {onPress} />
        {/each}
      </svg>
    {/key}
    {#if ring.forkMark}<RingFork mark={ring.forkMark} {radius} />{/if}
    {#if lie}
      {const stage = $derived({ area: ring.area, placeOf, taken: ring.taken, font: fonts.status })}
      <RingLie {lie} {stage} reach={haloRadii * radius} {nameOf} faces={ring.faces} />
    {/if}
    {#each seats as seat, i (seat.id)}
      {const { id } = $derived(seat)}
      {const place = $derived(placeOf.get(id) as RingPlace)}
      {const { label, crown } = $derived(place)}
      {const isCutOff = $derived(cutOff.has(id))}
      {const look = $derived(ring.lookOf(id))}
      {const isMine = $derived(seat.mine && !isWall)}
      {const initials = $derived(ring.initials[i] as string)}
      {const name = $derived(
        label &&
          fittingNameOf(
            { name: seat.name, mine: isMine },
            { names, initials },
            label.width / fonts.name,
          ),
      )}
      {const isPressable = $derived(
        onOpen !== undefined || (!isWall && !name?.startsWith(seat.name)),
      )}
      <RingReplica
        {place}
        label={seatSentence(seat, quorum, room.screen)}
        isPressed={seat === pressedSeat}
        hasDock={id === docked}
        isDragged={seat === draggedSeat}
        onPress={isPressable || isMovable || onLink ? (anchor) => press(id, anchor) : undefined}
        moves={isMovable || id === dragged?.id ? movesOf(id) : undefined}
      >
        {#snippet sign(signId)}
          <RingNode
            id={signId}
            {seat}
            context={{
              ...look,
              isCutOff,
              wording,
              isWall,
              hasYouTag: ring.youTag !== null,
              initials: label ? undefined : initials,
            }}
            {radius}
            {em}
            {quorum}
            {clock}
            voters={seats.length}
            crownAt={{ x: centreOf(crown).x - place.x, y: centreOf(crown).y - place.y }}
          />
        {/snippet}
      </RingReplica>
      {#if label && name !== null}
        {const isStill = $derived(clock.rate === 0 || seat.condition === 'frozen')}
        <RingLabel
          box={label}
          {fonts}
          {name}
          {isMine}
          hasDock={id === docked}
          words={statusWordsOf(seat, {
            screen: room.screen,
            face: look.face,
            quorum,
            isCutOff,
            isStill,
            isCrowd,
            wording,
          })}
          crownHeight={isLeading(seat) ? crown.height : 0}
        />
      {/if}
    {/each}
    {#if ring.hasLegend}
      <FaceLegend faces={[...ring.faces.bySeat.values()]} bottom={ring.captionHeight} />
    {/if}
    {#if lie}
      <LieCaption
        text={lieCaptionOf(lie, nameOf)}
        of={lie.liar ? 'lie' : 'fork'}
        onClose={onCloseLie}
      />
    {/if}
    {#if ring.youTag && !isWall}
      <div class="you" style={boxStyle(ring.youTag)} aria-hidden="true">
        <NameTag text="you" isMine />
      </div>
    {/if}
    <!-- Messages across a partition are not drawn, because they would seem to arrive. -->
    <RingMessages
      flights={flights.filter(({ from, to }) => ring.sideOf(from) === ring.sideOf(to))}
      {placeOf}
      {radius}
      {clock}
      isBare={wording !== undefined}
      colour={dotValue ? ring.faces.colourOf(dotValue) : plainColour}
      isFaint={Boolean(lie)}
    />
    {#if dragged && draggedSeat}
      {const forecast = $derived(
        `Drop ${draggedSeat.name} here, and ${moveForecastOf(sides, draggedSeat, quorum)}.`,
      )}
      <DraggedReplica
        at={dragged.at}
        {radius}
        size={ring.area}
        forecast={target < 0 ? '' : forecast}
      />
    {/if}
    {#if pressed && pressedSeat}
      {#key pressed}
        <SeatMenu
          seat={pressedSeat}
          {sides}
          {quorum}
          anchor={pressed.anchor}
          hasDock={pressedSeat.id === docked}
          onMove={isMovable ? move : undefined}
          {onLink}
          {onOpen}
          {seatActions}
          onClose={() => (pressed = null)}
        />
      {/key}
    {/if}
  {/if}
  {#if cuts}
    <p class="unseen"><Text value="{cuts}." /></p>
  {/if}
</div>

<style>
  .ring {
    position: relative;
    flex: 1;
    width: 100%;
    height: 100%;
    min-height: 0;
    overflow: clip;
    font-size: var(--t-xs);
    -webkit-user-select: none;
    user-select: none;
  }

  .wall {
    --text-min: 1em;
  }

  .divided {
    --ground: var(--page);
  }

  .gliding {
    --glide: left 0.45s, top 0.45s;
  }

  .em,
  .links,
  .you {
    position: absolute;
  }

  .em {
    width: 1em;
  }

  .links {
    width: 100%;
    height: 100%;
  }

  /* While the replicas move to new positions, the links stay hidden until the move has almost ended. */
  .gliding .links {
    animation: appear 0.5s steps(1);
  }

  .faint {
    opacity: 0.45;
  }

  .you {
    display: grid;
    place-content: center;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
