/** Limits a search by its steps, since a core has no clock. */
export class StepBudget {
  spent = 0;
  constructor(readonly max: number) {}

  get isSpent(): boolean {
    return this.spent >= this.max;
  }

  spend(steps: number): void {
    this.spent += steps;
  }

  /** A new budget with the remaining steps divided by `parts`, but at least one step. */
  slice(parts: number): StepBudget {
    return new StepBudget(Math.max(1, Math.floor((this.max - this.spent) / parts)));
  }
}
