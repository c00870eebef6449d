/** Collecting the histories of a room's tabs, in parts. Missing ones are named. */
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { clientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import {
  buildHistoryReport,
  historyMessageSchema,
  HistoryCollector,
  type HistoryReport,
} from '#runtime/room/epoch/history-collector.ts';
import { ClientHistory } from '#runtime/tab/client/client-history.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const member = (n: number) => n.toString(16).padStart(32, '0') as MemberId;
const client = (n: number) => clientId(member(n), '0000abcd');
const ana = member(1);
const ben = member(2);
const eva = member(3);
const cluster = '0123456789abcdef';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** A tab with `count` operations, whose clock is `ahead` of true time. */
function tab(n: number, count: number, ahead: number, executed: readonly number[] = [n]) {
  const history = new ClientHistory(
    () => Date.now() + ahead,
    () => Date.now(),
  );
  for (let i = 0; i < count; i++) history.called({ op: 'get', key: `${i}` }, 'log');
  return (first: number): HistoryReport =>
    buildHistoryReport(cluster, client(n), executed.map(client), history.page(first));
}

/** The room as Ana sees it. Its links take 20 ms each way. */
function room(
  others: ReadonlyMap<MemberId, (first: number) => HistoryReport>,
  confirmationsNeeded = 1,
) {
  const own = tab(1, 3, 0);
  const histories: HistoryCollector = new HistoryCollector({
    self: ana,
    clock: new PlainClock(),
    own: (first) => Promise.resolve(own(first)),
    claimSource: () => ({ confirmationsNeeded }),
    ask: (from, first) => {
      const report = others.get(from);
      if (!report) return;
      setTimeout(() => {
        const sent = report(first);
        setTimeout(() => histories.onReport(from, sent), 20);
      }, 20);
    },
  });
  return histories;
}

describe('gathering', () => {
  test('joins the parts of a long history, and brackets the other clock', async () => {
    const gathered = room(new Map([[ben, tab(2, 600, 7_000_000)]])).collect([ben], () => undefined);
    await vi.runAllTimersAsync();
    const { histories, silent, lost, full } = await gathered;
    expect([silent, lost, full]).toEqual([[], [], []]);
    const [own, bens] = histories;
    expect(own?.clockSample).toBeNull();
    expect(own?.operations).toHaveLength(3);
    expect(bens?.operations.map(({ command }) => command)).toEqual(
      Array.from({ length: 600 }, (_, i) => ({ op: 'get', key: `${i}` })),
    );
    const { now = 0, askedAt = 0, receivedAt = 0 } = bens?.clockSample ?? {};
    expect(askedAt).toBeLessThan(now - 7_000_000);
    expect(receivedAt).toBeGreaterThan(now - 7_000_000);
    expect(receivedAt - askedAt).toBe(41);
  });

  test('names members that do not answer, and those whose part is lost', async () => {
    const answered: number[] = [];
    const others = new Map([[ben, tab(2, 1, 0, [1, 2, 9])]]);
    const gathered = room(others).collect([ben, eva], (count) => answered.push(count));
    await vi.runAllTimersAsync();
    const { histories, silent, lost } = await gathered;
    expect(histories.map(({ client }) => client)).toEqual([client(1), client(2)]);
    expect([silent, lost]).toEqual([[eva], [client(9)]]);
    expect(answered).toEqual([1, 2]);
  });

  test('ignores what was not asked for', async () => {
    const histories = room(new Map());
    histories.onReport(ben, tab(2, 5, 0)(0));
    const gathered = histories.collect([], () => undefined);
    await vi.runAllTimersAsync();
    expect((await gathered).histories).toHaveLength(1);
  });
});

describe('a report from outside', () => {
  const honest = tab(2, 2, 0)(0);
  const [operation] = honest.operations;
  const done = { ok: true, value: null } as const;
  const accepts = (fields: object) =>
    v.is(historyMessageSchema, {
      ...honest,
      operations: [{ ...operation, calledAt: 9, ...fields }],
    });

  test('is taken as it was sent', () => {
    expect(v.is(historyMessageSchema, honest)).toBe(true);
    expect(accepts({ answeredAt: 9, result: done })).toBe(true);
  });

  test.each([
    ['an answer before its call', { answeredAt: 8, result: done }],
    ['an answer without a result', { answeredAt: 10 }],
    ['a result without an answer', { result: done }],
    ['a way to be served that there is not', { served: 'guess' }],
  ])('with %s is refused', (_, fields) => {
    expect(accepts(fields)).toBe(false);
  });

  test('that is too long for one part is refused', () => {
    const operations = Array(257).fill(operation);
    expect(v.is(historyMessageSchema, { ...honest, operations })).toBe(false);
  });
});

describe('a false history', () => {
  async function gathered(report: (first: number) => HistoryReport) {
    const all = room(new Map([[eva, report]]), 2).collect([eva], () => undefined);
    await vi.runAllTimersAsync();
    return all;
  }

  test('[T4] cannot be filed under another person', async () => {
    const { histories, silent } = await gathered(tab(2, 1, 0));
    expect(histories.map((history) => history.client)).toEqual([client(1)]);
    expect(silent).toEqual([eva]);
  });

  test('[T4] cannot say alone that another person has lost a record', async () => {
    expect((await gathered(tab(3, 1, 0, [2, 3]))).lost).toEqual([]);
  });

  if (isFullSize) {
    test('[T5] cannot keep the question open with tiny parts', async () => {
      const whole = tab(3, 4_000, 0);
      const tiny = (first: number) => {
        const report = whole(first);
        return { ...report, operations: report.operations.slice(0, 1) };
      };
      expect((await gathered(tiny)).silent).toEqual([eva]);
    });
  }
});
