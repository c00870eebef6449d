/** Headlines for safety violations, convictions and unproven lies. A function returns `null` if it does not apply. */
import { sanitizeInline } from '#protocols/shared/contract/display/words.ts';
import { shortPositionOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { laterCommitSentence } from '#ui/cluster/lies/evidence/disputed-slot.ts';
import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
import { briefTextOf, wordsForBatch } from '#ui/cluster/lies/told/lie-versions.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import { explainFaultTolerance } from '#ui/cluster/model/explanations.ts';
import { lastWriteOf } from '#ui/cluster/model/faces.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';
import type { Harm } from '#runtime/forks/harm.ts';
import { disputedCopiesOf } from './dispute.ts';
import type { HeadlineLine, HeadlineTopic } from './line.ts';
import {
  absenceSentences,
  clause,
  goalOf,
  isStalled,
  leads,
  mayAskForWrite,
  namesOf,
  needsLeader,
  progressSentence,
  reachesQuorum,
  seatsWithIds,
  sentences,
  vacancySentence,
} from './phrases.ts';
import { leftAloneOf, newsMs, pictureBefore, type Situation } from './situation.ts';
import { whys } from './whys.ts';
import { liarsToleratedIn, hasTooManyLiars } from '#runtime/cluster/verdicts.ts';

/** Whether a liar has broken safety in a protocol without signatures, so that PBFT would have done better. */
export function isHarmedByLiar({ harm, protocol, room, picture }: Situation): boolean {
  if (!harm || protocol.signed) return false;
  // A screen that joined late may have missed the liar. Without a bug, only a liar can have caused the harm.
  return harm.hadLiar || (room !== null && !room.bug && isBuiltIn(picture.header.protocol));
}

function harmTitleOf(situation: Situation, harm: Harm): HeadlineLine['title'] {
  const reporters = seatsWithIds(situation, harm.reporters);
  if (harm.type === 'stop') {
    return [
      `${clause(situation, reporters, ['detected', 'detected'])} false data,`,
      'and stopped voting.',
    ];
  }
  const who = namesOf(situation, reporters);
  if (reporters.length > 1) return [`The ${harm.of} differ:`, `${who} disagree on ${harm.place}.`];
  const what = harm.of === 'logs' ? 'A committed write is lost:' : 'A copy has changed:';
  return [what, `${who} replaced ${harm.place}.`];
}

/** A longer value does not fit into a title. */
const titleValueCharactersMax = 24;

/** Names what two copies have: `Ben has sushi, and Bot 1 has pizza.` `null` unless that tells them apart. */
function copiesSentence(situation: Situation, harm: Harm): string | null {
  const copies = harm.type === 'disagreement' && disputedCopiesOf(situation, harm.index);
  // After a later write, the copies no longer have these words.
  if (
    !copies ||
    copies.some(({ seat, batch }) => lastWriteOf(seat)?.word !== colouredValueIn(batch))
  )
    return null;
  const [first, second] = copies.map(({ seat, batch }) => {
    const words = wordsForBatch(batch);
    const text = briefTextOf(words);
    // Foreign text of more than one word gets quotation marks, so that it cannot pass for a part of our sentence.
    const value =
      words.isVerbatim && !/^[a-z0-9]+$/i.test(text) ? `“${sanitizeInline(text)}”` : text;
    return { seat, value };
  });
  if (!first || !second || first.value === second.value) return null;
  if (Math.max(first.value.length, second.value.length) > titleValueCharactersMax) return null;
  const isYou = second.seat === situation.you;
  const [one, other] = isYou ? [second, first] : [first, second];
  const has = ({ seat, value }: typeof one) =>
    `${clause(situation, [seat], ['has', 'have'])} ${value}`;
  return `${has(one)}, and ${has(other)}.`;
}

const consequences = {
  logs: 'An acknowledged write can be lost.',
  copies: 'Two reads can get different answers.',
} as const;

export function harmLine(situation: Situation): HeadlineLine | null {
  const { harm, picture, protocol } = situation;
  const line = { topic: 'harm', tone: 'fail' } as const;
  if (picture.isForked) {
    const title = ['The log has forked:', 'two commands are committed in one place.'] as const;
    const reason = `More replicas have lied than ${protocol.title} tolerates.`;
    return { ...line, title, reason, why: whys.fork };
  }
  if (!harm) return null;
  const copies = copiesSentence(situation, harm);
  const title = copies ? (['The copies differ:', copies] as const) : harmTitleOf(situation, harm);
  const place = harm.type === 'disagreement' && copies && `Both have committed ${harm.place}.`;
  const loss = harm.type === 'disagreement' && !copies && consequences[harm.of];
  if (!isHarmedByLiar(situation)) {
    const cause = harm.hadLiar
      ? `More replicas are faulty than ${protocol.title} tolerates.`
      : 'A replica has a bug, or it lies.';
    const mayBeChance = harm.type === 'disagreement' && harm.of === 'copies' && !harm.hadLiar;
    const why = mayBeChance ? whys.determinism : whys.fork;
    return { ...line, title, reason: sentences(place, loss, cause), why };
  }
  // The title names the victims, so the reason must name the liars.
  const liars = picture.seats.filter(({ hasLied }) => hasLied);
  const blame =
    liars.length > 0
      ? `${clause(situation, liars, ['admits', 'admit'])} a lie. Without signatures, nobody can prove it.`
      : 'Nothing is signed, so nobody can prove who did it.';
  return { ...line, title, reason: sentences(place, blame, loss), why: explainFaultTolerance(0) };
}

/** The replicas that have really broken their protocol's rules. A lie that still waits has not. */
const offendersIn = ({ picture }: Situation): readonly SeatView[] =>
  picture.seats.filter(
    ({ hasLied, liar, hasLostWrites }) => hasLied || liar === 'convicted' || hasLostWrites,
  );

/**
 * Whether the headline offers a new cluster: this one is broken, or its lies have ended and may have broken it unseen.
 * A planted bug and a student's file would break the next one too.
 */
export function needsNewCluster(situation: Situation): boolean {
  const { picture, harm, room } = situation;
  if (room?.bug || !isBuiltIn(picture.header.protocol)) return false;
  if (harm || picture.isForked) return true;
  return (
    offendersIn(situation).length > liarsToleratedIn(picture) &&
    !picture.seats.some(({ liar, stale }) => liar === 'declared' && !stale)
  );
}

/** Says who has done more than the protocol tolerates. It follows the sentence that names the convicted replicas. */
function offenceSentence(situation: Situation): string {
  const offenders = offendersIn(situation);
  const limit = `than ${situation.protocol.title} tolerates.`;
  if (offenders.every(({ liar }) => liar === 'convicted')) return `That is more liars ${limit}`;
  const losers = offenders.filter(({ hasLostWrites }) => hasLostWrites).length;
  const lied = losers === 0 ? 'chose to lie' : 'lied or lost writes';
  const deed = losers === offenders.length ? 'lost writes' : lied;
  return `${clause(situation, offenders, [deed, deed])}, which is more ${limit}`;
}

/** Says why a new cluster is needed, and to a guest who can start it. Empty if none is needed. */
export function newClusterSentence(situation: Situation, topic: HeadlineTopic): string {
  const { harm, picture, room, isPublic } = situation;
  if (!needsNewCluster(situation)) return '';
  const isBroken = harm !== null || picture.isForked;
  const isExplained = isBroken || ['conviction', 'own lie'].includes(topic);
  const isGuest = room && !room.facilitator && !room.group && !isPublic;
  const facilitator = sanitizeInline(room?.facilitatorName || 'The facilitator');
  const orPbft = isHarmedByLiar(situation) ? ', or switch to PBFT' : '';
  return sentences(
    !isExplained && offenceSentence(situation),
    isGuest
      ? `${facilitator} can start a new cluster${orPbft}.`
      : isBroken && 'Only a new cluster repairs this.',
  );
}

/** The replicas that were first convicted within the last `newsMs`. */
export function newlyConvicted(situation: Situation) {
  const known = pictureBefore(situation, newsMs)?.convictions.map(({ accused }) => accused) ?? [];
  const fresh = situation.claims.convicted.filter((id) => !known.includes(id));
  return situation.history ? seatsWithIds(situation, fresh) : [];
}

/** Names the convicted replicas in a clause: `Ana is convicted`. */
export const convictedClause = (situation: Situation): string =>
  clause(situation, seatsWithIds(situation, situation.claims.convicted), [
    'is convicted',
    'are convicted',
  ]);

/** Describes a proven equivocation: `two signed votes for slot 7`. `null` for any other kind of lie. */
function equivocationIn({ statements }: ConvictionView): string | null {
  const [first, second] = statements.map(({ subject }) => subject);
  const isTwice = first && first.place === second?.place && first.act === second.act;
  return isTwice ? `two signed ${first.act}s for ${shortPositionOf(first)}` : null;
}

export function convictionLine(situation: Situation): HeadlineLine | null {
  const { claims, picture, liar, protocol } = situation;
  if (claims.convicted.length === 0) return null;
  const proof =
    claims.convicted.length === 1
      ? picture.convictions.find(({ accused }) => claims.convicted.includes(accused))
      : undefined;
  const equivocation = proof ? equivocationIn(proof) : null;
  const excess = excessSentence(situation);
  const outOfTurn = proof?.mine && liar?.isTold && liar.outOfTurn;
  // While the ring draws the disputed slot, the faces do not show a later write.
  const later =
    proof && !picture.lie?.outcomes && laterCommitSentence(proof, picture.seats, protocol.terms);
  const charge = equivocation ?? proof?.title ?? 'signatures prove the lie';
  return {
    topic: 'conviction',
    title: [`${convictedClause(situation)}:`, `${charge}.`],
    reason: sentences(
      equivocation !== null && 'That is equivocation.',
      excess,
      outOfTurn,
      proof?.hasHelped && `${proof.mine ? 'Your replica' : 'The liar'} helped to prove it.`,
      !excess && !outOfTurn && (later || aftermathSentence(situation)),
    ),
    tone: 'fail',
    why: whys.conviction,
  };
}

/** Says how the cluster continues after a conviction. No protocol here acts on one: only timeouts replace leaders. */
function aftermathSentence(situation: Situation): string {
  const { leader, formerLeader, claims, protocol } = situation;
  const role = protocol.terms.roles.leader;
  if (isStalled(situation)) return `Nobody can ${goalOf(situation).verb} now.`;
  if (!reachesQuorum(situation)) return 'Too few replicas are reachable to know how they go on.';
  if (leader && claims.convicted.includes(leader.id)) {
    return `${clause(situation, [leader], ['is', 'are'])} still the ${role}. Only a timeout replaces a ${role}; a conviction does not.`;
  }
  if (needsLeader(situation))
    return vacancySentence(
      situation,
      `The replicas need a new ${role}. A timeout starts the change.`,
    );
  if (leader && formerLeader && claims.convicted.includes(formerLeader.id)) {
    return `${leads(situation, leader)} now. A timeout replaced ${namesOf(situation, [formerLeader])}, not the conviction.`;
  }
  return sentences('Every screen can check the proof.', progressSentence(situation));
}

/** Warns that there are more liars than the protocol tolerates. Empty if there are not. */
function excessSentence({ picture, protocol }: Situation): string {
  const tolerated = liarsToleratedIn(picture);
  if (!hasTooManyLiars(picture)) return '';
  const liars = tolerated === 0 ? 'no liar' : `only ${pluralize(tolerated, 'liar')}`;
  return `${protocol.title} tolerates ${liars}${protocol.signed ? ' here' : ''}: errors are now possible.`;
}

/** Says which replicas get which version of a lie: `Ben gets “sushi”. Cleo and Dan get “pizza”.` */
function versionsSentence(situation: Situation, { versions }: DrawnLie): string {
  const told = versions.filter(({ to }) => to.length > 0).slice(0, 2);
  const parts = told.map((version) => {
    const { text, isVerbatim, to } = version;
    const what = isVerbatim ? `“${sanitizeInline(briefTextOf(version))}”` : text;
    return `${clause(situation, seatsWithIds(situation, to), ['gets', 'get'])} ${what}.`;
  });
  return sentences(...parts);
}

/** Whether the ring began to draw its lie within the last `newsMs`. */
export function hasNewDrawnLie(situation: Situation): boolean {
  const { lie } = situation.picture;
  return Boolean(lie?.liar) && pictureBefore(situation, newsMs)?.lie?.id !== lie?.id;
}

/** Says what this replica's lie waits for. Empty if it waits for nothing, or has had its effect. */
export function lieWaitSentence({ you, liar, harm }: Situation): string {
  if (!you || !liar?.waitsFor) return '';
  const hasHadEffect = liar.isTold && (you.liar === 'convicted' || harm !== null);
  return hasHadEffect ? '' : `Your lie waits for ${liar.waitsFor}.`;
}

/** Says that the cluster has no leader or a new one; otherwise empty. The headline of a lie must not hide that. */
function leadershipSentence(situation: Situation): string {
  const { leader, formerLeader } = situation;
  if (needsLeader(situation)) return vacancySentence(situation, 'Nobody leads now.');
  return leader && formerLeader ? `${leads(situation, leader)} now.` : '';
}

/** Says that the liar is not convicted, and for an equivocation also why. */
function missingProofSentence({ liar }: Situation, told: DrawnLie | null): string {
  const hasTwoCommands = (told?.versions.filter(({ isVerbatim }) => isVerbatim).length ?? 0) > 1;
  return liar?.lying.at(-1)?.words || (told?.isSigned && hasTwoCommands)
    ? 'Nobody has a proof yet: one replica must see both.'
    : 'Nobody has a proof yet.';
}

/** The headline for a lie of this screen's replica. Only this screen knows the details. */
export function ownLieLine(situation: Situation): HeadlineLine | null {
  const { you, liar, picture, protocol, claims } = situation;
  if (!you || !(liar ? liar.lying.length > 0 : you.liar)) return null;
  const why = explainFaultTolerance(liarsToleratedIn(picture));
  const line = { topic: 'own lie', tone: 'fail', why } as const;
  if (liar?.doing === '') return { ...line, title: ['Your lie is loading…'], reason: '' };
  const wait = lieWaitSentence(situation);
  if (liar && wait) {
    const isAlone = leftAloneOf(situation).includes(you);
    const reason = sentences(
      mayAskForWrite(situation) && liar.press,
      liar.doing.replace(/^You/, 'Then you'),
      liar.isTold && leadershipSentence(situation),
      absenceSentences(situation, situation.voters)[0],
      isAlone && 'Only you have left this view. You vote again when the others leave it too.',
      liar.outOfTurn,
    );
    return { ...line, title: [wait], reason, why: isAlone ? whys.leftAlone : why };
  }
  if (you.liar === 'convicted') return null;
  const told = picture.lie?.liar === you.id ? picture.lie : null;
  const proof = protocol.signed ? missingProofSentence(situation, told) : excessSentence(situation);
  // Without a slot or a command, the versions are only the names of messages, which explain less than the lie's title.
  const isTelling = told && (told.about !== '' || told.versions.some((one) => one.isVerbatim));
  const versions = isTelling ? versionsSentence(situation, told) : '';
  const goesOn = !told?.versions.some((one) => one.isVerbatim) && claims.canCommit.length > 0;
  const result = leadershipSentence(situation) || (goesOn ? 'The others go on.' : '');
  const title = told?.about ? `You lie about ${told.about}.` : 'You are lying.';
  const reason = sentences(versions || liar?.doing, liar?.outOfTurn, proof);
  return { ...line, title: [title, result], reason };
}

/** The headline if other replicas declare that they are lying. A declaration is not a proof. */
export function declaredLieLine(situation: Situation): HeadlineLine | null {
  const { picture, protocol, up } = situation;
  const lying = up.filter(({ liar }) => liar === 'declared');
  if (lying.length === 0) return null;
  const isUnproved = protocol.signed && !picture.lacksProofs;
  const source = `${clause(situation, lying, ['says', 'say'])} so${isUnproved ? ', but nobody has a proof' : ''}.`;
  return {
    topic: 'lie',
    title: [`${clause(situation, lying, ['is lying', 'are lying'])}.`],
    reason: sentences(source, excessSentence(situation) || progressSentence(situation)),
    tone: 'fail',
    why: explainFaultTolerance(liarsToleratedIn(picture)),
  };
}
