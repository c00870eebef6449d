/** One transfer: two-phase commit with the decision in a log, and Spanner's commit wait (SH6 to SH11). */
import { decideTransfer, resolveHold, settleHold } from './transfer-resolution.ts';
import {
  changeAccount,
  isTimestampFarAhead,
  readAccount,
  readClockInterval,
  waitForTimestamp,
  type LedgerConfig,
} from './ledger.ts';
import {
  runConcurrently,
  readCurrentMoment,
  emitOutput,
  sendToBank,
  type Coroutine,
} from './coroutine.ts';
import {
  balanceMax,
  bankOf,
  newestVersionOf,
  encodedOpenRecord,
  transferRecordKey,
  type Account,
  type TransferDecision,
  type AccountHold,
} from './account-encoding.ts';

/** `from` and `to` are two different accounts, and `amount` is a whole number above 0. */
export interface Payment {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

export type TellerStep =
  | 'record'
  | 'firstHold'
  | 'secondHold'
  | 'wait'
  | 'decide'
  | 'settle'
  | 'done';

/** Why a teller itself aborts. `refused`: an account is damaged or at its limit, or a bank is full. */
type Refusal = 'tooLittle' | 'refused';

/** How a transfer ended. `aborted`: by another program. `unknown`: unconfirmed, so another outcome may follow. */
export type TransferOutcome = 'paid' | 'aborted' | 'unknown' | Refusal;

/** A transfer's state. The teller emits it before each step, and whenever another field changes. */
export interface TransferProgress {
  readonly transfer: string;
  readonly step: TellerStep;
  /** Whether this transfer is waiting for another transfer to release its hold. */
  readonly isBlocked: boolean;
  /** The commit timestamp; `null` until it is chosen. */
  readonly timestamp: number | null;
  readonly outcome: TransferOutcome | null;
}

export function* tellerCoroutine(
  ledger: LedgerConfig,
  payment: Payment,
): Coroutine<TransferProgress> {
  const { timeOfDay, random } = yield* readCurrentMoment();
  // The id is the time plus 32 random bits, because a teller has no disk on which to keep a counter.
  const unique = [timeOfDay, random * 2 ** 32].map((n) => Math.floor(Math.abs(n)).toString(36));
  yield* new Teller(ledger, payment, `${payment.from}-${unique.join('')}`).run();
}

class Teller {
  readonly #ledger: LedgerConfig;
  readonly #payment: Payment;
  /** The accounts with a confirmed hold, by number. */
  readonly #held = new Map<number, Account>();
  #progress: TransferProgress;

  constructor(ledger: LedgerConfig, payment: Payment, transfer: string) {
    this.#ledger = ledger;
    this.#payment = payment;
    this.#progress = { transfer, step: 'record', isBlocked: false, timestamp: null, outcome: null };
  }

  *run(): Coroutine<TransferProgress> {
    const ledger = this.#ledger;
    yield* this.#emit({ step: 'record' });
    if (ledger.hasRecord && !(yield* this.#openRecord())) {
      return yield* this.#emit({ step: 'done', outcome: 'refused' });
    }
    const prepared = yield* this.#prepare();
    const isPrepared = typeof prepared === 'number';
    const wanted: TransferDecision = isPrepared
      ? { state: 'commit', timestamp: prepared }
      : { state: 'abort' };

    yield* this.#emit({ step: 'decide' });
    const unknown: TransferProgress = { ...this.#progress, outcome: 'unknown' };
    const decision = ledger.hasRecord
      ? yield* decideTransfer(ledger, unknown.transfer, wanted, unknown)
      : wanted;
    if (!decision) return yield* this.#emit({ step: 'done', outcome: 'unknown' });

    const failure = isPrepared ? 'aborted' : prepared;
    yield* this.#emit({ step: 'settle', outcome: decision.state === 'commit' ? 'paid' : failure });
    const settling = [...this.#held].map(([number, held]) => settleHold(number, held, decision));
    if (settling.length > 0) yield* runConcurrently(settling);
    yield* this.#emit({ step: 'done' });
  }

  /** Creates the transfer's record (SH6). A mismatch is a success too: a duplicate of this command created it. */
  *#openRecord(): Coroutine<never, boolean> {
    const key = transferRecordKey(this.#progress.transfer);
    const command = { op: 'cas', key, expected: null, value: encodedOpenRecord } as const;
    const result = yield* sendToBank(bankOf(this.#payment.from), command);
    return result.ok || result.error === 'cas-mismatch';
  }

  /**
   * The prepare phase: holds both accounts, picks the timestamp, does the commit wait, and returns the timestamp (SH7
   * to SH9). All tellers take holds in the same order, so they cannot deadlock.
   */
  *#prepare(): Coroutine<TransferProgress, number | Refusal> {
    const ledger = this.#ledger;
    const { from, to, amount } = this.#payment;
    const { transfer } = this.#progress;
    const atStart = yield* readClockInterval(ledger);
    for (const number of [Math.min(from, to), Math.max(from, to)]) {
      yield* this.#emit({ step: this.#held.size === 0 ? 'firstHold' : 'secondHold' });
      const hold = { transfer, amount: number === from ? -amount : amount };
      const held = yield* this.#hold(number, hold);
      if (typeof held === 'string') return held;
      this.#held.set(number, held);
    }
    const afterHolds = yield* readClockInterval(ledger);
    const timestamp = ledger.rules.timestampFor({ atStart, afterHolds }, [...this.#held.values()]);
    if (isTimestampFarAhead(timestamp, afterHolds)) return 'refused';
    yield* this.#emit({ step: 'wait', timestamp });
    if (ledger.hasCommitWait) yield* waitForTimestamp(ledger, 'mayCommit', timestamp);
    return timestamp;
  }

  *#hold(number: number, hold: AccountHold): Coroutine<TransferProgress, Account | Refusal> {
    let current = yield* readAccount(number);
    while (current && current.hold?.transfer !== hold.transfer) {
      if (current.hold) {
        yield* this.#emit({ isBlocked: true });
        current = yield* resolveHold(this.#ledger, number, current);
        yield* this.#emit({ isBlocked: false });
      } else if (newestVersionOf(current)[1] + hold.amount < 0) return 'tooLittle';
      else if (newestVersionOf(current)[1] + hold.amount > balanceMax) return 'refused';
      else current = yield* changeAccount(number, current, { hold });
    }
    return current ?? 'refused';
  }

  *#emit(change: Partial<TransferProgress>): Coroutine<TransferProgress> {
    this.#progress = { ...this.#progress, ...change };
    yield* emitOutput(this.#progress);
  }
}
