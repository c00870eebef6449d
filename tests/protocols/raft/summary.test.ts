/** What screens show of a Raft replica, of its messages, and of their purposes. */
import { describe, expect, test } from 'vitest';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { timers } from '#protocols/raft/state.ts';
import { counts } from '#protocols/raft/summary.ts';
import {
  appendAck,
  append,
  requestVote,
  RaftTestBench,
  appendRefusal,
  staleTerm,
  voteResponse,
} from '../fixtures/raft-test-bench.ts';
import { r, roster } from '../fixtures/ids.ts';
import { leaderBench } from '../fixtures/raft-reads.ts';
import { nonEmpty } from '../../setup/present.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);
const preVote = { preVote: true };
const timeoutNow = { type: 'TimeoutNow', term: 3 } as const;
const ofSnapshot = { term: 3, lastIncludedIndex: 9, offset: 0 };
const configuration = { voters: roster(3), votersOld: [], learners: [] };
const piece: RaftMessage = {
  type: 'InstallSnapshot',
  ...ofSnapshot,
  lastIncludedTerm: 1,
  configuration,
  data: '{',
  done: false,
};
const held: RaftMessage = { type: 'InstallSnapshotResponse', ...ofSnapshot, installed: false };
const context = { incarnation: 1, number: 1 };

test('Raft tells the registry what clients and people can rely on', () => {
  expect([raft.name, raft.signed, raft.repliesNeeded(5, [])]).toEqual(['raft', false, 1]);
  expect(raft.readModes([])).toEqual(['index', 'lease', 'local']);
  expect(raft.operations).toEqual(['transferLeadership', 'changeMembership']);
});

test('[R39] by hand, no timer that allows an election can end before a lease', () => {
  const { [timers.election]: election, [timers.leaderHeard]: heard } = raft.terms.timers;
  expect([election?.precedingTimers, heard?.precedingTimers]).toEqual([
    ['lease', 'leader heard'],
    ['lease'],
  ]);
});

describe('a replica', () => {
  const after = (act: (bench: RaftTestBench) => unknown, bench = new RaftTestBench()) => {
    act(bench);
    return raft.summarize(bench.state);
  };
  const plain = { votes: [], match: {}, assumptionBroken: null };

  test('shows its role, its vote, and the votes that it has', () => {
    const follower = { ...plain, role: 'follower', votedFor: ben };
    expect(after((bench) => bench.receive(ben, requestVote(1)))).toEqual(
      expect.objectContaining(follower),
    );
    const asking = { role: 'candidate', term: 0, votedFor: null, votes: [ana] };
    expect(after((bench) => bench.timeout('election'))).toMatchObject(asking);
    const standing = { role: 'candidate', term: 1, votedFor: ana, votes: [ana] };
    expect(after((bench) => bench.stand())).toMatchObject(standing);
  });

  test('shows the match indices if it leads, and the reason if it has stopped', () => {
    const match = { [ben]: 2, [eva]: 2 };
    expect(raft.summarize(leaderBench().state)).toEqual(
      expect.objectContaining({ ...plain, role: 'leader', match }),
    );
    expect(raft.summarize(new RaftTestBench({ disk: [['term', 'x']] }).state)).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining('term'),
    });
  });
});

test.each<[RaftMessage, string, number | null, string, boolean]>([
  [requestVote(3), 'RequestVote', 3, 'request', true],
  [requestVote(3, [0, 0], preVote), 'PreVote', null, 'request', true],
  [voteResponse(3), 'RequestVoteResponse', 3, 'granted', true],
  [voteResponse(3, { ...preVote, voteGranted: false }), 'PreVoteResponse', null, 'refused', true],
  [append(3, [0, 0], [3]), 'AppendEntries', 3, 'request', true],
  [append(3, [0, 0]), 'AppendEntries', 3, 'request', false],
  [appendAck(3, 1), 'AppendEntriesResponse', 3, 'granted', false],
  [appendRefusal(3, 1, [0, 0]), 'AppendEntriesResponse', 3, 'refused', true],
  [piece, 'InstallSnapshot', 3, 'request', true],
  [held, 'InstallSnapshotResponse', 3, 'granted', false],
  [timeoutNow, 'TimeoutNow', 3, 'request', true],
  [staleTerm(3), 'StaleTerm', 3, 'refused', true],
  [{ type: 'ReadIndex', context, read: 'index' }, 'ReadIndex', null, 'request', true],
])('message %# is shown by name, term and shape', (message, ...shown) => {
  const [name, term, shape, heavy] = shown;
  expect(raft.summarizeMessage(message)).toEqual({ name, term, shape, heavy });
});

test('each message of an election or of replication has its own words', () => {
  const answers = [true, false].flatMap((voteGranted) =>
    [true, false].map((isPreVote) => voteResponse(1, { voteGranted, preVote: isPreVote })),
  );
  const questions = [
    requestVote(1),
    requestVote(1, [0, 0], preVote),
    append(1, [0, 0]),
    append(1, [0, 0], [1]),
  ];
  const messages = [
    ...questions,
    ...answers,
    appendAck(1, 1),
    appendRefusal(1, 1, [0, 0]),
    staleTerm(1),
  ];
  const words = messages.map(
    (message) => raft.terms.describeMessage?.(raft.summarizeMessage(message)) ?? '',
  );
  expect(new Set([...words, '']).size).toBe(messages.length + 1);
  const refusals = words.filter((text) => /refuses|not/.test(text));
  expect(refusals).toEqual([6, 7, 9, 10].map((i) => words[i]));
});

