/** The state of one HotStuff replica: its blocks, its votes, and the requests that wait. */
import { type GrownTimers, noGrownTimers } from '#protocols/shared/kit/grown-timers.ts';
import { type AnswerCounts, rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Downloads } from '#protocols/shared/kit/downloads.ts';
import {
  peerAfter,
  initialRotation,
  type PeerRotation,
  fetchTimer,
} from '#protocols/shared/kit/peer-rotation.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { type Node, genesisNode, signersOf, genesisCertificate } from './certificates.ts';
import type { Snapshot, Setting } from './setting.ts';
import type { HotStuffNote } from './events.ts';
import type { Suspicion, ViewWait } from './linear-view-change.ts';
import type {
  Block,
  Certificate,
  Checkpoint,
  HotStuffMessage,
  Proposal,
  SyncInfo,
  Timeout,
  TimeoutCertificate,
  Vote,
} from './messages.ts';
import { endsView, leaderOf, type LockedBlock, type Rules } from './rules.ts';
import { probeTimer } from '#protocols/shared/kit/probes.ts';

/** A proposal of the current view whose parent is not here yet (C12). */
interface SuspendedProposal {
  readonly statement: Signed<Proposal>;
  readonly block: Block;
  readonly tc: TimeoutCertificate | null;
  readonly decided: Certificate | null;
  /** Whether it was relayed to expose an equivocating leader. */
  isRelayed: boolean;
}

/** A checkpoint with its proof: the certificate is for `block`, which names the checkpoint. */
export interface StableCheckpoint extends Checkpoint {
  readonly block: Block;
  readonly certificate: Certificate;
  readonly snapshot: Snapshot;
}

/** A checkpoint that another replica offers, with its proof (C15). */
export type OfferedCheckpoint = Omit<StableCheckpoint, 'snapshot'>;

export interface BlockFetch {
  /** The digest of the requested block, which is certified but missing here. */
  blockDigest: string;
  /** The blocks above this height are requested. */
  aboveHeight: number;
  /** Fetch attempts that have brought nothing, since the last new block or state. */
  failureCount: number;
  /** The height of the last new block received since the current request; `null` if there is none. */
  reachedHeight: number | null;
  /**
   * Whether this fetch still accepts a snapshot instead of blocks. It takes only one, or it might never finish under
   * load.
   */
  acceptsSnapshot: boolean;
  /** The progress of the state transfer when the current peer was first asked. */
  chunksAtTurnStart: number;
  /** Each peer's last offered checkpoint, until its list of chunk digests arrives. */
  readonly offers: Map<ReplicaId, OfferedCheckpoint>;
  /** The state transfers in progress. Peers send a state if they have pruned the requested blocks (C15). */
  readonly downloads: Downloads<OfferedCheckpoint>;
  /** By digest: the newest blocks that were proposed during this fetch, and lacked their parent. */
  readonly proposedBlocks: Map<string, Block>;
  /** How often the requested block has arrived during this fetch, which goes on only if a newer one is missing by then. */
  outrunCount: number;
}

export interface HotStuffState {
  readonly self: ReplicaId;
  readonly setting: Setting;
  /** Why this replica stopped signing after it saw the fault model violated; `null` while it runs. */
  stopped: string | null;

  /** The current view: one above the highest view that is proven to have ended. It never decreases. */
  view: number;
  /** Durable with the vote (C3). The highest certificate known (C4). */
  highQC: Certificate;
  /** The block that `highQC` certifies; `null` while that block is missing. */
  highQCBlock: Node | null;
  /** Durable. The highest commit certificate. Only basic HotStuff has these. */
  decided: Certificate | null;
  /** Durable. The timeout certificate of the previous view; `null` if a QC ended that view or a later one. */
  highTC: TimeoutCertificate | null;
  /** Durable. The replica votes for no further block in this view or an earlier one (C3, C9). */
  lastVotedView: number;
  /** Durable. The replica's last vote, stored in full so that it can be resent unchanged (C11). */
  lastVote: Vote | null;
  /** Durable, in one write with the vote. The block that this replica is locked on (C5). */
  lock: LockedBlock;
  /** Durable. The last timeout that this replica signed. */
  lastTimeout: Timeout | null;
  /** Durable. The view of this replica's last proposal; 0 if it has made none. */
  proposedView: number;

