/**
 * The six buttons of a replica: Crash, Pause, Cut, Lie, Clock and Disk. Each keeps its place, and becomes its opposite
 * while its fault lasts. None is disabled: one that cannot act now says why when it is pressed.
 */
import { isTrueClock, trueClock } from '#protocols/shared/contract/device-clock.ts';
import type { Terms } from '#protocols/shared/contract/terms.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ReplicaSettings, ReplicaAction } from '#runtime/controls/actions.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { LiarView } from '#ui/cluster/lies/forensics.ts';
import type { SeatTracker } from '#ui/cluster/model/seat-tracker.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import { type SeatView, isSeatAlive, isAwaitingFirstReport } from '#ui/cluster/model/seat-view.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import type { IconName } from '#ui/base/kit/icons.ts';
import { outageWaitMs } from './fault-forecast.ts';

/** The controls that open a choice, by the title of that choice. */
export type FaultPickerName = 'Lie' | 'Clock' | 'Disk';

export type ReplicaButtonAction =
  | { readonly type: 'perform'; readonly action: ReplicaAction }
  | { readonly type: 'open'; readonly choice: FaultPickerName }
  /** `why` is a sentence. */
  | { readonly type: 'refuse'; readonly why: string };

export interface ReplicaButtonView {
  /** The place of the button, which it keeps when it becomes its opposite. */
  readonly control: 'Crash' | 'Pause' | 'Cut' | FaultPickerName;
  readonly label: string;
  readonly icon: IconName;
  /** Its fault lasts, and a press ends it. */
  readonly isOpposite: boolean;
  readonly press: ReplicaButtonAction;
}

/** One line for Crash, Pause and Cut, or for their opposites. */
export interface OutageForecast {
  /** `Without you, 4 left, 3 needed:`; may be empty. */
  readonly count: string;
  /** `the room goes on.` */
  readonly outcome: string;
}

export interface ReplicaPanelView {
  /** In the order on the screen. While the replica is down, Restart has the places of Crash and Pause. */
  readonly buttons: readonly ReplicaButtonView[];
  readonly forecast: OutageForecast;
  /** Why this replica's disk cannot be wiped; `null` if it can. */
  readonly wipeDisabledBecause: string | null;
}

export interface ReplicaPanelState {
  /** How many voters must be alive and connected for the epoch to go on. */
  readonly quorum: number;
  /** The other voters that this screen has no reason to believe away. */
  readonly others: number;
  /** The other members of the cluster, with or without a vote. */
  readonly peers: number;
  readonly isVoter: boolean;
  readonly machine: ReplicaMachineState;
  /** How long commands wait if this replica goes away, in ms; 0 if they do not. */
  readonly waitMs: number;
  readonly settings: ReplicaSettings;
  /** How many writes its lying disk keeps in memory; while it is down, how many the crash has lost. */
  readonly unstoredWrites: number;
  readonly liar: Pick<LiarView, 'lying' | 'refusedBecause'>;
  readonly frozen: boolean;
  readonly wipeDisabledBecause: string | null;
  readonly terms: Terms;
}

export function replicaPanelViewOf(state: ReplicaPanelState): ReplicaPanelView {
  const machine = isDown(state) ? [restartButton(state)] : [crashButton, pauseButton(state)];
  return {
    buttons: [
      ...machine,
      cutButton(state),
      lieButton(state),
      clockButton(state),
      diskButton(state),
    ],
    forecast: forecastOf(state),
    wipeDisabledBecause: state.wipeDisabledBecause,
  };
}

const isDown = ({ machine }: ReplicaPanelState): boolean =>
  machine.condition === 'crashed' || machine.condition === 'halted';

const isCutOff = ({ settings, peers }: ReplicaPanelState): boolean =>
  peers > 0 && settings.faults.filter(({ cut }) => cut === 'both').length >= peers;

// The buttons

function button(
  control: ReplicaButtonView['control'],
  icon: IconName,
  action: ReplicaAction,
): ReplicaButtonView {
  return { control, label: control, icon, isOpposite: false, press: { type: 'perform', action } };
}

function opener(choice: FaultPickerName, icon: IconName): ReplicaButtonView {
  const press = { type: 'open', choice } as const;
  return { control: choice, label: `${choice}…`, icon, isOpposite: false, press };
}

/** The opposite of `first`, in its place. */
function undo(first: ReplicaButtonView, label: string, action: ReplicaAction): ReplicaButtonView {
  return { ...first, label, isOpposite: true, press: { type: 'perform', action } };
}

/** `why`: `null` if nothing speaks against the press. */
export function withPressRefused(view: ReplicaButtonView, why: string | null): ReplicaButtonView {
  return why === null ? view : { ...view, press: { type: 'refuse', why } };
}

const crashButton = button('Crash', 'crash', { type: 'crash' });

function restartButton({ machine }: ReplicaPanelState): ReplicaButtonView {
  const restart = undo(crashButton, 'Restart from its disk', { type: 'restart' });
  const why = machine.condition === 'halted' && machine.forGood ? machine.why : null;
  return withPressRefused({ ...restart, icon: 'restart' }, why);
}

