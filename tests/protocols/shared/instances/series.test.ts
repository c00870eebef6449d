/** The series of instances that the protocols without a log share. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { eventTable } from '#protocols/shared/contract/display/events.ts';
import type { Bit, InstanceSpec } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect, Json } from '#protocols/shared/contract/replica.ts';
import { instanceEvents, type InstanceNote } from '#protocols/shared/instances/events.ts';
import {
  announcersOf,
  createSeries,
  decide,
  decisionsFrom,
  recordAnnouncement,
  persistWhileOpen,
  openInstance,
  recoverSeries,
  summarizeSeries,
  takeInput,
} from '#protocols/shared/instances/series.ts';
import { instanceTerms } from '#protocols/shared/instances/terms.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { r, roster } from '../../fixtures/ids.ts';

const values = ['tea', 'soup'] as const;
const blank = { input: null, decision: null, phase: 0 };

function bench(self = 0, inputs: InstanceSpec['inputs'] = 'all') {
  const create = () => createSeries({ self: r(self), voters: roster(3) }, { values, inputs });
  const series = create();
  const effects: Effect<never, InstanceNote>[] = [];
  const input = (instance: number, value: Bit) =>
    takeInput(series, { type: 'propose', instance, value }, effects);
  const notes = () => effects.flatMap((one) => (one.type === 'note' ? one.note : []));
  /** The series and the records of the open instance, as a restart finds them. */
  function restarted() {
    const disk = new Map<string, Json>([['opened', 'a record of the protocol']]);
    for (const one of effects) if (one.type === 'persist') applyWrites(disk, one.writes);
    const again = create();
    return { kept: recoverSeries(again, disk), series: again, disk };
  }
  return { series, effects, input, notes, restarted };
}

describe('an input', () => {
  test('[K2] is taken for the open instance, and is on the disk', () => {
    const { input, notes, restarted } = bench();
    expect(input(1, 1)).toBe(true);
    expect(notes()).toEqual([{ note: 'inputTaken', instance: 1, value: 1 }]);
    expect(restarted().series.open).toEqual({ ...blank, instance: 1, input: 1 });
  });

  test.each([
    ['all', 2, true],
    ['all', 3, false],
    ['first', 0, true],
    ['first', 1, false],
  ] as const)('of %s voters: replica %i gives one: %s', (inputs, self, isTaken) => {
    const { input, notes } = bench(self, inputs);
    expect(input(1, 0)).toBe(isTaken);
    const refusals = notes().filter(({ note }) => note === 'inputRefused');
    expect(refusals).toEqual(
      isTaken ? [] : [{ note: 'inputRefused', instance: 1, reason: 'not-asked' }],
    );
  });

  test('is refused for another instance, a second time, and after the decision', () => {
    const { series, effects, input, notes } = bench();
    const taken = [input(0, 1), input(2, 1), input(1, 0), input(1, 1)];
    expect(series.open.input).toBe(0);
    openInstance(series, 2, effects);
    decide(series, 0, 1, effects);
    expect([...taken, input(2, 1)]).toEqual([false, false, true, false, false]);
    const reasons = notes().flatMap((note) => ('reason' in note ? note.reason : []));
    expect(reasons).toEqual(['not-open', 'not-open', 'given', 'decided']);
  });
});

describe('the disk', () => {
  test('[K2] holds a decision, and the instance stays open', () => {
    const { series, effects, notes, restarted } = bench();
    decide(series, 1, 3, effects);
    expect(notes()).toEqual([{ note: 'instanceDecided', instance: 1, value: 1, phase: 3 }]);
    expect(restarted().series.open).toEqual({ instance: 1, input: null, decision: 1, phase: 3 });
  });

  test('[K11] holds the records of the open instance until it is left, and loses no others', () => {
    const { series, effects, input, restarted } = bench();
    input(1, 0);
    persistWhileOpen('vote', [1], effects);
    expect([...restarted().kept]).toEqual([['vote', [1]]]);
    openInstance(series, 4, effects);
    const { kept, series: again, disk } = restarted();
    expect([kept.size, disk.has('opened')]).toEqual([0, true]);
    expect(again.open).toEqual({ ...blank, instance: 4 });
    expect(again.past).toEqual([{ ...blank, instance: 1, input: 0 }]);
  });
});

