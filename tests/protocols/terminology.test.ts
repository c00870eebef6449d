/** The terms that screens take from a protocol. */
import { describe, expect, test } from 'vitest';
import { messageTypesIn } from '#protocols/shared/checking/harness.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import type { AppendEntries, RaftMessage, RequestVote } from '#protocols/raft/messages.ts';
import { raft } from '#protocols/raft/protocol.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';

describe('the size of a room, in words', () => {
  const text = (n: number) => pbft.terms.faultTolerance(n).text;
  const figures = (n: number) => pbft.terms.faultTolerance(n).figures.map(({ value }) => value);

  test('n = 4 and n = 7 are 3f + 1, and two quorums share an honest replica', () => {
    expect(figures(4)).toEqual([4, 1, 3]);
    expect(text(4)).toContain('n = 4 tolerates f = 1: any one replica may crash');
    expect(text(4)).toContain('any two groups of 3 share 2 replicas');
    expect(figures(7)).toEqual([7, 2, 5]);
    expect(text(7)).toContain('n = 7 tolerates f = 2: any 2 replicas may crash');
    expect(text(7)).toContain('any two groups of 5 share 3 replicas');
  });

  test('seats beyond 3f + 1 add nothing until the next f', () => {
    expect(figures(5)).toEqual([5, 1, 4]);
    expect(text(5)).toBe(
      'n = 5 tolerates f = 1, like n = 4: the fifth replica adds no fault tolerance. 4 must agree; f = 2 needs 7 replicas.',
    );
    expect(text(6)).toContain('the last two replicas add no fault tolerance');
    expect(text(8)).toContain('like n = 7: the eighth replica adds no fault tolerance');
  });

  test('fewer than four seats tolerate nothing', () => {
    expect(text(3)).toContain('n = 3 tolerates no fault. One more replica is needed');
    expect(text(1)).toContain('3 more replicas are needed');
  });

  test('Raft counts crashes, and says that it tolerates no lies', () => {
    expect(raft.terms.faultTolerance(5).text).toBe(
      'n = 5 tolerates 2 crashes: a majority of 3 goes on. Lies tolerated: none.',
    );
    expect(raft.terms.faultTolerance(4).text).toContain(
      'The last replica adds no fault tolerance.',
    );
    expect(raft.terms.faultTolerance(1).text).toContain('no crash is tolerated');
  });
});

test.each(protocolNames)('every letter of %s stands for one of its messages', (name) => {
  const { terms, message } = protocolNamed(name);
  const letters = terms.letters.map((meaning) => meaning.letters);
  expect(new Set(letters).size).toBe(letters.length);
  const types = terms.letters.map((meaning) => meaning.messageType);
  expect(messageTypesIn(message)).toEqual(expect.arrayContaining(types));
});

test('a message that belongs to no view has the colour of none', () => {
  const request = { type: 'REQUEST', requests: [] } as const;
  expect(pbft.summarizeMessage(request)).toMatchObject({ name: 'REQUEST', term: null });
});

const append = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, round: 1 };
const heartbeat: AppendEntries = { type: 'AppendEntries', term: 1, entries: [], ...append };
const entry = { term: 1, kind: 'noop' } as const;
const candidate = { lastLogIndex: 0, lastLogTerm: 0, preVote: false, transfer: false };
const question: RequestVote = { type: 'RequestVote', term: 1, ...candidate };

const wordsOf = (message: RaftMessage): string | undefined => {
  const { shape, heavy } = raft.summarizeMessage(message);
  return raft.terms.dotLegend.find((dot) => dot.shape === shape && dot.heavy === heavy)?.meaning;
};

test('a square asks for a vote or brings entries', () => {
  expect(wordsOf(heartbeat)).toContain('Heartbeat');
  expect(wordsOf({ ...heartbeat, entries: [entry] })).toContain('entries');
  expect(wordsOf(question)).toContain('vote');
  expect(wordsOf({ ...question, preVote: true })).toContain('vote');
});
