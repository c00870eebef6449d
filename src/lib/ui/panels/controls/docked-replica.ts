/** The dock's replica card while it belongs to another replica than the person's own. */
import type { NumberedLie } from '#runtime/tab/worker-messages.ts';
import type { ForensicsView } from '#ui/cluster/lies/evidence/forensics.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { ControlsView } from './controls-view.ts';
import { refusingPanelView, type ReplicaPanelView } from './replica-buttons.ts';

/**
 * What a replica's own screen knows for its card, so `mine` marks that replica. The screen that shows the card may know
 * less, because it is cut off.
 */
export interface ReplicaCard extends Pick<ControlsView, 'seats' | 'faults'> {
  readonly replica: ReplicaPanelView;
  readonly forensics: ForensicsView;
  /** The first report of each active lie that has been told. Unlike the other fields, these have no tags yet. */
  readonly toldLies: readonly NumberedLie[];
}

export interface DockedReplica {
  readonly seat: SeatView;
  /** Replaces these parts of the screen's own view. */
  readonly view: Pick<ControlsView, 'seats' | 'faults' | 'replica' | 'forensics'>;
}

/** @param card `null` if none has come. The buttons then stay in their places, and say why they do nothing. */
export function dockedReplicaOf(seat: SeatView, card: ReplicaCard | null): DockedReplica {
  if (card) {
    const { seats, faults, replica, forensics } = card;
    return { seat, view: { seats, faults, replica, forensics } };
  }
  const replica = refusingPanelView(
    seat.isInReach
      ? { main: 'Waiting for its tab…', tone: 'plain' }
      : { main: 'Out of reach:', after: 'its tab does not answer.', tone: 'unknown' },
  );
  return { seat, view: { seats: [{ ...seat, mine: true }], faults: [], replica, forensics: null } };
}
