/** What screens show of a Paxos replica and of its messages, and how they count the messages. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type {
  MessageCountSpec,
  LeaderChangeClassifier,
  LeaderChangeSpec,
  MessageClassifier,
} from '#protocols/shared/contract/display/counts.ts';
import {
  logTailMax,
  textSchema,
  writerOf,
  type CommandsSummary,
  type EntrySummary,
  type DeepReadonly,
  type MessageSummary,
  type ReplicaSummary,
  batchSummarySchema,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import type { PaxosMessage, Value } from './messages.ts';
import * as rules from './rules.ts';
import { ballotActionsMax, ballotOwner, type BallotAction, type PaxosState } from './state.ts';

/** Summarizes a value's commands for an event on the screens. */
export const summarizeValue = ({ requests }: Value): CommandsSummary => summarizeBatch(requests);

export const detailSchema = v.strictObject({
  /** The steps per ballot: the fast steps plus one classic step. It is 0 in single-decree Paxos. */
  steps: integerSchema,
  quorum: integerSchema,
  fastQuorum: integerSchema,
  /** The replica's recent actions, oldest first. `key` tells values apart; `key` and `batch` are empty for a promise. */
  deeds: v.pipe(
    v.array(
      v.strictObject({
        did: v.picklist(['promise', 'accept', 'want']),
        slot: integerSchema,
        ballot: integerSchema,
        step: integerSchema,
        key: v.pipe(textSchema(80), v.regex(/^[0-9a-f ]*$/)),
        batch: batchSummarySchema,
      }),
    ),
    v.maxLength(ballotActionsMax),
  ),
  /** The ballot that the replica has promised for all slots, in the variants with a leader. */
  promised: integerSchema,
  /** The slots that are decided but cannot execute, because an earlier slot is undecided. */
  known: v.pipe(v.array(integerSchema), v.maxLength(logTailMax)),
  /** Whether the proposer is backing off before its next ballot (SP7). */
  backsOff: v.boolean(),
});
export type BallotSummary = DeepReadonly<v.InferOutput<typeof detailSchema>>;

export const detailOf = ({ detail }: ReplicaSummary) => detail as BallotSummary | undefined;

/** An action is immutable and appears in many summaries, so its summary is cached. */
const actionSummaryCache = new WeakMap<BallotAction, BallotSummary['deeds'][number]>();

/** A short key that tells values apart in practice: their contact replica, first request and length. */
function valueFingerprint(value: Value): string {
  const client = value.requests[0]?.client ?? '';
  const seq = value.requests[0]?.seq ?? 0;
  return `${value.taker} ${client.slice(0, 4)}${client.slice(-8)} ${seq} ${value.requests.length}`;
}

function summarizeAction(action: BallotAction): BallotSummary['deeds'][number] {
  const cached = actionSummaryCache.get(action);
  if (cached) return cached;
  const { slot, ballot, step, value } = action.vote;
  const summary = { did: action.kind, slot, ballot, step, key: '', batch: {} };
  if (action.kind !== 'promise') {
    summary.key = valueFingerprint(value);
    summary.batch = summarizeBatch(value.requests);
  }
  actionSummaryCache.set(action, summary);
  return summary;
}

function summarizeBallots(
  state: Readonly<PaxosState>,
  log: readonly EntrySummary[],
): BallotSummary {
  const { self, setting, voters, decisions, decidedUpTo } = state;
  return {
    steps: setting.hasLeader ? setting.fastStepCount + 1 : 0,
    quorum: rules.classicQuorum(voters.length),
    fastQuorum: rules.fastQuorum(voters.length),
    deeds: state.ballotActions.slice(-ballotActionsMax).map(summarizeAction),
    promised: state.promises.get(rules.allSlots) ?? 0,
    known: log
      .map(({ index }) => index)
      .filter((slot) => slot > decidedUpTo && decisions.has(slot)),
    backsOff: state.lostBallotCount > 0 && !state.proposer && state.pendingValues.has(self),
  };
}

/** Summarizes the newest slots as log entries for the screens. */
function summarizeSlots(state: Readonly<PaxosState>, lastIndex: number): EntrySummary[] {
  const log: EntrySummary[] = [];
  for (let index = Math.max(1, lastIndex - logTailMax + 1); index <= lastIndex; index++) {
    const vote = state.decisions.get(index) ?? state.acceptedVotes.get(index);
    if (!vote) continue;
    const isNoop = vote.value.requests.length === 0;
    const batch = summarizeBatch(vote.value.requests);
    const kind = isNoop ? 'noop' : 'command';
    log.push({ index, term: vote.ballot, kind, batch, ...writerOf(vote.value.requests) });
  }
  return log;
}

