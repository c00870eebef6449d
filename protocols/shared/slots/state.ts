/** The layer's part of a replica's state, and what the layer needs from a protocol. */
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import { type GrownTimers, noGrownTimers } from '#protocols/shared/kit/grown-timers.ts';
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Write } from '#protocols/shared/contract/replica.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import type { AnswerCounts } from '#protocols/shared/kit/answers.ts';
import type { ChunkedState } from '#protocols/shared/kit/certified-state.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import type { Downloads } from '#protocols/shared/kit/downloads.ts';
import {
  peerAfter,
  initialRotation,
  type PeerRotation,
} from '#protocols/shared/kit/peer-rotation.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { stopSigningWrite } from './durable.ts';
import type { SlotNote } from './events.ts';
import type { Checkpoint, SlotMessage } from './messages.ts';
import type { SlotRules } from './rules.ts';
import type { SlotSetting } from './setting.ts';

/** The whole state after a slot, as text in chunks. */
export interface Snapshot extends ChunkedState {
  readonly n: number;
  /** The digest of the checkpoint. It covers the digests of all chunks. */
  readonly digest: string;
}

/** A quorum of equal checkpoints. */
export interface CheckpointProof {
  readonly n: number;
  readonly digest: string;
  readonly checkpoints: readonly Signed<Checkpoint>[];
}

/** An executed slot. */
export interface LedgerSlot {
  readonly n: number;
  /** The digest of the executed batch; `null` if the state after the slot was fetched. */
  readonly digest: string | null;
  /** The slot as screens show it; `null` if the state after it was fetched. */
  readonly entry: EntrySummary | null;
  /** The digest over all slots up to this one. It is stored only at checkpoints, and is `null` elsewhere. */
  historyDigest: string | null;
}

/** A stable checkpoint with its state. */
export interface ProvenState {
  readonly proof: CheckpointProof;
  readonly snapshot: Snapshot;
}

/** The decisions after an old checkpoint. */
export interface HistorySegment<D> {
  readonly baseCheckpoint: CheckpointProof;
  /** The segment's decisions, by sequence number. */
  readonly decisions: Map<number, D>;
  /** `baseCheckpoint` and later stable checkpoints, by sequence number. Each moves the window of a lagging replica. */
  readonly checkpointProofs: Map<number, CheckpointProof>;
  /** An upper bound for the size of the decisions in this segment. */
  sizeBytes: number;
}

/** A transfer from other replicas to this one. */
export interface StateTransfer {
  /** The peer from which decisions are being fetched. */
  peer: ReplicaId;
  /** The size of the decisions that were executed since the pending request. */
  receivedSize: number;
  /** The `downloadProgress` when this replica began to ask `peer`. */
  chunksAtTurnStart: number;
  /** For each peer that claims to be ahead: its last executed slot, which is above this replica's `executed`. */
  readonly peersAhead: Map<ReplicaId, number>;
  /** Peers that claimed to be ahead, but delivered nothing. Their claims are ignored until the next useful reply. */
  readonly suspectedPeers: Set<ReplicaId>;
  /** Whether to accept a state in place of decisions. False after one is installed, or a busy transfer might never end. */
  acceptsSnapshot: boolean;
  /** The states that are sent in place of decisions. */
  readonly downloads: Downloads<CheckpointProof>;
}

/** @typeParam D the protocol's message that tells another replica the decision of a slot, or a list of them */
export interface SlotState<D = unknown> {
  readonly self: ReplicaId;
  readonly setting: SlotSetting;
  /** Why this replica stopped signing: its fault model was broken. `null` as long as it signs. */
  stopReason: string | null;

  /** Every slot up to here is committed and executed; `stable.n <= executed`. */
  executed: number;
  /** Commands executed so far. */
  executedCount: number;
  /** The newest executed slots, back to the last two checkpoints at least. */
  readonly ledger: NumberTable<LedgerSlot>;

  /** Durable. The last stable checkpoint: h is its `n`, 0 before the first. */
  stable: CheckpointProof;
  /** The state at the stable checkpoint; `null` before the first. */
  stableSnapshot: Snapshot | null;
  /** Old decisions, for replicas that are behind. Oldest first. */
  historySegments: readonly [HistorySegment<D>] | readonly [HistorySegment<D>, HistorySegment<D>];
  /** For each replica, the state that it fetches from this one. `historySegments` has the decisions after that state. */
  readonly offeredStates: Map<ReplicaId, ProvenState>;
  /** For each other replica the last checkpoint that it claims to have. */
  readonly peerCheckpoints: Map<ReplicaId, number>;
  /** Own checkpoints above `stable`. */
  readonly snapshots: Map<number, Snapshot>;
  /** Received CHECKPOINTs by signer and slot: those near the window, and each signer's highest beyond it (K11). */
  readonly checkpoints: Map<ReplicaId, Map<number, Signed<Checkpoint>>>;
  /** A proven checkpoint above `executed`: this replica is behind (P12). */
  provenCheckpoint: CheckpointProof | null;
  transfer: StateTransfer | null;
  /** The replica that was asked for help last, and that a transfer asks first (K23). */
  catchUpPeer: ReplicaId;
  readonly peerRotation: PeerRotation;
  readonly grownTimers: GrownTimers;
  /** The slot that f + 1 others had reached at the last call of `peerIfLagging`. */
  targetSlot: number;

