/** The messages of Raft: their fields, their schemas, and the binary form of the frequent ones. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { unicodeCheck } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  constantCodec,
  varintCodec,
  listCodec,
  recordCodec,
  variantCodec,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import {
  type Configuration,
  configurationSchema,
  type LogEntry,
  type LogPosition,
} from '#protocols/shared/log/log.ts';
import {
  entriesSchema,
  entryCodec,
  type ProxyMessage,
  proxySchemas,
  logPositionSchema,
} from '#protocols/shared/log/messages.ts';

// The messages of Raft. Two fields of the paper are missing on purpose, `candidateId` and `leaderId`: the link proves
// who the sender is (K9). No handler remembers which request an answer belongs to, so each answer contains all that is
// needed to use it. The `term` of an answer says to which term its other fields belong, so a request of an older term
// gets no such answer, but a `StaleTerm`.

/**
 * A candidate asks for a vote (Fig. 2, §5.2).
 *
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | the term of the election |
 * | candidateId | the sender | the candidate |
 * | lastLogIndex | `lastLogIndex` | the index at which its log ends (§5.4) |
 * | lastLogTerm | `lastLogTerm` | the term of the entry at that index (§5.4) |
 * | – | `preVote` | only asks: `term` is the term the sender would stand in; no replica changes its state (R23) |
 * | – | `transfer` | the leader told it to stand: followers of that leader may vote for it (dissertation §4.2.3, R24) |
 */
export interface RequestVote {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  readonly preVote: boolean;
  readonly transfer: boolean;
}

/**
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | the voter's term; for a granted pre-vote, the term asked for |
 * | voteGranted | `voteGranted` | whether the voter votes for this candidate |
 * | – | `preVote` | as in the request: the two kinds of answer never mix (R9) |
 */
export interface RequestVoteResponse {
  readonly type: 'RequestVoteResponse';
  readonly term: number;
  readonly voteGranted: boolean;
  readonly preVote: boolean;
}

/**
 * The leader sends entries of its log (§5.3). Without entries it is a heartbeat (§5.2) or the news of a
 * commit.
 *
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | leader's term |
 * | leaderId | the sender | followers forward requests to it |
 * | prevLogIndex | `prevLogIndex` | the index before the first of `entries` |
 * | prevLogTerm | `prevLogTerm` | term of `prevLogIndex` entry |
 * | entries[] | `entries` | the new entries; entry i has index `prevLogIndex + 1 + i` |
 * | leaderCommit | `leaderCommit` | leader's commitIndex, or less (R19) |
 * | – | `round` | how many rounds of heartbeats the leader has begun in this term; the answer returns it, which shows whether a follower answered after a read arrived (R36) |
 */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
  readonly round: number;
}

/**
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | the term of the answered message, which is the follower's |
 * | success | `success` | true if the follower held the entry at `prevLogIndex` and `prevLogTerm` |
 * | – | `matchIndex` | last index that the request proved equal: `prevLogIndex + entries.length`. Durable. A leader sends itself the same answer once its own write is durable (K4) |
 * | – | `prevLogIndex` | of the refused message |
 * | – | `hint` | the follower's last position that may match: it skips all of its terms above `prevLogTerm` (§5.3) |
 * | – | `round` | of the answered message |
 */
export type AppendEntriesResponse =
  | {
      readonly type: 'AppendEntriesResponse';
      readonly success: true;
      readonly term: number;
      readonly matchIndex: number;
      readonly round: number;
    }
  | {
      readonly type: 'AppendEntriesResponse';
      readonly success: false;
      readonly term: number;
      readonly prevLogIndex: number;
      readonly hint: LogPosition;
      readonly round: number;
    };

/**
 * The leader sends a snapshot in chunks to a follower that is too far behind (§7).
 *
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | leader's term |
 * | leaderId | the sender | followers forward requests to it |
 * | lastIncludedIndex | `lastIncludedIndex` | the last index that the snapshot covers |
 * | lastIncludedTerm | `lastIncludedTerm` | term of `lastIncludedIndex` |
 * | lastConfig | `configuration` | in effect at `lastIncludedIndex` (dissertation, Fig. 5.3) |
 * | offset | `offset` | where the chunk begins in the snapshot, in characters |
 * | data[] | `data` | the chunk |
 * | done | `done` | true if this is the last chunk |
 */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly configuration: Configuration;
  readonly offset: number;
  readonly data: string;
  readonly done: boolean;
}

