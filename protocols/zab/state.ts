/** The state of one Zab replica. The layer's `currentTerm` is the paper's `acceptedEpoch`. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Ticks, Write } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { LogCopy } from '#protocols/shared/log/catching-up.ts';
import { applyCommitted } from '#protocols/shared/log/execution.ts';
import type { Receivers } from '#protocols/shared/log/transfers.ts';
import { lastIndexOf, lastPositionOf, type LogPosition } from '#protocols/shared/log/log.ts';
import {
  initialLogState,
  type LeaderRole,
  type LogCore,
  type LogState,
} from '#protocols/shared/log/state.ts';
import type { ZabNote } from './events.ts';
import type { HistorySummary, Message, ZabMessage } from './messages.ts';
import type { Rules } from './rules.ts';

export const phases = ['election', 'discovery', 'synchronisation', 'broadcast'] as const;

/** A candidate with its history, in one round of the election. */
export type Vote = Omit<Message<'Vote'>, 'type' | 'isAnswer'>;

/** Phase 0; ZooKeeper calls this state LOOKING. */
export interface LookingRole {
  readonly name: 'looking';
  /** The candidate that each replica votes for in this round, including this replica. */
  readonly votes: Map<ReplicaId, ReplicaId>;
  /** Set after a failed election: the replica then votes for another candidate only on its invitation (ZB10). */
  needsInvitation: boolean;
  /** The replicas that would follow this candidate in this round if it invited them. */
  readonly willingFollowers: Set<ReplicaId>;
  /** Whether a majority is known to be willing to follow this replica's candidate. Reset when the vote changes. */
  isMajorityConfirmed: boolean;
  /** The follower state saved at a timeout during a state transfer. A late part resumes that transfer (K24). */
  pausedFollower: Follower | null;
}

export interface Follower {
  readonly name: 'follower';
  readonly leader: ReplicaId;
  /** The leader's history, as far as it has arrived. The follower's log stays as it is meanwhile. */
  transfer: LogCopy | null;
}

/** What a leader knows of the replicas, itself included. */
interface FollowerProgress {
  /** Each replica's `acceptedEpoch`; the new epoch is chosen once these are a majority. */
  readonly acceptedEpochs: Map<ReplicaId, number>;
  /** The last zxid of each replica that has answered `NewEpoch`. `promisers` are those that also promised the epoch. */
  readonly lastZxids: Map<ReplicaId, LogPosition>;
  readonly promisers: Set<ReplicaId>;
  /** For each synchronised replica: its highest acknowledged index and heartbeat round. */
  readonly acks: Map<ReplicaId, { index: number; round: number }>;
  /** The replicas that responded since the last quorum check (ZB8). */
  readonly activeReplicas: Set<ReplicaId>;
}

/** The paper's *prospective leader*: elected, but not yet established. It serves no client. */
export type ProspectiveLeader = FollowerProgress & { readonly name: 'prospect' };
/** The paper's *established leader*, in phase 3. */
export type Leader = FollowerProgress & LeaderRole;

export interface ZabState extends LogState {
  role:
    | LookingRole
    | Follower
    | ProspectiveLeader
    | Leader
    | { readonly name: 'stopped'; readonly reason: string };
  /** The current phase: `election` exactly while looking or stopped. `leaderId` is set only in `broadcast`. */
  phase: (typeof phases)[number];
  /** Durable. The replica that was promised `currentTerm`, if any. Changes only when `currentTerm` rises (ZB2). */
  promisedTo: ReplicaId | null;
  /** Durable. The last epoch whose leader supplied this log; `currentEpoch <= currentTerm`. */
  currentEpoch: number;
  /** This replica's vote in the latest election. The round never decreases while the replica runs. */
  vote: Vote;
  readonly receivers: Receivers;
}

export type ZabEffect = Effect<ZabMessage, ZabNote>;

export interface Zab extends LogCore {
  readonly state: ZabState;
  readonly rules: Rules;
  /** All voters but this one. */
  readonly peers: readonly ReplicaId[];
  effects: ZabEffect[];
}

