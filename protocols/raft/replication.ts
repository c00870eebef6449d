/** Log replication: a leader sends entries, followers store them, and all apply committed entries (§5.3, §5.4.2). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { replaceLogFrom } from '#protocols/shared/log/durable.ts';
import { applyCommitted } from '#protocols/shared/log/execution.ts';
import {
  appendTo,
  entriesFrom,
  bytesOfEntries,
  lastIndexOf,
  type LogEntry,
  type LogPosition,
  configurationAt,
  termAt,
} from '#protocols/shared/log/log.ts';
import { maySendEntries } from '#protocols/shared/log/quota.ts';
import { initialLeaderRole, type LeaderHooks } from '#protocols/shared/log/state.ts';
import type { RaftNote } from './events.ts';
import type { AppendEntries, AppendEntriesResponse, InstallSnapshotResponse } from './messages.ts';
import { hasUplinkFor, pacedBytesOf } from './pacing.ts';
import {
  switchToSnapshot,
  onRefusalDuringTransfer,
  recordChunkAck,
  sendChunks,
} from './snapshots.ts';
import {
  armCheckQuorumTimer,
  armCommitNoticeTimer,
  armHeartbeatTimer,
  armLeaseTimer,
  becomeFollower,
  configurationOf,
  cancelTimer,
  followLeader,
  followersOf,
  adoptTerm,
  maySendAppend,
  initialProgress,
  type Leader,
  type Progress,
  type Raft,
  setMatchIndex,
  setNextIndex,
  recordAppendSent,
  refuseStaleTerm,
  startProbe,
  stopVoting,
} from './state.ts';
import { membersOf } from './voters.ts';

// The leader appends entries, tracks what its followers hold, commits, and sends commit notifications (§5.3, §5.4.2).

/** §5.2, §8: becomes leader and at once appends a no-op of its own term (R11). */
export function becomeLeader(raft: Raft, votes: readonly ReplicaId[]): void {
  const { state, rules, effects } = raft;
  const term = state.currentTerm;
  const lastIndex = lastIndexOf(state.log);
  const progress = new Map<ReplicaId, Progress>();
  const committedConfigIndex = configurationAt(state.log.configurations, state.commitIndex).index;
  // A removed replica needs the entry that removes it (R33). So this includes the members of the last configuration
  // known to be committed, and of all later ones.
  for (const { index, configuration } of state.log.configurations) {
    if (index < committedConfigIndex) continue;
    for (const id of membersOf(configuration)) progress.set(id, initialProgress(lastIndex));
  }
  progress.set(state.self, initialProgress(lastIndex));
  const leader: Leader = {
    progress,
    membershipChange: null,
    committedConfigIndex,
    recentActive: new Set(),
    leaseRound: null,
    transfer: null,
    hasSentTimeoutNow: false,
    ...initialLeaderRole(),
  };
  state.role = leader;
  state.leaderId = state.self;
  effects.push({ type: 'note', note: { note: 'becameLeader', term, votes: [...votes] } });
  cancelTimer(raft, 'election');
  armHeartbeatTimer(raft);
  armCheckQuorumTimer(raft);
  appendAsLeader(raft, leader, rules.leaderNoop(term));
}

/**
 * §5.3: the leader adds entries to its log and sends them to all followers at once. It does not wait for its own disk;
 * only its acknowledgement to itself does (K4).
 */
export function appendAsLeader(raft: Raft, leader: Leader, entries: readonly LogEntry[]): void {
  const { state, rules, effects } = raft;
  const firstIndex = lastIndexOf(state.log) + 1;
  appendTo(state.log, entries);
  sendEntries(raft, leader, followersOf(leader, state.self));
  const writes = rules.entryWrites(firstIndex, entries);
  if (writes.length > 0) effects.push({ type: 'persist', writes });
  const message: AppendEntriesResponse = {
    type: 'AppendEntriesResponse',
    success: true,
    term: state.currentTerm,
    matchIndex: lastIndexOf(state.log),
    round: leader.round,
  };
  effects.push({ type: 'send', to: [state.self], message });
}

