/** The guards of the proposer, without a leader. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { noop } from '#protocols/paxos/messages.ts';
import { paxos } from '#protocols/paxos/protocol.ts';
import { backOff, nextBallot, pickVote } from '#protocols/paxos/rules.ts';
import { timers } from '#protocols/paxos/state.ts';
import {
  accept,
  accepted,
  decided,
  ownValue,
  prepare,
  promise,
  refused,
  PaxosTestBench,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { putSummary } from '../fixtures/ids.ts';

function preparing(n = 3): PaxosTestBench {
  const bench = new PaxosTestBench(paxos, { n });
  bench.write();
  return bench;
}

function proposing(n = 3): PaxosTestBench {
  const bench = preparing(n);
  bench.fromMajority(promise(1));
  return bench;
}

test('the next ballot is the least own one above a number', () => {
  expect([0, 1, 2, 3, 4].map((above) => nextBallot(above, 1, 3))).toEqual([1, 4, 4, 4, 7]);
});

test('[SP7] the wait doubles with each lost ballot after the first, up to eight times', () => {
  expect([0, 1, 2, 3, 4, 5].map((failures) => backOff(failures, 10)[0])).toEqual([
    10, 10, 20, 40, 80, 80,
  ]);
});

test.each([
  ['no vote', [], 3, null],
  ['the higher ballot', [vote(1, 1, X), vote(1, 1, X), vote(1, 2, Y)], 3, Y],
  ['the later step', [vote(1, 1, X), vote(1, 1, X), vote(1, 1, Y, 1)], 3, Y],
  ['a value that can have a fast quorum', [vote(1, 1, X), vote(1, 1, Y), vote(1, 1, Y)], 3, Y],
  ['the lowest contact if none can', [vote(1, 1, Y), vote(1, 1, X), vote(1, 1, Y)], 4, X],
])('[SP4] [FP4] of five acceptors, it picks %s', (_, votes, asked, value) => {
  expect(pickVote(votes, asked, 5, 4)?.value ?? null).toEqual(value);
});

describe('phase 1', () => {
  test('[SPI4] its ballot is on its disk before the Prepare leaves, and each phase has its own time', () => {
    const bench = new PaxosTestBench(paxos);
    const first = bench.write();
    expect(first.effects[0]).toMatchObject({ type: 'persist', writes: [{ value: 1 }] });
    expect(first.sent[0]).toEqual({ ...prepare(1), to: [0, 1, 2] });
    expect(first.notes).toEqual([
      { note: 'prepared', slot: 1, ballot: 1, wanted: putSummary('k', 'own') },
    ]);
    const second = bench.receive(0, promise(1));
    expect(second.of('Accept')).toEqual([{ ...accept(1, 1, [ownValue]), to: [0, 1, 2] }]);
    expect(second.notes[0]).toEqual({
      note: 'proposed',
      slot: 1,
      ballot: 1,
      value: putSummary('k', 'own'),
    });
    expect([first.timers, second.timers]).toEqual(Array(2).fill({ retry: [300, 600] }));
  });

  test.each([
    ['of another slot', promise(1, [], { slot: 2 })],
    ['of another ballot', promise(4)],
    ['that lacks a piece', promise(1, [], { count: 1 })],
    ['whose vote is for a slot that it calls decided', promise(1, [vote(0, 1, X)])],
  ])('[SP3] a promise %s does not count', (_, message) => {
    expect(preparing().receive(0, message).sent).toEqual([]);
  });

  test('[SP3] a promise means nothing without a ballot, or after phase 1', () => {
    expect(new PaxosTestBench(paxos).receive(0, promise(1)).effects).toEqual([]);
    expect(proposing().receive(2, promise(1, [], { decidedUpTo: 1 })).effects).toEqual([]);
  });

  test('[SP4] its own value in a report is not inherited', () => {
    const { notes } = preparing().receive(0, promise(1, [vote(1, 0, ownValue)]));
    expect(notes[0]).toMatchObject({ note: 'proposed' });
  });

  test('[K7] it begins no ballot beyond the largest number', () => {
    const bench = preparing();
    bench.receive(0, refused(1, limits.integerMax));
    expect(bench.timeout(timers.retry).sent).toEqual([]);
  });
});

describe('phase 2', () => {
  test('[SP6] with a majority it executes, answers, tells the others, and rests', () => {
    const bench = proposing();
    const step = bench.receive(0, accepted(1, 1));
    expect(step.sent).toEqual([
      { type: 'Decided', votes: [vote(1, 1, ownValue)], decidedUpTo: 1, to: [0, 2] },
    ]);
    expect(step.notes).toEqual([
      { note: 'chosen', slot: 1, ballot: 1, value: putSummary('k', 'own') },
    ]);
    expect([step.replies, step.timers]).toMatchObject([
      [{ type: 'done', seq: 1, index: 1 }],
      { retry: null },
    ]);
    expect(bench.receive(2, accepted(1, 1)).effects).toEqual([]);
  });

  test.each([
    ['of another ballot', accepted(4, 1)],
    ['of another slot', accepted(1, 2)],
    ['of the slot before', accepted(1, 0)],
    ['of no slot', accepted(1, 1, { count: 0 })],
    ['of a round that never began', accepted(1, 1, { round: 1 })],
    [
      'of more slots than a message has',
      accepted(1, 1 - limits.slotsUndecidedMax, { count: 2 ** 40 }),
    ],
  ])('[SP6] an acceptance %s does not count', (_, message) => {
    expect(proposing().receive(0, message).effects).toEqual([]);
  });
});

describe('[SP7] a lost ballot', () => {
  test('after a refusal it waits, and then outbids the ballot that it was told of', () => {
    const bench = preparing();
    const { notes, sent, timers: set } = bench.receive(0, refused(1, 8));
    expect(notes).toEqual([{ note: 'ballotLost', slot: 1, ballot: 1, by: 8 }]);
    expect([sent, set]).toEqual([[], { retry: [300, 600] }]);
    expect(bench.timeout(timers.retry).sent[0]).toMatchObject(prepare(10));
  });

  test.each([
    ['of another ballot', refused(4, 8)],
    ['of another slot', refused(1, 8, 2)],
    ['without a higher promise', refused(1, 1)],
  ])('a refusal %s changes nothing', (_, message) => {
    const bench = preparing();
    expect([bench.receive(0, message).effects, bench.state.highestSeenBallot]).toEqual([[], 0]);
  });

  test('a ballot of another begins the wait again; one for a later slot does not', () => {
    const bench = preparing();
    expect(bench.receive(2, prepare(2, 2)).timers).not.toHaveProperty(timers.retry);
    expect(bench.receive(2, prepare(2)).notes).toMatchObject([{ note: 'ballotLost', by: 2 }]);
    const { notes, timers: set } = bench.receive(0, prepare(3));
    expect([notes, set]).toEqual([[], { retry: [300, 600] }]);
  });

  test('a proposer that runs ballots without end delays each wait only once', () => {
    const bench = preparing();
    const setsWait = (ballot: number) => timers.retry in bench.receive(2, prepare(ballot)).timers;
    expect([2, 5, 8, 11].map(setsWait)).toEqual([true, true, false, false]);
    expect(bench.timeout(timers.retry).sent[0]).toMatchObject(prepare(13));
    expect([14, 17, 20].map(setsWait)).toEqual([true, true, false]);
  });

  test('a replica without a request waits for nothing', () => {
    expect(new PaxosTestBench(paxos).receive(2, prepare(2)).timers).toEqual({});
  });

  test('if too few answer, the next ballot has more time; the next slot begins anew', () => {
    const bench = preparing();
    bench.receive(0, refused(1, 5));
    bench.timeout(timers.retry);
    const { notes, timers: set } = bench.timeout(timers.retry);
    expect(notes[0]).toEqual({ note: 'ballotLost', slot: 1, ballot: 7, by: null });
    expect(set).toEqual({ retry: [1_200, 2_400] });
    const next = bench.receive(0, decided(vote(1, 5, X)));
    expect([next.of('Prepare'), next.timers[timers.retry]]).toMatchObject([
      [prepare(1, 2)],
      [300, 600],
    ]);
  });
});

describe('[SP8] polls', () => {
  const polls = (bench: PaxosTestBench, count: number) =>
    Array.from({ length: count }, () => bench.timeout(timers.poll));

  test('it asks the others in turn, and begins no ballot without a vote', () => {
    const steps = polls(new PaxosTestBench(paxos), 10);
    expect(steps.slice(0, 3).map(({ sent }) => sent[0]?.to)).toEqual([[0], [2], [0]]);
    for (const step of nonEmpty(steps))
      expect([step.names, step.timers]).toEqual([['Fetch'], { poll: [300, 600] }]);
  });

  test('it runs a ballot at the eighth poll with an undecided vote, and again eight polls later', () => {
    const bench = new PaxosTestBench(paxos);
    polls(bench, 3);
    bench.receive(2, accept(2, 1, [Y]));
    const begins = (count: number) =>
      polls(bench, count).flatMap(({ names }, i) => (names.includes('Prepare') ? i + 1 : []));
    expect(begins(8)).toEqual([8]);
    bench.timeout(timers.retry);
    expect(begins(8)).toEqual([8]);
    // Further polls repeat this ballot, and begin no other (K28).
    const { ballot } = present(bench.state.proposer);
    expect(begins(12)).toHaveLength(12);
    expect(bench.state.proposer?.ballot).toBe(ballot);
  });

  test('the polls count anew in each slot', () => {
    const bench = new PaxosTestBench(paxos);
    for (const slot of [1, 2]) bench.receive(2, accept(2, slot, [valueOf(2, slot)]));
    polls(bench, 7);
    bench.receive(2, decided(vote(1, 2, noop)));
    expect(polls(bench, 7).flatMap((step) => step.of('Prepare'))).toEqual([]);
  });
});
