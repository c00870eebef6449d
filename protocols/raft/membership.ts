/** Operator requests to a leader: membership changes and leadership transfer (dissertation, chapters 3 and 4). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import {
  type Configuration,
  lastIndexOf,
  latestConfiguration,
  type NextMembers,
  configurationAt,
} from '#protocols/shared/log/log.ts';
import type { OperationRefusal, TransferFailure } from './events.ts';
import { appendAsLeader, endLease, broadcastCommit, notifyExMembers } from './replication.ts';
import {
  armTransferTimer,
  becomeFollower,
  type CatchUpRound,
  type MembershipChange,
  configurationOf,
  cancelTimer,
  initialProgress,
  type Leader,
  type Raft,
} from './state.ts';
import { isJoint, isVoter, membersOf } from './voters.ts';

// Membership changes, the leader's part (dissertation, chapter 4). First, newcomers become learners. When they have
// caught up, one entry names the new voters or the joint configuration. Once a joint configuration is committed,
// another entry ends it. The log alone shows how far a change has come.

type Membership = Omit<Extract<OperatorRequest, { type: 'changeMembership' }>, 'type'>;

/** A newcomer gets at most this many catch-up rounds (dissertation §4.2.1). We stop at the first fast round. */
const catchUpRoundsMax = 10;
/** The leader gives up on a newcomer that is silent for this many times `electionTicksMax`. */
const silentTimeoutsMax = 4;

/** Begins the change that the operator requested. Returns the reason if it cannot, otherwise `null`. */
function changeMembership(raft: Raft, target: Membership): OperationRefusal | null {
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return 'not-leader';
  if (leader.membershipChange) return 'change-under-way';
  const current = configurationOf(state);
  if (rules.isChangeUnderWay(state)) return 'change-under-way';
  if (!rules.hasCommittedInTerm(state)) return 'nothing-committed';
  const problem = reasonToRefuseChange(target, current);
  if (problem) return problem;

  const newcomers = target.voters.filter((id) => !current.voters.includes(id));
  const added = newcomers.filter((id) => !current.learners.includes(id));
  const { voters, learners } = target;
  const next = { voters, learners, added };
  const lastIndex = lastIndexOf(state.log);
  if (newcomers.some((id) => leader.progress.get(id)?.matchIndex !== lastIndex)) {
    // A voter with an empty log would count towards the majority before it can help to commit (R32).
    appendConfiguration(raft, leader, {
      ...current,
      learners: [...current.learners, ...added],
      next,
    });
  } else {
    leader.membershipChange = beginChange(next, current, raft, leader);
  }
  return null;
}

/** Creates a membership change, and starts the first catch-up round of each new voter. */
function beginChange(
  next: NextMembers,
  current: Configuration,
  { state }: Raft,
  leader: Leader,
): MembershipChange {
  const targetIndex = lastIndexOf(state.log);
  const round = (): CatchUpRound => ({
    round: 1,
    targetIndex,
    startHeartbeatRound: leader.round,
    isCaughtUp: false,
  });
  const newcomers = next.voters.filter((id) => !current.voters.includes(id));
  return { ...next, newcomers: new Map(newcomers.map((id) => [id, round()])) };
}

function reasonToRefuseChange(
  { voters, learners }: Membership,
  current: Configuration,
): OperationRefusal | null {
  const members = [...voters, ...learners];
  if (voters.length === 0) return 'no-voters';
  if (new Set(members).size < members.length) return 'named-twice';
  if (members.length + current.learners.length > limits.votersMax) return 'too-many';
  const isSame = isSameSet(voters, current.voters) && isSameSet(learners, current.learners);
  return isSame ? 'unchanged' : null;
}

