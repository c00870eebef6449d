/**
 * The safety rules of PBFT as pure functions, to be read beside Castro and Liskov, "Practical Byzantine Fault
 * Tolerance" (OSDI '99), §4. P numbers are those of this folder's README.
 *
 * A replica calls them through an object of type {@link Rules}, so that tests can replace a rule and show why it is
 * needed.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { commonQuota, type QuotaId } from '#protocols/shared/contract/service/rights.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { NewViewRefusal, PrePrepareRefusal, ViewChangeRefusal } from './events.ts';
import {
  type Commit,
  type Complaint,
  type NewView,
  nullDigest,
  type Prepare,
  type PreparedCertificate,
  type PrePrepare,
  type ViewChange,
} from './messages.ts';
import {
  type Batch,
  broadcastLoadOf,
  firstBatch,
} from '#protocols/shared/kit/requests/signed-batch.ts';
import {
  batchOf,
  isActivePrimary,
  type PbftState,
  type Slot,
  slotsInOrder,
  type TentativeSlot,
  type WaitingRead,
} from './state.ts';
import { primaryOf, type Setting } from './setting.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { isInWindow, isNear, stableProof } from '#protocols/shared/slots/rules.ts';
import { quorumOf, weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import type { CheckpointProof } from '#protocols/shared/slots/state.ts';
import { supersedesView } from '#protocols/shared/kit/far-views.ts';

// The rules of the window, of execution and of checkpoints (§4.3).
export * from '#protocols/shared/slots/rules.ts';

export type Rules = typeof import('./rules.ts');

// ── Normal case (§4.2) ──────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Only the primary accepts requests that other replicas forward. Otherwise a Byzantine replica could make the backups
 * wait for a request that the primary has never seen. Our addition to §4.1 (P3).
 */
export function acceptsForwarded({ view, setting, self }: PbftState): boolean {
  return primaryOf(view, setting) === self;
}

/** Whether a refused pre-prepare may become acceptable, once this replica enters its view or moves its window (P5). */
export function isEarly({ view, n }: PrePrepare, state: PbftState): boolean {
  const isFutureView = view > state.view || (view === state.view && !state.isViewActive);
  return isNear(n, state) && (isFutureView || !isInWindow(n, state));
}

/**
 * Accept a pre-prepare if the primary of this view signed it, its digest is that of the batch, no other digest was
 * accepted for this view and number, and the number lies between h and H (§4.2; P5). Returns the first condition that
 * does not hold, or `null`. The host checks signatures.
 */
export function reasonToRefusePrePrepare(
  prePrepare: Signed<PrePrepare>,
  batch: Batch,
  state: PbftState,
): PrePrepareRefusal | null {
  const { view, n, digest } = prePrepare.body;
  if (prePrepare.signer !== primaryOf(view, state.setting)) return 'not-primary';
  if (view !== state.view) return 'other-view';
  if (!state.isViewActive) return 'view-changing';
  if (!isInWindow(n, state) || n <= state.newViewStableSlot) return 'outside-window';
  // The NEW-VIEW binds all its slots, also those that were beyond the window when it arrived (§4.4; P18).
  const accepted =
    state.slots.get(n)?.prePrepare ??
    state.newView?.body.prePrepares.find(({ body }) => body.n === n);
  if (accepted && accepted.body.digest !== digest) return 'second-digest';
  // The primary's own batch is already in the slot, so it need not be hashed again.
  const isHashed = state.slots.get(n)?.batches.get(digest) === batch;
  return isHashed || digestOf(batch) === digest ? null : 'wrong-digest';
}

/** Only backups send prepares (§4.2; P6). The primary's vote is its pre-prepare. */
export function mayCountPrepare(prepare: Signed<Prepare>, state: PbftState): boolean {
  const { view, n } = prepare.body;
  // Prepares of earlier views do not count (P13). Those of later views are kept until this replica enters the view.
  if (view < state.view) return false;
  if (prepare.signer === primaryOf(view, state.setting)) return false;
  return state.setting.voters.includes(prepare.signer) && isNear(n, state);
}

/** Commits may arrive before their pre-prepare; they are kept until it arrives (P9). */
export function mayCountCommit({ body, signer }: Signed<Commit>, state: PbftState): boolean {
  if (body.view < state.view && !isFromLeftView(body, state)) return false;
  return state.setting.voters.includes(signer) && isNear(body.n, state);
}

