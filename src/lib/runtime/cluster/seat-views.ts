/** The seats of a cluster at one moment, from its state. */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { heartbeatsMissedMs, stretchFor } from '#protocols/shared/contract/timing.ts';
import { linkFaultAfter, type LinkFault } from '#runtime/controls/link-fault.ts';
import { otherPartitionSide } from '#runtime/membership/partition.ts';
import { claimSourceIn, seatIn, type ClusterState } from './cluster-model.ts';
import { seatStaleMs, type SeatState } from './seat-tracker.ts';
import { liarStatusOf, seatView, type ReplicaCondition, type SeatView } from './seat-view.ts';
import { seatSlownessOf } from './slowness.ts';

/** The timeout for a seat's first report, in ms after the epoch began. It allows links and workers to start. */
const firstReportMsMax = 10_000;

/** The person who looks at a cluster. */
export interface Viewer {
  /** The member whom the screen calls "you"; `null` if there is none. */
  readonly self: MemberId | null;
  readonly name: (id: MemberId) => string;
}

/** @param ids the machines to show, in their order on the ring */
export function seatViewsOf(
  cluster: ClusterState,
  viewer: Viewer,
  now: number,
  ids = cluster.membership.inRosterOrder,
): readonly SeatView[] {
  return ids.map((id, index) => {
    const seat = seatIn(cluster, id);
    const { summary, declaration, tab, lag, delay, heardAt } = seat;
    const isFirstHand = seat.isObserved || seat.isOngoing || id === cluster.self;
    const heardAgoMs = isFirstHand ? 0 : heardAt === null ? null : now - heardAt;
    const isSilent = heardAgoMs === null || heardAgoMs > seatStaleMs + (delay?.ms ?? 0);
    const condition = conditionOf(cluster, id);
    const isOverdue = condition === 'unknown' && now - cluster.beganAt > firstReportMsMax;
    // Ignore a removed seat's declared lies, because a tab that joined after the removal cannot know them.
    const declared = condition === 'removed' ? [] : declaration.behaviours;
    const isUnrecorded = seat.isObserved
      ? condition === 'unknown'
      : !summary && seat.isSummaryCurrent;
    const known = {
      id,
      name: viewer.name(id),
      index,
      mine: id === viewer.self,
      ...claimSourceIn(cluster, id),
      bot: tab.botHost ? describeBotHost(tab.botHost, viewer) : '',
      condition,
      liar: liarStatusOf(id, declared, cluster.convictions),
      hasLied: condition !== 'removed' && declaration.hasLied,
      unstored: seat.unstored,
      hasLostWrites: declaration.lostWrites,
      fork: cluster.reportedFork,
      stale: heardAgoMs === null ? isOverdue : isSilent,
      heardAgoMs,
      silence: seat.silence,
      slow: seatSlownessOf({ lag, stale: isSilent, heardAgoMs, link: tab }),
      lag,
      ...(delay &&
        !isSilent && { delay: { ...delay, stretch: stretchFor(delay.ms, cluster.timing) } }),
      summary,
      ...(isUnrecorded && { isUnrecorded }),
      timer: visibleTimerOf(seat, cluster),
      ...seat.settings,
      faults: faultsOf(cluster, id, isSilent && tab.isAway ? [] : seat.settings.faults),
      ...(cluster.isByHand && { waiting: seat.waiting }),
      ...(seat.held && !(isSilent && tab.isAway) ? { held: seat.held } : null),
      ...(cluster.clockHolders.includes(id) && { stopsClocks: true as const }),
    } as const;
    return seatView(known, cluster.membership);
  });
}

export const ownBotText = 'a bot in your tab';

/** Says where a bot runs. */
export const describeBotHost = (host: MemberId, { self, name }: Viewer): string =>
  host === self ? ownBotText : `a bot in ${name(host)}’s tab`;

/**
 * A seat's declared link faults, plus the partition's cuts. An absent tab's last declaration may describe an earlier
 * partition.
 */
function faultsOf(
  { partition, membership }: ClusterState,
  id: ReplicaId,
  declared: readonly LinkFault[],
): readonly LinkFault[] {
  const otherSide = otherPartitionSide(partition, id).filter((peer) =>
    membership.members.includes(peer),
  );
  if (otherSide.length === 0) return declared;
  return [
    ...declared.filter(({ peer }) => !otherSide.includes(peer)),
    ...otherSide.map((peer) => linkFaultAfter(declared, { peer, cut: 'both' })),
  ];
}

/** `frozen` comes from the observer's own state, so it is right even if the observer is cut off. */
function conditionOf(cluster: ClusterState, id: ReplicaId): ReplicaCondition {
  const { declaration, tab, condition, summary, isSummaryCurrent } = seatIn(cluster, id);
  if (declaration.lostDisk) return 'wiped';
  const reported = tab.condition ?? (cluster.removed.includes(id) ? 'removed' : condition);
  if (reported !== 'running') return reported;
  // The replica runs, but its first steps have not arrived yet.
  if (!isSummaryCurrent) return id === cluster.self || summary ? 'starting' : 'unknown';
  return cluster.isFrozen ? 'frozen' : 'running';
}

/**
 * The timer to draw as an arc. Without simulated latency, heartbeats reset it too often to see it move, so it is drawn
 * only after the replica has missed some heartbeats.
 */
function visibleTimerOf(seat: SeatState, cluster: ClusterState): SeatView['timer'] {
  const { timing, isFrozen, clockHolders } = cluster;
  const { timer, condition, reportedAt } = seat;
  if (!timer || seat.isObserved) return timer;
  const isReset = timing.flightTicks === 0 && reportedAt - timer.setAt < heartbeatsMissedMs(timing);
  const isRunning = (condition === 'running' || condition === 'paused') && !isFrozen;
  return isRunning && !isReset && clockHolders.length === 0 ? timer : null;
}
