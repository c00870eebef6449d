/** Histories of several clocks (I16). Uncertainty about a clock can hide violations, but never create one. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkLinearizability } from '#protocols/shared/checking/linearizability/index.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import {
  clockDriftMax,
  judgedHistoryOf,
  localTimeBounds,
} from '#runtime/cluster/judged-history.ts';
import { memberCharactersMax, OperationStore } from '#runtime/cluster/operation-store.ts';
import { evaluateCommand } from '#protocols/shared/contract/service/commands.ts';

const memberOf = (n) => `${n + 1}`.padStart(32, '0');
const judged = {
  number: 1,
  until: Infinity,
  beginsEmpty: true,
  judgesLocalReads: true,
  isInexact: () => false,
  isAnonymous: false,
};

/** The tab of client 0 is the observer. */
function report(store, n, { at, now = at, ...rest }) {
  const from = memberOf(n);
  const total = rest.operations.length;
  const event = { type: 'operations', from, epoch: 1, client: clientId(from, '0000abcd'), now };
  store.add({ ...event, total, ...rest }, { at, epoch: '1', isLocal: n === 0 });
}

const operationOf = (
  number,
  command,
  [calledAt, at],
  result = { ok: true, value: command.value ?? null },
) => ({
  number,
  command: { key: 'x', ...command },
  served: 'log',
  calledAt,
  ...(at !== undefined && { answer: { at, result, index: 1 } }),
});

const verdictOf = (store, options = {}) =>
  checkLinearizability(judgedHistoryOf(store.operations(), { ...judged, ...options }).operations)
    .verdict;

/** A clock that was at `offset` at true time 0, and gains `drift` of every ms. */
const shows = ({ offset, drift }, at) => offset + at * (1 + drift);

const clock = fc.record({
  offset: fc.integer({ min: 1_000_000, max: 50_000_000 }),
  // The own one may be slow and another fast.
  drift: fc.double({ min: -clockDriftMax / 2.1, max: clockDriftMax / 2.1, noNaN: true }),
});

const word = fc.constantFrom('a', 'b', 'c');

/** An operation in true time: it took effect at `at`, between call and answer. */
const trueOperation = fc
  .record({
    client: fc.nat(2),
    times: fc.array(fc.integer({ min: 0, max: 20_000 }), { minLength: 3, maxLength: 3 }),
    command: fc.oneof(
      fc.record({ op: fc.constantFrom('get', 'delete') }),
      fc.record({ op: fc.constantFrom('put', 'append'), value: word }),
      fc.record({ op: fc.constant('cas'), expected: fc.option(word), value: word }),
    ),
  })
  .map(({ client, times, command }) => {
    const [called, at, answered] = times.sort((a, b) => a - b);
    return { client, called, at: at + 0.25, answered: answered + 0.5, command };
  });

/** The observer asks all at true time `askedAt`, and each client answers after its own delay. */
function storeAfter(operations, clocks, { askedAt, delays, held }) {
  const results = new Map();
  for (const one of operations.toSorted((a, b) => a.at - b.at)) {
    const before = held;
    const { result, writes } = evaluateCommand({ key: 'x', ...one.command }, () => before);
    if (writes[0]) held = writes[0].value;
    results.set(one, result);
  }
  const store = new OperationStore();
  for (const [n, by] of clocks.entries()) {
    const time = askedAt + (n === 0 ? 0 : delays[n]);
    const own = operations.filter(({ client, called }) => client === n && called < time);
    const at = shows(clocks[0], time + (n === 0 ? 0 : 5));
    report(store, n, {
      at: n === 0 ? Math.floor(at) : at,
      now: Math.floor(shows(by, time)),
      roundTripMs: Math.ceil(at - shows(clocks[0], askedAt)),
      operations: own.map((one, number) => {
        const answeredAt = one.answered <= time ? Math.ceil(shows(by, one.answered)) : undefined;
        const times = [Math.floor(shows(by, one.called)), answeredAt];
        return operationOf(number, one.command, times, results.get(one));
      }),
    });
  }
  return store;
}

