/** The commands that a lesson gives a player's bank client, and the client's reports, which hold only numbers. */
import * as v from 'valibot';
import { balanceMax, type BankIndex } from '#features/banks/program/account-encoding.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';

/** A lesson has two accounts in each bank. */
export const lessonAccounts = 4;
export const hillBankReplicas = 3;

/** A command from the lesson to a player's bank client. `to` and `after` are account numbers. */
export type BankClientCommand =
  /** Pays `to`. If `after` is set, the transfer starts once the bank shows that account `after` has paid. */
  | { readonly type: 'pay'; readonly to: number; readonly after?: number }
  /** Starts a transfer, and abandons it once the teller holds both accounts. */
  | { readonly type: 'payAndWalkAway'; readonly to: number }
  /** `read`: the newest balances of these banks. `audit`: those at the timestamp that this client's first audit chose. */
  | { readonly type: 'read' | 'audit'; readonly banks: readonly BankIndex[] }
  /** Sets the clock's offset to `skew` times ε, the clock's uncertainty bound. */
  | { readonly type: 'setClock'; readonly skew: number };

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const money = integer(-balanceMax, balanceMax);

/** The largest time in a report, in ms of the room's time: more than a day. */
export const reportedTimeMsMax = 100_000_000;
const time = integer(0, reportedTimeMsMax);

const reportedTransferSchema = v.strictObject({
  to: integer(0, lessonAccounts - 1),
  /** `blocked`: the transfer waits for another transfer's hold. `left`: its teller has ended without an outcome. */
  state: v.picklist(['running', 'blocked', 'paid', 'aborted', 'left']),
  beganAt: time,
  /** The time from start to outcome. While the transfer runs: the time so far, rounded down to whole seconds. */
  tookMs: time,
  /** The commit timestamp, by the teller's own clock; `null` until it is chosen. */
  timestamp: v.nullable(time),
});
export type ReportedTransfer = DeepReadonly<v.InferOutput<typeof reportedTransferSchema>>;

export const bankClientReportSchema = v.strictObject({
  /** The balance and hold of the client's own account, as last read. `balance` is `null` if it is damaged. */
  balance: v.nullable(money),
  hold: v.nullable(money),
  /** The offset of this player's clock, in ms. */
  offsetMs: integer(-60_000, 60_000),
  transfer: v.nullable(reportedTransferSchema),
  /** The state in the record of `transfer`; `null` if there is no record. */
  record: v.nullable(v.picklist(['open', 'commit', 'abort'])),
  /** The balances found by `read` or `audit`, by account; `null` for an unread or damaged account. */
  counted: v.pipe(v.array(v.nullable(money)), v.maxLength(lessonAccounts)),
});
export type BankClientReport = DeepReadonly<v.InferOutput<typeof bankClientReportSchema>>;
