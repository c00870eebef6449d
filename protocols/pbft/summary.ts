/** What screens show of PBFT, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type {
  MessageCounts,
  MessageCountSpec,
  LeaderChangeClassifier,
  MessageClassifier,
  OutgoingMessage,
  CausingMessage,
} from '#protocols/shared/contract/display/counts.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { Deduplicator } from '#protocols/shared/kit/collections/deduplicator.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import {
  type EntrySummary,
  type DeepReadonly,
  logTailMax,
  type MessageSummary,
  voterIndicesSchema,
  type ReplicaSummary,
  shortDigestSchema,
  writerOf,
  batchSummarySchema,
  summarizeBatch,
  type BatchSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { summarizeSlotMessage } from '#protocols/shared/slots/summary.ts';
import { historyDigestOf, justDiscardedEntriesOf } from '#protocols/shared/slots/execution.ts';
import type { Commit, PbftMessage, Prepare } from './messages.ts';
import { matchingCommits, matchingPrepares } from './rules.ts';
import { batchOf, type PbftState, type Slot, slotsInOrder } from './state.ts';
import { primaryOf } from './setting.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';

const votesSummarySchema = v.strictObject({
  /** Votes that match the proposal and count towards the quorum. */
  counted: voterIndicesSchema,
  /** Votes that arrived before their proposal, or belong to a view not entered yet. */
  early: voterIndicesSchema,
  /** Votes that arrived after the quorum. Their signatures are not verified. */
  late: voterIndicesSchema,
  /** Votes for another digest than the proposal of the same view. */
  conflicting: voterIndicesSchema,
});

/** The votes of one phase that a replica holds for a slot, as the voters' roster indices. */
export type VotesSummary = DeepReadonly<v.InferOutput<typeof votesSummarySchema>>;

const slotSummarySchema = v.strictObject({
  n: integerSchema,
  /** The last view in which the slot was proposed. */
  view: integerSchema,
  /** The digest of the proposal; empty if there is none. */
  digest: shortDigestSchema,
  /** The proposed commands in short; empty for a null request, or if there is no proposal. */
  batch: batchSummarySchema,
  /** Only the digest of the batch is known, not its commands. */
  missing: v.exactOptional(v.literal(true)),
  prePrepared: v.boolean(),
  prepares: votesSummarySchema,
  commits: votesSummarySchema,
  executed: v.boolean(),
  /** Executed, but not committed yet. */
  tentative: v.exactOptional(v.literal(true)),
});

export type SlotSummary = DeepReadonly<v.InferOutput<typeof slotSummarySchema>>;

export const detailSchema = v.strictObject({
  /** The quorum size, for both the prepare phase and the commit phase. */
  quorum: integerSchema,
  /** The newest slots, oldest first. */
  slots: v.pipe(v.array(slotSummarySchema), v.maxLength(logTailMax)),
});

export type PbftDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export function detailOf({ detail }: ReplicaSummary): PbftDetail | null {
  return (detail as PbftDetail | undefined) ?? null;
}

export function summarize(state: Readonly<PbftState>): ReplicaSummary {
  const { self, view, isViewActive, setting, stopReason, executed, stable } = state;
  const primary = primaryOf(view, setting);
  const slots = slotsInOrder(state);
  const accepted = slots.filter((slot) => slot.prePrepare ?? slot.decision);
  const entries = accepted.slice(-logTailMax).map((slot) => entrySummaryOf(slot, view));
  const viewChanges = [...state.viewChanges.values()].filter(({ body }) => body.view === view);
  return {
    role: roleOf(state),
    term: view,
    leader: isViewActive ? primary : null,
    votedFor: null,
    votes: isViewActive ? [] : viewChanges.map(({ signer }) => signer),
    commitIndex: executed,
    lastIndex: Math.max(executed, accepted.at(-1)?.n ?? 0),
    log: [...justDiscardedEntriesOf(state), ...entries].slice(-logTailMax),
    match: primary === self && isViewActive ? matchIndices(state) : {},
    snapshotIndex: stable.n,
    configuration: { voters: setting.voters, votersOld: [], learners: [] },
    assumptionBroken: stopReason,
    executed: { n: executed, history: historyDigestOf(state) },
    detail: {
      quorum: quorumOf(setting),
      slots: slots.slice(-logTailMax).map((slot) => summarizeSlot(slot, state)),
    } satisfies PbftDetail,
  };
}

function roleOf(state: PbftState): ReplicaSummary['role'] {
  if (state.stopReason !== null) return 'stopped';
  if (!state.isViewActive) return 'candidate';
  return primaryOf(state.view, state.setting) === state.self ? 'leader' : 'follower';
}

/** The highest slot known of each other replica. */
function matchIndices({ self, setting, peerProgress }: PbftState): ReplicaSummary['match'] {
  const others = setting.voters.filter((id) => id !== self);
  return Object.fromEntries(others.map((id) => [id, peerProgress.get(id)?.slot ?? 0]));
}

