/** What the judge reports. All of it is plain data, and the same on every device. */
import type { RunTrace } from './run-trace.ts';
import type { BrokenRule } from './rules.ts';
import type { StageNumber } from './run-schema.ts';

export interface JudgeProgress {
  readonly stage: StageNumber;
  /** Runs of this stage in which nothing was found, and the number of all its runs. */
  readonly passed: number;
  readonly runs: number;
  /** Set once the next run has failed, while the judge shortens it. */
  readonly failure: BrokenRule | null;
}

export interface JudgeStageResult {
  readonly stage: StageNumber;
  /** Runs in which nothing was found. If it is less than `runs`, the next one failed. */
  readonly passed: number;
  readonly runs: number;
}

export interface JudgeVerdict {
  /** The stages that were played, from 1 on. Only the last one can have failed. */
  readonly stages: readonly JudgeStageResult[];
  /** `null`: nothing was found. That does not prove the file correct. */
  readonly failure: (BrokenRule & { readonly stage: StageNumber; readonly trace: RunTrace }) | null;
  /** Calls of the file, also for shortening. */
  readonly calls: number;
}

/** The failure's sentence, or "Nothing found in 170 runs." */
export function describeJudgeVerdict({ stages, failure }: JudgeVerdict): string {
  const runs = stages.reduce((sum, { passed }) => sum + passed, 0);
  return failure?.sentence ?? `Nothing found in ${runs} runs.`;
}
