/**
 * The page's interface to the judge. Each job has a worker of its own, which ends with the job, with `signal`, or when the
 * file keeps it silent. The promise then rejects with the signal's reason, or with `Stalled`.
 */
import { fileSilenceMsMax } from '#protocols/shared/contract/sandbox.ts';
import { supervise, threadOf, type Supervision } from '#runtime/budget/supervisor.ts';
import { watchLoading } from '#runtime/version/missing-parts.ts';
import type { Film } from './film.ts';
import type { JudgeOrder, PlayOrder } from './jobs.ts';
import type { JudgedRun, StageNumber } from './run.ts';
import type { JudgeProgress, Verdict } from './verdict.ts';

function inWorker<Progress, Result>(
  order: JudgeOrder | PlayOrder,
  supervision: Supervision<Progress>,
): Promise<Result> {
  const newWorker = (): Worker =>
    watchLoading(new Worker(new URL('./judge.worker.ts', import.meta.url), { type: 'module' }));
  return supervise<unknown, Progress, Result>(
    (input, hear) => threadOf(newWorker(), input, hear),
    order,
    { stallMs: fileSilenceMsMax, ...supervision },
  );
}

/** Plays the stages from 1 to `upTo`, until one fails. */
export function judgeInWorker(
  source: string,
  { upTo }: { readonly upTo: StageNumber },
  supervision: Supervision<JudgeProgress> = {},
): Promise<Verdict> {
  return inWorker({ source, upTo }, supervision);
}

export function playInWorker(
  source: string,
  run: JudgedRun,
  supervision: Supervision<null> = {},
): Promise<Film> {
  return inWorker({ source, run }, supervision);
}
