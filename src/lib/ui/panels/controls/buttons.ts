/**
 * The six buttons of a replica: Crash, Pause, Cut, Lie, Clock and Disk. Each keeps its place, and becomes its opposite
 * while its fault lasts. None is disabled: one that cannot act now says why when it is pressed.
 */
import { isTrueClock, trueClock } from '#protocols/shared/contract/device-clock.ts';
import type { Terms } from '#protocols/shared/contract/terms.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ReplicaSettings, ReplicaAction } from '#runtime/controls/actions.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { MachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { LiarView } from '#ui/cluster/lies/forensics.ts';
import type { SeatFold } from '#ui/cluster/model/seat-fold.ts';
import type { RoomHeader } from '#ui/cluster/status/header.ts';
import { type SeatView, isAlive, isUnheard } from '#ui/cluster/model/seat.ts';
import { count } from '#ui/base/kit/words/amounts.ts';
import type { IconName } from '#ui/base/kit/icons.ts';
import { waitMsWithout } from './forecast.ts';

/** The controls that open a choice, by the title of that choice. */
export type ChoiceName = 'Lie' | 'Clock' | 'Disk';

export type Press =
  | { readonly type: 'perform'; readonly action: ReplicaAction }
  | { readonly type: 'open'; readonly choice: ChoiceName }
  /** `why` is a sentence. */
  | { readonly type: 'refuse'; readonly why: string };

export interface ButtonView {
  /** The place of the button, which it keeps when it becomes its opposite. */
  readonly control: 'Crash' | 'Pause' | 'Cut' | ChoiceName;
  readonly label: string;
  readonly icon: IconName;
  /** Its fault lasts, and a press ends it. */
  readonly isOpposite: boolean;
  readonly press: Press;
}

/** One line for Crash, Pause and Cut, or for their opposites. */
export interface Forecast {
  /** `Without you, 4 left, 3 needed:`; may be empty. */
  readonly count: string;
  /** `the room goes on.` */
  readonly outcome: string;
}

export interface ReplicaView {
  /** In the order on the screen. While the replica is down, Restart has the places of Crash and Pause. */
  readonly buttons: readonly ButtonView[];
  readonly forecast: Forecast;
  /** Why this replica's disk cannot be wiped; `null` if it can. */
  readonly diskKeptBecause: string | null;
}

export interface ReplicaFacts {
  /** How many voters must be alive and connected for the epoch to go on. */
  readonly quorum: number;
  /** The other voters that this screen has no reason to believe away. */
  readonly others: number;
  /** The other members of the cluster, with or without a vote. */
  readonly peers: number;
  readonly isVoter: boolean;
  readonly machine: MachineState;
  /** How long commands wait if this replica goes away, in ms; 0 if they do not. */
  readonly waitMs: number;
  readonly settings: ReplicaSettings;
  /** How many writes its lying disk keeps in memory; while it is down, how many the crash has lost. */
  readonly unstoredWrites: number;
  readonly liar: Pick<LiarView, 'lying' | 'refusedBecause'>;
  readonly frozen: boolean;
  readonly diskKeptBecause: string | null;
  readonly words: Terms;
}

export function replicaViewOf(facts: ReplicaFacts): ReplicaView {
  const machine = isDown(facts) ? [restartButton(facts)] : [crashButton, pauseButton(facts)];
  return {
    buttons: [
      ...machine,
      cutButton(facts),
      lieButton(facts),
      clockButton(facts),
      diskButton(facts),
    ],
    forecast: forecastOf(facts),
    diskKeptBecause: facts.diskKeptBecause,
  };
}

const isDown = ({ machine }: ReplicaFacts): boolean =>
  machine.condition === 'crashed' || machine.condition === 'halted';

const isCutOff = ({ settings, peers }: ReplicaFacts): boolean =>
  peers > 0 && settings.faults.filter(({ cut }) => cut === 'both').length >= peers;

// The buttons

function button(control: ButtonView['control'], icon: IconName, action: ReplicaAction): ButtonView {
  return { control, label: control, icon, isOpposite: false, press: { type: 'perform', action } };
}

function opener(choice: ChoiceName, icon: IconName): ButtonView {
  const press = { type: 'open', choice } as const;
  return { control: choice, label: `${choice}…`, icon, isOpposite: false, press };
}

/** The opposite of `first`, in its place. */
function undo(first: ButtonView, label: string, action: ReplicaAction): ButtonView {
  return { ...first, label, isOpposite: true, press: { type: 'perform', action } };
}

/** `why`: `null` if nothing speaks against the press. */
export function refusing(view: ButtonView, why: string | null): ButtonView {
  return why === null ? view : { ...view, press: { type: 'refuse', why } };
}

const crashButton = button('Crash', 'crash', { type: 'crash' });

