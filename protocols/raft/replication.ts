/** Log replication: a leader sends entries, followers store them, and all apply committed entries (§5.3, §5.4.2). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { replaceFrom } from '#protocols/shared/log/durable.ts';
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
import { needSnapshot, onRefusalDuringTransfer, recordPiece, sendPieces } from './snapshots.ts';
import {
  armCheckQuorum,
  armCommitNews,
  armHeartbeat,
  armLease,
  becomeFollower,
  configurationOf,
  cancelTimer,
  follow,
  followersOf,
  followTerm,
  hasRoom,
  initialProgress,
  type Leader,
  type Progress,
  type Raft,
  recordMatch,
  recordNext,
  recordSent,
  refuseStale,
  startProbe,
  stopVoting,
} from './state.ts';
import { membersOf } from './voters.ts';

// The leader appends entries, tracks what its followers hold, commits, and sends news of commits (§5.3, §5.4.2).

/** §5.2, §8: becomes leader and at once appends a no-op of its own term (R11). */
export function becomeLeader(raft: Raft, votes: readonly ReplicaId[]): void {
  const { state, rules, effects } = raft;
  const term = state.currentTerm;
  const lastIndex = lastIndexOf(state.log);
  const progress = new Map<ReplicaId, Progress>();
  const settledIndex = configurationAt(state.log.configurations, state.commitIndex).index;
  // A removed replica needs the entry that removes it (R33). So this includes the members of the last configuration
  // known to be committed, and of all later ones.
  for (const { index, configuration } of state.log.configurations) {
    if (index < settledIndex) continue;
    for (const id of membersOf(configuration)) progress.set(id, initialProgress(lastIndex));
  }
  progress.set(state.self, initialProgress(lastIndex));
  const leader: Leader = {
    progress,
    change: null,
    settledIndex,
    recentActive: new Set(),
    leaseRound: null,
    transfer: null,
    toldSuccessor: false,
    ...initialLeaderRole(),
  };
  state.role = leader;
  state.leaderId = state.self;
  effects.push({ type: 'note', note: { note: 'becameLeader', term, votes: [...votes] } });
  cancelTimer(raft, 'election');
  armHeartbeat(raft);
  armCheckQuorum(raft);
  appendAsLeader(raft, leader, rules.firstEntries(term));
}

/**
 * §5.3: the leader adds entries to its log and sends them to all followers at once. It does not wait for its own disk;
 * only its acknowledgement to itself does (K4).
 */
export function appendAsLeader(raft: Raft, leader: Leader, entries: readonly LogEntry[]): void {
  const { state, rules, effects } = raft;
  const first = lastIndexOf(state.log) + 1;
  appendTo(state.log, entries);
  sendEntries(raft, leader, followersOf(leader, state.self));
  const writes = rules.entryWrites(first, entries);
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
  const refill = (limits.resentBytesMax * timing.heartbeatTicks) / retryPeriodOf(timing);
  for (const { given } of leader.progress.values()) {
    given.repeatedBytes = Math.max(0, given.repeatedBytes - Math.ceil(refill));
  }
  beginRound(raft, leader);
  armHeartbeat(raft);
}

/** Sends one message to every follower. The answers prove that they still follow (R36). */
function beginRound(raft: Raft, leader: Leader): void {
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
  if (!rules.hearsQuorum(leader.recentActive.add(state.self), configurationOf(state))) {
    return becomeFollower(raft, state.currentTerm, 'quorum-lost');
  }
  leader.recentActive.clear();
  armCheckQuorum(raft);
}

/** §5.3: updates `matchIndex` and `nextIndex`, commits what a majority holds (R17), and sends the next entries. */
export function onAppendEntriesResponse(
  raft: Raft,
  from: ReplicaId,
  response: AppendEntriesResponse,
): void {
  followTerm(raft, response.term);
  const { state, rules, effects } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return;
  const progress = leader.progress.get(from);
  if (!progress) return;
  if (response.term === state.currentTerm) progress.heardRound = leader.round;
  if (!rules.mayCountAcknowledgement(response, state)) {
    if (response.term < state.currentTerm || !response.success) return;
    const { matchIndex } = response;
    effects.push({ type: 'note', note: { note: 'acknowledgementIgnored', from, matchIndex } });
    return;
  }
  leader.recentActive.add(from);
  progress.round = rules.roundAfter(progress.round, response, leader.round);
  if (!response.success) return onRefusal(raft, leader, from, response);
  const { transfer } = progress;
  const { matchIndex } = response;
  const isGone = rules.isCompacted(state.log, matchIndex + 1);
  if (transfer && (!isGone || matchIndex >= transfer.snapshot.lastIncludedIndex)) {
    startProbe(progress, rules.matchIndexAfter(progress.matchIndex, matchIndex) + 1);
  }
  recordMatch(progress, rules.matchIndexAfter(progress.matchIndex, matchIndex), leader.round);
  recordNext(progress, rules.nextIndexAfter(progress.nextIndex, matchIndex));
  const committed = advanceCommitIndex(raft, leader);
  const answered = from === state.self ? [] : [from];
  sendEntries(raft, leader, answered);
  if (state.commitIndex < lastIndexOf(state.log)) return;
  const told = committed ? followersOf(leader, state.self) : answered;
  if (told.some((id) => lacksNews(raft, leader, id))) armCommitNews(raft);
}