  /** The block tree, by digest. It holds a block only together with all its ancestors down to `root`. */
  readonly nodes: Map<string, Node>;
  /** The last {@link blocksShownMax} blocks, in the order of their arrival, for screens. */
  readonly newestBlocks: Node[];
  /** The last {@link tcsShownMax} timeout certificates that moved this replica to a new view, for screens. */
  readonly newestTCs: TimeoutCertificate[];
  /** The root of the block tree: the lowest block that is not pruned. It is always committed. */
  root: Node;
  /** The last committed block. */
  lastCommitted: Node;
  /** Durable. The highest checkpoint that a certified block named and this replica has; `null` before the first. */
  stableCheckpoint: StableCheckpoint | null;
  /**
   * The checkpoint that was offered to peers; `null` if none asked recently. It and the blocks above it are kept
   * while later ones become stable. It is at most {@link limits.blocksPerCheckpoint} below `stableCheckpoint`.
   */
  offeredCheckpoint: StableCheckpoint | null;
  /** This replica's snapshots above `stableCheckpoint`, by ascending height. */
  readonly snapshots: Map<number, Snapshot>;
  /** Digests of the last own checkpoints, ascending: the blocks of others are checked against them. */
  readonly checkpointDigests: Map<number, string>;
  /** Commands executed so far. */
  executedCount: number;
  /** The first proposal received in `view`, and whether it was relayed to expose an equivocating leader. */
  firstProposal: {
    readonly view: number;
    readonly digest: string;
    readonly statement: Signed<Proposal>;
    isRelayed: boolean;
  } | null;
  /** At most one proposal, of `view`, that waits for its parent (C12). */
  suspendedProposal: SuspendedProposal | null;

  /** In basic HotStuff: the last view whose leader got a NEW-VIEW from this replica. */
  newViewSentFor: number;
  /** In basic HotStuff: the last view that each voter said it has entered. */
  readonly newViews: Map<ReplicaId, number>;
  /** One vote of each voter, chosen by `replacesVote`. Keeping only one bounds the memory (K11). */
  readonly votes: Map<ReplicaId, Signed<Vote>>;
  /** The vote whose shares the host is combining; `null` if there is none. */
  voteBeingAggregated: Vote | null;
  /** Voters that signed a false share. Their votes do not count here until this replica gives up a view. */
  readonly badShareSigners: Set<ReplicaId>;
  /** One timeout of each voter, chosen by `replacesTimeout` (K11). */
  readonly timeouts: Map<ReplicaId, Signed<Timeout>>;

  /** Requests known and not executed. Those of abandoned branches are among them (C18). */
  readonly requests: RequestPool;
  /** The highest view that each voter has reported, including this replica. */
  readonly peerViews: Map<ReplicaId, number>;
  /** Whether the timer for polling lagging replicas is running. */
  isLaggardTimerSet: boolean;
  /** What the view timer waits for. */
  viewWait: ViewWait;
  /** The last vote when the view timer began. */
  viewTimerVote: Vote | null;
  /** The view for which the view timer is running; `null` if it is stopped. */
  viewTimerFor: number | null;
  /** Linear pacemaker: the timeout that has gone only to its collector so far (C31). */
  collection: { readonly view: number; readonly collector: ReplicaId } | null;
  /** Linear pacemaker: the replicas that have seemed to be down since this replica's last vote (C32). */
  readonly suspects: Map<ReplicaId, Suspicion>;
  /** Linear pacemaker: below this view, the replica uses Diem's instead (C33). */
  patientUntilView: number;
  /** Views that ended in timeouts since the last commit (C25). */
  failedViewCount: number;
  /** Decides when it is this replica's turn to resend a large message (`takeTurn`, K27). */
  readonly resendCounts: Map<string, number>;
  /** The block fetch in progress; `null` unless a certified block is missing (C13). */
  blockFetch: BlockFetch | null;
  /** The replica that is asked for missing blocks, or was asked last (K23). */
  fetchPeer: ReplicaId;
  readonly peerRotation: PeerRotation;
  readonly grownTimers: GrownTimers;
  /** Recent responses to each peer, for the rate limit (K11). */
  readonly answered: AnswerCounts;
}

export type HotStuffEffect = Effect<HotStuffMessage, HotStuffNote>;

/** The context that every handler of a HotStuff replica receives. */
export interface HotStuff {
  readonly state: HotStuffState;
  readonly context: ReplicaContext;
  readonly rules: Rules;
  /** The effects of the event that is being handled, in order. */
  effects: HotStuffEffect[];
}

export function initialState({ self }: ReplicaContext, setting: Setting): HotStuffState {
  const genesis = { ...genesisNode };
  return {
    self,
    setting,
    stopped: null,
    view: 1,
    highQC: genesisCertificate,
    highQCBlock: genesis,
    decided: null,
    highTC: null,
    lastVotedView: 0,
    lastVote: null,
    lock: { view: 0, block: genesis.digest },
    lastTimeout: null,
    proposedView: 0,
    nodes: new Map([[genesis.digest, genesis]]),
    newestBlocks: [],
    newestTCs: [],
    root: genesis,
    lastCommitted: genesis,
    stableCheckpoint: null,
    offeredCheckpoint: null,
    snapshots: new Map(),
    checkpointDigests: new Map(),
    executedCount: 0,
    firstProposal: null,
    suspendedProposal: null,
    newViewSentFor: 1,
    newViews: new Map(),
    votes: new Map(),
    voteBeingAggregated: null,
    badShareSigners: new Set(),
    timeouts: new Map(),
    requests: new RequestPool(),
    peerViews: new Map(),
    isLaggardTimerSet: false,
    viewWait: 'leader',
    viewTimerVote: null,
    viewTimerFor: null,
    collection: null,
    suspects: new Map(),
    patientUntilView: 0,
    failedViewCount: 0,
    resendCounts: new Map(),
    blockFetch: null,
    fetchPeer: self,
    peerRotation: initialRotation(),
    grownTimers: noGrownTimers(),
    answered: new Map(),
  };
}

