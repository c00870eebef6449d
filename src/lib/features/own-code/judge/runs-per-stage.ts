/** How many runs each stage plays. Its prepared runs come first, and random ones fill the rest. */
import type { StageNumber } from './run-schema.ts';

export const runsPerStage: Readonly<Record<StageNumber, number>> = {
  1: 10,
  2: 90,
  3: 20,
  4: 120,
  5: 110,
};
