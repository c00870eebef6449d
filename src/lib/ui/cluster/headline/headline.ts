/**
 * Computes the headline above the ring, which says what is happening and why, from what one screen knows. reach.ts
 * finds the active replicas, claims.ts derives who can commit, and the files `*-lines.ts` word each situation. This
 * file picks the most important one, and reading-time.ts shows it long enough to be read.
 */
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import {
  clockStopEndText,
  describeClusterChange,
  describeFreeze,
} from '#ui/cluster/status/status-text.ts';
import { deviceFaults } from '#ui/cluster/model/seat-text.ts';
import { describeSlowRoom } from '#ui/cluster/status/slow-room.ts';
import { calmLine } from './calm-line.ts';
import { type ClusterClaims, type ClusterPicture } from './claims.ts';
import {
  absenceLine,
  behindLine,
  departureSentence,
  deviceLine,
  electionLine,
  hindranceSentence,
  isStuckWithQuorum,
  leftAloneLine,
  linksLine,
  newLeaderLine,
  noQuorumLine,
  ownFaultLine,
  partitionLine,
  standstillLine,
} from './fault-lines.ts';
import { breachLine, endedFileLine, failingFileLine } from './file-lines.ts';
import {
  convictedClause,
  convictionLine,
  declaredLieLine,
  harmLine,
  hasNewDrawnLie,
  isHarmedByLiar,
  lieWaitSentence,
  needsNewCluster,
  newClusterSentence,
  newlyConvicted,
  ownLieLine,
} from './lie-lines.ts';
import { type HeadlineLine, type HeadlineOffer, titleText } from './line.ts';
import {
  claimantsOf,
  clause,
  dependenceSentence,
  needsLeader,
  sentences,
  whyAway,
} from './phrases.ts';
import {
  type HeadlineContext,
  type HeadlinePicture,
  type Situation,
  situationOf,
} from './situation.ts';
import { knowsEnough, unrecordedLine } from './unrecorded-line.ts';
import { whys } from './whys.ts';
import { hasTooManyLiars } from '#runtime/cluster/verdicts.ts';

export interface Headline extends HeadlineLine {
  readonly offer: HeadlineOffer | null;
  /** Whether the way back to a healthy cluster is a new, empty one. */
  readonly needsNewCluster: boolean;
  readonly claims: ClusterClaims;
  /** Changes when a fault begins or ends. The ring shows that at once, so the headline must follow soon. */
  readonly faultsKey: string;
  /** Whether the cluster needs a leader, and no replica that takes part wears a crown. */
  readonly isLeaderless: boolean;
}

/**
 * The candidate headlines, by falling priority. Harm, convictions and this replica's lie are listed twice: with a high
 * priority while they are new, and with a lower one afterwards.
 */
const lines: readonly ((situation: Situation) => HeadlineLine | null)[] = [
  (situation) => (situation.harm?.isNew ? harmLine(situation) : null),
  endedFileLine,
  ownFaultLine,
  (situation) =>
    newlyConvicted(situation).length > 0 && !situation.picture.isForked
      ? convictionLine(situation)
      : null,
  (situation) => (knowsEnough(situation) ? null : unrecordedLine(situation)),
  partitionLine,
  noQuorumLine,
  failingFileLine,
  harmLine,
  breachLine,
  (situation) => (hasNewDrawnLie(situation) ? ownLieLine(situation) : null),
  electionLine,
  standstillLine,
  ownLieLine,
  newLeaderLine,
  declaredLieLine,
  linksLine,
  unrecordedLine,
  absenceLine,
  leftAloneLine,
  deviceLine,
  convictionLine,
  behindLine,
];

export function headlineOf(picture: HeadlinePicture, context: HeadlineContext = {}): Headline {
  const situation = situationOf(picture, context);
  const ofCluster = clusterLine(situation);
  const ofRoom = roomLine(situation, ofCluster);
  const reminder = reminderOf(situation, ofCluster);
  return {
    ...(ofRoom ?? ofCluster),
    // The room's reason says how its freeze or its wait ends. That matters more than a reminder, and all else less.
    reason: ofRoom
      ? sentences(ofRoom.reason, fitBeside(situation, ofRoom.reason, reminder))
      : sentences(fitBeside(situation, reminder, ofCluster.reason), reminder),
    offer: offerOf(situation),
    needsNewCluster: needsNewCluster(situation),
    claims: situation.claims,
    faultsKey: faultsKeyOf(situation),
    isLeaderless: needsLeader(situation) && claimantsOf(situation).length === 0,
  };
}

/** A one-line caption for a small picture of a cluster. It never says "you". */
export function captionOf({ header, seats }: ClusterPicture): string {
  const whole = { header, seats, convictions: [], lie: null, isForked: false };
  return titleText(clusterLine(situationOf(whole, { isPublic: true })));
}

function clusterLine(situation: Situation): HeadlineLine {
  for (const lineOf of lines) {
    const line = lineOf(situation);
    if (line) return line;
  }
  return calmLine(situation);
}

