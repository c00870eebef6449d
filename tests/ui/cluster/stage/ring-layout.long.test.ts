/** Nothing in the ring covers anything else, whatever its size and its box. */
import { describe, expect, test } from 'vitest';
import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
import { haloRadii } from '#ui/cluster/signs/proportions.ts';
import {
  centreOf,
  contains,
  distanceBetween,
  overlaps,
  squareAround,
  type Box,
} from '#ui/cluster/stage/ring/geometry.ts';
import {
  boxesTakenBy,
  ringLayout,
  type RingLayout,
  type RingSpace,
} from '#ui/cluster/stage/ring/layout.ts';
import { describeDrawnLie, lieLayoutOf } from '#ui/cluster/stage/ring/lie-layout.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { testMemberId } from '../model/fixtures.ts';

const spaceOf = (width: number, height: number, em = 12): RingSpace => ({
  width,
  height,
  em,
  nameWidth: 3.6,
});
const spaces = {
  smallest: spaceOf(340, 150),
  'a low window': spaceOf(660, 150),
  phone: spaceOf(344, 280),
  'a tall window': spaceOf(324, 400),
  'beside the inspector': spaceOf(810, 420),
  laptop: spaceOf(1300, 420),
  largest: spaceOf(1900, 800),
  wall: spaceOf(880, 600, 24.6),
};
const sizes = bySuiteSize({
  quick: [1, 3, 7, 16, 31],
  full: Array.from({ length: 31 }, (_, i) => i + 1),
});
const placesOf = ({ panels }: RingLayout) => panels.flatMap(({ places }) => places);
const hasNames = (layout: RingLayout) => placesOf(layout).every(({ label }) => label !== null);

/** Whatever is outside its panel, or covers something else. */
function faultsOf(counts: readonly number[], space: RingSpace): string[] {
  const { panels, radius } = ringLayout(counts, space);
  const faults: string[] = [];
  const check = (isRight: boolean, what: string) =>
    isRight || faults.push(`${counts.join('|')}: ${what}`);
  for (const [side, { box, heading, places }] of panels.entries()) {
    check(places.length === counts[side], 'a replica is missing');
    check(contains({ x: 0, y: 0, ...space }, box), 'a panel is outside');
    check(!panels.slice(0, side).some((other) => overlaps(other.box, box)), 'panels overlap');
    for (const [i, place] of places.entries()) {
      const own = boxesTakenBy(place, radius, true);
      check(
        own.every((one) => contains(box, one)),
        `${i} is outside`,
      );
      check(!heading || !own.some((one) => overlaps(heading, one)), `${i} covers the heading`);
      for (const [j, other] of places.entries()) {
        const circle = squareAround(other, radius);
        check(!overlaps(place.crown, circle), `crown ${i} covers ${j}`);
        check(!place.label || !overlaps(place.label, circle), `label ${i} covers ${j}`);
        if (i === j) continue;
        check(distanceBetween(place, other) > 2 * haloRadii * radius - 0.01, `${i} touches ${j}`);
        const foreign = boxesTakenBy(other, radius, true);
        check(
          !foreign.some((one) => place.label && overlaps(place.label, one)),
          `label ${i} covers a part of ${j}`,
        );
      }
    }
  }
  return faults;
}

describe.each(Object.entries(spaces))('%s', (_, space) => {
  test('nothing overlaps with 1 to 31 replicas, with short and long names', () => {
    const long = { ...space, nameWidth: 20 };
    expect(sizes.flatMap((n) => [...faultsOf([n], space), ...faultsOf([n], long)])).toEqual([]);
  });

  test('nothing overlaps in a partition', () => {
    const twoSides = [2, 3, 4, 5, 7, 10, 16, 31].flatMap((n) =>
      [1, Math.floor(n / 2), n - 1].map((few) => [few, n - few]),
    );
    const more = [
      [2, 2, 1],
      [3, 2, 2],
      [2, 2, 2, 25],
    ];
    expect([...twoSides, ...more].flatMap((counts) => faultsOf(counts, space))).toEqual([]);
  });

  test('up to four replicas have names and statuses', () => {
    const labels = [1, 2, 3, 4].flatMap((n) =>
      placesOf(ringLayout([n], space)).map(({ label }) => label),
    );
    expect(Math.min(...labels.map((label) => label?.statusLines ?? 0))).toBeGreaterThan(0);
  });
});

test('names give way to initials only where they do not fit', () => {
  const named = (space: RingSpace) =>
    [3, 7, 16, 31].filter((n) => hasNames(ringLayout([n], space)));
  expect(named(spaces.laptop)).toEqual([3, 7, 16, 31]);
  expect(named(spaces.phone)).toEqual([3, 7]);
  expect(
    [[9], [5, 4], [8, 1]].filter((counts) => !hasNames(ringLayout(counts, spaces.wall))),
  ).toEqual([]);
});

test('replicas are large where there is room, and can be pressed in a crowd on a phone', () => {
  expect(ringLayout([5], spaces.laptop).radius).toBeGreaterThan(40);
  expect(ringLayout([4], spaces.phone).radius).toBeGreaterThan(26);
  expect(ringLayout([31], spaces.phone).radius).toBeGreaterThan(11);
});

