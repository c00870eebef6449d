/** One process of `play-pairs`: gets a plan, plays it, and answers with the result. */
import type { FuzzPlan } from '../fuzzer/plan.ts';
import { type FuzzRunResult, playFuzzPlan } from '../fuzzer/play-plan.ts';

export interface PairResult extends FuzzRunResult {
  /** The plan as it was listed. `plan` lacks the steps that a screen has refused. */
  readonly listed: FuzzPlan;
}

process.on('message', (listed: FuzzPlan) => {
  void playFuzzPlan(listed).then((run) => process.send?.({ ...run, listed } satisfies PairResult));
});
