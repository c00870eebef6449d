/** A value has one colour, in every picture and on every screen. */
import { describe, expect, test } from 'vitest';
import { summarizeBatch } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { valueColour } from '#ui/base/kit/graphics/colours.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import {
  filteredValueColour,
  valueLabelsOf,
  type ValueLabel,
} from '#ui/cluster/model/value-labels.ts';
import { ballotGridOf, reportedSlotsOf } from '#ui/cluster/protocols/paxos/ballot-grid.ts';
import { roundGridOf } from '#ui/cluster/protocols/tendermint/rounds.ts';
import {
  logComparisonOf,
  operationLabelsOf as operationsIn,
} from '#ui/cluster/protocols/vr/log-comparison.ts';
import { logRows, versionLabelsOf } from '#ui/cluster/stage/log/log-rows.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const naming = { charactersMax: 8, empty: 'no-op' };
const put = (value: string, key = 'lunch') => ({ command: { op: 'put', key, value } }) as const;

type Picture = (seats: readonly SeatView[]) => readonly ValueLabel[];
const logs: Picture = (seats) => logRows(seats, 24).flatMap((row) => versionLabelsOf(row, naming));
const ballots: Picture = (seats) =>
  reportedSlotsOf(seats)
    .flatMap((slot) => ballotGridOf(seats, slot).rows)
    .flatMap(({ cells }) => cells.flatMap(({ card }) => card ?? []));

describe.each<[ProtocolName, Picture]>([
  ['raft', logs],
  ['paxos', ballots],
  ['tendermint', (seats) => roundGridOf(seats)?.values ?? []],
  ['vr', (seats) => [...operationsIn(logComparisonOf(seats)?.columns ?? []).values()]],
])('the scenarios of %s', (protocol, picture) => {
  test('colour a value alike at every moment and whichever replicas a screen hears, and no two values alike', async () => {
    const { scenarios } = await protocolNamed(protocol).harness();
    const colours = new Map<string, Set<string>>();
    for (const { script } of scenarios.slice(0, bySuiteSize({ quick: 2, full: Infinity }))) {
      for (const {
        picture: { seats },
      } of (await playTimeline(script)).run.moments) {
        const deafTo = (deaf: SeatView) =>
          seats.map((seat) => (seat === deaf ? { ...seat, summary: null } : seat));
        for (const { text, colour } of [seats, ...seats.map(deafTo)].flatMap(picture)) {
          const [, value] = /^put \w+ = (\w+)$/.exec(text) ?? [];
          if (value) colours.set(value, (colours.get(value) ?? new Set<string>()).add(colour));
        }
      }
    }
    for (const [value, seen] of nonEmpty([...colours]))
      expect([...seen]).toEqual([valueColour(value)]);
    expect(colours.size).toBeGreaterThan(1);
    expect(new Set([...colours.keys()].map(valueColour)).size).toBe(colours.size);
  });
});

test('neither the order of values, nor their keys, nor other sample words change a colour', () => {
  const [soup] = valueLabelsOf([put('soup')], naming);
  const [, , later] = valueLabelsOf([put('pizza'), null, put('soup', 'dinner')], naming);
  expect([soup?.colour, later?.colour]).toEqual([valueColour('soup'), valueColour('soup')]);
});

test('no two versions of one picture share a colour', () => {
  const words = [
    'chili',
    'red',
    'blue',
    'soup',
    ...Array.from({ length: 12 }, (_, i) => `word ${i}`),
  ];
  const pairs = words.flatMap((one, i) => words.slice(i + 1).map((other) => [one, other]));
  for (const pair of nonEmpty(pairs)) {
    const labels = valueLabelsOf(
      pair.map((word) => put(word)),
      naming,
    );
    expect(new Set(labels.map(({ colour }) => colour)).size).toBe(2);
  }
});

test('a long value has the same colour in the state as in a log, which shortens it', () => {
  const poem = 'The quick brown fox jumps over the lazy dog. '.repeat(3);
  const [inLog] = valueLabelsOf([summarizeBatch([put(poem)])], naming);
  expect(inLog).toMatchObject({
    text: expect.stringMatching(/…$/),
    colour: filteredValueColour(poem),
  });
});

test('the value that liars invent is red', () => {
  expect(valueLabelsOf([put('chili')], naming)[0]?.colour).toBe(valueColour('red'));
});

test('a hidden value is grey, like one that is not known', () => {
  const colours = valueLabelsOf([put('(hidden)'), null, {}], naming).map(({ colour }) => colour);
  expect(new Set(colours)).toEqual(new Set([valueColour(null)]));
});

test('a value that names a colour has that colour', () => {
  expect(['red', 'blue'].map(valueColour)).toEqual(['var(--value-red)', 'var(--value-blue)']);
});