/** §5.2: heartbeats prevent elections. Each asks about the entry before `nextIndex`, which detects lost messages. */
export function onHeartbeatTimeout(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name !== 'leader') return;
  const { timing } = raft.context;
  const refillBytes = (limits.resentBytesMax * timing.heartbeatTicks) / retryPeriodOf(timing);
  for (const { sendQuota } of leader.progress.values()) {
    sendQuota.resentBytes = Math.max(0, sendQuota.resentBytes - Math.ceil(refillBytes));
  }
  beginHeartbeatRound(raft, leader);
  armHeartbeatTimer(raft);
}

/** Starts a heartbeat round: one message to every follower. The answers prove that they still follow (R36). */
function beginHeartbeatRound(raft: Raft, leader: Leader): void {
  leader.round++;
  sendHeartbeats(raft, leader);
}

/**
 * Dissertation §6.2: a leader that no majority answers steps down (R25). It would only block an election and keep
 * clients waiting.
 */
export function onCheckQuorumTimeout(raft: Raft): void {
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return;
  if (!rules.isQuorumActive(leader.recentActive.add(state.self), configurationOf(state))) {
    return becomeFollower(raft, state.currentTerm, 'quorum-lost');
  }
  leader.recentActive.clear();
  armCheckQuorumTimer(raft);
}

/** §5.3: updates `matchIndex` and `nextIndex`, commits what a majority holds (R17), and sends the next entries. */
export function onAppendEntriesResponse(
  raft: Raft,
  from: ReplicaId,
  response: AppendEntriesResponse,
): void {
  adoptTerm(raft, response.term);
  const { state, rules, effects } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return;
  const progress = leader.progress.get(from);
  if (!progress) return;
  if (response.term === state.currentTerm) progress.lastActiveRound = leader.round;
  if (!rules.mayCountAcknowledgement(response, state)) {
    if (response.term < state.currentTerm || !response.success) return;
    const { matchIndex } = response;
    effects.push({ type: 'note', note: { note: 'acknowledgementIgnored', from, matchIndex } });
    return;
  }
  leader.recentActive.add(from);
  progress.ackedRound = rules.ackedRoundAfter(progress.ackedRound, response, leader.round);
  if (!response.success) return onAppendRefused(raft, leader, from, response);
  const { transfer } = progress;
  const { matchIndex } = response;
  const isCompacted = rules.isCompacted(state.log, matchIndex + 1);
  if (transfer && (!isCompacted || matchIndex >= transfer.snapshot.lastIncludedIndex)) {
    startProbe(progress, rules.matchIndexAfter(progress.matchIndex, matchIndex) + 1);
  }
  setMatchIndex(progress, rules.matchIndexAfter(progress.matchIndex, matchIndex), leader.round);
  setNextIndex(progress, rules.nextIndexAfter(progress.nextIndex, matchIndex));
  const hasCommitted = advanceCommitIndex(raft, leader);
  const responder = from === state.self ? [] : [from];
  sendEntries(raft, leader, responder);
  if (state.commitIndex < lastIndexOf(state.log)) return;
  const toNotify = hasCommitted ? followersOf(leader, state.self) : responder;
  if (toNotify.some((id) => needsCommitNotice(raft, leader, id))) armCommitNoticeTimer(raft);
}

/**
 * §5.3: the follower's log does not match, so the leader probes further back (R16). If the follower has lost
 * acknowledged entries, its match index is reset; the commit index stays (R42).
 */
function onAppendRefused(
  raft: Raft,
  leader: Leader,
  from: ReplicaId,
  refusal: Extract<AppendEntriesResponse, { success: false }>,
): void {
  const { state, rules, effects } = raft;
  const progress = leader.progress.get(from) as Progress;
  if (rules.hasLostEntries(progress, refusal, leader.round)) {
    const { matchIndex } = progress;
    effects.push({ type: 'note', note: { note: 'entriesLost', from, matchIndex } });
    progress.matchIndex = 0;
    startProbe(progress, refusal.prevLogIndex + 1);
  }
  if (progress.transfer) return onRefusalDuringTransfer(raft, from, progress, refusal);
  const nextIndex = rules.nextIndexAfterReject(state.log, progress, refusal);
  if (nextIndex === null) return;
  startProbe(progress, nextIndex);
  sendEntries(raft, leader, [from]);
}

