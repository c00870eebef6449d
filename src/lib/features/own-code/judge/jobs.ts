/** The judge as jobs for a thread that can be ended (`budget/supervisor.ts`). */
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { Film } from './film.ts';
import { judgeFiles, filmFile } from './judge.ts';
import type { JudgedRun, StageNumber } from './run.ts';
import type { JudgeProgress, Verdict } from './verdict.ts';

export interface JudgeOrder {
  readonly source: string;
  readonly upTo: StageNumber;
}

export interface PlayOrder {
  readonly source: string;
  readonly run: JudgedRun;
}

export async function judgeJob(
  { source, upTo }: JudgeOrder,
  told: (progress: JudgeProgress) => void,
): Promise<Verdict> {
  return judgeFiles(await loadSandbox(), [source], { upTo, told });
}

/** Its progress only shows that it still works. */
export async function playJob(
  { source, run }: PlayOrder,
  told: (progress: null) => void,
): Promise<Film> {
  return filmFile(await loadSandbox(), source, run, () => told(null));
}
