/** A Raft replica and its messages as a screen shows them. */
import type {
  LeaderChangeClassifier,
  MessageCountSpec,
  MessageClassifier,
  MessageCounts,
  CausingMessage,
} from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { MessageSummary, ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { summarizeProxyMessage, summarizeLog } from '#protocols/shared/log/summary.ts';
import type { AppendEntries, RaftMessage } from './messages.ts';
import { followersOf, type RaftState } from './state.ts';

export function summarize(state: Readonly<RaftState>): ReplicaSummary {
  const { self, role, votedFor } = state;
  const match: Record<ReplicaId, number> = {};
  if (role.name === 'leader') {
    for (const id of followersOf(role, self)) match[id] = role.progress.get(id)?.matchIndex ?? 0;
  }
  return {
    ...summarizeLog(state),
    role: role.name === 'preCandidate' ? 'candidate' : role.name,
    ...(role.name === 'preCandidate' && { isPreCandidate: true }),
    votedFor,
    votes: role.name === 'candidate' || role.name === 'preCandidate' ? [...role.grantedBy] : [],
    match,
    assumptionBroken: role.name === 'stopped' ? role.reason : null,
  };
}

export function summarizeMessage(message: RaftMessage): MessageSummary {
  const { type: name } = message;
  const request = { name, term: null, shape: 'request', heavy: true } as const;
  switch (message.type) {
    case 'RequestVote':
      // A pre-vote asks about a term that has not begun.
      return { ...request, ...(message.preVote ? { name: 'PreVote' } : { term: message.term }) };
    case 'TimeoutNow':
      return { ...request, term: message.term };
    case 'AppendEntries':
      return { ...request, term: message.term, heavy: message.entries.length > 0 };
    case 'RequestVoteResponse': {
      const shape = message.voteGranted ? 'granted' : 'refused';
      const fields = message.preVote ? { name: 'PreVoteResponse' } : { term: message.term };
      return { ...request, ...fields, shape };
    }
    case 'AppendEntriesResponse': {
      const shape = message.success ? 'granted' : 'refused';
      return { name, term: message.term, shape, heavy: shape === 'refused' };
    }
    case 'InstallSnapshot':
      return { ...request, term: message.term };
    case 'InstallSnapshotResponse':
      return { name, term: message.term, shape: 'granted', heavy: false };
    case 'StaleTerm':
      return { name, term: message.term, shape: 'refused', heavy: true };
    default:
      return summarizeProxyMessage(message);
  }
}

// What fault-free Raft sends in theory: messages between distinct replicas, by kind. Heartbeats and clients' messages
// are counted separately, and nothing is sent twice. Measured figures must equal these exactly.

/** The workloads for which messages are counted. */
type Workload =
  /** One command of a stream: the next append carries the commit notification (§5.3). */
  | 'streamed command'
  /** A command that no other follows: the commit notification needs its own message (R20). */
  | 'lone command'
  /** An election that the first candidate wins, with its pre-vote (R23), up to the first append (§5.2). */
  | 'election';

/** The expected message counts for `n` voters without faults. */
export function expectedMessageCounts(workload: Workload, n: number): MessageCounts<RaftMessage> {
  const others = n - 1;
  switch (workload) {
    case 'streamed command':
      return { AppendEntries: others, AppendEntriesResponse: others };
    case 'lone command':
      return { AppendEntries: 2 * others, AppendEntriesResponse: 2 * others };
    case 'election':
      return { RequestVote: 2 * others, RequestVoteResponse: 2 * others };
  }
}

// The purpose of each message in a running cluster. The entries and the round of an append show whether it carries
// commands, the commit notification, or only a heartbeat. An answer has the purpose of the message that it answers.

type AppendKind = 'append' | 'news' | 'heartbeat' | 'again';

/** The stream of appends from one replica to another. */
class AppendStream {
  #term = 0;
  #round = 0;
  /** The last index sent in this term. */
  #lastIndex = 0;

  classify({ term, round, prevLogIndex, entries }: AppendEntries): AppendKind {
    if (term !== this.#term) this.#beginTerm(term);
    const isNewRound = round > this.#round;
    this.#round = Math.max(this.#round, round);
    if (entries.length === 0) return isNewRound ? 'heartbeat' : 'news';
    const isRepeated = prevLogIndex < this.#lastIndex;
    this.#lastIndex = Math.max(this.#lastIndex, prevLogIndex + entries.length);
    return isRepeated ? 'again' : 'append';
  }

  #beginTerm(term: number): void {
    this.#term = term;
    this.#round = 0;
    this.#lastIndex = 0;
  }
}

class RaftMessageClassifier implements MessageClassifier<RaftMessage> {
  readonly #outgoingStreams = new Map<ReplicaId, AppendStream>();
  readonly #incomingStreams = new Map<ReplicaId, AppendStream>();
  /** The kind of the AppendEntries that this step responds to. */
  #requestKind: AppendKind = 'heartbeat';

  beginStep(cause: CausingMessage<RaftMessage> | null): void {
    if (cause?.message.type !== 'AppendEntries') return;
    this.#requestKind = streamOf(this.#incomingStreams, cause.from).classify(cause.message);
  }

  classify(to: ReplicaId, message: RaftMessage): string {
    switch (message.type) {
      case 'AppendEntries':
        return streamOf(this.#outgoingStreams, to).classify(message);
      case 'AppendEntriesResponse':
        return responseKindByAppend[this.#requestKind];
      case 'RequestVote':
      case 'RequestVoteResponse':
      case 'TimeoutNow':
      case 'StaleTerm':
        return 'election';
      case 'InstallSnapshot':
      case 'InstallSnapshotResponse':
        return 'snapshot';
      case 'ReadIndex':
      case 'ReadIndexResponse':
      case 'ForwardRequests':
      case 'ForwardReplies':
        return 'client';
    }
  }
}

const responseKindByAppend = {
  append: 'answer',
  news: 'newsAnswer',
  heartbeat: 'heartbeat',
  again: 'again',
} as const satisfies Record<AppendKind, string>;

function streamOf(streams: Map<ReplicaId, AppendStream>, id: ReplicaId): AppendStream {
  const stream = streams.get(id) ?? new AppendStream();
  streams.set(id, stream);
  return stream;
}

/** A change takes an election, and the new leader's no-op, which commits what the old one has left (§8). */
function createLeaderChangeClassifier(): LeaderChangeClassifier<RaftMessage> {
  let noop = { term: 0, index: 0 };
  const endsWithNoop = ({ term, prevLogIndex, entries }: AppendEntries): boolean => {
    const place = entries.findIndex((entry) => entry.kind === 'noop' && entry.term === term);
    if (place >= 0) noop = { term, index: prevLogIndex + place + 1 };
    return term === noop.term && prevLogIndex + entries.length <= noop.index;
  };
  return {
    eraSought({ message, kind, cause }) {
      const isResponse =
        message.type === 'RequestVoteResponse' || message.type === 'AppendEntriesResponse';
      const request = isResponse ? cause?.message : message;
      if (request?.type === 'RequestVote') return request.term;
      if (request?.type === 'TimeoutNow') return request.term + 1;
      if (request?.type !== 'AppendEntries' || kind === 'heartbeat') return null;
      return endsWithNoop(request) ? request.term : null;
    },
    eraServed({ message, cause }) {
      if (message.type === 'AppendEntries') return message.term;
      const request = message.type === 'AppendEntriesResponse' ? cause?.message : null;
      // A replica also responds to a deposed leader, to tell it the newer term.
      return request?.type === 'AppendEntries' && 'term' in message && request.term === message.term
        ? request.term
        : null;
    },
  };
}

/** The messages of one pipelined command, keyed by the kinds in `counts`. */
function pipelinedMessageCounts(n: number) {
  const { AppendEntries: append = 0, AppendEntriesResponse: answer = 0 } = expectedMessageCounts(
    'streamed command',
    n,
  );
  return { append, answer };
}

export const counts: MessageCountSpec<RaftMessage> = {
  kinds: [
    { id: 'append', title: 'appends with entries' },
    { id: 'answer', title: 'their answers' },
    { id: 'news', title: 'news of the commit' },
    { id: 'newsAnswer', title: 'their answers' },
  ],
  overheadKinds: [
    { id: 'again', title: 'sent again, with answers' },
    { id: 'heartbeat', title: 'heartbeats and rounds for reads, with answers' },
    { id: 'election', title: 'elections' },
    { id: 'snapshot', title: 'snapshots' },
    { id: 'client', title: 'forwarded for clients' },
  ],
  formulas: [
    {
      title: 'by itself',
      text: '4(n − 1)',
      perDecision: (n) => {
        const { AppendEntries = 0, AppendEntriesResponse = 0 } = expectedMessageCounts(
          'lone command',
          n,
        );
        const { append, answer } = pipelinedMessageCounts(n);
        // A single command needs extra messages for the commit notification (R20).
        const commitNotices = AppendEntries - append;
        const noticeAcks = AppendEntriesResponse - answer;
        return { append, answer, news: commitNotices, newsAnswer: noticeAcks };
      },
    },
    { title: 'in a stream', text: '2(n − 1)', perDecision: pipelinedMessageCounts },
  ],
  decisionCount: ({ commitIndex }) => commitIndex,
  createClassifier: () => new RaftMessageClassifier(),
  leaderChange: {
    types: [
      'TimeoutNow',
      'RequestVote',
      'RequestVoteResponse',
      'AppendEntries',
      'AppendEntriesResponse',
      'ForwardRequests',
    ],
    createClassifier: createLeaderChangeClassifier,
  },
};
