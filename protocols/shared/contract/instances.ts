/**
 * Decisions without a log. An epoch of such a protocol is a series of instances, numbered from 1. In each instance,
 * replicas get inputs from their own people (the operation `propose`), and decide one of two values. There are no
 * clients and no store.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from './service/client.ts';
import { untrustedText } from './display/untrusted-text.ts';
import { limits } from './limits.ts';

export const bitSchema = v.pipe(integerSchema, v.picklist([0, 1]));
export type Bit = 0 | 1;

export const oppositeBit = (value: Bit): Bit => (value === 0 ? 1 : 0);

/** Describes the values and inputs of a single-decision protocol. Its word for a phase is `Terms.era`. */
export interface InstanceSpec {
  /** What people call the values 0 and 1: `tea`, `coffee`. */
  readonly values: readonly [string, string];
  /** Whose input an instance takes: that of every voter, or only that of the first. */
  readonly inputs: 'all' | 'first';
}

const perVoterSchema = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(limits.votersMax));

const tallySchema = v.strictObject({
  /** The name of the message that is counted. */
  name: untrustedText('words', v.pipe(v.string(), v.maxLength(40))),
  /** How many votes the replica waits for. */
  needed: v.pipe(integerSchema, v.maxValue(limits.votersMax)),
  /** `value` is `null` in a vote for neither value, or for both. */
  votes: perVoterSchema(v.strictObject({ from: replicaIdSchema, value: v.nullable(bitSchema) })),
});

const instanceSchema = v.strictObject({
  instance: integerSchema,
  /** The replica's own input; `null` if it got none. */
  input: v.nullable(bitSchema),
  decision: v.nullable(bitSchema),
  /** The phase or round that the replica is in, or in which it decided; 0 if it has not begun. */
  phase: integerSchema,
});

export const instancesSummarySchema = v.strictObject({
  /** The newest instances that the replica has left, oldest first. Some may be missing if it was away. */
  past: v.pipe(v.array(instanceSchema), v.maxLength(limits.instancesKept)),
  /** The instance that the replica is working on, or will begin next. */
  open: v.strictObject({
    ...instanceSchema.entries,
    /** Whether the replica would accept an input now. */
    wantsInput: v.boolean(),
    /** Set while the replica waits for its person to flip the coin (the operation `toss`). */
    wantsToss: v.exactOptional(v.literal(true)),
    /** The replica's current estimate: the value that it prefers now. */
    value: v.nullable(bitSchema),
    /** The votes that the replica has counted in this phase, one tally for each step, in order. */
    tallies: v.pipe(v.array(tallySchema), v.maxLength(4)),
    /** The peers whose messages this replica lacks for its next step. It may need only some of them. */
    waitsFor: perVoterSchema(replicaIdSchema),
  }),
});