function roleOf(state: Readonly<PaxosState>): 'leader' | 'candidate' | 'follower' {
  if (state.leaderId === state.self) return 'leader';
  return state.proposer || state.multiProposer ? 'candidate' : 'follower';
}

/** The replicas that support this replica's ballot in its current phase: by pre-vote, promise or acceptance. */
function supportersOf({ proposer, multiProposer }: Readonly<PaxosState>): ReplicaId[] {
  if (proposer) return [...(proposer.proposal?.acceptedBy ?? proposer.promiseReports.keys())];
  if (!multiProposer) return [];
  if (multiProposer.phase === 'preparing') return [...multiProposer.promiseReports.keys()];
  return [
    ...(multiProposer.proposals.get(multiProposer.slot)?.acceptedBy ?? multiProposer.responders),
  ];
}

export function summarize(state: Readonly<PaxosState>): ReplicaSummary {
  const { voters, leaderId: leader, decidedUpTo, stopReason } = state;
  const term = state.promises.get(rules.promiseKey(state.setting, decidedUpTo + 1)) ?? 0;
  // Hide votes of older ballots: the current leader will overwrite any that it has not proposed again.
  const undecided = state.acceptedVotes.values().filter(({ ballot }) => !leader || ballot === term);
  const lastIndex = Math.max(decidedUpTo, ...undecided.map(({ slot }) => slot));
  const log = summarizeSlots(state, lastIndex);
  const role = roleOf(state);
  return {
    role: stopReason === null ? role : 'stopped',
    ...(state.multiProposer?.phase === 'asking' &&
      role === 'candidate' && { isPreCandidate: true }),
    term,
    leader,
    votedFor: term === 0 ? null : ballotOwner(state, term),
    votes: role === 'candidate' ? supportersOf(state) : [],
    commitIndex: decidedUpTo,
    lastIndex,
    log,
    match: {},
    snapshotIndex: state.snapshot?.slot ?? 0,
    configuration: { voters, votersOld: [], learners: [] },
    assumptionBroken: stopReason,
    detail: summarizeBallots(state, log),
  };
}

const responseTypes = new Set([
  'Promise',
  'Accepted',
  'Vote',
  'PreVoteResponse',
  'ReadIndexResponse',
]);
const lightMessageNames = new Set(['Heartbeat', 'HeartbeatResponse', 'Fetch', 'Commit']);

export function summarizeMessage(message: PaxosMessage): MessageSummary {
  const name = messageNameOf(message);
  return {
    name,
    term: ballotOf(message),
    shape: messageShapeOf(message),
    heavy: !lightMessageNames.has(name),
  };
}

function messageNameOf(message: PaxosMessage): string {
  if (message.type === 'Accept' && message.values.length === 0) return 'Heartbeat';
  if (message.type === 'Accepted' && message.count === 0) return 'HeartbeatResponse';
  return message.type;
}

function ballotOf(message: PaxosMessage): number | null {
  // A pre-vote asks about a ballot that has not begun.
  if (message.type === 'PreVote' || message.type === 'PreVoteResponse') return null;
  if ('vote' in message) return message.vote.ballot;
  return 'ballot' in message ? message.ballot : null;
}

function messageShapeOf({ type }: PaxosMessage): MessageSummary['shape'] {
  if (type === 'Refused') return 'refused';
  return responseTypes.has(type) ? 'granted' : 'request';
}

interface MessageCountFormula {
  readonly title: string;
  readonly text: string;
  /** How many messages of each name one decision takes, for each of the n − 1 other replicas. */
  messagesPerPeer(n: number): Record<string, number>;
}

/**
 * The messages between distinct replicas that one decision takes, when all are up and nobody competes.
 *
 * @param titles of the messages that make up decisions, by name
 */
