/** The pacemaker: timers and view synchronisation. */
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { sendingAllowance } from '#protocols/shared/kit/requests/signed-requests.ts';
import { delayBoundOf } from '#protocols/shared/contract/timing.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { voteToBeSigned } from './certificates.ts';
import { learnSyncInfo, learnTimeouts, onVote, sendVote } from './ordering.ts';
import { resendRequests, hasPendingRequests } from './clients.ts';
import { safetyWrite } from './durable.ts';
import {
  isLinear,
  linearWaitTicks,
  loadOf,
  suspectLeader,
  suspectSilentVoters,
  timeoutCollector,
  type ViewWait,
} from './linear-view-change.ts';
import type { HotStuffMessage, SyncInfo, Timeout } from './messages.ts';
import {
  currentLeader,
  lastEndedView,
  type HotStuff,
  type HotStuffState,
  note,
  otherVoters,
  send,
  syncInfoOf,
  timers,
} from './state.ts';

// The timers of a replica.

/** Called after every step. The timer runs while there is something to do, and starts again in each view (C25). */
export function updateViewTimer(hotStuff: HotStuff): void {
  const { state, effects, rules } = hotStuff;
  const isBusy = state.stopped === null && hasPendingWork(hotStuff);
  if (!isBusy) {
    if (state.viewTimerFor !== null) effects.push({ type: 'cancelTimer', timer: timers.view });
    state.viewTimerFor = null;
    return;
  }
  const wait = viewWaitOf(hotStuff);
  if (state.viewTimerFor === state.view && !mustRestartTimer(state, wait)) return;
  state.viewWait = wait;
  state.viewTimerVote = state.lastVote;
  state.viewTimerFor = state.view;
  const [ticksMin, ticksMax] = waitTicks(hotStuff, wait);
  const factor = rules.backoffFactor(state);
  const allowance = sendingAllowance(hotStuff);
  effects.push({
    type: 'setTimer',
    timer: timers.view,
    ticksMin: ticksMin * factor + allowance,
    ticksMax: ticksMax * factor + allowance,
  });
}

function viewWaitOf(hotStuff: HotStuff): ViewWait {
  const { state } = hotStuff;
  if (state.collection?.view === state.view) return 'collector';
  if (!isShortTimerAllowed(hotStuff)) return isLeaderSilent(state) ? 'suspect' : 'leader';
  if (state.firstProposal || state.suspects.size === 0) return 'leader';
  const leader = currentLeader(state);
  return leader !== null && state.suspects.has(leader) ? 'suspect' : 'leader';
}

/** The short times of the linear pacemaker are for a view's first timeout. Repeating it sooner would not help. */
function isShortTimerAllowed(hotStuff: HotStuff): boolean {
  return isLinear(hotStuff) && hotStuff.state.lastTimeout?.view !== hotStuff.state.view;
}

/**
 * Within a view, the timer starts again when a suspect turns out to be up. The linear pacemaker also starts it with
 * each vote, so that its time is for one round trip, however many phases a view has (C32).
 */
function mustRestartTimer(state: HotStuffState, wait: ViewWait): boolean {
  const { viewWait, viewTimerVote, lastVote, setting } = state;
  if (wait !== viewWait && wait !== 'suspect') return true;
  return lastVote !== viewTimerVote && setting.pacemaker === 'linear';
}

/** The range of the view timer, before it grows. */
function waitTicks(hotStuff: HotStuff, wait: ViewWait): readonly [min: Ticks, max: Ticks] {
  const { timing } = hotStuff.context;
  if (wait === 'leader' && !isShortTimerAllowed(hotStuff)) {
    return [timing.electionTicksMin, timing.electionTicksMax];
  }
  const ticks = isLinear(hotStuff)
    ? linearWaitTicks(wait, timing, loadOf(hotStuff.state))
    : delayBoundOf(timing);
  return [ticks, ticks];
}

/**
 * Whether this view's leader has been silent for a whole timeout already: it should have counted the votes of the last
 * view (C27), and it has sent neither a block nor a timeout. It then gets only the time of one more message (C29).
 */
