/** What screens show of HoneyBadger, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type {
  MessageCountSpec,
  MessageClassifier,
  MessageCounts,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  logTailMax,
  shortDigestSchema,
  writerOf,
  type DeepReadonly,
  type MessageSummary,
  type ReplicaSummary,
  batchSummarySchema,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { historyDigestOf, justDiscardedEntriesOf } from '#protocols/shared/slots/execution.ts';
import { perVoterListSchema } from '#protocols/shared/slots/messages.ts';
import { summarizeSlotMessage } from '#protocols/shared/slots/summary.ts';
import { type BadgerMessage, isEncrypted, proposalIdOf } from './messages.ts';
import type { BadgerState, Proposal } from './state.ts';

const optionalBitSchema = v.nullable(v.picklist([0, 1]));

const proposalSchema = v.strictObject({
  /** The digest of the batch that the replica holds; empty if it has none. */
  digest: shortDigestSchema,
  /** Whether the replica received the batch from the proposer itself. */
  isReceived: v.boolean(),
  echoes: integerSchema,
  readies: integerSchema,
  isDelivered: v.boolean(),
  /** The first vote of the replica in the agreement, its present round, and the output. */
  input: optionalBitSchema,
  round: integerSchema,
  output: optionalBitSchema,
  shares: integerSchema,
  isSealed: v.boolean(),
  /** A summary of the batch's commands; `null` as long as the replica cannot read them. */
  batch: v.nullable(batchSummarySchema),
});
export type ProposalSummary = DeepReadonly<v.InferOutput<typeof proposalSchema>>;

/** The slot that the replica works on, or else the last one. */
export const detailSchema = v.strictObject({
  n: integerSchema,
  proposals: perVoterListSchema(proposalSchema),
});
export type BadgerDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export const detailOf = ({ detail }: ReplicaSummary): BadgerDetail | null =>
  (detail as BadgerDetail | undefined) ?? null;

export function summarize(state: Readonly<BadgerState>): ReplicaSummary {
  const { setting, stopReason, executed, stable, slots } = state;
  const slot = slots.get(executed + 1) ?? slots.get(executed);
  const log = justDiscardedEntriesOf(state);
  for (let n = Math.max(stable.n, executed - logTailMax) + 1; n <= executed; n++) {
    const batch = slots.get(n)?.executedBatch ?? [];
    log.push({
      index: n,
      term: n,
      kind: batch.length === 0 ? 'noop' : 'command',
      batch: summarizeBatch(batch),
      ...writerOf(batch),
    });
  }
  return {
    role: stopReason === null ? 'follower' : 'stopped',
    term: slot?.n ?? executed,
    leader: null,
    votedFor: null,
    votes: [],
    match: {},
    commitIndex: executed,
    lastIndex: executed,
    log,
    snapshotIndex: stable.n,
    configuration: { voters: setting.voters, votersOld: [], learners: [] },
    assumptionBroken: stopReason,
    executed: { n: executed, history: historyDigestOf(state) },
    ...(slot && { detail: { n: slot.n, proposals: slot.proposals.map(summarizeProposal) } }),
  };
}

/** The number of votes for the most frequent digest. */
function topVoteCount(votes: ReadonlyMap<ReplicaId, string>): number {
  const digests = [...votes.values()];
  const sizes = [...new Set(digests)].map(
    (digest) => digests.filter((other) => other === digest).length,
  );
  return Math.max(0, ...sizes);
}

function summarizeProposal(proposal: Proposal): ProposalSummary {
  const { echoedBatch, deliveredBatch, agreement, decryptedBatch } = proposal;
  const batch = deliveredBatch ?? echoedBatch;
  const plaintext = batch && !isEncrypted(batch.payload) ? batch.payload : decryptedBatch;
  const [first] = agreement.sentStatements;
  return {
    digest: shortDigest(batch?.digest ?? ''),
    isReceived: batch !== null && batch.digest === echoedBatch?.digest,
    echoes: topVoteCount(proposal.echoes),
    readies: topVoteCount(proposal.readies),
    isDelivered: deliveredBatch !== null,
    input: first?.kind === 'BVAL' ? first.value : null,
    round: agreement.round,
    output: agreement.ownDecision?.value ?? null,
    shares: [...proposal.shares.values()].filter((share) => share !== null).length,
    isSealed: batch !== null && isEncrypted(batch.payload),
    batch: plaintext === null || plaintext === 'asked' ? null : summarizeBatch(plaintext),
  };
}

export function summarizeMessage(message: BadgerMessage): MessageSummary {
  const { type: name } = message;
  switch (message.type) {
    case 'VAL':
      return { name, term: message.statement.body.n, shape: 'request', heavy: true };
    case 'ECHO':
    case 'READY':
      return { name, term: message.statement.body.n, shape: 'granted', heavy: true };
    case 'BVAL':
    case 'AUX':
    case 'CONF':
    case 'COIN':
    case 'DECIDED': {
      const { n } = proposalIdOf(message.statement.body.instance);
      return { name, term: n, shape: 'granted', heavy: true };
    }
    case 'SHARES':
      return {
        name,
        term: message.shares[0]?.body.instance ?? null,
        shape: 'granted',
        heavy: true,
      };
    case 'EXECUTED':
      return { name, term: message.n, shape: 'request', heavy: true };
    case 'FETCH-BATCH':
    case 'STATUS':
      return { name, term: null, shape: 'request', heavy: false };
    default:
      return summarizeSlotMessage(message);
  }
}

/**
 * The messages of one slot between `n` replicas that are all up, if all batches arrive in time and one is encrypted.
 *
 * @param rounds of each agreement, on average
 * @param coins how many of these rounds have a real coin
 */
export function messagesPerSlot(
  n: number,
  rounds: number,
  coins: number,
): MessageCounts<BadgerMessage> {
  const allToAll = n * (n - 1);
  const allInstances = n * n * (n - 1);
  return {
    VAL: allToAll,
    ECHO: allInstances,
    READY: allInstances,
    BVAL: rounds * allInstances,
    AUX: rounds * allInstances,
    ...(coins > 0 && { CONF: coins * allInstances, COIN: coins * allInstances }),
    DECIDED: allInstances,
    SHARES: allToAll,
  };
}

const slotMessageTypes = Object.keys(messagesPerSlot(1, 1, 1));

/** Classifies messages for counting. A statement that answers a STATUS or a fetch counts as a retransmission. */
function createClassifier(): MessageClassifier<BadgerMessage> {
  let isResponse = false;
  return {
    beginStep(cause) {
      isResponse = cause?.message.type === 'STATUS' || cause?.message.type === 'FETCH-BATCH';
    },
    classify(_, { type }) {
      if (slotMessageTypes.includes(type)) return isResponse ? 'again' : type;
      return type === 'CHECKPOINT' ? 'checkpoint' : 'help';
    },
  };
}

export const counts: MessageCountSpec<BadgerMessage> = {
  kinds: slotMessageTypes.map((id) => ({ id, title: id })),
  overheadKinds: [
    { id: 'again', title: 'repeated after a loss' },
    { id: 'checkpoint', title: 'checkpoints' },
    { id: 'help', title: 'help to catch up' },
  ],
  formulas: [
    {
      title: 'with real coins, on average',
      text: 'n(n − 1)(11n + 2)',
      perDecision: (n) => messagesPerSlot(n, 2, 2),
    },
    {
      title: 'if every batch is in time',
      text: 'n(n − 1)(5n + 2)',
      perDecision: (n) => messagesPerSlot(n, 1, 0),
    },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier,
};
