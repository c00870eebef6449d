/** What screens show of Tendermint, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type {
  MessageCountSpec,
  LeaderChangeClassifier,
  MessageClassifier,
  MessageCounts,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  type EntrySummary,
  type DeepReadonly,
  logTailMax,
  type MessageSummary,
  type ReplicaSummary,
  shortDigestSchema,
  textSchema,
  writerOf,
  batchSummarySchema,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { historyDigestOf, justDiscardedEntriesOf } from '#protocols/shared/slots/execution.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';
import { summarizeSlotMessage } from '#protocols/shared/slots/summary.ts';
import type { TendermintMessage, Vote } from './messages.ts';
import { proposerOf } from './rules.ts';
import type { Height, Lock, TendermintState } from './state.ts';

/** A summary has at most this many rounds of a height: the newest. */
const roundsShownMax = 6;

/**
 * A summary labels the values of a height with these letters. They are hex digits, so that an untrusted summary cannot
 * spell words. Further values, which only Byzantine replicas cause, get no label.
 */
const valueLetters = 'abcdef0123456789';
export const voteMarks = { nil: '-', none: '.', unnamed: '?' } as const;

const voteTextPattern = v.regex<string>(/^[0-9a-f.?-]*$/);
const letterSchema = v.pipe(textSchema(1), voteTextPattern);
const lockSchema = v.nullable(v.strictObject({ round: integerSchema, value: letterSchema }));
/** For each voter in order, the letter of its vote or one of the {@link voteMarks}. */
const votesSchema = v.pipe(textSchema(limits.votersMax), voteTextPattern);

const roundSchema = v.strictObject({
  round: integerSchema,
  proposal: v.nullable(
    v.strictObject({ value: letterSchema, validRound: v.nullable(integerSchema) }),
  ),
  prevotes: votesSchema,
  precommits: votesSchema,
  /** Why the replica prevoted nil. */
  refusal: v.nullable(
    v.picklist(['no-proposal', 'locked', 'older-proof', 'unproven', 'wrong-digest']),
  ),
});

const heightSchema = v.strictObject({
  n: integerSchema,
  round: integerSchema,
  /** The values seen at this height, each with its letter. `batch` is `null` if the replica lacks the batch. */
  values: v.pipe(
    v.array(
      v.strictObject({
        letter: letterSchema,
        digest: shortDigestSchema,
        batch: v.nullable(batchSummarySchema),
      }),
    ),
    v.maxLength(valueLetters.length),
  ),
  locked: lockSchema,
  valid: lockSchema,
  decided: lockSchema,
  /** The newest rounds, oldest first. */
  rounds: v.pipe(v.array(roundSchema), v.maxLength(roundsShownMax)),
});

export const detailSchema = v.strictObject({
  quorum: integerSchema,
  /** The last decided height, if the replica took part in it, and the current one. */
  heights: v.pipe(v.array(heightSchema), v.maxLength(2)),
});

export type RoundSummary = DeepReadonly<v.InferOutput<typeof roundSchema>>;
export type HeightSummary = DeepReadonly<v.InferOutput<typeof heightSchema>>;
export type TendermintDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export function detailOf({ detail }: ReplicaSummary): TendermintDetail | null {
  return (detail as TendermintDetail | undefined) ?? null;
}

