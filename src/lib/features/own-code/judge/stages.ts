/** How many runs each stage plays. Its prepared runs come first, and random ones fill the rest. */
import type { StageNumber } from './run.ts';

export const stageRuns: Readonly<Record<StageNumber, number>> = {
  1: 10,
  2: 90,
  3: 20,
  4: 120,
  5: 110,
};
