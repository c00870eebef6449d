/** What screens show of HotStuff, and what its messages are counted as. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type {
  MessageCounts,
  CountedKind,
  CountFormula,
  MessageCountSpec,
  MessageClassifier,
  LeaderChangeClassifier,
  LeaderChangeSpec,
  OutgoingMessage,
} from '#protocols/shared/contract/display/counts.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import { Deduplicator } from '#protocols/shared/kit/collections/deduplicator.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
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
} from '#protocols/shared/contract/display/summary.ts';
import { signersOf, type Node } from './certificates.ts';
import type { Certificate, HotStuffMessage, Timeout, Vote } from './messages.ts';
import { isLaterPhase, leaderOf } from './rules.ts';
import { currentLeader, viewEntryBlock, type HotStuffState } from './state.ts';
import { quorumOf } from './setting.ts';

/** The most blocks in a summary: about as many as the picture of the tree can show. */
export const blocksShownMax = 12;
/** The most timeout certificates in a summary. They explain the gaps between the views of its blocks. */
export const tcsShownMax = 4;
/** A summary names the leaders of the current view and of the next three. */
export const leadersShownMax = 4;

/** The phase of a vote. The chained variants have only `generic` votes. */
const phaseSchema = v.picklist(['generic', 'prepare', 'pre-commit', 'commit']);

const blockRefFields = { view: integerSchema, block: shortDigestSchema };
const blockRefSchema = v.strictObject(blockRefFields);
/** Identifies a block by its view and its short digest. */
export type BlockRef = DeepReadonly<v.InferOutput<typeof blockRefSchema>>;

const votesSummarySchema = v.strictObject({
  phase: phaseSchema,
  ...blockRefFields,
  signers: voterIndicesSchema,
});
/** A set of matching votes: a certificate, or the votes collected for one so far. */
export type VotesSummary = DeepReadonly<v.InferOutput<typeof votesSummarySchema>>;

const blockSummarySchema = v.strictObject({
  digest: shortDigestSchema,
  /** The digest of the parent block. */
  parent: shortDigestSchema,
  parentView: integerSchema,
  view: integerSchema,
  /** The block's distance from the genesis block. */
  height: integerSchema,
  /** The proposer's index in the roster. */
  proposer: integerSchema,
  /** The block's commands, in short. */
  batch: batchSummarySchema,
  /** The block's certificate of the latest phase that this replica holds; `null` if it holds none. */
  certificate: v.nullable(v.strictObject({ phase: phaseSchema, signers: voterIndicesSchema })),
  /** Whether this replica has committed and executed the block. */
  committed: v.boolean(),
  /** Set if the block came with its signed proposal, and was not fetched. */
  heard: v.exactOptional(v.literal(true)),
});

export type BlockSummary = DeepReadonly<v.InferOutput<typeof blockSummarySchema>>;

const timeoutsSummarySchema = v.strictObject({
  view: integerSchema,
  signers: voterIndicesSchema,
  /** The view of the highest certificate that these timeouts name. */
  highView: integerSchema,
});

/** Timeouts of one view. */
export type TimeoutsSummary = DeepReadonly<v.InferOutput<typeof timeoutsSummarySchema>>;

export const detailSchema = v.strictObject({
  /** The number of votes in a QC, and of timeouts in a TC. */
  quorum: integerSchema,
  /** The replica's current view. */
  view: integerSchema,
  /** The roster indices of the leaders of this view and the next ones, as far as they are known. */
  leaders: v.pipe(v.array(integerSchema), v.maxLength(leadersShownMax)),
  /** The most recently received blocks, oldest first. */
  blocks: v.pipe(v.array(blockSummarySchema), v.maxLength(blocksShownMax)),
  highQC: votesSummarySchema,
  lock: blockRefSchema,
  /** The last block that the replica has committed. */
  committed: blockRefSchema,
  /** The replica's last vote; `null` if it has not voted yet. */
  vote: v.nullable(v.strictObject({ phase: phaseSchema, ...blockRefFields })),
  /** The newest votes that the replica has collected and that form no certificate yet; `null` if there are none. */
  collected: v.nullable(votesSummarySchema),
  /** The timeouts of the highest view for which the replica holds any. That view may be over. */
  timeouts: v.nullable(timeoutsSummarySchema),
  /** The last timeout certificates that moved the replica to a new view, oldest first. */
  tcs: v.pipe(v.array(timeoutsSummarySchema), v.maxLength(tcsShownMax)),
  /** Whether the chain is idle: nothing waits to be committed, and no view timer runs. */
  resting: v.boolean(),
});

