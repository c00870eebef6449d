/** The state of one replica, which is acceptor, proposer and learner at once; and the effects that all parts need. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import {
  commitNoticeTimer,
  heartbeatTimer,
  leaseTimer,
  type Effect,
  type Ticks,
} from '#protocols/shared/contract/replica.ts';
import { rateLimitTimer, type AnswerCounts } from '#protocols/shared/kit/answers.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import type { Receivers } from '#protocols/shared/log/transfers.ts';
import type { ChunkBuffer } from '#protocols/shared/log/chunks.ts';
import {
  armTimer as armHostTimer,
  initialLogState,
  type LogCore,
  type LeaderRole,
  type LogState,
  type Snapshot as LogSnapshot,
} from '#protocols/shared/log/state.ts';
import { type FetchWindow, initialWindow } from '#protocols/shared/log/fetch-window.ts';
import type { PaxosNote } from './events.ts';
import type { PaxosMessage, Value, Vote } from './messages.ts';
import type { Rules, Setting } from './rules.ts';

/** One acceptor's promise, assembled from the chunks that have arrived so far. */
export interface PromiseReport {
  /** The acceptor knows the decisions of all slots up to this one, and reports no votes for them. */
  readonly decidedUpTo: number;
  /** How many votes the whole promise has. */
  readonly voteCount: number;
  /** The reported votes received so far, by slot. */
  readonly votes: Map<number, Vote>;
}

/** A value that was proposed in phase 2, and the distinct acceptors that have accepted it. */
export interface Proposal {
  readonly vote: Vote;
  readonly acceptedBy: ReplicaId[];
}

export interface LeaderProposal extends Proposal {
  /** The size of its value, from `wireBytesOf`. The leader adds these up after each step. */
  readonly wireBytes: number;
  /** The leader's heartbeat round when the proposal was first sent. */
  readonly sentInRound: number;
  /** The heartbeat round of the last retransmission to each acceptor; absent until a retransmission is considered. */
  resentInRound?: Map<ReplicaId, number>;
}

/** A ballot of this replica, in any variant of Paxos. It is not on the disk, and ends with a crash. */
export interface OwnBallot {
  /** `preparing` is phase 1, and `proposing` phase 2. With a leader, `asking` comes before both (MP10). */
  phase: 'asking' | 'preparing' | 'proposing';
  readonly ballot: number;
  /** The slot named in the Prepare: the first slot that the proposer did not know to be decided. */
  readonly slot: number;
  /** The promises, by acceptor. Empty outside phase 1. */
  readonly promiseReports: Map<ReplicaId, PromiseReport>;
}

/** A ballot of single-decree Paxos. It ends when its slot is decided, so `slot === decidedUpTo + 1`. */
export interface Proposer extends OwnBallot {
  phase: 'preparing' | 'proposing';
  /** The value proposed in phase 2, set once per ballot (SP5); `null` in phase 1. */
  proposal: Proposal | null;
}

/** A ballot for `slot` and all later slots. In phase 2, its replica is the leader. */
export interface MultiProposer extends OwnBallot, LeaderRole {
  /** The replicas that granted the pre-vote; for a leader, those that responded since the last quorum check. */
  readonly responders: Set<ReplicaId>;
  /** The leader's proposals in slots that it has not executed; at most `limits.slotsUndecidedMax`. */
  readonly proposals: NumberTable<LeaderProposal>;
  /** The highest slot that the leader knows to be in use. New commands get higher slots. */
  lastSlot: number;
  /** `lastSlot` at the start of this leadership. The leader serves reads once these slots are decided (MP13). */
  recoveredUpTo: number;
  /** The highest slot in use at the last retransmission check. Undecided slots up to here are overdue at the next. */
  overdueUpTo: number;
  /** The heartbeat round in which it last repaired an overdue fast slot; -1 if it never did. */
  repairedInRound: number;
  /** How many times the leader's heartbeat timer has expired. */
  heartbeatCount: number;
  /** The newest round of heartbeats that each replica has answered; at most `round`. */
  readonly ackedRounds: Map<ReplicaId, number>;
  /** The `decidedUpTo` that the leader last broadcast. */
  announcedUpTo: number;
  /** The heartbeat round at which the lease timer started; 0 before the first lease (MP14). */
  leaseRound: number;
  /** How many new slots the coordinator orders with classic steps before the fast path opens (FP8). */
  readonly classicSlotCount: number;
  /** The slot whose fast step failed last (FP8). */
  lastCollisionSlot: number | null;
}

/** The fast votes of one slot in the promised ballot. */
export interface FastVoteTally {
  /** The votes received, indexed by step and then by acceptor. */
  readonly votesByStep: Map<ReplicaId, Vote>[];
  hasCollided: boolean;
}

/** The waiting requests of one member at one contact replica, oldest first. Never empty. */
export interface RequestQueue {
  readonly contact: ReplicaId;
  readonly requests: ClientRequest[];
}

