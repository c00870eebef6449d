/** The state derived from a ring's seats and size. Each part is recomputed only when its inputs change. */
import { untrack } from 'svelte';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { distinctInitialsOf } from '#ui/base/kit/text/names.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
import { facesOf } from '#ui/cluster/model/faces.ts';
import { isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';
import { haloRadii } from '#ui/cluster/signs/proportions.ts';
import { wordRadiusMin } from './face-words.ts';
import { forkMarkOf } from './fork-mark.ts';
import { boxBeside, isFree, squareAround, type Box, type Point } from './geometry.ts';
import { boxesTakenBy, placesById, ringLayout, type RingPlace } from './layout.ts';
import { usualEraOf } from './seat-look.ts';
import { cutOffIdsOf, ringSidesOf } from './sides.ts';

/**
 * Each part has its own function, which reads reactive state. At each redraw, Svelte walks every path from the view to a
 * dot or label, and one function for all parts would multiply those paths.
 */
export interface RingInput {
  readonly seats: () => readonly SeatView[];
  readonly partition?: () => PartitionSides | null;
  readonly lie?: () => DrawnLie | null;
  /** The value of a write whose messages the ring draws. */
  readonly dotValue?: () => string | null | undefined;
}

/** With more seats, the label “follower” is omitted, so that the important statuses stand out. */
const fewSeatsMax = 9;
/** The height of the legend of faces, in em. It must match the CSS in FaceLegend.svelte. */
const legendEm = 2;
/** The height of the caption of a lie, in em. It must match the CSS in LieCaption.svelte. */
const lieCaptionEm = 2.5;

export class RingState {
  /** The size of the picture and of its font, in px. Only `isReady` may be read before they are known. */
  width = $state(0);
  height = $state(0);
  em = $state(0);
  readonly #input: RingInput;

  constructor(input: RingInput) {
    this.#input = input;
  }

  readonly #seats = $derived.by(() => this.#input.seats());
  readonly isReady = $derived(this.width * this.height * this.em * this.#seats.length > 0);
  readonly area: Box = $derived({ x: 0, y: 0, width: this.width, height: this.height });
  readonly sides = $derived.by(() => ringSidesOf(this.#seats, this.#input.partition?.() ?? null));
  readonly isCrowd = $derived(this.#seats.length > fewSeatsMax);
  readonly cutOff = $derived(cutOffIdsOf(this.sides));
  readonly faces = $derived.by(() => {
    const lie = this.#input.lie?.();
    const dotValue = this.#input.dotValue?.();
    const values = [...(lie?.versions.map(({ value }) => value) ?? []), dotValue];
    return facesOf(
      this.#seats,
      values.flatMap((value) => value ?? []),
      lie?.outcomes,
    );
  });
  /** The height below the ring and its legend that the caption of a lie takes, in px. */
  readonly captionHeight = $derived.by(() => (this.#input.lie?.() ? lieCaptionEm * this.em : 0));
  readonly #hasFaces = $derived(this.faces.bySeat.size > 0);
  readonly #words = $derived([...this.faces.bySeat.values()].flatMap(({ word }) => word ?? []));
  readonly #usualEra = $derived(usualEraOf(this.#seats));

  // The seats' names as one string. Unlike the seat objects, it stays equal between frames, so the layout is reused.
  readonly #joinedNames = $derived(this.#seats.map(({ name }) => name).join('\n'));
  /** The seats' ids by side, as one string. It changes only when a replica changes its position. */
  readonly arrangement = $derived(
    this.sides.map(({ seats }) => seats.map(({ id }) => id).join()).join('|'),
  );
  readonly #ids = $derived(
    this.arrangement.split('|').map((side) => side.split(',') as ReplicaId[]),
  );

  readonly #lastMove = $derived({ to: this.arrangement, within: untrack(() => this.area) });
  /** Whether moves are animated. They are when replicas change places, but not when the picture is resized. */
  readonly isGliding = $derived(this.#lastMove.within === this.area);

  /** The seats' names, in the order of the seats. */
  readonly names = $derived(this.#joinedNames.split('\n'));
  readonly initials = $derived(distinctInitialsOf(this.names));
  readonly #wholeLayout = $derived.by(() => this.#layoutIn(this.height));
  /** Whether the circles have no room for words, so that a legend below the ring explains their colours. */
  readonly hasLegend = $derived.by(() => {
    if (!this.#hasFaces) return false;
    const { radius, panels } = this.#wholeLayout;
    return radius < wordRadiusMin * this.em || !panels[0]?.places[0]?.label;
  });
  readonly layout = $derived.by(() =>
    this.hasLegend ? this.#layoutIn(this.height - legendEm * this.em) : this.#wholeLayout,
  );
  readonly placeOf: ReadonlyMap<ReplicaId, RingPlace> = $derived(
    placesById(this.#ids, this.layout),
  );

  /** The box for the sign of a fork; `null` without one. */
  readonly forkMark = $derived(
    forkMarkOf(
      { seats: this.#seats, faces: this.faces, cutOff: this.cutOff },
      this.placeOf,
      this.layout,
    ),
  );

  readonly #taken = $derived([
    ...(this.forkMark ? [this.forkMark.box] : []),
    ...this.layout.panels.flatMap(({ heading }) => heading ?? []),
    ...this.#seats.flatMap((seat) =>
      boxesTakenBy(this.placeOf.get(seat.id) as RingPlace, this.layout.radius, isLeading(seat)),
    ),
  ]);

  /** The box for the tag “you” when the ring shows only initials; `null` if it is not needed or does not fit. */
  readonly youTag: Box | null = $derived.by(() => {
    const mine = this.#seats.find((seat) => seat.mine);
    const place = mine && this.placeOf.get(mine.id);
    if (!place || place.label) return null;
    const reach = haloRadii * this.layout.radius;
    const size = { width: 3.3 * this.em, height: 1.4 * this.em };
    const { x, y } = place.outward;
    const tags = [{ x: -x, y: -y }, place.outward, { x: 0, y: 1 }].flatMap((direction) =>
      [0, 0.5, 1].map((gap) =>
        boxBeside(squareAround(place, reach + gap * this.em), direction, size),
      ),
    );
    return tags.find((tag) => isFree(tag, this.area, this.#taken)) ?? null;
  });

  /** The boxes that the drawing of a lie must not cover. */
  readonly taken = $derived.by(() => {
    const height = this.captionHeight + (this.hasLegend ? legendEm * this.em : 0);
    const below = { ...this.area, y: this.height - height, height };
    return [...this.#taken, below, ...(this.youTag ? [this.youTag] : [])];
  });

  #layoutIn(height: number) {
    const { width, em } = this;
    const nameWidth = Math.max(...this.names.map(textWidthOf));
    return ringLayout(
      this.#ids.map(({ length }) => length),
      { width, height: Math.max(height - this.captionHeight, 1), em, nameWidth },
    );
  }

  /** What `RingNode` needs to know of the whole ring, to draw replica `id`. */
  lookOf(id: ReplicaId) {
    const isInSlot = Boolean(this.#input.lie?.()?.outcomes);
    return {
      face: this.faces.bySeat.get(id),
      pending: this.#pendingAt(id),
      isInSlot,
      words: this.#words,
      usualEra: this.#usualEra,
    };
  }

  #pendingAt(id: ReplicaId) {
    const word = this.#input.dotValue?.();
    const { log = [], commitIndex = 0 } = this.#seats.find((seat) => seat.id === id)?.summary ?? {};
    const waiting = log.filter(({ index }) => index > commitIndex);
    if (!word || !waiting.some(({ batch }) => colouredValueIn(batch) === word)) return undefined;
    return { word, colour: this.faces.colourOf(word) };
  }

  /** Returns the index of the partition side that contains replica `id`, or -1 if it is not in the ring. */
  sideOf(id: ReplicaId): number {
    return this.#ids.findIndex((ids) => ids.includes(id));
  }

  /** The index of the side that contains the point, in a ring with two sides. */
  sideAt({ x, y }: Point): 0 | 1 {
    const { panels, isStacked } = this.layout;
    const second = panels[1]?.box ?? this.area;
    return (isStacked ? y >= second.y : x >= second.x) ? 1 : 0;
  }

  /** The two sides of the facilitator's partition, as drawn; `null` if the ring shows no such partition. */
  get partition(): PartitionSides | null {
    const [first, second, third] = this.#ids;
    return this.#input.partition?.() && first && second && !third ? [first, second] : null;
  }
}
