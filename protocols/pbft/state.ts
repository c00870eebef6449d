/** The state of one PBFT replica, as plain data. Handlers change it; checkers and screens read it. */
import type { ClientQuery, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import type { QuotaId } from '#protocols/shared/contract/service/rights.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import {
  type SlotsCore,
  initialSlotState,
  type SlotState,
  type Snapshot,
} from '#protocols/shared/slots/state.ts';
import type { PbftNote } from './events.ts';
import {
  type Commit,
  type Complaint,
  type DecidedMessage,
  type NewView,
  nullDigest,
  type PbftMessage,
  type Prepare,
  type PreparedCertificate,
  type PrePrepare,
  type ViewChange,
} from './messages.ts';
import type { Rules } from './rules.ts';
import { type Setting, primaryOf } from './setting.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { fetchTimer } from '#protocols/shared/kit/peer-rotation.ts';
import { probeTimer } from '#protocols/shared/kit/probes.ts';

/** A batch that is committed, with the commits that prove it. */
interface Decision {
  readonly digest: string;
  readonly commits: readonly Signed<Commit>[];
}

/** What this replica knows about one sequence number `n` with h < n <= H. */
export interface Slot {
  readonly n: number;
  /** The pre-prepare accepted in the last active view. The primary's own counts once its host has signed it (P5). */
  prePrepare: Signed<PrePrepare> | null;
  /** By digest: the known batches of the pre-prepare, the prepared certificate, the decision and `shownDigests`. */
  readonly batches: Map<string, Batch>;
  /** On the primary of a pending view: the batches that it needs for its NEW-VIEW, one per VIEW-CHANGE at most (P32). */
  readonly shownDigests: Map<ReplicaId, string>;
  /** One PREPARE of each signer. Votes of views before the current one are dropped (K4, K11). */
  readonly prepares: Map<ReplicaId, Signed<Prepare>>;
  /** One COMMIT of each signer. Votes of an earlier view stay until the next view begins (P13). */
  readonly commits: Map<ReplicaId, Signed<Commit>>;
  /** Durable. The certificate of the highest view in which the slot prepared here; later views keep it (P15). */
  preparedCertificate: PreparedCertificate | null;
  /** Set once the slot is committed-local, or another replica has sent a commit certificate for it. */
  decision: Decision | null;
  /** Votes that were no longer needed, the newest for each voter and kind. They are not verified and do not count. */
  readonly lateVotes: Signed<Prepare | Commit>[];
}

/** A pre-prepare that arrived before this replica entered its view, or before the window reached its slot. */
export interface EarlyPrePrepare {
  readonly statement: Signed<PrePrepare>;
  readonly batch: Batch;
}

/** A slot that is executed but not committed: the service includes it, `executed` and `executedCount` do not. */
export interface TentativeSlot {
  readonly n: number;
  readonly digest: string;
  /** The results of the slot's requests, in order. */
  readonly outcomes: readonly RequestOutcome[];
}

/** A read that waits until the state is new enough. */
export interface WaitingRead {
  readonly query: ClientQuery;
  /** The read is answered only after all slots up to this one have executed. */
  readonly minSlot: number;
}

/** The view and slot that a peer has reported. They only steer retransmission, so a false report harms only its sender. */
interface PeerProgress {
  readonly view: number;
  readonly slot: number;
}

/** The wait that has timed out: for a request to execute, or for a NEW-VIEW. */
export type OverdueWait = SignedRequest | 'new view';

export interface PbftState extends SlotState<DecidedMessage> {
  readonly setting: Setting;