test('[K11] the past holds the newest instances that had an input or a decision', () => {
  const { series, effects } = bench();
  openInstance(series, 2, effects);
  expect(series.past).toEqual([]);
  for (let instance = 2; instance <= 20; instance++) {
    decide(series, 0, 1, effects);
    openInstance(series, instance + 1, effects);
  }
  expect(series.past).toHaveLength(limits.instancesKept);
  expect(series.past.at(-1)?.instance).toBe(20);
});

test('a replica that is behind gets the decisions from its instance on, the open one too', () => {
  const { series, effects, input } = bench();
  for (const instance of [1, 2, 3, 4]) {
    if (instance === 3) input(3, 0);
    else decide(series, instance === 2 ? 0 : 1, 1, effects);
    if (instance < 4) openInstance(series, instance + 1, effects);
  }
  expect(decisionsFrom(series, 2)).toEqual([
    { instance: 2, value: 0 },
    { instance: 4, value: 1 },
  ]);
});

describe('announcements', () => {
  test('[K9] [K10] only the first of each voter counts, for its instance and its value', () => {
    const { series } = bench();
    for (const [from, instance, value] of [
      [1, 1, 1],
      [1, 1, 0],
      [2, 1, 0],
      [2, 2, 1],
      [9, 1, 1],
    ] as const) {
      recordAnnouncement(series, r(from), { instance, value });
    }
    expect(announcersOf(series, { instance: 1, value: 1 })).toEqual([r(1)]);
    expect(announcersOf(series, { instance: 1, value: 0 })).toEqual([r(2)]);
  });

  test('[K11] of each voter, as many are kept as one answer brings: the highest', () => {
    const { series } = bench();
    for (let instance = 20; instance >= 1; instance--) {
      recordAnnouncement(series, r(1), { instance, value: 1 });
    }
    const isKept = (instance: number) => announcersOf(series, { instance, value: 1 }).length > 0;
    const lowest = 20 - limits.instancesKept;
    expect([lowest - 1, lowest, 20].map(isKept)).toEqual([false, true, true]);
  });
});

describe('screens', () => {
  const progress = { phase: 5, value: 1, tallies: [], waitsFor: [r(2)] } as const;

  test('see no leader and no log, and the phase as the term', () => {
    expect(summarizeSeries(bench().series, progress)).toEqual({
      role: 'follower',
      term: 5,
      leader: null,
      votedFor: null,
      votes: [],
      commitIndex: 0,
      lastIndex: 0,
      log: [],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(3), votersOld: [], learners: [] },
      assumptionBroken: null,
      instances: { past: [], open: { ...blank, ...progress, instance: 1, wantsInput: true } },
    });
  });

  test('see the newest decided instance, and the phase in which it was decided', () => {
    const { series, effects, input } = bench();
    decide(series, 0, 1, effects);
    openInstance(series, 2, effects);
    input(2, 1);
    expect(summarizeSeries(series, progress).commitIndex).toBe(1);
    decide(series, 1, 3, effects);
    expect(summarizeSeries(series, progress)).toMatchObject({
      commitIndex: 2,
      lastIndex: 2,
      instances: { open: { phase: 3, wantsInput: false } },
    });
  });

  const events = eventTable(instanceEvents({ values, inputs: 'all' }, 'round'));
  test.each<[InstanceNote, string, string]>([
    [{ note: 'inputTaken', instance: 2, value: 0 }, 'plain', 'starts instance 2 with tea'],
    [
      { note: 'inputRefused', instance: 2, reason: 'given' },
      'warning',
      'instance 2: it has an input already',
    ],
    [
      { note: 'instanceDecided', instance: 2, value: 1, phase: 3 },
      'commit',
      'soup in instance 2, round 3',
    ],
    [
      { note: 'instanceDecided', instance: 2, value: 1, phase: 0 },
      'commit',
      'decides soup in instance 2',
    ],
  ])('tell %j', (note, tone, ending) => {
    const told = events.describe(v.parse(events.schema, note), {
      who: r(0),
      nameOf: () => 'Ana',
      waited: '',
    });
    expect([told?.tone, told?.text.slice(-ending.length)]).toEqual([tone, ending]);
  });

  test('use the protocol’s word for a phase, and a dash before the first', () => {
    const { era, eras, eraLabel } = instanceTerms('round');
    expect([era, eras, eraLabel(0), eraLabel(2)]).toEqual(['round', 'rounds', '–', '2']);
  });
});
