/** Two ways to read all accounts: at one timestamp (Spanner §4.1.3), and each whenever its turn comes. */
import { resolveHold } from './transfer-resolution.ts';
import {
  isTimestampFarAhead,
  readAccount,
  readClockInterval,
  waitForTimestamp,
  type LedgerConfig,
} from './ledger.ts';
import { runConcurrently, emitOutput, sleep, type Coroutine } from './coroutine.ts';
import type { Account } from './account-encoding.ts';

export interface AuditResult {
  readonly timestamp: number;
  /** By account; `null` for one that is damaged. */
  readonly balances: readonly (number | null)[];
}

const numbersOf = ({ accounts }: LedgerConfig): number[] =>
  Array.from({ length: accounts }, (_, i) => i);

/** SH16. It sets no hold. A hold that comes after its read gets a timestamp above its own (SH8). */
export function* auditorCoroutine(ledger: LedgerConfig): Coroutine<AuditResult> {
  for (;;) {
    const timestamp = (yield* readClockInterval(ledger)).latest;
    yield* waitForTimestamp(ledger, 'mayAudit', timestamp);
    const found = yield* runConcurrently(
      numbersOf(ledger).map((number) => balanceAt(ledger, number, timestamp)),
    );
    const balances = found.filter((balance) => balance !== 'forgotten');
    if (balances.length === found.length) return yield* emitOutput({ timestamp, balances });
  }
}

/** SH17. `forgotten`: the account has no version as old as `timestamp`. */
function* balanceAt(
  ledger: LedgerConfig,
  number: number,
  timestamp: number,
): Coroutine<never, number | null | 'forgotten'> {
  let current = yield* readAccount(ledger, number);
  if (current && ledger.rules.isUncertain(current, timestamp))
    current = yield* resolveHold(ledger, number, current);
  if (!current) return null;
  const version = current.versions.findLast(([at]) => at <= timestamp);
  if (version) return version[1];
  const clock = yield* readClockInterval(ledger);
  return current.versions.every(([at]) => isTimestampFarAhead(at, clock)) ? null : 'forgotten';
}

/** `account` is `null` if it is damaged. */
export interface AccountReading {
  readonly number: number;
  readonly account: Account | null;
}

/** Reads each account again and again, at most 25 in a second. Each read is linearizable, but their sum means nothing. */
export function* accountPollerCoroutine(ledger: LedgerConfig): Coroutine<AccountReading> {
  const roundTicks = Math.max(600, 40 * ledger.accounts);
  function* watch(number: number): Coroutine<AccountReading> {
    yield* sleep(Math.ceil((roundTicks * number) / ledger.accounts));
    for (;;) {
      yield* emitOutput({ number, account: yield* readAccount(ledger, number) });
      yield* sleep(roundTicks);
    }
  }
  yield* runConcurrently(numbersOf(ledger).map(watch));
}
