/** The messages between replicas, with the schemas that check them. */
import * as v from 'valibot';
import { clientIdSchema, integerSchema } from '#protocols/shared/contract/service/client.ts';
import { keyField, valueField } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';

/** Anti-entropy repair divides the keys into this many buckets (NC7). */
export const bucketCount = 16;
/** How many predecessors a version lists, to detect concurrent writes (NC9). */
export const ancestorsMax = 8;

/** Client and sequence number identify a request, across replicas and restarts. */
const requestFields = { client: clientIdSchema, seq: integerSchema };

/** `time` is the client's time of day, in ms. Client and sequence number break ties. */
const stampFields = { time: integerSchema, ...requestFields };

export const versionSchema = v.strictObject({
  key: keyField.schema,
  /** The value, or `null` for a tombstone (a deleted key). */
  value: v.nullable(valueField.schema),
  ...stampFields,
  /** The timestamps of this version's latest predecessors at its coordinator, newest first. Only screens use them. */
  ancestors: v.pipe(v.array(v.strictObject(stampFields)), v.maxLength(ancestorsMax)),
});
export type Version = DeepReadonly<v.InferOutput<typeof versionSchema>>;
export type Stamp = Pick<Version, 'time' | 'client' | 'seq'>;

const versionsSchema = v.pipe(v.array(versionSchema), v.maxLength(limits.entriesPerAppendMax));

export const messageSchema = v.variant('type', [
  v.strictObject({ type: v.literal('Write'), version: versionSchema }),
  /** Acknowledges a `Write`: the sender's disk has the request's version, or a higher one. */
  v.strictObject({ type: v.literal('Written'), ...requestFields }),
  v.strictObject({ type: v.literal('Read'), ...requestFields, key: keyField.schema }),
  /** The response to a `Read`. `version` is `null` if the sender has never had the key. */
  v.strictObject({
    type: v.literal('Found'),
    ...requestFields,
    version: v.nullable(versionSchema),
  }),
  v.strictObject({
    type: v.literal('Digests'),
    digests: v.pipe(v.array(integerSchema), v.length(bucketCount)),
  }),
  /** The sender's versions in `bucket` with `after < key <= upTo`. If `upTo` is `null`, there is no upper bound. */
  v.strictObject({
    type: v.literal('Repair'),
    bucket: v.pipe(integerSchema, v.maxValue(bucketCount - 1)),
    after: v.pipe(v.string(), v.maxLength(limits.keyCharactersMax)),
    upTo: v.nullable(keyField.schema),
    versions: versionsSchema,
  }),
  /** Versions that the sender of a `Repair` lacks. */
  v.strictObject({ type: v.literal('RepairReply'), versions: versionsSchema }),
]);
export type StoreMessage = DeepReadonly<v.InferOutput<typeof messageSchema>>;
export type MessageOf<Type extends StoreMessage['type']> = Extract<StoreMessage, { type: Type }>;
