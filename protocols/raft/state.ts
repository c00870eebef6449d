/** The state of one Raft replica (Fig. 2, State) as plain data. Handlers change it; checkers and screens read it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import {
  commitNoticeTimer,
  heartbeatTimer,
  leaseTimer,
  type Effect,
} from '#protocols/shared/contract/replica.ts';
import { stopReasonWrite } from '#protocols/shared/log/durable.ts';
import {
  type Configuration,
  latestConfiguration,
  type NextMembers,
} from '#protocols/shared/log/log.ts';
import { type SendQuota, initialSendQuota } from '#protocols/shared/log/quota.ts';
import {
  armTimer,
  commitNoticeTicks,
  type LogCore,
  initialLogState,
  type LeaderRole,
  type LogState,
  type Snapshot,
} from '#protocols/shared/log/state.ts';
import type { RaftNote } from './events.ts';
import type { AppendEntries, InstallSnapshot, RaftMessage, RequestVote } from './messages.ts';
import type { Rules } from './rules.ts';
import type { IncomingSnapshot } from './snapshots.ts';
import { votersIn } from './voters.ts';

interface Follower {
  readonly name: 'follower';
}

/**
 * A replica that stands for election, or (`preCandidate`) first asks whether it could win, which changes nothing yet
 * (R23). The answers are sets of voters, so a repeated answer counts once (K10).
 */
export interface Candidate {
  readonly name: 'preCandidate' | 'candidate';
  /** The voters that granted their vote, including the candidate if it votes. Its own vote is durable before it asks. */
  readonly grantedBy: Set<ReplicaId>;
  readonly refusedBy: Set<ReplicaId>;
}

/** A new voter's catch-up round. It ends once the voter has all entries that the leader had at its start (R32). */
export interface CatchUpRound {
  /** The number of this catch-up round, from 1. */
  round: number;
  /** The round ends when the newcomer's match index reaches this index. */
  targetIndex: number;
  /** `Leader.round` when this round began: heartbeats are the leader's only clock. */
  startHeartbeatRound: number;
  isCaughtUp: boolean;
}

export interface MembershipChange extends NextMembers {
  readonly newcomers: ReadonlyMap<ReplicaId, CatchUpRound>;
}

export interface Leader extends LeaderRole {
  /** Each member's replication progress. Of the leader's own, only `matchIndex` matters: it counts what is on its disk (K4). */
  readonly progress: Map<ReplicaId, Progress>;
  /** The membership change that waits for newcomers to catch up (R32). */
  membershipChange: MembershipChange | null;
  /** Index of the last configuration known to be committed. */
  committedConfigIndex: number;
  /** The followers that answered since the last quorum check (R25). */
  readonly recentActive: Set<ReplicaId>;
  /** The round that the running lease timer began with. The lease holds once that round is confirmed (R39). */
  leaseRound: number | null;
  /** The target of a leadership transfer, and whether TimeoutNow was sent to it. */
  transfer: { readonly to: ReplicaId; sentTimeoutNow: boolean } | null;
  /** Whether TimeoutNow was sent in this term. If so, a successor may win at any moment, and leases are unsafe. */
  hasSentTimeoutNow: boolean;
}

/** The role of a replica that saw a fault other than a crash: it no longer votes, acknowledges or leads. */
interface StoppedRole {
  readonly name: 'stopped';
  readonly reason: string;
}

export interface RaftState extends LogState {
  role: Follower | Candidate | Leader | StoppedRole;
  /** Durable. The candidate that got the vote in `currentTerm`; becomes `null` only when the term grows (R3). */
  votedFor: ReplicaId | null;
  /** A snapshot that has arrived in part. */
  incomingSnapshot: IncomingSnapshot | null;
  /** Whether a leader's message arrived within the shortest election timeout. Assumed true after a restart (R24). */
  hasHeardLeader: boolean;
}

export type RaftEffect = Effect<RaftMessage, RaftNote>;

/** The context that every handler receives. */
export interface Raft extends LogCore {
  readonly state: RaftState;
  readonly rules: Rules;
  /** Effects of the event being handled, in order. */
  effects: RaftEffect[];
}

