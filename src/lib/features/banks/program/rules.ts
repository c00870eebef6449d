/** The rules on which the safety of transfers and audits rests. Corbett et al., *Spanner*, 2012, §3 and §4.1. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { profiles, type Timing } from '#protocols/shared/contract/timing.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import {
  newestVersionOf,
  encodedOpenRecord,
  encodeTransferRecord,
  type Account,
  type TransferDecision,
  type TransferRecord,
} from './account-encoding.ts';

/** A reading of a clock, in whole ms. The clock promises that the room's time lies inside (SH14). */
export interface ClockInterval {
  readonly earliest: number;
  readonly latest: number;
}

export interface BankRules {
  /** Picks the commit timestamp (SH8). `readings`: the teller's clock at its start, and after both holds. */
  timestampFor(
    readings: { readonly atStart: ClockInterval; readonly afterHolds: ClockInterval },
    held: readonly Account[],
  ): number;
  /** Commit wait: whether the teller may now commit at `timestamp` (SH9). */
  mayCommit(clock: ClockInterval, timestamp: number): boolean;
  /** SH10. The one command that decides a transfer. */
  decisionCommand(key: string, wanted: TransferDecision): ProgramCommand;
  /** The final decision, given the record after `decisionCommand`; `null` if there is none (SH4, SH10). */
  standingDecision(found: TransferRecord | null, wanted: TransferDecision): TransferDecision | null;
  /** How long a helper waits before it aborts an open transfer (SH12). Safety does not depend on this. */
  patience(epsilonMs: number): Ticks;
  /** SH16. Whether an audit at `timestamp` may begin to read. */
  mayAudit(clock: ClockInterval, timestamp: number): boolean;
  /** SH17. Whether the hold on `account` may still become a version at or below `timestamp`. */
  isUncertain(account: Account, timestamp: number): boolean;
}

/** The time allowed for a teller. At the Wi-Fi pace, it covers the teller's commands and a change of leader. */
const tellerTicks = 10_000;

export const bankRules: BankRules = {
  timestampFor: ({ afterHolds }, held) =>
    Math.max(afterHolds.latest, ...held.map((account) => newestVersionOf(account)[0] + 1)),
  mayCommit: ({ earliest }, timestamp) => earliest > timestamp,
  decisionCommand: (key, wanted) => ({
    op: 'cas',
    key,
    expected: encodedOpenRecord,
    value: encodeTransferRecord(wanted),
  }),
  standingDecision: (found) => (found?.state === 'open' ? null : found),
  patience: (epsilonMs) => 2 * epsilonMs + tellerTicks,
  mayAudit: ({ earliest }, timestamp) => earliest > timestamp,
  isUncertain: (account, timestamp) =>
    account.hold !== null && newestVersionOf(account)[0] < timestamp,
};

/** SH12: at a slower pace than Wi-Fi, helpers wait longer by the same factor as clients do. */
export function bankRulesAt({ clientRetryTicks }: Timing): BankRules {
  const slowdown = Math.max(1, clientRetryTicks / profiles.wifi.clientRetryTicks);
  return { ...bankRules, patience: (epsilonMs) => 2 * epsilonMs + slowdown * tellerTicks };
}
