/** Positions the cards and arrows that show a lie, in px. Cards overlap nothing; arrows bend to pass through them. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
import { briefTextOf, type LieVersion, sentAmong } from '#ui/cluster/lies/told/lie-versions.ts';
import { describeFace, type Face } from '#ui/cluster/model/faces.ts';
import {
  boxAround,
  centreOf,
  distanceBetween,
  interpolatePoint,
  isFree,
  offsetSegment,
  shrunk,
  type Box,
  type Point,
  type Size,
} from './geometry.ts';

/** The ring into which a lie is drawn. */
export interface LieStage {
  readonly area: Box;
  readonly placeOf: ReadonlyMap<ReplicaId, Point>;
  /** The boxes that cards must not cover: replicas, crowns, labels and headings. */
  readonly taken: readonly Box[];
  /** The size of the text on a card. */
  readonly font: number;
  /** The line below a card's value: `signed by Ana`; empty for none. */
  readonly signature: string;
}

export interface LieCard {
  readonly version: LieVersion;
  /** The text of `version` without `lunch =` or, on a narrow card, only its value. */
  readonly text: string;
  /** The card's box. `null` if there is no space for the card; its arrows are then drawn straight. */
  readonly box: Box | null;
  /** The positions of the replicas that received this version. */
  readonly to: readonly Point[];
}

export interface ComparisonMark {
  readonly box: Box;
  /** The positions that the mark connects: one replica that got both versions, or two that exchanged theirs. */
  readonly between: readonly Point[];
  /** The word beside the ≠ badge; empty if only the badge fits. */
  readonly text: string;
}

export interface LieLayout {
  readonly liar: Point;
  readonly cards: readonly LieCard[];
  /** Whether the cards have room for the signature. */
  readonly showsSignature: boolean;
  readonly marks: readonly ComparisonMark[];
}

/** The maximum numbers of cards and of comparison marks. More would hide the ring. */
const cardsMax = 3;
const marksMax = 2;

/** The card styles to try, best first. Widths are in em, and a longer value is truncated. */
const cardStyles = [
  { showsSignature: true, widthMax: 16 },
  { showsSignature: false, widthMax: 12 },
  { showsSignature: false, widthMax: 8 },
  { showsSignature: false, widthMax: 5 },
] as const;
/** A narrower card shows only the value. Truncating `colour = teal` would leave the part that all versions share. */
const wholeTextWidthMin = 10;
type CardStyle = (typeof cardStyles)[number];

/** Positions the cards and comparison marks of a lie; `null` if no liar is in the ring. */
export function lieLayoutOf(lie: DrawnLie, stage: LieStage): LieLayout | null {
  const liar = lie.liar && stage.placeOf.get(lie.liar);
  if (!liar) return null;
  const placesOf = (ids: readonly ReplicaId[]): Point[] =>
    ids.flatMap((id) => stage.placeOf.get(id) ?? []);
  const whole = sentAmong(lie.versions)
    .slice(0, cardsMax)
    .map((version) => ({
      version,
      text: briefTextOf(version),
      to: placesOf(version.to.filter((id) => id !== lie.liar)),
      box: null,
    }));
  // A word for `lunch` stands alone, also if its batch has more commands.
  const hasOnlyWords = whole.every(({ version, text }) => text !== version.text);
  const perVersion = hasOnlyWords ? shortened(whole) : whole;
  const perReceiver = perVersion.flatMap((card) =>
    card.to.length > 1 ? card.to.map((place) => ({ ...card, to: [place] })) : card,
  );
  const pairs = lie.comparisons.map(placesOf).filter(({ length }) => length > 0);
  const finish = (cards: readonly LieCard[], showsSignature: boolean): LieLayout => {
    const taken = [...stage.taken, ...cards.flatMap(({ box }) => box ?? [])];
    return { liar, cards, showsSignature, marks: marksOf(pairs, { ...stage, taken }) };
  };

  const styles = cardStyles.filter((style) => stage.signature !== '' || !style.showsSignature);
  // With few receivers, each arrow carries its own card.
  const hasOwnArrows =
    perReceiver.length <= cardsMax &&
    new Set(perReceiver.flatMap(({ to }) => to)).size === perReceiver.length;
  for (const style of hasOwnArrows ? styles : []) {
    const cards = placeCards(perReceiver, style, stage, ({ to }) =>
      pointsAlong(liar, meanOf(to), stage.font),
    );
    if (cards) return finish(cards, style.showsSignature);
  }
  for (const style of styles) {
    const cards = placeCards(perVersion, style, stage, (card, i, size) => {
      const end = card.to.length > 0 ? meanOf(card.to) : middleOf(stage);
      const isShared = perVersion.some((other) => other !== card && other.to[0] === card.to[0]);
      // Versions sent to the same receiver go on opposite sides of the line from the liar.
      const aside = isShared ? (i % 2 === 0 ? 1 : -1) * clearanceOf(size, liar, end) : 0;
      const [from, to] = offsetSegment([liar, end], aside);
      return pointsAround(interpolatePoint(from, to, 0.5), stage.area);
    });
    if (cards) return finish(cards, style.showsSignature);
  }
  return finish(perVersion, false);
}

