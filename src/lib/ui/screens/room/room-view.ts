/** What the screen of a live room shows, and what a person can do on it. Components take both as props. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
import type { DockedReplica } from '#ui/panels/controls/docked-replica.ts';
import type { DeskPanelActions, DeskPanelView } from '#ui/panels/desk/desk-panel-view.ts';
import type { FaultAction, ReplicaControls } from '#runtime/controls/actions.ts';
import type { SeatTransfer } from '#ui/panels/bots/bot-seats.ts';
import type { DockedLies } from '#ui/cluster/lies/evidence/forensics.ts';
import type { TabHealth } from '#ui/cluster/measure/tab-health.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { RoomMoveActions } from '#ui/cluster/status/facilitation.ts';
import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
import type { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import type { RoomFilesState } from '#runtime/room/files/room-files.ts';
import type { SavedRun, SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
import type { RoomSplitView } from '#ui/screens/groups/room-split-view.ts';
import type { LobbyView } from '#ui/screens/lobby/lobby-view.ts';
import type { PeopleSheetView } from '#ui/panels/people/people-view.ts';
import type { GuestView } from './guests/guest-view.ts';
import type { SlowWriteView } from './slow-write.ts';
import type { SuggestionView } from './suggestions/suggestion-tracker.ts';

/** What a room's screen says about the cluster at one moment. *Look back* keeps these. */
export interface RoomMoment extends ShownMoment {
  readonly header: RoomHeader;
  readonly dockedLies: DockedLies | null;
  readonly vitals: TabHealth;
}

/** The moment that `timeTravel` shows, or else the present. */
export const shownMomentOf = (view: RoomView, { picture }: TimeTravel): RoomMoment =>
  // A room's history has only the moments of that room.
  (picture as RoomMoment | null) ?? view;

/** All data of a room's screen, published as a whole. */
export interface RoomView extends RoomMoment, ControlsView, LobbyView, PeopleSheetView {
  readonly header: RoomHeader;
  /** The replica that has the dock; `null` if that is the person's own. */
  readonly docked: DockedReplica | null;
  readonly events: readonly EventLogLine[];
  /** The person's own write in slow motion; `null` unless one plays. `seats` and `flights` always are the present. */
  readonly slowWrite: SlowWriteView | null;
  /** The next thing to try in a demo; `null` in other rooms, and if nothing is left. */
  readonly suggestion: SuggestionView | null;
  /** Whether this screen gets only some of the other replicas' messages while its inspector is closed. */
  readonly isPastCoarse: boolean;
  /** Whether the tab's chronicle has moments from before this page was loaded. */
  readonly hasEarlierChronicle: boolean;
  /** The message desk of the replica that has the dock; `null` until `watchDesk` is called, and without a seat. */
  readonly desk: DeskPanelView | null;
  readonly split: RoomSplitView;
  readonly files: RoomFilesState;
  /** The possible transfers of a bot's seat to a member who joined late. Empty except for facilitators. */
  readonly seatTransfers: readonly SeatTransfer[];
  /** The guests of a demo who have a seat or wait for one. Empty before *Add your phone*. */
  readonly guests: readonly GuestView[];
}

export interface RoomActions
  extends FacilitatorActions, RoomMoveActions, ReplicaControls, DeskPanelActions {
  /** Gives the dock's replica card to `seat`, if that is in reach. `null` gives it back to the person's own replica. */
  readonly giveDock: (seat: ReplicaId | null) => void;
  /** Performs `action` at a replica in reach, whichever has the dock. */
  readonly performAt: (seat: ReplicaId, action: FaultAction) => void;
  /** Saves everything that was signed in this epoch as a file. If it cannot, the header's problem says why, and it returns `false`. */
  saveTranscript(): boolean;
  /** Looks up a step of the space–time diagram in its replica's recording, to show the replica's state at that step. */
  readonly findStep: RecordedStepFinder;
  /** Saves the run as a file. */
  saveRun(options: SaveRunOptions): Promise<SavedRun>;
  /** Makes these seats run the sample code instead of their files. Only a facilitator may name other people's seats. */
  readonly giveSample: (seats: readonly ReplicaId[]) => void;
  /** Tells the room whether the inspector is open. While it is, this tab gets the full trace of each replica. */
  readonly setInspecting: (isInspecting: boolean) => void;
  /** Ends the picture of a lie on this screen. */
  readonly closeLie: () => void;
  /** Closes a demo's line of suggestions, or shows it again. */
  readonly setSuggestionsClosed: (isClosed: boolean) => void;
  leave(): void;
}

/** Sets the lies of the replica that has the dock. */
export function behaveAtDock(
  { docked }: RoomView,
  actions: Pick<RoomActions, 'perform' | 'performAt'>,
  behaviours: readonly Behaviour[],
): void {
  const action = { type: 'behave', behaviours } as const;
  if (docked) actions.performAt(docked.seat.id, action);
  else actions.perform(action);
}
