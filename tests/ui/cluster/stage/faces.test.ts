/** What the circle of a replica shows of its copy. */
import { describe, expect, test } from 'vitest';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { valueColour } from '#ui/base/kit/graphics/colours.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { seatSentence } from '#ui/cluster/stage/captions.ts';
import { RingState } from '#ui/cluster/stage/ring/ring-state.svelte.ts';
import { replicaLookOf, statusWordsOf } from '#ui/cluster/stage/ring/seat-look.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { seatFixture, summaryFixture, testMemberId } from '../model/fixtures.ts';

const screen = protocolUiOf('raft');

type Copy = Partial<SeatView> & {
  word: string | null;
  key?: string;
  has?: Partial<ReplicaSummary>;
};

function seatsOf(copies: readonly (string | Copy)[]): readonly SeatView[] {
  return copies.map((copy, i) => {
    const {
      word,
      key = 'lunch',
      has,
      ...rest
    }: Copy = typeof copy === 'string' ? { word: copy } : copy;
    const summary = summaryFixture({ commitIndex: 5, lastWrite: { key, value: word }, ...has });
    return seatFixture(i, { confirmationsNeeded: 2, summary, ...rest });
  });
}

/** The ring of a laptop, or of a phone. */
function ringOf(seats: readonly SeatView[], size = { width: 1_300, height: 420 }) {
  const ring = Object.assign(new RingState({ seats: () => seats }), size, { em: 12 });
  const radius = ring.layout.radius / ring.em;
  const contextOf = ({ id }: SeatView) => ({ ...ring.lookOf(id), screen, radius, quorum: 2 });
  return {
    ring,
    looks: seats.map((seat) => replicaLookOf(seat, contextOf(seat))),
    labels: seats.map((seat) => statusWordsOf(seat, contextOf(seat)).map(({ text }) => text)),
  };
}
const looksOf = (...copies: (string | Copy)[]) => ringOf(seatsOf(copies)).looks;
const phone = { width: 344, height: 240 };

test('a face is the word of the last write, in its colour; only another key than lunch is named', () => {
  const looks = looksOf(
    'pizza',
    { word: 'teal', key: 'colour' },
    { word: null },
    { word: null, key: 'x' },
  );
  expect(looks.map(({ caption, text }) => [caption, text])).toEqual([
    [undefined, 'pizza'],
    ['colour', 'teal'],
    ['empty', undefined],
    ['x', '–'],
  ]);
  expect(looks[0]?.fill).toBe(valueColour('pizza'));
  expect(seatSentence(present(seatsOf(['pizza'])[0]), 2, screen)).toContain('its copy: pizza');
});

test.each<Partial<SeatView>>([{ condition: 'crashed' }, { condition: 'paused' }, { stale: true }])(
  'a replica that is %o keeps its face, and looks stale',
  (state) => {
    const [away, here] = looksOf({ word: 'pizza', ...state }, 'pizza', 'pizza');
    expect(away).toMatchObject({ text: 'pizza', isFaded: true, symbol: undefined });
    expect(here?.isFaded).toBe(false);
  },
);

test('while a write plays, only a replica that holds it and has not executed it shows it as pending', () => {
  const batch = { command: { op: 'put', key: 'lunch', value: 'soup' } } as const;
  const log = [{ index: 6, term: 1, kind: 'command', batch }] as const;
  const seats = seatsOf([
    'pizza',
    { word: 'pizza', has: { log } },
    { word: 'soup', has: { log, commitIndex: 6 } },
  ]);
  const ring = new RingState({ seats: () => seats, dotValue: () => 'soup' });
  const looks = seats.map((seat) =>
    replicaLookOf(seat, { ...ring.lookOf(seat.id), screen, radius: 3 }),
  );
  expect(looks.map(({ pending }) => pending)).toEqual([
    undefined,
    { text: 'soup?', colour: valueColour('soup') },
    undefined,
  ]);
});

test('a wiped disk has no copy', () => {
  expect(looksOf({ word: 'pizza', condition: 'wiped' }, 'pizza')[0]?.symbol).toBe('wiped');
});

describe('two words on the stage', () => {
  const sides = [0, 1].map((i) => ({ digest: `${i}`, seats: [testMemberId(i)] }));
  const fork = { of: 'command', index: 5, sides } as const;

  test('a replica that lags is pale and says so, and there is no sign of a fork', () => {
    const { ring, looks, labels } = ringOf(
      seatsOf([{ word: 'pizza', has: { commitIndex: 4 } }, 'soup', 'soup']),
    );
    expect(looks.map(({ isFaded }) => isFaded)).toEqual([true, false, false]);
    expect(labels[0]).toEqual(['behind']);
    expect([ring.forkMark, looks.some(({ isForked }) => isForked)]).toEqual([null, false]);
  });

  test.each([
    ['sushi', 'pizza', true],
    ['soup', 'soup', false],
  ])('after a fork, the copies say %s and %s; ≠ stands between them: %s', (one, other, hasSign) => {
    const { ring, looks } = ringOf(seatsOf([one, other, other].map((word) => ({ word, fork }))));
    expect(looks.map(({ isForked, isFaded }) => [isForked, isFaded])).toEqual([
      [true, false],
      [true, false],
      [false, false],
    ]);
    const places = [0, 1].map((i) => ring.placeOf.get(testMemberId(i)));
    expect(ring.forkMark?.between ?? null).toEqual(hasSign ? places : null);
  });

  test('after a fork, ≠ does not come back while one side lags', () => {
    const lagging = { word: 'pizza', fork, has: { commitIndex: 4 } };
    expect(ringOf(seatsOf([lagging, { word: 'soup', fork }, 'soup'])).ring.forkMark).toBeNull();
  });

  const typed = Array.from({ length: 30 }, (_, i) => `spaghetti carbonara ${i}`);

  test('differ in colour, and also without it', () => {
    for (const word of nonEmpty(typed.slice(1))) {
      const [one, other] = ringOf(seatsOf([present(typed[0]), word]), phone).looks;
      expect(present(one).fill).not.toBe(present(other).fill);
      expect(present(one).text).not.toBe(present(other).text);
    }
  });

  test('[T4] a false report changes neither the colour nor the freshness of the others', () => {
    const [honest] = looksOf('tea', 'tea', 'tea');
    for (const word of nonEmpty(typed)) {
      const lie = { word, has: { commitIndex: 9_000, term: 9_000 } };
      expect(looksOf('tea', 'tea', lie).slice(0, 2)).toEqual([honest, honest]);
    }
  });
});

test('a term is small, and stands out for a candidate and where it differs, also on a phone', () => {
  const seats = seatsOf([
    'pizza',
    'pizza',
    { word: 'pizza', has: { term: 2 } },
    { word: 'pizza', has: { role: 'candidate' } },
  ]);
  const erasOf = (size?: typeof phone) =>
    ringOf(seats, size).looks.map(({ era }) => era && [era.text, era.colour !== undefined]);
  const odd = [
    ['term 2', true],
    ['term 1', true],
  ];
  expect(erasOf()).toEqual([['term 1', false], ['term 1', false], ...odd]);
  expect(erasOf(phone)).toEqual([undefined, undefined, ...odd]);
});

test.each([
  [7, false],
  [13, true],
  [25, true],
])('on a phone, %i seats need a legend: %s', (length, hasLegend) => {
  const { ring } = ringOf(seatsOf(Array.from({ length }, () => 'pizza')), phone);
  expect(ring.hasLegend).toBe(hasLegend);
});
