/** What a person can ask of a leader: change who votes, or transfer leadership (dissertation, chapters 3 and 4). */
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
import { appendAsLeader, endLease, sendCommitNews, sendFarewell } from './replication.ts';
import {
  armTransfer,
  becomeFollower,
  type CatchUp,
  type Change,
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

/** Dissertation §4.2.1 gives a newcomer a fixed number of rounds; here the first that is short enough is the last. */
const catchUpRoundsMax = 10;
/** A newcomer counts as gone after this many longest election timeouts without an answer. */
const silentTimeoutsMax = 4;

/** Begins the change that a person asked for. Returns the reason if it cannot, otherwise `null`. */
function changeMembership(raft: Raft, wanted: Membership): OperationRefusal | null {
  const { state, rules } = raft;
  const leader = state.role;
  if (leader.name !== 'leader') return 'not-leader';
  if (leader.change) return 'change-under-way';
  const now = configurationOf(state);
  if (rules.isChangeUnderWay(state)) return 'change-under-way';
  if (!rules.hasCommittedInTerm(state)) return 'nothing-committed';
  const problem = problemOf(wanted, now);
  if (problem) return problem;

  const newcomers = wanted.voters.filter((id) => !now.voters.includes(id));
  const added = newcomers.filter((id) => !now.learners.includes(id));
  const { voters, learners } = wanted;
  const next = { voters, learners, added };
  const lastIndex = lastIndexOf(state.log);
  if (newcomers.some((id) => leader.progress.get(id)?.matchIndex !== lastIndex)) {
    // R32: a voter with an empty log would count towards the majority before it can help to commit.
    appendConfiguration(raft, leader, { ...now, learners: [...now.learners, ...added], next });
  } else {
    leader.change = changeTo(next, now, raft, leader);
  }
  return null;
}

/** Begins the first round of each newcomer. */
function changeTo(next: NextMembers, now: Configuration, { state }: Raft, leader: Leader): Change {
  const upTo = lastIndexOf(state.log);
  const round = (): CatchUp => ({ round: 1, upTo, since: leader.round, done: false });
  const newcomers = next.voters.filter((id) => !now.voters.includes(id));
  return { ...next, newcomers: new Map(newcomers.map((id) => [id, round()])) };
}

function problemOf({ voters, learners }: Membership, now: Configuration): OperationRefusal | null {
  const named = [...voters, ...learners];
  if (voters.length === 0) return 'no-voters';
  if (new Set(named).size < named.length) return 'named-twice';
  if (named.length + now.learners.length > limits.votersMax) return 'too-many';
  const isSame = isSameSet(voters, now.voters) && isSameSet(learners, now.learners);
  return isSame ? 'unchanged' : null;
}

function isSameSet(a: readonly ReplicaId[], b: readonly ReplicaId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** After every event: continues a change as far as possible. A new leader finishes a change that it finds (R31). */
export function updateMembership(raft: Raft, leader: Leader): void {
  const { state, rules } = raft;
  const { index, configuration } = latestConfiguration(state.log);
  const { next } = configuration;
  // An earlier leader may have begun it.
  if (next && !leader.change) {
    leader.change = changeTo(next, configuration, raft, leader);
    const learners = [...leader.change.newcomers.keys()];
    raft.effects.push({ type: 'note', note: { note: 'learnersAdded', learners } });
  }
  if (leader.change) catchUp(raft, leader, leader.change);
  if (index > state.commitIndex) return;
  onConfigurationCommitted(raft, leader, index, configuration);
  if (!rules.hasCommittedInTerm(state)) return;
  if (isJoint(configuration)) {
    appendConfiguration(raft, leader, { ...configuration, votersOld: [] });
  } else if (!isVoter(state.self, configuration)) {
    // R33: the followers must learn of the commit before their leader steps down.
    sendCommitNews(raft, leader);
    becomeFollower(raft, state.currentTerm, 'removed');
  } else if (leader.change && [...leader.change.newcomers.values()].every(({ done }) => done)) {
    completeChange(raft, leader, leader.change, configuration);
  }
}

/** All newcomers have caught up: makes the change, in one entry or through the joint configuration (R31). */
function completeChange(raft: Raft, leader: Leader, change: Change, now: Configuration): void {
  const { voters, learners } = change;
  leader.change = null;
  const votersOld = raft.rules.mustBeJoint(now.voters, voters) ? now.voters : [];
  appendConfiguration(raft, leader, { voters, votersOld, learners });
}

/** R27: in force once appended. New members get entries at once; removed ones, until the change is committed. */
function appendConfiguration(raft: Raft, leader: Leader, configuration: Configuration): void {
  const { state } = raft;
  const lastIndex = lastIndexOf(state.log);
  for (const id of membersOf(configuration)) {
    if (!leader.progress.has(id)) leader.progress.set(id, initialProgress(lastIndex, leader.round));
  }
  const term = state.currentTerm;
  appendAsLeader(raft, leader, [{ kind: 'config', term, configuration }]);
}

/** R32: ends and begins catch-up rounds. Abandons the change if a newcomer does not answer or never catches up. */
function catchUp(raft: Raft, leader: Leader, change: Change): void {
  const { state, rules, context, effects } = raft;
  const { heartbeatTicks, electionTicksMin, electionTicksMax } = context.timing;
  const lastIndex = lastIndexOf(state.log);
  for (const [newcomer, round] of change.newcomers) {
    const progress = leader.progress.get(newcomer);
    if (!progress) return abandonChange(raft, leader, change, { newcomer, reason: 'no-answer' });
    const silentTicks = (leader.round - progress.heardRound) * heartbeatTicks;
    if (silentTicks > silentTimeoutsMax * electionTicksMax) {
      return abandonChange(raft, leader, change, { newcomer, reason: 'no-answer' });
    }
    if (round.done || progress.matchIndex < round.upTo) continue;
    const roundTicks = (leader.round - round.since) * heartbeatTicks;
    if (rules.isCaughtUp(roundTicks, electionTicksMin)) {
      round.done = true;
      const note = { note: 'learnerCaughtUp', learner: newcomer, rounds: round.round } as const;
      effects.push({ type: 'note', note });
    } else if (round.round >= catchUpRoundsMax) {
      return abandonChange(raft, leader, change, { newcomer, reason: 'too-slow' });
    } else {
      round.round++;
      round.upTo = lastIndex;
      round.since = leader.round;
    }
  }
}

/** Removes the learners that were added for the change, once the entry that added them is committed. */
function abandonChange(
  raft: Raft,
  leader: Leader,
  change: Change,
  why: { readonly newcomer: ReplicaId; readonly reason: 'no-answer' | 'too-slow' },
): void {
  raft.effects.push({ type: 'note', note: { note: 'changeAbandoned', ...why } });
  const { voters, learners } = configurationOf(raft.state);
  const left = learners.filter((id) => !change.added.includes(id));
  leader.change = { voters, learners: left, newcomers: new Map(), added: [] };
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
  if (leader.settledIndex >= index) return;
  leader.settledIndex = index;
  const members = membersOf(configuration);
  const gone = [...leader.progress.keys()].filter(
    (id) => id !== state.self && !members.includes(id),
  );
  sendFarewell(raft, leader, gone);
  for (const id of gone) leader.progress.delete(id);
  if (isJoint(configuration)) return;
  const before = configurationAt(configurations, index - 1).configuration;
  const votersBefore = isJoint(before) ? before.votersOld : before.voters;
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
 * The leader accepts no more requests until the target's log equals its own; normal replication brings it there.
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
  leader.transfer = { to, told: false };
  armTransfer(raft);
  const { currentTerm: term } = state;
  effects.push({ type: 'note', note: { note: 'transferStarted', to, term } });
  return null;
}

/** After every step: tells the target to stand once its log equals the leader's. Its election deposes this leader. */
export function updateTransfer(raft: Raft, leader: Leader): void {
  const { state, effects } = raft;
  if (!leader.transfer) return;
  const { to, told } = leader.transfer;
  if (!isVoter(to, configurationOf(state))) return abortTransfer(raft, 'not-a-voter');
  if (told || leader.progress.get(to)?.matchIndex !== lastIndexOf(state.log)) return;
  leader.transfer.told = true;
  leader.toldSuccessor = true;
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

// Operations that the person at a replica asks for.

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
