/** The slots of PBFT for the screen: who voted, which votes count, and how many are missing. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { detailOf, type SlotSummary, type VotesSummary } from '#protocols/pbft/summary.ts';
import { voteTallyOf, type VoteTally } from '#ui/cluster/protocols/vote-tally.ts';
import type { SeatView, SeatProgress } from '#runtime/cluster/seat-view.ts';

export type SlotPhase = 'prePrepare' | 'prepare' | 'commit';

/**
 * The state of one vote, as one replica sees it:
 * - `none`: it was not received
 * - `late`: it arrived when it was no longer needed
 * - `implied`: the primary's pre-prepare counts as its prepare
 * - `misled`: it conflicts, but the primary is a known liar and the voter is not
 */
export type VoteState =
  | 'none'
  | 'early'
  | 'late'
  | 'counted'
  | 'implied'
  | 'conflicting'
  | 'misled';

export const voteStateLabels: Readonly<Record<VoteState, string>> = {
  none: 'nothing yet',
  early: 'received',
  late: 'not needed',
  counted: 'counted',
  implied: 'PP counts',
  conflicting: 'conflicting',
  misled: 'was told otherwise',
};

export interface VoteMatrixRow {
  readonly id: ReplicaId;
  readonly name: string;
  readonly mine: boolean;
  /** Whether this replica is the primary of the slot's view. */
  readonly primary: boolean;
  readonly marks: Readonly<Record<SlotPhase, VoteState>>;
}

export interface VoteMatrix {
  readonly rows: readonly VoteMatrixRow[];
  readonly tallies: Readonly<Record<SlotPhase, VoteTally>>;
  readonly stage: SlotStage;
  /** The slot's stage and its vote counts, in sentences. */
  readonly text: string;
}

export type SlotStage = 'unknown' | 'proposed' | 'prepared' | 'committed' | 'executed';

/** The votes for `slot` in `summary`, by sender and phase. `seats` must be of the same epoch. */
export function voteMatrixOf(
  slot: SlotSummary,
  summary: ReplicaSummary,
  seats: readonly SeatView[],
): VoteMatrix {
  const quorum = detailOf(summary)?.quorum ?? 0;
  const { voters } = summary.configuration;
  const primary = slot.view % Math.max(1, voters.length);
  const seatOf = new Map(seats.map((seat) => [seat.id, seat]));
  const isPrimaryLiar = seats.some(({ id, liar }) => liar && id === voters[primary]);
  const rows = voters.map((id, place): VoteMatrixRow => {
    const seat = seatOf.get(id);
    const voteIn = (votes: VotesSummary): VoteState => {
      const mark = markOf(votes, place);
      return mark === 'conflicting' && isPrimaryLiar && !seat?.liar ? 'misled' : mark;
    };
    const prepare = voteIn(slot.prepares);
    const leads = place === primary;
    return {
      id,
      name: seat?.name ?? '?',
      mine: seat?.mine ?? false,
      primary: leads,
      marks: {
        prePrepare: leads && slot.prePrepared ? 'counted' : 'none',
        prepare: leads && slot.prePrepared && prepare === 'none' ? 'implied' : prepare,
        commit: voteIn(slot.commits),
      },
    };
  });
  const tallies = talliesOf(slot, quorum);
  const stage = stageOf(slot, tallies);
  const ahead = slot.tentative ? ' Executed tentatively: a view change can undo it.' : '';
  return { rows, tallies, stage, text: sentences[stage](tallies) + ahead };
}

function markOf({ counted, early, late, conflicting }: VotesSummary, place: number): VoteState {
  if (counted.includes(place)) return 'counted';
  if (conflicting.includes(place)) return 'conflicting';
  if (early.includes(place)) return 'early';
  return late.includes(place) ? 'late' : 'none';
}

function talliesOf(slot: SlotSummary, quorum: number): VoteMatrix['tallies'] {
  const proposed = slot.prePrepared ? 1 : 0;
  return {
    prePrepare: voteTallyOf(proposed, 1, slot.executed),
    prepare: voteTallyOf(slot.prepares.counted.length + proposed, quorum, slot.executed),
    commit: voteTallyOf(slot.commits.counted.length, quorum, slot.executed),
  };
}

function stageOf(slot: SlotSummary, { prepare, commit }: VoteMatrix['tallies']): SlotStage {
  if (slot.executed) return 'executed';
  if (!slot.prePrepared) return commit.have >= commit.needed ? 'committed' : 'unknown';
  if (prepare.have < prepare.needed) return 'proposed';
  return commit.have < commit.needed ? 'prepared' : 'committed';
}

const sentences: Readonly<Record<SlotStage, (tallies: VoteMatrix['tallies']) => string>> = {
  unknown: () => 'Votes came before the proposal, and wait for it.',
  proposed: ({ prepare }) => `Proposed. Prepared once a quorum agrees: ${prepare.text}.`,
  prepared: ({ prepare, commit }) =>
    `Prepared: ${prepare.have} replicas agree on this slot. Committed once a quorum knows that: ${commit.text}.`,
  committed: ({ commit }) =>
    `Committed: ${commit.have} replicas know that. Executed once all earlier slots are.`,
  executed: () => 'Executed: no view change can undo it.',
};

/** The vote count of the oldest slot that the replica knows of and has not executed. */
export function pbftProgressOf(summary: ReplicaSummary): SeatProgress | null {
  const detail = detailOf(summary);
  const open = detail?.slots.find(({ executed }) => !executed);
  if (!detail || !open || summary.role === 'candidate') return null;
  const tallies = talliesOf(open, detail.quorum);
  const stage = stageOf(open, tallies);
  if (stage === 'proposed') return seatProgress('prepares', open.n, tallies.prepare);
  if (stage === 'prepared') return seatProgress('commits', open.n, tallies.commit);
  return null;
}

function seatProgress(votes: string, n: number, { have, needed, text }: VoteTally): SeatProgress {
  return { brief: `${votes} ${have} of ${needed}`, text: `slot ${n}: ${votes} ${text}` };
}
