/** The messages of Zab, phase by phase. A zxid is a position in the log: its `term` is the epoch. */
import * as v from 'valibot';
import {
  integerSchema as count,
  replicaIdSchema,
} from '#protocols/shared/contract/service/client.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import {
  constantCodec,
  varintCodec,
  listCodec,
  recordCodec,
  variantCodec,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import { partSchema, partRequestSchema } from '#protocols/shared/log/catching-up.ts';
import {
  entriesSchema,
  entryCodec,
  proxySchemas,
  logPositionSchema,
} from '#protocols/shared/log/messages.ts';

/** The summary by which histories are compared. `currentEpoch` is the last epoch whose leader supplied the history. */
const historySchema = v.strictObject({ currentEpoch: count, lastZxid: logPositionSchema });
export type HistorySummary = DeepReadonly<v.InferOutput<typeof historySchema>>;

const messageSchemaOf = <const T extends string, F extends v.ObjectEntries>(type: T, fields: F) =>
  v.strictObject({ type: v.literal(type), ...fields });

export const messageSchema = v.variant('type', [
  // The best candidate that the sender knows in this round: told to all, or as the answer to a vote.
  messageSchemaOf('Vote', {
    round: count,
    candidate: replicaIdSchema,
    history: historySchema,
    isAnswer: v.boolean(),
  }),
  // A replica sends `WouldFollow` to a better candidate that votes for itself.
  // A candidate that gets it from a majority sends `Invitation` (ZB10).
  messageSchemaOf('WouldFollow', { round: count }),
  messageSchemaOf('Invitation', { round: count, history: historySchema }),

  messageSchemaOf('FollowerInfo', { acceptedEpoch: count }),
  messageSchemaOf('NewEpoch', { epoch: count }),
  // `isPromise` is false if the sender had promised this epoch to another replica.
  messageSchemaOf('AckEpoch', { epoch: count, history: historySchema, isPromise: v.boolean() }),

  // ZooKeeper's DIFF, TRUNC and SNAP are all a `part`. `afterEpoch` is the epoch of the zxid at `part.after`.
  messageSchemaOf('NewLeader', { epoch: count, afterEpoch: count, part: partSchema }),
  /** `wanted` is the requested part of the log. */
  messageSchemaOf('GetHistory', { epoch: count, wanted: partRequestSchema }),
  messageSchemaOf('AckNewLeader', { epoch: count, index: count }),
  messageSchemaOf('UpToDate', { epoch: count, commit: count }),

  messageSchemaOf('Propose', { epoch: count, after: count, entries: entriesSchema }),
  // Everything up to `index` is durable. `round` is that of the `Ping` that it answers, or 0.
  messageSchemaOf('Ack', { epoch: count, index: count, round: count }),
  messageSchemaOf('Commit', { epoch: count, commit: count }),
  messageSchemaOf('Ping', { epoch: count, commit: count, last: count, round: count }),
  ...proxySchemas,
]);

export type ZabMessage = DeepReadonly<v.InferOutput<typeof messageSchema>>;
export type Message<T extends ZabMessage['type']> = Extract<ZabMessage, { readonly type: T }>;

const epochCodec = varintCodec;
export const codec = variantCodec<Message<'Propose' | 'Ack' | 'Commit'>, 'type'>('type', [
  [
    'Propose',
    recordCodec({
      type: constantCodec('Propose'),
      epoch: epochCodec,
      after: varintCodec,
      entries: listCodec(entryCodec),
    }),
  ],
  [
    'Ack',
    recordCodec({
      type: constantCodec('Ack'),
      epoch: epochCodec,
      index: varintCodec,
      round: varintCodec,
    }),
  ],
  [
    'Commit',
    recordCodec({ type: constantCodec('Commit'), epoch: epochCodec, commit: varintCodec }),
  ],
]) as Codec<ZabMessage>;