/** §7: the follower says how much of a snapshot it holds. Once it has all of it, entries follow. */
export function onInstallSnapshotResponse(
  raft: Raft,
  from: ReplicaId,
  response: InstallSnapshotResponse,
): void {
  adoptTerm(raft, response.term);
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader' || response.term !== state.currentTerm) return;
  const progress = leader.progress.get(from);
  if (!progress) return;
  const { installed, lastIncludedIndex } = response;
  if (lastIncludedIndex > lastIndexOf(state.log)) return;
  leader.recentActive.add(from);
  progress.lastActiveRound = leader.round;
  if (installed) {
    const matchIndex = rules.matchIndexAfter(progress.matchIndex, lastIncludedIndex);
    setMatchIndex(progress, matchIndex, leader.round);
    progress.nextIndex = rules.nextIndexAfter(progress.nextIndex, lastIncludedIndex);
  }
  recordChunkAck(raft, from, progress, response);
  sendEntries(raft, leader, [from]);
}

/**
 * Tells the followers of a commit in a message of its own, since no append was sent in time to carry it. Our addition
 * to §5.3 (R20).
 */
export function onCommitNoticeTimeout(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name === 'leader') broadcastCommit(raft, leader);
}

/** Commits what a quorum of the current configuration holds (R17, R31). Returns whether anything was committed. */
function advanceCommitIndex(raft: Raft, leader: Leader): boolean {
  const { state, rules } = raft;
  const { progress } = leader;
  const index = rules.quorumIndex(
    (id) => progress.get(id)?.matchIndex ?? 0,
    configurationOf(state),
  );
  if (!rules.mayCommit(index, state)) return false;
  state.commitIndex = index;
  applyCommitted(raft);
  return true;
}

// What a leader sends its followers: entries, commit notifications, heartbeats (§5.2, §5.3).

/** Sends each of `targets` the entries it lacks, or the snapshot, within the in-flight window (R21) and the rate limit (K11). */
function sendEntries(raft: Raft, leader: Leader, targets: readonly ReplicaId[]): void {
  const { state, rules } = raft;
  const lastIndex = lastIndexOf(state.log);
  const outbox: AppendOutbox = [];
  for (const target of targets) {
    const progress = leader.progress.get(target);
    if (!progress) continue;
    if (rules.isCompacted(state.log, progress.nextIndex) && maySendAppend(progress)) {
      switchToSnapshot(raft, target, progress);
      sendChunks(raft, target, progress);
    }
    let { nextIndex } = progress;
    while (nextIndex <= lastIndex && maySendAppend(progress)) {
      const entries =
        queuedAppendAt(outbox, nextIndex)?.message.entries ?? entriesFrom(state.log, nextIndex);
      const after = nextIndex - 1;
      const last = after + entries.length;
      const bytes = pacedBytesOf(entries, leader);
      if (bytes > 0 && !hasUplinkFor(bytes, raft, leader)) break;
      if (
        !maySendEntries(progress.sendQuota, { after, last, bytes: () => bytesOfEntries(entries) })
      )
        break;
      queueAppend(raft, outbox, target, { nextIndex, entries, leaderCommit: state.commitIndex });
      nextIndex = last + 1;
      recordAppendSent(progress, last);
      if (bytes > 0) progress.longAppend = { last, bytes, round: leader.round };
      progress.sentCommitIndex = state.commitIndex;
    }
  }
}

/**
 * Sends the commit index in an empty append, when no further entries are there to piggyback it on (R20). So a single
 * command costs 4(n-1) messages, and a pipelined one 2(n-1).
 */
export function broadcastCommit(raft: Raft, leader: Leader): void {
  const { commitIndex, log } = raft.state;
  const nextIndex = lastIndexOf(log) + 1;
  const outbox: AppendOutbox = [];
  for (const target of followersOf(leader, raft.state.self)) {
    if (!needsCommitNotice(raft, leader, target)) continue;
    const progress = leader.progress.get(target);
    if (progress) progress.sentCommitIndex = commitIndex;
    queueAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit: commitIndex });
  }
}

