/** The scenarios of two banks, each as a written schedule. */
import { expect, test } from 'vitest';
import { accountKey, accountVersionsMax } from '#features/banks/program/account-encoding.ts';
import { honestClockSkew } from '#features/banks/device/phone.ts';
import { present } from '../../setup/present.ts';
import { ana, ben, cleo, dan, BanksFixture } from './banks-fixture.ts';

const crash = (machine: number) => ({ type: 'crash', machine, write: 'lost' }) as const;

test.each([
  ['raft', 'raft'],
  ['zab', 'pbft'],
] as const)('[SHS1] a transfer from %s to %s takes six writes', (first, second) => {
  const fixture = new BanksFixture({ protocols: [first, second] });
  expect(fixture.pay(ana, ben).outcome).toBe('paid');
  expect(fixture.writes).toBe(6);
  expect(fixture.balances).toBe('90 110 100 100');
  expect(fixture.violated()).toEqual([]);
});

test('[SHS2] a bank that loses its leader in the middle causes a pause, and no abort', () => {
  const fixture = new BanksFixture();
  fixture.payUntil(ana, ben, 'secondHold');
  fixture.banks.inject(1, crash(fixture.banks.simulationOf(1).leader()));
  const crashedAt = fixture.banks.now;
  expect(fixture.finish(ana).outcome).toBe('paid');
  expect(fixture.banks.now - crashedAt).toBeGreaterThan(1_000);
  expect(fixture.violated()).toEqual([]);
});

test.each([0, 1] as const)(
  '[SHS2, SH12] at the pace Lecture, a waiting payer aborts nothing while bank %i elects',
  (bank) => {
    const fixture = new BanksFixture({ pace: 'lecture' });
    fixture.payUntil(ana, ben, 'secondHold');
    fixture.phone(cleo).pay(ana);
    fixture.until(() => fixture.phone(cleo).transfer?.progress?.isBlocked === true);
    fixture.banks.inject(bank, crash(fixture.banks.simulationOf(bank).leader()));
    expect([fixture.finish(ana).outcome, fixture.finish(cleo).outcome]).toEqual(['paid', 'paid']);
  },
);

test('[SHS3] while one bank has no quorum, the other bank’s own transfers go on', () => {
  const fixture = new BanksFixture();
  for (const machine of [0, 1]) fixture.banks.inject(1, crash(machine));
  fixture.phone(ben).pay(dan);
  expect(fixture.pay(ana, cleo).outcome).toBe('paid');
  fixture.banks.pass(10_000);
  expect(fixture.phone(ben).transfer?.answeredAt).toBeNull();
  fixture.banks.inject(1, { type: 'heal', core: [0, 1, 2] });
  expect(fixture.finish(ben).outcome).toBe('paid');
  expect(fixture.balances).toBe('90 90 110 110');
});

test('[SHS4, SH12] a helper aborts the transfer of a teller that closed after both holds', () => {
  const fixture = new BanksFixture();
  // Otherwise the monitor's auditor would help first.
  fixture.banks.monitor.close();
  fixture.payUntil(ana, ben, 'wait');
  fixture.phone(ana).walkAway();
  const leftAt = fixture.banks.now;
  expect(fixture.pay(cleo, ben).outcome).toBe('paid');
  expect(fixture.banks.now - leftAt).toBeGreaterThan(10_200);
  expect(fixture.balances).toBe('100* 110 90 100');
});

test('[SHS4, SH13] if the teller alone decides, both accounts stay blocked', () => {
  const fixture = new BanksFixture({ hasRecord: false });
  fixture.payUntil(ana, ben, 'wait');
  fixture.phone(ana).walkAway();
  fixture.phone(cleo).pay(ben);
  fixture.banks.pass(30_000);
  expect(fixture.phone(cleo).transfer?.progress?.isBlocked).toBe(true);
  expect(fixture.balances).toBe('100* 100* 100 100');
});

test('[SHS5] after the decision, the next reader of each account completes the transfer', () => {
  const fixture = new BanksFixture();
  fixture.payUntil(ana, ben, 'settle');
  fixture.phone(ana).walkAway();
  expect(fixture.writes).toBe(4);
  fixture.banks.pass(3_000);
  expect(fixture.balances).toBe('90 110 100 100');
  expect(fixture.violated()).toEqual([]);
});

test('[SHS6] of two transfers in opposite directions, one waits, and both are paid', () => {
  const fixture = new BanksFixture();
  fixture.phone(ana).pay(ben);
  fixture.phone(ben).pay(ana);
  fixture.until(() => [ana, ben].some((one) => fixture.phone(one).transfer?.progress?.isBlocked));
  expect([fixture.finish(ana).outcome, fixture.finish(ben).outcome]).toEqual(['paid', 'paid']);
  expect(fixture.violated()).toEqual([]);
});

