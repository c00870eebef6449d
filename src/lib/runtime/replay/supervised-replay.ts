/**
 * An untrusted recording is first replayed in a thread that can be killed (T9). If a core hangs there, the replay
 * starts again without that member's recordings. The page then plays only the recordings that passed.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import {
  JobStalledError,
  superviseJob,
  type StartJobThread,
  type SuperviseOptions,
} from '#runtime/budget/supervisor.ts';
import type { replayJob, ReplayJobInput, ReplayJobResult } from './jobs.ts';

/**
 * Replays a saved run in a killable thread. If a member's recording hangs, it retries without that member.
 * @throws an error whose message says why the file cannot be played
 */
export async function superviseReplay(
  start: StartJobThread<typeof replayJob>,
  wanted: Omit<ReplayJobInput, 'skipped'>,
  { onProgress, signal }: SuperviseOptions<number>,
): Promise<ReplayJobResult> {
  const { stallMsMax: stallMs } =
    wanted.foreignCode === 'skip' ? inputBudgets : inputBudgets.foreignCode;
  const skipped: MemberId[] = [];
  for (;;) {
    let currentMember = null as MemberId | null;
    try {
      return await superviseJob(
        start,
        { ...wanted, skipped },
        {
          signal,
          stallMs,
          onProgress: ({ share, member }) => {
            currentMember = member;
            onProgress?.(share);
          },
        },
      );
    } catch (error) {
      if (!(error instanceof JobStalledError)) throw error;
      if (
        !currentMember ||
        skipped.includes(currentMember) ||
        skipped.length >= inputBudgets.run.stallsMax
      ) {
        throw new OverBudgetError('The file is too much to play: some of its steps do not end.');
      }
      skipped.push(currentMember);
    }
  }
}
