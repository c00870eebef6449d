/** A Zab replica and its messages as a screen shows them, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  unknownEra,
  type LeaderChangeClassifier,
  type MessageCountSpec,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ProxyMessage } from '#protocols/shared/log/messages.ts';
import { summarizeProxyMessage, summarizeLog } from '#protocols/shared/log/summary.ts';
import type { ZabMessage } from './messages.ts';
import { phases, type ZabState, supportersOf } from './state.ts';

export { phases };
export const detailSchema = v.strictObject({ phase: v.picklist(phases), label: integerSchema });
export type ZabDetail = v.InferOutput<typeof detailSchema>;

export function summarize(state: Readonly<ZabState>): ReplicaSummary {
  const { self, role, phase, vote, currentEpoch: label } = state;
  const acks = role.name === 'leader' ? [...role.acks].filter(([id]) => id !== self) : [];
  return {
    ...summarizeLog(state),
    role: role.name === 'looking' || role.name === 'prospect' ? 'candidate' : role.name,
    votedFor: role.name === 'looking' ? vote.candidate : state.promisedTo,
    votes: ownSupporters(state),
    match: Object.fromEntries(acks.map(([id, { index }]) => [id, index])),
    assumptionBroken: role.name === 'stopped' ? role.reason : null,
    detail: { phase, label } satisfies ZabDetail,
  };
}

/** The replicas that vote for this replica, or have promised to follow it in its new epoch. */
function ownSupporters(state: Readonly<ZabState>): ReplicaId[] {
  const { role, vote, self } = state;
  if (role.name === 'looking' && vote.candidate === self) return supportersOf(state, role);
  return role.name === 'prospect' ? [...role.promisers] : [];
}

const electionMessageTypes: readonly ZabMessage['type'][] = ['Vote', 'WouldFollow', 'Invitation'];

export function summarizeMessage(message: ZabMessage): MessageSummary {
  const { type: name } = message;
  if (electionMessageTypes.includes(name) || name === 'FollowerInfo') {
    return { name, term: null, shape: 'request', heavy: true };
  }
  if (!('epoch' in message)) return summarizeProxyMessage(message as ProxyMessage);
  const shape = name.startsWith('Ack') ? 'granted' : 'request';
  const heavy = ['NewEpoch', 'NewLeader', 'Propose'].includes(name);
  return { name, term: message.epoch, shape, heavy };
}

function classifyMessage(message: ZabMessage): string {
  const { type } = message;
  if (type === 'Ping' || (type === 'Ack' && message.round > 0)) return 'heartbeat';
  if (type === 'Propose' || type === 'Ack' || type === 'Commit') return type;
  if (electionMessageTypes.includes(type)) return 'election';
  return 'epoch' in message || type === 'FollowerInfo' ? 'recovery' : 'client';
}

/**
 * A change takes an election, discovery and synchronisation. A follower that returns to the leader of an epoch that it
 * has accepted already sends the same messages, but no leader changes.
 */
function createLeaderChangeClassifier(): LeaderChangeClassifier<ZabMessage> {
  /** The epoch in the last FollowerInfo that this replica sent (under `null`), or received from each follower. */
  const acceptedEpochs = new Map<ReplicaId | null, number>();
  const isReturning = (follower: ReplicaId | null, epoch: number): boolean =>
    epoch <= (acceptedEpochs.get(follower) ?? -1);
  return {
    eraSought({ message, kind, cause }) {
      if (cause?.message.type === 'FollowerInfo')
        acceptedEpochs.set(cause.from, cause.message.acceptedEpoch);
      if (message.type === 'FollowerInfo') acceptedEpochs.set(null, message.acceptedEpoch);
      if (kind !== 'election' && kind !== 'recovery') return null;
      if (!('epoch' in message)) return unknownEra;
      const isByLeader = ['NewEpoch', 'NewLeader', 'UpToDate'].includes(message.type);
      const follower = isByLeader && cause ? cause.from : null;
      return isReturning(follower, message.epoch) ? null : message.epoch;
    },
    eraServed({ message }) {
      if (message.type === 'AckNewLeader' && isReturning(null, message.epoch)) return 0;
      const isAtWork = ['UpToDate', 'Propose', 'Ack', 'Ping'].includes(message.type);
      return isAtWork && 'epoch' in message ? message.epoch : null;
    },
  };
}

export const counts: MessageCountSpec<ZabMessage> = {
  kinds: [
    { id: 'Propose', title: 'proposals' },
    { id: 'Ack', title: 'acknowledgements' },
    { id: 'Commit', title: 'commits' },
  ],
  overheadKinds: [
    { id: 'heartbeat', title: 'pings and rounds for reads, with answers' },
    { id: 'election', title: 'elections' },
    { id: 'recovery', title: 'discovery and synchronisation' },
    { id: 'client', title: 'forwarded for clients' },
  ],
  formulas: [
    {
      title: 'by itself or in a stream',
      text: '3(n − 1)',
      perDecision: (n) => ({ Propose: n - 1, Ack: n - 1, Commit: n - 1 }),
    },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier: () => ({
    beginStep: () => undefined,
    classify: (_, message) => classifyMessage(message),
  }),
  leaderChange: {
    types: [
      ...electionMessageTypes,
      'FollowerInfo',
      'NewEpoch',
      'AckEpoch',
      'NewLeader',
      'AckNewLeader',
      'UpToDate',
      'ForwardRequests',
    ],
    createClassifier: createLeaderChangeClassifier,
  },
};
