/** The state of one PBFT replica, as plain data. Handlers change it; checkers and screens read it. */
import { mayAnswer, type Answered } from '../kit/answers.ts';
import type { ClientQuery, ClientRequest, SignedRequest } from '../contract/client.ts';
import type { ReplicaId } from '../contract/ids.ts';
import { NumberTable } from '../kit/number-table.ts';
import type { ReplicaContext } from '../contract/protocol.ts';
import type { Effect } from '../contract/replica.ts';
import type { Outcome } from '../contract/sessions.ts';
import type { Signed } from '../kit/signed.ts';
import type { Transfer } from './execution.ts';
import type { PbftNote } from './events.ts';
import {
  type Checkpoint,
  type Commit,
  type FetchDecided,
  type FetchBatch,
  type Fetch,
  type NewView,
  nullDigest,
  type PbftMessage,
  type Prepare,
  type PreparedCertificate,
  type PrePrepare,
  type ViewChange,
} from './messages.ts';
import { bytesOfBatch, type Batch } from '../kit/signed-batch.ts';
import type { Rules } from './rules.ts';
import { type Setting, primaryOf, statementBytesMax } from './setting.ts';
import { listBytesMax, bytesOfText } from '../kit/batches.ts';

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
  readonly commits: Map<ReplicaId, Signed<Commit>>;
  /** Durable. The certificate of the highest view in which the slot prepared here; later views keep it (P15). */
  prepared: PreparedCertificate | null;
  /** Committed-local, or proven by commits that another replica sent. */
  decision: Decision | null;
  /** Votes that were no longer needed, the newest for each voter and kind. They are not verified and do not count. */
  readonly late: Signed<Prepare | Commit>[];
}

/** The whole state after a slot, as text in pieces. */
export interface Snapshot {
  readonly n: number;
  /** The digest of the checkpoint. It covers the digests of all pieces. */
  readonly digest: string;
  readonly pieces: readonly string[];
  readonly pieceDigests: readonly string[];
}

/** A quorum of equal checkpoints. */
export interface CheckpointProof {
  readonly n: number;
  readonly digest: string;
  readonly checkpoints: readonly Signed<Checkpoint>[];
}

/** A pre-prepare that came before this replica could judge it. */
export interface Early {
  readonly statement: Signed<PrePrepare>;
  readonly batch: Batch;
}

/** An executed slot. */
export interface LedgerSlot {
  readonly n: number;
  /** Of the executed batch; `null` if the state after the slot was fetched. */
  readonly digest: string | null;
  /** h(n) at every multiple of K, `null` elsewhere. */
  history: string | null;
}

/** A slot that is executed but not committed: the service includes it, `executed` and `index` do not. */
export interface Tentative {
  readonly n: number;
  readonly digest: string;
  /** The results of its requests, in order. */
  readonly outcomes: readonly Outcome[];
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

export interface PbftState {
  readonly self: ReplicaId;
  readonly setting: Setting;
  /** Why this replica stopped signing: its fault model was broken. `null` as long as it signs. */
  stopped: string | null;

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
  /** For each signer the one to the highest view (K11). */
  readonly viewChanges: Map<ReplicaId, Signed<ViewChange>>;

  /** Sequence numbers h < n <= H (P11), and votes for those that are near. */
  readonly slots: NumberTable<Slot>;
  /** Pre-prepares that this replica cannot judge yet, by signer and sequence number. */
  readonly early: Map<string, Early>;
  /** The highest sequence number that this replica assigned as primary of `view`. */
  lastProposed: number;
  /** Every slot up to here is committed and executed; `stable.n <= executed`. */
  executed: number;
  /** Commands executed so far. */
  index: number;
  /** The newest executed slots, back to the last two checkpoints at least. */
  readonly ledger: NumberTable<LedgerSlot>;
  /** The slot after `executed`, if it was executed tentatively. */
  tentative: Tentative | null;
  /** The state at the start of the epoch, if a rollback may need it. */
  readonly base: Snapshot | null;
  /** For read-only requests: the last slot that was executed before a restart. */
  executedBefore: number;
  /** Reads that wait, by client and number. */
  readonly reads: Map<string, WaitingRead>;

  /** Durable. The last stable checkpoint: h is its `n`, 0 before the first. */
  stable: CheckpointProof;
  /** The state there; `null` before the first. */
  stableSnapshot: Snapshot | null;
  /** Old states and the decisions after them, for replicas that are behind. Oldest first, never empty. */
  past: readonly Stretch[];
  /** For each other replica the last checkpoint that it claims to have. */
  readonly reached: Map<ReplicaId, number>;
  /** Own checkpoints above `stable`. */
  readonly snapshots: Map<number, Snapshot>;
  /** By signer and sequence number: near ones, and the highest one beyond (K11). */
  readonly checkpoints: Map<ReplicaId, Map<number, Signed<Checkpoint>>>;
  /** A proven checkpoint above `executed`: this replica is behind (P12). */
  proven: CheckpointProof | null;
  transfer: Transfer | null;

