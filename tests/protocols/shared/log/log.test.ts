/** The log in memory and on the disk, its execution and its snapshots. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { listBytesMax } from '#protocols/shared/kit/requests/batches.ts';
import {
  loadLog,
  logKey,
  replaceLogFrom,
  snapshotPositionOf,
  stopReasonIn,
  stopReasonWrite,
} from '#protocols/shared/log/durable.ts';
import {
  bytesOfEntries,
  compactTo,
  type Configuration,
  configurationSchema,
  entriesFrom,
  entryAt,
  lastPositionOf,
  lastPositionAtMost,
  latestConfiguration,
  type LogEntry,
  configurationAt,
  termAt,
  truncateFrom,
} from '#protocols/shared/log/log.ts';
import {
  entriesSchema,
  entryCodec,
  type ProxyMessage,
  proxySchemas,
  logEntrySchema,
} from '#protocols/shared/log/messages.ts';
import { baseAfterSnapshot, isSnapshotDue, roomForRequests } from '#protocols/shared/log/rules.ts';
import { applySnapshot } from '#protocols/shared/log/execution.ts';
import { replaceWithSnapshot } from '#protocols/shared/log/snapshots.ts';
import type { Snapshot } from '#protocols/shared/log/state.ts';
import {
  summarizeEntry,
  summarizeProxyMessage,
  summarizeLog,
} from '#protocols/shared/log/summary.ts';
import { c, put, r, request, roster } from '../../fixtures/ids.ts';
import { entriesAfter, logEntry } from '../../fixtures/log-test-bench.ts';
import { expectRoundTrip, expectStrictSchema } from '../../fixtures/wire-assertions.ts';
import { TestFollower } from './test-follower.ts';
import { ownerOf } from '#protocols/shared/contract/ids.ts';

const of = (n: number): Configuration => ({ voters: roster(n), votersOld: [], learners: [] });
const config = (configuration: Configuration): LogEntry => ({
  kind: 'config',
  term: 1,
  configuration,
});
const holding = (command: Command, seq = 1): LogEntry => ({
  kind: 'command',
  term: 1,
  request: request(seq, command),
});
const noop: LogEntry = { kind: 'noop', term: 1 };
const all = roster(limits.votersMax);
const widest = {
  voters: all,
  votersOld: all,
  learners: all,
  next: { voters: all, learners: all, added: all },
};

describe('the log', () => {
  test('begins empty, at index 0 and term 0', () => {
    const { state } = new TestFollower();
    expect(lastPositionOf(state.log)).toEqual({ index: 0, term: 0 });
    expect(latestConfiguration(state.log)).toEqual({ index: 0, configuration: of(3) });
    expect(state).toMatchObject({ currentTerm: 0, commitIndex: 0, lastApplied: 0, leaderId: null });
  });

  test('knows the term of its base, but only the entries above it', () => {
    const { log } = new TestFollower([1, 2, 3, 4]).state;
    compactTo(log, 1);
    compactTo(log, 2);
    expect([1, 2, 3, 4, 5].map((index) => termAt(log, index))).toEqual([
      undefined,
      2,
      3,
      4,
      undefined,
    ]);
    expect([2, 3].map((index) => entryAt(log, index))).toEqual([undefined, logEntry(3, 3)]);
    expect(() => compactTo(log, 5)).toThrow('no entry 5');
    truncateFrom(log, 4);
    expect(lastPositionOf(log)).toEqual({ index: 3, term: 3 });
    truncateFrom(log, 1);
    expect(lastPositionOf(log)).toEqual({ index: 2, term: 2 });
  });

  test.each([
    [9, 9, 6, 5],
    [4, 9, 4, 3],
    [6, 4, 4, 3],
    [6, 3, 4, 3],
    [6, 2, 2, 1],
    [6, 0, 1, 1],
    [0, 9, 1, 1],
  ])(
    'within index %i and term %i, its last position is %i of term %i',
    (upTo, atMost, index, term) => {
      const { log } = new TestFollower([1, 1, 3, 3, 5, 5]).snapshot(1).state;
      expect(lastPositionAtMost(log, upTo, atMost)).toEqual({ index, term });
    },
  );

  test('[R27] has the configuration of its last config entry, also after a truncation and a snapshot', () => {
    const { log } = new TestFollower().append([
      config(of(4)),
      noop,
      config(of(5)),
      config(of(6)),
    ]).state;
    const sizes = () => log.configurations.map(({ configuration }) => configuration.voters.length);
    expect([0, 1, 2, 3].map((index) => configurationAt(log.configurations, index).index)).toEqual([
      0, 1, 1, 3,
    ]);
    truncateFrom(log, 4);
    expect(latestConfiguration(log)).toEqual({ index: 3, configuration: of(5) });
    compactTo(log, 1);
    expect(sizes()).toEqual([4, 5]);
    expect(configurationAt(log.configurations, 0).index).toBe(1);
    truncateFrom(log, 1);
    expect(sizes()).toEqual([4]);
  });

  test('gives as many entries as a message may carry', () => {
    const many = new TestFollower()
      .append(Array<LogEntry>(limits.entriesPerAppendMax + 3).fill(noop))
      .snapshot(1).state.log;
    expect([2, 5].map((index) => entriesFrom(many, index).length)).toEqual([
      limits.entriesPerAppendMax,
      limits.entriesPerAppendMax - 1,
    ]);
    const long = holding(put('x', 'x'.repeat(limits.valueCharactersMax)));
    const { log } = new TestFollower().append(Array<LogEntry>(20).fill(long)).state;
    expect(entriesFrom(log, 1)).toHaveLength(Math.floor(listBytesMax / bytesOfEntries([long])));
  });

  test.each([noop, config(of(1)), config(widest), holding(put('\u0001', '\u0001'))])(
    'the size of a $kind entry is not underestimated',
    (one) => {
      const { length } = JSON.stringify({ ...one, term: limits.integerMax });
      expect(bytesOfEntries([one, one])).toBeGreaterThanOrEqual(2 * length);
    },
  );

  test('[R21] its uncommitted part is bounded, and a snapshot is due after enough entries', () => {
    const { state } = new TestFollower([1, 1, 1, 1, 1]).snapshot(2);
    expect(roomForRequests(state)).toBe(limits.uncommittedEntriesMax - 3);
    expect(roomForRequests({ ...state, log: { ...state.log, baseIndex: 1e6 } })).toBe(0);
    const due = [1, 2].map((more) =>
      isSnapshotDue({ ...state, lastApplied: limits.entriesPerSnapshot + more }),
    );
    expect(due).toEqual([false, true]);
    expect(
      isSnapshotDue({ ...state, snapshot: null, lastApplied: limits.entriesPerSnapshot }),
    ).toBe(true);
    expect(
      [5, limits.entriesBehindSnapshot + 7].map((index) => baseAfterSnapshot(state.log, index)),
    ).toEqual([2, 7]);
  });
});

describe('execution', () => {
  test('[R22] applies each committed entry once, and a repeated request has no effect', () => {
    const core = new TestFollower()
      .append([noop, holding(put('x', 'a')), holding(put('x', 'a')), noop])
      .commit(3)
      .commit(3);
    expect(core.effects).toMatchObject([
      { type: 'apply', index: 1, command: null, result: { ok: true, value: null } },
      { type: 'apply', index: 2, command: put('x', 'a') },
      { type: 'apply', index: 3 },
      { type: 'note', note: { note: 'repeated', index: 3, first: 2 } },
    ]);
    expect(() => core.commit(5)).toThrow('not in the log');
  });

  test('tells once that the epoch has ended, also if it learns that from a snapshot', () => {
    const core = new TestFollower()
      .append([holding({ op: 'stop', successor: 'next' }), holding(put('x', 'a'), 2)])
      .snapshot(2);
    const ended = { note: 'epochEnded', index: 1, digest: core.context.service.digest() };
    expect(core.notes()).toEqual([
      { ...ended, digest: expect.any(String) },
      expect.objectContaining({ note: 'compacted' }),
    ]);
    const other = new TestFollower();
    applySnapshot(other, core.state.snapshot as Snapshot);
    applySnapshot(other, core.state.snapshot as Snapshot);
    expect(other.notes()).toEqual([ended]);
  });

  test('tells once if a removed request comes back, and remembers only the newest ones', () => {
    const count = limits.removedRequestsMax + 1;
    const core = new TestFollower(Array<number>(count).fill(1)).append([noop]);
    replaceLogFrom(core, r(1), 1, [
      logEntry(1, 1),
      logEntry(1, count),
      logEntry(1, 2),
      logEntry(1, 2),
    ]);
    expect(core.commit(4).notes()).toEqual([
      { note: 'truncated', from: 1, to: count + 1, leader: r(1) },
      { note: 'askedAgain', index: 2, before: count },
      { note: 'askedAgain', index: 3, before: 2 },
      { note: 'repeated', index: 4, first: 3 },
    ]);
  });

  test('remembers the last entry of a removed log too', () => {
    const core = new TestFollower([1, 1]);
    replaceLogFrom(core, r(1), 2, [noop, logEntry(1, 2)]);
    expect(core.commit(3).notes()).toContainEqual({ note: 'askedAgain', index: 3, before: 2 });
  });
});

describe('the disk', () => {
  function restarted({ disk }: TestFollower, term = 9): TestFollower {
    const core = new TestFollower();
    expect(loadLog(core, disk, term)).toBeNull();
    return core;
  }

  test('has the log after a truncation', () => {
    const core = new TestFollower([1, 1, 1, 1]);
    core.write(replaceLogFrom(core, r(1), 2, entriesAfter(1, [2])));
    expect([...core.disk.keys()]).toEqual(['log/0000000000000001', 'log/0000000000000002']);
    expect(restarted(core, 2).terms).toEqual([1, 2]);
    expect(snapshotPositionOf(core.disk)).toBeUndefined();
    expect(logKey(limits.integerMax)).toBe(`log/${limits.integerMax}`);
  });

  test('has the newest snapshot in small records, with its configuration and the entries that were kept', () => {
    const long = holding(put('x', 'x'.repeat(16_000)));
    const core = new TestFollower().append([
      long,
      config(of(4)),
      holding({ op: 'delete', key: 'x' }, 2),
      logEntry(2, 4),
      { ...config(of(5)), term: 2 },
    ]);
    const records = () => [...core.disk.keys()].filter((key) => key.startsWith('snapshot/'));
    expect(core.snapshot(1).notes()).toEqual([
      { note: 'compacted', lastIncludedIndex: 1, baseIndex: 1 },
    ]);
    expect(records().length).toBeGreaterThan(1);
    expect(restarted(core).context.service.digest()).toBe(core.context.service.digest());
    core.snapshot(4, 3);
    expect(snapshotPositionOf(core.disk)).toEqual({ index: 4, term: 2 });
    const { state, effects } = restarted(core, 2);
    expect(state).toMatchObject({
      commitIndex: 4,
      lastApplied: 4,
      snapshot: core.state.snapshot,
      log: { baseIndex: 3, baseTerm: 1 },
    });
    expect(state.log.entries).toEqual(core.state.log.entries);
    expect(state.log.configurations).toEqual([
      { index: 3, configuration: of(4) },
      { index: 5, configuration: of(5) },
    ]);
    expect(effects).toEqual([{ type: 'restore', index: 4 }]);
  });

  test('has nothing of the old log and the old snapshot after that of another replica', () => {
    const core = new TestFollower()
      .append([holding(put('x', 'x'.repeat(16_000))), noop, noop])
      .snapshot(1);
    core.write(
      replaceWithSnapshot(core, new TestFollower([1, 2]).snapshot(2).state.snapshot as Snapshot),
    );
    expect([...core.disk.keys()].sort()).toEqual(['snapshot', 'snapshot/0000000000000000']);
    expect(restarted(core, 2).state.log).toEqual(core.state.log);
    expect(core.state.log).toMatchObject({ baseIndex: 2, baseTerm: 2, entries: [] });
  });

  const text = 'snapshot/0000000000000000';
  const header = {
    position: { index: 2, term: 2 },
    configuration: of(3),
    base: { index: 1, term: 1 },
    pieces: 1,
  };

  test.each<[string, string, unknown, number?]>([
    ['entry 3', logKey(3), 'junk'],
    ['entry 3', logKey(3), undefined],
    ['term of entry 3', logKey(3), logEntry(1, 3)],
    ['term of entry 2', logKey(2), logEntry(0, 2)],
    ['term of entry 4', logKey(4), logEntry(4, 4)],
    ['entry 2', logKey(2), logEntry(1, 2)],
    ['snapshot', 'snapshot', header, 0],
    ['snapshot', 'snapshot', { ...header, further: 1 }],
    ['snapshot', 'snapshot', { ...header, pieces: 2 }],
    ['snapshot', text, 7],
    ['snapshot', text, 'no JSON'],
    ['snapshot', text, '{}'],
  ])('is damaged in its %s with the record %s = %j', (what, key, value, term = 3) => {
    const { disk } = new TestFollower([1, 2, 3, 3]).snapshot(2, 1);
    if (value === undefined) disk.delete(key);
    else disk.set(key, value as Json);
    const core = new TestFollower();
    expect(loadLog(core, disk, term)).toMatch(new RegExp(`: ${what}$`));
    expect(core.terms).toEqual([]);
  });

  test('says why a replica has stopped', () => {
    const core = new TestFollower();
    expect(stopReasonIn(core.disk)).toBeNull();
    core.write([stopReasonWrite('a lie')]);
    expect(stopReasonIn(core.disk)).toBe('a lie');
    expect(stopReasonIn(new Map([['stopped', 7]]))).toMatch(/: stopped$/);
  });
});

describe('messages', () => {
  const schema = v.union(proxySchemas);
  const context = { incarnation: 1, number: 1 };
  const refused = {
    client: c(0),
    reply: { type: 'refused', seq: 1, reason: 'overloaded', leader: r(0) },
  } as const;
  const done = {
    client: c(0),
    reply: { type: 'done', seq: 1, index: 1, result: { ok: true, value: 'x' }, leader: r(0) },
  } as const;

  test.each<[ProxyMessage, string]>([
    [{ type: 'ReadIndex', context, read: 'index' }, 'request'],
    [{ type: 'ReadIndexResponse', success: true, context, served: 'lease', index: 1 }, 'granted'],
    [{ type: 'ReadIndexResponse', success: false, context }, 'refused'],
    [{ type: 'ForwardRequests', requests: [request(1)] }, 'request'],
    [{ type: 'ForwardReplies', replies: [done] }, 'granted'],
    [{ type: 'ForwardReplies', replies: [done, refused] }, 'refused'],
  ])('[K7] $type is checked in every field, and has its shape', (message, shape) => {
    expectStrictSchema(schema, message);
    expect(summarizeProxyMessage(message)).toEqual({
      name: message.type,
      term: null,
      shape,
      heavy: true,
    });
  });

  test.each([noop, logEntry(1, 1), config(of(2))])(
    '[K7] a $kind entry is checked in every field',
    (one) => expectStrictSchema(logEntrySchema, one),
  );

  test.each<[string, number, (length: number) => boolean]>([
    [
      'entries',
      limits.entriesPerAppendMax,
      (length) => v.is(entriesSchema, Array(length).fill(noop)),
    ],
    [
      'requests',
      limits.requestsPerMessageMax,
      (length) =>
        v.is(schema, { type: 'ForwardRequests', requests: Array(length).fill(request(1)) }),
    ],
    [
      'replies',
      limits.requestsPerMessageMax,
      (length) => v.is(schema, { type: 'ForwardReplies', replies: Array(length).fill(done) }),
    ],
    ['voters', limits.votersMax, (length) => v.is(configurationSchema, of(length))],
  ])('[K7] a list of %s has at most %i', (_, lengthMax, passes) => {
    expect([passes(lengthMax), passes(lengthMax + 1)]).toEqual([true, false]);
  });

  test('[K7] a configuration has voters, and names none twice', () => {
    const twice = { ...of(1), learners: [r(2), r(2)] };
    expect([of(1), widest, of(0), twice].map((one) => v.is(configurationSchema, one))).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  test.each([
    noop,
    holding(put('k', 'v')),
    holding({ op: 'get', key: 'k' }),
    holding({ op: 'cas', key: 'k', expected: null, value: 'v' }),
    holding({ op: 'delete', key: 'k' }),
    holding({ op: 'stop', successor: 's' }),
  ])('%j has a binary form', (one) => expectRoundTrip(entryCodec, one));
});

describe('the summary', () => {
  test('has the newest entries with their indices', () => {
    const core = new TestFollower(Array<number>(30).fill(1));
    expect(summarizeLog(core.state)).toMatchObject({
      snapshotIndex: 0,
      lastIndex: 30,
      configuration: of(3),
    });
    const indices = () => summarizeLog(core.state).log.map(({ index }) => index);
    core.snapshot(3, 2);
    expect([indices().at(0), indices().at(-1), summarizeLog(core.state).snapshotIndex]).toEqual([
      7, 30, 3,
    ]);
    core.snapshot(28);
    expect(indices()).toEqual([29, 30]);
  });

  test.each([
    [noop, {}],
    [holding(put('x', 'y')), { command: put('x', 'y') }],
    [config(of(3)), { label: '3 voters, 0 learners' }],
    [
      config({ voters: roster(2), votersOld: [r(0)], learners: [r(5)] }),
      { label: '1 → 2 voters, 1 learners' },
    ],
  ])('of a $kind entry', (one, batch) => {
    const writer = one.kind === 'command' ? ownerOf(one.request.client) : undefined;
    expect(summarizeEntry(one, 4)).toEqual({ index: 4, term: 1, kind: one.kind, batch, writer });
  });
});