  /** Durable. The view this replica is in, or moves to; never decreases. */
  view: number;
  /** `false` during a view change: from sending VIEW-CHANGE until accepting the NEW-VIEW (P13). */
  isViewActive: boolean;
  /** Durable. The NEW-VIEW of the last view that was active here; `null` in view 0. */
  newView: Signed<NewView> | null;
  /** The paper's min-s: the highest stable checkpoint in `newView`. That view proposes only slots above it (P17). */
  newViewStableSlot: number;
  /** Durable. This replica's own VIEW-CHANGE to `view`, never changed (P22); `null` while active. */
  ownViewChange: ViewChange | null;
  /** The last view for which this replica made a NEW-VIEW. It makes only one for each view (P22). */
  newViewSentFor: number;
  /** On the primary of a pending view: its wait for the batches that view changes name (P32). */
  batchWait: 'none' | 'running' | 'over';
  /** One VIEW-CHANGE of each signer, chosen by `replacesViewChange`. Keeping only one bounds the memory (K11). */
  readonly viewChanges: Map<ReplicaId, Signed<ViewChange>>;

  /** The wait that this replica currently complains about; `null` if there is none (P24). */
  overdueWait: OverdueWait | null;
  /** One complaint of each signer, until it is withdrawn. Only complaints for views above `view` count (P26). */
  readonly complaints: Map<ReplicaId, Signed<Complaint>>;
  /** Durable. The f + 1 complaints that led to `ownViewChange` (P25); `null` if there is none, or it had another reason. */
  complaintCertificate: readonly Signed<Complaint>[] | null;

  /** The slots between the watermarks (h < n <= H), and votes for a few slots above H (P11). */
  readonly slots: NumberTable<Slot>;
  /** Pre-prepares that wait for a later view or window, by signer and sequence number. */
  readonly earlyPrePrepares: Map<string, EarlyPrePrepare>;
  /** The highest sequence number that this replica assigned as primary of `view`. */
  lastProposedSlot: number;
  /** The slot after `executed`, if it was executed tentatively. */
  tentativeSlot: TentativeSlot | null;
  /** The state at the start of the epoch, if a rollback may need it. */
  readonly initialSnapshot: Snapshot | null;
  /** For read-only requests: the last slot that was executed before a restart. */
  executedAtCrash: number;
  /** Reads that wait, by client and number. */
  readonly waitingReads: Map<string, WaitingRead>;

  /** On the primary: requests that are in no pre-prepare of `view` yet. */
  proposalQueue: RequestPool;
  /** The request for which the timer runs (P14), `null` if none does. */
  awaitedRequest: SignedRequest | null;
  /** Whether the primary has sent nothing since the silence timer was set (P29). */
  isPrimarySilent: boolean;
  /** The last executed batch. A backup does not know the primary's backlog, so it expects another one like it (K27). */
  lastBatch: Batch;
  /** The members that full batches have served since the wait for `awaitedRequest` began (P27). */
  readonly servedMeanwhile: Set<QuotaId>;
  /** For how many timeouts each waiting member has had no turn; `null` if the turn timer is stopped (P30). */
  timeoutsWithoutTurn: Map<QuotaId, number> | null;
  /** Whether the timer that waits for the NEW-VIEW is running (P19). */
  awaitsNewView: boolean;
  /** View changes since the last progress: every f + 1 of them double the timers (P19). */
  failedViewCount: number;

  /** The highest view and slot that each peer has reported. */
  readonly peerProgress: Map<ReplicaId, PeerProgress>;
  /** The replica's progress when the status timer was set, to detect a stall; `null` if the timer is stopped. */
  progressAtTimerStart: string | null;
  /** How often in a row the status timer expired without progress. */
  idleTimeoutCount: number;
  /** Decides when it is this replica's turn to resend a large message (`takeTurn`, K27). */
  readonly resendCounts: Map<string, number>;
}

export type PbftEffect = Effect<PbftMessage, PbftNote>;

/** The context that every handler of a PBFT replica receives. */
export interface Pbft extends SlotsCore<DecidedMessage> {
  readonly state: PbftState;
  readonly rules: Rules;
  effects: PbftEffect[];
}

/**
 * The state of a new replica, active in view 0.
 * @param initialSnapshot the state at the start of the epoch, if a rollback may need it
 */
