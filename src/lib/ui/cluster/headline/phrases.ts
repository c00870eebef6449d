/** The parts that headlines share. Each phrase that makes a claim is formed from {@link Situation.claims}. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { spareFaultVerb } from '#ui/cluster/lies/fault-budget.ts';
import { instanceSentence } from '#ui/cluster/model/consensus-instances.ts';
import { isLeading, isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import { countsAsLiar, leadershipOf } from './claims.ts';
import type { Absence } from './reach.ts';
import type { Situation } from './situation.ts';
import { isUntrusted } from '#runtime/cluster/verdicts.ts';

/** A verb phrase in its singular and plural forms: `['leads', 'lead']`. The subject "you" takes the plural. */
export type Predicate = readonly [singular: string, plural: string];

/** Joins the parts that are not empty. */
export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

export const seatsWithIds = ({ picture }: Situation, ids: readonly ReplicaId[]): SeatView[] =>
  picture.seats.filter(({ id }) => ids.includes(id));

function listOf({ you }: Situation, seats: readonly SeatView[], pronoun: string): string {
  const others = seats.flatMap((seat) => (seat === you ? [] : bidiIsolate(seat.name)));
  const names = others.length < seats.length ? [pronoun, ...others] : others;
  return formatShortList(names, names.length > 3 ? 2 : 3);
}

/** Lists the names for use inside a sentence: `you and Ben`. */
export const namesOf = (situation: Situation, seats: readonly SeatView[]): string =>
  listOf(situation, seats, 'you');

/** Builds the subject and verb that start a sentence: `Ana leads`, `You lead`, `You, Ben and 3 more lead`. */
export function clause(situation: Situation, seats: readonly SeatView[], [one, many]: Predicate) {
  const isSingular = seats.length === 1 && seats[0] !== situation.you;
  return `${listOf(situation, seats, 'You')} ${isSingular ? one : many}`;
}

/** The possessive form of a seat's name, such as `Ana’s`. For this screen's own replica, it is `pronoun`. */
export const possessive = ({ you }: Situation, seat: SeatView, pronoun = 'your'): string =>
  seat === you ? pronoun : `${bidiIsolate(seat.name)}’s`;

export const leads = (situation: Situation, leader: SeatView): string =>
  clause(situation, [leader], ['leads', 'lead']);

/** The protocol's word for making progress (commit, decide or store), as a verb and as a noun. */
export function goalOf({ protocol }: Situation): { verb: string; noun: string } {
  if (protocol.instances) return { verb: 'decide', noun: 'decision' };
  return protocol.isUnordered
    ? { verb: 'store writes', noun: 'write' }
    : { verb: 'commit', noun: 'commit' };
}

export const isStalled = ({ claims, voters }: Situation): boolean =>
  claims.cannotCommit.length === voters.length;

/** Whether this screen gets reports from a quorum of active voters that are on one side of any partition. */
export const reachesQuorum = ({ up, sides, picture }: Situation): boolean =>
  sides.some(
    (side) =>
      side.filter((seat) => isVotingSeat(seat) && up.includes(seat)).length >=
      picture.header.quorum,
  );

export const needsLeader = ({ protocol, leader }: Situation): boolean =>
  leadershipOf(protocol) === 'stable' && !leader;

/** The replicas that wear a crown on the ring, and take part. Without a {@link Situation.leader}, too few follow them. */
export const claimantsOf = (situation: Situation): readonly SeatView[] =>
  situation.up.filter((seat) => isLeading(seat) && !isCutOff(situation, seat));

/** Says that there is no leader: `usual`, unless the ring shows a crown that would contradict it. */
export function vacancySentence(situation: Situation, usual: string): string {
  const claimants = claimantsOf(situation);
  if (claimants.length === 0) return usual;
  return `${clause(situation, claimants, ['claims', 'claim'])} to lead.`;
}

export const absencePredicates: Readonly<Record<Absence | 'cut off', Predicate>> = {
  crashed: ['has crashed', 'have crashed'],
  paused: ['is paused', 'are paused'],
  stopped: ['has stopped', 'have stopped'],
  wiped: ['has lost its disk', 'have lost their disks'],
  removed: ['was removed', 'were removed'],
  recovering: ['is recovering', 'are recovering'],
  starting: ['is starting', 'are starting'],
  silent: ['is not reachable', 'are not reachable'],
  awaited: ['has sent no news yet', 'have sent no news yet'],
  unrecorded: ['was not recorded', 'were not recorded'],
  'cut off': ['is cut off', 'are cut off'],
};

export const isCutOff = ({ sides }: Situation, seat: SeatView): boolean =>
  sides.length > 1 && sides.some((side) => side.length === 1 && side[0] === seat);

/** Why `seat` takes no part in the cluster; `undefined` if it does. */
export function whyAway(situation: Situation, seat: SeatView): Absence | 'cut off' | undefined {
  const absence = situation.absences.get(seat.id);
  const isExplained = absence !== undefined && absence !== 'silent';
  return !isExplained && isCutOff(situation, seat) ? 'cut off' : absence;
}

/** One sentence for each kind of absence among `seats`: `Ben and Cleo have crashed.` */
export function absenceSentences(situation: Situation, seats: readonly SeatView[]): string[] {
  const kinds = new Set(seats.flatMap((seat) => whyAway(situation, seat) ?? []));
  return [...kinds].map((kind) => {
    const group = seats.filter((seat) => whyAway(situation, seat) === kind);
    return `${clause(situation, group, absencePredicates[kind])}.`;
  });
}

