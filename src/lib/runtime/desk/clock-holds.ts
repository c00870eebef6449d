/** Whose desks stop the clocks by holding a message, in a room and in the simulator. Times are ms on the driver's clock. */
import { isSame } from '#protocols/shared/kit/same.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';

export class ClockHolds<Holder> {
  /** Those whose holds counted at the last {@link update}. The clocks run if it is empty. */
  holders: readonly Holder[] = [];
  readonly #since = new Map<Holder, number>();

  /** When the stop began in which `holder` takes part; `undefined` if it holds nothing. */
  sinceOf(holder: Holder): number | undefined {
    return this.#since.get(holder);
  }

  /** A stop is as old as the oldest hold in it, so neither a repetition nor a second holder extends it. */
  hold(holder: Holder, at: number): void {
    const earlier = this.#since.has(holder) ? [holder] : this.holders;
    this.#since.set(holder, Math.min(at, ...earlier.map((one) => this.#since.get(one) ?? at)));
  }

  release(holder: Holder): void {
    this.#since.delete(holder);
  }

  /**
   * Ends the holds that are too old. Their desks must release all before they can stop the clocks again.
   * @param entitled those who may stop the clocks now
   * @returns whether {@link holders} has changed
   */
  update(entitled: readonly Holder[], now: number): boolean {
    const holders = entitled.filter(
      (one) => now - (this.#since.get(one) ?? -Infinity) < clocksStoppedMsMax,
    );
    if (isSame(holders, this.holders)) return false;
    this.holders = holders;
    return true;
  }
}