export function initialState(
  { self }: ReplicaContext,
  setting: Setting,
  initialSnapshot: Snapshot | null,
): PbftState {
  return {
    view: 0,
    isViewActive: true,
    newView: null,
    newViewStableSlot: 0,
    ownViewChange: null,
    newViewSentFor: 0,
    batchWait: 'none',
    viewChanges: new Map(),
    overdueWait: null,
    complaints: new Map(),
    complaintCertificate: null,
    slots: new NumberTable(),
    earlyPrePrepares: new Map(),
    lastProposedSlot: 0,
    tentativeSlot: null,
    initialSnapshot,
    executedAtCrash: 0,
    waitingReads: new Map(),
    proposalQueue: new RequestPool(),
    awaitedRequest: null,
    isPrimarySilent: false,
    lastBatch: [],
    servedMeanwhile: new Set(),
    timeoutsWithoutTurn: null,
    awaitsNewView: false,
    failedViewCount: 0,
    peerProgress: new Map(),
    progressAtTimerStart: null,
    idleTimeoutCount: 0,
    resendCounts: new Map(),
    ...initialSlotState<DecidedMessage>(self, setting),
    setting,
  };
}

/** Whether this replica is the primary of an active view. */
export function isActivePrimary({
  self,
  view,
  isViewActive,
  setting,
}: Readonly<PbftState>): boolean {
  return isViewActive && primaryOf(view, setting) === self;
}

/** Returns slot `n`, and creates it if it is missing. `n` must be in the window or just above it. */
export function ensureSlot({ slots }: PbftState, n: number): Slot {
  let slot = slots.get(n);
  if (!slot) {
    slot = {
      n,
      prePrepare: null,
      batches: new Map(),
      shownDigests: new Map(),
      prepares: new Map(),
      commits: new Map(),
      preparedCertificate: null,
      decision: null,
      lateVotes: [],
    };
    slots.set(n, slot);
  }
  return slot;
}

/** The batch with this digest in the slot, `null` if it is missing. */
export function batchOf(slot: Slot, digest: string): Batch | null {
  return digest === nullDigest ? [] : (slot.batches.get(digest) ?? null);
}

/** Slots by ascending sequence number. */
export function slotsInOrder({ slots }: Readonly<PbftState>): Slot[] {
  return slots.values().sort((a, b) => a.n - b.n);
}

/** The decision of a slot with its proof; `null` if it is not decided, or may not be relayed. */
export function decisionMessageOf(slot: Slot, { state, rules }: Pbft): DecidedMessage | null {
  const { decision } = slot;
  const batch = decision && batchOf(slot, decision.digest);
  if (!batch) return null;
  if (!decision.commits.every(({ signer }) => rules.mayRelay(signer, state))) return null;
  return { type: 'DECIDED', batch, commits: decision.commits };
}

/** The roster indices of the replicas whose VIEW-CHANGE for `view` this replica holds. */
export function viewChangeSenders({ setting, viewChanges, view }: PbftState): number[] {
  return setting.voters.flatMap((id, seat) =>
    viewChanges.get(id)?.body.view === view ? seat : [],
  );
}

export const timers = {
  /** A backup waits for one request to be executed (P14). */
  request: 'request',
  /** Ends the wait for a request early, if the primary has sent nothing at all (P29). */
  silence: 'silence',
  /** Counts the timeouts for which members wait without a turn, while the primary serves others (P30). */
  turn: 'turn',
  /** Waits for the NEW-VIEW, once a quorum has asked for that view (P19). */
  newView: 'new view',
  /** When it expires, a VIEW-CHANGE that only the next primary has goes to all (P28). */
  viewChange: 'view change',
  /** Ends the new primary's wait for the batches that view changes name (P32). */
  batches: 'batches',
  /** Runs while work is outstanding. If there is no progress until it expires, this replica sends STATUS. */
  status: 'status',
  /** When it expires, a lagging replica fetches from the next peer (K23). */
  fetch: fetchTimer,
  /** When it expires, the replica checks whether the response to its fetch was lost (K24). */
  probe: probeTimer,
  /** Ends the period of the rate limit on responses to peers (K11). */
  answers: rateLimitTimer,
} as const;