function entrySummaryOf(slot: Slot, view: number): EntrySummary {
  const digest = slot.decision?.digest ?? slot.prePrepare?.body.digest ?? '';
  const isNull = batchOf(slot, digest)?.length === 0;
  return {
    index: slot.n,
    term: slot.prePrepare?.body.view ?? slot.decision?.commits[0]?.body.view ?? view,
    kind: isNull ? 'noop' : 'command',
    batch: batchSummaryOf(slot, digest),
    ...writerOf(batchOf(slot, digest) ?? []),
  };
}

/** A summary of the batch, or its digest if the batch is missing. */
function batchSummaryOf(slot: Slot, digest: string): BatchSummary {
  if (digest === '') return {};
  const batch = batchOf(slot, digest);
  return batch ? summarizeBatch(batch) : { label: `#${shortDigest(digest)}` };
}

function summarizeSlot(slot: Slot, state: PbftState): SlotSummary {
  const { n, prePrepare, preparedCertificate, decision } = slot;
  const digest =
    prePrepare?.body.digest ?? decision?.digest ?? preparedCertificate?.prePrepare.body.digest;
  // The commits of a decision may be of an earlier view.
  const commits = [...(decision?.commits ?? []), ...matchingCommits(slot, state)];
  return {
    n,
    view: prePrepare?.body.view ?? preparedCertificate?.prePrepare.body.view ?? state.view,
    digest: digest === undefined ? '' : shortDigest(digest),
    batch: batchSummaryOf(slot, digest ?? ''),
    ...(digest !== undefined && batchOf(slot, digest) === null && { missing: true }),
    prePrepared: prePrepare !== null,
    prepares: summarizeVotes('PREPARE', matchingPrepares(slot, state), slot, state),
    commits: summarizeVotes('COMMIT', commits, slot, state),
    executed: n <= state.executed,
    ...(state.tentativeSlot?.n === n && { tentative: true }),
  };
}

function summarizeVotes(
  kind: 'PREPARE' | 'COMMIT',
  matching: readonly Signed<Prepare | Commit>[],
  { prePrepare, prepares, commits, lateVotes }: Slot,
  { setting }: PbftState,
): VotesSummary {
  const votes: Record<keyof VotesSummary, number[]> = {
    counted: [],
    early: [],
    late: [],
    conflicting: [],
  };
  const bySigner: ReadonlyMap<ReplicaId, Signed<Prepare | Commit>> = kind === 'PREPARE'
    ? prepares
    : commits;
  const isLate = (body: Prepare | Commit): boolean =>
    body.kind === kind && body.view === prePrepare?.body.view;
  const counted = new Set(matching.map(({ signer }) => signer));
  for (const [index, id] of setting.voters.entries()) {
    const vote = bySigner.get(id)?.body;
    const conflicts =
      vote?.view === prePrepare?.body.view && vote?.digest !== prePrepare?.body.digest;
    if (counted.has(id)) votes.counted.push(index);
    else if (vote && conflicts) votes.conflicting.push(index);
    else if (vote) votes.early.push(index);
    else if (lateVotes.some((lateVote) => lateVote.signer === id && isLate(lateVote.body)))
      votes.late.push(index);
  }
  return votes;
}

export function summarizeMessage(message: PbftMessage): MessageSummary {
  const { type: name } = message;
  const defaults = { name, term: null, shape: 'request', heavy: true } as const;
  switch (message.type) {
    case 'PRE-PREPARE':
    case 'COMPLAINT':
    case 'VIEW-CHANGE':
    case 'NEW-VIEW':
      return { ...defaults, term: message.statement.body.view };
    case 'PREPARE':
    case 'COMMIT':
      return { name, term: message.statement.body.view, shape: 'granted', heavy: true };
    case 'STATUS':
      return { ...defaults, term: message.view, heavy: false };
    case 'FETCH-BATCH':
      return { ...defaults, heavy: false };
    case 'DECIDED':
    case 'BATCH':
      return defaults;
    default:
      return summarizeSlotMessage(message);
  }
}

// How many messages fault-free PBFT sends between distinct replicas in theory, by kind. Clients' messages are counted
// separately, and nothing is sent twice. Measured numbers must equal these exactly.

type CountedEvent =
  /** One slot takes 2n(n - 1) messages, whatever the size of its batch (§4.2). */
  | 'decision'
  /** A checkpoint, every K slots, takes n(n - 1) messages (§4.3). */
  | 'checkpoint'
  /** The primary crashes, and all backups leave its view. Slots that are proposed again are not counted (§4.4). */
  | 'view change';

/** The expected message counts for `n` voters. All are up, except the old primary in a view change. */
export function messagesPer(event: CountedEvent, n: number): MessageCounts<PbftMessage> {
  const others = n - 1;
  switch (event) {
    case 'decision':
      return { 'PRE-PREPARE': others, PREPARE: others * others, COMMIT: n * others };
    case 'checkpoint':
      return { CHECKPOINT: n * others };
    case 'view change':
      return { 'VIEW-CHANGE': others * others, 'NEW-VIEW': others };
  }
}

