/** Deciding and settling, which anybody may do for any transfer. After CockroachDB's intents and transaction record. */
import { changeAccount, readAccount, type Ledger } from './ledger.ts';
import { look, send, sleep, type Routine } from './routine.ts';
import {
  bankOf,
  newestOf,
  payerOf,
  recordKey,
  recordOf,
  versionsKept,
  type Account,
  type Decision,
  type Version,
} from './texts.ts';

/** The pause between two reads of an undecided transfer. */
const lookTicks = 400;

/**
 * SH10. Returns the decision that stands, which may be another's; `null` if the record is damaged.
 *
 * @param ifLate an output for the case that the answer takes long
 */
export function* decide<Output = never>(
  { number, rules }: Ledger,
  transfer: string,
  wanted: Decision,
  ifLate?: Output,
): Routine<Output, Decision | null> {
  const command = rules.decisionCommand(recordKey(number, transfer), wanted);
  const { value } = yield* send(bankOf(payerOf(transfer)), command, ifLate);
  return rules.standingDecision(recordOf(value), wanted);
}

/** SH11. Removes the hold that `held` has. Returns the account at some time after that; `null` if it is damaged. */
export function* settle(
  ledger: Ledger,
  number: number,
  held: Account,
  decision: Decision,
): Routine<never, Account | null> {
  let seen: Account | null = held;
  while (seen?.hold && seen.hold.transfer === held.hold?.transfer) {
    const balance: number = newestOf(seen)[1] + seen.hold.amount;
    const added: Version[] = decision.state === 'commit' ? [[decision.timestamp, balance]] : [];
    const versions: Version[] = [...seen.versions, ...added].slice(-versionsKept);
    seen = yield* changeAccount(ledger, number, seen, { hold: null, versions });
  }
  return seen;
}

/** SH12. Returns like {@link settle}, once the hold is gone. */
export function* help(
  ledger: Ledger,
  number: number,
  held: Account,
): Routine<never, Account | null> {
  if (!held.hold) return held;
  const { transfer } = held.hold;
  if (ledger.hasRecord) return yield* settle(ledger, number, held, yield* learn(ledger, transfer));
  // SH13: only its teller can remove this hold, so it may stay for ever.
  for (;;) {
    yield* sleep(lookTicks);
    const seen = yield* readAccount(ledger, number);
    if (seen?.hold?.transfer !== transfer) return seen;
  }
}

/**
 * Waits for the decision of a transfer that has a hold, and after a while tries to abort it. A teller writes its record
 * first (SH6), and commits only an open one. So a hold without a sound record is forged, and counts as aborted.
 */
function* learn(ledger: Ledger, transfer: string): Routine<never, Decision> {
  const abort = { state: 'abort' } as const;
  const payer = payerOf(transfer);
  if (payer >= ledger.accounts) return abort;
  const key = recordKey(ledger.number, transfer);
  const patientUntil = (yield* look()).now + ledger.rules.patience(ledger.epsilonMs);
  for (;;) {
    const record = recordOf((yield* send(bankOf(payer), { op: 'get', key })).value) ?? abort;
    if (record.state !== 'open') return record;
    const decision =
      (yield* look()).now >= patientUntil && (yield* decide(ledger, transfer, abort));
    if (decision) return decision;
    yield* sleep(lookTicks);
  }
}