/** One replica's block tree, summarized for screens. */
export type TreeSummary = DeepReadonly<v.InferOutput<typeof detailSchema>>;

/** The block tree in a HotStuff replica's summary. */
export function treeOf({ detail }: ReplicaSummary): TreeSummary | null {
  return (detail as TreeSummary | undefined) ?? null;
}

/**
 * Summarizes a replica for screens. Its log is the branch of `highQC` up to the last block with commands, indexed by
 * height.
 */
export function summarize(state: Readonly<HotStuffState>): ReplicaSummary {
  const { setting, stopped, lastCommitted, timeouts, self } = state;
  const { view, leader } = shownViewAndLeader(state);
  const tip = state.highQCBlock ?? lastCommitted;
  const hasTimedOut = view === state.view && state.lastTimeout?.view === view;
  let role: ReplicaSummary['role'] = leader === self ? 'leader' : 'follower';
  if (hasTimedOut) role = 'candidate';
  if (stopped !== null) role = 'stopped';
  return {
    role,
    term: view,
    leader: hasTimedOut ? null : leader,
    votedFor: null,
    votes: [...timeouts.values()].flatMap(({ body, signer }) =>
      hasTimedOut && body.view === view ? [signer] : [],
    ),
    commitIndex: lastCommitted.commandHeight,
    lastIndex: Math.max(lastCommitted.commandHeight, tip.commandHeight),
    log: entriesUpTo(tip),
    match: {},
    snapshotIndex: state.stableCheckpoint?.height ?? 0,
    configuration: { voters: setting.voters, votersOld: [], learners: [] },
    assumptionBroken: stopped,
    executed: { n: lastCommitted.height, history: lastCommitted.digest },
    detail: summarizeTree(state),
  };
}

/** The view and the leader to show. While the chain is idle, this is the last proposer, although its view has ended. */
function shownViewAndLeader(state: Readonly<HotStuffState>): {
  view: number;
  leader: ReplicaId | null;
} {
  const { view, viewTimerFor, firstProposal } = state;
  const entryBlock = viewEntryBlock(state);
  if (entryBlock?.block && !firstProposal && viewTimerFor === null) {
    return { view: view - 1, leader: entryBlock.block.proposer };
  }
  return { view, leader: currentLeader(state) };
}

/** The newest blocks up to `tip` as log entries, without the trailing empty blocks. */
function entriesUpTo(tip: Node): EntrySummary[] {
  const entries: EntrySummary[] = [];
  for (let node: Node | null = tip; node?.block; node = node.parent) {
    if (entries.length >= logTailMax) break;
    const { height, view, block } = node;
    if (height > tip.commandHeight) continue;
    const kind = block.batch.length === 0 ? 'noop' : 'command';
    entries.push({
      index: height,
      term: view,
      kind,
      batch: summarizeBatch(block.batch),
      ...writerOf(block.batch),
    });
  }
  return entries.reverse();
}

export function summarizeMessage(message: HotStuffMessage): MessageSummary {
  const { type: name } = message;
  const defaults = { name, term: null, shape: 'request', heavy: true } as const;
  switch (message.type) {
    case 'PROPOSAL':
      return { ...defaults, term: message.block.view, heavy: message.block.batch.length > 0 };
    case 'PRE-COMMIT':
    case 'COMMIT':
    case 'DECIDE':
      return { ...defaults, term: message.certificate.view };
    case 'NEW-VIEW':
      return { ...defaults, term: message.view, heavy: false };
    case 'VOTE':
      return { name, term: message.statement.body.view, shape: 'granted', heavy: true };
    case 'TIMEOUT':
      return { ...defaults, term: message.statement.body.view };
    case 'HEARD':
      return { ...defaults, term: message.statement.body.view };
    case 'SYNC':
      return { ...defaults, term: message.sync.highQC.view, heavy: false };
    case 'FETCH':
    case 'PROBE':
    case 'FETCH-STATE':
    case 'STABLE':
      return { ...defaults, heavy: false };
    case 'REQUEST':
    case 'BLOCKS':
    case 'STATE':
    case 'DATA':
      return defaults;
  }
}

