/** What a lesson tells a player's bank client, and what that client reports. A report has only numbers. */
import * as v from 'valibot';
import { balanceMax, type BankIndex } from '#features/banks/program/account-encoding.ts';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';

/** A lesson has two accounts in each bank. */
export const lessonAccounts = 4;
export const hillBankReplicas = 3;

/** `to` and `after` are accounts. */
export type BankClientCommand =
  /** With `after`, the teller begins as soon as the bank shows that this account has paid. */
  | { readonly type: 'pay'; readonly to: number; readonly after?: number }
  /** The teller ends when it has both holds. */
  | { readonly type: 'payAndWalkAway'; readonly to: number }
  /** `read`: the newest balances of these banks. `audit`: those at the timestamp that this client's first audit chose. */
  | { readonly type: 'read' | 'audit'; readonly banks: readonly BankIndex[] }
  /** `skew`: the offset in ε. */
  | { readonly type: 'setClock'; readonly skew: number };

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const money = integer(-balanceMax, balanceMax);

/** In ms of the room's time: more than a day. */
export const reportedTimeMsMax = 100_000_000;
const time = integer(0, reportedTimeMsMax);

const reportedTransferSchema = v.strictObject({
  to: integer(0, lessonAccounts - 1),
  /** `blocked`: it waits until the hold of another transfer is gone. `left`: its teller has ended without an outcome. */
  state: v.picklist(['running', 'blocked', 'paid', 'aborted', 'left']),
  beganAt: time,
  /** Until the outcome; before that, the whole seconds so far. */
  tookMs: time,
  /** By the teller's own clock; `null` before it is chosen. */
  timestamp: v.nullable(time),
});
export type ReportedTransfer = Frozen<v.InferOutput<typeof reportedTransferSchema>>;

export const bankClientReportSchema = v.strictObject({
  /** Of its own account, as it has last read them. `balance` is `null` if the account is damaged. */
  balance: v.nullable(money),
  hold: v.nullable(money),
  /** The offset of its clock, in ms. */
  offsetMs: integer(-60_000, 60_000),
  transfer: v.nullable(reportedTransferSchema),
  /** What the record of that transfer says; `null` without one. */
  record: v.nullable(v.picklist(['open', 'commit', 'abort'])),
  /** By account; `null` for one that it has not read, or that is damaged. */
  counted: v.pipe(v.array(v.nullable(money)), v.maxLength(lessonAccounts)),
});
export type BankClientReport = Frozen<v.InferOutput<typeof bankClientReportSchema>>;
