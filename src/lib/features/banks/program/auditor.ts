/** Two ways to read all accounts: at one timestamp (Spanner §4.1.3), and each whenever its turn comes. */
import { help } from './helper.ts';
import { isFarAhead, readAccount, readClock, waitFor, type Ledger } from './ledger.ts';
import { all, say, sleep, type Routine } from './routine.ts';
import type { Account } from './texts.ts';

export interface Audit {
  readonly timestamp: number;
  /** By account; `null` for one that is damaged. */
  readonly balances: readonly (number | null)[];
}

const numbersOf = ({ accounts }: Ledger): number[] => Array.from({ length: accounts }, (_, i) => i);

/** SH16. It sets no hold. A hold that comes after its read gets a timestamp above its own (SH8). */
export function* auditor(ledger: Ledger): Routine<Audit> {
  for (;;) {
    const timestamp = (yield* readClock(ledger)).latest;
    yield* waitFor(ledger, 'mayAudit', timestamp);
    const found = yield* all(
      numbersOf(ledger).map((number) => balanceAt(ledger, number, timestamp)),
    );
    const balances = found.filter((balance) => balance !== 'forgotten');
    if (balances.length === found.length) return yield* say({ timestamp, balances });
  }
}

/** SH17. `forgotten`: the account has no version as old as `timestamp`. */
function* balanceAt(
  ledger: Ledger,
  number: number,
  timestamp: number,
): Routine<never, number | null | 'forgotten'> {
  let seen = yield* readAccount(ledger, number);
  if (seen && ledger.rules.isUncertain(seen, timestamp)) seen = yield* help(ledger, number, seen);
  if (!seen) return null;
  const version = seen.versions.findLast(([at]) => at <= timestamp);
  if (version) return version[1];
  const clock = yield* readClock(ledger);
  return seen.versions.every(([at]) => isFarAhead(at, clock)) ? null : 'forgotten';
}

/** `account` is `null` if it is damaged. */
export interface AccountReading {
  readonly number: number;
  readonly account: Account | null;
}

/** Reads each account again and again, at most 25 in a second. Each read is linearizable, but their sum means nothing. */
export function* surveyor(ledger: Ledger): Routine<AccountReading> {
  const roundTicks = Math.max(600, 40 * ledger.accounts);
  function* watch(number: number): Routine<AccountReading> {
    yield* sleep(Math.ceil((roundTicks * number) / ledger.accounts));
    for (;;) {
      yield* say({ number, account: yield* readAccount(ledger, number) });
      yield* sleep(roundTicks);
    }
  }
  yield* all(numbersOf(ledger).map(watch));
}