// The block tree for screens. Its size, and the time to build it, do not depend on the length of the chain.

type ReplicaState = Readonly<HotStuffState>;

function summarizeTree(state: ReplicaState): TreeSummary {
  const { setting, view, highQC, lock, lastCommitted, lastVote, newestTCs, viewTimerFor } = state;
  return {
    quorum: quorumOf(setting),
    view,
    leaders: upcomingLeaders(state),
    blocks: summarizeBlocks(state),
    highQC: summarizeVotes(highQC, signersOf(highQC, setting), state),
    lock: blockRefOf(lock),
    committed: blockRefOf({ view: lastCommitted.view, block: lastCommitted.digest }),
    vote: lastVote && { ...blockRefOf(lastVote), phase: lastVote.phase },
    collected: pendingVotes(state),
    timeouts: latestTimeouts(state),
    tcs: newestTCs.map((tc) => summarizeTimeouts(tc, state)),
    resting: viewTimerFor === null,
  };
}

const blockRefOf = ({ view, block }: BlockRef): BlockRef => {
  return { view, block: shortDigest(block) };
};

/** The roster indices of these signers, ascending and without duplicates. */
function voterIndicesOf(signers: readonly ReplicaId[], { setting }: ReplicaState): number[] {
  return setting.voters.flatMap((id, index) => (signers.includes(id) ? [index] : []));
}

function summarizeVotes(
  { phase, view, block }: Pick<Vote, 'phase' | 'view' | 'block'>,
  signers: readonly ReplicaId[],
  state: ReplicaState,
): VotesSummary {
  return { phase, ...blockRefOf({ view, block }), signers: voterIndicesOf(signers, state) };
}

/** The leaders from this view on, if all their views succeed. With reputation, the next one follows from this view's block. */
function upcomingLeaders(state: ReplicaState): number[] {
  const { view, setting, firstProposal, nodes } = state;
  const indexOf = (id: ReplicaId): number => setting.voters.indexOf(id);
  const leader = currentLeader(state);
  if (leader === null) return [];
  const proposed = firstProposal && nodes.get(firstProposal.digest);
  const parent = proposed ?? state.highQCBlock ?? state.newestBlocks.at(-1) ?? null;
  const knownAhead =
    setting.rotation.type === 'round-robin' ? leadersShownMax - 1 : proposed ? 1 : 0;
  const next = Array.from({ length: knownAhead }, (_, i) =>
    leaderOf(view + 1 + i, parent, setting),
  );
  return [leader, ...next].map(indexOf);
}

// ── Blocks ──────────────────────────────────────────────────────────────────────────────────────────────────────────

function summarizeBlocks(state: ReplicaState): BlockSummary[] {
  const { lastCommitted, newestBlocks, highQC, decided } = state;
  const certificates = new Map<string, Certificate>();
  for (const { block } of newestBlocks)
    if (block) certificates.set(block.justify.block, block.justify);
  for (const qc of [highQC, decided]) if (qc) certificates.set(qc.block, qc);
  // Collects the newest committed blocks. The summary leaves out all that lies below them.
  const committedNodes = new Set<Node>();
  let lowest: Node = lastCommitted;
  for (
    let node: Node | null = lastCommitted;
    node && committedNodes.size < 2 * blocksShownMax;
    node = node.parent
  ) {
    committedNodes.add(node);
    lowest = node;
  }
  return newestBlocks
    .filter(({ height }) => height >= lowest.height)
    .map((node) =>
      summarizeBlock(node, committedNodes.has(node), certificates.get(node.digest), state),
    );
}