export function initialLookingRole(): LookingRole {
  return {
    name: 'looking',
    votes: new Map(),
    needsInvitation: false,
    willingFollowers: new Set(),
    isMajorityConfirmed: false,
    pausedFollower: null,
  };
}

export function initialState(context: ReplicaContext): ZabState {
  const history = { currentEpoch: 0, lastZxid: { index: 0, term: 0 } };
  return {
    role: initialLookingRole(),
    phase: 'election',
    promisedTo: null,
    currentEpoch: 0,
    vote: { round: 0, candidate: context.self, history },
    receivers: new Map(),
    ...initialLogState(context),
  };
}

const timerNames = [
  // Expires when the leader is silent, or the replica's candidate does not win.
  'election',
  // Finalizes the election: the candidate has a majority, and no better vote has come.
  'quiet',
  // Retransmits unanswered messages.
  'retry',
  'heartbeat',
  // A leader checks whether a majority follows it.
  'quorum',
] as const;
type TimerName = (typeof timerNames)[number];

function timerTicks(timer: TimerName, timing: Timing): Ticks {
  switch (timer) {
    case 'election':
      return timing.electionTicksMin;
    case 'retry':
      return Math.ceil(timing.electionTicksMin / 2);
    case 'quorum':
      return timing.electionTicksMax;
    case 'quiet':
    case 'heartbeat':
      return timing.heartbeatTicks;
  }
}

/** No timeout is random: the election picks the best history, however many replicas begin it at once. */
export function armTimer({ context, effects }: Zab, timer: TimerName): void {
  const ticks = timerTicks(timer, context.timing);
  effects.push({ type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks });
}

/** Switches to `role`. It cancels all timers, and clears the leader that clients are directed to. */
export function changeRole({ state, effects }: Zab, role: ZabState['role']): void {
  for (const timer of timerNames) effects.push({ type: 'cancelTimer', timer });
  state.role = role;
  state.phase = role.name === 'looking' || role.name === 'stopped' ? 'election' : 'discovery';
  state.leaderId = null;
}

export function send({ effects }: Zab, to: readonly ReplicaId[], message: ZabMessage): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

export function note({ effects }: Zab, event: ZabNote): void {
  effects.push({ type: 'note', note: event });
}

/** The summary of a log by which the election and discovery compare histories. */
export function historyOf({ currentEpoch, log }: ZabState): HistorySummary {
  return { currentEpoch, lastZxid: lastPositionOf(log) };
}

/** Durably promises `epoch`, after which the replica ignores leaders of older epochs (ZB2). */
export function acceptEpoch({ state, effects }: Zab, epoch: number, to: ReplicaId | null): void {
  state.currentTerm = epoch;
  state.promisedTo = to;
  const writes: Write[] = [
    { type: 'put', key: 'acceptedEpoch', value: epoch },
    { type: 'put', key: 'promisedTo', value: to },
  ];
  effects.push({ type: 'persist', writes });
}

/**
 * Persists the log changes in `history` together with the new `currentEpoch`, then sends `AckNewLeader` to `leader`
 * (ZB4).
 */
export function adoptHistory(zab: Zab, leader: ReplicaId, history: Write[]): void {
  const { state, rules, effects } = zab;
  const epoch = state.currentTerm;
  state.currentEpoch = epoch;
  const message = { type: 'AckNewLeader', epoch, index: lastIndexOf(state.log) } as const;
  const epochWrite = { type: 'put', key: 'currentEpoch', value: epoch } as const;
  effects.push(
    ...rules.persistThenAck(history, epochWrite, { type: 'send', to: [leader], message }),
  );
}

/** Commits and executes up to `index`, as far as the log reaches. The commit index never decreases. */
export function commitUpTo(zab: Zab, index: number): void {
  const { state } = zab;
  const commitIndex = Math.min(index, lastIndexOf(state.log));
  if (commitIndex <= state.commitIndex) return;
  state.commitIndex = commitIndex;
  applyCommitted(zab);
}

/** The replicas that vote as this one does. */
export function supportersOf({ vote }: ZabState, { votes }: LookingRole): ReplicaId[] {
  return [...votes.keys()].filter((id) => votes.get(id) === vote.candidate);
}