/**
 * | paper | here | meaning |
 * |---|---|---|
 * | term | `term` | the term of the answered message, which is the follower's |
 * | – | `lastIncludedIndex` | of the answered message |
 * | – | `offset` | how many characters of that snapshot the follower holds, without a gap |
 * | – | `installed` | true if everything up to `lastIncludedIndex` is committed and durable at the follower, from this snapshot or not |
 */
export interface InstallSnapshotResponse {
  readonly type: 'InstallSnapshotResponse';
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly offset: number;
  readonly installed: boolean;
}

/** The leader tells its successor to stand for election at once (dissertation §3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly term: number;
}

/**
 * Refuses a request from an older term (R2). It echoes no field of the request: the receiver may have reached
 * `term` by now, and would mistake an old round, offset or refusal for a response in that term.
 */
export interface StaleTerm {
  readonly type: 'StaleTerm';
  readonly term: number;
}

export type RaftMessage =
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse
  | TimeoutNow
  | StaleTerm
  | ProxyMessage;

export const messageSchema: v.GenericSchema<unknown, RaftMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('RequestVote'),
    term: integerSchema,
    lastLogIndex: integerSchema,
    lastLogTerm: integerSchema,
    preVote: v.boolean(),
    transfer: v.boolean(),
  }),
  v.strictObject({
    type: v.literal('RequestVoteResponse'),
    term: integerSchema,
    voteGranted: v.boolean(),
    preVote: v.boolean(),
  }),
  v.strictObject({
    type: v.literal('AppendEntries'),
    term: integerSchema,
    prevLogIndex: integerSchema,
    prevLogTerm: integerSchema,
    entries: entriesSchema,
    leaderCommit: integerSchema,
    round: integerSchema,
  }),
  v.variant('success', [
    v.strictObject({
      type: v.literal('AppendEntriesResponse'),
      success: v.literal(true),
      term: integerSchema,
      matchIndex: integerSchema,
      round: integerSchema,
    }),
    v.strictObject({
      type: v.literal('AppendEntriesResponse'),
      success: v.literal(false),
      term: integerSchema,
      prevLogIndex: integerSchema,
      hint: logPositionSchema,
      round: integerSchema,
    }),
  ]),
  v.strictObject({
    type: v.literal('InstallSnapshot'),
    term: integerSchema,
    lastIncludedIndex: integerSchema,
    lastIncludedTerm: integerSchema,
    configuration: configurationSchema,
    offset: integerSchema,
    data: v.pipe(v.string(), v.maxLength(limits.chunkCharactersMax), unicodeCheck),
    done: v.boolean(),
  }),
  v.strictObject({
    type: v.literal('InstallSnapshotResponse'),
    term: integerSchema,
    lastIncludedIndex: integerSchema,
    offset: integerSchema,
    installed: v.boolean(),
  }),
  v.strictObject({ type: v.literal('TimeoutNow'), term: integerSchema }),
  v.strictObject({ type: v.literal('StaleTerm'), term: integerSchema }),
  ...proxySchemas,
]);

// The binary form of the messages that every commit needs: at most a quarter of the size of their JSON. All other kinds
// travel as JSON. So does an append with a configuration, which is rare.
//
// To add a field or a kind of entry, add it here at the end of its table, as in the schema. Both ends of a link run the
// protocol version that the genesis names, so older forms need not be read.

type BinaryMessage = AppendEntries | AppendEntriesResponse;

const positionCodec = recordCodec<LogPosition>({ index: varintCodec, term: varintCodec });

const appendEntriesCodec = recordCodec<AppendEntries>({
  type: constantCodec('AppendEntries'),
  term: varintCodec,
  prevLogIndex: varintCodec,
  prevLogTerm: varintCodec,
  entries: listCodec(entryCodec),
  leaderCommit: varintCodec,
  round: varintCodec,
});

const responseTypeCodec = constantCodec('AppendEntriesResponse' as const);

const appendResponseCodec = variantCodec<AppendEntriesResponse, 'success'>('success', [
  [
    true,
    recordCodec({
      type: responseTypeCodec,
      success: constantCodec(true),
      term: varintCodec,
      matchIndex: varintCodec,
      round: varintCodec,
    }),
  ],
  [
    false,
    recordCodec({
      type: responseTypeCodec,
      success: constantCodec(false),
      term: varintCodec,
      prevLogIndex: varintCodec,
      hint: positionCodec,
      round: varintCodec,
    }),
  ],
]);

export const codec: Codec<RaftMessage> = variantCodec<BinaryMessage, 'type'>('type', [
  ['AppendEntries', appendEntriesCodec],
  ['AppendEntriesResponse', appendResponseCodec],
]) as Codec<RaftMessage>;
