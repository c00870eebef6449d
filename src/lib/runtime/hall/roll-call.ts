/**
 * One person's side of a roll call (room/roll-call): the code that they typed, and the verdict of the counting tab.
 * Both guests and members use this module.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';

/**
 * The code must resist guessing by Sybil identities, which can share a correct guess. With five tries each, 2,000
 * identities succeed with a probability of 1 in 10,000.
 */
export const rollCallDigits = 8;
export const rollCallCodeSchema = v.pipe(
  v.string(),
  v.regex(new RegExp(`^\\d{${rollCallDigits}}$`)),
);

/** Extracts the code from typed text such as `1234 5678`. Returns `null` unless it has exactly eight digits. */
export function parseRollCallCode(typed: string): string | null {
  const digits = typed.normalize('NFKC').replace(/\D/g, '');
  return v.is(rollCallCodeSchema, digits) ? digits : null;
}

/** `call`: the id of the roll call. `attempt`: a number that is new for each code that the person types. */
export const rollCallAttemptEntries = { call: integerSchema, attempt: integerSchema };

/** The verdict on a person's last attempt to enter the code. Only after `wrong` may the person try again. */
export const rollCallReceiptSchema = v.strictObject({
  ...rollCallAttemptEntries,
  verdict: v.picklist(['right', 'wrong', 'no tries left', 'too late']),
});
export type RollCallReceipt = DeepReadonly<v.InferOutput<typeof rollCallReceiptSchema>>;

export interface RollCallAttempt extends Pick<RollCallReceipt, 'call' | 'attempt'> {
  readonly code: string;
}

/** What the screen of a person shows during a roll call. */
export type RollCallStep = 'asked' | 'sending' | RollCallReceipt['verdict'];

export class RollCallAnswer {
  /** The id of the running roll call; `null` if there is none. */
  call: number | null = null;
  /** The latest verdict from the tab that runs the roll call. That tab may forget a verdict when it reloads. */
  receipt: RollCallReceipt | null = null;
  #typed: RollCallAttempt | null = null;

  /** The step that the person's screen shows; `null` if no roll call runs. */
  get step(): RollCallStep | null {
    if (this.call === null) return null;
    return this.due ? 'sending' : (this.#currentReceipt?.verdict ?? 'asked');
  }

  /** The attempt to send, again and again, until it has a verdict. */
  get due(): RollCallAttempt | null {
    const typed = this.#typed;
    const receipt = this.#currentReceipt;
    if (typed?.call !== this.call) return null;
    const isJudged = receipt && (receipt.verdict !== 'wrong' || receipt.attempt === typed.attempt);
    return isJudged ? null : typed;
  }

  /**
   * Records a typed code as a new attempt. Does nothing without a roll call, or unless `code` has eight digits.
   * @param now ms since 1970, so that an attempt after a reload gets a new number
   */
  give(code: string, now: number): void {
    if (this.call === null || !v.is(rollCallCodeSchema, code)) return;
    const attempt = Math.max(now, (this.#typed?.attempt ?? 0) + 1);
    this.#typed = { call: this.call, attempt, code };
  }

  get #currentReceipt(): RollCallReceipt | null {
    return this.receipt?.call === this.call ? this.receipt : null;
  }
}
