/** Pieces of snapshots, what a replica serves, and how another copies it. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  addPart,
  adoptCopy,
  beginCopy,
  compactIfDue,
  type LogCopy,
  isCopyComplete,
  bufferEntries,
  type CatchUpPart,
  serveLogPart,
  partSchema,
  nextPartRequest,
  partRequestSchema,
} from '#protocols/shared/log/catching-up.ts';
import { loadLog } from '#protocols/shared/log/durable.ts';
import {
  compactionLimit,
  endQuotaPeriod,
  idlePeriodsMax,
  mayServeEntries,
  serveChunk,
} from '#protocols/shared/log/transfers.ts';
import type { LogEntry } from '#protocols/shared/log/log.ts';
import { appendChunk, chunkOf } from '#protocols/shared/log/chunks.ts';
import type { Snapshot } from '#protocols/shared/log/state.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { anySize } from '../../fixtures/answer-sizes.ts';
import { c, put, r, request } from '../../fixtures/ids.ts';
import {
  catchUpWantedAfter,
  emptySnapshot,
  entriesAfter,
  logEntry,
  catchUpPart,
  snapshotPart,
} from '../../fixtures/log-test-bench.ts';
import { expectStrictSchema } from '../../fixtures/wire-assertions.ts';
import { TestFollower } from './test-follower.ts';

const { fetchCharactersMax: size, resentBytesMax: quota } = limits;

describe('pieces', () => {
  test.each([
    ['abcde', 0, 'ab', false],
    ['abcde', 2, 'cd', false],
    ['abcde', 3, 'de', true],
    ['abcde', 9, '', true],
    ['a😀b', 0, 'a', false],
    ['😀', 1, '\ufffd', true],
  ])('of “%s” at %i', (text, offset, data, done) => {
    expect(chunkOf(text, offset, 2)).toEqual({ offset, data, done });
  });

  test('[K10] only the next one is added, and none after the last', () => {
    const collected = { data: 'ab', done: false };
    const add = (offset: number, data: string) =>
      appendChunk(collected, { offset, data, done: true });
    expect([add(0, 'ab'), add(3, 'd'), add(2, ''), add(2, 'c'), add(3, 'd')]).toEqual([
      false,
      false,
      false,
      true,
      false,
    ]);
    expect(collected).toEqual({ data: 'abc', done: true });
  });

  test('[K11] their text is bounded', () => {
    const offset = limits.snapshotCharactersMax - 1;
    const collected = { data: 'x'.repeat(offset), done: false };
    expect(appendChunk(collected, { offset, data: 'ab', done: true })).toBe(false);
    expect(appendChunk(collected, { offset, data: 'a', done: true })).toBe(true);
  });

  test('[K7] questions and parts are checked in every field', () => {
    expectStrictSchema(partRequestSchema, catchUpWantedAfter(1));
    expectStrictSchema(partSchema, { ...snapshotPart(1, 1, 'text'), entries: [logEntry(1, 1)] });
    const texts = ['x'.repeat(size), 'x'.repeat(size + 1), '\ud800'];
    expect(texts.map((text) => v.is(partSchema, snapshotPart(1, 1, text)))).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('serving a state transfer', () => {
  const placed = (position: number) => ({
    position,
    snapshot: { data: 'x'.repeat(4 * size) } as Snapshot,
  });
  const entries = (source: TestFollower, from: number, last: number, bytes: number = quota) =>
    mayServeEntries(source, r(1), { after: from, last, bytes: () => bytes });

  /** Asks for piece `nth` of the snapshot `of`. Returns `position/number` of the piece that it gets. */
  function piece(source: TestFollower, [of, nth]: [number, number], newest: number, has = 0) {
    const served = serveChunk(
      source,
      r(1),
      { after: has, snapshot: of, offset: nth * size, size: anySize },
      placed(newest),
    );
    return served && `${served.position}/${served.piece.offset / size}`;
  }

  test('[K11] new entries are free; all others count against the quota of one asker in one period', () => {
    const source = new TestFollower();
    expect([entries(source, 0, 1), entries(source, 1, 5), entries(source, 5, 9)]).toEqual([
      true,
      true,
      true,
    ]);
    expect([
      entries(source, 0, 2, quota - 1),
      entries(source, 8, 12, 2),
      entries(source, 8, 10, 1),
    ]).toEqual([true, false, true]);
    expect([entries(source, 9, 11), entries(source, 10, 11)]).toEqual([false, true]);
    expect(mayServeEntries(source, r(2), { after: 0, last: 5, bytes: () => quota })).toBe(true);
    endQuotaPeriod(source);
    expect([entries(source, 0, 1), entries(source, 3, 4)]).toEqual([true, false]);
  });

  test('[K11] so do pieces', () => {
    const source = new TestFollower();
    const got = [0, 1, 0, 1, 1.5, 0, 2].map((nth) => piece(source, [5, nth], 5));
    expect(got).toEqual(['5/0', '5/1', '5/0', '5/1', null, null, '5/2']);
    expect(piece(source, [0, 0], 9, 5)).toBe('9/0');
    expect([piece(source, [9, 0], 9), piece(source, [9, 1], 9)]).toEqual([null, '9/1']);
  });

  test('a transfer keeps its snapshot while it is of use, whichever one a question names', () => {
    const source = new TestFollower();
    piece(source, [0, 0], 5);
    expect(piece(source, [5, 1], 9)).toBe('5/1');
    expect(piece(source, [7, 2], 9, 4)).toBe('5/0');
    entries(source, 5, 6);
    expect(piece(source, [0, 0], 9)).toBe('9/0');
  });

  test('a transfer ends after some periods without a question, and so does the timer', () => {
    const source = new TestFollower();
    const timer = { type: 'setTimer', timer: 'loans', ticksMin: 150, ticksMax: 150 };
    entries(source, 3, 4);
    endQuotaPeriod(source);
    piece(source, [0, 0], 5);
    mayServeEntries(source, r(2), { after: 8, last: 9, bytes: () => 1 });
    expect(source.effects.splice(0)).toEqual([timer, timer]);
    for (let i = 0; i < idlePeriodsMax; i++) endQuotaPeriod(source);
    mayServeEntries(source, r(2), { after: 9, last: 10, bytes: () => 1 });
    expect(compactionLimit(source.state.receivers, 20, 20)).toBe(5);
    endQuotaPeriod(source);
    expect(compactionLimit(source.state.receivers, 20, 20)).toBe(9);
    for (let i = 0; i < idlePeriodsMax; i++) endQuotaPeriod(source);
    expect(source.effects).toHaveLength(2 * idlePeriodsMax);
    expect(compactionLimit(source.state.receivers, 20, 20)).toBe(20);
  });

  test('[K11] the entries that are kept for an asker are bounded', () => {
    const source = new TestFollower();
    entries(source, 3, 4);
    expect(compactionLimit(source.state.receivers, 2, 20)).toBe(2);
    expect(compactionLimit(source.state.receivers, 20, limits.entriesForFollowersMax + 7)).toBe(7);
  });

  test('the answer has entries as long as the log has them, and else the snapshot', () => {
    const source = new TestFollower([1, 2, 3, 3]).snapshot(2, 1).commit(3);
    expect(serveLogPart(source, r(1), catchUpWantedAfter(1))).toEqual(
      catchUpPart(1, [2, 3, 3], { commit: 3 }),
    );
    const whole = snapshotPart(2, 2, source.state.snapshot?.data);
    expect(serveLogPart(source, r(1), catchUpWantedAfter(0))).toEqual({
      ...whole,
      last: 4,
      commit: 3,
    });
  });

  test('[K11] it is refused by its size, also if that is a snapshot', () => {
    const long = (seq: number): LogEntry => ({
      kind: 'command',
      term: 1,
      request: request(seq, put(`k${seq}`, 'x'.repeat(16_000))),
    });
    const source = new TestFollower().append(Array.from({ length: 10 }, (_, i) => long(i + 1)));
    const answered = (asker: number) =>
      [0, 1, 0, 1].map(
        (index) => serveLogPart(source, r(asker), catchUpWantedAfter(index)) !== null,
      );
    expect(answered(1)).toEqual([true, true, true, false]);
    source.snapshot(10);
    expect(answered(2)).toEqual([true, true, true, false]);
  });

  test('a snapshot leaves the entries in the log that an asker still needs', () => {
    const source = new TestFollower([1, 1, 1, 1, 1, 1, 1]);
    source.rules = withSnapshotInterval(source.rules, { every: 2, kept: 0 });
    const baseAt = (index: number): number => {
      compactIfDue(source.commit(index));
      return source.state.log.baseIndex;
    };
    expect([baseAt(1), baseAt(2)]).toEqual([0, 2]);
    serveLogPart(source, r(1), catchUpWantedAfter(3));
    expect(baseAt(4)).toBe(3);
    entries(source, 1, 2);
    expect(baseAt(6)).toBe(3);
  });
});

