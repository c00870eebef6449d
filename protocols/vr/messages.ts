/** The messages of VR, by their names in the paper. The link proves the sender, so no field names it (K9). */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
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
  type ProxyMessage,
  proxySchemas,
} from '#protocols/shared/log/messages.ts';

const view = integerSchema;
const op = integerSchema;
const commit = integerSchema;
/** The number of a heartbeat within its view, echoed by the response. It is 0 in other messages. */
const round = integerSchema;
/** The wire field for the highest incarnation of each replica that the sender knows, in roster order (VR19). */
const incarnations = v.pipe(v.array(integerSchema), v.maxLength(limits.votersMax));

const messageOf = <T extends string, E extends v.ObjectEntries>(type: T, entries: E) =>
  v.strictObject({ type: v.literal(type), ...entries });

const ownSchemas = [
  // `op` is the number of the last of `entries`.
  messageOf('Prepare', { view, op, entries: entriesSchema, commit }),
  messageOf('PrepareOk', { view, op, round }),
  // `op` is the end of the primary's log: a backup that lost the last Prepare notices it.
  messageOf('Commit', { view, op, commit, round }),
  // If `entered` is false, the sender only asks for `view`, and is still in the previous view (VR12).
  messageOf('StartViewChange', { view, entered: v.boolean() }),
  messageOf('DoViewChange', { view, lastNormal: view, log: partSchema, lives: incarnations }),
  messageOf('StartView', { view, log: partSchema }),
  /** `wanted` is the requested part of the log. */
  messageOf('GetState', { view, wanted: partRequestSchema }),
  messageOf('NewState', { view, log: partSchema }),
  messageOf('Recovery', { nonce: integerSchema, lives: incarnations }),
  // Only the primary sends its log.
  messageOf('RecoveryResponse', {
    view,
    nonce: integerSchema,
    log: v.nullable(partSchema),
    lives: incarnations,
  }),
] as const;

type OwnMessage = Frozen<v.InferOutput<(typeof ownSchemas)[number]>>;
export type VrMessage = OwnMessage | ProxyMessage;
export type Message<T extends VrMessage['type']> = Extract<VrMessage, { type: T }>;

export const messageSchema: v.GenericSchema<unknown, VrMessage> = v.variant('type', [
  ...ownSchemas,
  ...proxySchemas,
]);

const headerBlocks = { view: integerBlock, op: integerBlock };

/** The binary form of the messages that every commit needs. */
export const codec = variant<Message<'Prepare' | 'PrepareOk' | 'Commit'>, 'type'>('type', [
  [
    'Prepare',
    recordBlock({
      type: constant('Prepare'),
      ...headerBlocks,
      entries: listBlock(entryCodec),
      commit: integerBlock,
    }),
  ],
  ['PrepareOk', recordBlock({ type: constant('PrepareOk'), ...headerBlocks, round: integerBlock })],
  [
    'Commit',
    recordBlock({
      type: constant('Commit'),
      ...headerBlocks,
      commit: integerBlock,
      round: integerBlock,
    }),
  ],
]) as Codec<VrMessage>;
