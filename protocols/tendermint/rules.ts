/**
 * The rules of Tendermint as pure functions, to be read beside Algorithm 1 of Buchman, Kwon and Milosevic, "The latest
 * gossip on BFT consensus" (2018). Line numbers are those of the algorithm, TM numbers those of this folder's README.
 *
 * A replica calls them through an object of type {@link Rules}, so that tests can replace a rule and show why it is
 * needed.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { isSameStatement, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { quorumOf, type SlotSetting, weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import type { RoundStatement, Precommits, Prevote, Prevotes, Proposal, Vote } from './messages.ts';
import {
  type Height,
  type Lock,
  type ProofOfLock,
  type Round,
  type OwnStatements,
  type Step,
  stepOf,
} from './state.ts';

// The rules of the window, of execution and of checkpoints (TM19).
export * from '#protocols/shared/slots/rules.ts';

export type Rules = typeof import('./rules.ts');
type Voters = Pick<SlotSetting, 'voters'>;

/** The proposer rotates with every height and every round. The first voter proposes round 0 of height 1. */
export function proposerOf(height: number, round: number, { voters }: Voters): ReplicaId {
  const { length } = voters;
  return voters[(((height - 1) % length) + (round % length)) % length] as ReplicaId;
}

// ── Quorums ─────────────────────────────────────────────────────────────────────────────────────────────────────────

/** 2f + 1 of 3f + 1: any two quorums share an honest replica. */
export function quorum(setting: Voters): number {
  return quorumOf(setting);
}

/** Whether two votes count together. Prevotes must also answer a proposal with the same vr. */
export function matches(a: Vote, b: Vote): boolean {
  if (a.kind !== b.kind || a.digest !== b.digest) return false;
  if (a.height !== b.height || a.round !== b.round) return false;
  return a.kind === 'PRECOMMIT' || a.validRound === (b as Prevote).validRound;
}

/**
 * A certificate is a quorum of equal votes for a value, by distinct voters (TM13). It is judged as a whole: it counts
 * even if one of its signers sent this replica another vote first.
 */
export function isCertificate(votes: readonly Signed<Vote>[], setting: Voters): boolean {
  const first = votes[0]?.body;
  if (!first || first.digest === null || votes.length < quorumOf(setting)) return false;
  if (new Set(votes.map(({ signer }) => signer)).size < votes.length) return false;
  return votes.every(({ body, signer }) => matches(body, first) && setting.voters.includes(signer));
}

// ── Proposing and prevoting ─────────────────────────────────────────────────────────────────────────────────────────

/** A proposer repeats its valid value (lines 14 to 19; TM1). Only without one does it propose a new batch. */
export function valueToPropose({ valid }: Height): ProofOfLock | null {
  return valid;
}

/** A value that is proposed again needs a quorum of prevotes for it from an earlier round vr (line 28; TM4). */
export function isProven(proposal: Proposal, setting: Voters): boolean {
  const { height, round, digest, validRound, proof } = proposal;
  if (validRound === null) return proof.length === 0;
  const first = proof[0]?.body;
  if (validRound >= round || first?.round !== validRound) return false;
  return first.height === height && first.digest === digest && isCertificate(proof, setting);
}

/**
 * A locked replica prevotes only for a value whose proof is at least as new as its lock (lines 23 and 29; TM3, TM4). If
 * the locked value was decided, f + 1 honest replicas are locked on it, and no such proof can exist for another. The
 * paper also allows the locked value itself with any vr. We do not, so that a lock violation is provable (TM5).
 */
export function isAllowedByLock({ validRound }: Proposal, locked: Lock | null): boolean {
  return locked === null || (validRound !== null && locked.round <= validRound);
}

/** The prevote for a proposal. It names the proposal's vr, which shows that it respects the lock. */
export function prevoteFor({ height, round, digest, validRound }: Proposal): Prevote {
  return { kind: 'PREVOTE', height, round, digest, validRound };
}

// ── Locking and precommitting ───────────────────────────────────────────────────────────────────────────────────────

/** In step prevote, a replica locks on a proof of its current round, if it has the batch (lines 36 to 40; TM7). */
export function mayLock(proof: ProofOfLock, height: Height): boolean {
  return (
    proof.round === height.round && stepOf(height) === 'prevote' && height.batches.has(proof.digest)
  );
}

/** The new lock replaces the old one, with its round (lines 38 and 39; TM7). */
export function lockOn({ round, digest }: ProofOfLock, _old: Lock | null): Lock {
  return { round, digest };
}

/** A precommit for nil leaves the lock as it is (lines 44 and 61; TM8, TM9). */
export function lockAfterNil(locked: Lock | null): Lock | null {
  return locked;
}

/** Every newer proof becomes the valid value, also after a precommit and from a past round (lines 42 and 43; TM7). */
export function isNewerValid({ round, digest }: ProofOfLock, height: Height): boolean {
  if (round <= (height.valid?.round ?? -1) || !height.batches.has(digest)) return false;
  if (round === height.round) return stepOf(height) !== 'propose';
  return round < height.round;
}

/**
 * The proof of lock to send with a precommit, in place of the paper's gossip (TM14). Without it, a Byzantine replica
 * could complete each proof at one replica only, which would then refuse the next proposal. Round 0 needs none: a single
 * hidden lock ends when its holder proposes.
 */
export function proofToRelay({ round, prevotes }: ProofOfLock): Prevotes {
  return round === 0 ? [] : prevotes;
}

/** A replica signs one statement of each kind in a round (TM18). It may repeat that statement. */
export function maySign(body: RoundStatement, signed: OwnStatements): boolean {
  const previous = signed[body.kind];
  return previous === null || isSameStatement(previous, body);
}

// ── Deciding, and changing rounds ───────────────────────────────────────────────────────────────────────────────────

/** A quorum of precommits of any round decides, also of a past one (line 49; TM11). The batch must be here. */
export function mayDecide([first]: Precommits, { batches }: Height): boolean {
  return batches.has(first?.body.digest ?? '');
}

const roundsAheadMax = 8;

/** A replica keeps the statements of all past rounds, and of a few rounds ahead (TM16, K11). */
export function keepsRound(round: number, height: Height): boolean {
  return round <= height.round + roundsAheadMax;
}

/** One of f + 1 replicas in a later round is honest, so this replica joins them (line 55; TM12). */
export function roundSkipThreshold(setting: Voters): number {
  return weakQuorumOf(setting);
}

/** Whether the timer of `step` must run. Votes of any value count (lines 21, 34 and 47; TM6, TM9, TM10). */
export function isTimerDue(step: Step, height: Height, round: Round, threshold: number): boolean {
  switch (step) {
    case 'propose':
      return stepOf(height) === 'propose';
    case 'prevote':
      return stepOf(height) === 'prevote' && round.prevotes.size >= threshold;
    case 'precommit':
      return round.precommits.size >= threshold;
  }
}

/** Lines 57, 61 and 65: a timer belongs to the round that it was set for. */
export function isTimerCurrent(timerRound: number, { round }: Height): boolean {
  return timerRound === round;
}

/**
 * Timers grow with the rounds, until they are long enough for the network (TM15). Each height starts anew. f proposers
 * in a row may be down, so only f + 1 failed rounds show that the timers are too short.
 */
export function timeoutOf(step: Step, round: number, timing: Timing, setting: Voters): number {
  const delta = Math.ceil(timing.electionTicksMin / 2);
  const growth = round - (round % weakQuorumOf(setting));
  return (step === 'propose' ? timing.electionTicksMin : delta) + growth * delta;
}
