/** One transfer: two-phase commit with the decision in a log, and Spanner's commit wait (SH6 to SH11). */
import { decide, help, settle } from './helper.ts';
import {
  changeAccount,
  isFarAhead,
  readAccount,
  readClock,
  waitFor,
  type Ledger,
} from './ledger.ts';
import { all, look, say, send, type Routine } from './routine.ts';
import {
  balanceMax,
  bankOf,
  newestOf,
  openText,
  recordKey,
  type Account,
  type Decision,
  type Hold,
} from './texts.ts';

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

/** `aborted`: a helper was first. `unknown`: the decision has no answer; another outcome may follow. */
export type Outcome = 'paid' | 'aborted' | 'unknown' | Refusal;

/** The teller emits this before each step, and whenever something else in it changes. */
export interface Progress {
  readonly transfer: string;
  readonly step: TellerStep;
  /** Whether it waits until the hold of another transfer is gone. */
  readonly isBlocked: boolean;
  /** `null` before it is chosen. */
  readonly timestamp: number | null;
  readonly outcome: Outcome | null;
}

export function* teller(ledger: Ledger, payment: Payment): Routine<Progress> {
  const { timeOfDay, random } = yield* look();
  // A teller has no disk for a counter. Two ids are equal only with the same millisecond and the same 32 bits.
  const unique = [timeOfDay, random * 2 ** 32].map((n) => Math.floor(Math.abs(n)).toString(36));
  yield* new Teller(ledger, payment, `${payment.from}-${unique.join('')}`).run();
}

class Teller {
  readonly #ledger: Ledger;
  readonly #payment: Payment;
  /** The accounts with a confirmed hold, by number. */
  readonly #held = new Map<number, Account>();
  #progress: Progress;

  constructor(ledger: Ledger, payment: Payment, transfer: string) {
    this.#ledger = ledger;
    this.#payment = payment;
    this.#progress = { transfer, step: 'record', isBlocked: false, timestamp: null, outcome: null };
  }

  *run(): Routine<Progress> {
    const ledger = this.#ledger;
    yield* this.#say({ step: 'record' });
    if (ledger.hasRecord && !(yield* this.#openRecord())) {
      return yield* this.#say({ step: 'done', outcome: 'refused' });
    }
    const prepared = yield* this.#prepare();
    const isPrepared = typeof prepared === 'number';
    const wanted: Decision = isPrepared
      ? { state: 'commit', timestamp: prepared }
      : { state: 'abort' };

    yield* this.#say({ step: 'decide' });
    const unknown: Progress = { ...this.#progress, outcome: 'unknown' };
    const decision = ledger.hasRecord
      ? yield* decide(ledger, unknown.transfer, wanted, unknown)
      : wanted;
    if (!decision) return yield* this.#say({ step: 'done', outcome: 'unknown' });

    const failure = isPrepared ? 'aborted' : prepared;
    yield* this.#say({ step: 'settle', outcome: decision.state === 'commit' ? 'paid' : failure });
    const settling = [...this.#held].map(([number, held]) =>
      settle(ledger, number, held, decision),
    );
    if (settling.length > 0) yield* all(settling);
    yield* this.#say({ step: 'done' });
  }

  /** SH6. After a mismatch, a copy of this command has written the record. */
  *#openRecord(): Routine<never, boolean> {
    const key = recordKey(this.#ledger.number, this.#progress.transfer);
    const command = { op: 'cas', key, expected: null, value: openText } as const;
    const result = yield* send(bankOf(this.#payment.from), command);
    return result.ok || result.error === 'cas-mismatch';
  }

  /** SH7 to SH9. Returns the timestamp. All tellers take their holds in one order, so they cannot deadlock. */
  *#prepare(): Routine<Progress, number | Refusal> {
    const ledger = this.#ledger;
    const { from, to, amount } = this.#payment;
    const { transfer } = this.#progress;
    const atStart = yield* readClock(ledger);
    for (const number of [Math.min(from, to), Math.max(from, to)]) {
      yield* this.#say({ step: this.#held.size === 0 ? 'firstHold' : 'secondHold' });
      const hold = { transfer, amount: number === from ? -amount : amount };
      const held = yield* this.#hold(number, hold);
      if (typeof held === 'string') return held;
      this.#held.set(number, held);
    }
    const afterHolds = yield* readClock(ledger);
    const timestamp = ledger.rules.timestampFor({ atStart, afterHolds }, [...this.#held.values()]);
    if (isFarAhead(timestamp, afterHolds)) return 'refused';
    yield* this.#say({ step: 'wait', timestamp });
    if (ledger.hasCommitWait) yield* waitFor(ledger, 'mayCommit', timestamp);
    return timestamp;
  }

  *#hold(number: number, hold: Hold): Routine<Progress, Account | Refusal> {
    let seen = yield* readAccount(this.#ledger, number);
    while (seen && seen.hold?.transfer !== hold.transfer) {
      if (seen.hold) {
        yield* this.#say({ isBlocked: true });
        seen = yield* help(this.#ledger, number, seen);
        yield* this.#say({ isBlocked: false });
      } else if (newestOf(seen)[1] + hold.amount < 0) return 'tooLittle';
      else if (newestOf(seen)[1] + hold.amount > balanceMax) return 'refused';
      else seen = yield* changeAccount(this.#ledger, number, seen, { hold });
    }
    return seen ?? 'refused';
  }

  *#say(change: Partial<Progress>): Routine<Progress> {
    this.#progress = { ...this.#progress, ...change };
    yield* say(this.#progress);
  }
}