/**
 * §5.3: the follower's log does not match, so the leader probes further back (R16). A follower that has lost entries
 * begins again, but they stay committed (R42).
 */
function onRefusal(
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
  followTerm(raft, response.term);
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader' || response.term !== state.currentTerm) return;
  const progress = leader.progress.get(from);
  if (!progress) return;
  const { installed, lastIncludedIndex } = response;
  if (lastIncludedIndex > lastIndexOf(state.log)) return;
  leader.recentActive.add(from);
  progress.heardRound = leader.round;
  if (installed) {
    const matchIndex = rules.matchIndexAfter(progress.matchIndex, lastIncludedIndex);
    recordMatch(progress, matchIndex, leader.round);
    progress.nextIndex = rules.nextIndexAfter(progress.nextIndex, lastIncludedIndex);
  }
  recordPiece(raft, from, progress, response);
  sendEntries(raft, leader, [from]);
}

/**
 * Tells the followers of a commit in a message of its own, since no append was sent in time to carry it. Our addition
 * to §5.3 (R20).
 */
export function onCommitNewsTimeout(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name === 'leader') sendCommitNews(raft, leader);
}

/** R17, R31: commits by the configuration in force. Returns whether anything was committed. */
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

// What a leader sends its followers: entries, news of commits, heartbeats (§5.2, §5.3).

/** Sends each of `targets` the entries it lacks, or the snapshot, as far as window (R21) and quota (K11) allow. */
function sendEntries(raft: Raft, leader: Leader, targets: readonly ReplicaId[]): void {
  const { state, rules } = raft;
  const lastIndex = lastIndexOf(state.log);
  const outbox: Outbox = [];
  for (const target of targets) {
    const progress = leader.progress.get(target);
    if (!progress) continue;
    if (rules.isCompacted(state.log, progress.nextIndex) && hasRoom(progress)) {
      needSnapshot(raft, target, progress);
      sendPieces(raft, target, progress);
    }
    let { nextIndex } = progress;
    while (nextIndex <= lastIndex && hasRoom(progress)) {
      const entries =
        postedAt(outbox, nextIndex)?.message.entries ?? entriesFrom(state.log, nextIndex);
      const after = nextIndex - 1;
      const last = after + entries.length;
      if (!maySendEntries(progress.given, { after, last, bytes: () => bytesOfEntries(entries) }))
        break;
      postAppend(raft, outbox, target, { nextIndex, entries, leaderCommit: state.commitIndex });
      nextIndex = last + 1;
      recordSent(progress, last);
      progress.commitSent = state.commitIndex;
    }
  }
}

/**
 * R20: if nothing is uncommitted, no append carries the news of the commit, so it gets its own message. Otherwise it
 * goes with the next append. So a single command costs 4(n-1) messages, and one of a stream 2(n-1).
 */
export function sendCommitNews(raft: Raft, leader: Leader): void {
  const { commitIndex, log } = raft.state;
  const nextIndex = lastIndexOf(log) + 1;
  const outbox: Outbox = [];
  for (const target of followersOf(leader, raft.state.self)) {
    if (!lacksNews(raft, leader, target)) continue;
    const progress = leader.progress.get(target);
    if (progress) progress.commitSent = commitIndex;
    postAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit: commitIndex });
  }
}

/** R33: the last message to `targets`, which are no longer members: their removal is committed. */
export function sendFarewell(raft: Raft, leader: Leader, targets: readonly ReplicaId[]): void {
  const { commitIndex: leaderCommit, log } = raft.state;
  const outbox: Outbox = [];
  for (const target of targets) {
    const nextIndex = leader.progress.get(target)?.nextIndex ?? 0;
    if (nextIndex <= log.baseIndex) continue;
    postAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit });
  }
}

/** Whether every entry is committed and was sent to `target`, but `target` was not told of the commit. */
function lacksNews({ state }: Raft, { progress }: Leader, target: ReplicaId): boolean {
  const theirs = progress.get(target);
  const lastIndex = lastIndexOf(state.log);
  if (!theirs || state.commitIndex < lastIndex) return false;
  if (theirs.mode !== 'replicate' || theirs.nextIndex <= lastIndex) return false;
  return theirs.commitSent < state.commitIndex;
}

/** If a follower needs compacted entries, the heartbeat asks about the snapshot. Only its answer starts the pieces. */
function sendHeartbeats(raft: Raft, leader: Leader): void {
  const { state, rules } = raft;
  const outboxes = new Map<number, Outbox>();
  for (const target of followersOf(leader, state.self)) {
    const progress = leader.progress.get(target);
    if (!progress || !rules.isOwedHeartbeat(progress)) continue;
    if (progress.mode !== 'snapshot' && rules.isCompacted(state.log, progress.nextIndex)) {
      needSnapshot(raft, target, progress);
    }
    const { nextIndex, matchIndex } = progress;
    const leaderCommit = rules.commitIndexToTell(matchIndex, state.commitIndex);
    const outbox: Outbox = outboxes.get(leaderCommit) ?? [];
    outboxes.set(leaderCommit, outbox);
    postAppend(raft, outbox, target, { nextIndex, entries: [], leaderCommit });
  }
}

