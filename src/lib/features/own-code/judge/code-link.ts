/** The contents of a link to the page *Write code*: a source file, its stage, and optionally a run to play. */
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

/** Encodes `code` as the URL fragment `#/code/…`. Returns `null` if it exceeds the size limit of a link. */
export function codeLink(code: CodeLinkPayload): string | null {
  const payload = v.is(linkedCodeSchema, code) ? encodeLinkPayload(JSON.stringify(code)) : null;
  return payload && `#/code/${payload}`;
}

/**
 * Parses the payload after `#/code/`, without running its code.
 * @throws an error with a message for the user, which never quotes the link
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
