/** The schemas of a roll call: its entry in the room config, and its messages. None contains the secret code. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { rollCallAttemptEntries, rollCallReceiptSchema } from '#runtime/hall/roll-call.ts';

export const rollCallOrderSchema = v.strictObject({
  /** Identifies the roll call within its room. */
  id: integerSchema,
  /** The facilitator whose tab shows the code, and counts the answers. */
  counter: replicaIdSchema,
  /** Whether a facilitator has told the counting tab to remove everybody who did not answer. */
  isConfirmed: v.boolean(),
});
export type RollCallOrder = v.InferOutput<typeof rollCallOrderSchema>;

/** A member's answer to the counting tab. `proof` hashes the code with their shared secret, so relays learn nothing. */
export const rollCallAnswerSchema = v.strictObject({
  type: v.literal('rollCallAnswer'),
  ...rollCallAttemptEntries,
  proof: digestSchema,
});

const countSchema = v.strictObject({
  call: integerSchema,
  /** How many people gave the right code, and how many present people have not. Facilitators and bots do not count. */
  answered: integerSchema,
  missing: integerSchema,
  /** Whether the cluster would start again empty without those who have not answered. */
  emptiesStore: v.boolean(),
  /** The time until the code expires. */
  secondsLeft: integerSchema,
});
export type RollCallCount = v.InferOutput<typeof countSchema>;

/** The status of a roll call. The counting tab sends it to each member once a second. */
export const rollCallStatusSchema = v.strictObject({
  type: v.literal('rollCallStatus'),
  count: countSchema,
  receipt: v.nullable(rollCallReceiptSchema),
});

export type RollCallMessage = v.InferOutput<
  typeof rollCallAnswerSchema | typeof rollCallStatusSchema
>;
