/** A file in the address of the page *Write code*, with its stage, and perhaps with a run to play. */
import * as v from 'valibot';
import { parseJson } from '#runtime/budget/json.ts';
import { budgets, OverBudget } from '#runtime/budget/limits.ts';
import { linkLetters, linkText } from '#runtime/budget/packed.ts';
import { judgedRunSchema, stageSchema } from './run.ts';

const linkedCodeSchema = v.strictObject({
  source: v.pipe(v.string(), v.maxLength(budgets.sourceFile.bytesMax)),
  stage: stageSchema,
  run: v.optional(judgedRunSchema),
});

export type LinkedCode = v.InferOutput<typeof linkedCodeSchema>;

/** The address within the page, `#/code/…`; `null` if it would be over the budget of a link. */
export function codeLink(code: LinkedCode): string | null {
  const letters = v.is(linkedCodeSchema, code) ? linkLetters(JSON.stringify(code)) : null;
  return letters && `#/code/${letters}`;
}

/**
 * Reads the payload after `#/code/`. It runs nothing.
 *
 * @throws an error with a sentence for people, which never repeats the link
 */
export function codeInLink(letters: string): LinkedCode {
  try {
    return v.parse(linkedCodeSchema, parseJson(linkText(letters)), { abortEarly: true });
  } catch (error) {
    if (error instanceof OverBudget) throw error;
    throw new Error('The link is incomplete or damaged.', { cause: error });
  }
}