test('the first replica is on top, the others follow clockwise, and labels face away from the centre', () => {
  const places = placesOf(ringLayout([4], spaces.laptop));
  expect(places[0]?.x).toBeCloseTo(650);
  expect(places[1]?.x).toBeGreaterThan(900);
  expect(places.map(({ label }) => label?.side)).toEqual(['right', 'right', 'right', 'left']);
});

test('the sides stand side by side, and in a tall box one above the other', () => {
  expect(ringLayout([2, 3], spaces.laptop).isStacked).toBe(false);
  const [upper, lower] = ringLayout([2, 3], spaces['a tall window']).panels.map(({ box }) => box);
  expect(present(lower).y).toBeGreaterThan(present(upper).height);
});

describe('a lie', () => {
  const told = (text: string, ...to: number[]): LieVersion => ({
    text,
    isVerbatim: true,
    to: to.map(testMemberId),
  });
  const lieOf = (versions: LieVersion[], comparisons: DrawnLie['comparisons'] = []): DrawnLie => ({
    id: 'lie',
    liar: testMemberId(0),
    about: 'slot 7',
    what: 'proposals',
    versions,
    isSigned: true,
    isProven: true,
    isPrivate: false,
    outcomes: null,
    comparisons,
  });
  const pair = [testMemberId(1), testMemberId(2)] as const;
  const halves = lieOf([told('lunch = rice', 1, 3), told('lunch = pasta', 2)], [pair]);
  const toOne = lieOf([told('lunch = rice', 2), told('x'.repeat(200), 2)], [[testMemberId(2)]]);
  const toUnknown = lieOf([told('lunch = rice'), told('lunch = pasta')]);

  function draw(lie: DrawnLie, counts: readonly number[], space: RingSpace) {
    const layout = ringLayout(counts, space);
    const places = placesOf(layout);
    const stage = {
      area: { x: 0, y: 0, ...space },
      placeOf: new Map(places.map((place, i) => [testMemberId(i), place])),
      taken: places.flatMap((place, i) => boxesTakenBy(place, layout.radius, i === 0)),
      font: layout.fonts.status,
      signature: 'signed by Ana',
    };
    return { stage, ...present(lieLayoutOf(lie, stage)) };
  }

  test.each(Object.entries(spaces))('covers nothing: %s', (_, space) => {
    for (const counts of [[4], [7], [16], [31], [2, 2]]) {
      for (const lie of [halves, toOne, toUnknown]) {
        const { stage, cards, marks } = draw(lie, counts, space);
        const boxes = [...cards, ...marks].flatMap(({ box }): Box | [] => box ?? []);
        const covering = boxes.filter(
          (box, i) =>
            !contains(stage.area, box) ||
            [...stage.taken, ...boxes.slice(0, i)].some((other) => overlaps(box, other)),
        );
        expect(covering, counts.join('|')).toEqual([]);
      }
    }
  });

  test.each(Object.entries(spaces))(
    'has a card for each version among four replicas: %s',
    (_, space) => {
      for (const lie of [halves, toOne, toUnknown]) {
        const shown = draw(lie, [4], space).cards.flatMap(({ box, version }) =>
          box ? version : [],
        );
        expect(new Set(shown)).toEqual(new Set(lie.versions));
      }
    },
  );

  test('has a signed card on each arrow to a few receivers, and one for each version to many', () => {
    const few = draw(halves, [4], spaces.laptop);
    expect(few).toMatchObject({ showsSignature: true, marks: [{ text: 'compared' }] });
    expect(few.cards).toHaveLength(3);
    for (const { box, to } of nonEmpty(few.cards)) {
      const middle = centreOf(present(box));
      const end = present(to[0]);
      const way = distanceBetween(few.liar, middle) + distanceBetween(middle, end);
      expect(way).toBeCloseTo(distanceBetween(few.liar, end));
    }
    const many = lieOf([told('a', 1, 2, 3, 4, 5, 6, 7), told('b', 8, 9, 10, 11, 12)]);
    expect(draw(many, [16], spaces.laptop).cards.map(({ to }) => to.length)).toEqual([7, 5]);
  });

  test('keeps a card on each arrow on a phone, and shows only the values where it is narrow', () => {
    expect(draw(halves, [4], spaces.phone).cards).toHaveLength(3);
    const versions = halves.versions.map((one) => ({
      ...one,
      value: one.text.slice('lunch = '.length),
    }));
    const { cards } = draw(lieOf(versions), [4], spaces.smallest);
    expect(new Set(cards.map(({ text }) => text))).toEqual(new Set(['rice', 'pasta']));
  });

  test('is put into words', () => {
    const nameOf = (id: string) => ['Ana', 'Ben', 'Cleo', 'Dan'][parseInt(id, 16)] ?? '?';
    expect(describeDrawnLie(halves, nameOf)).toBe(
      'For slot 7, Ana signed and sent “rice” to Ben and Dan, and “pasta” to Cleo. Ben and Cleo compared them.',
    );
  });
});
