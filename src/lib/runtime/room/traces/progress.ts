/**
 * What a member without a screen gets in place of another replica's trace. It still looks for forks
 * (accountability/divergence-detector.ts), and may wait for the others before it lies (accountability/repeated-lie.ts).
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';

export const progressReportSchema = v.strictObject({
  type: v.literal('progress'),
  cluster: clusterIdSchema,
  /** As in the replica's summary; `null` in a protocol without forensics. */
  executed: v.nullable(v.strictObject({ n: integerSchema, history: digestSchema })),
  /** Whether the last write that the replica has executed left a value. */
  hasWritten: v.boolean(),
});
export type ProgressReport = v.InferOutput<typeof progressReportSchema>;

export const progressOf = ({ cluster, summary }: TraceBatch<unknown>): ProgressReport => ({
  type: 'progress',
  cluster,
  executed: summary.executed ?? null,
  hasWritten: Boolean(summary.lastWrite?.value),
});