function isLeaderSilent(state: HotStuffState): boolean {
  const { view, lastTimeout, highQC, firstProposal, timeouts } = state;
  if (lastTimeout?.view !== view - 1 || firstProposal) return false;
  if (highQC.view !== view - 1 || highQC.phase !== 'generic') return false;
  const leader = currentLeader(state);
  return leader !== null && (timeouts.get(leader)?.body.view ?? 0) < view - 1;
}

function hasPendingWork(hotStuff: HotStuff): boolean {
  return (
    hotStuff.state.blockFetch !== null ||
    hasPendingRequests(hotStuff) ||
    hasUnprovenCommit(hotStuff)
  );
}

/**
 * Whether `highQC` and its block fail to prove that the last commands are committed (C19). The timer then runs even if
 * this replica knows of the commit from elsewhere, because a peer that does not must not time out alone. Uncertified
 * blocks are ignored, since some replicas may not have seen them.
 */
function hasUnprovenCommit({ state, rules }: HotStuff): boolean {
  const { highQCBlock } = state;
  if (!highQCBlock) return false;
  const { commandHeight } = highQCBlock;
  const byCertificate = rules.committedBy(highQCBlock, rules.phases[0]);
  const committedHeight = Math.max(highQCBlock.committedHeight, byCertificate?.height ?? 0);
  return rules.needsEmptyBlock({ commandHeight, committedHeight }, state);
}

/** Starts the timer for polling lagging replicas. It runs only while the chain is idle. Called after every step. */
export function updateLaggardTimer({ state, effects, context }: HotStuff): void {
  if (state.stopped !== null) return;
  if (state.viewTimerFor !== null || state.isLaggardTimerSet) return;
  if (laggingPeers(state).length === 0) return;
  state.isLaggardTimerSet = true;
  const { electionTicksMin: ticksMin, electionTicksMax: ticksMax } = context.timing;
  effects.push({ type: 'setTimer', timer: timers.laggards, ticksMin, ticksMax });
}

/** The voters that last reported a lower view than this replica. A false report harms only its sender. */
export function laggingPeers({ self, setting, peerViews }: HotStuffState): ReplicaId[] {
  const ownView = peerViews.get(self) ?? 0;
  return setting.voters.filter((id) => (peerViews.get(id) ?? 0) < ownView);
}

// How replicas enter a view and leave it together (C20 to C24).

/**
 * Gives up the view, since nothing was committed in time. The timeout is repeated unchanged as long as the view lasts.
 * Not in the paper, which leaves the pacemaker open: this is DiemBFT's (C21).
 */
export function onViewTimeout(hotStuff: HotStuff): void {
  const { lastTimeout, view } = hotStuff.state;
  if (lastTimeout?.view !== view) return timeOutView(hotStuff, 'late');
  broadcastTimeout(hotStuff, lastTimeout);
  resendRequests(hotStuff);
}

/** Stores and sends a timeout. From now on the replica gives no vote in this view (C9). */
function timeOutView(hotStuff: HotStuff, reason: 'late' | 'others'): void {
  const { state, effects } = hotStuff;
  const { view, highQC } = state;
  if (isLinear(hotStuff)) suspectLeader(hotStuff);
  const collector = isLinear(hotStuff) ? timeoutCollector(hotStuff) : null;
  const timeout: Timeout = { kind: 'TIMEOUT', view, highView: highQC.view };
  state.lastTimeout = timeout;
  state.lastVotedView = Math.max(state.lastVotedView, view);
  state.failedViewCount++;
  // The quorum may need a voter that once signed a false share. So each gets another chance.
  state.badShareSigners.clear();
  effects.push({ type: 'persist', writes: [safetyWrite(state)] });
  note(hotStuff, { note: 'timedOut', view, leader: currentLeader(state), reason });
  // Only the collector gets f + 1 timeouts, unless they go to all already.
  if (collector === state.self || (collector !== null && reason === 'late')) {
    state.collection = { view, collector };
    return sendTimeout(hotStuff, timeout, [...new Set([state.self, collector])]);
  }
  broadcastTimeout(hotStuff, timeout);
  if (reason === 'late') resendRequests(hotStuff);
}

