/** The messages between clients and replicas, the same for every protocol, and the effects of the pure client. */
import * as v from 'valibot';
import { isClientId, isMemberId, type ClientId, type ReplicaId } from '../ids.ts';
import {
  type Command,
  commandOps,
  fieldsOf,
  isAdminCommand,
  isStoreError,
  keyField,
  type StoreError,
  type StoreCommand,
  storeErrors,
  valueField,
} from './commands.ts';
import { untrustedText, markAsWriter } from '../display/untrusted-text.ts';
import { limits } from '../limits.ts';
import type { Ticks } from '../replica.ts';

/** The result of a command. `ok: false` is an answer too: the command was refused. */
export type Result =
  | { readonly ok: true; readonly value: string | null }
  | { readonly ok: false; readonly error: ResultError; readonly value: string | null };
export type ResultError =
  | StoreError
  | 'epoch-ended'
  /** The command exceeds a room's limit, so its own client has not sent it. No replica may answer this. */
  | 'command-too-long'
  /** An admin command has no effect yet: its sender is not the founder, and too few seats have sent it. */
  | 'not-authorized'
  /**
   * There is no quota for a new member. For a store command: the sender has no grant, and the common quota of the client
   * table or of the store is full; nothing is recorded, so a retry may succeed. For a `grant`: no grant is left; this
   * result is final. Snapshots and saved runs hold the name, so both cases keep it.
   */
  | 'too-many-clients'
  | 'too-many-in-flight'
  /** The request is so old that the client table no longer knows whether it executed. */
  | 'forgotten';

/**
 * Whether the command executed, even without changing anything. If it did not, a retry may get another answer later.
 */
export function wasExecuted(result: Result): boolean {
  return result.ok || isStoreError(result.error);
}

/**
 * A command with a number; `(client, seq)` executes at most once. `seq` counts from 1. Every request below `ackedBelow`
 * has been answered, so its result may be forgotten. Many requests may be in flight and arrive in any order.
 */
export interface ClientRequest {
  readonly client: ClientId;
  readonly seq: number;
  readonly ackedBelow: number;
  readonly command: Command;
}

/** A member's signature of one of its clients' requests, with the key, since a client need not be on the roster. */
export interface RequestProof {
  /** The member's public key, as 64 lowercase hex digits. The client's id derives from it. */
  readonly key: string;
  /** 128 lowercase hex digits. */
  readonly signature: string;
}

/** For BFT protocols: a request that only its client can have made. */
export interface SignedRequest extends ClientRequest {
  readonly proof: RequestProof;
}

/** For protocols without a log: `(time, client, seq)` is the timestamp by which the last write wins (NC2). */
export interface StampedRequest extends ClientRequest {
  readonly command: StoreCommand;
  /** The time of day on the client's device, in ms. */
  readonly time: number;
}

/**
 * How a replica may answer a query without an entry in the log:
 * - `index`: the leader confirms that it still leads, by one round of messages that many queries share
 * - `lease`: the leader relies on clocks: nobody else can lead while a majority has recently heard from it
 * - `local`: the replica answers from what it has executed, however old that is
 * - `quorum`: all replicas are asked, and a quorum of equal answers counts, so that an up-to-date honest one is among
 * them
 */
export const readModes = ['index', 'lease', 'local', 'quorum'] as const;
export type ReadMode = (typeof readModes)[number];

/** How a `get` was answered: as a command in the log, or as a query. */
export type ServedReadMode = 'log' | ReadMode;

/**
 * A `get` without an entry in the log or a result in the client's session (dissertation Fig. 6.1, ClientQuery). Nothing
 * executes, so a retry does no harm.
 */
export interface ClientQuery {
  readonly client: ClientId;
  /** Counts the client's queries from 1, separately from `seq`. */
  readonly query: number;
  readonly key: string;
  readonly read: ReadMode;
  /** The highest index that the client has seen: no replica may answer from an older state (dissertation §6.4.1). */
  readonly minIndex: number;
}

/** A message from a client to a replica. */
export type ClientMessage = ClientRequest | SignedRequest | StampedRequest | ClientQuery;

export function isStamped(message: ClientMessage): message is StampedRequest {
  return 'time' in message;
}

export function isQuery(message: ClientMessage): message is ClientQuery {
  return 'query' in message;
}

/** Answer to one request. `leader` is a hint where to send the next one; `null` if no leader is known. */
export type ClientReply =
  | {
      readonly type: 'done';
      readonly seq: number;
      /** Position in the replicated log at which the command executed, from 1; 0 if it has none. */
      readonly index: number;
      readonly result: Result;
      readonly leader: ReplicaId | null;
      /** The view in which the request executed tentatively, before its commit (PBFT). Absent if the result is final. */
      readonly tentative?: number;
    }
  /** Not accepted by this replica: try again, elsewhere or later. An earlier copy of the request may still execute. */
  | {
      readonly type: 'refused';
      readonly seq: number;
      readonly reason: Refusal;
      readonly leader: ReplicaId | null;
    }
  /** Answer to a query. */
  | {
      readonly type: 'read';
      readonly query: number;
      readonly served: ReadMode;
      /** The value was read from the state after the entry at this index. */
      readonly index: number;
      readonly result: Result;
      readonly leader: ReplicaId | null;
    }
  | {
      readonly type: 'readRefused';
      readonly query: number;
      readonly reason: Refusal;
      readonly leader: ReplicaId | null;
    };

