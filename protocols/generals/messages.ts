/** The one message of the generals, oral or signed. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import { signedSchema, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { Order } from './rules.ts';
import { generalsMax } from './setting.ts';

/** The algorithms take m + 1 rounds, and m is at most 2 (BG8). */
export const roundsMax = 3;

const instanceSchema = v.pipe(integerSchema, v.minValue(1));
const pathSchema = v.pipe(
  v.array(v.pipe(integerSchema, v.maxValue(generalsMax - 1))),
  v.maxLength(roundsMax),
);

/** What a general signs. `before` has the indices of the earlier signers; it is empty for the commander. */
export interface OrderStatement {
  readonly kind: 'ORDER';
  readonly instance: number;
  readonly order: Order;
  readonly before: readonly number[];
}
export const statementSchema = signedSchema<OrderStatement>(
  v.strictObject({
    kind: v.literal('ORDER'),
    instance: instanceSchema,
    order: bitSchema,
    before: pathSchema,
  }),
);

/**
 * | field | meaning |
 * |---|---|
 * | `path` | who told whom, the commander first. The link proves only the last of them (K9) |
 * | `chain` | with signed orders, a statement of each general on the path; empty with oral ones |
 */
export interface OrderMessage {
  readonly type: 'ORDER';
  readonly instance: number;
  readonly order: Order;
  readonly path: readonly number[];
  readonly chain: readonly Signed<OrderStatement>[];
}

export const messageSchema: v.GenericSchema<unknown, OrderMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('ORDER'),
    instance: instanceSchema,
    order: bitSchema,
    path: pathSchema,
    chain: v.pipe(v.array(statementSchema), v.maxLength(roundsMax)),
  }),
]);
