/** For each stage, a run to watch once a file has passed it. */
import type { JudgedRun, JudgedRunStep, StageNumber } from '#features/own-code/judge/run-schema.ts';

const allWork: JudgedRunStep = { type: 'heal', among: [1, 2, 3], keepsMessages: true };

/** The steps in which S1 becomes leader with the vote of S2. */
const election: JudgedRunStep[] = [
  { type: 'wait', replica: 1 },
  { type: 'deliver', from: 1, to: 2, kind: 'RequestVote', sentBy: 0 },
  { type: 'deliver', from: 2, to: 1, kind: 'Vote', sentBy: 1 },
];

const steps: Readonly<Record<StageNumber, JudgedRunStep[]>> = {
  1: [allWork],
  // S1 and S3 become candidates in the same term.
  2: [{ type: 'wait', replica: 1 }, { type: 'wait', replica: 3 }, allWork],
  3: [allWork],
  // S1 is cut off with an entry that nobody else has, and comes back under a new leader.
  4: [
    ...election,
    { type: 'request', replica: 1, count: 1 },
    { type: 'heal', among: [2, 3] },
    { type: 'heal', among: [1, 2, 3] },
  ],
  // The leader crashes after a commit.
  5: [...election, allWork, { type: 'restart', replica: 1 }, allWork],
};

export const exampleRunOfStage = (stage: StageNumber): JudgedRun => ({
  stage,
  replicas: 3,
  seed: 0,
  steps: steps[stage],
});
