/** Classic mistakes in transfers and audits. Each replaces one rule. */
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { bankRules, type BankRules } from '../rules.ts';
import { encodeTransferRecord } from '../account-encoding.ts';

export interface BankBug {
  readonly name: string;
  /** The id of the invariant that this bug violates. */
  readonly breaks: string;
  readonly rules: BankRules;
  /** The clock skew, in multiples of the uncertainty ε. Set for a bug in the clocks rather than in the rules. */
  readonly skew?: number;
}

const bug = (name: string, breaks: string, wrong: Partial<BankRules>): BankBug => ({
  name,
  breaks,
  rules: { ...bankRules, ...wrong },
});

export const bankBugs: readonly BankBug[] = [
  bug('decide-by-put', 'SHI2', {
    // The cast is needed because `ProgramCommand` has no `put`.
    decisionCommand: (key, wanted) =>
      wanted.state === 'commit'
        ? ({ op: 'put', key, value: encodeTransferRecord(wanted) } as unknown as ProgramCommand)
        : bankRules.decisionCommand(key, wanted),
  }),
  bug('help-without-deciding', 'SHI2', {
    decisionCommand: (key, wanted) =>
      wanted.state === 'abort' ? { op: 'get', key } : bankRules.decisionCommand(key, wanted),
    standingDecision: (found, wanted) => bankRules.standingDecision(found, wanted) ?? wanted,
  }),
  bug('tell-what-was-wanted', 'SHI3', { standingDecision: (_, wanted) => wanted }),
  bug('no-commit-wait', 'SHI5', { mayCommit: () => true }),
  { ...bug('clocks-off-by-3-epsilon', 'SHI6', {}), skew: 3 },
  bug('timestamp-before-holds', 'SHI6', {
    timestampFor: ({ atStart }, held) =>
      bankRules.timestampFor({ atStart, afterHolds: atStart }, held),
  }),
  bug('audit-does-not-wait', 'SHI6', { mayAudit: () => true }),
  bug('audit-ignores-holds', 'SHI6', { isUncertain: () => false }),
];
