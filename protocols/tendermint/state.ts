/** The state of one Tendermint replica, as plain data. Handlers change it; checkers and screens read it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { SlotSetting } from '#protocols/shared/slots/setting.ts';
import { type SlotsCore, initialSlotState, type SlotState } from '#protocols/shared/slots/state.ts';
import type { NilReason, TendermintNote } from './events.ts';
import type {
  Decision,
  RoundStatement,
  Precommit,
  Precommits,
  Prevote,
  Prevotes,
  Proposal,
  TendermintMessage,
  Vote,
} from './messages.ts';
import type { Rules } from './rules.ts';

export type Step = 'propose' | 'prevote' | 'precommit';

/** A value, and the round in which a quorum prevoted it. */
export interface Lock {
  readonly round: number;
  readonly digest: string;
}

/** A proof of lock (POL): a quorum of equal prevotes for a value. */
export interface ProofOfLock extends Lock {
  readonly prevotes: Prevotes;
}

/** The messages of one round. This replica's own count only once they are signed and durable (K4). */
export interface Round {
  /** The first proposal that the round's proposer signed, valid or not (TM2). */
  proposal: Signed<Proposal> | null;
  /** The first prevote of each signer. */
  readonly prevotes: Map<ReplicaId, Signed<Prevote>>;
  readonly precommits: Map<ReplicaId, Signed<Precommit>>;
  /** The round's proof of lock, collected from `prevotes` or received as a whole (TM13). */
  proofOfLock: ProofOfLock | null;
  /** Why this replica prevoted nil, for screens. */
  nilReason: NilReason | null;
}

/** This replica's statements in its current round (TM18). */
export interface OwnStatements {
  readonly PROPOSAL: Proposal | null;
  readonly PREVOTE: Prevote | null;
  readonly PRECOMMIT: Precommit | null;
}

export const noStatements: OwnStatements = { PROPOSAL: null, PREVOTE: null, PRECOMMIT: null };

/** The durable part of a height. */
export interface VotingState {
  /** The height, from 1. */
  readonly n: number;
  /** The current round. It never decreases. */
  round: number;
  /** The statements that let this replica begin `round`: they let others begin it too (TM14). Empty in round 0. */
  entry: readonly Signed<RoundStatement>[];
  /** The statements that this replica has signed in `round`: at most one of each kind (TMI5). */
  said: OwnStatements;
  /** The locked value, for safety: the last value that this replica precommitted, and may have helped to decide. */
  locked: Lock | null;
  /**
   * The valid value, for liveness: the newest proof whose batch is here. The replica proposes it. Never older than
   * `locked`.
   */
  valid: ProofOfLock | null;
}

export interface Height extends VotingState {
  /** All past rounds, and the next few (TM16). */
  readonly rounds: Map<number, Round>;
  /** For rounds too far ahead for `rounds`: each signer's vote of its highest round (K11). */
  readonly futureVotes: Map<ReplicaId, Signed<Vote>>;
  /** By digest: the batches of proposals, proofs and `decidingPrecommits`. */
  readonly batches: Map<string, Batch>;
  /** Digests of the batches that are on the disk. */
  readonly storedDigests: string[];
  /** Digests of the batches that this replica has asked for. */
  readonly requestedDigests: string[];
  /** A quorum of precommits for one value. It decides the height once the batch is here. */
  decidingPrecommits: Precommits | null;
}

export interface TendermintState extends SlotState<Decision> {
  /** Height `executed + 1`. */
  currentHeight: Height;
  /** Messages that have arrived early for the next height. */
  nextHeight: Height;
  /** The last decided height, for screens. */
  previousHeight: Height | null;
  /** Durable. The decisions above the stable checkpoint, by height. */
  readonly decisions: NumberTable<Decision>;
  /** For each step, the round for which its timer runs; `null` if it does not run. */
  readonly timerRounds: Record<Step, number | null>;

  /** For each peer, the last height at which it has decided or locked, according to its own statements. */
  readonly peerHeights: Map<ReplicaId, number>;
  /** This replica has asked for the decisions below this height. */
  catchUpHeight: number;
  /** The progress when the status timer was set; `null` if the timer does not run. */
  progressAtTimer: string | null;
  /** How often in a row the status timer expired without progress. */
  idleTimeouts: number;
  /** Decides when it is this replica's turn to resend a large message (`takeTurn`, K27). */
  readonly resendCounts: Map<string, number>;
}

export type TendermintEffect = Effect<TendermintMessage, TendermintNote>;

/** The context that all handlers of one replica share. */
export interface Tendermint extends SlotsCore<Decision> {
  readonly state: TendermintState;
  readonly rules: Rules;
  effects: TendermintEffect[];
}

/** @param checkpointEvery K: heights between two checkpoints */
export function settingOf(voters: readonly ReplicaId[], checkpointEvery = Infinity): SlotSetting {
  const interval = Math.min(checkpointEvery, limits.slotsInWindowMax / 2);
  return { voters, checkpointEvery: interval, window: 2 * interval };
}

export function initialState(self: ReplicaId, setting: SlotSetting): TendermintState {
  return {
    currentHeight: newHeight(1),
    nextHeight: newHeight(2),
    previousHeight: null,
    decisions: new NumberTable(),
    timerRounds: { propose: null, prevote: null, precommit: null },
    peerHeights: new Map(),
    catchUpHeight: 0,
    progressAtTimer: null,
    idleTimeouts: 0,
    resendCounts: new Map(),
    ...initialSlotState<Decision>(self, setting),
  };
}

export function newHeight(n: number): Height {
  return {
    n,
    round: 0,
    entry: [],
    said: noStatements,
    locked: null,
    valid: null,
    rounds: new Map(),
    futureVotes: new Map(),
    batches: new Map(),
    storedDigests: [],
    requestedDigests: [],
    decidingPrecommits: null,
  };
}

/** Height `n`, if this replica keeps statements for it (TM16). */
export function heightAt(
  { currentHeight, nextHeight }: Readonly<TendermintState>,
  n: number,
): Height | null {
  if (n === currentHeight.n) return currentHeight;
  if (n === nextHeight.n) return nextHeight;
  return null;
}

/** Returns the round, and creates it if it is missing. */
export function roundAt({ rounds }: Height, number: number): Round {
  let round = rounds.get(number);
  if (!round) {
    round = {
      proposal: null,
      prevotes: new Map(),
      precommits: new Map(),
      proofOfLock: null,
      nilReason: null,
    };
    rounds.set(number, round);
  }
  return round;
}

export function votesIn(round: Round, kind: Vote['kind']): Map<ReplicaId, Signed<Vote>> {
  return kind === 'PREVOTE' ? round.prevotes : round.precommits;
}

/** The step follows from what the replica has signed in its round. */
export function stepOf({ said }: VotingState): Step {
  if (said.PRECOMMIT) return 'precommit';
  if (said.PREVOTE) return 'prevote';
  return 'propose';
}

export function note({ effects }: Tendermint, content: TendermintNote): void {
  effects.push({ type: 'note', note: content });
}

export function send(
  { effects }: Tendermint,
  to: readonly ReplicaId[],
  message: TendermintMessage,
): void {
  effects.push({ type: 'send', to, message });
}

/** If there is no progress until this timer expires, the replica sends STATUS. */
export const statusTimer = 'status';

export const roundSteps: readonly Step[] = ['propose', 'prevote', 'precommit'];