export function otherVoters({ self, setting }: Readonly<HotStuffState>): ReplicaId[] {
  return setting.voters.filter((id) => id !== self);
}

/** Looks up the block of `highQC`. Must be called whenever that certificate changes or blocks are pruned. */
export function updateHead(state: HotStuffState): void {
  state.highQCBlock = state.nodes.get(state.highQC.block) ?? null;
}

/** The certificate whose missing block is needed next; `null` if none is missing. */
export function missingBlockQC(state: Readonly<HotStuffState>): Certificate | null {
  const { nodes, highQC, highQCBlock, decided } = state;
  if (decided && !nodes.has(decided.block)) return decided;
  return highQCBlock ? null : highQC;
}

/** The other replicas that voted for the missing block: the honest ones have it. */
function blockHolders(state: Readonly<HotStuffState>): ReplicaId[] {
  const missing = missingBlockQC(state);
  return missing ? signersOf(missing, state.setting).filter((id) => id !== state.self) : [];
}

/** The next peer, in round-robin order, that holds the missing block. */
export function nextFetchPeer(state: Readonly<HotStuffState>): ReplicaId {
  return peerAfter(state.fetchPeer, state.setting.voters, blockHolders(state));
}

/** The current peer if it holds the missing block, otherwise the next one that does. */
export function pickFetchPeer(state: Readonly<HotStuffState>): ReplicaId {
  return blockHolders(state).includes(state.fetchPeer) ? state.fetchPeer : nextFetchPeer(state);
}

/** The highest certificate that ended a view, `null` if there is none yet. */
function viewEndingQC({ highQC, decided }: Pick<SyncInfo, 'highQC' | 'decided'>) {
  return decided ?? (endsView(highQC) ? highQC : null);
}

/** The block whose QC began the current view; `null` if a TC began it, or if that block is missing. */
export function viewEntryBlock(state: Readonly<HotStuffState>): Node | null {
  const endingQC = viewEndingQC(state);
  if (endingQC?.view !== state.view - 1) return null;
  return endingQC === state.highQC ? state.highQCBlock : (state.nodes.get(endingQC.block) ?? null);
}

/**
 * The leader of the current view. While the block that decides it is missing, this is `null` with reputation (C28).
 * The round robin then goes by the newest block, since those that it skips seldom change (C35).
 */
export function currentLeader(state: Readonly<HotStuffState>): ReplicaId | null {
  const { view, setting } = state;
  if (missingBlockQC(state)) {
    if (setting.rotation.type === 'reputation') return null;
    return leaderOf(view, state.newestBlocks.at(-1) ?? null, setting);
  }
  const head = viewEntryBlock(state) ?? state.highQCBlock;
  // In basic HotStuff, a block is certified before its view ends.
  return head?.block?.view === view ? head.block.proposer : leaderOf(view, head, setting);
}

/** The highest view that these certificates prove to have ended. */
export function lastEndedView(sync: SyncInfo): number {
  return Math.max(viewEndingQC(sync)?.view ?? 0, sync.highTC?.[0]?.body.view ?? 0);
}

/** The certificates that bring another replica to this one's view (C23). */
export function syncInfoOf({ highQC, decided, highTC }: Readonly<HotStuffState>): SyncInfo {
  return { highQC, decided, highTC };
}

export function send(hotStuff: HotStuff, to: readonly ReplicaId[], message: HotStuffMessage): void {
  hotStuff.effects.push({ type: 'send', to, message });
}

export function note(hotStuff: HotStuff, content: HotStuffNote): void {
  hotStuff.effects.push({ type: 'note', note: content });
}

export const timers = {
  /** Runs while something is to be committed. When it expires, the view is given up (C21). */
  view: 'view',
  /** Runs while a block is missing. When it expires, the next replica is asked (C13, K23). */
  fetch: fetchTimer,
  /** When it expires, the replica checks whether the response to its fetch was lost (K24). */
  probe: probeTimer,
  /** Runs while the chain is idle. When it expires, the replica polls peers that may have missed commits. */
  laggards: 'laggards',
  /** Ends the period of the rate limit on responses to peers (K11). */
  answers: rateLimitTimer,
} as const;