describe('a copy', () => {
  const half = (index: number, offset: number, done = false): CatchUpPart =>
    catchUpPart(index, [], { piece: { term: 2, offset, data: 'ab', done }, last: index + 1 });

  function copyOf(from: number, ...parts: CatchUpPart[]): LogCopy {
    const copy = beginCopy(r(1), from);
    for (const one of parts) addPart(copy, one);
    return copy;
  }

  test('grows by what is new, and ends where the log ended at its first part', () => {
    const copy = beginCopy(r(1), 1);
    expect([isCopyComplete(copy), copy.commitIndex]).toEqual([false, 0]);
    const first = catchUpPart(0, [1, 1], { last: 4, commit: 2 });
    const added = [first, first, catchUpPart(3, [1]), catchUpPart(2, [1], { last: 9 })].map((one) =>
      addPart(copy, one),
    );
    expect(added).toEqual([true, false, false, true]);
    expect([nextPartRequest(copy), isCopyComplete(copy), copy.commitIndex]).toEqual([
      catchUpWantedAfter(3, 80_000),
      false,
      2,
    ]);
    addPart(copy, catchUpPart(3, [1], { last: 9 }));
    expect([isCopyComplete(copy), copy.entries]).toEqual([true, entriesAfter(1, [1, 1, 1])]);
  });

  test.each([catchUpPart(2, []), catchUpPart(3, [], { last: 2 }), { ...half(2, 0), last: 2 }])(
    'of a log that it has is complete at once',
    (one) => {
      expect(addPart(beginCopy(r(1), 2), one)).toBe(true);
    },
  );

  test('collects a snapshot in order, and then the entries after it', () => {
    const copy = copyOf(0, catchUpPart(0, [1], { last: 6 }));
    const added = [
      half(5, 2),
      half(1, 0),
      half(5, 0),
      half(5, 0),
      half(4, 2),
      half(6, 2),
      catchUpPart(5, [2]),
    ].map((one) => addPart(copy, one));
    expect(added).toEqual([false, false, true, false, false, false, false]);
    expect(nextPartRequest(copy)).toEqual({ after: 0, snapshot: 5, offset: 2, size: 80_000 });
    addPart(copy, half(5, 2, true));
    expect(nextPartRequest(copy)).toEqual(catchUpWantedAfter(5, 160_000));
    expect(copy).toMatchObject({ entries: [], snapshot: { term: 2, data: 'abab' } });
  });

  test('takes in the new entries that have arrived meanwhile, up to their first gap', () => {
    const copy = beginCopy(r(1), 0);
    bufferEntries(copy, 2, entriesAfter(2, [1, 1]));
    bufferEntries(copy, 5, entriesAfter(5, [1]));
    addPart(copy, catchUpPart(0, [1], { last: 3 }));
    expect(nextPartRequest(copy)).toEqual(catchUpWantedAfter(1, 40_000));
    addPart(copy, catchUpPart(1, [1], { last: 3 }));
    expect([isCopyComplete(copy), copy.entries]).toEqual([true, entriesAfter(0, [1, 1, 1, 1])]);
  });

  test('takes them in after its snapshot, and drops them for a newer snapshot', () => {
    const copy = beginCopy(r(1), 0);
    bufferEntries(copy, 4, entriesAfter(4, [2, 2, 2, 2]));
    addPart(copy, half(5, 0));
    addPart(copy, half(7, 0));
    addPart(copy, half(7, 2, true));
    expect(copy).toMatchObject({ baseIndex: 7, entries: [logEntry(2, 8)] });
  });

  test('is not complete with a part of a snapshot, and begins again with a newer one', () => {
    const copy = copyOf(0, { ...half(5, 0), last: 5 });
    expect(isCopyComplete(copy)).toBe(false);
    addPart(copy, half(8, 0));
    expect(nextPartRequest(copy)).toEqual({ after: 0, snapshot: 8, offset: 2, size: 80_000 });
  });

  test('[K7] [K11] takes no snapshot after which a log cannot grow, and no endless log', () => {
    const highest = limits.integerMax / 2;
    expect(
      [highest, highest + 1].map((index) => addPart(beginCopy(r(1), 0), half(index, 0))),
    ).toEqual([true, false]);
    const length = 2 * (limits.uncommittedEntriesMax + limits.entriesPerSnapshot);
    const copy = { ...beginCopy(r(1), 0), entries: Array<LogEntry>(length).fill(logEntry(1, 1)) };
    const more = [length, length + 1].map((index) =>
      addPart(copy, catchUpPart(index, [1], { last: 2 * length })),
    );
    expect(more).toEqual([true, false]);
    bufferEntries(copy, 0, copy.entries.slice(1));
    for (const index of [length, length + 1]) bufferEntries(copy, index, [logEntry(1, 1)]);
    expect(copy.bufferedEntries.size).toBe(length + 1);
  });

  const noop = (term: number): LogEntry => ({ kind: 'noop', term });
  const command = (seq: number, client = 0, term = 1): LogEntry => ({
    kind: 'command',
    term,
    request: request(seq, put('x', 'y'), c(client)),
  });

  test.each([
    ['the same command', command(1), command(1), false],
    ['the same no-op', noop(1), noop(1), false],
    ['another term', command(1), command(1, 0, 2), true],
    ['another request', command(1), command(2), true],
    ['another client', command(1), command(1, 1), true],
    ['a no-op for a command', command(1), noop(1), true],
    ['a command for a no-op', noop(1), command(1), true],
  ])('replaces the log from its first difference on: %s', (_, own, theirs, isRemoved) => {
    const core = new TestFollower([1]).append([own]);
    adoptCopy(core, copyOf(1, catchUpPart(1, [], { entries: [theirs], last: 2 })));
    expect(core.state.log.entries).toEqual([logEntry(1, 1), theirs]);
    expect(core.notes()).toEqual(
      isRemoved ? [{ note: 'truncated', from: 2, to: 2, leader: r(1) }] : [],
    );
  });

  test('shortens the log, but not by committed entries', () => {
    const core = new TestFollower([1, 1, 1]).commit(2);
    adoptCopy(core, copyOf(0, catchUpPart(0, [1])));
    expect(core.terms).toEqual([1, 1]);
  });

  test('installs its snapshot and its entries with one list of writes', () => {
    const core = new TestFollower([1]);
    core.write(adoptCopy(core, copyOf(0, { ...snapshotPart(5, 2), last: 6 }, catchUpPart(5, [3]))));
    expect(core.notes()).toEqual([{ note: 'snapshotRestored', lastIncludedIndex: 5, from: r(1) }]);
    const restarted = new TestFollower();
    expect(loadLog(restarted, core.disk, 3)).toBeNull();
    expect(restarted.state.log).toEqual(core.state.log);
    expect(restarted.state).toMatchObject({
      log: { baseIndex: 5, baseTerm: 2, entries: [logEntry(3, 6)] },
      snapshot: { data: emptySnapshot },
    });
  });

  test('installs no snapshot that is damaged, or that the replica has passed meanwhile', () => {
    const copy = copyOf(0, snapshotPart(2, 1, 'no snapshot'));
    expect(adoptCopy(new TestFollower([1]), copy)).toBeNull();
    expect(adoptCopy(new TestFollower([1, 1]).commit(2), copy)).toEqual([]);
  });
});
