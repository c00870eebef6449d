/**
 * Detects that a player's tab has reloaded or been away. That is an unplanned fault of its replica, so the step's
 * outcome may be misleading. Such a step restarts without showing a result.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LessonReport } from '../messages.ts';

/** The longest wait to confirm an unexpected result, in ms. Within this time, a room detects a vanished tab. */
const confirmationMsMax = 15_000;

/** Tracks the reloads and absences of the players of one cluster. */
export class Interruptions {
  /** Whether any player has reloaded or been away. */
  hasAny = false;
  /** Whether a reload has lost state that the next step may need. */
  hasLoss = false;
  /** When an unexpected result was first seen, and who has reported since; `null` without one. */
  #surprise: { readonly atMs: number; readonly heard: Set<MemberId> } | null = null;

  onReport(from: MemberId, { reload }: LessonReport): void {
    if (reload) this.onReload(reload);
    this.#surprise?.heard.add(from);
  }

  onReload(reload: NonNullable<LessonReport['reload']>): void {
    this.hasAny = true;
    this.hasLoss ||= reload === 'with loss';
  }

  /**
   * Whether an unexpected result can be trusted. A tab that has just vanished still counts as present, with a stale
   * report. So this waits until all `players` have reported again, at most for `confirmationMsMax`. Call it at each
   * tick while the result is unexpected.
   */
  isSurpriseConfirmed(players: readonly MemberId[], nowMs: number): boolean {
    const { atMs, heard } = (this.#surprise ??= { atMs: nowMs, heard: new Set() });
    return nowMs - atMs >= confirmationMsMax || players.every((id) => heard.has(id));
  }

  endSurprise(): void {
    this.#surprise = null;
  }
}
