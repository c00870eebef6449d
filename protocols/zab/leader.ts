/**
 * Phases 1 to 3 at the leader (§IV of the paper, the steps that begin with ℓ). It only answers: a follower asks again
 * if a message is lost.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isMajority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import { firstPartRequest, serveLogPart } from '#protocols/shared/log/catching-up.ts';
import {
  entriesFrom,
  lastIndexOf,
  lastPositionAtMost,
  termAt,
  type LogEntry,
  type LogPosition,
} from '#protocols/shared/log/log.ts';
import { initialLeaderRole, type LeaderHooks } from '#protocols/shared/log/state.ts';
import type { PartRequest } from '#protocols/shared/log/transfers.ts';
import { startElection } from './election.ts';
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
  type Leader,
  type ProspectiveLeader,
  type Zab,
} from './state.ts';

// ── Phase 1: discovery ──────────────────────────────────────────────────────────────────────────────────────────────

/** The elected replica becomes the prospective leader, and counts as its own first follower. */
export function beginDiscovery(zab: Zab): void {
  const { state } = zab;
  const prospective: ProspectiveLeader = {
    name: 'prospect',
    acceptedEpochs: new Map(),
    lastZxids: new Map(),
    promisers: new Set(),
    acks: new Map(),
    activeReplicas: new Set(),
  };
  changeRole(zab, prospective);
  armTimer(zab, 'quorum');
  note(zab, { note: 'elected', label: state.currentEpoch, last: lastIndexOf(state.log) });
  const info = { type: 'FollowerInfo', acceptedEpoch: state.currentTerm } as const;
  onFollowerInfo(zab, prospective, state.self, info);
}

/** A leader chooses its epoch once it knows the accepted epochs of a majority. */
function hasChosenEpoch({ context }: Zab, leader: ProspectiveLeader | Leader): boolean {
  return isMajority(new Set(leader.acceptedEpochs.keys()), context.voters);
}

/** §IV, step ℓ.1.1: once the leader knows the accepted epochs of a majority, it proposes a higher epoch (ZB1). */
export function onFollowerInfo(
  zab: Zab,
  leader: ProspectiveLeader | Leader,
  from: ReplicaId,
  info: Message<'FollowerInfo'>,
): void {
  const { state, rules } = zab;
  if (hasChosenEpoch(zab, leader)) return answerLateFollower(zab, from, info.acceptedEpoch);
  leader.acceptedEpochs.set(from, info.acceptedEpoch);
  if (!hasChosenEpoch(zab, leader)) return;

  const epoch = rules.newEpoch(leader.acceptedEpochs.values());
  acceptEpoch(zab, epoch, state.self);
  note(zab, { note: 'epochProposed', epoch });
  const followers = zab.peers.filter((id) => leader.acceptedEpochs.has(id));
  send(zab, followers, { type: 'NewEpoch', epoch });
  send(zab, [state.self], { type: 'AckEpoch', epoch, history: historyOf(state), isPromise: true });
}

/** The epoch is chosen already. A follower that has accepted a higher one can never join it (ZB1). */
function answerLateFollower(zab: Zab, from: ReplicaId, acceptedEpoch: number): void {
  const epoch = zab.state.currentTerm;
  if (acceptedEpoch <= epoch) return send(zab, [from], { type: 'NewEpoch', epoch });
  // Accept the follower's epoch, so that the next election yields a higher one.
  acceptEpoch(zab, acceptedEpoch, null);
  startElection(zab, 'higher-epoch');
}

/**
 * §IV, step ℓ.1.2: discovery ends with the promises of a majority. The paper's leader then takes the best of their
 * histories. Ours gives up if that is not its own (ZB3).
 */
export function onAckEpoch(
  zab: Zab,
  leader: ProspectiveLeader | Leader,
  from: ReplicaId,
  ack: Message<'AckEpoch'>,
): void {
  const { state, rules, context } = zab;
  const { epoch, history } = ack;
  if (epoch !== state.currentTerm || !hasChosenEpoch(zab, leader)) return;
  // After discovery, a late follower is just synchronised: any extra transactions of its own were never committed.
  if (state.phase !== 'discovery') return syncFollower(zab, from, history.lastZxid);
  const comparison = rules.compareHistories(history, historyOf(state));
  if (rules.mustStepDown(comparison)) return startElection(zab, 'better-history');

  leader.lastZxids.set(from, history.lastZxid);
  if (ack.isPromise) leader.promisers.add(from);
  if (!isMajority(leader.promisers, context.voters)) return;
  state.phase = 'synchronisation';
  armTimer(zab, 'quorum');
  note(zab, { note: 'discovered', epoch });
  adoptHistory(zab, state.self, []);
  for (const [id, lastZxid] of leader.lastZxids) syncFollower(zab, id, lastZxid);
}

// ── Phase 2: synchronisation ────────────────────────────────────────────────────────────────────────────────────────

/** §IV, step ℓ.2.1: sends what follows the last zxid that both histories may share. The follower checks that they do. */
function syncFollower(zab: Zab, to: ReplicaId, lastZxid: LogPosition): void {
  const { state } = zab;
  if (to === state.self) return;
  const after = lastPositionAtMost(state.log, lastZxid.index, lastZxid.term).index;
  sendHistory(zab, to, firstPartRequest(after));
}

/** Sends one part of its history, unless the follower has used up its rate limit. */
function sendHistory(zab: Zab, to: ReplicaId, request: PartRequest): void {
  const { currentTerm: epoch, log } = zab.state;
  const part = serveLogPart(zab, to, request);
  if (!part) return;
  send(zab, [to], { type: 'NewLeader', epoch, afterEpoch: termAt(log, part.after) ?? 0, part });
}

