/** A client's reports about its operations: bounded in size, and clear about what is missing. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { operationsSchema } from '#runtime/reports/operations.ts';
import { collectMsFor } from '#runtime/room/operations/operation-exchange.ts';
import { operationsKeptMax, OwnOperations } from '#runtime/room/operations/own-operations.ts';
import { nonEmpty } from '../../setup/present.ts';

const put = (value) => ({ op: 'put', key: 'x', value });
const done = { ok: true, value: 'v' };

function started() {
  const time = { now: 10.5, sleptMs: 0 };
  const clock = { now: () => time.now, wallClock: () => 1_000_000 + time.now + time.sleptMs };
  const run = {
    client: clientId('1'.padStart(32, '0'), '0000abcd'),
    setting: { cluster: '0123456789abcdef' },
    genesis: { epoch: 1 },
  };
  const own = new OwnOperations(run, { clock, commandBytesMax: 16_384 });
  const call = (id, value) => own.add({ type: 'called', id, command: put(value), served: 'log' });
  const answer = (id) => own.add({ type: 'settled', id, served: 'log', result: done, index: 3 });
  return { own, time, call, answer };
}

function allReportsOf(own) {
  const reports = [own.report(0)];
  while (reports.at(-1).hasMore) reports.push(own.report(reports.at(-1).upTo));
  return reports;
}

test('a call is rounded down and an answer up, and a report has only what has changed', () => {
  const { own, time, call, answer } = started();
  call(7, 'a');
  time.now += 2.2;
  call(8, 'b');
  const { upTo, operations } = own.report(0);
  expect(operations.map(({ number, calledAt }) => [number, calledAt])).toEqual([
    [0, 10],
    [1, 12],
  ]);
  answer(7);
  expect(own.report(upTo)).toMatchObject({
    total: 2,
    operations: [{ number: 0, calledAt: 10, answer: { at: 13, result: done, index: 3 } }],
  });
});

test.each([1, 16_000])(
  'values of %i characters come in small reports that fit together',
  (size) => {
    const { own, call, answer } = started();
    for (let id = 0; id < 200; id++) call(id, 'é'.repeat(Math.ceil(size / 2.1)));
    for (let id = 0; id < 200; id += 3) answer(id);
    const reports = allReportsOf(own);
    const numbers = reports.flatMap(({ operations }) => operations.map(({ number }) => number));
    expect(numbers.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 200 }, (_, i) => i));
    for (const report of nonEmpty(reports)) {
      expect(v.is(operationsSchema, report)).toBe(true);
      expect(JSON.stringify(report).length).toBeLessThan(8_000);
    }
  },
);

test('a client forgets its oldest operations, and its total shows the gap', () => {
  const { own, call } = started();
  for (let id = 0; id < operationsKeptMax + 3; id++) call(id, 'a');
  const { total, operations } = own.report(0);
  expect([total, operations[0].number]).toEqual([operationsKeptMax + 3, 3]);
});

test('a client says that its clock has stopped while the device slept', () => {
  const { own, time } = started();
  expect(own.report(0).isUneven).toBeUndefined();
  time.sleptMs = 60_000;
  expect(own.report(0).isUneven).toBe(true);
});

test.each([3, 8, 64])('%i members send a tab at most 32 reports a second', (members) => {
  expect((members * 1_000) / collectMsFor(members, 0)).toBeLessThanOrEqual(32);
});

test.each([3, 8, 25])(
  '%i members send at most 64 reports a second through the server',
  (members) => {
    const links = members - 1;
    expect((members * links * 1_000) / collectMsFor(members, links)).toBeLessThanOrEqual(64);
  },
);

test.each([
  ['an answer before its call', (one) => [{ ...one, answer: { ...one.answer, at: 9 } }]],
  ['an unknown way to be served', (one) => [{ ...one, served: 'guess' }]],
  ['too many operations', (one) => Array(33).fill(one)],
])('[T3] a report with %s is refused', (_, change) => {
  const { own, call, answer } = started();
  call(0, 'a');
  answer(0);
  const honest = own.report(0);
  const operations = change(honest.operations[0]);
  expect(v.is(operationsSchema, honest)).toBe(true);
  expect(v.is(operationsSchema, { ...honest, operations })).toBe(false);
});