/** The headline while the room is frozen or the cluster is being changed. It also gives the cluster's status. */
function roomLine(situation: Situation, ofCluster: HeadlineLine): HeadlineLine | null {
  const { picture, isPublic } = situation;
  // A wall is read by the audience, so use the guests' wording even on a facilitator's laptop.
  const room =
    situation.room && isPublic ? { ...situation.room, facilitator: false } : situation.room;
  const standing = titleText(ofCluster);
  const change = room && describeClusterChange(room);
  if (change) {
    const reason = sentences(ofCluster.topic !== 'calm' && standing, change.reason);
    const why = whys.clusterChange;
    return { topic: 'cluster change', title: [change.title], reason, tone: 'warning', why };
  }
  const frozen = picture.seats.filter(({ condition }) => condition === 'frozen');
  if (!(room ? room.frozen : isCorroborated(frozen))) return clockStopLine(situation, ofCluster);
  const note = room ? describeFreeze(room) : { title: 'The room is frozen.', reason: '' };
  const reason = sentences(standing, note.reason);
  return { topic: 'frozen', title: [note.title], reason, tone: 'plain', why: whys.frozen };
}

/** The results of an edit come while its sender may still hold messages, and matter more than the clocks. */
const resultTopics: readonly HeadlineLine['topic'][] = ['harm', 'conviction'];

/** The headline while message desks stop the clocks. */
function clockStopLine(situation: Situation, ofCluster: HeadlineLine): HeadlineLine | null {
  const holders = situation.picture.seats.filter(({ stopsClocks }) => stopsClocks);
  if (holders.length === 0) return null;
  const stop = `${clause(situation, holders, ['has stopped', 'have stopped'])} the clocks.`;
  if (resultTopics.includes(ofCluster.topic))
    return { ...ofCluster, reason: sentences(fitBeside(situation, stop, ofCluster.reason), stop) };
  const isNews = !['calm', 'links'].includes(ofCluster.topic);
  const reason = sentences(isNews && titleText(ofCluster), clockStopEndText);
  return { topic: 'frozen', title: [stop], reason, tone: 'plain', why: whys.clocksStopped };
}

/** A phone has room for a reason of so many characters. */
const reasonCharactersMax = 150;

/** The first sentences of `optional`, as many as there is room for beside `required`. */
function fitBeside(situation: Situation, required: string, optional: string): string {
  const fits = required === '' || sentences(required, optional).length <= reasonCharactersMax;
  if (fits || optional === '') return optional;
  return fitBeside(situation, required, withoutLastSentence(situation, optional));
}

/** A full stop in a name or a quoted command, as in `Dr. Who`, ends no sentence. */
function withoutLastSentence({ picture, room }: Situation, text: string): string {
  const mask = (part: string): string => part.replaceAll('.', '_');
  const names = [...picture.seats.map(({ name }) => name), room?.facilitatorName ?? ''];
  let masked = text.replace(/“[^”]*”/g, mask);
  for (const name of names) masked = masked.replaceAll(name, mask);
  return text.slice(0, masked.lastIndexOf('. ') + 1);
}

/**
 * Says what still holds while the headline has another topic: a standstill, who has left, what hinders a commit or a
 * lie, harm, the way back, and what is slow.
 */
function reminderOf(situation: Situation, line: HeadlineLine): string {
  const { topic } = line;
  const { harm, picture, claims } = situation;
  // These headlines warn of too many liars themselves, which says more than that a commit depends on them.
  const hasWarned = hasTooManyLiars(picture) && (topic === 'lie' || topic === 'conviction');
  const differing = picture.isForked ? 'logs' : harm?.type === 'disagreement' && harm.of;
  return sentences(
    topic !== 'standstill' &&
      topic !== 'harm' &&
      isStuckWithQuorum(situation) &&
      'Nothing commits.',
    topic !== 'harm' && departureSentence(situation, line),
    hindranceSentence(situation, line),
    // The explanation of harm needs all the room, and the dock also says what the lie waits for.
    topic !== 'own lie' && topic !== 'harm' && lieWaitSentence(situation),
    topic !== 'harm' && differing && `The ${differing} differ.`,
    topic !== 'conviction' && claims.convicted.length > 0 && `${convictedClause(situation)}.`,
    newClusterSentence(situation, topic) || (!hasWarned && dependenceSentence(situation)),
    topic !== 'harm' && describeSlowRoom(picture.seats),
  );
}

function faultsKeyOf(situation: Situation): string {
  const { picture, faultyLinks, liar } = situation;
  const ofSeats = picture.seats.map((seat) => [
    whyAway(situation, seat),
    seat.liar,
    deviceFaults(seat),
    Boolean(seat.held),
    seat.stopsClocks,
  ]);
  return JSON.stringify([ofSeats, faultyLinks, liar?.doing, liar?.waitsFor]);
}

function offerOf(situation: Situation): HeadlineOffer | null {
  const { claims, picture, room } = situation;
  if (claims.convicted.length > 0 || picture.isForked) return 'proof';
  return isHarmedByLiar(situation) && (room?.facilitator ?? true) ? 'pbft' : null;
}
