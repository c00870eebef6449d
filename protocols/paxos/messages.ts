/** The messages of all three variants. Each type follows from the schema that checks it. */
import * as v from 'valibot';
import {
  clientRequestSchema,
  integerSchema as int,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { requestBytes } from '#protocols/shared/kit/requests/batches.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import {
  constantCodec,
  varintCodec,
  listCodec,
  recordCodec,
  variantCodec,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import { proxySchemas, requestCodec } from '#protocols/shared/log/messages.ts';
import { chunkFieldSchemas } from '#protocols/shared/log/chunks.ts';

/** A bounded list. The length is checked before the items, so that a huge list is rejected cheaply. */
const boundedListSchema = <T>(item: v.GenericSchema<unknown, T>, countMax: number) =>
  v.pipe(
    v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= countMax),
    v.array(item),
  );

const valueSchema = v.strictObject({
  /**
   * The roster index of the contact replica, which received these requests and answers their clients once it has
   * executed them. Read it with `contactOf`.
   */
  taker: v.pipe(int, v.maxValue(limits.votersMax)),
  requests: boundedListSchema(clientRequestSchema, limits.requestsPerMessageMax),
});
/** The value of one slot: a batch of client requests, and their contact replica. */
export type Value = DeepReadonly<v.InferOutput<typeof valueSchema>>;
/** The empty value with which a new leader fills a gap in the log (MP4). */
export const noop: Value = { taker: 0, requests: [] };

/** An acceptor's vote for a value in one slot and ballot. `step` is 0 unless the ballot has fast steps (FP1). */
export const voteSchema = v.strictObject({ slot: int, ballot: int, step: int, value: valueSchema });
export type Vote = DeepReadonly<v.InferOutput<typeof voteSchema>>;
const votes = boundedListSchema(voteSchema, limits.slotsUndecidedMax);

/** A vote in the first step of `ballot`. Only Fast Paxos has further steps. */
export function voteFor(slot: number, ballot: number, value: Value): Vote {
  return { slot, ballot, step: 0, value };
}

export const requestsBytes = (requests: Value['requests']): number =>
  requests.reduce((sum, request) => sum + requestBytes(request), 0);

/** An upper bound for the bytes of a vote for this value. */
export const valueBytes = ({ requests }: Value): number => 128 + requestsBytes(requests);

/** An integer small enough that later increments cannot overflow (K7). */
export const safeCounterSchema = v.pipe(int, v.maxValue(limits.integerMax / 2));

const messageSchemaOf = <const T extends string, F extends v.ObjectEntries>(type: T, fields: F) =>
  v.strictObject({ type: v.literal(type), ...fields });