/** Appends of one step: followers with the same `nextIndex` get the same message, encoded once. */
type Outbox = {
  readonly nextIndex: number;
  readonly to: ReplicaId[];
  readonly message: AppendEntries;
}[];

function postedAt(outbox: Outbox, nextIndex: number): Outbox[number] | undefined {
  for (const posted of outbox) if (posted.nextIndex === nextIndex) return posted;
  return undefined;
}

function postAppend(
  { state, effects }: Raft,
  outbox: Outbox,
  target: ReplicaId,
  append: { nextIndex: number; entries: readonly LogEntry[]; leaderCommit: number },
): void {
  const { nextIndex, entries, leaderCommit } = append;
  const posted = postedAt(outbox, nextIndex);
  if (posted) {
    posted.to.push(target);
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

type Reason = Extract<RaftNote, { note: 'appendRefused' }>['reason'];

/**
 * §5.3: a follower checks that its log matches, stores the entries and commits (R12 to R14). These are the receiver's
 * steps of AppendEntries in Figure 2, in the same order.
 */
export function onAppendEntries(raft: Raft, from: ReplicaId, append: AppendEntries): void {
  const { state, rules, effects } = raft;
  const { term, prevLogIndex, prevLogTerm, entries } = append;
  if (!rules.isPossible(append)) return noteRuledOut(raft, from, 'impossible');
  followTerm(raft, term);
  if (rules.isStale(term, state.currentTerm)) {
    noteRefusal(raft, from, 'stale-term', null);
    return refuseStale(raft, from, append);
  }
  // Election Safety (Fig. 3) rules this out. Its entries must not enter the log.
  if (state.leaderId !== null && state.leaderId !== from) {
    return noteRuledOut(raft, from, 'second-leader');
  }
  follow(raft, from);

  if (!rules.matches(state.log, prevLogIndex, prevLogTerm)) {
    if (prevLogIndex <= state.commitIndex) {
      return stopVoting(raft, `the leader of term ${term} lacks a committed entry`);
    }
    const hint = rules.rejectHint(state.log, prevLogIndex, prevLogTerm);
    noteRefusal(raft, from, 'no-match', hint);
    return refuseAppend(raft, from, append, hint);
  }
  const held = rules.entriesHeld(state.log, prevLogIndex, entries);
  const lacking = held === 0 ? entries : entries.slice(held);
  if (lacking.length > 0 && !storeEntries(raft, from, prevLogIndex + 1 + held, lacking)) return;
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

/** R13: writes `entries` from index `first` on, replacing any there. `false` if that would remove a committed entry. */
function storeEntries(
  raft: Raft,
  leader: ReplicaId,
  first: number,
  entries: AppendEntries['entries'],
): boolean {
  const { state, rules, effects } = raft;
  if (first <= lastIndexOf(state.log) && !rules.mayTruncate(first, state.commitIndex)) {
    stopVoting(raft, `the leader of term ${state.currentTerm} contradicts a committed entry`);
    return false;
  }
  effects.push({ type: 'persist', writes: replaceFrom(raft, leader, first, entries) });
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

function noteRefusal(
  { state, effects }: Raft,
  from: ReplicaId,
  reason: Reason,
  hint: LogPosition | null,
): void {
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'appendRefused', from, term, reason, hint } });
}

function noteRuledOut(
  { state, effects }: Raft,
  from: ReplicaId,
  reason: 'second-leader' | 'impossible',
): void {
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'appendRuledOut', from, term, reason } });
}

// What the log layer asks of a leader: to order requests, and to confirm reads (dissertation §6.4).

export const leaderHooks: LeaderHooks<Raft, Leader> = {
  // Dissertation §3.10: the successor could never catch up with a log that keeps growing.
  reasonToWait: ({ transfer }) => (transfer ? 'transferring' : null),
  order: appendAsLeader,
  mayGiveReadIndex: ({ state, rules }) => rules.mayGiveReadIndex(state),
  beginRound(raft, leader) {
    beginRound(raft, leader);
    if (leader.leaseRound !== null) return;
    const wantsLease = leader.pendingReads.some(({ read }) => read === 'lease');
    if (!wantsLease || !raft.rules.mayTakeLease(leader)) return;
    leader.leaseRound = leader.round;
    armLease(raft);
  },
  roundConfirmed: ({ state, rules }, leader) =>
    rules.roundConfirmed(leader, state.self, configurationOf(state)),
  holdsLease: ({ rules }, leader, confirmed) => rules.holdsLease(leader, confirmed),
};

/** R39: the timer ran out, or the leader must no longer rely on the lease. */
export function endLease(raft: Raft): void {
  const leader = raft.state.role;
  if (leader.name !== 'leader' || leader.leaseRound === null) return;
  leader.leaseRound = null;
  cancelTimer(raft, 'lease');
}
