/** Publishes the running cluster to the hall outside lessons. The hall gets the host tab's view, after moderation. */
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { hallLimits, type HallCluster, type HallLostWrite } from '#runtime/hall/messages.ts';
import {
  emptyScene,
  sceneLimits,
  type ClusterScene,
  type SceneSeat,
} from '#runtime/hall/cluster-scene.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import { describeClockStop } from '#ui/cluster/model/events/desk-texts.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { LostWrite, LostWritesFinder } from '#ui/cluster/protocols/protocol-ui.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import type { RoomView } from './room-view.ts';

const everyMs = 1_000;
const headlineCharactersMax = 200;

const ignore = (): void => undefined;

type HostView = Pick<RoomView, 'header' | 'seats' | 'store'> & {
  /** The scene of the running activity, if any. The hall sees it instead of the seats. */
  readonly activityScene: ClusterScene | null;
  readonly people: PeopleDirectory;
};

/** Publishes `hostView()` to the hall once a second, while this tab is its host. Returns a function that stops this. */
export function publishClusterToHall(
  { hall, session }: JoinedRoom,
  hostView: () => HostView,
): () => void {
  const { clock } = session;
  let timer: TimerHandle | null = null;
  let lostWrites: LostWritesFinder | null = null;
  const show = (): void => {
    timer = null;
    // Also check `isFacilitator`: a bot's screen shares its tab's `hall`, and must not publish.
    if (!hall.isHost || !session.isFacilitator) return;
    const now = hostView();
    const { losses } = protocolUiOf(now.header.protocol);
    // A failed load is ignored here, because the page already reports chunks that do not load.
    if (losses && !lostWrites) losses().then((part) => (lostWrites = part.lostWrites), ignore);
    const lost = losses && lostWrites ? lostWrites(now.seats, now.people) : [];
    hall.showCluster(hallClusterOf(now, lost));
    timer = clock.setTimeout(show, everyMs);
  };
  const stop = hall.listen(({ type }) => type === 'changed' && timer === null && show());
  timer = clock.setTimeout(show, 0);
  return () => {
    stop();
    if (timer !== null) clock.clear(timer);
  };
}

/** Reduces the host's view to the summary that the hall gets; `null` before the first epoch. */
function hallClusterOf(hostView: HostView, lost: readonly LostWrite[]): HallCluster | null {
  const { header, seats, store, activityScene } = hostView;
  if (seats.length === 0) return null;
  const newest = store.entries.slice(0, hallLimits.entriesMax);
  return {
    protocol: header.protocolTitle,
    scene: activityScene ?? sceneOf(seats, header.quorum),
    entries: newest.map(({ key, value }) => [shortened(key), shortened(value)]),
    total: store.total,
    isUnordered: protocolNamed(header.protocol).isUnordered === true,
    losses: lost.flatMap(hallLossOf).slice(0, hallLimits.lossesMax),
  };
}

/** Keeps a lost write only if it could be the hall's: the hall sends only `put`, and only through this tab's client. */
function hallLossOf({ isMine, key, value, id, winner }: LostWrite): HallLostWrite[] {
  if (!isMine || value === null) return [];
  const winnerText = shorten(winner, hallLimits.winnerCharactersMax);
  return [{ key: shortened(key), value: shortened(value), id, winner: winnerText }];
}

const shortened = (text: string): string => shorten(text, hallLimits.shownCharactersMax);

/**
 * The scene for the hall. Reports are untrusted, so a seat is shown as leader only if a quorum names it (T4). With too
 * many seats to draw, the scene has only its headline.
 */
function sceneOf(seats: readonly SeatView[], quorum: number): ClusterScene {
  const alive = seats.filter(isSeatAlive);
  const followersOf = (id: string): number =>
    alive.filter(({ summary }) => summary?.leader === id).length;
  const leader = alive.find(({ id }) => followersOf(id) >= quorum);
  const running = `${alive.length} of ${seats.length} replicas run.`;
  const holders = seats.filter(({ stopsClocks }) => stopsClocks).map(({ name }) => name);
  const status = leader ? `${leader.name} leads. ${running}` : running;
  const drawn = seats.length <= sceneLimits.seatsMax ? seats : [];
  return {
    ...emptyScene,
    seats: drawn.map((seat) => sceneSeatOf(seat, seats, leader)),
    cuts: drawn.flatMap((one, i) =>
      drawn.flatMap((other, j) => (i < j && isCut(one, other) ? [[i, j] as const] : [])),
    ),
    headline:
      holders.length > 0
        ? shorten(`${describeClockStop(holders)}.`, headlineCharactersMax)
        : status,
  };
}

const cuts = (seat: SeatView, other: SeatView): boolean =>
  seat.faults.some(({ peer, cut }) => peer === other.id && cut);
const isCut = (one: SeatView, other: SeatView): boolean => cuts(one, other) || cuts(other, one);

function sceneSeatOf(seat: SeatView, seats: readonly SeatView[], leader?: SeatView): SceneSeat {
  const named = isSeatAlive(seat) ? seat.summary?.leader : null;
  const follows = seats.findIndex(({ id }) => id === named);
  return {
    id: seat.id,
    name: seat.name,
    condition: conditionOf(seat),
    lead: seat === leader ? 'leads' : named === seat.id ? 'claims' : null,
    follows: follows < 0 ? null : follows,
    era: null,
    liar: seat.liar === 'declared' ? 'lies' : seat.liar,
    links: null,
    remarks: [],
    side: 0,
    isMarked: false,
    facts: [],
  };
}

function conditionOf({ condition, stale }: SeatView): SceneSeat['condition'] {
  if (condition === 'running' || condition === 'frozen') return stale ? 'unknown' : 'running';
  return condition === 'removed' ? 'unknown' : condition;
}