/** Summarizes a replica for screens. The summary's `term` is the height. */
export function summarize(state: Readonly<TendermintState>): ReplicaSummary {
  const {
    self,
    setting,
    stopReason,
    executed,
    stable,
    currentHeight,
    previousHeight,
    peerHeights,
  } = state;
  const leader = proposerOf(currentHeight.n, currentHeight.round, setting);
  const log = [...justDiscardedEntriesOf(state), ...summarizeLog(state)].slice(-logTailMax);
  const others = setting.voters.filter((id) => id !== self);
  const role = leader === self ? 'leader' : 'follower';
  return {
    role: stopReason === null ? role : 'stopped',
    term: currentHeight.n,
    leader,
    votedFor: null,
    votes: [],
    commitIndex: executed,
    lastIndex: log.at(-1)?.index ?? executed,
    log,
    match:
      leader === self ? Object.fromEntries(others.map((id) => [id, peerHeights.get(id) ?? 0])) : {},
    snapshotIndex: stable.n,
    configuration: { voters: setting.voters, votersOld: [], learners: [] },
    assumptionBroken: stopReason,
    executed: { n: executed, history: historyDigestOf(state) },
    detail: {
      quorum: quorumOf(setting),
      heights: (previousHeight ? [previousHeight, currentHeight] : [currentHeight]).map((height) =>
        summarizeHeight(height, state),
      ),
    } satisfies TendermintDetail,
  };
}

/** The decided heights above the stable checkpoint, and the value that the replica is locked on or was offered. */
function summarizeLog({
  decisions,
  executed,
  currentHeight,
}: Readonly<TendermintState>): EntrySummary[] {
  const entryOf = (index: number, batch: Batch): EntrySummary => {
    const kind = batch.length === 0 ? 'noop' : 'command';
    return { index, term: index, kind, batch: summarizeBatch(batch), ...writerOf(batch) };
  };
  const decided = decisions.entries().filter(([n]) => n <= executed);
  const log = decided.map(([n, { batch }]) => entryOf(n, batch));
  const pendingValue =
    currentHeight.locked ?? currentHeight.rounds.get(currentHeight.round)?.proposal?.body;
  const batch = pendingValue && currentHeight.batches.get(pendingValue.digest);
  if (batch) log.push(entryOf(currentHeight.n, batch));
  return log.slice(-logTailMax);
}

function summarizeHeight(
  height: Height,
  { self, setting }: Readonly<TendermintState>,
): HeightSummary {
  const digests: string[] = [];
  const letterOf = (digest: string | null): string => {
    if (digest === null) return voteMarks.nil;
    if (!digests.includes(digest) && digests.length < valueLetters.length) digests.push(digest);
    return valueLetters[digests.indexOf(digest)] ?? voteMarks.unnamed;
  };
  const lockOf = (lock: Pick<Vote | Lock, 'round' | 'digest'> | null | undefined) =>
    lock ? { round: lock.round, value: letterOf(lock.digest) } : null;
  const locked = lockOf(height.locked);
  const valid = lockOf(height.valid);
  const decided = lockOf(height.decidingPrecommits?.[0]?.body);
  /** The replica's own vote is shown at once, before its host has signed it. */
  const row = (votes: ReadonlyMap<ReplicaId, Signed<Vote>>, ownVote: Vote | null): string =>
    setting.voters
      .map((id) => votes.get(id)?.body ?? (id === self ? ownVote : null))
      .map((vote) => (vote ? letterOf(vote.digest) : voteMarks.none))
      .join('');
  const shownRounds = [...height.rounds].filter(([round]) => round <= height.round);
  const rounds = shownRounds
    .sort(([a], [b]) => a - b)
    .slice(-roundsShownMax)
    .map(([round, { proposal, prevotes, precommits, nilReason: refusal }]) => {
      const signed = round === height.round ? height.said : null;
      const proposed = proposal?.body ?? signed?.PROPOSAL;
      return {
        round,
        proposal: proposed
          ? { value: letterOf(proposed.digest), validRound: proposed.validRound }
          : null,
        prevotes: row(prevotes, signed?.PREVOTE ?? null),
        precommits: row(precommits, signed?.PRECOMMIT ?? null),
        refusal,
      };
    });
  const values = digests.map((digest) => {
    const batch = height.batches.get(digest);
    return {
      letter: letterOf(digest),
      digest: shortDigest(digest),
      batch: batch ? summarizeBatch(batch) : null,
    };
  });
  return { n: height.n, round: height.round, values, locked, valid, decided, rounds };
}