describe('the purpose of a message', () => {
  const inRound = (round: number, term = 1) => ({ ...append(term, [0, 0]), round });
  /** Each append of one stream, its purpose, and that of its answer. */
  const stream: [RaftMessage, string, string][] = [
    [append(1, [0, 0], [1, 1]), 'append', 'answer'],
    [append(1, [2, 1], [1]), 'append', 'answer'],
    [append(1, [0, 0], [1]), 'again', 'again'],
    [append(1, [2, 1], [1]), 'again', 'again'],
    [inRound(0), 'news', 'newsAnswer'],
    [inRound(2), 'heartbeat', 'heartbeat'],
    [inRound(1), 'news', 'newsAnswer'],
    [inRound(2), 'news', 'newsAnswer'],
    [inRound(1, 2), 'heartbeat', 'heartbeat'],
    [append(2, [0, 0], [2]), 'append', 'answer'],
  ];

  test('of an append follows from those before it, for each receiver', () => {
    const sorter = counts.createClassifier();
    for (const [message, purpose] of stream) {
      expect([sorter.classify(ben, message), sorter.classify(eva, message)]).toEqual([
        purpose,
        purpose,
      ]);
    }
  });

  test('of an answer is that of its append', () => {
    const sorter = counts.createClassifier();
    for (const [message, , purpose] of stream) {
      sorter.beginStep({ from: ben, message });
      sorter.beginStep({ from: ben, message: requestVote(9) });
      sorter.beginStep(null);
      expect(sorter.classify(ben, appendAck(1, 0))).toBe(purpose);
    }
  });

  const others: [string, RaftMessage[]][] = [
    ['election', [requestVote(1), voteResponse(1), timeoutNow, staleTerm(1)]],
    ['snapshot', [piece, held]],
    [
      'client',
      [
        { type: 'ReadIndex', context, read: 'index' },
        { type: 'ReadIndexResponse', context, success: false },
        { type: 'ForwardRequests', requests: [] },
        { type: 'ForwardReplies', replies: [] },
      ],
    ],
  ];

  test.each(others)('is %s by its kind alone', (purpose, messages) => {
    for (const message of nonEmpty(messages))
      expect(counts.createClassifier().classify(ben, message)).toBe(purpose);
  });

  test('has a title on the screens, and no title is without a message', () => {
    const purposes = [...stream.flatMap(([, ...both]) => both), ...others.map(([one]) => one)];
    const titled = [...counts.kinds, ...counts.overheadKinds].map(({ id }) => id);
    for (const { title } of nonEmpty([...counts.kinds, ...counts.overheadKinds]))
      expect(title).not.toBe('');
    expect(new Set(titled)).toEqual(new Set(purposes));
  });

  test('[R20] the formulas count a command by itself, and one of a stream', () => {
    expect(counts.formulas.map((formula) => formula.perDecision(5))).toEqual([
      { append: 4, answer: 4, news: 4, newsAnswer: 4 },
      { append: 4, answer: 4 },
    ]);
    expect(counts.decisionCount(raft.summarize(leaderBench().state))).toBe(2);
  });
});

describe('a person’s request to the leader', () => {
  const change: OperatorRequest = { type: 'changeMembership', voters: [ana], learners: [] };
  const transfer: OperatorRequest = { type: 'transferLeadership', to: ben };
  const changed = (promoted: number, removed: number) =>
    ({ note: 'membershipChanged', promoted: roster(promoted), removed: roster(removed) }) as const;

  // The last two columns: the note comes from the replica that was asked, or from another.
  test.each<[OperatorRequest, Partial<RaftNote>, string | null, string | null]>([
    [change, { note: 'becameLeader' }, 'goes on', 'goes on'],
    [change, { note: 'learnersAdded' }, 'goes on', 'goes on'],
    [change, { note: 'learnerCaughtUp' }, 'goes on', 'goes on'],
    [change, { note: 'changeAbandoned' }, 'over', 'over'],
    [change, changed(0, 0), 'goes on', 'goes on'],
    [change, changed(1, 0), 'over', 'over'],
    [change, changed(1, 1), 'over', 'over'],
    [change, { note: 'operationRefused' }, 'goes on', null],
    [change, { note: 'steppedDown' }, 'goes on', null],
    [change, { note: 'changeOverwritten' }, 'over', null],
    [change, { note: 'transferAborted' }, null, null],
    [transfer, { note: 'becameLeader' }, 'over', 'over'],
    [transfer, { note: 'operationRefused' }, 'over', null],
    [transfer, { note: 'transferStarted' }, 'goes on', null],
    [transfer, { note: 'steppedDown' }, 'goes on', null],
    [transfer, { note: 'transferAborted' }, 'over', null],
    [{ type: 'toss' }, { note: 'becameLeader' }, null, null],
  ])('%j after %j: %s, %s', (operation, note, ofAsked, ofOther) => {
    const turns = [ana, ben].map((from) =>
      raft.requestProgressOf?.(note as RaftNote, from, { requester: ana, operation }),
    );
    expect(turns).toEqual([ofAsked, ofOther]);
  });
});