function cardSizeOf({ text }: LieCard, style: CardStyle, stage: LieStage): Size {
  const signature = style.showsSignature ? 0.9 * textWidthOf(stage.signature) : 0;
  return {
    width: stage.font * Math.min(style.widthMax, Math.max(textWidthOf(text), signature) + 1.2),
    height: stage.font * (style.showsSignature ? 3.2 : 1.9),
  };
}

/** Shortens the cards' texts to their values, if the values alone distinguish the versions. */
function shortened(cards: readonly LieCard[]): readonly LieCard[] {
  const short = cards.map((card) => ({ ...card, text: card.version.value ?? card.text }));
  const kindsOf = (some: readonly LieCard[]): number => new Set(some.map(({ text }) => text)).size;
  return kindsOf(short) === kindsOf(cards) ? short : cards;
}

/** Puts each card at the first free position that `centresOf` offers. Returns `null` if any card does not fit. */
function placeCards(
  cards: readonly LieCard[],
  style: CardStyle,
  stage: LieStage,
  centresOf: (card: LieCard, i: number, size: Size) => readonly Point[],
): readonly LieCard[] | null {
  const taken = [...stage.taken];
  const placed: LieCard[] = [];
  for (const [i, card] of (style.widthMax < wholeTextWidthMin
    ? shortened(cards)
    : cards
  ).entries()) {
    const size = cardSizeOf(card, style, stage);
    const box = firstFreeBox(centresOf(card, i, size), size, { ...stage, taken });
    if (!box) return null;
    taken.push(box);
    placed.push({ ...card, box });
  }
  return placed;
}

function marksOf(pairs: readonly (readonly Point[])[], stage: LieStage): readonly ComparisonMark[] {
  const { font, area } = stage;
  const taken = [...stage.taken];
  const lengthOf = ([a, b = a]: readonly Point[]) => (a && b ? distanceBetween(a, b) : 0);
  // Prefer the closest pairs, because their lines cross the fewest others.
  const nearest = pairs.toSorted((a, b) => lengthOf(a) - lengthOf(b)).slice(0, marksMax);
  return nearest.flatMap((between) => {
    const ideal = meanOf(between);
    const near = [
      ideal,
      ...pointsAround(ideal, area).filter((one) => distanceBetween(one, ideal) < 11 * font),
    ];
    const choices = [between.length > 1 ? 'compared' : 'got both', ''].flatMap((text) => {
      const size = {
        width: font * (text === '' ? 1.8 : 2.8 + textWidthOf(text)),
        height: 1.8 * font,
      };
      const box = firstFreeBox(near, size, { ...stage, taken });
      return box ? { box, between, text } : [];
    });
    // The extra distance from its ideal position that a mark may move to fit its label. It is small for a mark between
    // two replicas, which must stay on the line that connects them.
    const wordWorth = (between.length > 1 ? 1 : 4) * font;
    const detourOf = ({ box, text }: ComparisonMark) =>
      distanceBetween(centreOf(box), ideal) - (text === '' ? 0 : wordWorth);
    const [mark] = choices.sort((a, b) => detourOf(a) - detourOf(b));
    if (mark) taken.push(mark.box);
    return mark ?? [];
  });
}

