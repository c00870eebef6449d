/** Late answers, refused commands that still execute, and texts that a person has written into the lock's key. */
import { expect, test } from 'vitest';
import type { Result } from '#protocols/shared/contract/service/client.ts';
import { slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import {
  PrintPageProgram,
  type PrintPageProgramInput,
} from '#features/printer/program/page-program.ts';
import { lockRules } from '#features/printer/program/rules.ts';
import { SessionSweeperProgram } from '#features/printer/program/sessions.ts';
import {
  encodeFreeLock,
  encodeHeldLock,
  printerLockKey,
} from '#features/printer/program/lock-encoding.ts';
import type { ProgramEvent } from '#protocols/shared/programs/program.ts';
import { PrinterFixture } from './printer-fixture.ts';

const observed = (text: string) =>
  ({ type: 'input', input: { type: 'observed', key: 'k', text } }) as const;
const answer = (id: number, result: Result) => ({ type: 'answer', id, result }) as const;

const holder = '00000000.a';
const ttl = () => ({ short: 10_000, full: 10_000 });
const textOf = (token: number, beat: number): string =>
  encodeHeldLock({ holder, token, beat, ttl: 10_000 });

/** A program whose take of `free 7` is in flight since 0. */
function taking() {
  const program = new PrintPageProgram({ key: 'k', holder, ttl, rules: lockRules });
  const at = (now: number, event: ProgramEvent<PrintPageProgramInput>) =>
    program.step(event, { now, timeOfDay: 0, random: 0 });
  at(0, observed('free 7'));
  at(0, { type: 'input', input: { type: 'print', isLocked: true, waitsAtRandom: false } });
  return { program, at };
}

test('[LK4] a take that was refused, and executed later, gives a lease from its first sending', () => {
  const { program, at } = taking();
  at(100, answer(1, { ok: false, error: 'too-many-in-flight', value: null }));
  at(1_100, { type: 'timer', timer: 'lock' });
  // A copy of the take executes just after this read. So a waiter may take over at 11,200.
  at(6_000, answer(2, { ok: true, value: 'free 7' }));
  at(6_100, answer(3, { ok: false, error: 'cas-mismatch', value: textOf(8, 0) }));
  expect(program.lock.leaseAt(6_100)).toEqual({ token: 8, from: 0, until: 8_000 });
});

test('[LKI6] a late answer does not make the sweeper forget a session that came back meanwhile', () => {
  const sweeper = new SessionSweeperProgram(ttl);
  const expire = () => sweeper.step({ type: 'timer', timer: 'k' });
  sweeper.step(observed(textOf(1, 5)));
  expire();
  sweeper.step(answer(1, { ok: true, value: textOf(1, 5) }));
  expect(expire()).toMatchObject([{ command: { value: encodeFreeLock(1) } }]);
  sweeper.step(observed(textOf(2, 0)));
  expect(sweeper.step(answer(2, { ok: true, value: encodeFreeLock(1) }))).toMatchObject([
    { type: 'setTimer' },
  ]);
  expire();
  sweeper.step(answer(3, { ok: true, value: textOf(2, 0) }));
  expect(expire()).toMatchObject([
    { command: { expected: textOf(2, 0), value: encodeFreeLock(2) } },
  ]);
});

test('[LK14] a device whose answers come too late for a lease lets the next one print', () => {
  const fixture = new PrinterFixture();
  const leader = fixture.simulation.leader();
  const hasty = (leader + 1) % 3;
  const other = (leader + 2) % 3;
  fixture.inject(
    { type: 'clock', machine: hasty, clock: { rate: 10, offsetMs: 0 } },
    { type: 'disk', machine: leader, disk: slowDisk(1_000) },
    { type: 'disk', machine: other, disk: slowDisk(1_000) },
  );
  fixture.print(hasty);
  fixture.until(() => fixture.lockAt(leader).type === 'held');
  fixture.print(other);
  fixture.until(() => fixture.printClient(other).phase === 'done');
  expect(fixture.printClient(hasty).view).toMatchObject({ phase: 'lost', line: { number: 0 } });
  expect(fixture.violated).toBeNull();
});

test('[LK14] after one late answer, a renewal still begins the page', () => {
  const { program, at } = taking();
  at(9_000, answer(1, { ok: true, value: textOf(8, 0) }));
  at(9_100, answer(2, { ok: true, value: textOf(8, 1) }));
  expect(program.phase).toBe('printing');
});

/** Returns the token of the page, after its lock is free again. */
function printPage(fixture: PrinterFixture, person: number): number {
  fixture.print(person);
  fixture.until(() => fixture.printClient(person).phase === 'done');
  fixture.pass(100);
  return fixture.printClient(person).view.line.token;
}

test.each([
  { op: 'delete', key: printerLockKey },
  { op: 'put', key: printerLockKey, value: 'free 0' },
] as const)('[LK2] after $op by a person, the tokens still rise', (command) => {
  const fixture = new PrinterFixture({ guard: 'fencing', world: { pace: 'fast' }, ttl: 1_000 });
  expect([printPage(fixture, 0), printPage(fixture, 1)]).toEqual([1, 2]);
  fixture.inject({ type: 'request', client: 2, command });
  fixture.pass(100);
  expect(printPage(fixture, 2)).toBe(3);
  expect(fixture.printing.printServer.board.paper.refusedLines).toBe(0);
});

test('[LK2] after the highest token that a text can have, the lock goes on with 1', () => {
  const fixture = new PrinterFixture({ world: { pace: 'fast' }, ttl: 1_000 });
  const command = { op: 'put', key: printerLockKey, value: 'free 999999999998' } as const;
  fixture.inject({ type: 'request', client: 2, command });
  fixture.pass(100);
  expect([0, 1, 2].map((person) => printPage(fixture, person))).toEqual([999_999_999_999, 1, 2]);
});