/** Sends the part of its history that a follower still lacks (ZB4, ZB6). Our addition, since messages are bounded. */
export function onGetHistory(
  zab: Zab,
  leader: ProspectiveLeader | Leader,
  from: ReplicaId,
  request: Message<'GetHistory'>,
): void {
  const { state } = zab;
  if (request.epoch !== state.currentTerm || state.phase === 'discovery') return;
  leader.activeReplicas.add(from);
  sendHistory(zab, from, request.wanted);
}

/** §IV, step ℓ.2.2: a majority holds the leader's history, so the leader commits it and starts to serve (ZB5, ZB9). */
function becomeLeader(zab: Zab, prospective: ProspectiveLeader): void {
  const { state } = zab;
  const epoch = state.currentTerm;
  const commit = lastIndexOf(state.log);
  state.role = { ...prospective, ...initialLeaderRole() };
  state.phase = 'broadcast';
  state.leaderId = state.self;
  note(zab, { note: 'established', epoch, last: commit });
  commitUpTo(zab, commit);
  const followers = zab.peers.filter((id) => prospective.acks.has(id));
  send(zab, followers, { type: 'UpToDate', epoch, commit });
  armTimer(zab, 'heartbeat');
}

// ── Phase 3: broadcast ──────────────────────────────────────────────────────────────────────────────────────────────

/**
 * §IV, step ℓ.3.1: gives the transactions the next zxids, and proposes them to all (ZB7). The followers write while the
 * leader does; its own acknowledgement comes back after its write (K4).
 */
function proposeEntries(zab: Zab, _leader: Leader, entries: readonly LogEntry[]): void {
  const { state, rules, effects } = zab;
  const { log, currentTerm: epoch } = state;
  const first = lastIndexOf(log) + 1;
  rules.propose(log, entries);
  let after = first - 1;
  while (after < lastIndexOf(log)) {
    const batch = entriesFrom(log, after + 1);
    send(zab, zab.peers, { type: 'Propose', epoch, after, entries: batch });
    after += batch.length;
  }
  effects.push({ type: 'persist', writes: rules.entryWrites(first, entries) });
  send(zab, [state.self], { type: 'Ack', epoch, index: lastIndexOf(log), round: 0 });
}

/**
 * §IV, steps ℓ.2.2 and ℓ.3.2: the sender's disk holds the leader's history up to an index. The first majority of these
 * establishes the leader (ZB5). From then on, it commits what a majority holds (ZB7).
 */
export function onAck(
  zab: Zab,
  leader: ProspectiveLeader | Leader,
  from: ReplicaId,
  ack: Message<'Ack' | 'AckNewLeader'>,
): void {
  const { state, rules, context } = zab;
  if (!rules.mayCountAck(ack.epoch, state) || state.phase === 'discovery') return;
  // Only a Byzantine replica acknowledges a transaction or a ping that the leader has not sent.
  const round = ack.type === 'Ack' ? ack.round : 0;
  const roundsBegun = leader.name === 'leader' ? leader.round : 0;
  if (ack.index > lastIndexOf(state.log) || round > roundsBegun) return;

  const progress = leader.acks.get(from) ?? { index: 0, round: 0 };
  progress.index = Math.max(progress.index, ack.index);
  progress.round = Math.max(progress.round, round);
  leader.acks.set(from, progress);
  leader.activeReplicas.add(from);
  if (leader.name === 'prospect') {
    if (rules.isEstablished(leader.acks.size, context.voters.length)) becomeLeader(zab, leader);
    return;
  }
  commitAcknowledged(zab, leader);
  const hasJoinedLate = ack.type === 'AckNewLeader' && from !== state.self;
  if (hasJoinedLate) {
    send(zab, [from], { type: 'UpToDate', epoch: state.currentTerm, commit: state.commitIndex });
  }
}

function commitAcknowledged(zab: Zab, leader: Leader): void {
  const { state, rules, context } = zab;
  const before = state.commitIndex;
  const indices = context.voters.map((id) => leader.acks.get(id)?.index ?? 0);
  commitUpTo(zab, rules.quorumIndex(indices));
  if (state.commitIndex === before) return;
  send(zab, zab.peers, { type: 'Commit', epoch: state.currentTerm, commit: state.commitIndex });
}

/**
 * A leader gives up if it has not finished discovery in time, or has heard no majority since the last check (ZB8). The
 * paper's §V detects failures in the same way.
 */
export function onQuorumTimeout(zab: Zab, leader: ProspectiveLeader | Leader): void {
  const { state, context } = zab;
  if (state.phase === 'discovery') return startElection(zab, 'no-majority');
  leader.activeReplicas.add(state.self);
  if (!isMajority(leader.activeReplicas, context.voters)) return startElection(zab, 'no-majority');
  leader.activeReplicas.clear();
  armTimer(zab, 'quorum');
}

/** Begins a round of heartbeats. The answers confirm reads, and repeat lost acknowledgements. */
export function sendPing(zab: Zab, leader: Leader): void {
  const { currentTerm: epoch, commitIndex: commit, log } = zab.state;
  leader.round++;
  send(zab, zab.peers, {
    type: 'Ping',
    epoch,
    commit,
    last: lastIndexOf(log),
    round: leader.round,
  });
  armTimer(zab, 'heartbeat');
}

/** The hooks that the shared log layer calls on a leader: to order requests, and to confirm reads. */
export const leaderHooks: LeaderHooks<Zab, Leader> = {
  appendAndReplicate: proposeEntries,
  // An established leader has committed its whole history.
  mayGiveReadIndex: () => true,
  beginRound: sendPing,
  confirmedRound({ state, context }, leader) {
    const roundOf = (id: ReplicaId): number =>
      id === state.self ? leader.round : (leader.acks.get(id)?.round ?? 0);
    return majorityIndex(context.voters.map(roundOf));
  },
};
