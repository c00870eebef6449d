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
} from '#runtime/cluster/seat-tracker.ts';
import type { ReportedFork } from '#runtime/room/accountability/fork-detector.ts';
import { seatSlownessOf } from '#runtime/cluster/slowness.ts';
import { describeBotHost } from '#ui/cluster/model/members.ts';
import {
  type ReplicaCondition,
  type SeatView,
  liarStatusOf,
  seatView,
  type SeatViewInput,
} from '#runtime/cluster/seat-view.ts';
import { memberNameTag } from '#ui/cluster/model/untrusted/text-tags.ts';

/** The timeout for a seat's first report, in ms after this tab entered the epoch. It allows links and workers to start. */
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
    // Ignore a removed seat's declared lies, because a tab that joined after the removal cannot know them.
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
      hasLied: condition !== 'removed' && forensics.declarationOf(id).hasLied,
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
 * A seat's declared link faults, plus the partition's cuts. The cuts come from the room config, because an absent tab's
 * last declaration may describe an earlier partition.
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

/**
 * The condition of the replica `id`. `frozen` comes from this tab's own state, so it is right even if the tab is cut
 * off.
 */
function conditionOf(
  session: ScreenSession,
  id: ReplicaId,
  tracker: SeatTracker,
): ReplicaCondition {
  if (session.forensics.declarationOf(id).lostDisk) return 'wiped';
  const mine = id === session.id;
  const reported = (mine ? session.machine?.condition : tracker.condition) ?? 'unknown';
  if (reported !== 'running') return reported;
  // The replica runs, but this tab has not received its first steps yet.
  if (!tracker.isSummaryCurrent) return mine || tracker.summary ? 'starting' : 'unknown';
  return session.isFrozen ? 'frozen' : 'running';
}
