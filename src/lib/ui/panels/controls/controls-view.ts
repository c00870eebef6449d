/**
 * The controls of one replica, in a room and in a simulated cluster: its buttons, its links' faults, its client's
 * commands, and the steps by hand. This file says what they show; `#runtime/controls/actions.ts` says what they do.
 */
import type { FaultAction } from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { ForensicsView } from '#ui/cluster/lies/evidence/forensics.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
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
  /** The limit on a typed command; by default that of a room. */
  readonly commandBytesMax?: number;
  /** The buttons of this tab's replica; `null` without a seat. */
  readonly replica: ReplicaPanelView | null;
  /** The leader's actions for each member; `null` unless this tab's replica leads. */
  readonly leadership: readonly LeaderActionRow[] | null;
  /** The status of the last operator request to this tab's leader, as a sentence; empty if there was none. */
  readonly requestStatus: string;
  /** The faults of this tab's own links. */
  readonly faults: readonly LinkFault[];
  /** Declared and proved lies; `null` before the first epoch. */
  readonly forensics: ForensicsView | null;
}

/** The props of the pickers for clock faults and disk faults. */
export interface DeviceFaultPickerProps {
  readonly view: ControlsView;
  /** This tab's seat, with its settings. */
  readonly seat: SeatView;
  /** Performs the action, and closes the picker. */
  readonly perform: (action: FaultAction) => void;
}
