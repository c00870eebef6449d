/** The messages and entry formats that all protocols on the log layer share. */
import * as v from 'valibot';
import {
  clientIdSchema,
  type ClientReply,
  clientReplySchema,
  type ClientRequest,
  clientRequestSchema,
  integerSchema,
  type ReadMode,
} from '#protocols/shared/contract/service/client.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import { type Command, commandOps, fieldsOf } from '#protocols/shared/contract/service/commands.ts';
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  clientIdCodec,
  constantCodec,
  varintCodec,
  recordCodec,
  variantCodec,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import { configurationSchema, type LogEntry, type LogPosition } from './log.ts';

// Messages between replicas on behalf of clients: forwarded requests, their answers, and reads (§8).

/**
 * Identifies a request for a read index. The number alone is not enough: after a restart, a replica could take an
 * answer to its earlier incarnation for a new one, with an index that is too low.
 */
export interface ReadContext {
  readonly incarnation: number;
  readonly number: number;
}

/** A follower asks the leader which index it must have applied to answer its queries (dissertation §6.4, R38). */
export interface ReadIndex {
  readonly type: 'ReadIndex';
  readonly context: ReadContext;
  /** The read mode, which says whether the leader may answer from its lease. */
  readonly read: LeaderReadMode;
}

/** The leader's reply to a ReadIndex. `success` is false if the replica does not lead, or has too many pending reads. */
export type ReadIndexResponse =
  | {
      readonly type: 'ReadIndexResponse';
      readonly success: true;
      readonly context: ReadContext;
      readonly served: LeaderReadMode;
      readonly index: number;
    }
  | {
      readonly type: 'ReadIndexResponse';
      readonly success: false;
      readonly context: ReadContext;
    };

/** The read modes that the layer serves. */
export const logReadModes = ['index', 'lease', 'local'] as const satisfies readonly ReadMode[];

/** The read modes that need the leader. */
export type LeaderReadMode = Exclude<(typeof logReadModes)[number], 'local'>;

/** A follower forwards its clients' requests to its leader (§8). Only once, so outdated hints cannot cause a loop. */
interface ForwardRequests {
  readonly type: 'ForwardRequests';
  readonly requests: readonly ClientRequest[];
}

/** The leader returns the answers to the replica that forwarded the requests. */
export interface ForwardReplies {
  readonly type: 'ForwardReplies';
  readonly replies: readonly AddressedReply[];
}

export interface AddressedReply {
  readonly client: ClientId;
  readonly reply: ClientReply;
}

export type ProxyMessage = ReadIndex | ReadIndexResponse | ForwardRequests | ForwardReplies;

const readContextSchema = v.strictObject({ incarnation: integerSchema, number: integerSchema });
const leaderReadSchema = v.picklist(['index', 'lease']);

// Checks the length before the items, so that a huge list is refused cheaply.
const requestsSchema = v.pipe(
  v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= limits.requestsPerMessageMax),
  v.array(clientRequestSchema),
);

const repliesSchema = v.pipe(
  v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= limits.requestsPerMessageMax),
  v.array(v.strictObject({ client: clientIdSchema, reply: clientReplySchema })),
);

export const proxySchemas = [
  v.strictObject({
    type: v.literal('ReadIndex'),
    context: readContextSchema,
    read: leaderReadSchema,
  }),
  v.variant('success', [
    v.strictObject({
      type: v.literal('ReadIndexResponse'),
      success: v.literal(true),
      context: readContextSchema,
      served: leaderReadSchema,
      index: integerSchema,
    }),
    v.strictObject({
      type: v.literal('ReadIndexResponse'),
      success: v.literal(false),
      context: readContextSchema,
    }),
  ]),
  v.strictObject({ type: v.literal('ForwardRequests'), requests: requestsSchema }),
  v.strictObject({ type: v.literal('ForwardReplies'), replies: repliesSchema }),
] as const;

export const logEntrySchema: v.GenericSchema<unknown, LogEntry> = v.variant('kind', [
  v.strictObject({
    kind: v.literal('command'),
    term: integerSchema,
    request: clientRequestSchema,
  }),
  v.strictObject({ kind: v.literal('noop'), term: integerSchema }),
  v.strictObject({
    kind: v.literal('config'),
    term: integerSchema,
    configuration: configurationSchema,
  }),
]);

export const logPositionSchema: v.GenericSchema<unknown, LogPosition> = v.strictObject({
  index: integerSchema,
  term: integerSchema,
});

// The count is checked before the items: a list of a million must not cost a million checks.
export const entriesSchema = v.pipe(
  v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= limits.entriesPerAppendMax),
  v.array(logEntrySchema),
);

const commandCodec = variantCodec<Command, 'op'>(
  'op',
  commandOps.map((op) => {
    const fields = Object.fromEntries(fieldsOf(op).map(({ name, codec }) => [name, codec]));
    return [op, recordCodec({ op: constantCodec(op), ...fields }) as Codec<Command>];
  }),
);

export const requestCodec = recordCodec<ClientRequest>({
  client: clientIdCodec,
  seq: varintCodec,
  ackedBelow: varintCodec,
  command: commandCodec,
});

/** The binary form of an entry. A configuration has none: its message travels as JSON. */
export const entryCodec = variantCodec<LogEntry, 'kind'>('kind', [
  [
    'command',
    recordCodec({ kind: constantCodec('command'), term: varintCodec, request: requestCodec }),
  ],
  ['noop', recordCodec({ kind: constantCodec('noop'), term: varintCodec })],
]);
