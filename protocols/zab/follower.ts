/** Phases 1 to 3 at a follower (§IV of the paper, the steps that begin with f). It handles only its leader's messages. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  addPart,
  adoptCopy,
  beginCopy,
  isCopyComplete,
  bufferEntries,
  nextPartRequest,
} from '#protocols/shared/log/catching-up.ts';
import { appendTo, lastIndexOf, termAt } from '#protocols/shared/log/log.ts';
import type { Message } from './messages.ts';
import {
  acceptEpoch,
  adoptHistory,
  armTimer,
  changeRole,
  commitUpTo,
  historyOf,
  note,
  send,
  type Follower,
  type Zab,
  type ZabState,
} from './state.ts';

// ── Phase 1: discovery ──────────────────────────────────────────────────────────────────────────────────────────────

/** §IV, step f.1.1: tells the elected `leader` the last epoch that it has accepted. */
export function becomeFollower(zab: Zab, leader: ReplicaId): void {
  const follower: Follower = { name: 'follower', leader, transfer: null };
  changeRole(zab, follower);
  note(zab, { note: 'following', leader });
  armTimer(zab, 'election');
  requestFromLeader(zab, follower);
}

/** Asks for the next part of the history, or else begins discovery. The timer repeats this while an answer is missing. */
function requestFromLeader(zab: Zab, { leader, transfer }: Follower): void {
  const { currentTerm: epoch, phase } = zab.state;
  if (!transfer && phase === 'broadcast') return;
  if (transfer)
    send(zab, [leader], { type: 'GetHistory', epoch, wanted: nextPartRequest(transfer) });
  else send(zab, [leader], { type: 'FollowerInfo', acceptedEpoch: epoch });
  armTimer(zab, 'retry');
}

/** Repeats the request that has got no answer. Our addition, since messages get lost. */
export function onRetryTimeout(zab: Zab, follower: Follower): void {
  if (follower.transfer) follower.transfer.window.timeouts++;
  requestFromLeader(zab, follower);
}

/** §IV, step f.1.2: promises a higher epoch to its leader, and answers with its `currentEpoch` and its last zxid (ZB2). */
export function onNewEpoch(zab: Zab, follower: Follower, message: Message<'NewEpoch'>): void {
  const { state, rules } = zab;
  const { leader } = follower;
  const { epoch } = message;
  if (epoch < state.currentTerm) return;

  if (epoch > state.currentTerm) {
    changeRole(zab, { name: 'follower', leader, transfer: null });
    acceptEpoch(zab, epoch, leader);
    note(zab, { note: 'promised', epoch, leader });
  }
  const isPromise = rules.hasPromised(state, leader);
  send(zab, [leader], { type: 'AckEpoch', epoch, history: historyOf(state), isPromise });
  armTimer(zab, 'election');
  armTimer(zab, 'retry');
}

// ── Phase 2: synchronisation ────────────────────────────────────────────────────────────────────────────────────────

/** §IV, step f.2.1: collects the leader's history. Once it has all, it writes that with the new `currentEpoch` (ZB4). */
export function onNewLeader(zab: Zab, follower: Follower, message: Message<'NewLeader'>): void {
  const { state } = zab;
  const { epoch, part } = message;
  if (epoch !== state.currentTerm) return;

  armTimer(zab, 'election');
  if (state.phase === 'discovery') state.phase = 'synchronisation';
  const hasAsked = follower.transfer !== null;
  const transfer = follower.transfer ?? beginCopy(follower.leader, lastSharedIndex(state, message));
  follower.transfer = transfer;
  const isUseful = addPart(transfer, part);
  // A duplicate or out-of-order part triggers no new request, or requests would multiply.
  if (!isUseful && hasAsked) return;
  if (!isCopyComplete(transfer)) return requestFromLeader(zab, follower);

  follower.transfer = null;
  const writes = adoptCopy(zab, transfer);
  if (!writes) return;
  const isNewEpoch = state.currentEpoch !== epoch;
  adoptHistory(zab, follower.leader, writes);
  armTimer(zab, 'retry');
  if (isNewEpoch) note(zab, { note: 'synchronised', epoch, last: lastIndexOf(state.log) });
}