/**
 * Whether a statement is from a view that this replica has left, while its view change is still pending (P13). It votes
 * there no more, but the others may never follow it. So it still learns their decisions, which a quorum of commits
 * proves. Our addition, which is safe by §4.5.1.
 */
export function isFromLeftView({ view }: PrePrepare | Commit, state: PbftState): boolean {
  return !state.isViewActive && view < state.view;
}

/** A replica keeps one vote of each signer: the first of its highest view, unless that is far ahead (K10, K11). */
export function replacesVote(
  vote: Signed<Prepare | Commit>,
  existing: Signed<Prepare | Commit> | undefined,
  currentView: number,
): boolean {
  return !existing || supersedesView(vote.body.view, existing.body.view, currentView);
}

/**
 * A batch is prepared once this replica has the batch, its pre-prepare, and PREPAREs of 2f distinct backups for the same
 * view, slot and digest (§4.2; P7).
 */
export function isPrepared(slot: Slot, state: PbftState): boolean {
  const threshold = quorumOf(state.setting) - 1;
  if (slot.prePrepare === null || slot.prepares.size < threshold) return false;
  if (batchOf(slot, slot.prePrepare.body.digest) === null) return false;
  return matchingPrepares(slot, state).length >= threshold;
}

/** The prepares that match the accepted pre-prepare, in the order of the voters. */
export function matchingPrepares(slot: Slot, { setting }: PbftState): Signed<Prepare>[] {
  const { prePrepare, prepares } = slot;
  return prePrepare ? matchingVotes(prepares, prePrepare, setting) : [];
}

/**
 * A batch is committed once it is prepared here, and 2f + 1 distinct replicas sent a COMMIT for the same view, slot and
 * digest (§4.2; P9). This replica may be one of them.
 */
export function isCommittedLocal(slot: Slot, state: PbftState): boolean {
  const { prePrepare, preparedCertificate, commits } = slot;
  if (!prePrepare || preparedCertificate?.prePrepare.body.view !== prePrepare.body.view)
    return false;
  const threshold = quorumOf(state.setting);
  return commits.size >= threshold && matchingCommits(slot, state).length >= threshold;
}

/** The commits that match the accepted pre-prepare, in the order of the voters. */
export function matchingCommits(slot: Slot, { setting }: PbftState): Signed<Commit>[] {
  const { prePrepare, commits } = slot;
  return prePrepare ? matchingVotes(commits, prePrepare, setting) : [];
}

/**
 * The decision that a quorum of matching commits of one view proves, or `null`. An honest signer saw the batch
 * prepared, so no other batch can be committed at this number in any view (§4.5.1).
 */
export function provenDecision(
  commits: readonly Signed<Commit>[],
  batch: Batch,
  { setting }: Pick<PbftState, 'setting'>,
): Commit | null {
  const first = commits[0];
  if (!first) return null;
  const signers = new Set(commits.map(({ signer }) => signer));
  if (signers.size !== commits.length || signers.size < quorumOf(setting)) return null;
  if (!commits.every((commit) => isMatchingVote(commit, first))) return null;
  if (!commits.every(({ signer }) => setting.voters.includes(signer))) return null;
  return digestOf(batch) === first.body.digest ? first.body : null;
}

/** A slot executes once all slots below it have (P10). */
export function mayExecute(slot: Slot, { executed }: PbftState): boolean {
  return slot.decision !== null && slot.n === executed + 1;
}

function matchingVotes<V extends Signed<Prepare | Commit>>(
  votes: ReadonlyMap<ReplicaId, V>,
  prePrepare: Signed<PrePrepare>,
  { voters }: Pick<Setting, 'voters'>,
): V[] {
  const matching: V[] = [];
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote && isMatchingVote(vote, prePrepare)) matching.push(vote);
  }
  return matching;
}

function isMatchingVote(
  vote: Signed<Prepare | Commit>,
  other: Signed<PrePrepare | Commit>,
): boolean {
  const { view, n, digest } = other.body;
  return vote.body.view === view && vote.body.n === n && vote.body.digest === digest;
}

// The rules of the view change (§4.4): what one view may carry over from the previous one, and what it must.

