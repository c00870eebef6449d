/** Words for a lie that is in force: what the liar does, and what the lie still waits for. */
import type { BehaviourKind, LieTrigger } from '#protocols/shared/checking/behaviour.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import { partitionSideWith } from '#ui/cluster/model/partition.ts';
import { isLeading, isVotingNow, type SeatView } from '#runtime/cluster/seat-view.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import type { NumberedLie } from '#runtime/tab/worker-messages.ts';
import { unreachedFrom } from './told/told-lies.ts';

/** What screens need to know of a lie on a protocol's menu. */
export type LieDescription = Pick<
  BehaviourKind<unknown, unknown, unknown>,
  'id' | 'title' | 'waitsFor' | 'tellsWords' | 'needsOwnVote' | 'targetsHalf'
>;

/** Turns a lie's title into a statement: `When you lead, invent a command` becomes `You invent a command.` */
export function lieInPresentTense(title: string): string {
  const imperative = title.replace(/^(When|As|In|With) [^,]*, /, '');
  return `You ${imperative.charAt(0).toLowerCase()}${imperative.slice(1)}.`;
}

export interface LiarSituation {
  /** The liar's own seat, among `seats`. */
  readonly seat: SeatView;
  readonly seats: readonly SeatView[];
  /** The seats that the lie is aimed at, and that are still in the cluster. */
  readonly victims: readonly SeatView[];
  readonly protocol: AnyOutline;
  /** The names of the switches that are on. */
  readonly switches: readonly string[];
  /** How many replicas a decision needs. */
  readonly quorum: number;
  /** Whether the lie has reached a victim before. */
  readonly isTold: boolean;
}

/** Completes the sentence "It waits for …"; `null` if the lie waits for nothing. */
export function lieWaitText(lie: LieDescription, situation: LiarSituation): string | null {
  // Two words are told for one slot only. A leader needs no write for that.
  if (lie.tellsWords && situation.isTold) return null;
  const leadsWithWords = lie.tellsWords && lie.waitsFor === 'leading' && isLeading(situation.seat);
  const occasion = occasionText(leadsWithWords ? 'message' : lie.waitsFor, situation);
  if (occasion === null) return null;
  const obstacle = obstacleText(lie, situation) ?? missingVictimText(lie, situation);
  if (obstacle) return obstacle;
  // Say "may need a quorum", because some lies need only a proposal, and others a vote or a commit.
  const hasQuorum = sideOf(situation).filter(isVotingNow).length >= situation.quorum;
  if (situation.isTold && goesOn(lie, situation, hasQuorum)) return null;
  if (!hasQuorum) return `${occasion}, and may need a quorum`;
  return lacksLeader(lie, situation) ? `${occasion}, and may need a leader` : occasion;
}

/**
 * For a lie that waits for the liar's turn: what the replica does, or has done, without one. Otherwise empty.
 * @param told the first report of the lie that has reached a victim
 */
export function outOfTurnText(
  { tellsWords }: LieDescription,
  told: NumberedLie | undefined,
): string {
  if (tellsWords !== 'in its turn') return '';
  if (!told) return 'Without a turn, you propose out of turn.';
  // In its turn, an honest replica would have proposed too. A repetition has only one of the blocks.
  const blockCount = told.sent.filter(({ carries }) => carries).length;
  return told.instead.length === 0 && blockCount > 1
    ? 'You got no turn, so you proposed out of turn.'
    : '';
}

/** Whether the lie waits for a command, and the liar's side has no leader that could propose one. */
function lacksLeader({ waitsFor, tellsWords }: LieDescription, situation: LiarSituation): boolean {
  const isForCommand =
    tellsWords !== undefined || ['command', 'two commands', 'following'].includes(waitsFor);
  const hasLeader = sideOf(situation).some((seat) => isVotingNow(seat) && isLeading(seat));
  return isForCommand && Boolean(situation.protocol.terms.staleLeaderText) && !hasLeader;
}

/** Whether a lie that was told has further occasions. With rotating leaders, the role that it needs soon returns. */
function goesOn(
  { waitsFor }: LieDescription,
  { seat, protocol }: LiarSituation,
  hasQuorum: boolean,
): boolean {
  if (!hasQuorum) return waitsFor === 'message';
  if (!protocol.terms.staleLeaderText) return true;
  return isLeading(seat)
    ? waitsFor !== 'following'
    : !['leading', 'taking over', 'command of another'].includes(waitsFor);
}

/** The seats on the liar's side of any partition, including the liar. */
const sideOf = ({ seat, seats }: LiarSituation): readonly SeatView[] =>
  partitionSideWith(seat.id, seats) ?? seats;