function summarizeBlock(
  { block, digest, view, height, isFromProposal: heard }: Node,
  committed: boolean,
  certificate: Certificate | undefined,
  state: ReplicaState,
): BlockSummary {
  const signers = certificate ? signersOf(certificate, state.setting) : [];
  return {
    digest: shortDigest(digest),
    parent: shortDigest(block?.justify.block ?? ''),
    parentView: block?.justify.view ?? 0,
    view,
    height,
    proposer: block ? state.setting.voters.indexOf(block.proposer) : 0,
    batch: summarizeBatch(block?.batch ?? []),
    certificate: certificate
      ? { phase: certificate.phase, signers: voterIndicesOf(signers, state) }
      : null,
    committed,
    ...(heard && { heard }),
  };
}

// ── Votes and timeouts ──────────────────────────────────────────────────────────────────────────────────────────────

function pendingVotes(state: ReplicaState): VotesSummary | null {
  let highest: Signed<Vote> | null = null;
  for (const vote of state.votes.values()) {
    if (isCertified(vote.body, state)) continue;
    if (!highest || isLaterVote(vote.body, highest.body)) highest = vote;
  }
  if (!highest) return null;
  const { phase, view, block } = highest.body;
  const matching = [...state.votes.values()].filter(
    ({ body }) => body.phase === phase && body.view === view && body.block === block,
  );
  const signers = matching.map(({ signer }) => signer);
  return summarizeVotes(highest.body, signers, state);
}

/** Whether the replica knows a certificate of the vote's phase, for the vote's view or a later one. */
function isCertified({ phase, view }: Vote, { highQC, lock, decided }: ReplicaState): boolean {
  if (phase === 'commit') return decided !== null && decided.view >= view;
  return (phase === 'pre-commit' ? lock : highQC).view >= view;
}

const isLaterVote = (a: Vote, b: Vote): boolean =>
  a.view > b.view || (a.view === b.view && isLaterPhase(a.phase, b.phase));

function latestTimeouts(state: ReplicaState): TimeoutsSummary | null {
  const timeouts = [...state.timeouts.values()];
  const view = Math.max(0, ...timeouts.map(({ body }) => body.view));
  if (view === 0) return null;
  const latest = timeouts.filter(({ body }) => body.view === view);
  return summarizeTimeouts(latest, state);
}

function summarizeTimeouts(
  timeouts: readonly Signed<Timeout>[],
  state: ReplicaState,
): TimeoutsSummary {
  const signers = timeouts.map(({ signer }) => signer);
  return {
    view: timeouts[0]?.body.view ?? 0,
    signers: voterIndicesOf(signers, state),
    highView: Math.max(0, ...timeouts.map(({ body }) => body.highView)),
  };
}

// The theoretical message counts of fault-free HotStuff, by kind, between distinct replicas. They exclude client
// requests, their forwarding, and retransmissions. Measured counts must equal them exactly.

/** The occasions for which messages are counted. */
type CountedEvent =
  /** One block takes 2(n - 1) messages, whatever its batch. The next leader counts its own vote without a message. */
  | 'block'
  /** One view of basic HotStuff takes 8(n - 1) messages, including the NEW-VIEWs to the next leader. */
  | 'decision'
  /** All replicas give up on one view. */
  | 'timeout';

/** The expected message counts for `n` voters that are all up. */
export function messagesPer(event: CountedEvent, n: number): MessageCounts<HotStuffMessage> {
  const others = n - 1;
  switch (event) {
    case 'block':
      return { PROPOSAL: others, VOTE: others };
    case 'decision':
      return {
        PROPOSAL: others,
        'PRE-COMMIT': others,
        COMMIT: others,
        DECIDE: others,
        VOTE: 3 * others,
        'NEW-VIEW': others,
      };
    case 'timeout':
      return { TIMEOUT: n * others };
  }
}

// Sorts the messages of a running HotStuff by their purpose. A block costs one proposal to each replica, and one vote
// by each replica and phase. Repeated messages and views that fail are counted apart.

/** How many views the classifier remembers to recognise retransmissions. Older views get no more messages. */
const viewsRememberedMax = 256;