/** A certificate is kept until one of a higher view replaces it, or a stable checkpoint covers it (P15). */
export function preparedAfterNewView(
  prepared: PreparedCertificate | null,
): PreparedCertificate | null {
  return prepared;
}

/** The set P of a VIEW-CHANGE: for each slot above h, the prepared certificate of the highest view (P15, P16). */
export function preparedToReport(state: PbftState): readonly PreparedCertificate[] {
  return slotsInOrder(state).flatMap(({ preparedCertificate }) =>
    preparedCertificate ? [preparedCertificate] : [],
  );
}

/** Whether a view change proves everything that it claims (P16). The host checks its signature. */
export function isValidViewChange(viewChange: Signed<ViewChange>, setting: Setting): boolean {
  return reasonToRefuseViewChange(viewChange, setting) === null;
}

/** Checks a VIEW-CHANGE's signer, checkpoint proof and prepared certificates. Returns the first defect, or `null` (P16). */
export function reasonToRefuseViewChange(
  { body, signer }: Signed<ViewChange>,
  setting: Setting,
): ViewChangeRefusal | null {
  if (!setting.voters.includes(signer)) return 'stranger';
  const { view, stable, checkpoints, prepared } = body;
  const isProven = stable === 0 ? checkpoints.length === 0 : isCheckpointProven(body, setting);
  if (!isProven) return 'unproven-checkpoint';
  let last = stable;
  for (const certificate of prepared) {
    const { n } = certificate.prePrepare.body;
    if (n <= last || n > stable + setting.window) return 'wrong-slot';
    if (!isPreparedCertificate(certificate, view, setting)) return 'unproven-prepared';
    last = n;
  }
  return null;
}

function isCheckpointProven({ stable, checkpoints }: ViewChange, setting: Setting): boolean {
  return stableProof(checkpoints, setting)?.n === stable;
}

/** A prepared certificate is a pre-prepare and 2f matching prepares of distinct backups (§4.4). */
export function isPreparedCertificate(
  { prePrepare, prepares }: PreparedCertificate,
  viewBelow: number,
  setting: Pick<Setting, 'voters'>,
): boolean {
  const { view, n, digest } = prePrepare.body;
  const primary = primaryOf(view, setting);
  if (view >= viewBelow || prePrepare.signer !== primary) return false;
  const signers = new Set<ReplicaId>();
  for (const { body, signer } of prepares) {
    if (body.view !== view || body.n !== n || body.digest !== digest) return false;
    const isBackup = signer !== primary && setting.voters.includes(signer);
    if (!isBackup || signers.has(signer)) return false;
    signers.add(signer);
  }
  return signers.size >= quorumOf(setting) - 1;
}

/** A replica keeps one VIEW-CHANGE of each signer: the first for its highest view, unless that is far ahead (K11). */
export function replacesViewChange(
  viewChange: Signed<ViewChange>,
  existing: Signed<ViewChange> | undefined,
  currentView: number,
): boolean {
  return !existing || supersedesView(viewChange.body.view, existing.body.view, currentView);
}

/**
 * Once f + 1 other replicas ask for later views, this replica joins the lowest of these views (§4.5.2; P20). Returns
 * that view, or `null`.
 */
export function viewToJoin(
  viewChanges: Iterable<Signed<ViewChange>>,
  { self, view, setting }: { self: ReplicaId; view: number; setting: Setting },
): number | null {
  const higher = [...viewChanges].filter(({ body, signer }) => body.view > view && signer !== self);
  if (higher.length < weakQuorumOf(setting)) return null;
  return Math.min(...higher.map(({ body }) => body.view));
}

/**
 * A replica starts its timer once 2f + 1 ask for its view (§4.5.2; P19). Our addition: those that ask for a later view count too.
 * They repeat only their latest view change, so otherwise two thirds could wait for ever.
 */
export function mustAwaitNewView(
  viewChanges: Iterable<Signed<ViewChange>>,
  { view, setting }: { readonly view: number; readonly setting: Setting },
): boolean {
  const supporters = [...viewChanges].filter(({ body }) => body.view >= view);
  return supporters.length >= quorumOf(setting);
}

