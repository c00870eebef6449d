/** Limits a search by its steps, since a core has no clock. */
export class StepBudget {
  stepsSpent = 0;
  readonly max: number;
  constructor(max: number) {
    this.max = max;
  }

  get isSpent(): boolean {
    return this.stepsSpent >= this.max;
  }

  spend(steps: number): void {
    this.stepsSpent += steps;
  }

  /** A new budget with the remaining steps divided by `parts`, but at least one step. */
  subBudget(parts: number): StepBudget {
    return new StepBudget(Math.max(1, Math.floor((this.max - this.stepsSpent) / parts)));
  }
}