export function initialState(context: ReplicaContext): RaftState {
  const role = { name: 'follower' } as const;
  return {
    role,
    votedFor: null,
    incomingSnapshot: null,
    hasHeardLeader: false,
    ...initialLogState(context),
  };
}

/** The configuration in effect, from the log (R27). Always use this function to find it. */
export function configurationOf({ log }: Readonly<RaftState>): Configuration {
  return latestConfiguration(log).configuration;
}

/** The other voters: a candidate asks them for votes. */
export function otherVoters(state: Readonly<RaftState>): ReplicaId[] {
  return votersIn(configurationOf(state)).filter((id) => id !== state.self);
}

/** The replicas that a leader sends entries to. */
export function followersOf({ progress }: Leader, self: ReplicaId): ReplicaId[] {
  const followers: ReplicaId[] = [];
  for (const id of progress.keys()) if (id !== self) followers.push(id);
  return followers;
}

// What a leader knows about one follower, and how much it sends before an answer arrives (R21). After an election and
// after every refusal, the leader *probes*: one append at a time, until an answer shows where the logs agree. Then it
// *replicates*: `nextIndex` moves ahead of the answers, with a bounded number of appends in flight. A follower that
// needs compacted entries first gets a *snapshot*; then the leader probes from the entry after it.
//
// No timer resends appends. Each heartbeat asks about the entry before `nextIndex`. If the follower has it, all appends
// in flight have arrived; if it refuses, the leader probes.

/** A snapshot being sent. It is sent completely, even if the leader takes a newer one in the meantime. */
export interface SnapshotTransfer {
  readonly snapshot: Snapshot;
  /** Characters sent, and how many of them the follower last said it holds. */
  sentOffset: number;
  ackedOffset: number;
  /** The latest round when chunks were last sent: answers to heartbeats up to this round say nothing about them. */
  sentRound: number;
  /** How many heartbeats after `sentRound` the follower answered without acknowledging more of the snapshot. */
  stalledRoundCount: number;
}

export interface Progress {
  mode: 'probe' | 'replicate' | 'snapshot';
  /**
   * Up to this index the follower's log is known to be equal and durable. Within a term it decreases only if the
   * follower turns out to have lost acknowledged entries (R42).
   */
  matchIndex: number;
  /** `Leader.round` when `matchIndex` last rose. */
  matchRound: number;
  /** The next index to send; `nextIndex > matchIndex`. */
  nextIndex: number;
  /** Last index of each append with entries in flight, oldest first; at most `limits.appendsInFlightMax`. */
  readonly appendsInFlight: number[];
  /** The last append that needed pacing: its last index, its size, and `Leader.round` when it was sent (K27). */
  longAppend: { readonly last: number; readonly bytes: number; readonly round: number } | null;
  /** The highest leaderCommit sent. */
  sentCommitIndex: number;
  /** `Leader.round` when the follower last answered in this term. It shows how long it has been silent (R32). */
  lastActiveRound: number;
  /** The snapshot being sent, in mode `snapshot`. `nextIndex` points past it, so heartbeats test if it is installed. */
  transfer: SnapshotTransfer | null;
  /** The latest round that the follower answered; never decreases within a term (R36). */
  ackedRound: number;
  readonly sendQuota: SendQuota;
}

/** A new leader assumes that every log equals its own (Fig. 2). */
export function initialProgress(lastIndex: number, round = 0): Progress {
  return {
    mode: 'probe',
    matchIndex: 0,
    matchRound: 0,
    nextIndex: lastIndex + 1,
    appendsInFlight: [],
    longAppend: null,
    sentCommitIndex: 0,
    lastActiveRound: round,
    transfer: null,
    ackedRound: 0,
    sendQuota: initialSendQuota(),
  };
}

/** Whether another append with entries may be sent now. */
export function maySendAppend({ mode, appendsInFlight }: Progress): boolean {
  if (mode === 'snapshot') return false;
  return appendsInFlight.length < (mode === 'probe' ? 1 : limits.appendsInFlightMax);
}

/** Records that entries up to `last` were sent. A probe does not move `nextIndex`, because it tests that very index. */
export function recordAppendSent(progress: Progress, last: number): void {
  progress.appendsInFlight.push(last);
  if (progress.mode === 'replicate') progress.nextIndex = last + 1;
}

