/**
 * The fault buttons of a replica: Crash, Cut off, Lie and More faults, which opens Pause, Clock, Disk and My links.
 * While a fault is active, its button undoes it (Crash becomes Restart). An unavailable button explains why when
 * pressed.
 */
import { isAccurateClock, accurateClock } from '#protocols/shared/contract/device-clock.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ReplicaSettings, FaultAction } from '#runtime/controls/actions.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import type { IconName } from '#ui/base/kit/graphics/icons.ts';
import { dockLineText, type DockLine } from './dock-line.ts';
import { outageOf, type OutageRemainder } from './fault-forecast.ts';

/** Identifies a button. The id stays the same when the label flips, as from Crash to Restart. */
export type ReplicaControl =
  | 'Messages'
  | 'Crash'
  | 'Cut'
  | 'Lie'
  | 'More'
  | 'Pause'
  | 'Clock'
  | 'Disk'
  | 'Links';

export type ReplicaButtonAction =
  | { readonly type: 'perform'; readonly action: FaultAction }
  /** Opens the button's popover or picker. */
  | { readonly type: 'open' }
  /** Refuses the press, and shows the sentence `why`. */
  | { readonly type: 'refuse'; readonly why: string };

export interface ReplicaButtonView {
  readonly control: ReplicaControl;
  readonly label: string;
  readonly icon: IconName;
  /** Whether the button's fault is active, so that a press ends it. */
  readonly isOpposite: boolean;
  readonly press: ReplicaButtonAction;
}

export interface ReplicaPanelView {
  /** The four buttons of the dock, in display order. */
  readonly buttons: readonly ReplicaButtonView[];
  /** The four buttons in the *More faults* popover. */
  readonly moreButtons: readonly ReplicaButtonView[];
  /** A shortcut that ends the first active fault of `moreButtons`; `null` if none is active. */
  readonly undo: { readonly label: string; readonly action: FaultAction } | null;
  /** The status line: the replica's current fault, or else a forecast of how the cluster would do without it. */
  readonly line: DockLine;
  /** Why this replica's disk cannot be wiped; `null` if it can. */
  readonly wipeDisabledBecause: string | null;
}

export interface ReplicaPanelState extends OutageRemainder {
  /** Set if another replica's screen shows the card. Its sentences then have this name in place of "you". */
  readonly name?: string | undefined;
  /** How many voters must be alive and connected for the cluster to go on. */
  readonly quorum: number;
  /** The other members of the cluster, with or without a vote. */
  readonly peers: readonly ReplicaId[];
  readonly machine: ReplicaMachineState;
  /** Why the replica has stopped voting; `null` if it has not. */
  readonly assumptionBroken: string | null;
  readonly settings: ReplicaSettings;
  /** The number of writes that a lying disk holds only in memory or, after a crash, the number that it lost. */
  readonly unstoredWrites: number;
  readonly liar: Pick<LiarView, 'lying' | 'refusedBecause' | 'isDeclared' | 'doing' | 'waitsFor'>;
  readonly frozen: boolean;
  /** Set if the cluster has committed its end, and the next one has not begun. */
  readonly hasEnded?: boolean;
  readonly wipeDisabledBecause: string | null;
  readonly terms: Terms;
}

export function replicaPanelViewOf(state: ReplicaPanelState): ReplicaPanelView {
  const moreButtons = [pauseButton, clockButton, diskButton, linksButton].map((of) => of(state));
  return {
    buttons: [crashButton(state), cutButton(state), lieButton(state), more],
    moreButtons,
    undo: undoOf(moreButtons, state),
    line: stateLineOf(state) ?? forecastOf(state),
    wipeDisabledBecause: state.wipeDisabledBecause,
  };
}

/** The card of a replica whose state is unknown. Each button refuses a press with the words of `line`. */
export function refusingPanelView(line: DockLine): ReplicaPanelView {
  const buttons = [crash, cutOff, lie, more].map((one) => unless(dockLineText(line), one));
  return { buttons, moreButtons: [], undo: null, line, wipeDisabledBecause: dockLineText(line) };
}

const you = ({ name }: ReplicaPanelState): string => (name ? bidiIsolate(name) : 'you');

const your = ({ name }: ReplicaPanelState, pronoun = 'your'): string =>
  name ? `${bidiIsolate(name)}’s` : pronoun;

const isDown = ({ machine }: ReplicaPanelState): boolean =>
  machine.condition === 'crashed' || machine.condition === 'halted';

const isCutOff = ({ settings, peers }: ReplicaPanelState): boolean =>
  peers.length > 0 &&
  peers.every((id) => settings.faults.some(({ peer, cut }) => peer === id && cut === 'both'));

// The buttons

function button(
  control: ReplicaControl,
  label: string,
  icon: IconName,
  action: FaultAction,
): ReplicaButtonView {
  return { control, label, icon, isOpposite: false, press: { type: 'perform', action } };
}

