/**
 * The facilitator shows everybody a moment of the past. This is no part of the charter: it orders nothing of the
 * replicas, and latecomers have no past to look at.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/contract/client.ts';

export const lookBackSchema = v.strictObject({
  type: v.literal('lookBack'),
  /** Names one time that a facilitator shows the past. Tours have no order. A screen can leave one for good. */
  tour: integerSchema,
  /** How long ago the moment was: clocks of devices differ. `null`: the tour is over. */
  agoMs: v.nullable(integerSchema),
  /** How fast it is played; 0: it stands still. */
  percent: v.pipe(integerSchema, v.maxValue(1_000)),
});
export type LookBackOrder = v.InferOutput<typeof lookBackSchema>;