class HotStuffClassifier implements MessageClassifier<HotStuffMessage> {
  readonly #deduplicators = new Map<string, Deduplicator>();

  beginStep(): void {
    // HotStuff's messages can be classified without knowing what caused them.
  }

  classify(to: ReplicaId, message: HotStuffMessage): string {
    const { type } = message;
    switch (type) {
      case 'PROPOSAL':
        return this.#classify(type, message.block.view, `${type} ${to}`);
      case 'VOTE': {
        const { view, phase } = message.statement.body;
        return this.#classify(type, view, `${type} ${phase} ${to}`);
      }
      case 'PRE-COMMIT':
      case 'COMMIT':
      case 'DECIDE':
        return this.#classify(type, message.certificate.view, `${type} ${to}`);
      case 'NEW-VIEW':
        return this.#classify(type, message.view, `${type} ${to}`);
      case 'TIMEOUT':
        return 'timeout';
      case 'REQUEST':
        return 'client';
      case 'SYNC':
      case 'HEARD':
      case 'FETCH':
      case 'PROBE':
      case 'BLOCKS':
      case 'STABLE':
      case 'FETCH-STATE':
      case 'STATE':
      case 'DATA':
        return 'help';
    }
  }

  #classify(kind: string, view: number, stream: string): string {
    const deduplicator = this.#deduplicators.get(stream) ?? new Deduplicator(viewsRememberedMax);
    this.#deduplicators.set(stream, deduplicator);
    return deduplicator.addIfNew(view) ? kind : 'again';
  }
}

/** How many proposals a replica's classifier keeps until the replica votes. */
const proposalsRememberedMax = 16;

/** What the count of a change needs to know of a proposal. */
interface SeenProposal {
  readonly height: number;
  readonly isEmpty: boolean;
  readonly hasTC: boolean;
}

/**
 * A change takes the timeouts, what spreads their certificate, and the blocks that a chain without the failed view would
 * not have needed. It ends with a block that has a TC, so the rotation of leaders by QCs is no change.
 */
class ViewChangeClassifier implements LeaderChangeClassifier<HotStuffMessage> {
  readonly #emptyBlocksPerWrite: number;
  readonly #proposals = new Map<number, SeenProposal>();
  /** The last block that this replica proposed or voted for. */
  #last = { view: 0, height: 0, isExtra: false };
  /** The height of the last such block with commands. */
  #commandHeight = 0;
  /** The view of the last block with a TC. */
  #era = 0;
  /** Whether no new commands were proposed since that TC. */
  #isRepairingChain = false;

  /** @param emptyBlocksPerWrite how many blocks follow the last command if no view fails. */
  constructor(emptyBlocksPerWrite: number) {
    this.#emptyBlocksPerWrite = emptyBlocksPerWrite;
  }