test('a linearizable history is never called a violation, whatever the clocks show and the store began with', async () => {
  let answered = 0;
  const three = (one) => fc.array(one, { minLength: 3, maxLength: 3 });
  const question = fc.record({
    askedAt: fc.nat(25_000),
    delays: three(fc.nat(3_000)),
    held: fc.option(fc.constantFrom('a', 'carried'), { freq: 2 }),
  });
  const operations = fc.array(trueOperation, { maxLength: 14 });
  const property = fc.property(operations, three(clock), question, (all, clocks, asked) => {
    const store = storeAfter(all, clocks, asked);
    const until = Math.floor(shows(clocks[0], asked.askedAt)) - 5;
    answered += store.operations().filter(({ answeredAt }) => answeredAt !== null).length;
    expect(verdictOf(store, { until, beginsEmpty: asked.held === null })).toBe('ok');
  });
  await fc.assert(property, { numRuns: 2_000 });
  expect(answered).toBeGreaterThan(400);
});

describe('a read that misses a write of another tab', () => {
  /** The write ends at 100 by the observer's clock, and a round trip to its tab takes 8 ms. */
  function storeWith(readAt, read = {}) {
    const store = new OperationStore();
    const write = operationOf(0, { op: 'put', value: 'a' }, [9_050, 9_100]);
    report(store, 1, { at: 2_005, now: 11_000, roundTripMs: 8, operations: [write] });
    const stale = { ...operationOf(0, { op: 'get' }, [readAt, readAt + 1]), ...read };
    report(store, 0, { at: 2_000, operations: [stale] });
    return store;
  }

  test('is a violation long after the write, but not if the clocks cannot tell', () => {
    const verdicts = [500, 110, 106, 100].map((at) => verdictOf(storeWith(at)));
    expect(verdicts).toEqual(['violation', 'violation', 'ok', 'ok']);
  });

  test('is a violation also in a carried store', () => {
    expect(verdictOf(storeWith(500), { beginsEmpty: false })).toBe('violation');
  });

  test('is ignored if it is local and such reads are not judged, or if the key is cut off', () => {
    const store = storeWith(500, { served: 'local' });
    expect(verdictOf(store, { judgesLocalReads: false })).toBe('ok');
    expect(verdictOf(store, { isInexact: (text) => text === 'x' })).toBe('ok');
  });
});

test('times of another clock are bounded, less tightly the longer ago they are', () => {
  const sample = { now: 70_000, askedAt: 1_000, receivedAt: 1_010 };
  expect(localTimeBounds(70_000, sample)).toEqual([999, 1_010]);
  const [low, high] = localTimeBounds(70_000 - 100_000, sample);
  expect(high - low).toBe(11 + 2 * 100_000 * clockDriftMax);
});

describe('a false report', () => {
  const put = (number, value, times = [1, 2]) => operationOf(number, { op: 'put', value }, times);
  const valuesIn = (store) => store.operations().map(({ reported }) => reported.command.value);

  test('[T4] changes no answer, and puts nothing into the future', () => {
    const store = new OperationStore();
    report(store, 1, { at: 10, operations: [put(0, 'first')] });
    report(store, 1, { at: 20, operations: [put(0, 'second'), put(1, 'later', [1, 500])] });
    expect(valuesIn(store)).toEqual(['first']);
  });

  test('[T5] pushes out only the operations of its sender', () => {
    const store = new OperationStore();
    report(store, 1, { at: 10, operations: [put(0, 'honest')] });
    const long = 'x'.repeat(1_000);
    for (let number = 0; number < 5_000; number++)
      report(store, 2, { at: 10, total: number + 1, operations: [put(number, long)] });
    expect(valuesIn(store)).toContain('honest');
    expect(valuesIn(store).join('').length).toBeLessThan(memberCharactersMax);
    expect(store.clients().map(({ kept, total }) => kept < total)).toEqual([false, true]);
  });
});