function messageCountsOf(
  titles: Readonly<Record<string, string>>,
  formulas: readonly MessageCountFormula[],
): MessageCountSpec<PaxosMessage> {
  const overheadKinds: Readonly<Record<string, string>> = {
    Heartbeat: 'heartbeat',
    HeartbeatResponse: 'heartbeat',
    Refused: 'ballot',
    Prepare: 'ballot',
    Promise: 'ballot',
    PreVote: 'ballot',
    PreVoteResponse: 'ballot',
    Fetch: 'fetch',
    Decided: 'fetch',
    Snapshot: 'fetch',
    Accept: 'classic',
    Accepted: 'classic',
    Commit: 'classic',
  };
  const createClassifier = (): MessageClassifier<PaxosMessage> => {
    let cause: string | undefined;
    return {
      beginStep(received) {
        cause = received?.message.type;
      },
      classify(_, message) {
        const { name } = summarizeMessage(message);
        if (name === 'Decided' && cause !== 'Accepted') return 'fetch';
        return name in titles ? name : (overheadKinds[name] ?? 'client');
      },
    };
  };
  return {
    kinds: Object.entries(titles).map(([id, title]) => ({ id, title })),
    overheadKinds: [
      { id: 'ballot', title: 'elections and refusals' },
      { id: 'heartbeat', title: 'heartbeats and rounds for reads, with answers' },
      ...('Vote' in titles ? [{ id: 'classic', title: 'classic steps and recoveries' }] : []),
      { id: 'fetch', title: 'catching up' },
      { id: 'client', title: 'forwarded for clients' },
    ],
    formulas: formulas.map(({ title, text, messagesPerPeer }) => ({
      title,
      text,
      perDecision: (n) =>
        Object.fromEntries(Object.entries(messagesPerPeer(n)).map(([id, k]) => [id, k * (n - 1)])),
    })),
    decisionCount: ({ commitIndex }) => commitIndex,
    createClassifier,
  };
}

/** A change takes phase 1, and phase 2 for the slots in which the promises report votes (MP4). */
function createLeaderChangeClassifier(): LeaderChangeClassifier<PaxosMessage> {
  let reported = { ballot: 0, slot: 0 };
  const notePromise = (message: PaxosMessage): void => {
    if (message.type !== 'Promise' || message.ballot < reported.ballot) return;
    const known = message.ballot === reported.ballot ? reported.slot : 0;
    const slot = Math.max(known, ...message.votes.map((vote) => vote.slot));
    reported = { ballot: message.ballot, slot };
  };
  const ifReported = (ballot: number, slot: number): number | null =>
    ballot === reported.ballot && slot > 0 && slot <= reported.slot ? ballot : null;
  return {
    remember: notePromise,
    eraSought({ message, cause }) {
      notePromise(message);
      switch (message.type) {
        case 'PreVote':
        case 'PreVoteResponse':
        case 'Prepare':
        case 'Promise':
          return message.ballot;
        case 'Refused':
          return cause?.message.type === 'Prepare' ? message.ballot : null;
        case 'Accept':
        case 'Accepted': {
          const count = message.type === 'Accept' ? message.values.length : message.count;
          return count > 0 ? ifReported(message.ballot, message.slot + count - 1) : null;
        }
        case 'Commit':
          return ifReported(message.ballot, message.decidedUpTo);
        default:
          return null;
      }
    },
    eraServed: ({ message }) =>
      message.type === 'Accept' || message.type === 'Accepted' ? message.ballot : null,
  };
}

const leaderChange: LeaderChangeSpec<PaxosMessage> = {
  types: [
    'PreVote',
    'PreVoteResponse',
    'Prepare',
    'Promise',
    'Refused',
    'Accept',
    'Accepted',
    'Commit',
    'ForwardRequests',
  ],
  createClassifier: createLeaderChangeClassifier,
};

const phaseTwoTitles = { Accept: 'accepts', Accepted: 'their answers' };
const phaseTwoMessageCounts = { Accept: 1, Accepted: 1 };

export const singleDecreeMessageCounts = messageCountsOf(
  { Prepare: 'prepares', Promise: 'promises', ...phaseTwoTitles, Decided: 'news of the decision' },
  [
    {
      title: 'without a rival',
      text: '5(n − 1)',
      messagesPerPeer: () => ({ Prepare: 1, Promise: 1, ...phaseTwoMessageCounts, Decided: 1 }),
    },
  ],
);

export const multiPaxosMessageCounts: MessageCountSpec<PaxosMessage> = {
  ...messageCountsOf({ ...phaseTwoTitles, Commit: 'news of the decision' }, [
    {
      title: 'by itself',
      text: '3(n − 1)',
      messagesPerPeer: () => ({ ...phaseTwoMessageCounts, Commit: 1 }),
    },
    { title: 'in a stream', text: '2(n − 1)', messagesPerPeer: () => phaseTwoMessageCounts },
  ]),
  leaderChange,
};

export const fastPaxosMessageCounts: MessageCountSpec<PaxosMessage> = {
  ...messageCountsOf({ Propose: 'proposals', Vote: 'votes, from all to all' }, [
    {
      title: 'without a collision',
      text: '(n − 1)(n + 1)',
      messagesPerPeer: (n) => ({ Propose: 1, Vote: n }),
    },
  ]),
  leaderChange,
};