const refusalReasons = [
  'no-leader',
  'not-leader',
  'overloaded',
  'stopped-voting',
  /** The leader is transferring its leadership and accepts no requests until that is done. */
  'transferring',
] as const;
export type Refusal = (typeof refusalReasons)[number];
const refusalSchema = v.picklist(refusalReasons);

export const integerSchema = v.pipe(
  v.number(),
  v.safeInteger(),
  v.minValue(0),
  v.maxValue(limits.integerMax),
  v.check((n) => !Object.is(n, -0), 'negative zero'),
);
export const replicaIdSchema = v.custom<ReplicaId>((x) => typeof x === 'string' && isMemberId(x));
/** The member who wrote the commands in the same object. A room's screen hides them if that member is removed. */
export const writerSchema = markAsWriter(replicaIdSchema);
export const clientIdSchema = v.custom<ClientId>((x) => typeof x === 'string' && isClientId(x));

export const commandSchema = v.variant(
  'op',
  commandOps.map((op) =>
    v.strictObject({
      op: v.literal(op),
      ...Object.fromEntries(
        fieldsOf(op).map(({ name, kind, isQuote, schema }) => [
          name,
          kind === 'member' ? schema : untrustedText(isQuote ? `quoted ${kind}` : kind, schema),
        ]),
      ),
    }),
  ),
) as v.GenericSchema as v.GenericSchema<unknown, Command>;

const resultValueSchema = untrustedText('result', v.nullable(valueField.schema));

export const resultSchema: v.GenericSchema<unknown, Result> = v.variant('ok', [
  v.strictObject({ ok: v.literal(true), value: resultValueSchema }),
  v.strictObject({
    ok: v.literal(false),
    error: v.picklist([
      ...(Object.keys(storeErrors) as StoreError[]),
      'epoch-ended',
      'not-authorized',
      'too-many-clients',
      'too-many-in-flight',
      'forgotten',
    ]),
    value: resultValueSchema,
  }),
]);

export const clientRequestSchema: v.GenericSchema<unknown, ClientRequest> = v.strictObject({
  client: clientIdSchema,
  seq: integerSchema,
  ackedBelow: integerSchema,
  command: commandSchema,
});

export const signedRequestSchema: v.GenericSchema<unknown, SignedRequest> = v.strictObject({
  client: clientIdSchema,
  seq: integerSchema,
  ackedBelow: integerSchema,
  command: commandSchema,
  proof: v.strictObject({
    key: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
    signature: v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/)),
  }),
});

export const stampedRequestSchema = v.strictObject({
  client: clientIdSchema,
  seq: integerSchema,
  ackedBelow: integerSchema,
  command: v.pipe(
    commandSchema,
    v.check((command) => !isAdminCommand(command)),
  ),
  time: integerSchema,
}) as v.GenericSchema as v.GenericSchema<unknown, StampedRequest>;

/** Accepts queries with one of these read `modes`. */
export function clientQuerySchema(
  modes: readonly ReadMode[],
): v.GenericSchema<unknown, ClientQuery> {
  return v.strictObject({
    client: clientIdSchema,
    query: integerSchema,
    key: keyField.schema,
    read: v.picklist(modes),
    minIndex: integerSchema,
  });
}

export const clientReplySchema: v.GenericSchema<unknown, ClientReply> = v.variant('type', [
  v.strictObject({
    type: v.literal('done'),
    seq: integerSchema,
    index: integerSchema,
    result: resultSchema,
    leader: v.nullable(replicaIdSchema),
    tentative: v.exactOptional(integerSchema),
  }),
  v.strictObject({
    type: v.literal('refused'),
    seq: integerSchema,
    reason: refusalSchema,
    leader: v.nullable(replicaIdSchema),
  }),
  v.strictObject({
    type: v.literal('read'),
    query: integerSchema,
    served: v.picklist(readModes),
    index: integerSchema,
    result: resultSchema,
    leader: v.nullable(replicaIdSchema),
  }),
  v.strictObject({
    type: v.literal('readRefused'),
    query: integerSchema,
    reason: refusalSchema,
    leader: v.nullable(replicaIdSchema),
  }),
]);

/** What a client wants its host to do. `to` is the replica that gets the requests; the host finds the route. */
export type ClientEffect =
  | { readonly type: 'send'; readonly to: ReplicaId; readonly requests: readonly ClientMessage[] }
  | { readonly type: 'setTimer'; readonly ticks: Ticks }
  | {
      readonly type: 'settled';
      readonly seq: number;
      readonly command: Command;
      readonly index: number;
      readonly result: Result;
      /** Whether the result comes from a quorum's tentative executions, before the commit. No view change can undo it. */
      readonly tentative: boolean;
    }
  /** A query was answered from the state after the entry at `index`. */
  | {
      readonly type: 'answered';
      readonly query: number;
      readonly key: string;
      /** How the read was served; `log` if it needed an entry in the log. */
      readonly served: ServedReadMode;
      readonly index: number;
      readonly result: Result;
      readonly tentative: boolean;
    };
