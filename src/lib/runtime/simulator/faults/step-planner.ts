/** The steps that a run has planned, in order of time. Each is drawn only when it is due, so it can look at the cluster. */
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';

interface PlannedStep {
  readonly at: Ticks;
  /** Creates the step when it is due, or returns `null` to skip it. */
  draw(at: Ticks): ScriptStep | null;
}

export class FaultStepPlanner {
  readonly #planned: PlannedStep[] = [];

  /** Time of the next step. */
  get next(): Ticks {
    return this.#planned[0]?.at ?? Infinity;
  }

  /** Schedules `draw` to create a step at tick `at`. Steps of one tick keep the order in which they were planned. */
  plan(at: Ticks, draw: PlannedStep['draw']): void {
    const planned = this.#planned;
    let index = planned.length;
    while (index > 0 && (planned[index - 1] as PlannedStep).at > at) index--;
    planned.splice(index, 0, { at, draw });
  }

  add(step: ScriptStep): void {
    this.plan(step.at, () => step);
  }

  drawNext(): ScriptStep | null {
    const planned = this.#planned.shift();
    return planned?.draw(planned.at) ?? null;
  }
}
