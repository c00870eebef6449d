/** Merges histories of several clocks (I16). Uncertainty about a clock can hide violations, but never create one. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { checkLinearizability } from '#protocols/shared/checking/linearizability/index.ts';
import type { RecordedOperation } from '#runtime/tab/client/client-history.ts';
import {
  localTimeBounds,
  clockDriftMax,
  mergeHistories,
  type CollectedHistory,
} from '#runtime/room/epoch/merge-histories.ts';

const all = new Set<ServedReadMode>(['log', 'index', 'lease', 'local']);

/** A clock that was at `offset` at true time 0, and gains `drift` of every ms. */
interface Clock {
  readonly offset: number;
  readonly drift: number;
}
const shows = ({ offset, drift }: Clock, at: number): number => offset + at * (1 + drift);

/** An operation in true time: it took effect at `at`, between call and answer. */
interface TrueOperation {
  readonly client: number;
  readonly called: number;
  readonly at: number;
  readonly answered: number;
  readonly value: string | null;
}

const clock = fc.record({
  offset: fc.integer({ min: 1_000_000, max: 50_000_000 }),
  // The own one may be slow and another fast.
  drift: fc.double({ min: -clockDriftMax / 2.1, max: clockDriftMax / 2.1, noNaN: true }),
});
const operation = fc
  .record({
    client: fc.nat(2),
    times: fc.array(fc.integer({ min: 0, max: 20_000 }), { minLength: 3, maxLength: 3 }),
    value: fc.option(fc.constantFrom('a', 'b', 'c')),
  })
  .map(({ client, times, value }): TrueOperation => {
    const [called = 0, at = 0, answered = 0] = times.sort((a, b) => a - b);
    return { client, called, at: at + 0.25, answered: answered + 0.5, value };
  });

/** What each client answers to client 0 at true time `reportedAt[client]`. */
function reportedHistories(
  operations: readonly TrueOperation[],
  clocks: readonly Clock[],
  reportedAt: readonly number[],
) {
  const own = clocks[0] as Clock;
  let held: string | null = null;
  const recorded = new Map<TrueOperation, RecordedOperation>();
  for (const one of [...operations].sort((a, b) => a.at - b.at)) {
    const { client, value } = one;
    const by = clocks[client] as Clock;
    const command: Command =
      value === null ? { op: 'get', key: 'x' } : { op: 'put', key: 'x', value };
    held = value ?? held;
    const isAnswered = one.answered <= (reportedAt[client] ?? 0);
    recorded.set(one, {
      command,
      served: 'log',
      calledAt: Math.floor(shows(by, one.called)),
      answeredAt: isAnswered ? Math.ceil(shows(by, one.answered)) : null,
      result: isAnswered ? { ok: true, value: held } : null,
    });
  }
  return clocks.map((by, client): CollectedHistory => {
    const at = reportedAt[client] ?? 0;
    const now = Math.floor(shows(by, at));
    const asked = Math.floor(shows(own, at - 3 * client));
    const clockSample = { now, askedAt: asked, receivedAt: Math.floor(shows(own, at + 5)) + 1 };
    const mine = [...recorded].filter(([one]) => one.client === client && one.called < at);
    return {
      client: `client ${client}`,
      clockSample: client === 0 ? null : clockSample,
      until: now,
      operations: mine.map(([, operation]) => operation),
    };
  });
}

test('a linearizable history is never called a violation, whatever the clocks show and whenever each is asked', async () => {
  const seen = { answered: 0 };
  await fc.assert(
    fc.property(
      fc.array(operation, { maxLength: 14 }),
      fc.array(clock, { minLength: 3, maxLength: 3 }),
      fc.array(fc.integer({ min: 0, max: 25_000 }), { minLength: 3, maxLength: 3 }),
      (operations, clocks, reportedAt) => {
        const joint = mergeHistories(reportedHistories(operations, clocks, reportedAt), all);
        seen.answered += joint.filter(({ result }) => result !== null).length;
        expect(checkLinearizability(joint)).toEqual({ verdict: 'ok' });
      },
    ),
    { numRuns: 2_000 },
  );
  expect(seen.answered).toBeGreaterThan(400);
});

describe('a read that misses a write of another tab', () => {
  const ideal: Clock = { offset: 5_000, drift: 0 };
  /** Written until 100 by client 1, read by client 0 at `readDurable` as absent. */
  function verdictOf(readAt: number, judged = all) {
    const write: TrueOperation = { client: 1, called: 50, at: 60, answered: 100, value: 'a' };
    const [own, other] = reportedHistories(
      [write],
      [ideal, { ...ideal, offset: 9_000 }],
      [2_000, 2_000],
    );
    if (!own || !other) throw new Error('two clients');
    const stale: RecordedOperation = {
      command: { op: 'get', key: 'x' },
      served: 'local',
      calledAt: 5_000 + readAt,
      answeredAt: 5_001 + readAt,
      result: { ok: true, value: null },
    };
    const histories = [{ ...own, operations: [stale] }, other];
    return checkLinearizability(mergeHistories(histories, judged)).verdict;
  }

  test('is a violation long after the write, but not if the clocks cannot tell', () => {
    expect([500, 110, 106, 100].map((at) => verdictOf(at))).toEqual([
      'violation',
      'violation',
      'ok',
      'ok',
    ]);
  });

  test('is ignored if such reads are not checked', () => {
    expect(verdictOf(500, new Set<ServedReadMode>(['log', 'index']))).toBe('ok');
  });
});

test('times of another clock are bounded, less tightly the longer ago they are', () => {
  const clockSample = { now: 70_000, askedAt: 1_000, receivedAt: 1_010 };
  expect(localTimeBounds(70_000, clockSample)).toEqual([999, 1_010]);
  const [low, high] = localTimeBounds(70_000 - 100_000, clockSample);
  expect(high - low).toBe(11 + 2 * 100_000 * clockDriftMax);
  expect(localTimeBounds(42, null)).toEqual([42, 42]);
});

test('calls after the first report are not checked', () => {
  const get = (calledAt: number): RecordedOperation => ({
    command: { op: 'get', key: 'x' },
    served: 'log',
    calledAt,
    answeredAt: calledAt + 1,
    result: { ok: true, value: 'of a write not told yet' },
  });
  const history = {
    client: 'a',
    clockSample: null,
    until: 100,
    operations: [get(50), get(99), get(120)],
  };
  const early = { client: 'b', clockSample: null, until: 80, operations: [] };
  const joint = mergeHistories([history, early], all);
  expect(joint.map(({ calledAt, answeredAt }) => [calledAt, answeredAt])).toEqual([[50, 51]]);
});
