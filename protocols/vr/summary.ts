/** A VR replica and its messages as a screen shows them, and how many messages VR sends. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type {
  LeaderChangeClassifier,
  MessageCountSpec,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  entrySchema,
  type EntrySummary,
  type DeepReadonly,
  type MessageSummary,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { entryAt, type Log } from '#protocols/shared/log/log.ts';
import type { ProxyMessage } from '#protocols/shared/log/messages.ts';
import {
  summarizeEntry,
  summarizeProxyMessage,
  summarizeLog,
} from '#protocols/shared/log/summary.ts';
import type { VrMessage } from './messages.ts';
import type { LogOffer, VrState } from './state.ts';

/** Operations of each log that the picture of a view change shows. */
export const shownOpsMax = 4;

export const detailSchema = v.strictObject({
  lastNormal: integerSchema,
  /** Whether the replica is in a view change, waiting for the new view's log. */
  isChanging: v.boolean(),
  /** At a primary: the logs that it compared, the chosen one first, each with its last operations. */
  compared: v.pipe(
    v.array(
      v.strictObject({
        from: replicaIdSchema,
        lastNormal: integerSchema,
        op: integerSchema,
        commit: integerSchema,
        tail: v.pipe(v.array(entrySchema), v.maxLength(shownOpsMax)),
      }),
    ),
    v.maxLength(limits.votersMax),
  ),
});
export type VrDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export function summarize(state: Readonly<VrState>): ReplicaSummary {
  const { role, lastNormalView: lastNormal } = state;
  const offers = role.name === 'leader' ? role.rankedOffers : [];
  const compared = offers.map((offer) => summarizeOffer(offer, state.log));
  return {
    ...summarizeLog(state),
    role: roleOf(state),
    votedFor: null,
    votes: supportersOf(state),
    match: ackedOpsByBackup(state),
    assumptionBroken: role.name === 'stopped' ? role.reason : null,
    ...(role.name === 'recovering' && { isRecovering: true }),
    detail: { lastNormal, isChanging: role.name === 'changing', compared } satisfies VrDetail,
  };
}

/** Screens show a replica that asks for a view, or changes to one, as a candidate. */
function roleOf({ role, self, nextViewVoters }: Readonly<VrState>): ReplicaSummary['role'] {
  if (role.name === 'changing' || nextViewVoters.has(self)) return 'candidate';
  return role.name === 'leader' || role.name === 'stopped' ? role.name : 'follower';
}

/** The replicas that ask for the same next view as this replica, or have offered their logs to it. */
function supportersOf({ role, self, nextViewVoters }: Readonly<VrState>): ReplicaId[] {
  if (nextViewVoters.has(self)) return [...nextViewVoters];
  return role.name === 'changing' ? [...new Set([self, ...role.logOffers.keys()])] : [];
}

/** At a primary: the last operation that each backup has acknowledged. */
function ackedOpsByBackup({ role, self, voters }: Readonly<VrState>): Record<string, number> {
  const match: Record<string, number> = {};
  if (role.name !== 'leader') return match;
  for (const [index, id] of voters.entries()) {
    if (id !== self) match[id] = role.ackedOps[index] ?? 0;
  }
  return match;
}

/** Summarizes an offered log. The offer omits committed operations, so those come from the primary's own log. */
function summarizeOffer(offer: LogOffer, log: Log): VrDetail['compared'][number] {
  const { after, entries, last: op, commit } = offer.log;
  const tail: EntrySummary[] = [];
  for (let index = op - shownOpsMax + 1; index <= op; index++) {
    const entry = index > after ? entries[index - after - 1] : entryAt(log, index);
    if (entry) tail.push(summarizeEntry(entry, index));
  }
  return { from: offer.from, lastNormal: offer.lastNormal, op, commit, tail };
}

export function summarizeMessage(message: VrMessage): MessageSummary {
  const { type: name } = message;
  if (name === 'Recovery') return { name, term: null, shape: 'request', heavy: true };
  if (!('view' in message)) return summarizeProxyMessage(message as ProxyMessage);
  const isAnswer = name === 'PrepareOk' || name === 'NewState' || name === 'RecoveryResponse';
  const heavy = name !== 'Commit' && name !== 'PrepareOk';
  return { name, term: message.view, shape: isAnswer ? 'granted' : 'request', heavy };
}

/** Classifies `message` for the message counts. `cause` is the type of the message that triggered it. */
function messageKindOf(message: VrMessage, cause: VrMessage['type'] | undefined): string {
  if (message.type === 'Prepare') return 'prepare';
  if (message.type === 'Commit') return message.round === 0 ? 'news' : 'heartbeat';
  if (message.type === 'PrepareOk' && cause === 'Prepare') return 'answer';
  if (message.type === 'PrepareOk' && cause === 'Commit') return 'heartbeat';
  if (message.type.includes('View') || cause === 'StartView') return 'viewChange';
  return 'view' in message || 'nonce' in message ? 'transfer' : 'client';
}

/** StartView carries the operations that the old primary has left, so only their PrepareOk is sent again. */
const leaderChangeClassifier: LeaderChangeClassifier<VrMessage> = {
  eraSought: ({ message, kind }) =>
    kind === 'viewChange' && 'view' in message ? message.view : null,
  eraServed: ({ message }) =>
    ['StartView', 'Prepare', 'PrepareOk', 'Commit'].includes(message.type) && 'view' in message
      ? message.view
      : null,
};

const pipelinedMessageCounts = (n: number) => ({ prepare: n - 1, answer: n - 1 });

export const counts: MessageCountSpec<VrMessage> = {
  kinds: [
    { id: 'prepare', title: 'Prepare' },
    { id: 'answer', title: 'PrepareOk' },
    { id: 'news', title: 'Commit' },
  ],
  overheadKinds: [
    { id: 'heartbeat', title: 'heartbeats and rounds for reads, with answers' },
    { id: 'viewChange', title: 'view changes' },
    { id: 'transfer', title: 'state transfer and recovery' },
    { id: 'client', title: 'forwarded for clients' },
  ],
  formulas: [
    {
      title: 'by itself',
      text: '3(n − 1)',
      perDecision: (n) => ({ ...pipelinedMessageCounts(n), news: n - 1 }),
    },
    { title: 'in a stream', text: '2(n − 1)', perDecision: pipelinedMessageCounts },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier() {
    let cause: VrMessage['type'] | undefined;
    return {
      beginStep(received) {
        cause = received?.message.type;
      },
      classify: (_, message) => messageKindOf(message, cause),
    };
  },
  leaderChange: {
    types: ['StartViewChange', 'DoViewChange', 'StartView', 'PrepareOk', 'ForwardRequests'],
    createClassifier: () => leaderChangeClassifier,
  },
};
