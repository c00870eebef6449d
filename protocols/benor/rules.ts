/**
 * The rules of Ben-Or's protocol (PODC 1983) as pure functions. A phase has two steps. First every replica reports its
 * value. Then it proposes the value that enough reports had, or none. Enough proposals decide a value, fewer make a
 * replica adopt it, and without any it flips a coin.
 *
 * Comments in this folder cite the steps of the paper's protocols A and B: step 1 reports, step 2 proposes, and step 3
 * decides, adopts or flips. The paper calls a phase a round. BO numbers are those of the README.
 */
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { crashesTolerated } from '#protocols/shared/contract/quorum.ts';

/** The paper's protocol A tolerates crashes, and its protocol B Byzantine faults. */
export type FaultModel = 'crash' | 'byzantine';

/** The number of faults tolerated: n ≥ 2f + 1 for crashes, n ≥ 5f + 1 for Byzantine faults. */
export function faultsOf(n: number, model: FaultModel): number {
  return model === 'crash' ? crashesTolerated(n) : Math.floor((n - 1) / 5);
}

/** How many distinct replicas each rule needs. */
export interface Thresholds {
  /** Reports or proposals to wait for (BO1, BO3). More may never come. */
  readonly votesToAwait: number;
  /** Matching reports needed to propose (BO2). Two such sets share an honest replica, so only one value is proposed. */
  readonly reportsToPropose: number;
  /** The matching proposals needed to adopt their value (BO3). At least one of them is from an honest replica. */
  readonly proposalsToAdopt: number;
  /** The matching proposals needed to decide (BO3). Every other replica then hears enough of them to adopt. */
  readonly proposalsToDecide: number;
  /** The DECIDED messages needed to believe a decision (BO6). At least one of them is from an honest replica. */
  readonly decisionsToAccept: number;
  /** The DECIDED messages needed to leave the instance (BO6). Enough of them are honest to convince everybody. */
  readonly decisionsToHalt: number;
  /** The DECIDED messages needed to skip to a later instance (BO9). Enough of them are honest to make everybody skip. */
  readonly decisionsToSkip: number;
}

/** The thresholds of the paper's protocol A or B, for `n` replicas of which `f` may be faulty. */
export function thresholdsOf(n: number, f: number, model: FaultModel): Thresholds {
  if (model === 'crash') {
    return {
      votesToAwait: n - f,
      reportsToPropose: Math.floor(n / 2) + 1,
      proposalsToAdopt: 1,
      proposalsToDecide: f + 1,
      decisionsToAccept: 1,
      decisionsToHalt: 1,
      decisionsToSkip: 1,
    };
  }
  const quorum = Math.floor((n + f) / 2) + 1;
  return {
    votesToAwait: n - f,
    reportsToPropose: quorum,
    proposalsToAdopt: f + 1,
    proposalsToDecide: quorum,
    decisionsToAccept: f + 1,
    decisionsToHalt: n - f,
    decisionsToSkip: 2 * f + 1,
  };
}

/** The more frequent value of `votes`, and how often it occurs. */
function mostFrequent(votes: readonly (Bit | null)[]): { value: Bit; count: number } {
  const zeros = votes.filter((vote) => vote === 0).length;
  const ones = votes.filter((vote) => vote === 1).length;
  return ones > zeros ? { value: 1, count: ones } : { value: 0, count: zeros };
}

/** The proposal after the first n − f reports; `null` stands for none (step 2; BO2). */
export function proposalOf(
  reports: readonly (Bit | null)[],
  { reportsToPropose }: Thresholds,
): Bit | null {
  const { value, count } = mostFrequent(reports);
  return count >= reportsToPropose ? value : null;
}

export type ProposalsOutcome =
  | { readonly type: 'decide' | 'adopt'; readonly value: Bit }
  | { readonly type: 'flip' };

/**
 * Whether the first n − f proposals decide a value, make the replica adopt it, or leave it to the coin (step 3; BO3).
 */
export function outcomeOf(
  proposals: readonly (Bit | null)[],
  thresholds: Thresholds,
): ProposalsOutcome {
  const { value, count } = mostFrequent(proposals);
  if (count >= thresholds.proposalsToDecide) return { type: 'decide', value };
  if (count >= thresholds.proposalsToAdopt) return { type: 'adopt', value };
  return { type: 'flip' };
}

/**
 * The last phase in which a replica votes after deciding by proposals in `phase` (BO6). Every honest replica begins the
 * next phase with the decided value, and decides there, so nobody needs later votes.
 */
export const lastPhaseAfter = (phase: number): number => phase + 1;

/** Where the next value comes from if the proposals give none (BO4). `reports` begins with the replica's own. */
export const nextValue = (_reports: readonly Bit[]): Bit | 'flip' => 'flip';

/**
 * Chooses the next value without a coin (BO4): the replica takes the last report that it counted. This is as safe as a
 * flip. But it is deterministic, so some order of messages never lets it decide (Fischer, Lynch and Paterson, 1985).
 */
export const nextValueWithoutCoin: typeof nextValue = (reports) => reports.at(-1) ?? 0;

/** A replica keeps messages of at most this many later phases (BO5). */
export const phasesAheadMax = 64;

/** The phase for which a message of `phase` counts at a replica in phase `ownPhase`; `null`: it is dropped (BO5). */
export const phaseToCount = (phase: number, ownPhase: number): number | null =>
  phase >= ownPhase && phase <= ownPhase + phasesAheadMax ? phase : null;

/** Whether a vote is written to the disk before it is sent (BO7). */
export const isDurable = (_kind: 'REPORT' | 'PROPOSAL'): boolean => true;

/** The rules that a replica calls. Planted bugs and variants replace some of them. */
export const honestRules = {
  faultsOf,
  thresholdsOf,
  proposalOf,
  outcomeOf,
  nextValue,
  phaseToCount,
  isDurable,
};
export type Rules = typeof honestRules;