/** A quorum of view changes to `view`, the new primary's own first; `null` if there are too few (P17). */
export function newViewQuorum(
  viewChanges: ReadonlyMap<ReplicaId, Signed<ViewChange>>,
  view: number,
  setting: Setting,
): readonly Signed<ViewChange>[] | null {
  const primary = primaryOf(view, setting);
  const order = [primary, ...setting.voters.filter((id) => id !== primary)];
  const matching = order.flatMap((id) => {
    const viewChange = viewChanges.get(id);
    return viewChange?.body.view === view ? [viewChange] : [];
  });
  const quorum = quorumOf(setting);
  if (matching[0]?.signer !== primary || matching.length < quorum) return null;
  return matching.slice(0, quorum);
}

/** What a NEW-VIEW proposes again: the slots above the highest stable checkpoint in its view changes (P17). */
export interface NewViewPlan {
  /** The highest stable checkpoint in the view changes (min-s), with its proof; `null` if there is none. */
  readonly stableCheckpoint: CheckpointProof | null;
  readonly slots: readonly { readonly n: number; readonly digest: string }[];
}

/**
 * Computes the proposals (O) of a NEW-VIEW: the slots from the latest proven checkpoint up to the highest prepared one
 * (§4.4; P17). Each slot gets the digest prepared in the highest view, or that of the null request.
 */
export function newViewPrePrepares(viewChanges: readonly Signed<ViewChange>[]): NewViewPlan {
  let stableCheckpoint: CheckpointProof | null = null;
  const highestPrepared = new Map<number, { readonly view: number; readonly digest: string }>();
  let maxPrepared = 0;
  for (const { body } of viewChanges) {
    const [first] = body.checkpoints;
    if (first && body.stable > (stableCheckpoint?.n ?? 0)) {
      const { digest } = first.body;
      stableCheckpoint = { n: body.stable, digest, checkpoints: body.checkpoints };
    }
    for (const { prePrepare } of body.prepared) {
      const { n, view, digest } = prePrepare.body;
      if (view >= (highestPrepared.get(n)?.view ?? -1)) highestPrepared.set(n, { view, digest });
      maxPrepared = Math.max(maxPrepared, n);
    }
  }
  const slots: { n: number; digest: string }[] = [];
  for (let n = (stableCheckpoint?.n ?? 0) + 1; n <= maxPrepared; n++) {
    slots.push({ n, digest: highestPrepared.get(n)?.digest ?? nullDigest });
  }
  return { stableCheckpoint, slots };
}

/**
 * Whether an honest replica is sure to have the batch of a slot that a NEW-VIEW would propose again, though its primary
 * may lack it. A certificate alone does not show that: a liar may have hidden it until the voters replaced the batch. Our
 * addition, since the paper's replicas keep every request until a checkpoint, however many views pass (P32).
 *
 * @param shown the certificates for this slot and digest, one for each VIEW-CHANGE that has one
 */
export function isBatchSurelyKept(
  n: number,
  shown: readonly PreparedCertificate[],
  { view, stable, provenCheckpoint, setting }: PbftState,
): boolean {
  // The slot is committed, so its batch is kept until a state replaces it.
  if (n <= (provenCheckpoint ?? stable).n) return true;
  // One of f + 1 replicas is honest, and keeps the batch of its certificate.
  if (shown.length >= weakQuorumOf(setting)) return true;
  // No view lies in between, in which the honest voters could have accepted another batch.
  return shown.some(({ prePrepare }) => prePrepare.body.view === view - 1);
}

/** Whether the NEW-VIEW is valid (P18). The host checks its signature. */
export function isValidNewView(newView: Signed<NewView>, setting: Setting): boolean {
  return reasonToRefuseNewView(newView, setting) === null;
}

/**
 * A NEW-VIEW needs its primary's signature and a quorum of valid view changes for its view. A backup recomputes the
 * pre-prepares (O) from these, and must get the same (§4.4; P18). Returns the first defect, or `null`.
 */
