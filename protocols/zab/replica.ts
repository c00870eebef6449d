/** One Zab replica: passes each event to its handler and returns the effects. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Event, Replica } from '#protocols/shared/contract/replica.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { compactIfDue } from '#protocols/shared/log/catching-up.ts';
import { onProxyMessage, onRequest, advanceClientRequests } from '#protocols/shared/log/clients.ts';
import { loadLog } from '#protocols/shared/log/durable.ts';
import { endQuotaPeriod } from '#protocols/shared/log/transfers.ts';
import {
  hasMajority,
  onInvitation,
  onVote,
  onWouldFollow,
  sendVote,
  startElection,
} from './election.ts';
import type { ZabNote } from './events.ts';
import {
  becomeFollower,
  onBroadcast,
  onNewEpoch,
  onNewLeader,
  onRetryTimeout,
  resumeTransfer,
} from './follower.ts';
import {
  beginDiscovery,
  leaderHooks,
  onAck,
  onAckEpoch,
  onFollowerInfo,
  onGetHistory,
  onQuorumTimeout,
  sendPing,
} from './leader.ts';
import type { Message, ZabMessage } from './messages.ts';
import * as honestRules from './rules.ts';
import {
  changeRole,
  initialState,
  note,
  type LookingRole,
  type Zab,
  type ZabState,
} from './state.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

/** Creates a replica. Tests and planted bugs pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  rules: honestRules.Rules = honestRules,
): Replica<ZabMessage, ZabState, ZabNote> {
  const state = initialState(context);
  const peers = context.voters.filter((id) => id !== context.self);
  // The rules are copied, because in a bundle every read from a module's namespace calls a getter.
  const zab: Zab = { state, context, rules: { ...rules }, leaderHooks, peers, effects: [] };
  return {
    state,
    step(event) {
      zab.effects = [];
      // A stopped replica only refuses clients.
      if (state.role.name !== 'stopped' || event.type === 'request') handleEvent(zab, event);
      advanceClientRequests(zab);
      compactIfDue(zab);
      return zab.effects;
    },
  };
}

function handleEvent(zab: Zab, event: Event<ZabMessage>): void {
  switch (event.type) {
    case 'start':
      zab.state.incarnation = event.incarnation;
      return onStart(zab, event.durable);
    case 'receive':
      return onReceive(zab, event.from, event.message);
    case 'request':
      return onRequest(zab, event.requests);
    case 'timeout':
      return onTimeout(zab, event.timer);
    case 'wake':
      endQuotaPeriod(zab);
      return startElection(zab, 'slept');
  }
}

/** §IV: the persistent variables come back from the disk, and the replica looks for a leader (ZB8). */
function onStart(zab: Zab, durable: DurableState): void {
  const reason = recoverFromDisk(zab, durable);
  if (reason === null) return startElection(zab, 'started');
  changeRole(zab, { name: 'stopped', reason });
  note(zab, { note: 'assumptionBroken', text: reason });
}

/** Reads back both epochs, the promise and the history. Returns a description of any corruption, or `null`. */
function recoverFromDisk(zab: Zab, durable: DurableState): string | null {
  const { state } = zab;
  const acceptedEpoch = durable.get('acceptedEpoch') ?? 0;
  const currentEpoch = durable.get('currentEpoch') ?? 0;
  const promisedTo = durable.get('promisedTo') ?? null;
  if (!v.is(integerSchema, acceptedEpoch)) return corruptionError('epoch');
  if (!v.is(integerSchema, currentEpoch)) return corruptionError('epoch');
  if (!v.is(v.nullable(replicaIdSchema), promisedTo)) return corruptionError('promise');
  state.currentTerm = acceptedEpoch;
  state.currentEpoch = currentEpoch;
  state.promisedTo = promisedTo;
  return loadLog(zab, durable, acceptedEpoch);
}

