/** The page's interface to the workers that replay untrusted recordings. */
import { inputBudgets } from '#runtime/budget/limits.ts';
import {
  superviseJob,
  jobThreadOf,
  type StartJobThread,
  type SuperviseOptions,
} from '#runtime/budget/supervisor.ts';
import { codeVersion } from '#runtime/room/recording/saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import type { ForeignCodeMode, replayJob, ReplayJobResult } from './jobs.ts';
import type { RecordedStep, RecordedStepId } from './recorded-step.ts';
import { superviseReplay } from './supervised-replay.ts';

/** Replays `file` in a supervised worker. If the file cannot be played, it rejects with the reason. */
export function replayInWorker(
  file: Bytes,
  foreignCode: ForeignCodeMode,
  supervision: SuperviseOptions<number>,
): Promise<ReplayJobResult> {
  const start: StartJobThread<typeof replayJob> = (input, onMessage) => {
    const worker = watchLoading(
      new Worker(new URL('./replay.worker.ts', import.meta.url), { type: 'module' }),
    );
    return jobThreadOf(worker, input, onMessage);
  };
  return superviseReplay(start, { file, code: codeVersion, foreignCode }, supervision);
}

/** Resolves to the step, or to `null` if `recording` does not have it. Rejects if the replay fails. */
export function findStepInWorker(
  recording: Bytes,
  stepId: RecordedStepId,
  foreignCode: 'skip' | 'run',
): Promise<RecordedStep | null> {
  const worker = watchLoading(
    new Worker(new URL('./step.worker.ts', import.meta.url), { type: 'module' }),
  );
  return superviseJob<unknown, never, RecordedStep | null>(
    (input, onMessage) => jobThreadOf(worker, input, onMessage),
    { recording, stepId, foreignCode },
    { stallMs: inputBudgets.foreignCode.stallMsMax },
  );
}