/** Stores a follower's match index, and the heartbeat `round` if the index has grown. */
export function setMatchIndex(progress: Progress, matchIndex: number, round: number): void {
  if (matchIndex > progress.matchIndex) progress.matchRound = round;
  progress.matchIndex = matchIndex;
}

/** Stores the next index, drops acknowledged appends, and ends a probe that found a match. */
export function setNextIndex(progress: Progress, nextIndex: number): void {
  const { matchIndex } = progress;
  if (progress.mode === 'probe' && matchIndex >= progress.nextIndex - 1) {
    progress.mode = 'replicate';
    progress.appendsInFlight.length = 0;
  }
  progress.nextIndex = nextIndex;
  let ackedCount = 0;
  while ((progress.appendsInFlight[ackedCount] ?? Infinity) <= matchIndex) ackedCount++;
  if (ackedCount > 0) progress.appendsInFlight.splice(0, ackedCount);
}

/** Probes from `nextIndex`, one append at a time: the follower refused, or has its snapshot. */
export function startProbe(progress: Progress, nextIndex: number): void {
  progress.mode = 'probe';
  progress.nextIndex = nextIndex;
  progress.appendsInFlight.length = 0;
  progress.longAppend = null;
  progress.transfer = null;
}

/** The follower needs `snapshot`: the log no longer has the entries it lacks. */
export function startSnapshotTransfer(progress: Progress, snapshot: Snapshot): void {
  progress.mode = 'snapshot';
  progress.nextIndex = snapshot.lastIncludedIndex + 1;
  progress.appendsInFlight.length = 0;
  progress.transfer = {
    snapshot,
    sentOffset: 0,
    ackedOffset: 0,
    sentRound: 0,
    stalledRoundCount: 0,
  };
}

// Every timer of a replica, and how long it runs.

export const timers = {
  election: 'election',
  heartbeat: heartbeatTimer,
  commitNews: commitNoticeTimer,
  /** This timer runs after each message of the leader. Meanwhile a follower does not help to depose it (R24). */
  leaderHeard: 'leader heard',
  /** When this timer expires, a leader checks whether a majority still responds (R25). */
  checkQuorum: 'check quorum',
  /** When this timer expires, the leader aborts its leadership transfer. */
  transfer: 'transfer',
  /** When this timer expires, the leader's read lease ends (R39). */
  lease: leaseTimer,
} as const;

/**
 * Resets the election timer, only on an append of the current leader, a granted vote, and the replica's own election or
 * pre-vote (R6). A candidate that cannot win must not keep others from standing. The host draws a new timeout each time
 * (R7).
 */
export function armElectionTimer(raft: Raft): void {
  const { electionTicksMin, electionTicksMax } = raft.context.timing;
  armTimer(raft, timers.election, electionTicksMin, electionTicksMax);
}

export function armHeartbeatTimer(raft: Raft): void {
  armTimer(raft, timers.heartbeat, raft.context.timing.heartbeatTicks);
}

/** Starts the delay before the leader sends a commit notification. Each new commit restarts it. */
export function armCommitNoticeTimer(raft: Raft): void {
  armTimer(raft, timers.commitNews, commitNoticeTicks);
}

/** Restarts the leader-stickiness timer. Every message of the leader does this, so no clock is needed (R24). */
export function armLeaderHeardTimer(raft: Raft): void {
  armForElectionTimeout(raft, 'leaderHeard');
}

export function armCheckQuorumTimer(raft: Raft): void {
  armForElectionTimeout(raft, 'checkQuorum');
}

/** Dissertation §3.10: a transfer fails if it takes longer than an election timeout. */
export function armTransferTimer(raft: Raft): void {
  armForElectionTimeout(raft, 'transfer');
}

/** Starts the lease timer, when the heartbeat round that begins the lease is sent (R39). */
export function armLeaseTimer(raft: Raft): void {
  armTimer(raft, timers.lease, raft.rules.leaseTicks(raft.context.timing.electionTicksMin));
}

function armForElectionTimeout(raft: Raft, timer: keyof typeof timers): void {
  armTimer(raft, timers[timer], raft.context.timing.electionTicksMin);
}