/** Names what must happen before the replica can tell any lie; `null` if nothing blocks it. */
function obstacleText({ needsOwnVote }: LieDescription, situation: LiarSituation): string | null {
  const { seat, seats, protocol } = situation;
  const { condition, summary } = seat;
  if (condition === 'frozen') return situation.isTold ? null : 'the end of the freeze';
  if (condition !== 'running') return 'your replica to run';
  if (summary?.assumptionBroken || summary?.isRecovering) return 'your replica to vote again';
  if (seats.length > 1 && sideOf(situation).length === 1) return 'a link to the others';
  const hasLeftView = protocol.neverRejoinsView && summary?.role === 'candidate';
  return needsOwnVote && hasLeftView ? 'the next view' : null;
}

/** Names the victim that the lie still lacks; `null` if it has one, or needs none because it targets clients. */
function missingVictimText(lie: LieDescription, situation: LiarSituation): string | null {
  const { seat, seats, victims } = situation;
  const missing = missingOneOfText(victims, lie, situation);
  // Each of two words needs a receiver.
  const rest = lie.tellsWords ? seats.filter((one) => one !== seat && !victims.includes(one)) : [];
  return missing ?? (rest.length > 0 ? missingOneOfText(rest, lie, situation) : null);
}

function missingOneOfText(
  victims: readonly SeatView[],
  lie: LieDescription,
  { seat, seats, protocol }: LiarSituation,
): string | null {
  const unreached = unreachedFrom(seat.id, seats);
  const isAway = ({ id }: SeatView): boolean => unreached.includes(id);
  if (!victims.every(isAway)) return null;
  // A wiped replica never comes back: its owner returns under a new key.
  const [first, ...more] = victims.filter(({ condition }) => condition !== 'wiped');
  if (first)
    return `${bidiIsolate(first.name)}${more.length > 0 ? ' or another victim' : ''} to come back`;
  const isForReplicas = lie.targetsHalf || lie.waitsFor === 'leading' || protocol.instances;
  return isForReplicas || victims.length > 0 ? 'a replica to lie to' : null;
}

/**
 * Whether writes alone bring the occasion for a lie, without a fault. Where leaders take turns, they also bring each role.
 */
export function comesWithWrites(
  occasion: LieTrigger,
  { terms }: Pick<AnyOutline, 'terms'>,
  { isLeader }: { readonly isLeader: boolean },
): boolean {
  if (occasion === 'command of another') return isLeader || !terms.staleLeaderText;
  if (occasion !== 'leading' && occasion !== 'following') {
    return occasion === 'message' || occasion === 'command';
  }
  return !terms.staleLeaderText || isLeader === (occasion === 'leading');
}

/** Names the press that a waiting lie needs; empty if no single kind of press is enough. */
export function liePressText(lie: LieDescription, situation: LiarSituation): string {
  const { seat, protocol } = situation;
  const isLeader = isLeading(seat);
  if (lie.tellsWords) return '';
  if (protocol.instances || !comesWithWrites(lie.waitsFor, protocol, { isLeader })) return '';
  if (lieWaitText(lie, situation) !== occasionText(lie.waitsFor, situation)) return '';
  if (lie.waitsFor === 'command of another') return 'Ask somebody else to write a word.';
  const needsTurn = lie.waitsFor === 'leading' && !protocol.terms.staleLeaderText;
  return needsTurn ? 'Write a few words to trigger it.' : 'Write a word to trigger it.';
}

function turnText({ protocol, switches }: LiarSituation): string {
  const mayBeSkipped = protocol.switches.some(
    ({ name, skipsSlowLeaders }) => skipsSlowLeaders && switches.includes(name),
  );
  return mayBeSkipped ? 'your turn to lead, which only fast voters get' : 'your turn to lead';
}

function occasionText(occasion: LieTrigger, situation: LiarSituation): string | null {
  const { seat, protocol } = situation;
  const isLeader = isLeading(seat);
  const work = protocol.instances ? 'the next input' : 'the next command';
  switch (occasion) {
    case 'nothing':
      return null;
    case 'message':
      return 'the next message';
    case 'command':
      return work;
    case 'command of another':
      return isLeader || !protocol.terms.staleLeaderText
        ? 'a command of another person'
        : turnText(situation);
    case 'command of a watcher':
      return 'a command of a person without a seat';
    case 'two commands':
      return 'two commands at once';
    case 'leading':
      return isLeader ? work : turnText(situation);
    case 'following':
      return isLeader ? 'another replica to lead' : work;
    case 'election':
      return 'a change of leader';
    case 'taking over':
      return 'your turn as the new leader';
    case 'timeout':
      return 'a timeout';
    case 'checkpoint':
      return 'the next checkpoint';
    case 'catching up':
      return 'a replica that must catch up';
  }
}
