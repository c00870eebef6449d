/** The lock's program across epochs, which the simulator does not have. */
import { expect, test } from 'vitest';
import {
  PrintPageProgram,
  type PrintPageProgramInput,
} from '#features/printer/program/page-program.ts';
import { encodeHeldLock } from '#features/printer/program/lock-encoding.ts';
import { lockRules } from '#features/printer/program/rules.ts';
import type { ProgramEvent } from '#protocols/shared/programs/program.ts';

const holder = '00000000.a';
const textOf = (beat: number, ttl = 10_000): string =>
  encodeHeldLock({ holder, token: 8, beat, ttl });
const mine = textOf(0);

/** A program whose take of `free 7` is in flight since 0. */
function taking(ttl = { short: 10_000, full: 40_000 }) {
  const program = new PrintPageProgram({ key: 'k', holder, ttl: () => ttl, rules: lockRules });
  const sent = (now: number, event: ProgramEvent<PrintPageProgramInput>) =>
    program
      .step(event, { now, timeOfDay: 0, random: 0 })
      .flatMap((effect) => (effect.type === 'send' ? effect.command : []));
  sent(0, { type: 'input', input: { type: 'observed', key: 'k', text: 'free 7' } });
  const take = sent(0, {
    type: 'input',
    input: { type: 'print', isLocked: true, waitsAtRandom: true },
  });
  expect(take).toEqual([{ op: 'cas', key: 'k', expected: 'free 7', value: mine }]);
  return { lock: program.lock, sent };
}

test('[LK7] an epoch carries a take whose answer was lost, and the lease counts from its sending', () => {
  const { lock, sent } = taking();
  expect(sent(900, { type: 'epoch', isEmpty: false })).toEqual([{ op: 'get', key: 'k' }]);
  sent(1_000, { type: 'answer', id: 2, result: { ok: true, value: mine } });
  expect(lock.leaseAt(1_000)).toEqual({ token: 8, from: 0, until: 8_000 });
});

test('[LK7] an empty epoch ends the lease at once', () => {
  const { lock, sent } = taking();
  sent(100, { type: 'answer', id: 1, result: { ok: true, value: mine } });
  expect(lock.leaseAt(100)).toEqual({ token: 8, from: 0, until: 8_000 });
  sent(200, { type: 'epoch', isEmpty: true });
  expect(lock.leaseAt(200)).toBeNull();
});

test('[LK7] a mismatch on a renewal ends the lease at once', () => {
  const { lock, sent } = taking();
  sent(100, { type: 'answer', id: 1, result: { ok: true, value: mine } });
  expect(sent(2_500, { type: 'timer', timer: 'lock' })).toMatchObject([{ value: textOf(1) }]);
  const result = { ok: false, error: 'cas-mismatch', value: '11111111.b 9 0 10000' } as const;
  sent(2_600, { type: 'answer', id: 2, result });
  expect(lock.leaseAt(2_600)).toBeNull();
});

/** The take is answered after 3 s, and the renewal at once. */
function slowlyRenewed(ttl = { short: 10_000, full: 40_000 }) {
  const { lock, sent } = taking(ttl);
  const renewal = sent(3_000, { type: 'answer', id: 1, result: { ok: true, value: mine } });
  expect(renewal).toMatchObject([{ value: textOf(1, 40_000) }]);
  sent(3_100, { type: 'answer', id: 2, result: { ok: true, value: textOf(1, 40_000) } });
  return { lock, sent };
}

test('[LK15] after a slow answer a holder asks for T, and never for less again', () => {
  const { lock, sent } = slowlyRenewed();
  expect(lock.leaseAt(3_100)?.until).toBe(35_000);
  expect(sent(5_500, { type: 'timer', timer: 'lock' })).toMatchObject([
    { value: textOf(2, 40_000) },
  ]);
});

test('[LK7, LK15] an epoch with a shorter T shortens the lease', () => {
  const ttl = { short: 10_000, full: 40_000 };
  const { lock, sent } = slowlyRenewed(ttl);
  ttl.full = 10_000;
  sent(4_000, { type: 'epoch', isEmpty: false });
  expect(lock.leaseAt(4_000)?.until).toBe(11_000);
});

test.each([
  { asked: 10_000, answeredAt: 100, patience: 10_000 },
  { asked: 40_000, answeredAt: 100, patience: 40_000 },
  { asked: 10_000, answeredAt: 3_000, patience: 40_000 },
  { asked: 99_999_999, answeredAt: 100, patience: 40_000 },
])(
  '[LK5, LK15] a waiter that reads a ttl of $asked after $answeredAt ms waits for $patience',
  ({ asked, answeredAt, patience }) => {
    const { lock, sent } = taking();
    const result = { ok: false, error: 'cas-mismatch', value: `11111111.b 8 0 ${asked}` } as const;
    sent(answeredAt, { type: 'answer', id: 1, result });
    expect(lock.patience).toBe(patience);
  },
);

test('a refused command is followed by a read after a pause, not by a flood of commands', () => {
  const { sent } = taking();
  const result = { ok: false, error: 'state-full', value: null } as const;
  expect(sent(100, { type: 'answer', id: 1, result })).toEqual([]);
  expect(sent(1_100, { type: 'timer', timer: 'lock' })).toEqual([{ op: 'get', key: 'k' }]);
});
