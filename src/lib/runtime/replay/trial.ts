/**
 * A stranger's recording first plays in a thread that can be ended (T9). If a core hangs there, its member's recordings
 * are skipped, and the others play again. A page then plays only what has passed.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { budgets, OverBudget } from '#runtime/budget/limits.ts';
import {
  Stalled,
  supervise,
  type StartThread,
  type Supervision,
} from '#runtime/budget/supervisor.ts';
import type { replayJob, ToReplay, Tried } from './jobs.ts';

/** @throws an error whose message says why the file cannot be played */
export async function tryRun(
  start: StartThread<typeof replayJob>,
  wanted: Omit<ToReplay, 'skipped'>,
  { told, signal }: Supervision<number>,
): Promise<Tried> {
  const { stallMsMax: stallMs } = wanted.foreignCode === 'skip' ? budgets : budgets.foreignCode;
  const skipped: MemberId[] = [];
  for (;;) {
    let playing = null as MemberId | null;
    try {
      return await supervise(
        start,
        { ...wanted, skipped },
        {
          signal,
          stallMs,
          told: ({ share, member }) => {
            playing = member;
            told?.(share);
          },
        },
      );
    } catch (error) {
      if (!(error instanceof Stalled)) throw error;
      if (!playing || skipped.includes(playing) || skipped.length >= budgets.run.stallsMax) {
        throw new OverBudget('The file is too much to play: some of its steps do not end.');
      }
      skipped.push(playing);
    }
  }
}
