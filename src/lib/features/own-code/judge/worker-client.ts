/**
 * The page's interface to the judge. Each job runs in its own worker, which ends with the job. If `signal` aborts, the
 * promise rejects with its reason. If the file hangs, it rejects with `JobStalledError`. Both end the worker.
 */
import { workerSilenceMsMax } from '#protocols/shared/contract/sandbox.ts';
import { superviseJob, jobThreadOf, type SuperviseOptions } from '#runtime/budget/supervisor.ts';
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import type { RunTrace } from './run-trace.ts';
import type { JudgeJobInput, TraceJobInput } from './jobs.ts';
import type { JudgedRun, StageNumber } from './run-schema.ts';
import type { JudgeProgress, JudgeVerdict } from './verdict.ts';

function inWorker<Progress, Result>(
  job: JudgeJobInput | TraceJobInput,
  supervision: SuperviseOptions<Progress>,
): Promise<Result> {
  const newWorker = (): Worker =>
    watchLoading(new Worker(new URL('./judge.worker.ts', import.meta.url), { type: 'module' }));
  return superviseJob<unknown, Progress, Result>(
    (input, onMessage) => jobThreadOf(newWorker(), input, onMessage),
    job,
    { stallMs: workerSilenceMsMax, ...supervision },
  );
}

/** Plays the stages from 1 to `upTo`, until one fails. */
export function judgeInWorker(
  source: string,
  { upTo }: { readonly upTo: StageNumber },
  supervision: SuperviseOptions<JudgeProgress> = {},
): Promise<JudgeVerdict> {
  return inWorker({ source, upTo }, supervision);
}

export function traceRunInWorker(
  source: string,
  run: JudgedRun,
  supervision: SuperviseOptions<null> = {},
): Promise<RunTrace> {
  return inWorker({ source, run }, supervision);
}
