/** Makes the plan of a failed run as short and plain as it can be while it fails in the same way. */
import { isSame } from '#protocols/shared/kit/same.ts';
import type { FuzzPlan, FuzzStep } from './plan.ts';
import { playFuzzPlan, type FuzzRunResult } from './play-plan.ts';
import type { ScriptSetup } from './script/script-setup.ts';

/** Plans with one thing less than `plan`, the boldest first. */
function* smallerThan(plan: FuzzPlan): Generator<(plan: FuzzPlan) => FuzzPlan | null> {
  const withSteps =
    (change: (steps: readonly FuzzStep[]) => readonly FuzzStep[] | null) => (now: FuzzPlan) => {
      const steps = change(now.steps);
      return steps && { ...now, steps };
    };
  const withScript = (change: Partial<ScriptSetup>) => (now: FuzzPlan) => {
    const script = now.script && { ...now.script, ...change };
    return isSame(script, now.script) ? null : { ...now, script };
  };
  // Fewer keys also make each further run faster.
  for (const keys of [3, 30, 70, 270]) {
    yield (now) => (now.script && now.script.keys > keys ? withScript({ keys })(now) : null);
  }
  yield (now) => now.script && { ...now, script: null };
  yield (now) => (now.script && now.steps.length > 0 ? { ...now, steps: [] } : null);
  for (const size of [8, 4, 2, 1, 1]) {
    for (let end = plan.steps.length; end >= size; end -= size) {
      yield withSteps((steps) => (end <= steps.length ? steps.toSpliced(end - size, size) : null));
    }
  }
  for (let i = 0; i < plan.steps.length; i++) {
    yield withSteps((steps) =>
      steps[i]?.isDouble
        ? steps.map((step, at) => (at === i ? { ...step, isDouble: false } : step))
        : null,
    );
  }
  yield (now) => (now.setup.isSlow ? { ...now, setup: { ...now.setup, isSlow: false } } : null);
  yield (now) =>
    now.setup.venue === 'ideal' ? null : { ...now, setup: { ...now.setup, venue: 'ideal' } };
  yield withScript({ comesAfter: null });
  yield withScript({ isSeated: false });
  yield (now) => ({ ...now, setup: { ...now.setup, people: now.setup.people.map(() => ({})) } });
  yield (now) =>
    now.setup.pace === 'wifi' ? null : { ...now, setup: { ...now.setup, pace: 'wifi' } };
}

/** @param failed a run with a failure */
export async function shrinkPlan(failed: FuzzRunResult): Promise<FuzzRunResult> {
  let best = failed;
  for (const change of smallerThan(failed.plan)) {
    const plan = change(best.plan);
    const run = plan && (await playFuzzPlan(plan));
    if (run && run.failure?.kind === failed.failure?.kind) best = run;
  }
  return best;
}