export function reasonToRefuseNewView(
  newView: Signed<NewView>,
  setting: Setting,
): NewViewRefusal | null {
  const { signer } = newView;
  const { view, viewChanges, prePrepares } = newView.body;
  if (signer !== primaryOf(view, setting)) return 'not-primary';
  const signers = new Set(viewChanges.map((viewChange) => viewChange.signer));
  if (signers.size !== viewChanges.length) return 'duplicate';
  if (signers.size < quorumOf(setting)) return 'too-few';
  for (const viewChange of viewChanges) {
    if (viewChange.body.view !== view) return 'other-view';
    if (!isValidViewChange(viewChange, setting)) return 'invalid-view-change';
  }
  const { slots } = newViewPrePrepares(viewChanges);
  const matchesPlan = ({ n, digest }: (typeof slots)[number], i: number): boolean => {
    const prePrepare = prePrepares[i];
    if (!prePrepare || prePrepare.signer !== signer) return false;
    const { body } = prePrepare;
    return body.view === view && body.n === n && body.digest === digest;
  };
  return slots.length === prePrepares.length && slots.every(matchesPlan)
    ? null
    : 'wrong-pre-prepares';
}

/**
 * Whether a pre-prepare of a valid NEW-VIEW drops a decision of an earlier view, which needs more than f Byzantine
 * replicas (§4.5.1; P31). A decision of the same view proves only that its primary signed two NEW-VIEWs. One of a later
 * view proves nothing: that view may have dropped a batch that never committed.
 */
export function contradictsDecision({ view, digest }: PrePrepare, decided: Commit): boolean {
  return decided.view < view && decided.digest !== digest;
}

// The rules of timers (§4.5.2): what a replica waits for, and for how long.

/**
 * Caps the exponential backoff, because people in a room would not wait any longer. The paper has no cap. With one,
 * progress needs delays below a known bound.
 */
const timerDoublingsMax = 6;

/**
 * The timers double with every f + 1 view changes that bring no progress (P19); in the paper, with every one. f primaries
 * in a row may be down or lie, so only the next failure shows that the timers are too short.
 */
export function backoffFactor({ failedViewCount, setting }: PbftState): number {
  return 2 ** Math.min(timerDoublingsMax, Math.floor(failedViewCount / weakQuorumOf(setting)));
}

/** The timer runs for one request, and stops only when that request executes (P14). */
export function isAwaitedExecuted({ awaitedRequest, requests }: PbftState): boolean {
  return awaitedRequest !== null && !requests.has(awaitedRequest);
}

/** Whether a batch of `requests` may leave others out for lack of room: it fills half a broadcast (P27, K25). */
export function isFull(requests: Iterable<SignedRequest>, { setting }: PbftState): boolean {
  const backups = setting.voters.length - 1;
  return broadcastLoadOf(firstBatch(requests, backups), backups) >= 1 / 2;
}

/** Whether a batch serves only members that have had no turn during this wait. So each member delays it once (P27). */
export function isFirstTurn(served: readonly QuotaId[], { servedMeanwhile }: PbftState): boolean {
  return served.length > 0 && !served.some((member) => servedMeanwhile.has(member));
}

/** An honest primary needs this many timeouts to serve a full room in which everybody sends the longest commands. */
const timeoutsWithoutTurnMax = 3;

/** Whether a member has waited too long for its turn, whatever else the primary has executed meanwhile (P30). */
export function isPassedOver(member: QuotaId, { timeoutsWithoutTurn }: PbftState): boolean {
  return (timeoutsWithoutTurn?.get(member) ?? 0) >= timeoutsWithoutTurnMax;
}

/**
 * Clients without a grant share one quota. Once one of their requests has executed, a backup stops waiting for the rest:
 * Sybil identities may have filled that quota at an honest primary. A real client sends its request again (P14, T10).
 */
export function endsUngrantedWait(executed: Batch, state: PbftState, service: Service): boolean {
  if (isActivePrimary(state) || !state.requests.holdsAnyOf(commonQuota)) return false;
  return executed.some(({ client }) => service.quotaOf(client) === commonQuota);
}

/** The count of failed view changes after a pending request has executed: progress resets the backoff. Our rule (P19). */
export function failuresAfterProgress(_state: PbftState): number {
  return 0;
}

// The rules of complaints, which an epoch may turn on. They only decide when a replica leaves its view. It is safe to
// leave at any time, so they matter for progress alone.

/**
 * A single complaint counts only if its signer sends it, so that nobody can replay a withdrawn one. This replica ignores
 * its own complaint if its wait ended while the host was signing (P24, P26).
 */
export function mayCountComplaint(
  { body, signer }: Signed<Complaint>,
  from: ReplicaId,
  { self, view, overdueWait, complaints, setting }: PbftState,
): boolean {
  if (!setting.complaints || signer !== from || !setting.voters.includes(signer)) return false;
  if (signer === self && overdueWait === null) return false;
  return (
    body.view > view && supersedesView(body.view, complaints.get(signer)?.body.view ?? 0, view)
  );
}