  /** Known requests that have not executed, with a quota for each member (P3, K11). */
  readonly requests: RequestPool;
  /** Counts this replica's recent replies to each peer, for rate limiting (K11). */
  readonly answered: AnswerCounts;
  /** The replicas to which a large retransmission may still be on its way (K24). */
  readonly resendingTo: Set<ReplicaId>;
}

/** What the layer needs from the protocol that fills the slots. */
export interface OrderingHooks<D> {
  /** The key prefixes of the protocol's per-slot disk records, such as `batch/`. The zero-padded slot number follows. */
  readonly slotKeyPrefixes: readonly string[];
  /** The replica that clients should ask first, if there is one. */
  leader(): ReplicaId | null;
  /** The message that carries the decision of slot `n`, above the stable checkpoint; `null` if there is none. */
  decisionAt(n: number): D | null;
  /** Set if the message from `decisionAt` carries no proof, and counts only if f + 1 replicas send it. */
  readonly lacksProofs?: true;
  /** An upper bound for the size of a message from `decisionAt`. */
  decisionBytes(decided: D): number;
  /** Deletes the protocol's in-memory state for the slots up to `n`, the new stable checkpoint. */
  discardUpTo(n: number): void;
  /** Called after `executed` has jumped to a checkpoint that was loaded from the disk or from a peer. */
  onRestored(): void;
  /** Executes the decided slots that follow `executed`. */
  executeReady(): void;
  /** Sends `id` a STATUS that it answers with its own. */
  askForStatus(id: ReplicaId): void;
  /** Called when a request is added to the pool. */
  onWaiting?(request: SignedRequest): void;
  /** Called when a reply to `requester` has included all decisions up to the last executed slot. */
  onAllSent?(requester: ReplicaId): void;
  onStopped?(): void;
  /** The view in which this outcome is only tentative; `null` if it is final. */
  tentativeViewOf?(outcome: RequestOutcome): number | null;
}

/** The state and dependencies that all handlers of one replica share. */
export interface SlotsCore<D = unknown> {
  readonly state: SlotState<D>;
  readonly context: ReplicaContext;
  readonly rules: SlotRules;
  readonly ordering: OrderingHooks<D>;
  /** Effects of the event that is being handled, in order. */
  readonly effects: { push(effect: Effect<SlotMessage, SlotNote>): unknown };
}

/** Checkpoint 0 needs no proof: every replica has its state. */
const genesisCheckpoint: CheckpointProof = { n: 0, digest: '', checkpoints: [] };

export function initialSlotState<D>(self: ReplicaId, setting: SlotSetting): SlotState<D> {
  return {
    self,
    setting,
    stopReason: null,
    executed: 0,
    executedCount: 0,
    ledger: new NumberTable(),
    stable: genesisCheckpoint,
    stableSnapshot: null,
    historySegments: [newHistorySegment(genesisCheckpoint)],
    offeredStates: new Map(),
    peerCheckpoints: new Map(),
    snapshots: new Map(),
    checkpoints: new Map(),
    provenCheckpoint: null,
    transfer: null,
    catchUpPeer: peerAfter(self, setting.voters, setting.voters),
    peerRotation: initialRotation(),
    grownTimers: noGrownTimers(),
    targetSlot: 0,
    requests: new RequestPool(),
    answered: new Map(),
    resendingTo: new Set(),
  };
}

/** A segment that begins at this stable checkpoint, without decisions yet. */
export function newHistorySegment<D>(baseCheckpoint: CheckpointProof): HistorySegment<D> {
  return {
    baseCheckpoint,
    decisions: new Map(),
    checkpointProofs: new Map([[baseCheckpoint.n, baseCheckpoint]]),
    sizeBytes: 0,
  };
}

export function otherVoters({ self, setting }: Readonly<SlotState>): ReplicaId[] {
  return setting.voters.filter((id) => id !== self);
}

/** The outcome of `request` if it is committed, otherwise `null`. */
export function committedOutcome(
  { state, context }: SlotsCore,
  request: ClientRequest,
): RequestOutcome | null {
  const outcome = context.service.outcomeOf(request);
  return outcome && outcome.index <= state.executedCount ? outcome : null;
}

/**
 * The fault model is broken: from now on this replica signs and executes nothing, even after a restart.
 *
 * @param grounds the protocol's records of what it saw; they are stored in one write with the reason
 */
export function stopSigning(core: SlotsCore, reason: string, grounds: readonly Write[] = []): void {
  const { state, effects } = core;
  state.stopReason = reason;
  core.ordering.onStopped?.();
  effects.push({ type: 'persist', writes: [stopSigningWrite(reason), ...grounds] });
  effects.push({ type: 'note', note: { note: 'assumptionBroken', text: reason } });
}
