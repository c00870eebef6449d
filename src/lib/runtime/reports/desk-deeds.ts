/** What the message desks of a room tell each other. Each message is only its sender's claim about itself. */
import * as v from 'valibot';
import { directionSchema, messageKindSchema } from '#protocols/shared/checking/desk-act.ts';
import { idsSchema } from '#protocols/shared/contract/display/summary.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { receiptSchema } from '#runtime/host/trace/receipts.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';

/** The same act on `count` messages of one kind. */
export const deedSchema = v.strictObject({
  act: v.picklist(['hold', 'deliver', 'drop', 'repeat', 'edit']),
  direction: directionSchema,
  /** The kind of the messages. */
  name: untrustedText('words', messageKindSchema),
  /** Their senders, or their receivers. */
  peers: v.pipe(idsSchema, v.readonly()),
  count: integerSchema,
});
export type CountedDeed = Readonly<v.InferOutput<typeof deedSchema>>;

/** One message has at most this many deeds. */
export const deedsMax = 6;

export const deskMessageSchemas = [
  /** What the sender's replica did with a message from the receiver's desk. Cut links lose it, as they lose traces. */
  v.strictObject({ type: v.literal('receipt'), cluster: clusterIdSchema, receipt: receiptSchema }),
  v.strictObject({
    type: v.literal('deeds'),
    cluster: clusterIdSchema,
    deeds: v.pipe(v.array(deedSchema), v.maxLength(deedsMax), v.readonly()),
  }),
  /** The sender's desk holds a message, and wants all clocks stopped. Even members that are cut off receive this. */
  v.strictObject({
    type: v.literal('clockStop'),
    cluster: clusterIdSchema,
    /** The room config's `clockStarts` when the stop began. */
    starts: integerSchema,
    /** How long ago the clocks stopped; `null`: the sender no longer stops them. */
    agoMs: v.nullable(integerSchema),
  }),
] as const;

type DeskMessage = v.InferOutput<(typeof deskMessageSchemas)[number]>;
export type DeskMessageOf<Type> = Extract<DeskMessage, { type: Type }>;