/** States the quorum: `A commit needs 3 of 5 replicas.` */
export function needSentence(situation: Situation): string {
  const { protocol, picture, voters } = situation;
  if (protocol.timing === 'synchronous') {
    return 'Each round needs all messages in time.';
  }
  const { quorum } = picture.header;
  const needed =
    voters.length === 1 ? 'the only replica' : `${quorum} of ${voters.length} replicas`;
  return `A ${goalOf(situation).noun} needs ${needed}.`;
}

/**
 * Says how many more faults are tolerated: `A commit needs 3 of 4 replicas, so 1 may fail or lie.` Liars count as
 * failed.
 */
export function marginSentence(situation: Situation): string {
  const { protocol, picture, voters } = situation;
  const { quorum, switches } = picture.header;
  const sound = voters.filter((seat) => !whyAway(situation, seat) && !isUntrusted(seat)).length;
  const spare = Math.max(0, protocol.terms.faultsLeft(sound, voters.length, switches));
  const left = sound < voters.length ? `${spare || 'no'} more` : spare || 'none';
  const needed = `A ${goalOf(situation).noun} needs ${quorum} of ${voters.length} replicas`;
  const verb = spare > 0 ? spareFaultVerb(picture.seats, protocol.terms) : protocol.terms.faultVerb;
  return `${needed}, so ${left} may ${verb}.`;
}

/** Warns if the honest replicas that take part are a quorum only together with a liar; otherwise empty. */
export function dependenceSentence(situation: Situation): string {
  const { picture, sides, protocol } = situation;
  const { quorum } = picture.header;
  if (protocol.isUnordered || protocol.timing === 'synchronous') return '';
  const needed = sides.flatMap((side) => {
    const present = side.filter((seat) => isVotingSeat(seat) && !whyAway(situation, seat));
    const liars = present.filter((seat) => countsAsLiar(seat, protocol));
    return present.length >= quorum && present.length - liars.length < quorum ? liars : [];
  });
  if (needed.length === 0) return '';
  const liars = `${needed.length > 1 ? 'liars' : 'a liar'}: ${namesOf(situation, needed)}`;
  return `Each ${goalOf(situation).noun} now depends on ${liars}.`;
}

/** Says briefly whether the cluster makes progress; empty if the screen cannot tell. */
export function progressSentence(situation: Situation): string {
  const { protocol, picture, leader, claims } = situation;
  const { instances, terms } = protocol;
  if (instances) return instanceSentence(picture.seats, instances, terms.entry);
  const canCommit = claims.canCommit.length > 0;
  const goesOn = `can still ${goalOf(situation).verb}.`;
  if (!leader) return canCommit ? `The cluster ${goesOn}` : '';
  return leads(situation, leader) + (canCommit ? `, and the cluster ${goesOn}` : '.');
}

/** Whether a sentence may ask for a write. In a prepared run, that would leave the script. */
export function mayAskForWrite({ room, history }: Situation): boolean {
  if (room) return room.writing !== 'on';
  return !history || history.now >= (history.run.end ?? Infinity);
}

/** Explains each crown that the ring shows without a leader, and says what must happen before the cluster has one. */
export function electionSentence(situation: Situation): string {
  const { picture, voters, up } = situation;
  const isAsking = up.some(({ summary }) => summary?.role === 'candidate');
  if (claimantsOf(situation).length > 0) {
    const needed = `${picture.header.quorum} of ${voters.length} must agree.`;
    return sentences('Too few follow.', isAsking ? changeSentence(situation) : needed);
  }
  const deposed = up.find(isLeading);
  const belief = ['still believes that it leads', 'still believe that you lead'] as const;
  return sentences(
    deposed && `${clause(situation, [deposed], belief)}.`,
    changeSentence(situation),
  );
}

function changeSentence(situation: Situation): string {
  const { protocol, up, picture, voters } = situation;
  const { votedForLabel, roles } = protocol.terms;
  const needed = `${picture.header.quorum} of ${voters.length}`;
  const candidates = up.filter(({ summary }) => summary?.role === 'candidate');
  if (candidates.length > 0) {
    const standing = candidates.filter(({ summary }) => !summary?.isPreCandidate);
    const [asking, votes] = standing.length > 0 ? [standing, 'votes'] : [candidates, 'pre-votes'];
    const what = votedForLabel === null ? `for a new ${roles.leader}` : `for ${votes}`;
    return `${clause(situation, asking, [`asks ${what}`, `ask ${what}`])}. ${needed} must agree.`;
  }
  if (!protocol.backupsWatchRequests) {
    return `After a timeout, a replica starts the change. ${needed} must agree.`;
  }
  const hint = mayAskForWrite(situation) && 'Write something to see it.';
  return sentences(`They change the ${roles.leader} once a command has waited too long.`, hint);
}

/** How a new leader came to lead. */
export function successionSentence(situation: Situation, leader: SeatView): string {
  const { votedForLabel, era } = situation.protocol.terms;
  const term = `${era} ${leader.summary?.term}`;
  return votedForLabel === null
    ? `After a timeout, it was ${possessive(situation, leader)} turn in ${term}.`
    : `A majority elected ${namesOf(situation, [leader])} for ${term}.`;
}