function isSameSet(a: readonly ReplicaId[], b: readonly ReplicaId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** After every event: advances a membership change as far as possible. A new leader finishes a change that it finds (R31). */
export function updateMembership(raft: Raft, leader: Leader): void {
  const { state, rules } = raft;
  const { index, configuration } = latestConfiguration(state.log);
  const { next } = configuration;
  // Resume a change that an earlier leader began.
  if (next && !leader.membershipChange) {
    leader.membershipChange = beginChange(next, configuration, raft, leader);
    const learners = [...leader.membershipChange.newcomers.keys()];
    raft.effects.push({ type: 'note', note: { note: 'learnersAdded', learners } });
  }
  if (leader.membershipChange) advanceCatchUp(raft, leader, leader.membershipChange);
  if (index > state.commitIndex) return;
  onConfigurationCommitted(raft, leader, index, configuration);
  if (!rules.hasCommittedInTerm(state)) return;
  if (isJoint(configuration)) {
    appendConfiguration(raft, leader, { ...configuration, votersOld: [] });
  } else if (!isVoter(state.self, configuration)) {
    // The followers must learn of the commit before their leader steps down (R33).
    broadcastCommit(raft, leader);
    becomeFollower(raft, state.currentTerm, 'removed');
  } else if (
    leader.membershipChange &&
    [...leader.membershipChange.newcomers.values()].every(({ isCaughtUp }) => isCaughtUp)
  ) {
    completeChange(raft, leader, leader.membershipChange, configuration);
  }
}

/** All newcomers have caught up: makes the change, in one entry or through the joint configuration (R31). */
function completeChange(
  raft: Raft,
  leader: Leader,
  change: MembershipChange,
  current: Configuration,
): void {
  const { voters, learners } = change;
  leader.membershipChange = null;
  const votersOld = raft.rules.mustBeJoint(current.voters, voters) ? current.voters : [];
  appendConfiguration(raft, leader, { voters, votersOld, learners });
}

/** A configuration takes effect when it is appended (R27). Removed members still get entries until it is committed. */
function appendConfiguration(raft: Raft, leader: Leader, configuration: Configuration): void {
  const { state } = raft;
  const lastIndex = lastIndexOf(state.log);
  for (const id of membersOf(configuration)) {
    if (!leader.progress.has(id)) leader.progress.set(id, initialProgress(lastIndex, leader.round));
  }
  const term = state.currentTerm;
  appendAsLeader(raft, leader, [{ kind: 'config', term, configuration }]);
}

/** Ends and begins catch-up rounds (R32). Abandons the change if a newcomer does not answer or never catches up. */
function advanceCatchUp(raft: Raft, leader: Leader, change: MembershipChange): void {
  const { state, rules, context, effects } = raft;
  const { heartbeatTicks, electionTicksMin, electionTicksMax } = context.timing;
  const lastIndex = lastIndexOf(state.log);
  for (const [newcomer, round] of change.newcomers) {
    const progress = leader.progress.get(newcomer);
    if (!progress) return abandonChange(raft, leader, change, { newcomer, reason: 'no-answer' });
    const silentTicks = (leader.round - progress.lastActiveRound) * heartbeatTicks;
    if (silentTicks > silentTimeoutsMax * electionTicksMax) {
      return abandonChange(raft, leader, change, { newcomer, reason: 'no-answer' });
    }
    if (round.isCaughtUp || progress.matchIndex < round.targetIndex) continue;
    const roundTicks = (leader.round - round.startHeartbeatRound) * heartbeatTicks;
    if (rules.isCaughtUp(roundTicks, electionTicksMin)) {
      round.isCaughtUp = true;
      const note = { note: 'learnerCaughtUp', learner: newcomer, rounds: round.round } as const;
      effects.push({ type: 'note', note });
    } else if (round.round >= catchUpRoundsMax) {
      return abandonChange(raft, leader, change, { newcomer, reason: 'too-slow' });
    } else {
      round.round++;
      round.targetIndex = lastIndex;
      round.startHeartbeatRound = leader.round;
    }
  }
}

/** Removes the learners that were added for the change, once the entry that added them is committed. */
function abandonChange(
  raft: Raft,
  leader: Leader,
  change: MembershipChange,
  cause: { readonly newcomer: ReplicaId; readonly reason: 'no-answer' | 'too-slow' },
): void {
  raft.effects.push({ type: 'note', note: { note: 'changeAbandoned', ...cause } });
  const { voters, learners } = configurationOf(raft.state);
  const remaining = learners.filter((id) => !change.added.includes(id));
  leader.membershipChange = { voters, learners: remaining, newcomers: new Map(), added: [] };
}

/**
 * Dissertation §4.1: `configuration` is committed, so the leader notes what it changed, and tells removed members of
 * the commit (R33).
 */
function onConfigurationCommitted(
  raft: Raft,
  leader: Leader,
  index: number,
  configuration: Configuration,
): void {
  const { state } = raft;
  const { configurations } = state.log;
  if (leader.committedConfigIndex >= index) return;
  leader.committedConfigIndex = index;
  const members = membersOf(configuration);
  const exMembers = [...leader.progress.keys()].filter(
    (id) => id !== state.self && !members.includes(id),
  );
  notifyExMembers(raft, leader, exMembers);
  for (const id of exMembers) leader.progress.delete(id);
  if (isJoint(configuration)) return;
  const previous = configurationAt(configurations, index - 1).configuration;
  const votersBefore = isJoint(previous) ? previous.votersOld : previous.voters;
  const promoted = configuration.voters.filter((id) => !votersBefore.includes(id));
  const removed = votersBefore.filter((id) => !configuration.voters.includes(id));
  const learners = [...configuration.learners];
  raft.effects.push({
    type: 'note',
    note: { note: 'membershipChanged', index, promoted, removed, learners },
  });
}

// A leader transfers its leadership (dissertation §3.10).

/**
 * Starts a leadership transfer. The leader refuses requests while normal replication brings the target up to date.
 * Returns the reason if it cannot transfer, otherwise `null`.
 */
function startTransfer(raft: Raft, to: ReplicaId): OperationRefusal | null {
  const { state, effects } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return 'not-leader';
  if (to === state.self) return 'to-itself';
  if (!isVoter(to, configurationOf(state))) return 'not-a-voter';
  if (leader.transfer) return 'already-transferring';
  endLease(raft);
  leader.transfer = { to, sentTimeoutNow: false };
  armTransferTimer(raft);
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'transferStarted', to, term } });
  return null;
}

