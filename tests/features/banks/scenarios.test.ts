/** The scenarios of two banks, each as a written schedule. */
import { expect, test, vi } from 'vitest';
import { accountKey, versionsKept } from '#features/banks/program/texts.ts';
import { honestSkew } from '#features/banks/device/game.ts';
import { present } from '../../setup/present.ts';
import { ana, ben, cleo, dan, Town } from './town.ts';

const crash = (machine: number) => ({ type: 'crash', machine, write: 'lost' }) as const;

test.each([
  ['raft', 'raft'],
  ['zab', 'pbft'],
] as const)('[SHS1] a transfer from %s to %s takes six writes', (first, second) => {
  const town = new Town({ protocols: [first, second] });
  expect(town.pay(ana, ben).outcome).toBe('paid');
  expect(town.writes).toBe(6);
  expect(town.balances).toBe('90 110 100 100');
  expect(town.violated()).toEqual([]);
});

test('[SHS2] a bank that loses its leader in the middle causes a pause, and no abort', () => {
  const town = new Town();
  town.payUntil(ana, ben, 'secondHold');
  town.banks.inject(1, crash(town.banks.simulationOf(1).leader()));
  const crashedAt = town.banks.now;
  expect(town.finish(ana).outcome).toBe('paid');
  expect(town.banks.now - crashedAt).toBeGreaterThan(1_000);
  expect(town.violated()).toEqual([]);
});

test('[SHS3] while one bank has no quorum, the other bank’s own transfers go on', () => {
  const town = new Town();
  for (const machine of [0, 1]) town.banks.inject(1, crash(machine));
  town.phone(ben).pay(dan);
  expect(town.pay(ana, cleo).outcome).toBe('paid');
  town.banks.pass(10_000);
  expect(town.phone(ben).transfer?.answeredAt).toBeNull();
  town.banks.inject(1, { type: 'heal', core: [0, 1, 2] });
  expect(town.finish(ben).outcome).toBe('paid');
  expect(town.balances).toBe('90 90 110 110');
});

test('[SHS4, SH12] a helper aborts the transfer of a teller that closed after both holds', () => {
  const town = new Town();
  // Otherwise the hub's auditor would help first.
  vi.spyOn(town.banks.hub, 'tick').mockReturnValue();
  town.banks.hub.close();
  town.payUntil(ana, ben, 'wait');
  town.phone(ana).walkAway();
  const leftAt = town.banks.now;
  expect(town.pay(cleo, ben).outcome).toBe('paid');
  expect(town.banks.now - leftAt).toBeGreaterThan(10_200);
  expect(town.balances).toBe('100* 110 90 100');
});

test('[SHS4, SH13] if the teller alone decides, both accounts stay blocked', () => {
  const town = new Town({ hasRecord: false });
  town.payUntil(ana, ben, 'wait');
  town.phone(ana).walkAway();
  town.phone(cleo).pay(ben);
  town.banks.pass(30_000);
  expect(town.phone(cleo).transfer?.progress?.isBlocked).toBe(true);
  expect(town.balances).toBe('100* 100* 100 100');
});

test('[SHS5] after the decision, the next reader of each account completes the transfer', () => {
  const town = new Town();
  town.payUntil(ana, ben, 'settle');
  town.phone(ana).walkAway();
  expect(town.writes).toBe(4);
  town.banks.pass(3_000);
  expect(town.balances).toBe('90 110 100 100');
  expect(town.violated()).toEqual([]);
});

test('[SHS6] of two transfers in opposite directions, one waits, and both are paid', () => {
  const town = new Town();
  town.phone(ana).pay(ben);
  town.phone(ben).pay(ana);
  town.until(() => [ana, ben].some((one) => town.phone(one).transfer?.progress?.isBlocked));
  expect([town.finish(ana).outcome, town.finish(ben).outcome]).toEqual(['paid', 'paid']);
  expect(town.violated()).toEqual([]);
});

test.each([
  { hasCommitWait: false, isCrossed: true },
  { hasCommitWait: true, isCrossed: false },
])('[SHS7] with commit wait $hasCommitWait, the later timestamp is lower: $isCrossed', (row) => {
  const town = new Town({ epsilonMs: 5_000, hasCommitWait: row.hasCommitWait });
  town.phone(ana).skew = honestSkew;
  town.phone(cleo).skew = -honestSkew;
  const first = present(town.pay(ana, ben).timestamp);
  const second = present(town.pay(cleo, dan).timestamp);
  expect(second < first).toBe(row.isCrossed);
  expect(town.violated().includes('SHI5')).toBe(row.isCrossed);
});

test('[SH3, SH4] if every routed message comes three times, a transfer still pays once', () => {
  const town = new Town({ delaysOf: () => [5, 6, 3_000] });
  expect([town.pay(ana, ben).outcome, town.pay(ben, ana).outcome]).toEqual(['paid', 'paid']);
  expect(town.violated()).toEqual([]);
  expect(town.writes).toBe(12);
});

test('[SH7] the eleventh payment finds too little money, and frees the account that it held', () => {
  const town = new Town();
  const outcomes = Array.from({ length: 11 }, () => town.pay(ben, ana).outcome);
  expect(outcomes.slice(9)).toEqual(['paid', 'tooLittle']);
  expect(town.balances).toBe('200 0 100 100');
});

test('[SH10] a slow teller says what the record says', () => {
  const town = new Town();
  town.payUntil(ana, ben, 'decide');
  town.banks.pass(25_000);
  expect(town.finish(ana).outcome).toBe('aborted');
  expect(town.violated()).toEqual([]);
});

test('[SH10] without an answer to its decision, a teller says “unknown”, and later the truth', () => {
  const town = new Town();
  town.payUntil(ana, ben, 'decide');
  for (const machine of [1, 2]) town.banks.inject(0, crash(machine));
  town.phone(ana).goOn();
  town.until(() => town.phone(ana).transfer?.progress?.outcome === 'unknown');
  town.banks.inject(0, { type: 'heal', core: [0, 1, 2] });
  expect(town.finish(ana).outcome).toBe('paid');
  expect(town.violated()).toEqual([]);
});

test('[SH17] an audit begins again if an account has forgotten its timestamp', () => {
  const town = new Town();
  const timestamps: number[] = [];
  const runner = town.audit(town.phone(dan), ({ timestamp }) => timestamps.push(timestamp));
  runner.stopBefore(({ type }) => type === 'send');
  town.until(() => runner.isStopped);
  for (let i = 0; i < versionsKept; i++) town.pay(i % 2, 1 - (i % 2));
  const resumedAt = town.banks.now;
  runner.goOn();
  town.until(() => timestamps.length > 0);
  expect(timestamps[0]).toBeGreaterThan(resumedAt);
});

test.each(['rubbish', 'é'.repeat(5_000)])('a damaged account refuses transfers %#', (value) => {
  const town = new Town();
  town.banks.simulationOf(1).clients.ask(0, { op: 'put', key: accountKey(1, ben), value });
  town.banks.pass(500);
  expect(town.pay(ana, ben).outcome).toBe('refused');
  expect(town.pay(ana, dan).outcome).toBe('paid');
  town.until(() => town.banks.hub.board.audits.sum === 300);
});
