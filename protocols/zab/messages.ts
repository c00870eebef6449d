/** The messages of Zab, phase by phase. A zxid is a position in the log: its `term` is the epoch. */
import * as v from 'valibot';
import {
  integerSchema as count,
  replicaIdSchema,
} from '#protocols/shared/contract/service/client.ts';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';
import {
  constant,
  integerBlock,
  listBlock,
  recordBlock,
  variant,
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
const history = v.strictObject({ currentEpoch: count, lastZxid: logPositionSchema });
export type History = Frozen<v.InferOutput<typeof history>>;

const message = <const T extends string, F extends v.ObjectEntries>(type: T, fields: F) =>
  v.strictObject({ type: v.literal(type), ...fields });

export const messageSchema = v.variant('type', [
  // The best candidate that the sender knows in this round: told to all, or as the answer to a vote.
  message('Vote', { round: count, candidate: replicaIdSchema, history, isAnswer: v.boolean() }),
  // `WouldFollow` answers a better candidate's vote for itself. With a majority of them, it sends `Invitation` (ZB10).
  message('WouldFollow', { round: count }),
  message('Invitation', { round: count, history }),

  message('FollowerInfo', { acceptedEpoch: count }),
  message('NewEpoch', { epoch: count }),
  // `isPromise` is false if the sender had promised this epoch to another replica.
  message('AckEpoch', { epoch: count, history, isPromise: v.boolean() }),

  // ZooKeeper's DIFF, TRUNC and SNAP are all a `part`. `afterEpoch` is the epoch of the zxid at `part.after`.
  message('NewLeader', { epoch: count, afterEpoch: count, part: partSchema }),
  /** `wanted` is the requested part of the log. */
  message('GetHistory', { epoch: count, wanted: partRequestSchema }),
  message('AckNewLeader', { epoch: count, index: count }),
  message('UpToDate', { epoch: count, commit: count }),

  message('Propose', { epoch: count, after: count, entries: entriesSchema }),
  // Everything up to `index` is durable. `round` is that of the `Ping` that it answers, or 0.
  message('Ack', { epoch: count, index: count, round: count }),
  message('Commit', { epoch: count, commit: count }),
  message('Ping', { epoch: count, commit: count, last: count, round: count }),
  ...proxySchemas,
]);

export type ZabMessage = Frozen<v.InferOutput<typeof messageSchema>>;
export type Message<T extends ZabMessage['type']> = Extract<ZabMessage, { readonly type: T }>;

const epoch = integerBlock;
export const codec = variant<Message<'Propose' | 'Ack' | 'Commit'>, 'type'>('type', [
  [
    'Propose',
    recordBlock({
      type: constant('Propose'),
      epoch,
      after: integerBlock,
      entries: listBlock(entryCodec),
    }),
  ],
  ['Ack', recordBlock({ type: constant('Ack'), epoch, index: integerBlock, round: integerBlock })],
  ['Commit', recordBlock({ type: constant('Commit'), epoch, commit: integerBlock })],
]) as Codec<ZabMessage>;
