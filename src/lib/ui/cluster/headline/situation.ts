/** The input of a headline: one picture, its claims, and the changes since earlier pictures. */
import { type AnyOutline, isBuiltIn, protocolNamed } from '#protocols/registry.ts';
import type { Harm } from '#runtime/forks/harm.ts';
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
import { clusterCommitIndex, isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import {
  momentIndexAt,
  type StageHistory,
  type StagePicture,
} from '#ui/cluster/time/stage-history.ts';
import { type ClusterClaims, claimsOf, follows, leadershipOf } from './claims.ts';
import { type Reach, reachOf } from './reach.ts';
import { wasEverUntrusted, harmIn } from '#runtime/cluster/verdicts.ts';

export type HeadlinePicture = Pick<
  StagePicture,
  'header' | 'seats' | 'convictions' | 'lie' | 'isForked' | 'lacksProofs'
>;

export interface HeadlineContext {
  /** This screen's past pictures, and the time of the shown one in ms. Without a history, no change counts as recent. */
  readonly history?: { readonly run: StageHistory; readonly now: number } | null;
  /** The header of a live room at the picture's moment. */
  readonly room?: RoomHeader | null;
  /** The lies of this screen's replica at that moment. */
  readonly liar?: LiarView | null;
  /** Whether many people read this screen, as on a wall. It then never says "you", and hides its replica's lie. */
  readonly isPublic?: boolean;
}

export interface Situation extends Reach, Required<HeadlineContext> {
  readonly picture: HeadlinePicture;
  readonly protocol: AnyOutline;
  readonly claims: ClusterClaims;
  /** This screen's own replica, which the headline addresses as "you". `undefined` on a public screen. */
  readonly you: SeatView | undefined;
  /** The seat of the leader named in {@link claims}. */
  readonly leader: SeatView | undefined;
  /** The previous leader. Set only while there is no leader or {@link leader} is new. */
  readonly formerLeader: SeatView | undefined;
  /** The safety violation, if any. It stays set after its entries have left the logs that replicas report. */
  readonly harm: (Harm & { readonly isNew: boolean; readonly hadLiar: boolean }) | null;
}

/** How long a leader change, a conviction or a safety violation counts as recent, in ms. */
export const newsMs = 10_000;
/** A replica is behind if it lacks what the cluster had committed this long ago, in ms. Reports take a second or two. */
const behindMs = 4_000;

/** A replica counts as alone in its view change if too few others have joined within this time, in ms. */
const aloneMs = 2_000;

/** A cluster stands still if it has committed nothing for this long although a command waits, in ms. */
export const standstillMs = 10_000;
const standstillStepMs = 2_000;

/** The search for a former leader samples one past picture every `stepMs`, and goes back at most `spanMs`. */
const leaderSearch = { stepMs: 500, spanMs: 30_000 } as const;
const harmSearch = { stepMs: 4_000, spanMs: 3_600_000 } as const;

export function situationOf(picture: HeadlinePicture, context: HeadlineContext): Situation {
  const { history = null, room = null, liar = null, isPublic = false } = context;
  const { seats, header } = picture;
  const seesBothSides = room?.facilitator && room.partition !== null;
  const reach = reachOf(seats, room !== null && !seesBothSides);
  const past = { picture, history };
  const harm = lastingHarmOf(past);
  const isChanging = room?.nextEpoch || room?.facilitation.isBetweenEpochs;
  const isBroken = harm || picture.isForked || room?.bug || !isBuiltIn(header.protocol);
  const claims = claimsOf(picture, reach, !isChanging && !isBroken);
  const leader = seats.find(({ id }) => id === claims.leader);
  return {
    ...reach,
    picture,
    history,
    room,
    liar,
    isPublic,
    protocol: protocolNamed(header.protocol),
    claims,
    you: isPublic ? undefined : seats.find(({ mine }) => mine),
    leader,
    formerLeader: formerLeaderOf(past, leader, reach),
    harm,
  };
}

export type Past = Pick<Situation, 'picture' | 'history'>;

/** The picture of this cluster `agoMs` before the shown one; `undefined` if there is none so old. */
export function pictureBefore({ picture, history }: Past, agoMs: number): StagePicture | undefined {
  if (!history) return undefined;
  const { moments } = history.run;
  const time = history.now - agoMs;
  const moment = moments[momentIndexAt({ moments, isExact: true }, time)];
  const isKnown = moment && moment.at <= time;
  return isKnown && moment.picture.header.epoch === picture.header.epoch
    ? moment.picture
    : undefined;
}

/** Yields the shown picture, then older ones with their ages. Sample times lie on a fixed grid, for stable results. */
function* backwardsFrom(past: Past, { stepMs, spanMs }: Record<'stepMs' | 'spanMs', number>) {
  yield { picture: past.picture, agoMs: 0 };
  const offsetMs = (((past.history?.now ?? 0) % stepMs) + stepMs) % stepMs;
  for (let agoMs = offsetMs; agoMs <= spanMs; agoMs += stepMs) {
    const picture = pictureBefore(past, agoMs);
    if (!picture) return;
    yield { picture, agoMs };
  }
}

/** The leaders that a quorum follows, by the last reports. Excludes a new leader that is still taking over. */
function leadersIn({ seats, header }: HeadlinePicture): readonly SeatView[] {
  return seats.filter((seat) => {
    if (!isConfirmedLeader(seats, seat)) return false;
    return seats.filter((one) => follows(one, seat)).length >= header.quorum;
  });
}

function formerLeaderOf(past: Past, leader: SeatView | undefined, { absences }: Reach) {
  const { seats, header } = past.picture;
  if (leadershipOf(protocolNamed(header.protocol)) !== 'stable') return undefined;
  const before = pictureBefore(past, newsMs);
  const hasLed = before && leadersIn(before).some(({ id }) => id === leader?.id);
  if (leader && (hasLed || !past.history)) return undefined;
  for (const { picture } of backwardsFrom(past, leaderSearch)) {
    const former = leadersIn(picture).find(({ id }) => id !== leader?.id);
    if (former) return seats.find(({ id }) => id === former.id);
  }
  // With no current leader, look for an absent replica whose last reported role was leader.
  return leader ? undefined : seats.find((s) => absences.has(s.id) && s.summary?.role === 'leader');
}

const harms = new WeakMap<HeadlinePicture, Harm | null>();

function cachedHarmIn(picture: HeadlinePicture): Harm | null {
  if (!harms.has(picture)) harms.set(picture, harmIn(picture));
  return harms.get(picture) ?? null;
}

/** Finds the oldest safety violation, so that the headline stays stable. Ignores reports of removed members. */
export function lastingHarmOf(past: Past): Situation['harm'] {
  const removed = past.picture.seats.filter(({ condition }) => condition === 'removed');
  let oldest: Harm | null = null;
  let hadLiar = false;
  let isNew = past.history !== null;
  for (const { picture, agoMs } of backwardsFrom(past, harmSearch)) {
    const harm = cachedHarmIn(picture);
    hadLiar ||= picture.seats.some(wasEverUntrusted);
    if (!harm || removed.some(({ id }) => harm.reporters.includes(id))) continue;
    oldest = harm;
    if (agoMs >= newsMs) isNew = false;
  }
  return oldest && { ...oldest, hadLiar, isNew };
}

/** The replicas that take part, but lack entries which the cluster committed a while ago. */
export function laggardsOf(situation: Situation): readonly SeatView[] {
  const before = situation.protocol.instances ? undefined : pictureBefore(situation, behindMs);
  const committed = before ? clusterCommitIndex(before.seats) : 0;
  return situation.up.filter(({ summary }) => (summary?.commitIndex ?? 0) < committed);
}

/** Whether this screen's client waits for an answer, or enough honest replicas hold a command that is not committed. */
function hasWaitingCommand({ header, seats, commands }: StagePicture, committed: number): boolean {
  if (header.isWriteWaiting || commands.some(({ state }) => state === 'waiting')) return true;
  const holders = seats.filter(
    ({ summary, liar }) =>
      !liar && summary?.log.some(({ index, kind }) => index > committed && kind === 'command'),
  );
  return isCorroborated(holders);
}

/**
 * Whether this screen has watched a command wait for {@link standstillMs}, while time ran and nothing was committed.
 * The claims cannot foresee that, because a faulty link, a slow device or a liar may or may not stop the commits.
 */
export function standsStill(situation: Situation): boolean {
  const { picture, protocol, claims } = situation;
  if (claims.canCommit.length > 0 || protocol.instances || protocol.isUnordered) return false;
  const committed = clusterCommitIndex(picture.seats);
  for (let agoMs = standstillMs; agoMs >= 0; agoMs -= standstillStepMs) {
    const before = pictureBefore(situation, agoMs);
    if (!before || clusterCommitIndex(before.seats) < committed) return false;
    const isFrozen = before.seats.some((seat) => seat.condition === 'frozen' || seat.stopsClocks);
    if (isFrozen || !hasWaitingCommand(before, committed)) return false;
  }
  return true;
}

/** The replicas that started a view change while a quorum stays in the old view. They no longer vote (P13). */
export function leftAloneOf(situation: Situation): readonly SeatView[] {
  const { protocol, picture, leader, up } = situation;
  const view = leader?.summary?.term;
  if (!protocol.neverRejoinsView || view === undefined) return [];
  const hasLeft = ({ summary }: SeatView) => summary?.role === 'candidate' && summary.term > view;
  // In a normal view change one replica also leaves first. So count only those that left at least `aloneMs` ago.
  const before = (pictureBefore(situation, aloneMs) ?? picture).seats.filter(hasLeft);
  return up.filter((seat) => hasLeft(seat) && before.some(({ id }) => id === seat.id));
}