/** In all messages, `decidedUpTo` says that the sender knows all slots up to that one. */
export const messageSchema = v.variant('type', [
  /** Phase 1a, for `slot`; with a leader, for all slots from there on. */
  messageSchemaOf('Prepare', { ballot: int, slot: int }),
  /** Phase 1b. It has `count` votes, and comes in several messages if they are large (MP2). */
  messageSchemaOf('Promise', { ballot: int, slot: int, decidedUpTo: int, count: int, votes }),
  /**
   * Phase 2a, for consecutive slots. Without values it is the heartbeat. `anyFrom` is the paper's *any* message: from
   * this slot on, acceptors vote for the first value that they get (FP1); 0: never.
   */
  messageSchemaOf('Accept', {
    ballot: int,
    slot: int,
    values: boundedListSchema(valueSchema, limits.slotsUndecidedMax),
    decidedUpTo: int,
    round: int,
    anyFrom: int,
  }),
  /** Phase 2b, for `count` slots. `last` is the highest slot that the sender knows or has voted in with this ballot. */
  messageSchemaOf('Accepted', { ballot: int, slot: int, count: int, round: int, last: int }),
  /** The sender has `promised` a higher ballot than that of the Prepare or Accept. */
  messageSchemaOf('Refused', { ballot: int, slot: int, promised: int }),
  /** Announces the votes that were chosen in their slots. */
  messageSchemaOf('Decided', { votes, decidedUpTo: int }),
  /**
   * Asks for the decided slots from `slot` on, as far as they fit into `size` (K24). The sender has `offset` characters of
   * the snapshot of slot `of`.
   */
  messageSchemaOf('Fetch', { slot: int, of: int, offset: int, size: int }),
  /** A chunk of the snapshot that covers the slots up to `of` and the commands up to `index`. */
  messageSchemaOf('Snapshot', {
    of: safeCounterSchema,
    index: safeCounterSchema,
    ...chunkFieldSchemas,
  }),
  /** `value` has lost `slot` (SP10). Asks the receiver to propose it before its own next value. */
  messageSchemaOf('Help', { slot: int, value: valueSchema }),
  /** A pre-vote asks whether the receiver would promise this ballot. Only a receiver that would do so responds (MP10). */
  messageSchemaOf('PreVote', { ballot: int }),
  messageSchemaOf('PreVoteResponse', { ballot: int, promised: int }),
  /** A commit notification that no Accept carries (MP8). It needs no answer. */
  messageSchemaOf('Commit', { ballot: int, decidedUpTo: int }),
  /** In a fast step, `Propose` asks the acceptors for a vote, and `Vote` announces it to all (FP2). */
  messageSchemaOf('Propose', { vote: voteSchema }),
  messageSchemaOf('Vote', { vote: voteSchema }),
  ...proxySchemas,
]);
export type PaxosMessage = DeepReadonly<v.InferOutput<typeof messageSchema>>;
export type Message<T extends PaxosMessage['type']> = Extract<PaxosMessage, { type: T }>;

// Single-decree Paxos uses the same Accept and Accepted, for one slot and without heartbeats.

/** The Accept that asks for `vote` alone. */
export function acceptFor({ ballot, slot, value }: Vote, decidedUpTo: number): Message<'Accept'> {
  return { type: 'Accept', ballot, slot, values: [value], decidedUpTo, round: 0, anyFrom: 0 };
}

/** The response that acknowledges a single-slot Accept. */
export function acceptedFor(accept: Message<'Accept'>, decidedUpTo: number): Message<'Accepted'> {
  const { ballot, slot, round } = accept;
  return { type: 'Accepted', ballot, slot, count: 1, round, last: decidedUpTo };
}

/** Whether `answer` can acknowledge a single-slot Accept for `slot`. */
export function acknowledgesSlot(answer: Message<'Accepted'>, slot: number): boolean {
  const count = Math.min(answer.count, limits.slotsUndecidedMax);
  return answer.round === 0 && answer.slot <= slot && slot < answer.slot + count;
}

// The binary form of the messages that every decision of a leader needs. All others travel as JSON.

const valueCodec = recordCodec<Value>({ taker: varintCodec, requests: listCodec(requestCodec) });
const headerCodecs = { ballot: varintCodec, slot: varintCodec, round: varintCodec };

export const codec = variantCodec<PaxosMessage, 'type'>('type', [
  [
    'Accept',
    recordCodec<Message<'Accept'>>({
      type: constantCodec('Accept'),
      ...headerCodecs,
      values: listCodec(valueCodec),
      decidedUpTo: varintCodec,
      anyFrom: varintCodec,
    }),
  ],
  [
    'Accepted',
    recordCodec({
      type: constantCodec('Accepted'),
      ...headerCodecs,
      count: varintCodec,
      last: varintCodec,
    }),
  ],
  [
    'Commit',
    recordCodec({ type: constantCodec('Commit'), ballot: varintCodec, decidedUpTo: varintCodec }),
  ],
  [
    'ForwardRequests',
    recordCodec({ type: constantCodec('ForwardRequests'), requests: listCodec(requestCodec) }),
  ],
]) satisfies Codec<PaxosMessage>;
