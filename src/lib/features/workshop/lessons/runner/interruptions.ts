/**
 * Notices when a player's tab has reloaded or been away. Its replica then had a fault that the lesson did not order, so
 * what follows may say nothing about the protocol. Such a step begins again, and shows no result.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LessonReport } from '../messages.ts';

/** By then, a room counts a tab that has vanished as gone. In ms. */
const confirmationMsMax = 15_000;

/** Of one cluster. */
export class Interruptions {
  /** Whether any player has reloaded or been away. */
  hasAny = false;
  /** Whether a reload has taken something that the next step may need. */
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
   * A tab that has just vanished still counts as present, with its last report. So a surprising result waits until all
   * `players` have reported once more, but not for one who stays and says nothing. Call it at each tick while the surprise lasts.
   */
  isSurpriseConfirmed(players: readonly MemberId[], nowMs: number): boolean {
    const { atMs, heard } = (this.#surprise ??= { atMs: nowMs, heard: new Set() });
    return nowMs - atMs >= confirmationMsMax || players.every((id) => heard.has(id));
  }

  endSurprise(): void {
    this.#surprise = null;
  }
}