/**
 * Resumes a paused state transfer: the leader's pings were only queued behind this part. That is safe, since the replica
 * has promised no other epoch meanwhile (K24).
 */
export function resumeTransfer(zab: Zab, follower: Follower, message: Message<'NewLeader'>): void {
  if (message.epoch !== zab.state.currentTerm) return;
  changeRole(zab, follower);
  note(zab, { note: 'following', leader: follower.leader });
  armTimer(zab, 'retry');
  onNewLeader(zab, follower, message);
}

/** The last index up to which this follower's log is known to match that of the leader that sent `message`. */
function lastSharedIndex(state: ZabState, message: Message<'NewLeader'>): number {
  // A log with this `currentEpoch` is a prefix of the leader's, and was acknowledged: a late message must not shorten it.
  if (state.currentEpoch === message.epoch) return lastIndexOf(state.log);
  const { after } = message.part;
  return termAt(state.log, after) === message.afterEpoch ? after : state.commitIndex;
}

// ── Phase 3: broadcast ──────────────────────────────────────────────────────────────────────────────────────────────

/** §IV, phase 3: only an established leader sends these messages. They count once the follower has its history (ZB6). */
export function onBroadcast(
  zab: Zab,
  follower: Follower,
  message: Message<'UpToDate' | 'Propose' | 'Commit' | 'Ping'>,
): void {
  const { state } = zab;
  const isElectedAgain = message.epoch > state.currentTerm && state.phase === 'broadcast';
  if (isElectedAgain) return becomeFollower(zab, follower.leader);
  if (message.epoch !== state.currentTerm) return;
  const isSynchronised = state.currentEpoch === message.epoch;
  if (!isSynchronised) {
    if (message.type === 'Propose') bufferProposal(follower, message);
    return;
  }

  state.phase = 'broadcast';
  state.leaderId = follower.leader;
  armTimer(zab, 'election');
  switch (message.type) {
    case 'Propose':
      return onPropose(zab, follower, message);
    case 'Ping':
      return onPing(zab, follower, message);
    case 'UpToDate':
    case 'Commit':
      // The commit of the history (step f.2.2), or of a proposal (phase 3).
      return commitUpTo(zab, message.commit);
  }
}

/** §IV, phase 3: appends proposals in order and without a gap, writes them, and then acknowledges (ZB6, ZB7). */
function onPropose(zab: Zab, follower: Follower, message: Message<'Propose'>): void {
  const { state, rules, effects } = zab;
  const { log, currentTerm: epoch } = state;
  const last = lastIndexOf(log);
  if (message.after > last) {
    fetchMissingEntries(zab, follower);
    return bufferProposal(follower, message);
  }
  const newEntries = message.entries.slice(last - message.after);
  if (newEntries.length === 0) return;

  // Abandon any state transfer in progress: its result would lack these entries.
  follower.transfer = null;
  appendTo(log, newEntries);
  effects.push({ type: 'persist', writes: rules.entryWrites(last + 1, newEntries) });
  send(zab, [follower.leader], { type: 'Ack', epoch, index: lastIndexOf(log), round: 0 });
}

/** Answers the heartbeat of §V, and learns from it of lost commits and lost proposals (ZB6, ZB8). */
function onPing(zab: Zab, follower: Follower, ping: Message<'Ping'>): void {
  commitUpTo(zab, ping.commit);
  const last = lastIndexOf(zab.state.log);
  if (ping.last > last) fetchMissingEntries(zab, follower);
  send(zab, [follower.leader], { type: 'Ack', epoch: ping.epoch, index: last, round: ping.round });
}

/** Starts a state transfer for everything after the end of its log, unless one is running. */
function fetchMissingEntries(zab: Zab, follower: Follower): void {
  if (follower.transfer) return;
  follower.transfer = beginCopy(follower.leader, lastIndexOf(zab.state.log));
  requestFromLeader(zab, follower);
}

/** Buffers a proposal that is ahead of the log, to be appended when the state transfer completes. */
function bufferProposal({ transfer }: Follower, message: Message<'Propose'>): void {
  if (transfer) bufferEntries(transfer, message.after, message.entries);
}
