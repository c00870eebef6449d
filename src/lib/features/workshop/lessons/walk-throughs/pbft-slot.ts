/** The three phases of PBFT for its first slot (§4.2), as both of its walk-throughs draw them. */
import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import { textCell, type SeatRow } from '../scenes/step-picture.ts';
import { messagesWith, sendersOf, votesAt, type Transmission } from './transmissions.ts';
import { quorumCountRow } from './walk-through.ts';

export interface SlotRun {
  readonly seats: number;
  readonly view: number;
  readonly primary: ReportedReplica;
  /** PRE-PREPAREs, or the NEW-VIEWs that contain them. */
  readonly proposals: readonly Transmission[];
  /** The PREPAREs that match the proposal. */
  readonly prepares: readonly Transmission[];
  readonly commits: readonly Transmission[];
}

/** Finds the messages of `view` for the write "pizza", which L proposed in view 0. `null` if `view` does not propose it. */
export function findSlotRun(
  { L, A, B, C, seats, transmissions }: ObservedCluster,
  view: number,
): SlotRun | null {
  const all = messagesWith(transmissions(), { index: 1 });
  const [first] = messagesWith(all, { name: 'PRE-PREPARE', from: L, term: 0 });
  if (first?.values[0] !== 'pizza') return null;
  const named = (name: Transmission['name']) =>
    messagesWith(all, { name, term: view, digest: first.digest });
  const proposals = named(view === 0 ? 'PRE-PREPARE' : 'NEW-VIEW');
  const primary = [L, A, B, C][view % seats];
  if (!primary || !sendersOf(proposals).includes(primary)) return null;
  const prepares = named('PREPARE').filter(({ from }) => from !== primary);
  return { seats, view, primary, proposals, prepares, commits: named('COMMIT') };
}

export const slotFields = ({ view }: SlotRun) =>
  [`view ${view}`, 'slot 1', 'digest of pizza', 'signature'].map((text) => textCell(text));

const hasProposal = ({ proposals }: SlotRun, one: ReportedReplica): boolean =>
  proposals.some(({ from, to, hasArrived }) => from === one || (to === one && hasArrived));

/** Each replica's count of PREPAREs. The primary sends none, so one less than a quorum is enough (P7). */
export const preparesRow = (run: SlotRun): SeatRow =>
  quorumCountRow('PREPAREs', { needed: byzantineQuorum(run.seats) - 1, of: run.seats - 1 }, (one) =>
    hasProposal(run, one) ? votesAt(run.prepares, one) : null,
  );

/** Each replica's count of COMMITs. It needs a quorum of them to commit (P9). */
export const commitsRow = (run: SlotRun): SeatRow =>
  quorumCountRow('COMMITs', { needed: byzantineQuorum(run.seats), of: run.seats }, (one) =>
    hasProposal(run, one) ? votesAt(run.commits, one) : null,
  );

/** A table row with the slot's state at each replica after a phase. A replica counts as prepared if it sent a COMMIT. */
export const slotRow = (run: SlotRun, after: 'proposals' | 'prepares' | 'commits'): SeatRow => ({
  label: 'pizza in slot 1',
  cellOf(one) {
    if (after === 'commits' && one.committed > 0) return textCell('committed', 'done');
    if (after !== 'proposals' && sendersOf(run.commits).includes(one)) return textCell('prepared');
    return hasProposal(run, one) ? textCell('proposed', 'open') : null;
  },
});