function restartButton({ machine }: ReplicaFacts): ButtonView {
  const restart = undo(crashButton, 'Restart from its disk', { type: 'restart' });
  const why = machine.condition === 'halted' && machine.forGood ? machine.why : null;
  return refusing({ ...restart, icon: 'restart' }, why);
}

function pauseButton({ machine, frozen }: ReplicaFacts): ButtonView {
  const pause = button('Pause', 'pause', { type: 'pause' });
  if (machine.condition === 'paused') {
    return { ...undo(pause, 'Wake', { type: 'wake' }), icon: 'play' };
  }
  if (machine.condition === 'starting') return refusing(pause, 'Your replica is still starting.');
  return refusing(pause, frozen ? 'The room is frozen: all clocks stand still already.' : null);
}

function cutButton(facts: ReplicaFacts): ButtonView {
  const cut = button('Cut', 'cut', { type: 'cutAll' });
  if (isCutOff(facts)) return { ...undo(cut, 'Heal', { type: 'healLinks' }), icon: 'heal' };
  return refusing(cut, facts.peers === 0 ? 'Your replica is alone: it has no link to cut.' : null);
}

function lieButton({ liar, machine }: ReplicaFacts): ButtonView {
  const lie = opener('Lie', 'mask');
  if (liar.lying.length > 0) return undo(lie, 'Stop lying', { type: 'behave', behaviours: [] });
  // It will run before anybody has read the menu.
  return refusing(lie, machine.condition === 'starting' ? null : liar.refusedBecause);
}

function clockButton({ settings }: ReplicaFacts): ButtonView {
  const clock = opener('Clock', 'clock');
  if (isTrueClock(settings.clock)) return clock;
  return undo(clock, 'Reset clock', { type: 'setDevice', device: { clock: trueClock } });
}

function diskButton({ settings }: ReplicaFacts): ButtonView {
  const disk = opener('Disk', 'disk');
  const repair = { type: 'setDevice', device: { disk: null } } as const;
  return settings.disk ? undo(disk, 'Repair disk', repair) : disk;
}

// The forecast

function forecastOf(facts: ReplicaFacts): Forecast {
  const { machine, others, quorum, waitMs, words } = facts;
  if (machine.condition === 'halted') return { count: '', outcome: machine.why };
  if (isDown(facts)) return { count: '', outcome: memoryOf(facts) };
  if (machine.condition === 'paused' || isCutOff(facts)) {
    const voting = facts.isVoter ? others + 1 : others;
    const outcome = voting >= quorum ? 'enough.' : 'too few.';
    return { count: `With you back, ${voting} can take part, ${quorum} needed:`, outcome };
  }
  const left = `${others} left, ${quorum} needed`;
  if (others < quorum) return { count: `Without you, ${left}:`, outcome: 'the room stops.' };
  const wait = waitMs > 0 ? words.withoutLeader(waitMs) : '';
  if (wait !== '') return { count: 'Without you:', outcome: wait };
  return { count: `Without you, ${left}:`, outcome: 'the room goes on.' };
}

function memoryOf({ unstoredWrites: lost, words }: ReplicaFacts): string {
  if (lost === 0) return `It comes back with ${words.onDisk}.`;
  return `It comes back without ${count(lost, 'write')}, and counts as faulty.`;
}

// In a room

export function diskKeptBecause(session: RoomSession): string | null {
  if (session.isFacilitator) return "The facilitator's key is on this disk too.";
  if (session.roomConfig?.bots.some(({ id }) => id === session.id)) {
    return 'Remove this bot and add another instead.';
  }
  return null;
}

interface RoomFacts {
  readonly header: RoomHeader;
  readonly seats: readonly SeatView[];
  readonly liar: LiarView | null;
}

/** This tab's replica, whose picture is `own`; `null` without a seat. */
export function replicaViewIn(
  session: RoomSession,
  own: SeatFold,
  { header, seats, liar }: RoomFacts,
): ReplicaView | null {
  const { run, machine, freeze } = session;
  if (!run?.seated || !liar) return null;
  const voting = seats.filter(({ membership }) => membership === 'voter');
  const present = voting.filter(
    (seat) => isUnheard(seat) || (isAlive(seat) && !seat.summary?.isRecovering),
  );
  const departure = {
    self: session.id,
    summary: own.summary,
    voters: voting.map(({ id }) => id),
    present: present.map(({ id }) => id),
  };
  return replicaViewOf({
    quorum: header.quorum,
    others: present.filter(({ mine }) => !mine).length,
    peers: seats.filter(({ mine }) => !mine).length,
    isVoter: voting.some(({ mine }) => mine),
    machine: machine ?? { condition: 'starting' },
    waitMs: waitMsWithout(departure, run.genesis),
    settings: session.controls.settings,
    unstoredWrites: run.lostWrites.unstored?.writes ?? 0,
    liar,
    frozen: freeze.frozen,
    diskKeptBecause: diskKeptBecause(session),
    words: protocolNamed(run.setting.protocol).terms,
  });
}