  remember(message: HotStuffMessage): void {
    if (message.type !== 'PROPOSAL') return;
    const { view, height, batch } = message.block;
    if (view <= this.#last.view) return;
    this.#proposals.set(view, { height, isEmpty: batch.length === 0, hasTC: message.tc !== null });
    if (this.#proposals.size > proposalsRememberedMax)
      this.#proposals.delete(Math.max(...this.#proposals.keys()));
  }

  eraSought({ message, cause }: OutgoingMessage<HotStuffMessage>): number | null {
    if (message.type === 'TIMEOUT') return message.statement.body.view + 1;
    if (message.type === 'SYNC' || message.type === 'NEW-VIEW') {
      if (cause?.message.type === 'TIMEOUT') return cause.message.statement.body.view + 1;
      const timedOut = isPoll(message) ? undefined : message.sync.highTC?.[0]?.body.view;
      return timedOut === undefined ? null : timedOut + 1;
    }
    this.remember(message);
    const view = viewOfBlockIn(message);
    if (view === null) return null;
    this.#advanceTo(view);
    return view === this.#last.view && this.#last.isExtra ? this.#era : null;
  }

  eraServed({ message, kind }: OutgoingMessage<HotStuffMessage>): number | null {
    const isAtWork = message.type === 'PROPOSAL' || message.type === 'VOTE';
    return (isAtWork && kind !== 'again') || isPoll(message) ? this.#era : null;
  }

  /** Takes the proposals up to `view`. Only the replica's own vote moves it on, since a liar can send any proposal. */
  #advanceTo(view: number): void {
    for (const [seen, proposal] of [...this.#proposals].sort(([a], [b]) => a - b)) {
      if (seen > view) return;
      this.#proposals.delete(seen);
      const { height, isEmpty, hasTC } = proposal;
      if (hasTC) this.#era = seen;
      const isRepeated = height <= this.#last.height;
      this.#isRepairingChain = (hasTC || this.#isRepairingChain) && (isEmpty || isRepeated);
      if (!isEmpty) this.#commandHeight = height;
      const isSurplus = height > this.#commandHeight + this.#emptyBlocksPerWrite;
      this.#last = {
        view: seen,
        height,
        isExtra: this.#isRepairingChain && (isRepeated || isSurplus),
      };
    }
  }
}

/** Only a resting chain polls the replicas that lag (C23). */
const isPoll = (message: HotStuffMessage): boolean => message.type === 'SYNC' && message.asks;

/** The view of the block that `message` proposes, votes for or certifies. */
function viewOfBlockIn(message: HotStuffMessage): number | null {
  if (message.type === 'PROPOSAL') return message.block.view;
  if (message.type === 'VOTE') return message.statement.body.view;
  return 'certificate' in message ? message.certificate.view : null;
}

const leaderChangeOf = (emptyBlocksPerWrite: number): LeaderChangeSpec<HotStuffMessage> => ({
  types: ['TIMEOUT', 'SYNC', 'NEW-VIEW', 'REQUEST', 'PROPOSAL', 'VOTE'],
  caveat:
    'The counts are of messages, not bytes. HotStuff’s messages carry certificates, so without aggregate signatures its bytes stay quadratic.',
  createClassifier: () => new ViewChangeClassifier(emptyBlocksPerWrite),
});

const overheadKinds: readonly CountedKind[] = [
  { id: 'again', title: 'blocks, votes and certificates sent again' },
  { id: 'timeout', title: 'timeouts, with the last vote' },
  { id: 'help', title: 'help to catch up' },
  { id: 'client', title: 'forwarded for clients' },
];

const countedKindsOf = (...ids: readonly HotStuffMessage['type'][]): CountedKind[] =>
  ids.map((id) => ({ id, title: id }));

const countFormula = (text: string, event: CountedEvent): CountFormula => ({
  title: 'of any batch',
  text,
  perDecision: (n) => messagesPer(event, n),
});

/** Counts decisions by height, so the messages of failed views add to the cost of the blocks in the chain. */
const highestBlockHeight: MessageCountSpec<HotStuffMessage>['decisionCount'] = (summary) =>
  Math.max(0, ...(treeOf(summary)?.blocks ?? []).map(({ height }) => height));

/** The message counts of chained HotStuff: one round of votes for each block. */
export const chainedMessageCounts: MessageCountSpec<HotStuffMessage> = {
  kinds: countedKindsOf('PROPOSAL', 'VOTE'),
  overheadKinds,
  formulas: [countFormula('2(n − 1)', 'block')],
  decisionCount: highestBlockHeight,
  createClassifier: () => new HotStuffClassifier(),
  leaderChange: leaderChangeOf(3),
};

/** Jolteon commits one block earlier. */
export const jolteonMessageCounts: MessageCountSpec<HotStuffMessage> = {
  ...chainedMessageCounts,
  leaderChange: leaderChangeOf(2),
};

/** The message counts of basic HotStuff: three rounds of votes, each followed by its certificate. */
export const basicMessageCounts: MessageCountSpec<HotStuffMessage> = {
  kinds: countedKindsOf('PROPOSAL', 'VOTE', 'PRE-COMMIT', 'COMMIT', 'DECIDE', 'NEW-VIEW'),
  overheadKinds,
  formulas: [countFormula('8(n − 1)', 'decision')],
  decisionCount: highestBlockHeight,
  createClassifier: () => new HotStuffClassifier(),
  leaderChange: leaderChangeOf(0),
};
