/** How many runs each stage plays. Its prepared runs come first, and random ones fill the rest. */
import type { StageNumber } from './run-schema.ts';

export const runsPerStage: Readonly<Record<StageNumber, number>> = {
  1: 20,
  2: 70,
  3: 20,
  4: 120,
  5: 110,
};

/**
 * The calls of the file that each run adds to its stage's search budget. The search starts from states that the runs
 * have reached. Stages 1 and 3 have no faults, so they have no search.
 */
export const searchCallsPerRun: Readonly<Record<StageNumber, number>> = {
  1: 0,
  2: 50,
  3: 0,
  4: 180,
  5: 120,
};

/**
 * The upper limit of a search budget, because a search keeps all its calls in memory. It is usually enough for two
 * moves from every state.
 */
export const searchCallsMax = 100_000;
