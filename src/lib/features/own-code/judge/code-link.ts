/** A file in the address of the page *Write code*, with its stage, and perhaps with a run to play. */
import * as v from 'valibot';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import { encodeLinkPayload, decodeLinkPayload } from '#runtime/budget/link-payload.ts';
import { judgedRunSchema, judgeStageSchema } from './run-schema.ts';

const linkedCodeSchema = v.strictObject({
  source: v.pipe(v.string(), v.maxLength(inputBudgets.sourceFile.bytesMax)),
  stage: judgeStageSchema,
  run: v.optional(judgedRunSchema),
});

export type CodeLinkPayload = v.InferOutput<typeof linkedCodeSchema>;

/** The address within the page, `#/code/…`; `null` if it would be over the budget of a link. */
export function codeLink(code: CodeLinkPayload): string | null {
  const payload = v.is(linkedCodeSchema, code) ? encodeLinkPayload(JSON.stringify(code)) : null;
  return payload && `#/code/${payload}`;
}

/**
 * Reads the payload after `#/code/`. It runs nothing.
 *
 * @throws an error with a sentence for people, which never repeats the link
 */
export function parseCodeLink(payload: string): CodeLinkPayload {
  try {
    return v.parse(linkedCodeSchema, parseBoundedJson(decodeLinkPayload(payload)), {
      abortEarly: true,
    });
  } catch (error) {
    if (error instanceof OverBudgetError) throw error;
    throw new Error('The link is incomplete or damaged.', { cause: error });
  }
}
