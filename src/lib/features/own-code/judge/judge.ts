/** The judge: it plays the runs of each stage until one fails, and shortens that one. Call it only in a worker or in Node. */
import { FileError, type Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { compileRaft } from '#protocols/own/file.ts';
import type { Film } from './film.ts';
import { filmOf } from './playing/camera.ts';
import { fileError, type JudgedFiles } from './playing/cluster.ts';
import { neighbourSource } from './playing/neighbour.ts';
import type { JudgedOutcome } from './playing/player.ts';
import type { BrokenRule } from './rules.ts';
import { stageSchema, type JudgedRun, type StageNumber } from './run.ts';
import { playSeed } from './search/plots.ts';
import { shortenRun } from './search/shorten.ts';
import { stageRuns } from './stages.ts';
import type { JudgeProgress, StageResult, Verdict } from './verdict.ts';

/** Calls of the file for shortening one run, and for all attempts to find a shorter one. */
const shorteningCalls = { oneRun: 12_000, all: 16_000 } as const;
/** The judge looks for no other run if its trace has at most so many steps. */
const shortEnough = 12;
/** Progress is reported at least so often, so that a watchdog can tell a slow file from one that hangs. */
const callsPerSign = 128;

export interface JudgeOptions {
  /** The last stage to play; by default all. */
  readonly upTo?: StageNumber;
  readonly told?: (progress: JudgeProgress) => void;
  /** How many runs each stage plays; by default `stageRuns`. */
  readonly runsOf?: Readonly<Record<StageNumber, number>>;
}

/**
 * Every budget counts runs and calls, so the verdict depends on nothing but the sources.
 *
 * @param sources one file, or several, which then share each cluster
 */
export function judgeFiles(
  sandbox: Sandbox,
  sources: readonly string[],
  { upTo = 5, told, runsOf = stageRuns }: JudgeOptions = {},
): Verdict {
  let progress: JudgeProgress = { stage: 1, passed: 0, runs: runsOf[1], failure: null };
  const tell = (news: Partial<JudgeProgress>): void => {
    progress = { ...progress, ...news };
    told?.(progress);
  };
  const judged = new CountedFiles(sandbox, sources, () => tell({}));
  if (judged.error) {
    const film = errorFilm({ stage: 1, replicas: 3, seed: 0, steps: [] }, judged.error);
    const stages = [{ stage: 1, passed: 0, runs: runsOf[1] } as const];
    return { stages, failure: { ...judged.error, stage: 1, film }, calls: 0 };
  }

  const stages: StageResult[] = [];
  for (const stage of stageSchema.options.slice(0, upTo)) {
    const runs = runsOf[stage];
    for (let seed = 0; seed < runs; seed++) {
      tell({ stage, passed: seed, runs });
      const played = playSeed(judged, stage, seed);
      if (!played.failure) continue;
      tell({ failure: played.failure });
      const film = shortestFilm(judged, played, runs);
      stages.push({ stage, passed: seed, runs });
      return {
        stages,
        failure: { ...(film.failure as BrokenRule), stage, film },
        calls: judged.calls,
      };
    }
    tell({ passed: runs });
    stages.push({ stage, passed: runs, runs });
  }
  return { stages, failure: null, calls: judged.calls };
}

/**
 * Plays `run` with this file, which need not be the one that it was found for.
 *
 * @param told called while the file answers
 */
export function filmFile(
  sandbox: Sandbox,
  source: string,
  run: JudgedRun,
  told = (): void => {},
): Film {
  const judged = new CountedFiles(sandbox, [source], told);
  return judged.error ? errorFilm(run, judged.error) : filmOf(judged, run);
}

class CountedFiles implements JudgedFiles {
  readonly files: JudgedFiles['files'] = [];
  readonly neighbour: JudgedFiles['neighbour'];
  /** Why a file does not compile. */
  readonly error: BrokenRule | null = null;
  calls = 0;
  readonly #showLife: () => void;

  constructor(sandbox: Sandbox, sources: readonly string[], showLife: () => void) {
    this.#showLife = showLife;
    this.neighbour = compileRaft(sandbox, neighbourSource);
    try {
      this.files = sources.map((source) => compileRaft(sandbox, source));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.error = fileError(error.failure, null).broken;
    }
  }

  readonly onCall = (): void => {
    if (++this.calls % callsPerSign === 0) this.#showLife();
  };
}

const errorFilm = (run: JudgedRun, failure: BrokenRule): Film => ({
  run,
  start: [],
  steps: [],
  failure,
  skipped: 0,
});

/** If the shortened run is still long, a later seed may break the same rule more directly. */
function shortestFilm(judged: CountedFiles, first: JudgedOutcome, runs: number): Film {
  const { stage, seed: firstSeed } = first.run;
  const end = judged.calls + shorteningCalls.all;
  const shortFilm = (failed: JudgedOutcome): Film => {
    const limit = Math.min(end, judged.calls + shorteningCalls.oneRun);
    return filmOf(
      judged,
      shortenRun(judged, failed, () => judged.calls < limit),
    );
  };
  let best = shortFilm(first);
  for (let seed = firstSeed + 1; seed < runs; seed++) {
    if (best.steps.length <= shortEnough || judged.calls >= end) break;
    const played = playSeed(judged, stage, seed);
    if (played.failure?.rule !== first.failure?.rule) continue;
    const film = shortFilm(played);
    if (film.steps.length < best.steps.length) best = film;
  }
  return best;
}
