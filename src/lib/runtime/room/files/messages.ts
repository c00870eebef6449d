/** What members send each other about students' files. A seat's own file never leaves its tab, except in a recording. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { clusterIdSchema } from '#runtime/host/wire.ts';

export const fileSourceSchema = v.pipe(v.string(), v.maxLength(sourceCharactersMax));

/**
 * - `sample`: the Raft that comes with Synod
 * - `draft`: the text of the page *Write code* in this browser
 * - `opened`: a file that the person has opened in the room
 * - `offered`: a facilitator's file that the person has accepted
 */
export const fileOriginSchema = v.picklist(['sample', 'draft', 'opened', 'offered']);

/** More than the course has. */
const stagesMax = 16;
export const passedStagesSchema = v.pipe(
  v.array(integerSchema),
  v.maxLength(stagesMax),
  v.readonly(),
);

/** What the sender says of itself. It has no text, so that nobody can write on another's screen. Nothing checks it. */
export const fileClaimSchema = v.strictObject({
  type: v.literal('fileClaim'),
  runs: fileOriginSchema,
  /** The stages that its draft has passed, from 1, without the given ones; `null`: it has no draft. */
  passed: v.nullable(passedStagesSchema),
  /** A skeleton or the sample has solved the stages of its draft from 1 to this one; 0: none. */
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
