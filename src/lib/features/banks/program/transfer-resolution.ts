/** Lets any client decide and settle any transfer. Modelled on CockroachDB's write intents and transaction records. */
import { changeAccount, readAccount, type LedgerConfig } from './ledger.ts';
import { readCurrentMoment, sendToBank, sleep, type Coroutine } from './coroutine.ts';
import {
  bankOf,
  newestVersionOf,
  payerOf,
  transferRecordKey,
  decodeTransferRecord,
  accountVersionsMax,
  type Account,
  type TransferDecision,
  type TransferRecord,
  type BalanceVersion,
} from './account-encoding.ts';

/** The pause between two reads of an undecided transfer. */
const pollTicks = 400;

/** Reads a transfer's record from the payer's bank. Returns `null` if it is absent or damaged. */
export function* readRecord(transfer: string): Coroutine<never, TransferRecord | null> {
  const command = { op: 'get', key: transferRecordKey(transfer) } as const;
  return decodeTransferRecord((yield* sendToBank(bankOf(payerOf(transfer)), command)).value);
}

/**
 * Tries to decide a transfer (SH10). Returns the final decision, which another program may have made first; `null` if
 * the record is damaged.
 * @param ifLate the output to emit if the answer is late
 */
export function* decideTransfer<Output = never>(
  { rules }: LedgerConfig,
  transfer: string,
  wanted: TransferDecision,
  ifLate?: Output,
): Coroutine<Output, TransferDecision | null> {
  const command = rules.decisionCommand(transferRecordKey(transfer), wanted);
  const { value } = yield* sendToBank(bankOf(payerOf(transfer)), command, ifLate);
  return rules.standingDecision(decodeTransferRecord(value), wanted);
}

/** Applies `decision` and removes the hold (SH11). Returns the account without it; `null` if its data is damaged. */
export function* settleHold(
  number: number,
  held: Account,
  decision: TransferDecision,
): Coroutine<never, Account | null> {
  let current: Account | null = held;
  while (current?.hold && current.hold.transfer === held.hold?.transfer) {
    const balance: number = newestVersionOf(current)[1] + current.hold.amount;
    const added: BalanceVersion[] =
      decision.state === 'commit' ? [[decision.timestamp, balance]] : [];
    const versions: BalanceVersion[] = [...current.versions, ...added].slice(-accountVersionsMax);
    current = yield* changeAccount(number, current, { hold: null, versions });
  }
  return current;
}

/** Waits until another transfer's hold is gone, settling it if possible (SH12). Returns like {@link settleHold}. */
export function* resolveHold(
  ledger: LedgerConfig,
  number: number,
  held: Account,
): Coroutine<never, Account | null> {
  if (!held.hold) return held;
  const { transfer } = held.hold;
  if (ledger.hasRecord)
    return yield* settleHold(number, held, yield* awaitDecision(ledger, transfer));
  // Without a transfer record, only the hold's own teller can release it, so this may wait for ever (SH13).
  for (;;) {
    yield* sleep(pollTicks);
    const current = yield* readAccount(number);
    if (current?.hold?.transfer !== transfer) return current;
  }
}

/**
 * Waits for the decision of a transfer that has a hold, and after a while tries to abort it. A teller writes its record
 * first (SH6), and commits only an open one. So a hold without a sound record is forged, and counts as aborted.
 */
function* awaitDecision(
  ledger: LedgerConfig,
  transfer: string,
): Coroutine<never, TransferDecision> {
  const abort = { state: 'abort' } as const;
  if (payerOf(transfer) >= ledger.accounts) return abort;
  const patientUntil = (yield* readCurrentMoment()).now + ledger.rules.patience(ledger.epsilonMs);
  for (;;) {
    const record = (yield* readRecord(transfer)) ?? abort;
    if (record.state !== 'open') return record;
    const decision =
      (yield* readCurrentMoment()).now >= patientUntil &&
      (yield* decideTransfer(ledger, transfer, abort));
    if (decision) return decision;
    yield* sleep(pollTicks);
  }
}