/**
 * Whether f + 1 distinct voters want `view`; then an honest one has timed out in the previous view (P24, P25). The
 * check uses no local state, because complaints that make one replica change views must convince all.
 */
export function isComplaintCertificate(
  complaints: readonly Signed<Complaint>[],
  view: number,
  setting: Setting,
): boolean {
  const signers = new Set(complaints.map(({ signer }) => signer));
  if (!setting.complaints || signers.size < weakQuorumOf(setting)) return false;
  return complaints.every(
    ({ body, signer }) => body.view === view && setting.voters.includes(signer),
  );
}

/**
 * Whether the replica still waits for the request or NEW-VIEW that it complained about. Other progress does not end a
 * complaint (P26). Neither does a turn for one member while another is passed over (P30): a primary could otherwise
 * calm the backups one after the other, by serving its accomplices.
 */
export function isStillOverdue(state: PbftState): boolean {
  const { overdueWait, awaitedRequest, awaitsNewView, timeoutsWithoutTurn } = state;
  if (overdueWait === 'new view') return awaitsNewView;
  if (overdueWait === awaitedRequest) return true;
  return [...(timeoutsWithoutTurn?.keys() ?? [])].some((member) => isPassedOver(member, state));
}

// The rules of read-only requests (§5.1), which an epoch may turn on. They say from which state a replica
// may answer. A client accepts a quorum of answers from the same state.

/**
 * The slot that must execute before a read is answered, because an answer must not depend on uncommitted requests
 * (§5.1). A client may have accepted a result that this replica rolled back, or executed before a crash, so the read
 * waits for the last such slot. The kept prepared certificates show which slots were executed tentatively (P15).
 */
export function minReadSlot({ setting, slots, executedAtCrash }: PbftState): number {
  if (!setting.tentative) return executedAtCrash;
  const prepared = [...slots.values()].filter((slot) => slot.preparedCertificate !== null);
  return Math.max(executedAtCrash, ...prepared.map(({ n }) => n));
}

/**
 * A read is answered only from a committed state that includes every slot up to its `minSlot`, and everything that its
 * client has seen.
 */
export function mayAnswerRead(read: WaitingRead, state: PbftState): boolean {
  if (state.tentativeSlot !== null) return false;
  return state.executed >= read.minSlot && state.executedCount >= read.query.minIndex;
}

/**
 * Signed statements prove themselves, so any replica may relay them. A replica that the primary leaves out can learn the
 * decisions from any other. Otherwise f replicas could stay behind for ever, and a client that needs 2f + 1 answers
 * would wait for ever (Berger, Reiser and Bessani, SRDS 2021).
 */
export function mayRelay(_signer: ReplicaId, _state: Pick<PbftState, 'self'>): boolean {
  return true;
}

// The rules of tentative execution (§5.1), which an epoch may turn on: which slot may execute before it is
// committed, how it is answered, and when it must be rolled back. At most one slot at a time is executed tentatively.

/**
 * §5.1: a prepared slot may execute tentatively once all slots below it are committed and executed. The
 * end of an epoch never does: others act on it at once, and cannot take that back.
 */
export function mayExecuteTentatively(slot: Slot, batch: Batch, state: PbftState): boolean {
  const { setting, isViewActive, view, executed, tentativeSlot } = state;
  if (!setting.tentative || !isViewActive || tentativeSlot !== null) return false;
  if (slot.n !== executed + 1 || slot.decision !== null) return false;
  if (slot.preparedCertificate?.prePrepare.body.view !== view) return false;
  return batch.every(({ command }) => command.op !== 'stop');
}

/** Results of uncommitted slots are answered as tentative, with the view (P1). No client counts them as final. */
export function isTentative(
  { index }: RequestOutcome,
  { executedCount: committed }: PbftState,
): boolean {
  return index > committed;
}

/**
 * A view change may put another batch into the slot. The result stands only if the same batch is committed there.
 *
 * @param committed digest of the committed batch; `null` if it is not known yet
 */
export function mustRollBack({ digest }: TentativeSlot, committed: string | null): boolean {
  return digest !== committed;
}
