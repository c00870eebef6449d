/** The page's interface to the workers that play a stranger's recordings. */
import { budgets } from '#runtime/budget/limits.ts';
import {
  supervise,
  threadOf,
  type StartThread,
  type Supervision,
} from '#runtime/budget/supervisor.ts';
import { codeVersion } from '#runtime/room/recording/lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { watchLoading } from '#runtime/version/missing-parts.ts';
import type { ForeignCode, replayJob, Tried } from './jobs.ts';
import type { RecordedStep, StepPlace } from './recorded-step.ts';
import { tryRun } from './trial.ts';

/** Rejects with an error that says why `file` cannot be played. */
export function tryInWorker(
  file: Bytes,
  foreignCode: ForeignCode,
  supervision: Supervision<number>,
): Promise<Tried> {
  const start: StartThread<typeof replayJob> = (input, hear) => {
    const worker = watchLoading(
      new Worker(new URL('./replay.worker.ts', import.meta.url), { type: 'module' }),
    );
    return threadOf(worker, input, hear);
  };
  return tryRun(start, { file, code: codeVersion, foreignCode }, supervision);
}

/** `null` if `recording` does not have the step. Rejects if it cannot be played. */
export function stepInWorker(
  recording: Bytes,
  place: StepPlace,
  foreignCode: 'skip' | 'run',
): Promise<RecordedStep | null> {
  const worker = watchLoading(
    new Worker(new URL('./step.worker.ts', import.meta.url), { type: 'module' }),
  );
  return supervise<unknown, never, RecordedStep | null>(
    (input, hear) => threadOf(worker, input, hear),
    { recording, place, foreignCode },
    { stallMs: budgets.foreignCode.stallMsMax },
  );
}
