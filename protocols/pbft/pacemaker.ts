/** How long each timer of a replica runs. */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { QuotaId } from '#protocols/shared/contract/service/rights.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { sendingAllowance } from '#protocols/shared/kit/requests/signed-requests.ts';
import { type Batch, requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { awaitsCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { transferProgressKey } from '#protocols/shared/slots/transfer.ts';
import { isLarge, primaryOf } from './setting.ts';
import {
  isActivePrimary,
  type Pbft,
  type PbftState,
  viewChangeSenders,
  slotsInOrder,
  timers,
} from './state.ts';
import { committedOutcome } from '#protocols/shared/slots/state.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

/** How often the status timer doubles at most while there is no progress. */
const statusDoublingsMax = 3;

/** Sets a timer that leads to a view change: one election timeout, with backoff after failed view changes (P14, P19). */
export function setViewTimer(pbft: Pbft, timer: string): void {
  const { effects, rules, state, context } = pbft;
  const { electionTicksMin, electionTicksMax } = context.timing;
  const factor = rules.backoffFactor(state);
  const allowance = sendingAllowance(pbft);
  effects.push({
    type: 'setTimer',
    timer,
    ticksMin: electionTicksMin * factor + allowance,
    ticksMax: electionTicksMax * factor + allowance,
  });
}

/** Starts the wait for the NEW-VIEW, unless it runs already (§4.5.2; P19). */
export function startNewViewTimer(pbft: Pbft): void {
  if (pbft.state.awaitsNewView) return;
  pbft.state.awaitsNewView = true;
  setViewTimer(pbft, timers.newView);
}

/** Cancels the timer that waits for the NEW-VIEW, if it is running (P19). */
export function cancelNewViewTimer({ state, effects }: Pbft): void {
  if (!state.awaitsNewView) return;
  state.awaitsNewView = false;
  effects.push({ type: 'cancelTimer', timer: timers.newView });
}

/** Cancels the request timer, if it is running (P14). */
export function cancelRequestTimer({ state, effects }: Pbft): void {
  if (state.awaitedRequest === null) return;
  state.awaitedRequest = null;
  effects.push({ type: 'cancelTimer', timer: timers.request });
}

/**
 * Stops the request timer once the awaited request has executed, and restarts it for the next pending request (§4.4;
 * P14). Called after every step.
 */
export function updateRequestTimer(pbft: Pbft): void {
  const { state, rules } = pbft;
  if (rules.isAwaitedExecuted(state)) cancelRequestTimer(pbft);
  const isBackup = state.isViewActive && primaryOf(state.view, state.setting) !== state.self;
  if (!isBackup || state.stopReason !== null) return cancelRequestTimer(pbft);
  if (state.awaitedRequest !== null) return;
  state.awaitedRequest = nextPendingRequest(pbft);
  state.servedMeanwhile.clear();
  if (state.awaitedRequest === null) return;
  setViewTimer(pbft, timers.request);
  if (state.setting.complaints && isLarge(state.setting)) startSilenceTimer(pbft);
}

/** The time for one broadcast of a primary, without the rounds of votes: three quarters of the shortest timeout. */
export const shortTimeoutOf = ({ electionTicksMin }: Timing): Ticks =>
  Math.ceil((3 * electionTicksMin) / 4);

/** A busy primary proposes, votes or answers a STATUS. A crashed one does not, so it needs less patience (P29). */
function startSilenceTimer(pbft: Pbft): void {
  pbft.state.isPrimarySilent = true;
  setShortTimer(pbft, timers.silence);
}

/** Sets a timer that ends before those of {@link setViewTimer}, and grows like them (P29, P32). */
export function setShortTimer(pbft: Pbft, timer: string): void {
  const { state, rules, context, effects } = pbft;
  const ticks =
    shortTimeoutOf(context.timing) * rules.backoffFactor(state) + sendingAllowance(pbft);
  effects.push({ type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks });
}

/** Records whom `batch` serves (P27, P30). Call it before `batch` executes. */
export function recordTurns(pbft: Pbft, batch: Batch): void {
  // Old requests and copies serve nobody, but a lying primary could fill a batch with them.
  const distinct = new Map(batch.map((request) => [requestKey(request), request]));
  const fresh = [...distinct.values()].filter((one) => committedOutcome(pbft, one) === null);
  const served = fresh.map(({ client }) => pbft.context.service.quotaOf(client));
  for (const member of served) pbft.state.timeoutsWithoutTurn?.delete(member);
  allowForBacklog(pbft, fresh, served);
}

/** Gives a busy primary more time, if it serves the members in turns. Our addition (P27). */
function allowForBacklog(pbft: Pbft, fresh: Batch, served: readonly QuotaId[]): void {
  const { state, rules } = pbft;
  const { service } = pbft.context;
  const { awaitedRequest, requests, servedMeanwhile } = state;
  if (!awaitedRequest || !requests.has(awaitedRequest) || !rules.isFull(fresh, state)) return;
  if (served.includes(service.quotaOf(awaitedRequest.client))) {
    // This member has had its turn, so the timer moves on to the next one.
    requests.endTurnOf(awaitedRequest);
    return cancelRequestTimer(pbft);
  }
  if (rules.isFirstTurn(served, state)) setViewTimer(pbft, timers.request);
  for (const member of served) servedMeanwhile.add(member);
}

/**
 * Every slot may start the request timer again, so that timer alone does not bound the wait of a member. This one does,
 * from the first slot that leaves a request waiting. Our addition (P30).
 */
export function startTurnTimer(pbft: Pbft): void {
  if (pbft.state.timeoutsWithoutTurn === null) countTimeoutWithoutTurn(pbft);
}

/** Adds a timeout for each member that still waits. Returns the oldest request of one that has waited too long (P30). */
export function countTimeoutWithoutTurn(pbft: Pbft): SignedRequest | null {
  const { state, rules, context, effects } = pbft;
  const before = state.timeoutsWithoutTurn;
  const oldestRequests = oldestRequestOfEachMember(pbft);
  state.timeoutsWithoutTurn = null;
  if (!state.isViewActive || isActivePrimary(state) || oldestRequests.size === 0) return null;

  state.timeoutsWithoutTurn = new Map();
  for (const member of oldestRequests.keys()) {
    const count = before?.get(member);
    // The timer itself has no backoff, so that it is short again as soon as the timeouts are.
    const waited = count === undefined ? 0 : count + 1 / rules.backoffFactor(state);
    state.timeoutsWithoutTurn.set(member, waited);
  }
  const ticks = context.timing.electionTicksMax + sendingAllowance(pbft);
  effects.push({ type: 'setTimer', timer: timers.turn, ticksMin: ticks, ticksMax: ticks });
  return [...oldestRequests].find(([member]) => rules.isPassedOver(member, state))?.[1] ?? null;
}

/** Forgets how long the members have waited, because that is no longer the fault of the primary (P30). */
export function cancelTurnTimer({ state, effects }: Pbft): void {
  if (state.timeoutsWithoutTurn === null) return;
  state.timeoutsWithoutTurn = null;
  effects.push({ type: 'cancelTimer', timer: timers.turn });
}

function oldestRequestOfEachMember(pbft: Pbft): Map<QuotaId, SignedRequest> {
  const oldest = new Map<QuotaId, SignedRequest>();
  for (const request of pbft.state.requests.roundRobin()) {
    const member = pbft.context.service.quotaOf(request.client);
    if (!oldest.has(member) && committedOutcome(pbft, request) === null)
      oldest.set(member, request);
  }
  return oldest;
}

/**
 * The next pending request, round robin over the members, or `null`. So a primary that censors one member is detected
 * even while it serves many requests of another.
 */
function nextPendingRequest(pbft: Pbft): SignedRequest | null {
  const committed = { outcomeOf: (request: ClientRequest) => committedOutcome(pbft, request) };
  return pbft.state.requests.unanswered(committed).next().value ?? null;
}

/** Called after every step: starts the status timer if something is outstanding. */
export function updateStatusTimer(pbft: Pbft): void {
  const { state, effects, context } = pbft;
  const isRunning = state.progressAtTimerStart !== null;
  if (isRunning || state.stopReason !== null) return;
  if (!hasOutstandingWork(state)) return;
  state.progressAtTimerStart = progressFingerprint(state);
  const ticks = Math.ceil(context.timing.electionTicksMin / 2) * 2 ** state.idleTimeoutCount;
  effects.push({ type: 'setTimer', timer: timers.status, ticksMin: ticks, ticksMax: ticks });
}

/** The status timer has expired. Returns whether there was no progress since it was set: a message may be lost. */
export function endStatusPeriod({ state }: Pbft): boolean {
  const isStalled = state.progressAtTimerStart === progressFingerprint(state);
  state.progressAtTimerStart = null;
  state.idleTimeoutCount = isStalled ? Math.min(state.idleTimeoutCount + 1, statusDoublingsMax) : 0;
  return isStalled && hasOutstandingWork(state);
}

function hasOutstandingWork(state: PbftState): boolean {
  return isWaitingForPeers(state) || laggingReplicas(state).length > 0;
}

/** Whether this replica waits for something from the others. */
export function isWaitingForPeers(state: PbftState): boolean {
  if (!state.isViewActive || state.requests.size > 0 || awaitsCheckpoint(state)) return true;
  if (state.slots.values().some((slot) => slot.n > state.executed)) return true;
  return seesLaterView(state);
}

/** Whether another replica votes in a later view. */
function seesLaterView({ slots, view }: PbftState): boolean {
  for (const { prepares, commits } of slots.values()) {
    for (const { body } of prepares.values()) if (body.view > view) return true;
    for (const { body } of commits.values()) if (body.view > view) return true;
  }
  return false;
}

/** The peers that may lag behind this replica, judging by their reported progress or by a complaint (P26). */
export function laggingReplicas(state: PbftState): ReplicaId[] {
  const { self, setting, peerProgress, complaints, view, isViewActive, executed } = state;
  if (!isViewActive) return [];
  return setting.voters.filter((id) => {
    if (id === self) return false;
    if ((complaints.get(id)?.body.view ?? 0) > view) return true;
    const position = peerProgress.get(id) ?? { view: 0, slot: 0 };
    return position.view < view || (position.view === view && position.slot < executed);
  });
}

/** The highest slot that each peer has reported; `Infinity` for a peer in a later view. */
export function highestPeerSlots({ peerProgress, view }: PbftState): number[] {
  return [...peerProgress.values()].map((other) => (other.view > view ? Infinity : other.slot));
}

/** A text that changes whenever this replica makes progress. */
function progressFingerprint(state: PbftState): string {
  const { view, isViewActive, executed, stable } = state;
  const next = slotsInOrder(state).find(({ n }) => n > executed);
  let phase = 'empty';
  if (next?.prePrepare) phase = 'pre-prepared';
  if (next?.preparedCertificate?.prePrepare.body.view === view) phase = 'prepared';
  if (!isViewActive) phase = `${viewChangeSenders(state).length} view changes`;
  return `${view} ${isViewActive} ${phase} ${stable.n} ${transferProgressKey(state)}`;
}
