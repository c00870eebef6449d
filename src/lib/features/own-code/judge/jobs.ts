/** The judge as jobs for a thread that can be ended (`budget/supervisor.ts`). */
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { RunTrace } from './run-trace.ts';
import { judgeFiles, traceFileRun } from './judge.ts';
import type { JudgedRun, StageNumber } from './run-schema.ts';
import type { JudgeProgress, JudgeVerdict } from './verdict.ts';

export interface JudgeJobInput {
  readonly source: string;
  readonly upTo: StageNumber;
}

export interface TraceJobInput {
  readonly source: string;
  readonly run: JudgedRun;
}

export async function judgeJob(
  { source, upTo }: JudgeJobInput,
  onProgress: (progress: JudgeProgress) => void,
): Promise<JudgeVerdict> {
  return judgeFiles(await loadSandbox(), [source], { upTo, onProgress });
}

/** Its progress only shows that it still works. */
export async function traceJob(
  { source, run }: TraceJobInput,
  onProgress: (progress: null) => void,
): Promise<RunTrace> {
  return traceFileRun(await loadSandbox(), source, run, () => onProgress(null));
}
