/** What tellers, helpers and auditors share: the settings of one set of accounts, its clock, and its reads and writes. */
import { readCurrentMoment, sendToBank, sleep, type Coroutine } from './coroutine.ts';
import type { BankRules, ClockInterval } from './rules.ts';
import {
  accountKey,
  decodeAccount,
  encodeAccount,
  bankOf,
  type Account,
} from './account-encoding.ts';

/** The banks' settings, which are the same on all devices and fixed for the lifetime of the accounts. */
export interface BankSwitches {
  /** The clock uncertainty ε in ms: half a clock interval. It may grow on a device while a program runs (SH15). */
  readonly epsilonMs: number;
  /** Whether the decision is stored in a replicated record. If not, the teller alone decides (SH13). */
  readonly hasRecord: boolean;
  readonly hasCommitWait: boolean;
}

export const defaultBankSwitches: BankSwitches = {
  epsilonMs: 100,
  hasRecord: true,
  hasCommitWait: true,
};

export interface LedgerConfig extends BankSwitches {
  /** How many accounts there are; at least 2. */
  readonly accounts: number;
  readonly rules: BankRules;
}

/** The longest sleep between two clock readings during a wait, because the user may change the clock meanwhile. */
const clockTicksMax = 1_000;

export function* readClockInterval({ epsilonMs }: LedgerConfig): Coroutine<never, ClockInterval> {
  const { timeOfDay } = yield* readCurrentMoment();
  return { earliest: Math.floor(timeOfDay - epsilonMs), latest: Math.ceil(timeOfDay + epsilonMs) };
}

/** The most that a real timestamp can be ahead of a clock, in ms. No clock here has a larger error. */
const leadMsMax = 120_000;

/** Whether `timestamp` is so far in the future that it must come from forged data. No program waits for it. */
export const isTimestampFarAhead = (timestamp: number, { latest }: ClockInterval): boolean =>
  timestamp > latest + leadMsMax;

/** Waits until `rule` holds for the clock and `timestamp`. */
export function* waitForTimestamp(
  ledger: LedgerConfig,
  rule: 'mayCommit' | 'mayAudit',
  timestamp: number,
): Coroutine<never> {
  for (;;) {
    const clock = yield* readClockInterval(ledger);
    if (ledger.rules[rule](clock, timestamp)) return;
    yield* sleep(Math.max(1, Math.min(clockTicksMax, timestamp - clock.earliest + 1)));
  }
}

/** Reads an account from its bank. Returns `null` if the stored text is damaged. */
export function* readAccount(number: number): Coroutine<never, Account | null> {
  const key = accountKey(number);
  return decodeAccount((yield* sendToBank(bankOf(number), { op: 'get', key })).value);
}

/**
 * Updates an account by compare-and-swap against `current`. Returns its resulting state, whoever wrote it (SH4).
 * Returns `null` if that state is damaged, if a number would exceed its limit, or if the bank is full.
 */
export function* changeAccount(
  number: number,
  current: Account,
  change: Partial<Pick<Account, 'hold' | 'versions'>>,
): Coroutine<never, Account | null> {
  const value = encodeAccount({ ...current, ...change, revision: current.revision + 1 }) as string;
  // Do not write a value that cannot be decoded. Hill Bank would also drop it without an answer (SH2).
  if (!decodeAccount(value)) return null;
  const result = yield* sendToBank(bankOf(number), {
    op: 'cas',
    key: accountKey(number),
    expected: encodeAccount(current),
    value,
  });
  return result.ok || result.error === 'cas-mismatch' ? decodeAccount(result.value) : null;
}
