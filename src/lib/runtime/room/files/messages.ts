/** What members send each other about students' files. A seat's own file never leaves its tab, except in a recording. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';

export const fileSourceSchema = v.pipe(v.string(), v.maxLength(sourceCharactersMax));

/**
 * - `sample`: the Raft that comes with Synod
 * - `draft`: the text of the page *Write code* in this browser
 * - `opened`: a file that the person has opened in the room
 * - `offered`: a facilitator's file that the person has accepted
 */
export const fileOriginSchema = v.picklist(['sample', 'draft', 'opened', 'offered']);

/** An upper bound on the number of stages in the course. */
const stagesMax = 16;
export const passedStagesSchema = v.pipe(
  v.array(integerSchema),
  v.maxLength(stagesMax),
  v.readonly(),
);

/** The sender's unverified claim about its own file. It has no free text, so nobody can write on another's screen. */
export const fileClaimSchema = v.strictObject({
  type: v.literal('fileClaim'),
  runs: fileOriginSchema,
  /** The stages that the sender's draft has passed, from 1, without the given ones; `null` if it has no draft. */
  passed: v.nullable(passedStagesSchema),
  /** Stages 1 to `given` of the draft were solved by a skeleton or the sample; 0 if none were. */
  given: v.pipe(integerSchema, v.minValue(0), v.maxValue(stagesMax)),
});
export type FileClaim = v.InferOutput<typeof fileClaimSchema>;

/** A facilitator offers a file to all. It runs only where a person accepts it. `null` ends the offer. */
export const fileOfferSchema = v.strictObject({
  type: v.literal('fileOffer'),
  source: v.nullable(fileSourceSchema),
});
export type FileOffer = v.InferOutput<typeof fileOfferSchema>;

/** A facilitator tells one seat to run the sample for the rest of this cluster. It carries no code. */
export const sampleOrderSchema = v.strictObject({
  type: v.literal('sampleOrder'),
  cluster: clusterIdSchema,
});

export type FileMessage = FileClaim | FileOffer | v.InferOutput<typeof sampleOrderSchema>;
