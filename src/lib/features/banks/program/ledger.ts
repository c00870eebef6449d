/** What tellers, helpers and auditors share: the settings of one set of accounts, its clock, and its reads and writes. */
import { look, send, sleep, type Routine } from './routine.ts';
import type { BankRules, Interval } from './rules.ts';
import { accountKey, accountOf, accountText, bankOf, type Account } from './texts.ts';

export interface Ledger {
  /** Part of every key. */
  readonly number: number;
  /** How many accounts there are; at least 2. */
  readonly accounts: number;
  /** Half the width of this device's interval, in ms. It may grow while a program runs (SH15). */
  readonly epsilonMs: number;
  /** Without a record, the teller alone decides (SH13). */
  readonly hasRecord: boolean;
  readonly hasCommitWait: boolean;
  readonly rules: BankRules;
}

/** A person may set the clock during a wait, so it is read at least this often. */
const clockTicksMax = 1_000;

export function* readClock({ epsilonMs }: Ledger): Routine<never, Interval> {
  const { timeOfDay } = yield* look();
  return { earliest: Math.floor(timeOfDay - epsilonMs), latest: Math.ceil(timeOfDay + epsilonMs) };
}

/** No clock of the game is so wrong. */
const leadMsMax = 120_000;

/** Whether only a forged text can have led to `timestamp`. Nobody waits for such a time. */
export const isFarAhead = (timestamp: number, { latest }: Interval): boolean =>
  timestamp > latest + leadMsMax;

/** Waits until `rule` holds for the clock and `timestamp`. */
export function* waitFor(
  ledger: Ledger,
  rule: 'mayCommit' | 'mayAudit',
  timestamp: number,
): Routine<never> {
  for (;;) {
    const clock = yield* readClock(ledger);
    if (ledger.rules[rule](clock, timestamp)) return;
    yield* sleep(Math.max(1, Math.min(clockTicksMax, timestamp - clock.earliest + 1)));
  }
}

/** `null`: its text is damaged. */
export function* readAccount(ledger: Ledger, number: number): Routine<never, Account | null> {
  const key = accountKey(ledger.number, number);
  return accountOf((yield* send(bankOf(number), { op: 'get', key })).value);
}

/**
 * Tries to change an account that was `seen`. Returns what is there afterwards, whoever wrote it (SH4); `null` if that
 * is damaged, if a number would pass its limit, or if the bank is full.
 */
export function* changeAccount(
  ledger: Ledger,
  number: number,
  seen: Account,
  change: Partial<Pick<Account, 'hold' | 'versions'>>,
): Routine<never, Account | null> {
  const value = accountText({ ...seen, ...change, revision: seen.revision + 1 }) as string;
  // The shard router would drop this text, and no answer would come.
  if (!accountOf(value)) return null;
  const result = yield* send(bankOf(number), {
    op: 'cas',
    key: accountKey(ledger.number, number),
    expected: accountText(seen),
    value,
  });
  return result.ok || result.error === 'cas-mismatch' ? accountOf(result.value) : null;
}
