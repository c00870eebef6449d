/** The seats of a live room, from their traces and reports. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { linkFaultAfter, type LinkFault } from '#runtime/controls/link-fault.ts';
import { otherPartitionSide } from '#runtime/room/config/room-config.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import {
  type SeatTracker,
  type SeatTrackers,
  seatStaleMs,
  visibleTimerOf,
} from '#ui/cluster/model/seat-tracker.ts';
import type { ReportedFork } from '#ui/cluster/model/fork-detector.ts';
import { seatSlownessOf } from '#ui/cluster/model/slowness.ts';
import { describeBotHost } from '#ui/cluster/model/members.ts';
import {
  type ReplicaCondition,
  type SeatView,
  liarStatusOf,
  seatView,
  type SeatViewInput,
} from '#ui/cluster/model/seat-view.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';

/** A seat that has sent nothing this long after the tab entered the epoch is stale, in ms. Links and workers need time. */
const firstReportMsMax = 10_000;

export function liveSeatViewsOf(
  session: ScreenSession,
  seatTrackers: SeatTrackers,
  now: number,
  fork: ReportedFork | null = null,
): readonly SeatView[] {
  const { run, freeze, forensics } = session;
  if (!run) return [];
  const links = session.links.needed();
  const { membership } = run;
  return membership.inRosterOrder.map((id, index): SeatView => {
    const tracker = seatTrackers.of(id);
    const mine = id === session.id;
    const heardAgoMs = mine ? 0 : tracker.heardAt === null ? null : now - tracker.heardAt;
    const isSilent = heardAgoMs === null || heardAgoMs > seatStaleMs;
    const link = links.get(id) ?? null;
    const isAway = link?.state === 'suspect' || !session.members.get(id)?.present;
    const running = tracker.condition === 'running' || tracker.condition === 'paused';
    const condition = conditionOf(session, id, tracker);
    const isOverdue = condition === 'unknown' && now - run.enteredAt > firstReportMsMax;
    // A screen that came after the removal cannot know what the seat had declared.
    const declared = condition === 'removed' ? [] : forensics.declarationOf(id).behaviours;
    const known: SeatViewInput = {
      id,
      name: memberNameTag(id),
      index,
      mine,
      ...seatTrackers.claimSource(id),
      bot: describeBotHost(session, id),
      condition,
      liar: liarStatusOf(id, declared, forensics.archive?.convictions),
      unstored: tracker.unstored,
      hasLostWrites: forensics.declarationOf(id).lostWrites,
      fork,
      stale: heardAgoMs === null ? isOverdue : isSilent,
      heardAgoMs,
      silence: tracker.silence,
      slow: seatSlownessOf({ lag: tracker.lag, stale: isSilent, heardAgoMs, link }),
      lag: tracker.lag,
      summary: tracker.summary,
      timer: running && !freeze.frozen ? visibleTimerOf(tracker, run.setting.timing) : null,
      link,
      ...tracker.settings,
      faults: faultsOf(session, id, isSilent && isAway ? [] : tracker.faults),
      ...(freeze.isByHand && { waiting: tracker.waiting }),
    };
    return seatView(known, membership);
  });
}

/**
 * The faults that a seat has declared, and the cuts of the partition. The room config tells those also of a tab that is
 * away, and whose last declaration may be of an earlier partition.
 */
function faultsOf(
  { roomConfig, run }: ScreenSession,
  id: ReplicaId,
  declared: readonly LinkFault[],
): readonly LinkFault[] {
  const otherSide = otherPartitionSide(roomConfig?.partition ?? null, id).filter((peer) =>
    run?.membership.members.includes(peer),
  );
  if (otherSide.length === 0) return declared;
  return [
    ...declared.filter(({ peer }) => !otherSide.includes(peer)),
    ...otherSide.map((peer) => linkFaultAfter(declared, { peer, cut: 'both' })),
  ];
}

/** The state of its machine. Every screen knows by itself whether the room is frozen, even if it is cut off. */
function conditionOf(
  session: ScreenSession,
  id: ReplicaId,
  tracker: SeatTracker,
): ReplicaCondition {
  if (session.forensics.declarationOf(id).lostDisk) return 'wiped';
  const mine = id === session.id;
  const reported = (mine ? session.machine?.condition : tracker.condition) ?? 'unknown';
  if (reported !== 'running') return reported;
  // It runs, but its first steps have not arrived here yet.
  if (!tracker.isSummaryCurrent) return mine || tracker.summary ? 'starting' : 'unknown';
  return session.isFrozen ? 'frozen' : 'running';
}
