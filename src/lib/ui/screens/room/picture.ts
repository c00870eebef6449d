/** The seats of a live room, from their traces and reports. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { type SeatFold, type SeatFolds, staleMs, arcOf } from '#ui/cluster/model/seat-fold.ts';
import type { ReportedFork } from '#ui/cluster/model/forks.ts';
import { slownessOf } from '#ui/cluster/model/slowness.ts';
import { botWords, linksOf } from '#ui/cluster/model/members.ts';
import {
  type Condition,
  type SeatView,
  liarMark,
  seatView,
  type KnownSeat,
} from '#ui/cluster/model/seat.ts';
import { nameTag } from '#ui/cluster/model/foreign/tags.ts';

export function seatsOf(
  session: RoomSession,
  folds: SeatFolds,
  now: number,
  fork: ReportedFork | null = null,
): readonly SeatView[] {
  const { run, freeze, forensics } = session;
  if (!run) return [];
  const links = linksOf(session);
  const { membership } = run;
  return membership.inRosterOrder.map((id, index): SeatView => {
    const fold = folds.of(id);
    const mine = id === session.id;
    const heardAgoMs = mine ? 0 : fold.heardAt === null ? null : now - fold.heardAt;
    const isSilent = heardAgoMs === null || heardAgoMs > staleMs;
    const link = links.get(id) ?? null;
    const running = fold.condition === 'running' || fold.condition === 'paused';
    const condition = conditionOf(session, id, fold);
    // A screen that came after the removal cannot know what the seat had declared.
    const declared = condition === 'removed' ? [] : forensics.declarationOf(id).behaviours;
    const known: KnownSeat = {
      id,
      name: nameTag(id),
      index,
      mine,
      ...folds.witness(id),
      bot: botWords(session, id),
      condition,
      liar: liarMark(id, declared, forensics.cases?.convictions),
      unstored: fold.unstored,
      hasLostWrites: forensics.declarationOf(id).lostWrites,
      fork,
      stale: isSilent && heardAgoMs !== null,
      heardAgoMs,
      silence: fold.silence,
      slow: slownessOf({ pace: fold.pace, stale: isSilent, heardAgoMs, link }),
      pace: fold.pace,
      summary: fold.summary,
      timer: running && !freeze.frozen ? arcOf(fold, run.setting.timing) : null,
      link,
      ...fold.settings,
      ...(freeze.isByHand && { waiting: fold.waiting }),
    };
    return seatView(known, membership);
  });
}

/** The state of its machine. Every screen knows by itself whether the room is frozen, even if it is cut off. */
function conditionOf(session: RoomSession, id: ReplicaId, fold: SeatFold): Condition {
  if (session.forensics.declarationOf(id).lostDisk) return 'wiped';
  const mine = id === session.id;
  const said = (mine ? session.machine?.condition : fold.condition) ?? 'unknown';
  if (said !== 'running') return said;
  // It runs, but its first steps have not arrived here yet.
  if (!fold.isSummaryCurrent) return mine || fold.summary ? 'starting' : 'unknown';
  return session.freeze.frozen ? 'frozen' : 'running';
}