  /** Known requests that have not executed, oldest first (P3). */
  readonly requests: Map<string, SignedRequest>;
  /** On the primary: requests that are in no pre-prepare of `view` yet. */
  readonly queue: Map<string, SignedRequest>;
  /** The request for which the timer runs (P14), `null` if none does. */
  awaited: string | null;
  /** The timer of P19 runs. */
  awaitsNewView: boolean;
  /** View changes since the last progress: each doubles the timers (P19). */
  fruitlessViewChanges: number;

  /** What this replica sent to others recently (K11). */
  readonly answered: Answered;

  readonly positions: Map<ReplicaId, Position>;
  /** The progress when the status timer was set; `null` if the timer does not run. */
  watched: string | null;
  /** How often in a row the status timer ended without progress. */
  idleRounds: number;
}

export type PbftEffect = Effect<PbftMessage, PbftNote>;

/** What the handlers of one replica share. */
export interface Pbft {
  readonly state: PbftState;
  readonly context: ReplicaContext;
  readonly rules: Rules;
  /** Effects of the event that is being handled, in order. */
  effects: PbftEffect[];
}

/** Checkpoint 0 needs no proof: every replica has its state. */
const genesis: CheckpointProof = { n: 0, digest: '', checkpoints: [] };

/** @param base the state that the epoch begins with, if it is kept */
export function initialState(
  { self }: ReplicaContext,
  setting: Setting,
  base: Snapshot | null,
): PbftState {
  return {
    self,
    setting,
    stopped: null,
    view: 0,
    active: true,
    newView: null,
    minStable: 0,
    viewChange: null,
    newViewSaid: 0,
    viewChanges: new Map(),
    slots: new NumberTable(),
    early: new Map(),
    lastProposed: 0,
    executed: 0,
    index: 0,
    ledger: new NumberTable(),
    tentative: null,
    base,
    executedBefore: 0,
    reads: new Map(),
    stable: genesis,
    stableSnapshot: null,
    past: [stretchFrom(genesis, null)],
    reached: new Map(),
    snapshots: new Map(),
    checkpoints: new Map(),
    proven: null,
    transfer: null,
    requests: new Map(),
    queue: new Map(),
    awaited: null,
    awaitsNewView: false,
    fruitlessViewChanges: 0,
    answered: new Map(),
    positions: new Map(),
    watched: null,
    idleRounds: 0,
  };
}

/** Whether this replica is the primary of an active view. */
export function leads({ self, view, active, setting }: Readonly<PbftState>): boolean {
  return active && primaryOf(view, setting) === self;
}

export function othersThan({ self, setting }: Readonly<PbftState>): ReplicaId[] {
  return setting.voters.filter((id) => id !== self);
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

/** The outcome of `request` if it is committed, otherwise `null`. */
export function committedOutcome({ state, context }: Pbft, request: ClientRequest): Outcome | null {
  const outcome = context.service.outcomeOf(request);
  return outcome && outcome.index <= state.index ? outcome : null;
}

/** The batch with this digest in the slot, `null` if it is missing. */
export function batchOf(slot: Slot, digest: string): Batch | null {
  return digest === nullDigest ? [] : (slot.batches.get(digest) ?? null);
}

/** Slots by ascending sequence number. */
export function slotsInOrder({ slots }: Readonly<PbftState>): Slot[] {
  return slots.values().sort((a, b) => a.n - b.n);
}

// A replica keeps old states and the decisions after them for others that are behind (P12). Catching up takes time, and
// the others go on meanwhile. So a state and the decisions after it are kept until twice the size of a state has been
// decided since. A replica that fetches faster than people write can then catch up.
type Decided = Extract<PbftMessage, { type: 'DECIDED' }>;

/** One old state and the decisions after it. */
export interface Stretch {
  readonly start: CheckpointProof;
  /** The state there; `null` for 0. */
  readonly snapshot: Snapshot | null;
  /** By sequence number. */
  readonly decided: Map<number, Decided>;
  /** `start` and later stable checkpoints, by sequence number. Each moves the window of a replica that is behind. */
  readonly stable: Map<number, CheckpointProof>;
  /** Upper bound for the size of its decisions. */
  bytes: number;
}

/** How many stretches are kept. The state of the last one stays available until the next stretch is full too. */
const stretchesMax = 2;

export function stretchFrom(start: CheckpointProof, snapshot: Snapshot | null): Stretch {
  return { start, snapshot, decided: new Map(), stable: new Map([[start.n, start]]), bytes: 0 };
}

/** Keeps the decisions up to `proof`, just before it becomes the stable checkpoint and its slots are deleted. */
export function keepPast(pbft: Pbft, proof: CheckpointProof, snapshot: Snapshot): void {
  const { state } = pbft;
  const last = state.past.at(-1);
  if (!last) return;
  for (let n = state.stable.n + 1; n <= proof.n; n++) {
    const slot = state.slots.get(n);
    const decided = slot && decidedIn(slot, pbft);
    if (!decided) continue;
    last.decided.set(n, decided);
    last.bytes += bytesOfBatch(decided.batch) + decided.commits.length * statementBytesMax;
  }
  last.stable.set(proof.n, proof);
  if (last.bytes < Math.max(listBytesMax, bytesOfText(snapshot.pieces))) return;
  state.past = [...state.past, stretchFrom(proof, snapshot)].slice(-stretchesMax);
}

/** Deletes old states and decisions once every other replica has reached the stable checkpoint. */
export function forgetPast(state: PbftState): void {
  const { self, setting, past, reached, stable, stableSnapshot } = state;
  if (past[0]?.start === stable) return;
  const isBehind = (id: ReplicaId): boolean => id !== self && (reached.get(id) ?? 0) < stable.n;
  if (!setting.voters.some(isBehind)) state.past = [stretchFrom(stable, stableSnapshot)];
}

/** The decision of a slot with its proof; `null` if it is not decided, or may not be passed on. */
export function decidedIn(slot: Slot, { state, rules }: Pbft): Decided | null {
  const { decision } = slot;
  const batch = decision && batchOf(slot, decision.digest);
  if (!batch || !decision.commits.every(({ signer }) => rules.mayPassOn(signer, state)))
    return null;
  return { type: 'DECIDED', batch, commits: decision.commits };
}

/** Sends the decisions after `executed` within the window of `from`, or offers a state if they are deleted. */
export function onFetchDecided(
  pbft: Pbft,
  from: ReplicaId,
  { stable, executed }: FetchDecided,
): void {
  const { state, effects } = pbft;
  const { past, slots, setting } = state;
  const [first] = past;
  if (!first || executed < first.start.n) return offerState(pbft, from);
  const send = (what: string, message: PbftMessage): void => {
    if (mayAnswer(pbft, from, what)) effects.push({ type: 'send', to: [from], message });
  };
  let proof: CheckpointProof | null = null;
  for (let n = stable + 1; n <= stable + setting.window; n++) {
    const slot = slots.get(n);
    const decided = slot
      ? decidedIn(slot, pbft)
      : past.find((stretch) => stretch.decided.has(n))?.decided.get(n);
    if (n > executed && decided) send(`decided ${n}`, decided);
    proof = past.find((stretch) => stretch.stable.has(n))?.stable.get(n) ?? proof;
  }
  if (proof) send(`stable ${proof.n}`, { type: 'STABLE', checkpoints: proof.checkpoints });
}

function offerState(pbft: Pbft, to: ReplicaId): void {
  const { state, effects } = pbft;
  const last = state.past.at(-1);
  if (!last?.snapshot || !mayAnswer(pbft, to, `state ${last.start.n}`)) return;
  const { checkpoints } = last.start;
  const message = { type: 'STATE', checkpoints, pieces: last.snapshot.pieceDigests } as const;
  effects.push({ type: 'send', to: [to], message });
}

/** Sends pieces of a state, or offers another state if that one is deleted. */
export function onFetch(pbft: Pbft, from: ReplicaId, { n, pieces }: Fetch): void {
  const { state, effects } = pbft;
  const snapshot = state.past.find(({ start }) => start.n === n)?.snapshot;
  if (!snapshot) return offerState(pbft, from);
  for (const piece of pieces) {
    const data = snapshot.pieces[piece];
    if (data === undefined || !mayAnswer(pbft, from, `piece ${n} ${piece}`)) continue;
    effects.push({ type: 'send', to: [from], message: { type: 'DATA', n, piece, data } });
  }
}

export function onFetchBatch(pbft: Pbft, from: ReplicaId, { n, digest }: FetchBatch): void {
  const { state, effects } = pbft;
  const batch = state.slots.get(n)?.batches.get(digest);
  if (!batch || !mayAnswer(pbft, from, `batch ${n} ${digest}`)) return;
  effects.push({ type: 'send', to: [from], message: { type: 'BATCH', n, batch } });
}