// Sorts the messages of a running PBFT by purpose. A slot needs one PRE-PREPARE, PREPARE and COMMIT from each sender to
// each receiver. Messages repeated for it, in a later view or after a loss, are counted separately.

/** How many slots the classifier remembers to recognise retransmissions. Older slots get no more messages. */
const slotsRememberedMax = 2 * limits.slotsInWindowMax;

class PbftClassifier implements MessageClassifier<PbftMessage> {
  readonly #deduplicators = new Map<string, Deduplicator>();
  #isAnsweringStatus = false;

  beginStep(cause: CausingMessage<PbftMessage> | null): void {
    this.#isAnsweringStatus = cause?.message.type === 'STATUS';
  }

  classify(to: ReplicaId, message: PbftMessage): string {
    const { type } = message;
    // A pre-prepare that answers a STATUS is a retransmission, even if this sender has not sent it before.
    if (type === 'PRE-PREPARE' && this.#isAnsweringStatus) return 'again';
    switch (type) {
      case 'PRE-PREPARE':
      case 'PREPARE':
      case 'COMMIT': {
        const key = `${type} ${to}`;
        const deduplicator = this.#deduplicators.get(key) ?? new Deduplicator(slotsRememberedMax);
        this.#deduplicators.set(key, deduplicator);
        return deduplicator.addIfNew(message.statement.body.n) ? type : 'again';
      }
      case 'CHECKPOINT':
        return 'checkpoint';
      case 'COMPLAINT':
      case 'VIEW-CHANGE':
      case 'NEW-VIEW':
        return 'view change';
      case 'REQUEST':
        return 'client';
      case 'STATUS':
      case 'DECIDED':
      case 'STABLE':
      case 'BATCH':
      case 'FETCH':
      case 'FETCH-BATCH':
      case 'FETCH-DECIDED':
      case 'AHEAD':
      case 'PROBE':
      case 'STATE':
      case 'DATA':
        return 'help';
    }
  }
}

/** A change takes the complaints, the view change, and a second round for each slot above the stable checkpoint (§4.4). */
class ViewChangeClassifier implements LeaderChangeClassifier<PbftMessage> {
  /** The view in which this replica first sent each type of message for a slot. */
  readonly #firstViews = new Map<string, number>();
  /** The view that this replica's complaint asks for; 0 without a complaint. */
  #complaintView = 0;

  eraSought({ message }: OutgoingMessage<PbftMessage>): number | null {
    switch (message.type) {
      case 'COMPLAINT':
        this.#complaintView = message.statement.body.view;
        return this.#complaintView;
      case 'VIEW-CHANGE':
      case 'NEW-VIEW':
        return message.statement.body.view;
      case 'PRE-PREPARE':
      case 'PREPARE':
      case 'COMMIT': {
        const { n, view } = message.statement.body;
        return view > this.#firstViewOf(`${message.type} ${n}`, view) ? view : null;
      }
      default:
        return null;
    }
  }

  eraServed({ message, cause }: OutgoingMessage<PbftMessage>): number | null {
    const { type } = message;
    if (type === 'STATUS' && message.active && !message.complains) {
      this.#complaintView = 0;
      return message.view;
    }
    const isVote = type === 'PRE-PREPARE' || type === 'PREPARE' || type === 'COMMIT';
    if (!isVote || cause?.message.type === 'STATUS') return null;
    // A replica that complains keeps voting in the old view (P24).
    const { view } = message.statement.body;
    return view >= this.#complaintView ? view : null;
  }

  #firstViewOf(key: string, view: number): number {
    const known = this.#firstViews.get(key);
    if (known !== undefined) return known;
    this.#firstViews.set(key, view);
    if (this.#firstViews.size > 3 * slotsRememberedMax) {
      // A map keeps the order of insertion, so its first key is the oldest.
      const [oldest = ''] = this.#firstViews.keys();
      this.#firstViews.delete(oldest);
    }
    return view;
  }
}

export const counts: MessageCountSpec<PbftMessage> = {
  kinds: [
    { id: 'PRE-PREPARE', title: 'PRE-PREPARE' },
    { id: 'PREPARE', title: 'PREPARE' },
    { id: 'COMMIT', title: 'COMMIT' },
  ],
  overheadKinds: [
    { id: 'again', title: 'votes sent again, or in a later view' },
    { id: 'checkpoint', title: 'checkpoints' },
    { id: 'view change', title: 'view changes' },
    { id: 'help', title: 'help to catch up' },
    { id: 'client', title: 'forwarded for clients' },
  ],
  formulas: [
    {
      title: 'of any batch',
      text: '2n(n − 1)',
      perDecision: (n) => messagesPer('decision', n),
    },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier: () => new PbftClassifier(),
  leaderChange: {
    types: ['COMPLAINT', 'VIEW-CHANGE', 'NEW-VIEW', 'PREPARE', 'COMMIT', 'STATUS', 'REQUEST'],
    createClassifier: () => new ViewChangeClassifier(),
  },
};