/** Tells `targets`, which are no longer members, that their removal is committed (R33). */
export function notifyExMembers(raft: Raft, leader: Leader, targets: readonly ReplicaId[]): void {
  const { commitIndex: leaderCommit, log } = raft.state;
  const outbox: AppendOutbox = [];
  for (const target of targets) {
    const nextIndex = leader.progress.get(target)?.nextIndex ?? 0;
    if (nextIndex <= log.baseIndex) continue;
    queueAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit });
  }
}

/** Whether every entry is committed and was sent to `target`, but `target` was not told of the commit. */
function needsCommitNotice({ state }: Raft, { progress }: Leader, target: ReplicaId): boolean {
  const follower = progress.get(target);
  const lastIndex = lastIndexOf(state.log);
  if (!follower || state.commitIndex < lastIndex) return false;
  if (follower.mode !== 'replicate' || follower.nextIndex <= lastIndex) return false;
  return follower.sentCommitIndex < state.commitIndex;
}

/** Sends all heartbeats. A follower that needs a snapshot gets its first chunk only after it has responded to one. */
function sendHeartbeats(raft: Raft, leader: Leader): void {
  const { state, rules } = raft;
  const outboxes = new Map<number, AppendOutbox>();
  for (const target of followersOf(leader, state.self)) {
    const progress = leader.progress.get(target);
    if (!progress || !rules.needsHeartbeat(progress)) continue;
    if (progress.mode !== 'snapshot' && rules.isCompacted(state.log, progress.nextIndex)) {
      switchToSnapshot(raft, target, progress);
    }
    const { nextIndex, matchIndex } = progress;
    const leaderCommit = rules.commitIndexToSend(matchIndex, state.commitIndex);
    const outbox: AppendOutbox = outboxes.get(leaderCommit) ?? [];
    outboxes.set(leaderCommit, outbox);
    queueAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit });
  }
}

/** Appends of one step: followers with the same `nextIndex` get the same message, encoded once. */
type AppendOutbox = {
  readonly nextIndex: number;
  readonly to: ReplicaId[];
  readonly message: AppendEntries;
}[];

function queuedAppendAt(outbox: AppendOutbox, nextIndex: number): AppendOutbox[number] | undefined {
  for (const queued of outbox) if (queued.nextIndex === nextIndex) return queued;
  return undefined;
}

function queueAppend(
  { state, effects }: Raft,
  outbox: AppendOutbox,
  target: ReplicaId,
  append: { nextIndex: number; entries: readonly LogEntry[]; leaderCommit: number },
): void {
  const { nextIndex, entries, leaderCommit } = append;
  const queued = queuedAppendAt(outbox, nextIndex);
  if (queued) {
    queued.to.push(target);
    return;
  }
  const prevLogIndex = nextIndex - 1;
  const leader = state.role.name === 'leader' ? state.role : null;
  const snapshot = leader?.progress.get(target)?.transfer?.snapshot;
  const prevLogTerm =
    snapshot?.lastIncludedIndex === prevLogIndex
      ? snapshot.lastIncludedTerm
      : termAt(state.log, prevLogIndex);
  if (prevLogTerm === undefined) throw new Error(`no entry ${prevLogIndex} in the leader's log`);
  const round = leader?.round ?? 0;
  const message: AppendEntries = {
    type: 'AppendEntries',
    term: state.currentTerm,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
    round,
  };
  const to = [target];
  outbox.push({ nextIndex, to, message });
  effects.push({ type: 'send', to, message });
}

// The follower's half of log replication (§5.3).

type AppendRefusalReason = Extract<RaftNote, { note: 'appendRefused' }>['reason'];

/**
 * §5.3: a follower checks that its log matches, stores the entries and commits (R12 to R14). These are the receiver's
 * steps of AppendEntries in Figure 2, in the same order.
 */
