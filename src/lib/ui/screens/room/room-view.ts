/** What the screen of a live room shows, and what a person can do on it. Components take both as props. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { PendingStepsView } from '#ui/panels/controls/by-hand/pending-steps.ts';
import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
import type { ManualStep } from '#runtime/tab/replica/waiting-input.ts';
import type { ReplicaControls } from '#runtime/controls/actions.ts';
import type { SeatTransfer } from '#ui/panels/bots/bot-seats.ts';
import type { LinearizabilityView } from '#ui/cluster/measure/room-measurements.ts';
import type { MessageCountsView } from '#ui/cluster/measure/message-meter.ts';
import type { TabHealth } from '#ui/cluster/measure/tab-health.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { RoomMoveActions } from '#ui/cluster/status/facilitation.ts';
import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import type { RoomFilesState } from '#runtime/room/files/room-files.ts';
import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import type { SaveRunOptions } from '#runtime/room/recording/saved-run.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
import type { RoomSplitView } from '#ui/screens/groups/room-split-view.ts';
import type { LobbyView } from '#ui/screens/lobby/lobby-view.ts';
import type { PeopleSheetView } from '#ui/panels/people/people-view.ts';

/** All data of a room's screen, published as a whole. */
export interface RoomView extends StagePicture, ControlsView, LobbyView, PeopleSheetView {
  readonly header: RoomHeader;
  readonly events: readonly EventLogLine[];
  /** The space–time diagram; `null` before the first epoch. */
  readonly steps: SpaceTimeView | null;
  /** Whether this screen gets only some of the other replicas' messages while its inspector is closed. */
  readonly isPastCoarse: boolean;
  /** `null` unless the room is played by hand. */
  readonly pendingSteps: PendingStepsView<ManualStep> | null;
  readonly split: RoomSplitView;
  readonly files: RoomFilesState;
  readonly vitals: TabHealth;
  /** `null` if the protocol counts nothing. */
  readonly counts: MessageCountsView | null;
  readonly linearizability: LinearizabilityView;
  /** Bots' seats for latecomers; empty on the screens of guests. */
  readonly seatTransfers: readonly SeatTransfer[];
}

export interface RoomActions extends FacilitatorActions, RoomMoveActions, ReplicaControls {
  /** While the room is played by hand: lets messages in, or a timer expire. */
  stepByHand(step: ManualStep): void;
  /** Checks whether one order explains what clients saw; `local`: checks local reads too. */
  startLinearizabilityCheck(local: boolean): void;
  /** Saves everything that was signed in this epoch as a file. */
  saveTranscript(): void;
  /** What the replica of a point in the diagram knew at that step, from its recording. */
  readonly findStep: RecordedStepFinder;
  /** Saves recordings as a file, and resolves to those that are missing. */
  saveRun(options: SaveRunOptions): Promise<SavedRunHeader['missing']>;
  /** These seats run the sample in place of their files. For other seats than its own, the tab must be a facilitator's. */
  readonly giveSample: (seats: readonly ReplicaId[]) => void;
  /** An open inspector gets the full trace of each replica. */
  readonly setInspecting: (isInspecting: boolean) => void;
  leave(): void;
}