export function summarizeMessage(message: TendermintMessage): MessageSummary {
  const defaults = { name: message.type, term: null, shape: 'request', heavy: true } as const;
  switch (message.type) {
    case 'PROPOSAL':
      return { ...defaults, term: message.statement.body.height };
    case 'PREVOTE':
    case 'PRECOMMIT': {
      const { height, digest } = message.statement.body;
      return { ...defaults, term: height, shape: digest === null ? 'refused' : 'granted' };
    }
    case 'STATUS':
    case 'FETCH-BATCH':
      return { ...defaults, term: message.height, heavy: false };
    case 'RELAY':
    case 'DECISION':
    case 'BATCH':
      return defaults;
    default:
      return summarizeSlotMessage(message);
  }
}

/**
 * The messages between `n` distinct replicas, in theory. A `decision` takes (n − 1)(2n + 1), and a round with a `dead
 * proposer` 2(n − 1)². Measured numbers must equal these exactly.
 */
export function messagesPer(
  event: 'decision' | 'dead proposer',
  n: number,
): MessageCounts<TendermintMessage> {
  const others = n - 1;
  return event === 'decision'
    ? { PROPOSAL: others, PREVOTE: n * others, PRECOMMIT: n * others }
    : { PREVOTE: others * others, PRECOMMIT: others * others };
}

/** Classifies messages for the message counts. Nil votes and the messages of extra rounds are counted separately. */
class TendermintClassifier implements MessageClassifier<TendermintMessage> {
  /** For each message type and receiver, the last height at which that message was sent. */
  readonly #lastHeightSent = new Map<string, number>();
  #isStatusReply = false;

  beginStep(cause: Parameters<MessageClassifier<TendermintMessage>['beginStep']>[0]): void {
    this.#isStatusReply = cause?.message.type === 'STATUS';
  }

  classify(to: ReplicaId, message: TendermintMessage): string {
    const { type } = message;
    if (type === 'CHECKPOINT') return 'checkpoint';
    if (type === 'REQUEST') return 'client';
    if (!('statement' in message) || this.#isStatusReply) return 'help';
    const { height, digest } = message.statement.body;
    if (digest === null) return 'nil';
    const key = `${type} ${to}`;
    if (height <= (this.#lastHeightSent.get(key) ?? 0)) return 'again';
    this.#lastHeightSent.set(key, height);
    return type;
  }
}

/**
 * A change takes the votes for nil, and what a later round repeats. Its era is the height, so several failed rounds are
 * one change. The new proposer of each height is no change.
 */
const roundChangeClassifier: LeaderChangeClassifier<TendermintMessage> = {
  eraSought({ message, kind }) {
    if (message.type === 'CHECKPOINT' || !('statement' in message)) return null;
    const { height, round } = message.statement.body;
    return kind === 'nil' || (kind === 'again' && round > 0) ? height : null;
  },
  eraServed({ message, kind }) {
    if (message.type === 'CHECKPOINT' || !('statement' in message) || kind === 'help') return null;
    const { height, round, digest } = message.statement.body;
    if (digest === null) return null;
    return round > 0 ? height : 0;
  },
};

export const counts: MessageCountSpec<TendermintMessage> = {
  kinds: ['PROPOSAL', 'PREVOTE', 'PRECOMMIT'].map((id) => ({ id, title: id })),
  overheadKinds: [
    { id: 'nil', title: 'votes for nil' },
    { id: 'again', title: 'sent again, or in a later round' },
    { id: 'checkpoint', title: 'checkpoints' },
    { id: 'help', title: 'help to catch up' },
    { id: 'client', title: 'forwarded for clients' },
  ],
  formulas: [
    {
      title: 'of any batch',
      text: '(n − 1)(2n + 1)',
      perDecision: (n) => messagesPer('decision', n),
    },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier: () => new TendermintClassifier(),
  leaderChange: {
    types: ['PROPOSAL', 'PREVOTE', 'PRECOMMIT', 'STATUS', 'REQUEST'],
    createClassifier: () => roundChangeClassifier,
  },
};