/** A snapshot that replaces all slots up to `slot`. */
export interface Snapshot extends LogSnapshot {
  readonly slot: number;
}

/** A promise, vote or proposal of this replica, kept only for the ballot diagram. */
export interface BallotAction {
  /** The kind of action; `want` is a proposal. */
  readonly kind: 'promise' | 'accept' | 'want';
  /** The action's slot, ballot and value. For a promise, the value is unused. */
  readonly vote: Vote;
}

/**
 * A replica's state. The inherited indices count commands, not slots. The inherited `log` stays empty,
 * because slots can have gaps and hold several commands.
 */
export interface PaxosState extends LogState {
  readonly voters: readonly ReplicaId[];
  readonly setting: Setting;
  /** Why the replica has stopped, or `null`. */
  stopReason: string | null;

  // The acceptor.

  /** The highest ballot that this acceptor has promised, by `promiseKey`. Durable, and never decreases. */
  readonly promises: Map<number, number>;
  /** This acceptor's last vote in each slot above `decidedUpTo`. Durable. No vote's ballot exceeds the promise. */
  readonly acceptedVotes: NumberTable<Vote>;

  // The proposer.

  /** The running ballot in single-decree Paxos; `null` between ballots, and in the other variants. */
  proposer: Proposer | null;
  /** The highest ballot that other replicas have reported; in single-decree Paxos, for the next slot. */
  highestSeenBallot: number;
  /** How many ballots this proposer has lost in the first undecided slot. They lengthen its back-off (SP7). */
  lostBallotCount: number;
  /** The rival proposers that have already restarted the current back-off; each may do so once (SP7). */
  rivalsYieldedTo: ReplicaId[];

  // The learner.

  /** The vote that was chosen, by slot. It has gaps above `decidedUpTo`, and lacks slots far behind the snapshot. */
  readonly decisions: NumberTable<Vote>;
  /** All slots up to here are decided and executed. Never decreases while the replica runs. */
  decidedUpTo: number;
  /** The `decidedUpTo` last written to the disk. The next write updates it; `storedUpTo <= decidedUpTo`. */
  storedUpTo: number;
  /** The decisions above `storedUpTo` whose values the disk lacks. */
  readonly unsavedDecisions: Vote[];
  /** The latest snapshot, if any; `snapshot.slot <= decidedUpTo`. */
  snapshot: Snapshot | null;
  /** The partly received snapshot of slot `of`. */
  incomingSnapshot: (ChunkBuffer & { readonly of: number }) | null;
  /** Flow control for fetching decisions. It is reset once the replica has caught up with its source (K24). */
  fetchWindow: FetchWindow;
  readonly receivers: Receivers;
  /** How many times this replica has polled its peers for decisions (SP8). */
  pollCount: number;
  /** The `pollCount` when the replica last began a ballot or had no vote in the next slot. It detects a stuck vote. */
  idleSincePoll: number;

  // Requests of clients.

  /** Requests not yet batched into a value: one queue per contact replica and member, in round-robin order (SP11). */
  readonly requestQueues: Map<string, RequestQueue>;
  /** The values waiting for a slot, oldest first: this replica's own, and one per peer that asked for help (SP10). */
  readonly pendingValues: Map<ReplicaId, Value>;
  /** The unexecuted requests of this replica's clients, oldest first; at most `limits.requestsWaitingMax`. */
  readonly unansweredRequests: Map<string, ClientRequest>;

  // Only in Multi-Paxos and Fast Paxos.

  /** The state of this replica's ballot as a candidate or leader; `null` at a follower. */
  multiProposer: MultiProposer | null;
  /** The ballot of the leader that last got the unanswered requests; 0 while no leader is known (MP16). */
  forwardedBallot: number;
  /** An upper bound for the bytes of forwarded requests that may still be in flight. */
  forwardedBytes: number;

  // Only in Fast Paxos.

  /** The first fast slot of the promised ballot; `null`: none is known (FP1). */
  firstFastSlot: number | null;
  /** This replica's fast proposal in flight. It is cleared once its slot or its value is decided. */
  fastProposal: Vote | null;
  /** The fast votes received for each slot above `decidedUpTo`. */
  readonly fastVoteTallies: Map<number, FastVoteTally>;

  // Timers, quotas and the ballot diagram.

  /** The timers that are set and have not expired. */
  readonly activeTimers: Set<string>;
  /** Counts the large responses sent to each replica in the current rate-limit period (K11). */
  readonly answerCounts: AnswerCounts;
  /** Recent actions for the ballot diagram, oldest first; at most twice `ballotActionsMax`. */
  readonly ballotActions: BallotAction[];
}

export type PaxosEffect = Effect<PaxosMessage, PaxosNote>;

