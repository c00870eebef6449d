/** A worker that judges a file, or plays one run with it. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import type { RunTrace } from './run-trace.ts';
import { judgeJob, traceJob, type JudgeJobInput, type TraceJobInput } from './jobs.ts';
import type { JudgeProgress, JudgeVerdict } from './verdict.ts';

serveJobInWorker<JudgeJobInput | TraceJobInput, JudgeProgress | null, JudgeVerdict | RunTrace>(
  (job, onProgress) => ('run' in job ? traceJob(job, onProgress) : judgeJob(job, onProgress)),
);
