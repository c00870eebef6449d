/** The messages of VR, by their names in the paper. The link proves the sender, so no field names it (K9). */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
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
  type ProxyMessage,
  proxySchemas,
} from '#protocols/shared/log/messages.ts';

const view = integerSchema;
const op = integerSchema;
const commit = integerSchema;
/** The number of a heartbeat within its view, echoed by the response. It is 0 in other messages. */
const round = integerSchema;
/** The wire field for the highest incarnation of each replica that the sender knows, in roster order (VR19). */
const incarnationsSchema = v.pipe(v.array(integerSchema), v.maxLength(limits.votersMax));

const messageSchemaOf = <T extends string, E extends v.ObjectEntries>(type: T, entries: E) =>
  v.strictObject({ type: v.literal(type), ...entries });

const coreMessageSchemas = [
  // `op` is the number of the last of `entries`.
  messageSchemaOf('Prepare', { view, op, entries: entriesSchema, commit }),
  messageSchemaOf('PrepareOk', { view, op, round }),
  // `op` is the end of the primary's log: a backup that lost the last Prepare notices it.
  messageSchemaOf('Commit', { view, op, commit, round }),
  // If `entered` is false, the sender only asks for `view`, and is still in the previous view (VR12).
  messageSchemaOf('StartViewChange', { view, entered: v.boolean() }),
  messageSchemaOf('DoViewChange', {
    view,
    lastNormal: view,
    log: partSchema,
    lives: incarnationsSchema,
  }),
  messageSchemaOf('StartView', { view, log: partSchema }),
  /** `wanted` is the requested part of the log. */
  messageSchemaOf('GetState', { view, wanted: partRequestSchema }),
  messageSchemaOf('NewState', { view, log: partSchema }),
  messageSchemaOf('Recovery', { nonce: integerSchema, lives: incarnationsSchema }),
  // Only the primary sends its log.
  messageSchemaOf('RecoveryResponse', {
    view,
    nonce: integerSchema,
    log: v.nullable(partSchema),
    lives: incarnationsSchema,
  }),
] as const;

type CoreMessage = DeepReadonly<v.InferOutput<(typeof coreMessageSchemas)[number]>>;
export type VrMessage = CoreMessage | ProxyMessage;
export type Message<T extends VrMessage['type']> = Extract<VrMessage, { type: T }>;

export const messageSchema: v.GenericSchema<unknown, VrMessage> = v.variant('type', [
  ...coreMessageSchemas,
  ...proxySchemas,
]);

const headerCodecs = { view: varintCodec, op: varintCodec };

/** The binary form of the messages that every commit needs. */
export const codec = variantCodec<Message<'Prepare' | 'PrepareOk' | 'Commit'>, 'type'>('type', [
  [
    'Prepare',
    recordCodec({
      type: constantCodec('Prepare'),
      ...headerCodecs,
      entries: listCodec(entryCodec),
      commit: varintCodec,
    }),
  ],
  [
    'PrepareOk',
    recordCodec({ type: constantCodec('PrepareOk'), ...headerCodecs, round: varintCodec }),
  ],
  [
    'Commit',
    recordCodec({
      type: constantCodec('Commit'),
      ...headerCodecs,
      commit: varintCodec,
      round: varintCodec,
    }),
  ],
]) as Codec<VrMessage>;