/** The context that every handler receives. */
export interface Paxos extends LogCore {
  readonly state: PaxosState;
  readonly rules: Rules;
  effects: PaxosEffect[];
}

export function initialState(context: ReplicaContext, setting: Setting): PaxosState {
  return {
    role: { name: 'follower' },
    voters: context.voters,
    setting,
    stopReason: null,
    promises: new Map(),
    acceptedVotes: new NumberTable(),
    decisions: new NumberTable(),
    decidedUpTo: 0,
    storedUpTo: 0,
    unsavedDecisions: [],
    receivers: new Map(),
    incomingSnapshot: null,
    fetchWindow: initialWindow(),
    proposer: null,
    multiProposer: null,
    highestSeenBallot: 0,
    requestQueues: new Map(),
    pendingValues: new Map(),
    unansweredRequests: new Map(),
    forwardedBallot: 0,
    forwardedBytes: 0,
    answerCounts: new Map(),
    activeTimers: new Set(),
    lostBallotCount: 0,
    rivalsYieldedTo: [],
    pollCount: 0,
    idleSincePoll: 0,
    firstFastSlot: null,
    fastProposal: null,
    fastVoteTallies: new Map(),
    ballotActions: [],
    ...initialLogState(context),
    snapshot: null,
  };
}

export const timers = {
  /** Single-decree Paxos: a ballot times out, or the back-off ends. Fast Paxos: the fast proposal may be lost. */
  retry: 'retry',
  /** Single-decree Paxos: on expiry, the replica asks a peer for missed decisions. */
  poll: 'poll',
  /** This timer runs while a Fetch is in flight. */
  fetch: 'fetch',
  /** While this timer runs, the replica does not ask its peers again to propose its value (SP10). */
  help: 'help',
  /** On expiry, forwarded requests no longer count as in flight. */
  forward: 'forward',
  answers: rateLimitTimer,
  election: 'election',
  /** Leader stickiness: while this timer runs, the replica supports no rival of its leader (MP10). */
  leaderHeard: 'leader heard',
  heartbeat: heartbeatTimer,
  checkQuorum: 'check quorum',
  commitNews: commitNoticeTimer,
  lease: leaseTimer,
} as const;

/** Starts or restarts `timer`. The host picks a random delay between `ticksMin` and `ticksMax`. */
export function armTimer(paxos: Paxos, timer: string, ticksMin: Ticks, ticksMax = ticksMin): void {
  paxos.state.activeTimers.add(timer);
  armHostTimer(paxos, timer, ticksMin, ticksMax);
}

/** Sets `timer` to a random election timeout. */
export function armRandomTimeout(paxos: Paxos, timer: string): void {
  const { electionTicksMin, electionTicksMax } = paxos.context.timing;
  armTimer(paxos, timer, electionTicksMin, electionTicksMax);
}

export function cancelTimer({ state, effects }: Paxos, timer: string): void {
  if (state.activeTimers.delete(timer)) effects.push({ type: 'cancelTimer', timer });
}

export function send({ effects }: Paxos, to: readonly ReplicaId[], message: PaxosMessage): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

export function note({ effects }: Paxos, event: PaxosNote): void {
  effects.push({ type: 'note', note: event });
}

/** How many actions a summary holds: enough to fill the diagram with duelling proposers. */
export const ballotActionsMax = 24;

export function recordBallotAction({ state }: Paxos, kind: BallotAction['kind'], vote: Vote): void {
  state.ballotActions.push({ kind, vote });
  if (state.ballotActions.length > 2 * ballotActionsMax)
    state.ballotActions.splice(0, ballotActionsMax);
}

export function otherVoters({ voters, self }: PaxosState): ReplicaId[] {
  return voters.filter((id) => id !== self);
}

/** The only replica that may use `ballot`. */
export function ballotOwner({ voters }: PaxosState, ballot: number): ReplicaId {
  return voters[ballot % voters.length] as ReplicaId;
}

/** The replica that received the requests in `value`; `undefined` if a Byzantine replica gave an invalid index. */
export function contactOf({ voters }: PaxosState, value: Value): ReplicaId | undefined {
  return voters[value.taker];
}

/** The highest ballot that this acceptor has promised for `slot`; 0 if none. */
export function promisedIn({ state, rules }: Paxos, slot: number): number {
  return state.promises.get(rules.promiseKey(state.setting, slot)) ?? 0;
}

/** The replica's proposer state if it is the leader, else `null`. */
export function asLeader(state: PaxosState): MultiProposer | null {
  return state.leaderId === state.self ? state.multiProposer : null;
}

/** Acceptors vote for any value from this slot on; `Infinity` while the fast path is closed (FP1). */
export function firstFastSlot(state: PaxosState): number {
  return state.firstFastSlot ?? Infinity;
}

export function isFastSlot(state: PaxosState, slot: number): boolean {
  return slot >= firstFastSlot(state);
}
