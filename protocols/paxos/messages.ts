/** The messages of all three variants. Each type follows from the schema that checks it. */
import * as v from 'valibot';
import {
  clientRequestSchema,
  integerSchema as int,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';
import { requestBytes } from '#protocols/shared/kit/requests/batches.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import {
  constant,
  integerBlock,
  listBlock,
  recordBlock,
  variant,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import { proxySchemas, requestCodec } from '#protocols/shared/log/messages.ts';
import { chunkFields } from '#protocols/shared/log/chunks.ts';

/** A bounded list. The length is checked before the items, so that a huge list is rejected cheaply. */
const listOf = <T>(item: v.GenericSchema<unknown, T>, countMax: number) =>
  v.pipe(
    v.custom<unknown[]>((x) => Array.isArray(x) && x.length <= countMax),
    v.array(item),
  );

const value = v.strictObject({
  /**
   * The roster index of the contact replica, which received these requests and answers their clients once it has
   * executed them. Read it with `contactOf`.
   */
  taker: v.pipe(int, v.maxValue(limits.votersMax)),
  requests: listOf(clientRequestSchema, limits.requestsPerMessageMax),
});
/** The value of one slot: a batch of client requests, and their contact replica. */
export type Value = Frozen<v.InferOutput<typeof value>>;
/** The empty value with which a new leader fills a gap in the log (MP4). */
export const noop: Value = { taker: 0, requests: [] };

/** An acceptor's vote for a value in one slot and ballot. `step` is 0 unless the ballot has fast steps (FP1). */
export const voteSchema = v.strictObject({ slot: int, ballot: int, step: int, value });
export type Vote = Frozen<v.InferOutput<typeof voteSchema>>;
const votes = listOf(voteSchema, limits.slotsUndecidedMax);

/** A vote in the first step of `ballot`. Only Fast Paxos has further steps. */
export function voteFor(slot: number, ballot: number, value: Value): Vote {
  return { slot, ballot, step: 0, value };
}

export const requestsBytes = (requests: Value['requests']): number =>
  requests.reduce((sum, request) => sum + requestBytes(request), 0);

/** An upper bound for the bytes of a vote for this value. */
export const valueBytes = ({ requests }: Value): number => 128 + requestsBytes(requests);

/** An integer small enough that later increments cannot overflow (K7). */
export const countSchema = v.pipe(int, v.maxValue(limits.integerMax / 2));

const message = <const T extends string, F extends v.ObjectEntries>(type: T, fields: F) =>
  v.strictObject({ type: v.literal(type), ...fields });

/** In all messages, `decidedUpTo` says that the sender knows all slots up to that one. */
export const messageSchema = v.variant('type', [
  /** Phase 1a, for `slot`; with a leader, for all slots from there on. */
  message('Prepare', { ballot: int, slot: int }),
  /** Phase 1b. It has `count` votes, and comes in several messages if they are large (MP2). */
  message('Promise', { ballot: int, slot: int, decidedUpTo: int, count: int, votes }),
  /**
   * Phase 2a, for consecutive slots. Without values it is the heartbeat. `anyFrom` is the paper's *any* message: from
   * this slot on, acceptors vote for the first value that they get (FP1); 0: never.
   */
  message('Accept', {
    ballot: int,
    slot: int,
    values: listOf(value, limits.slotsUndecidedMax),
    decidedUpTo: int,
    round: int,
    anyFrom: int,
  }),
  /** Phase 2b, for `count` slots. `last` is the highest slot that the sender knows or has voted in with this ballot. */
  message('Accepted', { ballot: int, slot: int, count: int, round: int, last: int }),
  /** The sender has `promised` a higher ballot than that of the Prepare or Accept. */
  message('Refused', { ballot: int, slot: int, promised: int }),
  /** Announces the votes that were chosen in their slots. */
  message('Decided', { votes, decidedUpTo: int }),
  /**
   * Asks for the decided slots from `slot` on, as far as they fit into `size` (K24). The sender has `offset` characters of
   * the snapshot of slot `of`.
   */
  message('Fetch', { slot: int, of: int, offset: int, size: int }),
  /** A chunk of the snapshot that covers the slots up to `of` and the commands up to `index`. */
  message('Snapshot', { of: countSchema, index: countSchema, ...chunkFields }),
  /** `value` has lost `slot` (SP10). Asks the receiver to propose it before its own next value. */
  message('Help', { slot: int, value }),
  /** A pre-vote asks whether the receiver would promise this ballot. Only a receiver that would do so responds (MP10). */
  message('PreVote', { ballot: int }),
  message('PreVoteResponse', { ballot: int, promised: int }),
  /** A commit notification that no Accept carries (MP8). It needs no answer. */
  message('Commit', { ballot: int, decidedUpTo: int }),
  /** In a fast step, `Propose` asks the acceptors for a vote, and `Vote` announces it to all (FP2). */
  message('Propose', { vote: voteSchema }),
  message('Vote', { vote: voteSchema }),
  ...proxySchemas,
]);
export type PaxosMessage = Frozen<v.InferOutput<typeof messageSchema>>;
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
export function isAnswerFor(answer: Message<'Accepted'>, slot: number): boolean {
  const count = Math.min(answer.count, limits.slotsUndecidedMax);
  return answer.round === 0 && answer.slot <= slot && slot < answer.slot + count;
}

// The binary form of the messages that every decision of a leader needs. All others travel as JSON.

const valueCodec = recordBlock<Value>({ taker: integerBlock, requests: listBlock(requestCodec) });
const headerBlocks = { ballot: integerBlock, slot: integerBlock, round: integerBlock };

export const codec = variant<PaxosMessage, 'type'>('type', [
  [
    'Accept',
    recordBlock<Message<'Accept'>>({
      type: constant('Accept'),
      ...headerBlocks,
      values: listBlock(valueCodec),
      decidedUpTo: integerBlock,
      anyFrom: integerBlock,
    }),
  ],
  [
    'Accepted',
    recordBlock({
      type: constant('Accepted'),
      ...headerBlocks,
      count: integerBlock,
      last: integerBlock,
    }),
  ],
  [
    'Commit',
    recordBlock({ type: constant('Commit'), ballot: integerBlock, decidedUpTo: integerBlock }),
  ],
  [
    'ForwardRequests',
    recordBlock({ type: constant('ForwardRequests'), requests: listBlock(requestCodec) }),
  ],
]) satisfies Codec<PaxosMessage>;