/** Sends a timeout to all: at once under Diem's pacemaker (C21), and under the linear one if its collector fails (C31). */
export function broadcastTimeout(hotStuff: HotStuff, timeout: Timeout): void {
  hotStuff.state.collection = null;
  if (isLinear(hotStuff)) suspectSilentVoters(hotStuff);
  sendTimeout(hotStuff, timeout, hotStuff.state.setting.voters);
}

/** Sends a timeout with sync info (C23), and with the last vote, since the leader that got it may be down (C27). */
function sendTimeout(hotStuff: HotStuff, timeout: Timeout, to: readonly ReplicaId[]): void {
  const { state } = hotStuff;
  const { self, lastVote, highQC, setting } = state;
  const shouldSend = lastVote?.phase === 'generic' && lastVote.view > highQC.view;
  send(hotStuff, to, {
    type: 'TIMEOUT',
    statement: toBeSigned(self, timeout),
    sync: syncInfoOf(state),
    vote: shouldSend ? voteToBeSigned(self, lastVote, setting) : null,
  });
}

/**
 * Keeps another replica's timeout, and learns the certificates and the vote that come with it. Not in the paper: this
 * is DiemBFT's pacemaker (C20 to C23, C27).
 */
export function onTimeoutMessage(
  hotStuff: HotStuff,
  from: ReplicaId,
  { statement, sync, vote }: Extract<HotStuffMessage, { type: 'TIMEOUT' }>,
): void {
  const { state, rules } = hotStuff;
  if (!state.setting.voters.includes(statement.signer)) return;
  if (!rules.mayCountTimeout(statement, sync.highQC)) return refuseCertificate(hotStuff, from);
  if (!learnSyncInfo(hotStuff, sync)) return refuseCertificate(hotStuff, from);
  if (vote) onVote(hotStuff, vote);
  // A replica whose timeout went to one collector has heard nobody else's, and would take them all for laggards.
  if (from !== state.self || !state.collection) {
    answerSync(hotStuff, from, { sync, view: statement.body.view });
  }
  const { signer } = statement;
  const existing = state.timeouts.get(signer);
  if (rules.replacesTimeout(statement, existing, state.view)) state.timeouts.set(signer, statement);
}

/**
 * Leaves each view that a quorum has given up (C20), and then joins f + 1 that give up the current one (C22). Called
 * after every step.
 */
export function processTimeouts(hotStuff: HotStuff): void {
  const { state, rules } = hotStuff;
  if (state.stopped !== null) return;
  for (;;) {
    const tc = rules.timeoutQuorum(state.view, state);
    if (!tc) break;
    learnTimeouts(hotStuff, tc, state.view);
  }
  if (state.lastTimeout?.view !== state.view && rules.mustJoinTimeout(state)) {
    timeOutView(hotStuff, 'others');
  }
}

/** A collector tells all that the view has ended, unless its own block has just done so (C31). Called after every step. */
export function announceViewEnd(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  const { collection, view } = state;
  // The votes that came with the timeouts may still be on their way to a certificate.
  if (!collection || collection.view === view || state.voteBeingAggregated) return;
  state.collection = null;
  if (collection.collector !== state.self || state.firstProposal || state.stopped !== null) return;
  // This also answers the timeouts that arrive after the quorum.
  const uninformed = otherVoters(state).filter((id) => maySendSync(hotStuff, id));
  if (state.proposedView < view && uninformed.length > 0) sendSync(hotStuff, uninformed);
}

/** A peer gets the same certificates once in a period of the rate limit (K11). */
function maySendSync(hotStuff: HotStuff, to: ReplicaId): boolean {
  const { view, highQC } = hotStuff.state;
  return mayAnswer(hotStuff, to, `sync ${view} ${highQC.view}`);
}

