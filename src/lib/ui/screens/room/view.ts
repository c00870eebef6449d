/** What the screen of a live room shows, and what a person can do on it. Components take both as props. */
import type { WaitingView } from '#ui/panels/controls/hand/waiting.ts';
import type { ControlsView } from '#ui/panels/controls/view.ts';
import type { HandStep } from '#runtime/tab/replica/waiting.ts';
import type { ReplicaControls } from '#runtime/controls/actions.ts';
import type { SeatGift } from '#ui/panels/bots/bots.ts';
import type { LinearizabilityView } from '#ui/cluster/measure/measured.ts';
import type { CountsView } from '#ui/cluster/measure/meter.ts';
import type { Vitals } from '#ui/cluster/measure/vitals.ts';
import type { FlightView } from '#ui/cluster/model/flights.ts';
import type { RoomHeader } from '#ui/cluster/status/header.ts';
import type { MoveActions } from '#ui/cluster/status/facilitation.ts';
import type { StepsView } from '#ui/cluster/model/story/chart.ts';
import type { EventLine } from '#ui/cluster/model/story/event-book.ts';
import type { StoreView } from '#ui/cluster/model/store.ts';
import type { FilesState } from '#runtime/room/files/room-files.ts';
import type { RunLine } from '#runtime/room/recording/lines.ts';
import type { SaveOptions } from '#runtime/room/recording/saved-run.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/orders.ts';
import type { FindStep } from '#ui/cluster/diagram/recorded-steps.ts';
import type { LobbyView } from '#ui/screens/lobby/view.ts';
import type { PeopleSheetView } from '#ui/panels/people/people.ts';

/** All data of a room's screen, published as a whole. */
export interface RoomView extends ControlsView, LobbyView, PeopleSheetView {
  readonly header: RoomHeader;
  readonly flights: readonly FlightView[];
  readonly events: readonly EventLine[];
  /** The space–time diagram; `null` before the first epoch. */
  readonly steps: StepsView | null;
  readonly store: StoreView;
  /** `null` unless the room is played by hand. */
  readonly hand: WaitingView<HandStep> | null;
  readonly files: FilesState;
  readonly vitals: Vitals;
  /** `null` if the protocol counts nothing. */
  readonly counts: CountsView | null;
  readonly linearizability: LinearizabilityView;
  /** Bots' seats for latecomers; empty on the screens of guests. */
  readonly gifts: readonly SeatGift[];
}

export interface RoomActions extends FacilitatorActions, MoveActions, ReplicaControls {
  /** While the room is played by hand: lets messages in, or a timer expire. */
  stepByHand(step: HandStep): void;
  /** Checks whether one order explains what clients saw; `local`: checks local reads too. */
  startLinearizabilityCheck(local: boolean): void;
  /** Saves everything that was signed in this epoch as a file. */
  saveTranscript(): void;
  /** What the replica of a point in the diagram knew at that step, from its recording. */
  readonly findStep: FindStep;
  /** Saves recordings as a file, and resolves to those that are missing. */
  saveRun(options: SaveOptions): Promise<RunLine['missing']>;
  leave(): void;
}