function opener(control: ReplicaControl, label: string, icon: IconName): ReplicaButtonView {
  return { control, label, icon, isOpposite: false, press: { type: 'open' } };
}

/** A button that ends a fault. */
function opposite(...parts: Parameters<typeof button>): ReplicaButtonView {
  return { ...button(...parts), isOpposite: true };
}

/** Makes the button refuse presses with the reason `why`. Returns it unchanged if `why` is `null`. */
function unless(why: string | null, view: ReplicaButtonView): ReplicaButtonView {
  return why === null ? view : { ...view, press: { type: 'refuse', why } };
}

const crash = button('Crash', 'Crash', 'crash', { type: 'crash' });
const cutOff = button('Cut', 'Cut off', 'cut', { type: 'cutAll' });
const lie = opener('Lie', 'Lie…', 'mask');
const more = opener('More', 'More faults', 'more');

const whyNoLinks = ({ peers }: ReplicaPanelState): string | null =>
  peers.length === 0 ? 'Your replica is alone: it has no link to cut.' : null;

function crashButton(state: ReplicaPanelState): ReplicaButtonView {
  if (!isDown(state)) return crash;
  const { machine } = state;
  const why = machine.condition === 'halted' && machine.forGood ? machine.why : null;
  return unless(why, opposite('Crash', 'Restart', 'restart', { type: 'restart' }));
}

function cutButton(state: ReplicaPanelState): ReplicaButtonView {
  if (isCutOff(state)) return opposite('Cut', 'Reconnect', 'heal', { type: 'healLinks' });
  return unless(whyNoLinks(state), cutOff);
}

function lieButton(state: ReplicaPanelState): ReplicaButtonView {
  const { liar, machine } = state;
  if (liar.lying.length > 0) {
    return opposite('Lie', 'Stop lying', 'mask', { type: 'behave', behaviours: [] });
  }
  // Do not refuse while the replica starts: it will be running by the time the user has read the menu.
  const why = machine.condition === 'starting' ? null : liar.refusedBecause;
  return unless(why?.replace(/^Your/, your(state, 'Your')) ?? null, lie);
}

function pauseButton(state: ReplicaPanelState): ReplicaButtonView {
  const { condition } = state.machine;
  if (condition === 'paused') return opposite('Pause', 'Wake', 'play', { type: 'wake' });
  const pause = button('Pause', 'Pause', 'pause', { type: 'pause' });
  const replica = `${your(state, 'Your')} replica`;
  if (isDown(state)) return unless(`${replica} is not running.`, pause);
  if (condition === 'starting') return unless(`${replica} is still starting.`, pause);
  return unless(state.frozen ? 'The room is frozen: all clocks stand still already.' : null, pause);
}

function clockButton({ settings }: ReplicaPanelState): ReplicaButtonView {
  if (isAccurateClock(settings.clock)) return opener('Clock', 'Clock…', 'clock');
  const reset = { type: 'setDevice', device: { clock: accurateClock } } as const;
  return opposite('Clock', 'Reset clock', 'clock', reset);
}

function diskButton({ settings }: ReplicaPanelState): ReplicaButtonView {
  if (!settings.disk) return opener('Disk', 'Disk…', 'disk');
  return opposite('Disk', 'Repair disk', 'disk', { type: 'setDevice', device: { disk: null } });
}

const linksButton = (state: ReplicaPanelState): ReplicaButtonView =>
  unless(whyNoLinks(state), opener('Links', state.name ? 'Links…' : 'My links', 'link'));

function undoOf(
  buttons: readonly ReplicaButtonView[],
  state: ReplicaPanelState,
): ReplicaPanelView['undo'] {
  for (const { isOpposite, label, press } of buttons) {
    if (isOpposite && press.type === 'perform') return { label, action: press.action };
  }
  // A replica that is cut off needs no undo button, because *Reconnect* already heals its links.
  if (state.settings.faults.length === 0 || isCutOff(state)) return null;
  return { label: `Heal ${state.name ? 'its' : 'my'} links`, action: { type: 'healLinks' } };
}

// The status line

/** Describes the replica's current fault; `null` if the replica is running, connected and honest. */
function stateLineOf(state: ReplicaPanelState): DockLine | null {
  const { machine, assumptionBroken, liar } = state;
  if (machine.condition === 'halted') return { main: machine.why, tone: 'fail' };
  if (isDown(state)) return { main: 'Crashed.', after: memoryOf(state), tone: 'unknown' };
  if (assumptionBroken !== null) {
    return { main: 'It stopped voting:', after: assumptionBroken, tone: 'fail' };
  }
  if (machine.condition === 'paused') return awayLine('Paused.', state);
  if (isCutOff(state)) return awayLine('Cut off.', state);
  if (liar.lying.length === 0) return null;
  return { main: lieStatusOf(state), tone: 'fail' };
}