/** After every step: sends TimeoutNow to the successor once its log has caught up. Its election deposes this leader. */
export function updateTransfer(raft: Raft, leader: Leader): void {
  const { state, effects } = raft;
  if (!leader.transfer) return;
  const { to, sentTimeoutNow } = leader.transfer;
  if (!isVoter(to, configurationOf(state))) return abortTransfer(raft, 'not-a-voter');
  if (sentTimeoutNow || leader.progress.get(to)?.matchIndex !== lastIndexOf(state.log)) return;
  leader.transfer.sentTimeoutNow = true;
  leader.hasSentTimeoutNow = true;
  effects.push({
    type: 'send',
    to: [to],
    message: { type: 'TimeoutNow', term: state.currentTerm },
  });
}

/** Gives up a transfer, for instance after an election timeout. The leader then accepts requests again. */
export function abortTransfer(raft: Raft, reason: TransferFailure): void {
  const { state, effects } = raft;
  const leader = state.role;
  if (leader.name !== 'leader' || !leader.transfer) return;
  const { to } = leader.transfer;
  leader.transfer = null;
  cancelTimer(raft, 'transfer');
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'transferAborted', to, term, reason } });
}

// Operator requests.

/** Begins a membership change (dissertation §4.1) or a leadership transfer (§3.10), or notes why it cannot. */
export function onOperate(raft: Raft, operation: OperatorRequest): void {
  switch (operation.type) {
    case 'changeMembership': {
      const reason = changeMembership(raft, operation);
      if (reason !== null) refuseOperation(raft, operation, reason);
      return;
    }
    case 'transferLeadership': {
      const reason = startTransfer(raft, operation.to);
      if (reason !== null) refuseOperation(raft, operation, reason);
      return;
    }
  }
}

function refuseOperation(
  { effects }: Raft,
  { type }: OperatorRequest,
  reason: OperationRefusal,
): void {
  effects.push({ type: 'note', note: { note: 'operationRefused', operation: type, reason } });
}
