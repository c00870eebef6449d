/**
 * The next thing to try in a demo: write; crash the leader; see what that did; partition; lie; the same lie under the other protocol; after
 * PBFT's conviction, a lie by hand; add a phone. It follows from what has happened, whichever button did that. Each fault
 * is repaired before the next one.
 */
import { protocolNamed } from '#protocols/registry.ts';
import type { DirectedKind } from '#protocols/shared/checking/desk-act.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { hasReplicaSettings, type FaultAction } from '#runtime/controls/actions.ts';
import { offeredWords, putLunch } from '#runtime/controls/sample-commands.ts';
import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { lastWriteOf } from '#ui/cluster/model/faces.ts';
import { suggestedPartition } from '#ui/cluster/model/partition.ts';
import { isLeading, isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { RoomActions, RoomView } from '../room-view.ts';
import { harmIn } from '#runtime/cluster/verdicts.ts';

/** What a visitor can have seen: `fork` is the harm of a lie without signatures, and `conviction` the proof of one. */
export const demoExperiments = [
  'write',
  'crash',
  'timeline',
  'partition',
  'fork',
  'conviction',
  'desk',
  'phone',
] as const;
export type Experiment = (typeof demoExperiments)[number];

export type DemoView = Pick<
  RoomView,
  | 'header'
  | 'seats'
  | 'commands'
  | 'convictions'
  | 'isForked'
  | 'slowWrite'
  | 'guests'
  | 'forensics'
  | 'docked'
  | 'desk'
> & { readonly timelineOpenings?: number };

/** What the button of a suggestion can do. */
export interface SuggestionActions extends Pick<
  RoomActions,
  | 'perform'
  | 'performAt'
  | 'giveDock'
  | 'partition'
  | 'repeatLieUnder'
  | 'changeCluster'
  | 'actAtDesk'
> {
  /** Gives the dock to `seat`, and opens its sheet of lies. */
  openLies(seat: ReplicaId): void;
  /** Gives the dock to `seat`, opens its desk, and sets *Stop at*. */
  openDesk(seat: ReplicaId, stopAt: readonly DirectedKind[]): void;
  openInvitation(): void;
  openTimeline(): void;
}

interface SuggestionButton {
  readonly label: string;
  readonly press: (on: SuggestionActions) => unknown;
}

export interface Suggestion {
  readonly text: string;
  /** Absent while the visitor should only watch. */
  readonly button?: SuggestionButton;
  /** Leaves out the steps before the lie. */
  readonly shortcut?: SuggestionButton;
  /** Whether the button tells the lie again, so that the headline need not offer that too. */
  readonly repeatsLie?: true;
}

export interface DemoProgress {
  readonly tried: readonly Experiment[];
  /** Whether a lie is new, just told, or about to be repeated, so that its result may still come. */
  readonly awaitsLie: boolean;
}

/** The experiments that `view` shows right now. */
export function experimentsIn(view: DemoView): readonly Experiment[] {
  const { header, seats, commands } = view;
  const hasStableLeader = leadershipOf(protocolNamed(header.protocol)) === 'stable';
  const crashed = seats.filter(({ condition, isInReach }) => isInReach && condition === 'crashed');
  const isShown: Record<Experiment, boolean> = {
    write: commands.some(({ state, served }) => state === 'done' && served === ''),
    crash: crashed.some(({ summary }) => summary?.role === 'leader' || !hasStableLeader),
    // Whoever goes on to the next fault is not asked again.
    timeline:
      Boolean(view.timelineOpenings) || header.partition !== null || liarsInReach(view).length > 0,
    partition: header.partition !== null,
    fork: lieResultIn(view) === 'fork',
    conviction: lieResultIn(view) === 'conviction',
    desk: stopsAtProposal(view),
    phone: view.guests.some(({ state }) => state === 'seated'),
  };
  return demoExperiments.filter((experiment) => isShown[experiment]);
}

/** `null` if nothing is left to try. */
export function suggestionOf(view: DemoView, progress: DemoProgress): Suggestion | null {
  if (view.header.partition) return endFault(view);
  if (stopsAtProposal(view)) return atDesk(view);
  const isUntried = (experiment: Experiment): boolean => !progress.tried.includes(experiment);
  const hasSeenBoth = !isUntried('fork') && !isUntried('conviction');
  const isLieUntried = view.header.lies && !hasSeenBoth;
  // Whoever has skipped ahead to both lies is not sent back to the first steps.
  const first = hasSeenBoth
    ? []
    : [
        isUntried('write') && withShortcut(write(view), view),
        isUntried('crash') && withShortcut(crashLeader(view), view),
        !isUntried('crash') && isUntried('timeline') && withShortcut(seeTimeline, view),
        isUntried('partition') && withShortcut(partition(view), view),
        isLieUntried && lie(view),
      ];
  const { protocol, lies } = view.header;
  const isDeskNext = protocol === 'pbft' && lies && !isUntried('conviction') && isUntried('desk');
  const byHand = isDeskNext && lieByHand(view);
  const untried = [byHand, ...first, isUntried('phone') && addPhone(view)].find((one) => one);
  if (!untried) return null;
  // The cluster must commit to pass on its store, so a fault can hold the change back.
  if (view.header.nextEpoch) return endFault(view) ?? { text: 'The cluster changes.' };
  const lieResult = isLieUntried && !byHand ? afterLie(view, progress) : null;
  return lieResult ?? repair(view) ?? watching(view) ?? untried;
}

function lieResultIn(view: DemoView): 'fork' | 'conviction' | null {
  // Too many liars can be convicted and still do harm.
  if (view.convictions.length > 0) return harmIn(view) || view.isForked ? null : 'conviction';
  if (protocolNamed(view.header.protocol).signed) return null;
  // A disk that has lost writes breaks Raft without any lie.
  if (view.seats.some(({ hasLostWrites }) => hasLostWrites)) return null;
  return harmIn(view) && view.seats.some(({ hasLied }) => hasLied) ? 'fork' : null;
}

/** The sentence before a suggestion that follows a conviction. The copies may hold the liar's word: it is a valid write. */
const outcomeOf = (view: DemoView): string =>
  lieResultIn(view) === 'conviction' ? 'No log has forked. ' : '';

export const liarsInReach = ({ seats }: DemoView): readonly SeatView[] =>
  seats.filter(({ liar, isInReach }) => isInReach && liar === 'declared');

/** What `seat` knows of its newest lie. This screen knows that only of its own replica, and of the one in the dock. */
export function liarViewOf({ docked, forensics }: DemoView, seat: SeatView): LiarView | null {
  if (docked?.seat.id === seat.id) return docked.view.forensics?.liar ?? null;
  return seat.mine ? (forensics?.liar ?? null) : null;
}

const leadersIn = ({ seats }: DemoView): readonly SeatView[] =>
  seats.filter((seat) => isLeading(seat) && isConfirmedLeader(seats, seat));

/** The leader, if this tab can act on it. */
const leaderInReach = (view: DemoView): SeatView | undefined =>
  leadersIn(view).find(({ isInReach }) => isInReach);

const ownSeatOf = ({ seats }: DemoView): SeatView | undefined =>
  seats.find(({ mine }) => mine) ?? seats.find(({ isInReach }) => isInReach);

/** Acts on a replica, and gives it the dock, where the visitor sees its own button for that. */
const actOn =
  ({ id }: SeatView, action: FaultAction) =>
  (on: SuggestionActions): void => {
    on.giveDock(id);
    on.performAt(id, action);
  };

// The experiments

function write(view: DemoView): Suggestion {
  if (view.commands.at(-1)?.state === 'waiting') return watchWrite;
  return { text: 'Each circle holds a copy of one word. Change it.', button: writeButton(view) };
}

const watchWrite: Suggestion = { text: 'Watch the word reach every copy.' };

function writeButton({ seats }: DemoView): SuggestionButton {
  const present = seats.map((seat) => lastWriteOf(seat)?.word);
  const word = offeredWords.find((one) => !present.includes(one)) ?? offeredWords[0];
  return {
    label: `Write “${word}”`,
    press: (on) => on.perform({ type: 'send', command: putLunch(word) }),
  };
}

function crashLeader(view: DemoView): Suggestion | null {
  const leader = leaderInReach(view);
  const isRotating = leadershipOf(protocolNamed(view.header.protocol)) === 'rotating';
  // Where the lead goes round, every replica soon has its turn.
  const victim = leader ?? (isRotating ? ownSeatOf(view) : undefined);
  if (!victim) {
    const isGuestLeading = leadersIn(view).length > 0;
    return isGuestLeading ? null : { text: 'Watch the replicas choose a leader.' };
  }
  return {
    text: 'Can the others go on without their leader?',
    button: { label: 'Crash the leader', press: actOn(victim, { type: 'crash' }) },
  };
}

const seeTimeline: Suggestion = {
  text: 'What did the crash do to the clients?',
  button: { label: 'See the timeline', press: (on) => on.openTimeline() },
};

function partition({ seats, header }: DemoView): Suggestion {
  return {
    text: 'What if the network breaks in two?',
    button: {
      label: 'Partition it',
      press: (on) => on.partition(suggestedPartition(seats, header.quorum)),
    },
  };
}

function lie(view: DemoView): Suggestion | null {
  const isStable = leadershipOf(protocolNamed(view.header.protocol)) === 'stable';
  const leader = isStable ? leaderInReach(view) : undefined;
  const liar = leader ?? ownSeatOf(view);
  if (!liar) return null;
  return {
    text: `What if ${leader ? 'the leader' : 'a replica'} tells two different words?`,
    button: { label: 'Make it lie…', press: (on) => on.openLies(liar.id) },
  };
}

/** Whoever knows the protocol need not try its crashes first. */
function withShortcut(step: Suggestion | null, view: DemoView): Suggestion | null {
  const press = view.header.lies && lie(view)?.button?.press;
  return step?.button && press ? { ...step, shortcut: { label: 'Skip to the lie', press } } : step;
}

const proposal: DirectedKind = { direction: 'out', kind: 'PRE-PREPARE' };

const stopsAtProposal = ({ desk }: DemoView): boolean =>
  desk?.desk?.stopAt.some(({ direction, kind }) => direction === 'out' && kind === proposal.kind) ??
  false;

/** PBFT tolerates one liar among four, so the lie by hand needs a cluster without one. */
function lieByHand(view: DemoView): Suggestion | null {
  if (view.convictions.length > 0 || view.seats.some(({ hasLied }) => hasLied)) {
    return {
      text: `${outcomeOf(view)}Can you lie better by hand, message by message?`,
      button: { label: 'Lie by hand', press: (on) => on.changeCluster({ state: 'empty' }) },
    };
  }
  const primary = leaderInReach(view);
  if (!primary)
    return leadersIn(view).length > 0 ? null : { text: 'The next step waits for a primary.' };
  return {
    text: `${primary.name} is the primary. Stop its next proposal before it leaves.`,
    button: { label: 'Open its messages', press: (on) => on.openDesk(primary.id, [proposal]) },
  };
}

/** The next press while the desk stops at proposals. */
function atDesk(view: DemoView): Suggestion {
  const rows = view.desk?.desk?.rows ?? [];
  if (rows.some(({ state }) => state === 'edited')) {
    return {
      text: 'Read what each replica did with it. Then let go.',
      button: { label: 'Go on', press: (on) => on.actAtDesk({ type: 'clear' }) },
    };
  }
  return rows.some(({ state }) => state === 'held')
    ? { text: 'Type another word, give it to one replica, and send both.' }
    : { text: 'The primary needs something to propose.', button: writeButton(view) };
}

function addPhone(view: DemoView): Suggestion {
  return {
    text: `${outcomeOf(view)}A phone can be a replica too, and lie to this screen.`,
    button: { label: 'Add a phone', press: (on) => on.openInvitation() },
  };
}

// Between the experiments

/** Waits for the result of a lie, and then leads to the other result. */
function afterLie(view: DemoView, { awaitsLie, tried }: DemoProgress): Suggestion | null {
  const result = lieResultIn(view);
  if (result === null) {
    const liars = liarsInReach(view);
    const liar = liars.find((seat) => liarViewOf(view, seat)?.isTold === false) ?? liars[0];
    if (awaitsLie) return repair(view) ?? { text: 'Watch what the lie does to the copies.' };
    return liar ? (repair(view) ?? withoutResult(view, liar)) : null;
  }
  const [text, protocol] =
    result === 'fork'
      ? (['One liar broke Raft. Can it break PBFT too?', 'pbft'] as const)
      : ([`${outcomeOf(view)}What does this lie do to Raft?`, 'raft'] as const);
  const label = `Try it under ${protocolNamed(protocol).title}`;
  // Nobody can repeat a lie by hand, so the visitor then tells a new one.
  const press = (on: SuggestionActions): unknown =>
    tried.includes('desk')
      ? on.changeCluster({ protocol, state: 'empty' })
      : on.repeatLieUnder(protocol);
  return { text, button: { label, press }, repeatsLie: true };
}

/** Gives up on a lie only once it has been told. */
function withoutResult(view: DemoView, seat: SeatView): Suggestion {
  const liar = liarViewOf(view, seat);
  if (!liar) {
    return {
      text: `Has ${seat.name} told the lie yet?`,
      button: { label: `Control ${seat.name}`, press: (on) => on.giveDock(seat.id) },
    };
  }
  if (!liar.isTold) {
    const text = `The lie is not told yet.${liar.waitsFor ? ` It waits for ${liar.waitsFor}.` : ''}`;
    return liar.press ? { text, button: writeButton(view) } : { text };
  }
  return {
    text: 'The copies still agree. Stop, and try another lie.',
    button: { label: 'Stop this lie', press: actOn(seat, { type: 'behave', behaviours: [] }) },
  };
}

function repair(view: DemoView): Suggestion | null {
  if (!harmIn(view) && !view.isForked) return endFault(view);
  return {
    text: `${lieResultIn(view) === 'fork' ? 'The lie broke Raft. ' : ''}These copies will not agree again.`,
    button: { label: 'Start again', press: (on) => on.changeCluster({ state: 'empty' }) },
  };
}

/** Links come first: behind a cut, this screen would not learn that a replica runs again. */
function endFault({ header, seats }: DemoView): Suggestion | null {
  if (header.partition) {
    return {
      text: `A side needs ${header.quorum} replicas to get new words.`,
      button: { label: 'Heal it', press: (on) => on.partition(null) },
    };
  }
  const inReach = seats.filter(({ isInReach }) => isInReach);
  const faulty = inReach.find(hasReplicaSettings);
  if (faulty) return bringBack(faulty, 'Heal', { type: 'healMine' });
  const crashed = inReach.find(({ condition }) => condition === 'crashed');
  if (crashed) return bringBack(crashed, 'Restart', { type: 'restart' });
  const paused = inReach.find(({ condition }) => condition === 'paused');
  return paused ? bringBack(paused, 'Wake', { type: 'wake' }) : null;
}

const bringBack = (seat: SeatView, verb: string, action: FaultAction): Suggestion => ({
  text: `Watch the others. Then bring ${seat.name} back.`,
  button: { label: `${verb} ${seat.name}`, press: actOn(seat, action) },
});

/**
 * Keeps the next experiment back while a write plays, or while it would be a second fault. It waits for no guest, who
 * could stay down for ever.
 */
function watching({ slowWrite, seats, guests }: DemoView): Suggestion | null {
  if (slowWrite) return watchWrite;
  const missing = seats.find(
    (seat) => !isSeatAlive(seat) && !guests.some(({ id }) => id === seat.id),
  );
  return missing ? { text: `The next step waits for ${missing.name}.` } : null;
}
