/**
 * The controls of one replica, in a room and in a simulated cluster: its buttons, its links' faults, its client's
 * commands, and the steps by hand. This file says what they show; `#runtime/controls/actions.ts` says what they do.
 */
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { ForensicsView } from '#ui/cluster/lies/forensics.ts';
import type { SeatView } from '#ui/cluster/model/seat-view.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { ReplicaPanelView } from './replica-buttons.ts';
import type { LeaderActionRow } from './leader-actions.ts';

export interface ControlsView {
  readonly header: Pick<
    RoomHeader,
    | 'epoch'
    | 'protocol'
    | 'switches'
    | 'readModes'
    | 'voters'
    | 'unseatedBecause'
    | 'profile'
    | 'lies'
    | 'writing'
    | 'writingBlocker'
  >;
  readonly seats: readonly SeatView[];
  readonly commands: readonly CommandHistoryEntry[];
  /** The buttons of this tab's replica; `null` without a seat. */
  readonly replica: ReplicaPanelView | null;
  /** What the leader's person can do with the members; `null` on other screens. */
  readonly leadership: readonly LeaderActionRow[] | null;
  /** A sentence on the last request of this tab to its leading replica; empty if there was none. */
  readonly requestStatus: string;
  /** The faults of this tab's own links. */
  readonly faults: readonly LinkFault[];
  /** Declared and proved lies; `null` before the first epoch. */
  readonly forensics: ForensicsView | null;
}

/** What the choice behind Clock or Disk gets. */
export interface DeviceFaultPickerProps {
  readonly view: ControlsView;
  /** This tab's seat, with its settings. */
  readonly seat: SeatView;
  /** Performs the action, and closes the choice. */
  readonly perform: (action: ReplicaAction) => void;
}