/** Passes an expired timer to the handler of the current role. Timeouts detect failures, as in §V (ZB8, ZB10). */
function onTimeout(zab: Zab, timer: string): void {
  const { role, vote, self } = zab.state;
  if (timer === quotaPeriodTimer) return endQuotaPeriod(zab);
  switch (role.name) {
    case 'looking':
      if (timer === 'retry') sendVote(zab);
      if (timer === 'quiet') onFinalizeTimeout(zab, role);
      if (timer === 'election' && vote.candidate !== self) startElection(zab, 'no-result');
      return;
    case 'follower':
      if (timer === 'retry') onRetryTimeout(zab, role);
      if (timer === 'election') startElection(zab, 'no-leader');
      return;
    case 'prospect':
      if (timer === 'quorum') onQuorumTimeout(zab, role);
      return;
    case 'leader':
      if (timer === 'quorum') onQuorumTimeout(zab, role);
      if (timer === 'heartbeat') sendPing(zab, role);
  }
}

/**
 * No better vote has come for a moment, so the election ends if its candidate still has a majority (ZB0). This is
 * ZooKeeper's election, and not in the paper.
 */
function onFinalizeTimeout(zab: Zab, looking: LookingRole): void {
  const { vote, self } = zab.state;
  if (!hasMajority(zab, looking)) return;
  if (vote.candidate === self) beginDiscovery(zab);
  else becomeFollower(zab, vote.candidate);
}

/** Passes a voter's message to its handler: that of the election, of a leader or of a follower (§IV). */
function onReceive(zab: Zab, from: ReplicaId, message: ZabMessage): void {
  if (!zab.context.voters.includes(from)) return;
  switch (message.type) {
    case 'Vote':
      return onVote(zab, from, message);
    case 'WouldFollow':
      return onWouldFollow(zab, from, message);
    case 'Invitation':
      return onInvitation(zab, from, message);
    case 'FollowerInfo':
    case 'AckEpoch':
    case 'GetHistory':
    case 'AckNewLeader':
    case 'Ack':
      return receiveAsLeader(zab, from, message);
    case 'NewEpoch':
    case 'NewLeader':
    case 'UpToDate':
    case 'Propose':
    case 'Commit':
    case 'Ping':
      return receiveAsFollower(zab, from, message);
    default:
      return onProxyMessage(zab, from, message);
  }
}

type MessageToLeader = Message<'FollowerInfo' | 'AckEpoch' | 'GetHistory' | 'AckNewLeader' | 'Ack'>;

function receiveAsLeader(zab: Zab, from: ReplicaId, message: MessageToLeader): void {
  // The sender voted for this replica, and may have finalized the election first.
  if (message.type === 'FollowerInfo' && isWinningElection(zab)) beginDiscovery(zab);
  const { role } = zab.state;
  if (role.name !== 'prospect' && role.name !== 'leader') return;
  switch (message.type) {
    case 'FollowerInfo':
      return onFollowerInfo(zab, role, from, message);
    case 'AckEpoch':
      return onAckEpoch(zab, role, from, message);
    case 'GetHistory':
      return onGetHistory(zab, role, from, message);
    case 'AckNewLeader':
    case 'Ack':
      return onAck(zab, role, from, message);
  }
}

function isWinningElection(zab: Zab): boolean {
  const { role, vote, self } = zab.state;
  return role.name === 'looking' && vote.candidate === self && hasMajority(zab, role);
}

type MessageToFollower = Message<
  'NewEpoch' | 'NewLeader' | 'UpToDate' | 'Propose' | 'Commit' | 'Ping'
>;

function receiveAsFollower(zab: Zab, from: ReplicaId, message: MessageToFollower): void {
  const { role } = zab.state;
  // A replica that is looking for a leader discovers an established one through its pings.
  if (role.name === 'looking' && message.type === 'Ping') return becomeFollower(zab, from);
  if (
    role.name === 'looking' &&
    message.type === 'NewLeader' &&
    role.pausedFollower?.leader === from
  ) {
    return resumeTransfer(zab, role.pausedFollower, message);
  }
  if (role.name !== 'follower' || role.leader !== from) return;
  switch (message.type) {
    case 'NewEpoch':
      return onNewEpoch(zab, role, message);
    case 'NewLeader':
      return onNewLeader(zab, role, message);
    default:
      return onBroadcast(zab, role, message);
  }
}
