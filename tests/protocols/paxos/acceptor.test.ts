/** The guards of the acceptor, in all three forms. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { fastPaxos, multiPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { r } from '../fixtures/ids.ts';
import {
  accept,
  accepted,
  decided,
  followerBench,
  leaderBench,
  longRequests,
  prepare,
  promise,
  refused,
  PaxosTestBench,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';

const window = limits.slotsUndecidedMax;
const large = { taker: 2, requests: longRequests(10, 2) };

describe.each([paxos, multiPaxos, fastPaxos])('$title', (protocol) => {
  test.each([prepare(3), accept(3, 1, [X])])(
    '[K9] only its owner sends the $type of a ballot',
    (message) => {
      expect(new PaxosTestBench(protocol).receive(2, message).effects).toEqual([]);
    },
  );

  test('[K9] a stranger gets no answer', () => {
    const bench = new PaxosTestBench(protocol);
    bench.receive(2, accept(2, 1, [X]));
    bench.receive(7, decided(vote(1, 2, X)));
    expect(bench.state.decidedUpTo).toBe(0);
  });

  test.each([prepare(2), accept(2, 1, [X])])(
    '[K2] [K10] a $type is on the disk before its answer, which a copy gets without a write',
    (message) => {
      const bench = new PaxosTestBench(protocol);
      const first = bench.receive(2, message);
      const order = first.effects.map(({ type }) => type);
      expect(order).toContain('persist');
      expect(order.lastIndexOf('persist')).toBeLessThan(order.indexOf('send'));
      const second = bench.receive(2, message);
      expect([second.sent, second.effects.filter(({ type }) => type === 'persist')]).toEqual([
        first.sent,
        [],
      ]);
    },
  );

  test.each([prepare(2), accept(2, 1, [X])])(
    '[SP1] [SP2] a $type below the promise is refused, with its own ballot',
    (message) => {
      const bench = new PaxosTestBench(protocol);
      bench.receive(0, prepare(3));
      const { sent, notes, writes } = bench.receive(2, message);
      expect([sent, writes]).toEqual([[{ ...refused(2, 3), to: [2] }], []]);
      expect(notes).toEqual([{ note: 'ballotRefused', from: r(2), ballot: 2, promised: 3 }]);
    },
  );

  test('[SP1] it refuses its own late ballot without a note', () => {
    const bench = new PaxosTestBench(protocol);
    bench.receive(0, prepare(3));
    expect(bench.receive(1, prepare(1)).notes).toEqual([]);
  });

  test('[SP2] a vote of a higher ballot replaces the last one, also on the disk', () => {
    const bench = new PaxosTestBench(protocol);
    bench.receive(2, accept(2, 1, [X]));
    bench.receive(0, accept(3, 1, [Y]));
    expect(bench.restarted().state.acceptedVotes.values()).toMatchObject([{ ballot: 3, value: Y }]);
  });

  test('[SP12] [K11] one replica gets a large vote three times in a period, whatever its ballots; another gets it too', () => {
    const bench = new PaxosTestBench(protocol);
    bench.receive(2, accept(2, 1, [large]));
    const first = bench.receive(2, prepare(5));
    const later = [8, 11, 14, 14].map((ballot) => bench.receive(2, prepare(ballot)));
    expect(first.names).toEqual(['Promise']);
    expect(first.timers[timers.answers]).toEqual([150, 150]);
    expect(later.map(({ names }) => names.length)).toEqual([1, 1, 0, 0]);
    expect(later.filter((step) => timers.answers in step.timers)).toEqual([]);
    expect(bench.receive(0, prepare(15)).names).toEqual(['Promise']);
    bench.timeout(timers.answers);
    expect(bench.receive(2, prepare(17)).names).toEqual(['Promise']);
  });

  test('[SP12] a small vote is reported in every ballot of a duel', () => {
    const bench = new PaxosTestBench(protocol);
    bench.receive(2, accept(2, 1, [X]));
    for (const ballot of [5, 8, 11, 14, 17])
      expect(bench.receive(2, prepare(ballot)).names).toEqual(['Promise']);
  });
});

describe('without a leader', () => {
  test('[SP1] each slot has its own promise, which reports only the vote of that slot', () => {
    const bench = new PaxosTestBench(paxos);
    expect(bench.receive(2, accept(5, 1, [X])).notes).toEqual([
      { note: 'accepted', slot: 1, ballot: 5 },
    ]);
    bench.receive(2, accept(2, 2, [Y]));
    expect(bench.receive(0, prepare(3, 2)).of('Promise')).toEqual([
      { ...promise(3, [vote(2, 2, Y)], { slot: 2 }), to: [0] },
    ]);
    expect(bench.receive(0, prepare(6)).of('Promise')).toMatchObject([{ votes: [vote(1, 5, X)] }]);
    expect(bench.state.leaderId).toBeNull();
  });

  test.each([[[]], [[X, Y]]])('[SP2] an Accept has exactly one value', (values) => {
    expect(new PaxosTestBench(paxos).receive(2, accept(2, 1, values)).effects).toEqual([]);
  });

  test.each([prepare(5), accept(5, 1, [Y])])(
    '[SP12] a $type for a decided slot gets only the number of decided slots',
    (message) => {
      const bench = new PaxosTestBench(paxos);
      bench.receive(0, decided(vote(1, 3, X)));
      const { sent, writes } = bench.receive(2, message);
      expect([sent, writes]).toEqual([
        [{ type: 'Decided', votes: [], decidedUpTo: 1, to: [2] }],
        [],
      ]);
      expect(bench.receive(1, prepare(1)).sent).toEqual([]);
    },
  );

  test.each([
    [1, ['Promise']],
    [2, ['Fetch', 'Promise']],
    [window, ['Fetch', 'Promise']],
    [window + 1, ['Fetch']],
  ])('[MP5] a Prepare for slot %i draws %j', (slot, names) => {
    expect(new PaxosTestBench(paxos).receive(2, prepare(2, slot)).names).toEqual(names);
  });

  test('the messages of a leader mean nothing', () => {
    expect(new PaxosTestBench(paxos).receive(2, { type: 'PreVote', ballot: 2 }).effects).toEqual(
      [],
    );
  });
});

describe('with a leader', () => {
  test('[MP2] a promise reports the votes from the slot asked for, and how many slots are decided', () => {
    const bench = followerBench();
    const third = valueOf(2, 3);
    expect(bench.receive(2, accept(2, 1, [X, Y, third, third], { round: 7 })).sent).toEqual([
      { ...accepted(2, 1, { count: 4, round: 7 }), to: [2] },
    ]);
    bench.receive(2, { type: 'Commit', ballot: 2, decidedUpTo: 1 });
    const votes = [vote(3, 2, third), vote(4, 2, third)];
    expect(bench.receive(2, prepare(5, 3)).sent).toEqual([
      { ...promise(5, votes, { slot: 3, decidedUpTo: 1 }), to: [2] },
    ]);
  });

  test('[MP10] while it hears its leader, it promises no new ballot of another replica', () => {
    const bench = followerBench();
    expect(bench.receive(0, prepare(3)).effects).toEqual([]);
    expect(leaderBench().receive(0, prepare(3)).effects).toEqual([]);
    bench.timeout(timers.leaderHeard);
    expect(bench.receive(0, prepare(3)).names).toEqual(['Promise']);
    expect(bench.state.leaderId).toBeNull();
  });

  test('[MP14] after a restart it promises nothing new for an election timeout, but repeats its promise', () => {
    const bench = followerBench().restarted();
    expect(bench.receive(0, prepare(3)).effects).toEqual([]);
    expect(bench.receive(2, prepare(2)).names).toEqual(['Promise']);
  });

  test('[MP5] it votes only in the slots of its window, and acknowledges only those', () => {
    const bench = followerBench();
    bench.receive(0, decided(vote(1, 2, X)));
    expect(bench.receive(2, accept(2, 1, [X, Y])).sent).toMatchObject([
      { type: 'Decided', votes: [], decidedUpTo: 1 },
      accepted(2, 2, { last: 1 }),
    ]);
    expect(bench.receive(2, accept(2, window + 1, [X, Y])).sent).toMatchObject([
      accepted(2, window + 1, { last: 1 }),
    ]);
    expect(bench.receive(2, accept(2, 1, [])).sent).toMatchObject([
      accepted(2, 1, { count: 0, last: 1 }),
    ]);
    expect(bench.state.acceptedVotes.entries().map(([slot]) => slot)).toEqual([2, window + 1]);
  });

  test('[SP12] [K11] asking from another slot on brings no large vote once more', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X, X, large, X]));
    const answers = [3, 3, 3, 2, 1].map(
      (slot) => bench.receive(2, prepare(5, slot)).names.length > 0,
    );
    expect(answers).toEqual([true, true, true, false, false]);
  });

  test('[SP12] large votes of different slots do not use up one quota', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [large, large, large, large]));
    expect(
      bench
        .receive(2, prepare(5))
        .of('Promise')
        .map(({ count, votes }) => [count, votes.length]),
    ).toEqual(Array(4).fill([4, 1]));
  });

  test('[FP1] an acceptor tells the coordinator the last slot in which it has voted in this ballot', () => {
    const bench = followerBench(fastPaxos);
    bench.receive(0, { type: 'Propose', vote: vote(3, 2, X) });
    expect(bench.receive(2, accept(2, 1, [], { anyFrom: 1 })).sent).toMatchObject([{ last: 3 }]);
    expect(bench.receive(2, accept(5, 1, [])).sent).toMatchObject([{ last: 0 }]);
  });
});
