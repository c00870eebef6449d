/** All that a headline is formed from: one picture, its claims, and what has changed in the pictures before it. */
import { type AnyOutline, isBuiltIn, protocolNamed } from '#protocols/registry.ts';
import type { LiarView } from '#ui/cluster/lies/forensics.ts';
import { clusterCommitIndex, isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import type { SeatView } from '#ui/cluster/model/seat-view.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import {
  momentIndexAt,
  type StageHistory,
  type StagePicture,
} from '#ui/cluster/time/stage-history.ts';
import { type ClusterClaims, claimsOf, follows, isUntrusted, leadershipOf } from './claims.ts';
import { type Harm, harmIn } from './harm.ts';
import { type Reach, reachOf } from './reach.ts';

export type HeadlinePicture = Pick<
  StagePicture,
  'header' | 'seats' | 'convictions' | 'lie' | 'isForked'
>;

export interface HeadlineContext {
  /** The pictures that this screen knew, and the time of the shown one in ms. Without them, nothing counts as new. */
  readonly history?: { readonly run: StageHistory; readonly now: number } | null;
  /** Only for the present of a live room. */
  readonly room?: RoomHeader | null;
  /** This screen's replica, in the present. */
  readonly liar?: LiarView | null;
  /** For a screen that many read, such as a wall: it says "you" to nobody, and keeps its own lie secret. */
  readonly isPublic?: boolean;
}

export interface Situation extends Reach, Required<HeadlineContext> {
  readonly picture: HeadlinePicture;
  readonly protocol: AnyOutline;
  readonly claims: ClusterClaims;
  /** The replica that is called "you". */
  readonly you: SeatView | undefined;
  /** That of {@link claims}. */
  readonly leader: SeatView | undefined;
  /** The last leader before, while there is none or {@link leader} is new. */
  readonly formerLeader: SeatView | undefined;
  /** It stays when its entries have left the logs that replicas report. */
  readonly harm: (Harm & { readonly isNew: boolean; readonly hadLiar: boolean }) | null;
}

/** How long a new leader, a conviction or a harm counts as news, in ms. */
export const newsMs = 10_000;
/** A replica is behind if it lacks what the cluster had committed this long ago, in ms. Reports take a second or two. */
const behindMs = 4_000;

/** A replica has left its view alone if too few have followed within this time, in ms. */
const aloneMs = 2_000;

/** Pictures of the past are sampled: one every `stepMs`, for `spanMs`. */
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

/** The shown picture, and then older ones with their ages. The samples stay the same while time goes on. */
function* backwardsFrom(past: Past, { stepMs, spanMs }: Record<'stepMs' | 'spanMs', number>) {
  yield { picture: past.picture, agoMs: 0 };
  const offsetMs = (((past.history?.now ?? 0) % stepMs) + stepMs) % stepMs;
  for (let agoMs = offsetMs; agoMs <= spanMs; agoMs += stepMs) {
    const picture = pictureBefore(past, agoMs);
    if (!picture) return;
    yield { picture, agoMs };
  }
}

/** Those that a quorum followed when each last reported. A new leader that is still taking over is not among them. */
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
  // A replica that is away still shows its last role.
  return leader ? undefined : seats.find((s) => absences.has(s.id) && s.summary?.role === 'leader');
}

const harms = new WeakMap<HeadlinePicture, Harm | null>();

function cachedHarmIn(picture: HeadlinePicture): Harm | null {
  if (!harms.has(picture)) harms.set(picture, harmIn(picture));
  return harms.get(picture) ?? null;
}

/** The oldest harm, so that its words stay the same. What a removed person has reported counts no more. */
export function lastingHarmOf(past: Past): Situation['harm'] {
  const removed = past.picture.seats.filter(({ condition }) => condition === 'removed');
  let oldest: Harm | null = null;
  let hadLiar = false;
  let isNew = past.history !== null;
  for (const { picture, agoMs } of backwardsFrom(past, harmSearch)) {
    const harm = cachedHarmIn(picture);
    hadLiar ||= picture.seats.some(isUntrusted);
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

/** The replicas that have left the view in which a quorum goes on, and so vote no more (P13). */
export function leftAloneOf(situation: Situation): readonly SeatView[] {
  const { protocol, picture, leader, up } = situation;
  const view = leader?.summary?.term;
  if (!protocol.neverRejoinsView || view === undefined) return [];
  const hasLeft = ({ summary }: SeatView) => summary?.role === 'candidate' && summary.term > view;
  // In every view change, one replica is the first.
  const before = (pictureBefore(situation, aloneMs) ?? picture).seats.filter(hasLeft);
  return up.filter((seat) => hasLeft(seat) && before.some(({ id }) => id === seat.id));
}