test.each([
  { hasCommitWait: false, isCrossed: true },
  { hasCommitWait: true, isCrossed: false },
])('[SHS7] with commit wait $hasCommitWait, the later timestamp is lower: $isCrossed', (row) => {
  const fixture = new BanksFixture({ epsilonMs: 5_000, hasCommitWait: row.hasCommitWait });
  fixture.phone(ana).skew = honestClockSkew;
  fixture.phone(cleo).skew = -honestClockSkew;
  const first = present(fixture.pay(ana, ben).timestamp);
  const second = present(fixture.pay(cleo, dan).timestamp);
  expect(second < first).toBe(row.isCrossed);
  expect(fixture.violated().includes('SHI5')).toBe(row.isCrossed);
});

test('[SH3, SH4] if every routed message comes three times, a transfer still pays once', () => {
  const fixture = new BanksFixture({ delays: () => [5, 6, 3_000] });
  expect([fixture.pay(ana, ben).outcome, fixture.pay(ben, ana).outcome]).toEqual(['paid', 'paid']);
  expect(fixture.violated()).toEqual([]);
  expect(fixture.writes).toBe(12);
});

test('[SH7] the eleventh payment finds too little money, and frees the account that it held', () => {
  const fixture = new BanksFixture();
  const outcomes = Array.from({ length: 11 }, () => fixture.pay(ben, ana).outcome);
  expect(outcomes.slice(9)).toEqual(['paid', 'tooLittle']);
  expect(fixture.balances).toBe('200 0 100 100');
});

test('[SH10] a slow teller says what the record says', () => {
  const fixture = new BanksFixture();
  fixture.payUntil(ana, ben, 'decide');
  fixture.banks.pass(25_000);
  expect(fixture.finish(ana).outcome).toBe('aborted');
  expect(fixture.violated()).toEqual([]);
});

test('[SH10] without an answer to its decision, a teller says “unknown”, and later the truth', () => {
  const fixture = new BanksFixture();
  fixture.payUntil(ana, ben, 'decide');
  for (const machine of [1, 2]) fixture.banks.inject(0, crash(machine));
  present(fixture.phone(ana).transfer).runner.resume();
  fixture.until(() => fixture.phone(ana).transfer?.progress?.outcome === 'unknown');
  fixture.banks.inject(0, { type: 'heal', core: [0, 1, 2] });
  expect(fixture.finish(ana).outcome).toBe('paid');
  expect(fixture.violated()).toEqual([]);
});

test('[SH12] the audit does not abort a teller that only waits for an abandoned hold', () => {
  const fixture = new BanksFixture();
  const { audits } = fixture.banks.monitor;
  const { count } = audits;
  // Both holds come between two audits, so the next audit meets them at once.
  fixture.until(() => audits.count > count);
  fixture.payUntil(cleo, dan, 'wait');
  fixture.phone(cleo).walkAway();
  fixture.payUntil(ben, dan, 'secondHold');
  fixture.banks.pass(2_000);
  // The bank with the abandoned record is away for a while.
  for (const machine of [0, 1, 2]) fixture.banks.inject(0, crash(machine));
  fixture.banks.after(10_000, () => fixture.banks.inject(0, { type: 'heal', core: [0, 1, 2] }));
  expect(fixture.finish(ben).outcome).toBe('paid');
});

test('[SH17] an audit begins again if an account has forgotten its timestamp', () => {
  const fixture = new BanksFixture();
  const timestamps: number[] = [];
  const runner = fixture.audit(fixture.phone(dan), ({ timestamp }) => timestamps.push(timestamp));
  runner.stopBefore(({ type }) => type === 'send');
  fixture.until(() => runner.isStopped);
  for (let i = 0; i < accountVersionsMax; i++) fixture.pay(i % 2, 1 - (i % 2));
  const resumedAt = fixture.banks.now;
  runner.resume();
  fixture.until(() => timestamps.length > 0);
  expect(timestamps[0]).toBeGreaterThan(resumedAt);
});

test.each(['rubbish', 'é'.repeat(5_000)])('a damaged account refuses transfers %#', (value) => {
  const fixture = new BanksFixture();
  fixture.banks.simulationOf(1).clients.ask(0, { op: 'put', key: accountKey(ben), value });
  fixture.banks.pass(500);
  expect(fixture.pay(ana, ben).outcome).toBe('refused');
  expect(fixture.pay(ana, dan).outcome).toBe('paid');
  fixture.until(() => fixture.banks.monitor.audits.last?.[ben] === null);
});
