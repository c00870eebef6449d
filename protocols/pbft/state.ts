/** The state of one PBFT replica, as plain data. Handlers change it; checkers and screens read it. */
import type { ClientQuery, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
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
  type Decided,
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

/** A batch that is committed, with the commits that prove it. */
interface Decision {
  readonly digest: string;
  readonly commits: readonly Signed<Commit>[];
}

/** What this replica knows about one sequence number `n` with h < n <= H. */
export interface Slot {
  readonly n: number;
  /** Accepted in the current view (P5). The primary's own counts once it came back signed. */
  prePrepare: Signed<PrePrepare> | null;
  /** By digest: the known batches of the pre-prepare, of `prepared` and of the decision. */
  readonly batches: Map<string, Batch>;
  /** One per signer, of the highest view, no votes of earlier views. Its own count once signed (K4, K11). */
  readonly prepares: Map<ReplicaId, Signed<Prepare>>;
  /** One per signer, of the highest view. Those of an earlier view stay only until the next view begins (P13). */
  readonly commits: Map<ReplicaId, Signed<Commit>>;
  /** Durable. The certificate of the highest view in which the slot prepared here; later views keep it (P15). */
  prepared: PreparedCertificate | null;
  /** Committed-local, or proven by commits that another replica sent. */
  decision: Decision | null;
  /** Votes that were no longer needed, the newest for each voter and kind. They are not verified and do not count. */
  readonly late: Signed<Prepare | Commit>[];
}

/** A pre-prepare that came before this replica could judge it. */
export interface Early {
  readonly statement: Signed<PrePrepare>;
  readonly batch: Batch;
}

/** A slot that is executed but not committed: the service includes it, `executed` and `index` do not. */
export interface Tentative {
  readonly n: number;
  readonly digest: string;
  /** The results of its requests, in order. */
  readonly outcomes: readonly RequestOutcome[];
}

/** A read that waits until the state is new enough. */
export interface WaitingRead {
  readonly query: ClientQuery;
  /** Every slot up to here must be executed first. */
  readonly from: number;
}

/** How far another replica is, by its own statements. A liar only loses help from others. */
interface Position {
  readonly view: number;
  readonly n: number;
}

/** What a replica has waited for too long. */
export type Overdue = SignedRequest | 'new view';

export interface PbftState extends SlotState<Decided> {
  readonly setting: Setting;

  /** Durable. The view this replica is in, or moves to; never decreases. */
  view: number;
  /** `false` from its VIEW-CHANGE to the NEW-VIEW (P13). */
  active: boolean;
  /** Durable. The NEW-VIEW of the last view that was active here; `null` in view 0. */
  newView: Signed<NewView> | null;
  /** min-s of `newView`: its view proposes only slots above this number (P17). */
  minStable: number;
  /** Durable. This replica's own VIEW-CHANGE to `view`, never changed (P22); `null` while active. */
  viewChange: ViewChange | null;
  /** The last view for which this replica made a NEW-VIEW. It makes only one for each view (P22). */
  newViewSaid: number;
  /** How often each other voter has shown that it lacks a NEW-VIEW. */
  readonly newViewQuestions: Map<ReplicaId, number>;
  /** For each signer the one to the highest view (K11). */
  readonly viewChanges: Map<ReplicaId, Signed<ViewChange>>;

  /** What this replica complains about (P24); `null` while it does not complain. */
  overdue: Overdue | null;
  /** For each signer the one for the highest view, until it is withdrawn (P26, K11). Only views above `view` count. */
  readonly complaints: Map<ReplicaId, Signed<Complaint>>;
  /** Durable. The f + 1 complaints that led to `viewChange` (P25); `null` if there is none, or it had another reason. */
  complaintCertificate: readonly Signed<Complaint>[] | null;

  /** Sequence numbers h < n <= H (P11), and votes for those that are near. */
  readonly slots: NumberTable<Slot>;
  /** Pre-prepares that this replica cannot judge yet, by signer and sequence number. */
  readonly early: Map<string, Early>;
  /** The highest sequence number that this replica assigned as primary of `view`. */
  lastProposed: number;
  /** The slot after `executed`, if it was executed tentatively. */
  tentative: Tentative | null;
  /** The state at the start of the epoch, if a rollback may need it. */
  readonly base: Snapshot | null;
  /** For read-only requests: the last slot that was executed before a restart. */
  executedBefore: number;
  /** Reads that wait, by client and number. */
  readonly reads: Map<string, WaitingRead>;

  /** On the primary: requests that are in no pre-prepare of `view` yet. */
  queue: RequestPool;
  /** The request for which the timer runs (P14), `null` if none does. */
  awaited: SignedRequest | null;
  /** The timer of P19 runs. */
  awaitsNewView: boolean;
  /** View changes since the last progress: every f + 1 of them double the timers (P19). */
  fruitlessViewChanges: number;

  /** How far each other replica is. A position never goes back. */
  readonly positions: Map<ReplicaId, Position>;
  /** The progress when the status timer was set; `null` if the timer does not run. */
  progressAtTimer: string | null;
  /** How often in a row the status timer ended without progress. */
  idleTimeouts: number;
}

export type PbftEffect = Effect<PbftMessage, PbftNote>;

/** What the handlers of one replica share. */
export interface Pbft extends SlotsCore<Decided> {
  readonly state: PbftState;
  readonly rules: Rules;
  effects: PbftEffect[];
}

/** @param base the state that the epoch begins with, if it is kept */
export function initialState(
  { self }: ReplicaContext,
  setting: Setting,
  base: Snapshot | null,
): PbftState {
  return {
    view: 0,
    active: true,
    newView: null,
    minStable: 0,
    viewChange: null,
    newViewSaid: 0,
    newViewQuestions: new Map(),
    viewChanges: new Map(),
    overdue: null,
    complaints: new Map(),
    complaintCertificate: null,
    slots: new NumberTable(),
    early: new Map(),
    lastProposed: 0,
    tentative: null,
    base,
    executedBefore: 0,
    reads: new Map(),
    queue: new RequestPool(),
    awaited: null,
    awaitsNewView: false,
    fruitlessViewChanges: 0,
    positions: new Map(),
    progressAtTimer: null,
    idleTimeouts: 0,
    ...initialSlotState<Decided>(self, setting),
    setting,
  };
}

/** Whether this replica is the primary of an active view. */
export function leads({ self, view, active, setting }: Readonly<PbftState>): boolean {
  return active && primaryOf(view, setting) === self;
}

/** Returns slot `n`, and creates it if it is missing. `n` must be near. */
export function slotAt({ slots }: PbftState, n: number): Slot {
  let slot = slots.get(n);
  if (!slot) {
    slot = {
      n,
      prePrepare: null,
      batches: new Map(),
      prepares: new Map(),
      commits: new Map(),
      prepared: null,
      decision: null,
      late: [],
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

/** The decision of a slot with its proof; `null` if it is not decided, or may not be passed on. */
export function decidedIn(slot: Slot, { state, rules }: Pbft): Decided | null {
  const { decision } = slot;
  const batch = decision && batchOf(slot, decision.digest);
  if (!batch) return null;
  if (!decision.commits.every(({ signer }) => rules.mayPassOn(signer, state))) return null;
  return { type: 'DECIDED', batch, commits: decision.commits };
}

/** The seats, from 0, whose VIEW-CHANGE for its own view this replica has. */
export function seatsChangingView({ setting, viewChanges, view }: PbftState): number[] {
  return setting.voters.flatMap((id, seat) =>
    viewChanges.get(id)?.body.view === view ? seat : [],
  );
}