export function cancelTimer({ effects }: Raft, timer: keyof typeof timers): void {
  effects.push({ type: 'cancelTimer', timer: timers[timer] });
}

// Changes of role and term, other than winning an election.
type StepDownReason = Extract<RaftNote, { note: 'steppedDown' }>['reason'];

/** Term and vote are durable before any message that depends on them is sent (R5, K2). */
export function persistHardState({ state, rules, effects }: Raft): void {
  const writes = rules.hardStateWrites(state.currentTerm, state.votedFor);
  if (writes.length > 0) effects.push({ type: 'persist', writes });
}

/** Adopts a newer term from any message (R1). */
export function adoptTerm(raft: Raft, term: number): void {
  if (raft.rules.mustAdoptTerm(term, raft.state.currentTerm)) {
    becomeFollower(raft, term, 'higher-term');
  }
}

/** Responds to a request of an older term with the current term, which makes its sender step down (R2). */
export function refuseStaleTerm(
  { state, rules, effects }: Raft,
  from: ReplicaId,
  request: AppendEntries | InstallSnapshot | RequestVote,
): void {
  const message = rules.staleTermResponse(request, state.currentTerm);
  effects.push({ type: 'send', to: [from], message });
}

/**
 * §5.1, §5.2: a candidate or leader that sees a higher term becomes a follower at once. A candidate also does so when
 * it hears the leader of its own term. Requests that a leader has accepted get no answer: another leader may still
 * commit them, so "failed" could be wrong.
 */
export function becomeFollower(raft: Raft, term: number, reason: StepDownReason): void {
  const { state, rules, effects } = raft;
  const { role } = state;
  const from = role.name;
  const votedFor = rules.votedForAfter(state.votedFor, state.currentTerm, term);
  const mustPersist = term !== state.currentTerm || votedFor !== state.votedFor;
  state.role = { name: 'follower' };
  state.currentTerm = term;
  state.votedFor = votedFor;
  state.leaderId = null;
  if (mustPersist) persistHardState(raft);
  if (from === 'follower' || from === 'stopped') return;
  effects.push({ type: 'note', note: { note: 'steppedDown', from, term, reason } });
  if (role.name === 'leader') {
    endLeadership(raft, role, reason);
    armElectionTimer(raft);
  }
}

/** Reads and a transfer in progress end with the leadership, since they are part of the role. */
function endLeadership(raft: Raft, { transfer }: Leader, reason: StepDownReason | null): void {
  const { state, effects } = raft;
  for (const timer of ['heartbeat', 'checkQuorum', 'transfer', 'lease'] as const) {
    cancelTimer(raft, timer);
  }
  // A higher term after TimeoutNow is expected, so no abort is reported: the election shows the transfer's outcome.
  if (!transfer || (transfer.sentTimeoutNow && reason === 'higher-term')) return;
  const { currentTerm: term } = state;
  const note = { note: 'transferAborted', to: transfer.to, term, reason: 'stepped-down' } as const;
  effects.push({ type: 'note', note });
}

/** On a message of the current leader, a candidate steps down (R3), and the election and stickiness timers restart (R6, R24). */
export function followLeader(raft: Raft, leader: ReplicaId): void {
  const { state, effects } = raft;
  if (state.role.name !== 'follower') becomeFollower(raft, state.currentTerm, 'leader-heard');
  if (state.leaderId !== leader) {
    state.leaderId = leader;
    const note = { note: 'leaderLearned', leader, term: state.currentTerm } as const;
    effects.push({ type: 'note', note });
  }
  state.hasHeardLeader = true;
  armElectionTimer(raft);
  armLeaderHeardTimer(raft);
}

/** On detecting a Byzantine peer or a corrupt disk, the replica stops voting, reports it, and remembers it across restarts. */
export function stopVoting(raft: Raft, reason: string): void {
  const { state, effects } = raft;
  if (state.role.name === 'leader') endLeadership(raft, state.role, null);
  cancelTimer(raft, 'election');
  state.role = { name: 'stopped', reason };
  state.leaderId = null;
  effects.push({ type: 'persist', writes: [stopReasonWrite(reason)] });
  effects.push({ type: 'note', note: { note: 'assumptionBroken', text: reason } });
}
