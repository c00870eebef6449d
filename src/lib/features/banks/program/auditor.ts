/** Two ways to read all accounts: a snapshot at one timestamp (Spanner §4.1.3), or each one's latest balance. */
import { resolveHold } from './transfer-resolution.ts';
import {
  isTimestampFarAhead,
  readAccount,
  readClockInterval,
  waitForTimestamp,
  type LedgerConfig,
} from './ledger.ts';
import { runConcurrently, emitOutput, sleep, type Coroutine } from './coroutine.ts';
import { newestVersionOf, type Account } from './account-encoding.ts';

export interface AuditResult {
  readonly timestamp: number;
  /** The balances at `timestamp`, by account; `null` for a damaged account. */
  readonly balances: readonly (number | null)[];
}

export const accountNumbersOf = ({ accounts }: LedgerConfig): number[] =>
  Array.from({ length: accounts }, (_, i) => i);

/** Picks an audit's timestamp (SH16), and waits until no new transfer can get one at or below it (SH8). */
export function* chooseAuditTimestamp(ledger: LedgerConfig): Coroutine<never, number> {
  const timestamp = (yield* readClockInterval(ledger)).latest;
  yield* waitForTimestamp(ledger, 'mayAudit', timestamp);
  return timestamp;
}

/** Reads all balances at one timestamp, without setting any hold (SH16). */
export function* auditorCoroutine(ledger: LedgerConfig): Coroutine<AuditResult> {
  for (;;) {
    const timestamp = yield* chooseAuditTimestamp(ledger);
    const found = yield* runConcurrently(
      accountNumbersOf(ledger).map((number) => balanceAt(ledger, number, timestamp)),
    );
    const balances = found.filter((balance) => balance !== 'forgotten');
    if (balances.length === found.length) return yield* emitOutput({ timestamp, balances });
  }
}

/** Reads an account's balance at `timestamp` (SH17). Returns `forgotten` if no version that old is kept. */
export function* balanceAt(
  ledger: LedgerConfig,
  number: number,
  timestamp: number,
): Coroutine<never, number | null | 'forgotten'> {
  let current = yield* readAccount(number);
  if (current && ledger.rules.isUncertain(current, timestamp))
    current = yield* resolveHold(ledger, number, current);
  if (!current) return null;
  const version = current.versions.findLast(([at]) => at <= timestamp);
  if (version) return version[1];
  const clock = yield* readClockInterval(ledger);
  return current.versions.every(([at]) => isTimestampFarAhead(at, clock)) ? null : 'forgotten';
}

/** Reads the latest balance; `null` if damaged. Each read is linearizable, but several reads are not a snapshot. */
export function* newestBalance(number: number): Coroutine<never, number | null> {
  const account = yield* readAccount(number);
  return account && newestVersionOf(account)[1];
}

/** What a screen shows of an account. `balance` is `null` if it is damaged; `hold`: what a commit would add to it. */
export interface AccountStatus {
  readonly balance: number | null;
  readonly hold: number | null;
}

const statusOf = (account: Account | null): AccountStatus => ({
  balance: account && newestVersionOf(account)[1],
  hold: account?.hold?.amount ?? null,
});

/** The polling interval for the accounts and transfer records that the UI shows. */
export const watchPauseTicks = 1_000;

/** Polls one account and emits its status. It never resolves a hold. */
export function* watchAccount(number: number): Coroutine<AccountStatus> {
  for (;;) {
    yield* emitOutput(statusOf(yield* readAccount(number)));
    yield* sleep(watchPauseTicks);
  }
}