/** Sends sync info to a replica that is behind or asks for it (C23). */
function answerSync(
  hotStuff: HotStuff,
  from: ReplicaId,
  { sync, view, asks = false }: { sync: SyncInfo; view: number; asks?: boolean },
): void {
  const { state } = hotStuff;
  recordPeerView(hotStuff, from, view);
  const shouldSend =
    asks ||
    view < state.view ||
    sync.highQC.view < state.highQC.view ||
    (sync.decided?.view ?? 0) < (state.decided?.view ?? 0);
  if (shouldSend && maySendSync(hotStuff, from)) sendSync(hotStuff, [from]);
}

/**
 * Learns the certificates of another replica, and answers with its own if that replica is behind or asks. Not in the
 * paper: this is DiemBFT's sync info (C23).
 */
export function onSync(
  hotStuff: HotStuff,
  from: ReplicaId,
  { sync, asks }: Extract<HotStuffMessage, { type: 'SYNC' }>,
): void {
  if (!learnSyncInfo(hotStuff, sync)) return refuseCertificate(hotStuff, from);
  answerSync(hotStuff, from, { sync, view: lastEndedView(sync) + 1, asks });
  remindLeader(hotStuff, from, sync);
}

/** How often a leader is reminded in one period of the rate limit (K11). It may restart more than once in that time. */
const remindersMax = 4;

/**
 * Repeats the vote, the NEW-VIEW and the requests that `peer` needs as a leader. It keeps these only in memory, so a restart loses
 * them, and in a resting chain nothing else would bring them back before a timeout (C30).
 */
function remindLeader(hotStuff: HotStuff, peer: ReplicaId, sync: SyncInfo): void {
  const { state, rules } = hotStuff;
  const { lastVote, view, newViewSentFor, firstProposal } = state;
  const votedBlock = lastVote && state.nodes.get(lastVote.block);
  const needsVote =
    votedBlock &&
    lastVote.view > lastEndedView(sync) &&
    rules.collectorOf(lastVote, votedBlock, state.setting) === peer;
  if (needsVote && mayAnswer(hotStuff, peer, 'vote', remindersMax)) {
    sendVote(hotStuff, lastVote, votedBlock);
  }
  const needsNewView =
    rules.phases.length > 1 &&
    view === newViewSentFor &&
    !firstProposal &&
    currentLeader(state) === peer;
  if (needsNewView && mayAnswer(hotStuff, peer, 'new view', remindersMax)) {
    send(hotStuff, [peer], { type: 'NEW-VIEW', view, sync: syncInfoOf(state) });
  }
  const mustPropose = needsVote || (!firstProposal && currentLeader(state) === peer);
  const needsRequests = mustPropose && state.setting.pacemaker === 'linear';
  if (needsRequests && mayAnswer(hotStuff, peer, 'requests', remindersMax)) {
    resendRequests(hotStuff, [peer]);
  }
}

function sendSync(hotStuff: HotStuff, to: readonly ReplicaId[], asks = false): void {
  send(hotStuff, to, { type: 'SYNC', sync: syncInfoOf(hotStuff.state), asks });
}

/** Records the highest view that a replica has reported. */
export function recordPeerView({ state }: HotStuff, id: ReplicaId, view: number): void {
  if (!state.setting.voters.includes(id) || view <= (state.peerViews.get(id) ?? 0)) return;
  state.peerViews.set(id, view);
}

/**
 * Polls the replicas that may be lagging. An idle cluster sends nothing, so a replica that was offline would otherwise
 * catch up only with the next command. Our addition (C23).
 */
export function onLaggardsTimeout(hotStuff: HotStuff): void {
  const { state } = hotStuff;
  state.isLaggardTimerSet = false;
  const lagging = laggingPeers(state);
  // Poll lagging replicas only while the chain is idle. Otherwise normal messages bring them up to date.
  if (state.viewTimerFor === null && lagging.length > 0) sendSync(hotStuff, lagging, true);
}

/** Sends sync info to all after a restart or a sleep. Peers that are ahead respond with theirs. */
export function broadcastSync(hotStuff: HotStuff): void {
  sendSync(hotStuff, otherVoters(hotStuff.state));
}

function refuseCertificate(hotStuff: HotStuff, from: ReplicaId): void {
  note(hotStuff, { note: 'certificateRefused', from });
}