function lieStatusOf(state: ReplicaPanelState): string {
  const { isDeclared, doing, waitsFor } = state.liar;
  const subject = `${your(state, 'Your')} lie`;
  if (!isDeclared || doing === '') return `${subject} has changed nothing yet.`;
  if (waitsFor === null) return state.name ? doing.replace(/^You/, `As ${you(state)}, you`) : doing;
  return `${subject} waits for ${waitsFor.replace(/^your/, state.name ? 'its' : 'your')}.`;
}

function memoryOf({ unstoredWrites: lost, terms }: ReplicaPanelState): string {
  if (lost === 0) return `It comes back with ${terms.durableStateText}.`;
  return `It comes back without ${pluralize(lost, 'write')}, and counts as faulty.`;
}

function awayLine(main: string, state: ReplicaPanelState): DockLine {
  const { withSelf, farSide, quorum } = state;
  if (isCutOff(state) && !farSide?.present) {
    const after = `${state.name ? 'It gets' : 'You get'} no news of the others.`;
    return { main, after, tone: 'unknown' };
  }
  const voting = withSelf + (isCutOff(state) ? (farSide?.present ?? 0) : 0);
  const after = `With ${you(state)} back: ${voting} reachable, ${quorum} needed.`;
  return { main, after, tone: 'unknown' };
}

function without(state: ReplicaPanelState, main: string, after = ''): DockLine {
  return { before: `Without ${you(state)},`, main, after, tone: 'plain' };
}

const subjectOf = ({ farSide, name }: ReplicaPanelState): string =>
  farSide ? `${name ? 'its' : 'your'} side` : 'the cluster';

/** Predicts how the cluster would do without this replica. Only replicas that are known to vote are counted. */
function forecastOf(state: ReplicaPanelState): DockLine {
  const { others, liars, quorum, canCommit, waitMs, farSide, terms } = state;
  const leaderless: DockLine = {
    main: `Without ${you(state)}:`,
    after: terms.leaderFailureText(waitMs),
    tone: 'plain',
  };
  if (state.hasEnded) return { main: 'This cluster has ended.', tone: 'plain' };
  if (state.lacksCommander) return leaderless;
  const outlook = canCommit ? 'goes on' : 'may go on';
  if (others >= quorum) {
    if (others - liars < quorum) return without(state, `${subjectOf(state)} depends on a liar.`);
    if (canCommit && waitMs > 0 && leaderless.after !== '') return leaderless;
    return without(state, `${subjectOf(state)} ${outlook}.`);
  }
  if (farSide && farSide.present >= quorum)
    return without(state, `${farSide.name}’s side ${outlook}.`);
  return shortageLineOf(state);
}

/** The forecast when fewer than a quorum of others are known to vote. Silent replicas are not assumed to have failed. */
function shortageLineOf(state: ReplicaPanelState): DockLine {
  const { others, unknown, awaited, withSelf, isSynchronous, quorum } = state;
  if (others + awaited >= quorum) {
    return { main: `No news of ${pluralize(awaited, 'replica')} yet.`, tone: 'plain' };
  }
  const isCertain = (known: number): boolean => !isSynchronous && known + unknown < quorum;
  if (withSelf >= quorum) {
    return isCertain(others)
      ? without(state, `${subjectOf(state)} stops:`, `${others} left, ${quorum} needed.`)
      : without(state, 'too few answer:', `${others} reachable, ${quorum} needed.`);
  }
  const main = isCertain(withSelf) ? `${subjectOf(state)} waits:` : 'too few answer:';
  const after = `${withSelf} reachable, ${quorum} needed.`;
  return { before: `Even with ${you(state)},`, main, after, tone: 'plain' };
}

// Building the panel for a live room

function wipeDisabledBecause(session: ScreenSession, { group }: RoomHeader): string | null {
  if (session.isFacilitator && group) return 'The key that started this group is on this disk too.';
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
  readonly name?: string;
}

/** Builds the panel for this tab's replica; `null` if the tab has no seat. */
export function replicaPanelViewInRoom(
  session: ScreenSession,
  { header, seats, liar, name }: RoomContext,
): ReplicaPanelView | null {
  const { run, machine, freeze } = session;
  if (!run?.seated || !liar) return null;
  const summary = seats.find(({ mine }) => mine)?.summary ?? null;
  return replicaPanelViewOf({
    ...outageOf(seats, { self: session.id, summary }, run.genesis),
    name,
    quorum: header.quorum,
    peers: seats.filter(({ mine }) => !mine).map(({ id }) => id),
    machine: machine ?? { condition: 'starting' },
    assumptionBroken: summary?.assumptionBroken ?? null,
    settings: session.controls.settings,
    unstoredWrites: run.lostWrites.unstored?.writes ?? 0,
    liar,
    frozen: freeze.frozen,
    hasEnded: header.facilitation.isBetweenEpochs,
    wipeDisabledBecause: wipeDisabledBecause(session, header),
    terms: protocolNamed(run.setting.protocol).terms,
  });
}
