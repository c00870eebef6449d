/** What a phone and the hub need of their driver: a tab, or the simulator. */
import type { LedgerConfig } from '#features/banks/program/ledger.ts';
import type { BankRules } from '#features/banks/program/rules.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import type { ProgramOwner, ProgramRunner } from '#runtime/host/program-runner.ts';
import type { BankGame } from './messages.ts';

/** The driver calls `tick` this often, in ms. */
export const banksTickMs = 250;
/** Reports and boards go out at least this often, in ms. After `banksReportTimeoutMs` without one, its sender counts as gone. */
export const banksReportIntervalMs = 1_000;
export const banksReportTimeoutMs = 5_000;

export interface BankingDevice {
  /** How many accounts there are. */
  readonly accounts: number;
  readonly rules: BankRules;
  /** In ms; it never jumps. At the hub, this is the room's time. */
  readonly now: () => number;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  readonly run: <Input, Output>(
    program: Program<Input, Output>,
    owner: ProgramOwner<Output>,
  ) => ProgramRunner<Input, Output>;
}

export const ledgerConfigOf = (
  { ledger, switches }: BankGame,
  { accounts, rules }: BankingDevice,
): LedgerConfig => ({ ...switches, number: ledger, accounts, rules });

/** Ids begin at random, so that a late answer to an earlier page fits no command of this one. */
export const randomFirstCommandId = ({ random }: BankingDevice): number =>
  Math.floor(random() * 2 ** 44);