function pauseButton({ machine, frozen }: ReplicaPanelState): ReplicaButtonView {
  const pause = button('Pause', 'pause', { type: 'pause' });
  if (machine.condition === 'paused') {
    return { ...undo(pause, 'Wake', { type: 'wake' }), icon: 'play' };
  }
  if (machine.condition === 'starting')
    return withPressRefused(pause, 'Your replica is still starting.');
  return withPressRefused(
    pause,
    frozen ? 'The room is frozen: all clocks stand still already.' : null,
  );
}

function cutButton(state: ReplicaPanelState): ReplicaButtonView {
  const cut = button('Cut', 'cut', { type: 'cutAll' });
  if (isCutOff(state)) return { ...undo(cut, 'Heal', { type: 'healLinks' }), icon: 'heal' };
  return withPressRefused(
    cut,
    state.peers === 0 ? 'Your replica is alone: it has no link to cut.' : null,
  );
}

function lieButton({ liar, machine }: ReplicaPanelState): ReplicaButtonView {
  const lie = opener('Lie', 'mask');
  if (liar.lying.length > 0) return undo(lie, 'Stop lying', { type: 'behave', behaviours: [] });
  // It will run before anybody has read the menu.
  return withPressRefused(lie, machine.condition === 'starting' ? null : liar.refusedBecause);
}

function clockButton({ settings }: ReplicaPanelState): ReplicaButtonView {
  const clock = opener('Clock', 'clock');
  if (isTrueClock(settings.clock)) return clock;
  return undo(clock, 'Reset clock', { type: 'setDevice', device: { clock: trueClock } });
}

function diskButton({ settings }: ReplicaPanelState): ReplicaButtonView {
  const disk = opener('Disk', 'disk');
  const repair = { type: 'setDevice', device: { disk: null } } as const;
  return settings.disk ? undo(disk, 'Repair disk', repair) : disk;
}

// The forecast

function forecastOf(state: ReplicaPanelState): OutageForecast {
  const { machine, others, quorum, waitMs, terms } = state;
  if (machine.condition === 'halted') return { count: '', outcome: machine.why };
  if (isDown(state)) return { count: '', outcome: memoryOf(state) };
  if (machine.condition === 'paused' || isCutOff(state)) {
    const voting = state.isVoter ? others + 1 : others;
    const outcome = voting >= quorum ? 'enough.' : 'too few.';
    return { count: `With you back, ${voting} can take part, ${quorum} needed:`, outcome };
  }
  const left = `${others} left, ${quorum} needed`;
  if (others < quorum) return { count: `Without you, ${left}:`, outcome: 'the room stops.' };
  const wait = waitMs > 0 ? terms.withoutLeader(waitMs) : '';
  if (wait !== '') return { count: 'Without you:', outcome: wait };
  return { count: `Without you, ${left}:`, outcome: 'the room goes on.' };
}

function memoryOf({ unstoredWrites: lost, terms }: ReplicaPanelState): string {
  if (lost === 0) return `It comes back with ${terms.onDisk}.`;
  return `It comes back without ${pluralize(lost, 'write')}, and counts as faulty.`;
}

// In a room

function wipeDisabledBecause(session: RoomSession): string | null {
  if (session.isFacilitator) return "The facilitator's key is on this disk too.";
  if (session.roomConfig?.bots.some(({ id }) => id === session.id)) {
    return 'Remove this bot and add another instead.';
  }
  return null;
}

interface RoomContext {
  readonly header: RoomHeader;
  readonly seats: readonly SeatView[];
  readonly liar: LiarView | null;
}

/** This tab's replica, whose picture is `own`; `null` without a seat. */
export function replicaPanelViewInRoom(
  session: RoomSession,
  own: SeatTracker,
  { header, seats, liar }: RoomContext,
): ReplicaPanelView | null {
  const { run, machine, freeze } = session;
  if (!run?.seated || !liar) return null;
  const voting = seats.filter(({ membership }) => membership === 'voter');
  const present = voting.filter(
    (seat) => isAwaitingFirstReport(seat) || (isSeatAlive(seat) && !seat.summary?.isRecovering),
  );
  const outage = {
    self: session.id,
    summary: own.summary,
    voters: voting.map(({ id }) => id),
    present: present.map(({ id }) => id),
  };
  return replicaPanelViewOf({
    quorum: header.quorum,
    others: present.filter(({ mine }) => !mine).length,
    peers: seats.filter(({ mine }) => !mine).length,
    isVoter: voting.some(({ mine }) => mine),
    machine: machine ?? { condition: 'starting' },
    waitMs: outageWaitMs(outage, run.genesis),
    settings: session.controls.settings,
    unstoredWrites: run.lostWrites.unstored?.writes ?? 0,
    liar,
    frozen: freeze.frozen,
    wipeDisabledBecause: wipeDisabledBecause(session),
    terms: protocolNamed(run.setting.protocol).terms,
  });
}