export function onAppendEntries(raft: Raft, from: ReplicaId, append: AppendEntries): void {
  const { state, rules, effects } = raft;
  const { term, prevLogIndex, prevLogTerm, entries } = append;
  if (!rules.isValidAppend(append)) return noteInvalidAppend(raft, from, 'impossible');
  adoptTerm(raft, term);
  if (rules.isStale(term, state.currentTerm)) {
    noteAppendRefused(raft, from, 'stale-term', null);
    return refuseStaleTerm(raft, from, append);
  }
  // Election Safety (Fig. 3) rules out a second leader in this term, so its entries must not enter the log.
  if (state.leaderId !== null && state.leaderId !== from) {
    return noteInvalidAppend(raft, from, 'second-leader');
  }
  followLeader(raft, from);

  if (!rules.logMatches(state.log, prevLogIndex, prevLogTerm)) {
    if (prevLogIndex <= state.commitIndex) {
      return stopVoting(raft, `the leader of term ${term} lacks a committed entry`);
    }
    const hint = rules.rejectHint(state.log, prevLogIndex, prevLogTerm);
    noteAppendRefused(raft, from, 'no-match', hint);
    return refuseAppend(raft, from, append, hint);
  }
  const matchCount = rules.countMatching(state.log, prevLogIndex, entries);
  const newEntries = matchCount === 0 ? entries : entries.slice(matchCount);
  if (newEntries.length > 0 && !storeEntries(raft, from, prevLogIndex + 1 + matchCount, newEntries))
    return;
  const message: AppendEntriesResponse = {
    type: 'AppendEntriesResponse',
    success: true,
    term: state.currentTerm,
    matchIndex: rules.indexToAcknowledge(append, state.log),
    round: append.round,
  };
  effects.push({ type: 'send', to: [from], message });
  state.commitIndex = rules.commitIndexOfFollower(append, state);
  applyCommitted(raft);
}

/** Writes `entries` from index `firstIndex` on, replacing any there (R13). `false` if that would remove a committed entry. */
function storeEntries(
  raft: Raft,
  leader: ReplicaId,
  firstIndex: number,
  entries: AppendEntries['entries'],
): boolean {
  const { state, rules, effects } = raft;
  if (firstIndex <= lastIndexOf(state.log) && !rules.mayTruncate(firstIndex, state.commitIndex)) {
    stopVoting(raft, `the leader of term ${state.currentTerm} contradicts a committed entry`);
    return false;
  }
  effects.push({ type: 'persist', writes: replaceLogFrom(raft, leader, firstIndex, entries) });
  return true;
}

function refuseAppend(
  { state, effects }: Raft,
  from: ReplicaId,
  { prevLogIndex, round }: AppendEntries,
  hint: LogPosition,
): void {
  const message: AppendEntriesResponse = {
    type: 'AppendEntriesResponse',
    success: false,
    term: state.currentTerm,
    prevLogIndex,
    hint,
    round,
  };
  effects.push({ type: 'send', to: [from], message });
}

function noteAppendRefused(
  { state, effects }: Raft,
  from: ReplicaId,
  reason: AppendRefusalReason,
  hint: LogPosition | null,
): void {
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'appendRefused', from, term, reason, hint } });
}

function noteInvalidAppend(
  { state, effects }: Raft,
  from: ReplicaId,
  reason: 'second-leader' | 'impossible',
): void {
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'appendRuledOut', from, term, reason } });
}

// The hooks that the shared log layer calls on a leader: to order requests, and to confirm reads (dissertation §6.4).

export const leaderHooks: LeaderHooks<Raft, Leader> = {
  // Dissertation §3.10: requests wait during a transfer, or the successor could never catch up with the log.
  reasonToWait: ({ transfer }) => (transfer ? 'transferring' : null),
  appendAndReplicate: appendAsLeader,
  mayGiveReadIndex: ({ state, rules }) => rules.mayGiveReadIndex(state),
  beginRound(raft, leader) {
    beginHeartbeatRound(raft, leader);
    if (leader.leaseRound !== null) return;
    const wantsLease = leader.pendingReads.some(({ read }) => read === 'lease');
    if (!wantsLease || !raft.rules.mayTakeLease(leader)) return;
    leader.leaseRound = leader.round;
    armLeaseTimer(raft);
  },
  confirmedRound: ({ state, rules }, leader) =>
    rules.confirmedRound(leader, state.self, configurationOf(state)),
  holdsLease: ({ rules }, leader, confirmed) => rules.holdsLease(leader, confirmed),
};

/** Ends the leader's read lease, because it has expired or is no longer safe (R39). */
export function endLease(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name !== 'leader' || leader.leaseRound === null) return;
  leader.leaseRound = null;
  cancelTimer(raft, 'lease');
}