/** The first free box of `size` around one of `centres`. It keeps a small margin for arrowheads. */
function firstFreeBox(centres: readonly Point[], size: Size, { area, taken, font }: LieStage) {
  const centre = centres.find((one) =>
    isFree(shrunk(boxAround(one, size), -font / 4), area, taken),
  );
  return centre ? boxAround(centre, size) : null;
}

const meanOf = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
});

const middleOf = ({ placeOf }: LieStage): Point => meanOf([...placeOf.values()]);

/** How far the centre of a box must be from the line `from`–`to`, so that they do not touch. */
function clearanceOf({ width, height }: Size, from: Point, to: Point): number {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  return 0.65 * (width * Math.abs(Math.sin(angle)) + height * Math.abs(Math.cos(angle)));
}

/** Candidate points along a line, from its middle outwards, and then on parallel lines half a `font` apart. */
const pointsAlong = (from: Point, to: Point, font: number): readonly Point[] =>
  [0, 0.5, -0.5, 1, -1, 1.5, -1.5].flatMap((aside) => {
    const [start, end] = offsetSegment([from, to], aside * font);
    const shares = [0.5, 0.53, 0.47, 0.56, 0.44, 0.6, 0.4, 0.65, 0.35];
    return shares.map((share) => interpolatePoint(start, end, share));
  });

const gridLines = 36;

/** Points all over `area`, the nearest to `ideal` first. */
function pointsAround(ideal: Point, area: Box): readonly Point[] {
  const grid = Array.from({ length: gridLines ** 2 }, (_, i) => {
    const x = area.x + (area.width * (i % gridLines)) / gridLines;
    const y = area.y + (area.height * Math.floor(i / gridLines)) / gridLines;
    return { x, y, away: Math.hypot(x - ideal.x, y - ideal.y) };
  });
  return [ideal, ...grid.sort((a, b) => a.away - b.away)];
}

/** Says who misses a message, which no arrow can show: `Ben and Dan get no COMMIT`. Empty if nobody does. */
function omissionText({ versions }: DrawnLie, nameOf: (id: ReplicaId) => string): string {
  const { to = [], text = '' } = versions.find(({ isWithheld }) => isWithheld) ?? {};
  return text && `${formatShortList(to.map(nameOf))} ${to.length > 1 ? 'get' : 'gets'} ${text}`;
}

/** The line below the picture. */
export function lieCaptionOf(lie: DrawnLie, nameOf: (id: ReplicaId) => string): string {
  if (lie.outcomes) return `What each copy executed in ${lie.forkedSlot ?? lie.about}`;
  return omissionText(lie, nameOf) || 'Who was told what';
}

/** The picture of a lie, for screen readers. */
export function describeDrawnLie(
  lie: DrawnLie,
  nameOf: (id: ReplicaId) => string,
  faces: ReadonlyMap<ReplicaId, Face> = new Map(),
): string {
  const versions = sentAmong(lie.versions).map((version) => {
    const text = `“${briefTextOf(version)}”`;
    return version.to.length > 0 ? `${text} to ${formatShortList(version.to.map(nameOf))}` : text;
  });
  const about = lie.about === '' ? '' : `For ${lie.about}, `;
  const verb = lie.isSigned ? 'signed and sent' : 'sent';
  const sent =
    lie.liar &&
    versions.length > 0 &&
    `${about}${nameOf(lie.liar)} ${verb} ${versions.join(', and ')}.`;
  const omission = omissionText(lie, nameOf);
  const place = lie.forkedSlot ? `in ${lie.forkedSlot}` : 'there';
  const comparisons = lie.comparisons
    .slice(0, marksMax)
    .map(
      (ids) => `${joinNames(ids.map(nameOf))} ${ids.length > 1 ? 'compared them' : 'got both'}.`,
    );
  const copies = lie.outcomes
    ? [...faces].map(([id, face]) => ({ id, text: describeFace(face) }))
    : [];
  const executed = [...new Set(copies.map(({ text }) => text))].map((text) => {
    const names = copies.flatMap((copy) => (copy.text === text ? nameOf(copy.id) : []));
    return `Executed ${place} by ${formatShortList(names)}: ${text}.`;
  });
  return [sent, omission && `${omission}.`, ...comparisons, ...executed].filter(Boolean).join(' ');
}
