/** The state of one Ben-Or replica, as plain data. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { InstanceSeries } from '#protocols/shared/instances/series.ts';
import type { AnswerCounts } from '#protocols/shared/kit/answers.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { BenOrNote } from './events.ts';
import type { BenOrMessage, Vote } from './messages.ts';
import type { FaultModel, Rules, Thresholds } from './rules.ts';

/** What a replica waits for: the user's input, n − f votes of a kind, the user's coin toss, or the host's random bit. */
export const phaseSteps = ['input', 'REPORT', 'PROPOSAL', 'toss', 'flip'] as const;

/** The first vote of each sender, in the order of arrival. */
export type Tally = Map<ReplicaId, Signed<Vote>>;
export type PhaseTallies = Readonly<Record<Vote['kind'], Tally>>;

/** A replica's own votes in one phase; the proposal is absent until it is made. */
export type OwnVotes = readonly [report: Bit] | readonly [report: Bit, proposal: Bit | null];

/** How many decided instances a replica remembers for the histogram. */
export const resultsKeptMax = 48;

/** Phase counts for the histogram on the screens. The protocol never reads them. */
export type PhaseStatistics = {
  /** The phases that the replica took part in, over all instances that it has left. */
  readonly phases: number;
  readonly results: readonly (readonly [instance: number, input: Bit | null, phase: number])[];
};

export interface BenOrState {
  readonly series: InstanceSeries;
  readonly model: FaultModel;
  readonly thresholds: Thresholds;
  /** The event that the replica waits for. It is `input` exactly while `ownVotes` is empty. */
  step: (typeof phaseSteps)[number];
  /** This replica's votes in the open instance, one item per phase from 1 to the current one. Durable. */
  ownVotes: OwnVotes[];
  /** The last phase in which this replica votes (BO6); `null` until proposals decide a value. Durable. */
  lastPhase: number | null;
  /** Received votes by instance and phase: the open instance and the next, up to `phasesAheadMax` phases of each. */
  readonly tallies: Map<number, Map<number, PhaseTallies>>;
  /** Whether the replica's current value came from a coin flip. */
  hasFlipped: boolean;
  /** Phase counts of past instances, for the histogram. Durable. */
  statistics: PhaseStatistics;
  /** Counts the responses to each peer's `STATUS` in the current rate-limit period (K11). */
  readonly answerCounts: AnswerCounts;
}

/** The context that every handler receives. */
export interface BenOrCore {
  readonly state: BenOrState;
  readonly rules: Rules;
  readonly context: ReplicaContext;
  effects: Effect<BenOrMessage, BenOrNote>[];
}

/** The current phase; 0 until the replica has an input. */
export const phaseOf = ({ ownVotes }: Readonly<BenOrState>): number => ownVotes.length;

export const positionOf = (state: Readonly<BenOrState>) => ({
  instance: state.series.open.instance,
  phase: phaseOf(state),
});

/** The votes of this kind that count in the current phase: the replica's own, and the first others up to n − f. */
export function countedVotes(state: Readonly<BenOrState>, kind: Vote['kind']): Signed<Vote>[] {
  const { series, tallies, thresholds } = state;
  // Without an input, a replica collects the votes of phase 1.
  const phase = Math.max(1, phaseOf(state));
  const tally = tallies.get(series.open.instance)?.get(phase)?.[kind];
  if (!tally) return [];
  const own = tally.get(series.self);
  const others = [...tally.values()]
    .filter((vote) => vote !== own)
    .slice(0, thresholds.votesToAwait - 1);
  return own ? [own, ...others] : others;
}
