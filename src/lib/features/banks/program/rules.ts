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

/** A clock reading with its uncertainty, in whole ms. A correct clock's interval contains the room's time (SH14). */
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
  /** Builds the single command that commits or aborts a transfer, by updating its record at `key` (SH10). */
  decisionCommand(key: string, wanted: TransferDecision): ProgramCommand;
  /** The final decision, given the record after `decisionCommand`; `null` if there is none (SH4, SH10). */
  standingDecision(found: TransferRecord | null, wanted: TransferDecision): TransferDecision | null;
  /** How long a program blocked by an open transfer waits before aborting it (SH12). Safety does not depend on this. */
  patience(epsilonMs: number): Ticks;
  /** Whether `timestamp` has certainly passed, so that an audit at that timestamp may start reading (SH16). */
  mayAudit(clock: ClockInterval, timestamp: number): boolean;
  /** Whether the transfer that holds `account` might still commit at or before `timestamp` (SH17). */
  isUncertain(account: Account, timestamp: number): boolean;
}

/** How long a transfer may take before others abort it. At Wi-Fi pace it covers all commands and a leader change. */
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

/** Scales the timeout for aborting open transfers (SH12) like the clients' retry timeout, if slower than Wi-Fi. */
export function bankRulesAt({ clientRetryTicks }: Timing): BankRules {
  const slowdown = Math.max(1, clientRetryTicks / profiles.wifi.clientRetryTicks);
  return { ...bankRules, patience: (epsilonMs) => 2 * epsilonMs + slowdown * tellerTicks };
}
