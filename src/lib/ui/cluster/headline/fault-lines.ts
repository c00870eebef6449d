/**
 * Headlines for benign faults: crashes, partitions, elections, slow links, clocks and disks. A function returns `null`
 * if its headline does not apply.
 */
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
import { deviceFaults } from '#ui/cluster/model/seat-text.ts';
import { isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import { hasLeadersInARow, leadersInARowOf, leadershipOf } from './claims.ts';
import { type HeadlineLine, wordsOf } from './line.ts';
import {
  absencePredicates,
  absenceSentences,
  claimantsOf,
  clause,
  electionSentence,
  goalOf,
  isCutOff,
  isStalled,
  leads,
  marginSentence,
  namesOf,
  needsLeader,
  needSentence,
  possessive,
  progressSentence,
  reachesQuorum,
  seatsWithIds,
  sentences,
  successionSentence,
  vacancySentence,
  whyAway,
  type Predicate,
} from './phrases.ts';
import { mayTakePart } from './reach.ts';
import { laggardsOf, leftAloneOf, type Situation, standsStill, standstillMs } from './situation.ts';
import { whys } from './whys.ts';

/** Chooses the explanation for the button "Why?": `usual`, unless the protocol does not use quorums. */
export function quorumWhy({ protocol }: Situation, usual: Rationale = whys.quorum): Rationale {
  if (protocol.isUnordered) return whys.unordered;
  return protocol.timing === 'synchronous' ? whys.synchronous : usual;
}

/** What the rest of the cluster does while the replicas `away` take no part, and why. */
function othersOf(situation: Situation, away: readonly SeatView[]) {
  const { protocol, picture, claims, leader, formerLeader } = situation;
  const need = needSentence(situation);
  if (protocol.instances?.inputs === 'first' && away.some(({ index }) => index === 0)) {
    const reason = `Only the ${protocol.terms.roles.leader} can give the next order.`;
    return { outcome: '', reason };
  }
  if (isStalled(situation))
    return { outcome: `Nobody can ${goalOf(situation).verb}.`, reason: need };
  if (!reachesQuorum(situation)) {
    const isAnyUnreachable =
      situation.sides.length > 1 || [...situation.absences.values()].some(mayTakePart);
    return {
      outcome: isAnyUnreachable ? 'Too few are reachable.' : 'Too few take part.',
      reason: need,
    };
  }
  if (needsLeader(situation)) {
    const usual = `The others need a new ${protocol.terms.roles.leader}.`;
    return { outcome: vacancySentence(situation, usual), reason: electionSentence(situation) };
  }
  if (leader && formerLeader) {
    const outcome = `${leads(situation, leader)} now.`;
    return { outcome, reason: successionSentence(situation, leader) };
  }
  if (!hasLeadersInARow(picture, situation.up)) {
    const reason = `A commit also needs ${leadersInARowOf(picture)} leaders in a row, and they lead in a fixed order.`;
    return { outcome: 'A quorum is left, but it is not enough.', reason };
  }
  const isTurnMissed = leadershipOf(protocol) === 'rotating' && away.some(isVotingSeat);
  const reason = sentences(
    leader && `${leads(situation, leader)}.`,
    protocol.instances && progressSentence(situation),
    isTurnMissed && missedTurnSentence(situation),
    picture.seats.length > 1 && marginSentence(situation),
  );
  return { outcome: claims.canCommit.length > 0 ? 'The others go on.' : '', reason };
}

function missedTurnSentence({ protocol, picture }: Situation): string {
  const isSkipped = protocol.switches.some(
    ({ name, skipsAbsentLeaders }) => skipsAbsentLeaders && picture.header.switches.includes(name),
  );
  return isSkipped
    ? 'An absent leader costs a timeout, and is then skipped.'
    : 'A missed turn to lead costs a timeout.';
}

/** The headline if this screen's replica is down, paused or cut off. */
export function ownFaultLine(situation: Situation): HeadlineLine | null {
  const { you, absences, picture, claims, protocol } = situation;
  const absence = you && absences.get(you.id);
  if (!you || absence === 'awaited' || absence === 'starting') return null;
  const isAlone = isCutOff(situation, you) && !picture.header.partition;
  if (!absence && !isAlone) return null;
  const statement = absence
    ? `Your replica ${absencePredicates[absence][0]}.`
    : 'You are cut off from the others.';
  const knowsOthers = picture.seats.some((seat) => seat !== you && !absences.has(seat.id));
  const { verb } = goalOf(situation);
  if (isAlone && !knowsOthers) {
    const unknown = leadershipOf(protocol) === 'stable' ? 'who leads now' : 'what they do';
    const reason = sentences(
      `No news gets through, so this screen cannot know ${unknown}.`,
      claims.cannotCommit.includes(you.id) && `Alone, you cannot ${verb}.`,
      claims.canCommit.includes(you.id) && `You can still ${verb} alone.`,
    );
    return { topic: 'own fault', title: [statement], reason, tone: 'grey', why: whys.silence };
  }
  const { outcome, reason } = othersOf(situation, [you]);
  return {
    topic: 'own fault',
    title: [absence ? statement : 'You are cut off.', outcome],
    reason,
    tone: isStalled(situation) ? 'fail' : 'warning',
    why: quorumWhy(situation),
  };
}

/** The headline for a partition. Single replicas that have cut themselves off count as absent instead. */
export function partitionLine(situation: Situation): HeadlineLine | null {
  const { sides, picture, claims, voters } = situation;
  const groups = sides.filter(({ length }) => length > 1);
  if (sides.length < 2 || (groups.length < 2 && !picture.header.partition)) return null;
  const cut = `The network is cut in ${sides.length === 2 ? 'two' : `${sides.length} parts`}.`;
  const able = sides.filter((side) => side.some(({ id }) => claims.canCommit.includes(id)));
  const isOpen = (side: readonly SeatView[]): boolean =>
    side.some((seat) => voters.includes(seat) && !claims.cannotCommit.includes(seat.id));
  const { consequence, reason } = partitionOutcomeOf(situation, able, sides.filter(isOpen));
  return {
    topic: 'partition',
    title: [cut, consequence],
    reason,
    tone: isStalled(situation) ? 'fail' : 'warning',
    why: quorumWhy(situation, whys.partition),
  };
}

type Side = readonly SeatView[];

/** Describes the effect of a partition. The `able` sides can commit; the `open` sides are not known to be stuck. */
function partitionOutcomeOf(situation: Situation, able: readonly Side[], open: readonly Side[]) {
  const { sides, you, leader, up, claims, protocol } = situation;
  const { verb } = goalOf(situation);
  const need = needSentence(situation);
  const [side] = able;
  if (isStalled(situation)) {
    const reason = `${need} No side has so many that take part.`;
    return { consequence: `${sides.length === 2 ? 'Neither' : 'No'} side can ${verb}.`, reason };
  }
  const seen = sides.filter((one) => one.some((seat) => up.includes(seat)));
  const blind = seen.length < sides.length && 'This screen gets no news from across the cut.';
  const drift = protocol.isUnordered && 'Their copies drift apart until the cut is healed.';
  if (able.length === sides.length) {
    return { consequence: `Each side can ${verb}.`, reason: sentences(drift) };
  }
  if (!side) {
    const mustWait = you && claims.cannotCommit.includes(you.id);
    const shortage = reachesQuorum(situation) ? '' : 'Too few are reachable.';
    const [absence] = absenceSentences(
      situation,
      seen.flat().filter((seat) => !up.includes(seat)),
    );
    return {
      consequence: mustWait ? 'Your side must wait.' : shortage,
      reason: sentences(absence, need, blind),
    };
  }
  const named = [you, leader, ...side].find((seat) => seat && side.includes(seat)) as SeatView;
  const consequence =
    open.length === 1
      ? `Only ${possessive(situation, named)} side can ${verb}.`
      : `${possessive(situation, named, 'Your')} side can ${verb}.`;
  return { consequence, reason: sentences(drift || need, leadersSentence(situation, side)) };
}

/** Says which replica leads `side` (a side that can commit), and what happened to a leader on another side. */
function leadersSentence(situation: Situation, side: Side): string {
  const { leader, formerLeader, up, you, protocol } = situation;
  const { staleLeaderText, roles } = protocol.terms;
  if (!staleLeaderText || leadershipOf(protocol) !== 'stable') return '';
  const deposed = up.find((seat) => !side.includes(seat) && seat.summary?.role === 'leader');
  const name = deposed && (deposed === you ? 'Your replica' : bidiIsolate(deposed.name));
  const belief = name && `${staleLeaderText(name, deposed.summary?.term ?? 0)}.`;
  const claimant = claimantsOf(situation).find((seat) => side.includes(seat));
  const vacancy = claimant
    ? `${clause(situation, [claimant], ['claims', 'claim'])} to lead that side.`
    : `That side needs a new ${roles.leader} first.`;
  if (!leader) return sentences(vacancy, belief);
  if (belief || !formerLeader) return sentences(`${leads(situation, leader)} that side.`, belief);
  const former = `${clause(situation, [formerLeader], ['led', 'led'])} before.`;
  return sentences(former, successionSentence(situation, leader));
}

export function noQuorumLine(situation: Situation): HeadlineLine | null {
  const { voters, absences, picture } = situation;
  const away = voters.filter((seat) => whyAway(situation, seat));
  const left = voters.length - away.length;
  if (left >= picture.header.quorum && !isStalled(situation)) return null;
  // Say nothing if some replicas can still commit, as isolated replicas can in a protocol without quorums.
  if (situation.claims.canCommit.length > 0) return null;
  const need = needSentence(situation);
  const causes = absenceSentences(situation, away).slice(0, 2);
  const line = { topic: 'no quorum', why: quorumWhy(situation) } as const;
  if (isStalled(situation)) {
    const title = [`Nobody can ${goalOf(situation).verb}:`, 'too few replicas take part.'] as const;
    return { ...line, title, reason: sentences(...causes, need), tone: 'fail' };
  }
  const coming = away.filter(({ id }) => ['awaited', 'starting'].includes(absences.get(id) ?? ''));
  if (left + coming.length >= picture.header.quorum) {
    const title = ['Waiting for the replicas…'] as const;
    return { ...line, topic: 'starting', title, reason: sentences(...causes), tone: 'grey' };
  }
  const count = `${left || 'None'} of ${voters.length} replicas ${left > 1 ? 'take' : 'takes'} part`;
  if (!away.some(({ id }) => absences.get(id) === 'silent')) {
    const title = [left > 0 ? `Only ${count}.` : `${count}.`] as const;
    return { ...line, title, reason: sentences(...causes, need), tone: 'warning' };
  }
  const reason = sentences(...causes, need, 'This screen cannot know if they go on.');
  const title = ['Too few replicas are reachable.'] as const;
  return { ...line, title, reason, tone: 'grey', why: whys.silence };
}

/** Whether a quorum takes part, and still commits nothing. */
export const isStuckWithQuorum = (situation: Situation): boolean =>
  reachesQuorum(situation) && standsStill(situation);

/** The headline for a standstill that a lack of replicas does not explain. The reminders name the faults. */
export function standstillLine(situation: Situation): HeadlineLine | null {
  // Without enough leaders in a row, the headline of the absence explains more.
  if (!isStuckWithQuorum(situation) || !hasLeadersInARow(situation.picture, situation.up))
    return null;
  const lying = situation.up.filter(({ liar }) => liar === 'declared');
  return {
    topic: 'standstill',
    title: ['Nothing commits:', `a command has waited for over ${standstillMs / 1_000} seconds.`],
    reason: sentences(
      lying.length > 0 && `${clause(situation, lying, ['is lying', 'are lying'])}.`,
      needSentence(situation),
    ),
    tone: 'fail',
    why: whys.standstill,
  };
}

/** The headline if the protocol needs a stable leader, and no leader has a quorum of followers. */
export function electionLine(situation: Situation): HeadlineLine | null {
  if (!needsLeader(situation)) return null;
  const { formerLeader: former, protocol, up, faultyLinks, you } = situation;
  const role = protocol.terms.roles.leader;
  const line = { topic: 'election', tone: 'warning', why: whys.election } as const;
  const reason = electionSentence(situation);
  if (former && whyAway(situation, former) === 'silent') {
    const loyal = up.filter((seat) => seat !== you && seat.summary?.leader === former.id);
    const isCut = faultyLinks.some(({ a, b }) => a === former.id || b === former.id);
    const cause = isCut ? linksSentence(situation) : 'It may be slow, gone or cut off.';
    const state =
      loyal.length > 0
        ? `${clause(situation, loyal, ['still follows', 'still follow'])} it.`
        : sentences(vacancySentence(situation, ''), reason);
    const title = [`No news from ${namesOf(situation, [former])}, the last ${role}.`] as const;
    const silence = { tone: 'grey', why: whys.silence, subject: former.id } as const;
    return { ...line, ...silence, title, reason: sentences(cause, state) };
  }
  const [cause] = former ? absenceSentences(situation, [former]) : [];
  const vacancy = (subject: string) => vacancySentence(situation, `${subject} need a new ${role}.`);
  if (cause) return { ...line, title: [cause, vacancy('The others')], reason };
  const hasHadLeader = former || up.some(({ summary }) => summary?.commitIndex);
  if (hasHadLeader) {
    const [absence] = absenceSentences(situation, situation.voters);
    return {
      ...line,
      title: [vacancy('The replicas')],
      reason: sentences(absence, reason),
    };
  }
  return {
    ...line,
    topic: 'starting',
    title: [vacancySentence(situation, `The replicas choose a ${role}.`)],
    reason,
    tone: 'plain',
  };
}

export function newLeaderLine(situation: Situation): HeadlineLine | null {
  const { leader, formerLeader: former } = situation;
  if (!leader || !former) return null;
  const [cause = `${clause(situation, [former], ['led', 'led'])} before.`] = absenceSentences(
    situation,
    [former],
  );
  return {
    topic: 'new leader',
    title: [`${leads(situation, leader)} now.`],
    reason: sentences(cause, successionSentence(situation, leader)),
    tone: 'plain',
    why: whys.election,
  };
}

/** The headline if some replicas are absent, but enough remain. */
export function absenceLine(situation: Situation): HeadlineLine | null {
  const away = situation.picture.seats.filter((seat) => whyAway(situation, seat));
  const causes = absenceSentences(situation, away);
  const [cause] = causes;
  if (!cause) return null;
  const isOnly = (...kinds: readonly string[]): boolean =>
    away.every((seat) => kinds.includes(whyAway(situation, seat) ?? ''));
  const isStarting = isOnly('awaited', 'starting');
  const { outcome, reason } = othersOf(situation, away);
  return {
    topic: isStarting ? 'starting' : 'absence',
    title: [causes.length === 1 ? cause : `${away.length} replicas take no part.`, outcome],
    reason:
      causes.length === 1 ? reason : sentences(...causes.slice(0, 2), marginSentence(situation)),
    tone: isStarting || isOnly('silent') ? 'grey' : 'warning',
    why: isOnly('silent') ? whys.silence : quorumWhy(situation),
  };
}

/** The replicas that have left. A cut or a faulty link does not explain their silence, and they are not starting. */
function departedOf(situation: Situation): readonly SeatView[] {
  const { picture, faultyLinks, sides, you } = situation;
  const isAtFaultyLink = ({ id }: SeatView) => faultyLinks.some(({ a, b }) => a === id || b === id);
  const isSplit = sides.length > 1;
  const isBlind = isSplit && (picture.header.partition || (you && isCutOff(situation, you)));
  return picture.seats.filter((seat) => {
    const why = whyAway(situation, seat);
    if (why === 'silent') return !isSplit && !isAtFaultyLink(seat);
    if (why === 'cut off') return !isBlind;
    return why !== undefined && why !== 'awaited' && why !== 'starting';
  });
}

/** Names the replicas that have left, unless `line` names them already. */
export function departureSentence(situation: Situation, line: HeadlineLine): string {
  const text = wordsOf(line);
  const isNamed = (seats: readonly SeatView[]): boolean =>
    absenceSentences(situation, seats).every((sentence) => text.includes(sentence));
  const departed = departedOf(situation);
  const unnamed = departed.filter((seat) => {
    if (seat === situation.you || line.subject === seat.id) return false;
    const alike = departed.filter((one) => whyAway(situation, one) === whyAway(situation, seat));
    return !isNamed([seat]) && !isNamed(alike);
  });
  return sentences(...absenceSentences(situation, unnamed).slice(0, 2));
}

/** Names the replicas whose desks hold messages. Empty if there is none. */
function heldSentence(situation: Situation): string {
  const holders = situation.up.filter(({ held }) => held);
  const count = holders.reduce((sum, { held = 0 }) => sum + held, 0);
  const messages = count === 1 ? 'a message' : `${count} messages`;
  return count === 0 ? '' : `${clause(situation, holders, ['holds', 'hold'])} ${messages} back.`;
}

/** Describes the faulty links: `2 links are cut.` Empty if there is none. */
function linksSentence(situation: Situation): string {
  const { faultyLinks } = situation;
  const cut = faultyLinks.filter(({ cutAtoB, cutBtoA }) => cutAtoB || cutBtoA);
  const [link, ...more] = cut.length > 0 ? cut : faultyLinks;
  if (!link) return heldSentence(situation);
  const ends = namesOf(situation, seatsWithIds(situation, [link.a, link.b]));
  const links = more.length > 0 ? `${more.length + 1} links are` : `The link between ${ends} is`;
  const isOneWay = more.length === 0 && link.cutAtoB !== link.cutBtoA;
  const fault = cut.length === 0 ? 'slow or unreliable' : isOneWay ? 'cut one way' : 'cut';
  return `${links} ${fault}.`;
}

/** The headline if links are cut, slow or lossy, but the network is not partitioned and no replica has left. */
export function linksLine(situation: Situation): HeadlineLine | null {
  const { picture, absences } = situation;
  const links = linksSentence(situation);
  if (links === '' || departedOf(situation).length > 0) return null;
  const silent = picture.seats.filter(({ id }) => absences.get(id) === 'silent');
  const reason = sentences(
    silent.length > 0 && `This screen gets no news from ${namesOf(situation, silent)}.`,
    progressSentence(situation),
    needSentence(situation),
  );
  const why = quorumWhy(situation);
  return { topic: 'links', title: [links], reason, tone: 'warning', why };
}

export function leftAloneLine(situation: Situation): HeadlineLine | null {
  const alone = leftAloneOf(situation);
  if (alone.length === 0) return null;
  const view = `view ${situation.leader?.summary?.term}`;
  return {
    topic: 'left alone',
    title: [
      `${clause(situation, alone, ['has left', 'have left'])} ${view},`,
      'but the others stay.',
    ],
    reason: sentences(
      `${clause(situation, alone, ['votes', 'vote'])} again when the others leave it too.`,
      progressSentence(situation),
    ),
    tone: 'warning',
    why: whys.leftAlone,
  };
}

export function behindLine(situation: Situation): HeadlineLine | null {
  const behind = laggardsOf(situation);
  if (behind.length === 0) return null;
  return {
    topic: 'behind',
    title: [`${clause(situation, behind, ['is behind', 'are behind'])}, and must catch up.`],
    reason: sentences('Others have committed more.', progressSentence(situation)),
    tone: 'plain',
    why: whys.behind,
  };
}

/** The headline for a wrong clock, a slow or lying disk, or else a slow tab. Lost writes come first, then this screen's replica. */
export function deviceLine(situation: Situation): HeadlineLine | null {
  const { up, you } = situation;
  const faulty = up.filter((seat) => deviceFaults(seat).length > 0);
  const named = faulty.length > 0 ? faulty : up.filter(({ slow }) => slow);
  const lossy = faulty.filter(({ hasLostWrites }) => hasLostWrites);
  const gravest = lossy.length > 0 ? lossy : named;
  const seat = gravest.find((one) => one === you) ?? gravest[0];
  if (!seat) return null;
  const fault = deviceFaultOf(seat);
  const others = named.filter((one) => one !== seat);
  const alike: Predicate =
    faulty.length > 0 ? ['has a fault', 'have a fault'] : ['is slow', 'are slow'];
  return {
    topic: 'device',
    title: [deviceFaultSentence(situation, seat, fault)],
    reason: sentences(
      fault.effect,
      others.length > 0 ? `${clause(situation, others, alike)} too.` : progressSentence(situation),
    ),
    tone: 'warning',
    why: fault.why,
  };
}

/** Names a faulty link, a slow disk or a wrong clock, if a quorum takes part and may not commit because of it. */
export function hindranceSentence(situation: Situation, line: HeadlineLine): string {
  if (situation.claims.canCommit.length > 0 || !reachesQuorum(situation)) return '';
  const links = linksSentence(situation);
  if (!wordsOf(line).includes(links)) return links;
  if (line.topic === 'device') return '';
  for (const seat of situation.voters) {
    const fault = !whyAway(situation, seat) && speedFaultOf(seat);
    if (fault) return deviceFaultSentence(situation, seat, fault);
  }
  return '';
}

interface DeviceFault {
  /** Follows the name of the device's owner: `disk is slow`. */
  readonly text: string;
  readonly effect: string;
  readonly why: Rationale;
}

const deviceFaultSentence = (situation: Situation, seat: SeatView, { text }: DeviceFault): string =>
  `${possessive(situation, seat, 'Your')} ${text}.`;

const ofDisk = (text: string, effect: string): DeviceFault => ({ text, effect, why: whys.disk });
const ofClock = (text: string, effect: string): DeviceFault => ({ text, effect, why: whys.clock });

function speedFaultOf({ disk, clock }: SeatView): DeviceFault | null {
  if (disk?.type === 'slow') return ofDisk('disk is slow', 'The replica answers late.');
  if (clock.rate < 1) return ofClock('clock runs slow', 'Its timeouts end late.');
  if (clock.rate > 1) return ofClock('clock runs fast', 'Its timeouts end early.');
  return null;
}

/** The most serious fault of a device that has one. */
function deviceFaultOf(seat: SeatView): DeviceFault {
  const { disk, clock, hasLostWrites } = seat;
  if (hasLostWrites) return ofDisk('disk has lost writes', 'The replica may break its promises.');
  if (disk?.type === 'lying')
    return ofDisk('disk lies', 'A crash will lose what it claims to have stored.');
  const speedFault = speedFaultOf(seat);
  if (speedFault) return speedFault;
  if (clock.offsetMs !== 0)
    return ofClock('clock shows the wrong time', 'Its timeouts stay the same.');
  return { text: 'tab is slow', effect: 'Messages reach it late.', why: whys.silence };
}
