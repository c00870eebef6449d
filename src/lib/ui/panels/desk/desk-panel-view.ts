/** What the message desk of one replica shows, in a room and in a simulated cluster. */
import type * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { DeskCommand, DeskView, DeskWatch } from '#runtime/tab/desk-view.ts';
import type { TimeMode } from '#runtime/tab/worker-messages.ts';

export interface DeskPanelView {
  /** The replica whose desk this is. */
  readonly self: ReplicaId;
  /** All replicas. The person can turn to the desks of those in reach. */
  readonly seats: readonly SeatView[];
  /** The epoch's voters, in roster order. */
  readonly voters: readonly ReplicaId[];
  /** The other replicas of the cluster. */
  readonly peers: readonly ReplicaId[];
  /**
   * `null` while the replica does not run, or has not answered yet. Its text is ready to be shown, except for the open
   * message and the notes of receipts, which must pass {@link DeskPanelActions.moderate}.
   */
  readonly desk: DeskView | null;
  /** Why this replica may not send edits, as a sentence; `null` if it may. */
  readonly editBlocker: string | null;
  /** Whether a held message stops all clocks. */
  readonly mayStopClocks: boolean;
  readonly time: TimeMode;
  /** Whether the person may deliver waiting messages and let timers expire now. */
  readonly mayStep: boolean;
  /** Whether the replica's client has commands without an answer. */
  readonly isUnanswered: boolean;
}

export interface DeskPanelActions {
  /** Call it when the desk opens, and when another row is opened. `null`: the desk is closed. */
  readonly watchDesk: (watch: DeskWatch | null) => void;
  readonly actAtDesk: (command: DeskCommand) => void;
  /** A copy of `data`, which `reporter` has sent, with its untrusted text as the room's moderation shows it. */
  readonly moderate: <T>(schema: v.GenericSchema<unknown, T>, data: T, reporter: ReplicaId) => T;
}
