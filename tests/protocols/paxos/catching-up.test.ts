/** How a Paxos replica fetches decisions and snapshots, and how it answers such questions. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { noop, type Value } from '#protocols/paxos/messages.ts';
import { fastPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { r } from '../fixtures/ids.ts';
import {
  accept,
  decided,
  followerBench,
  leaderBench,
  longRequests,
  ownValue,
  prepare,
  PaxosTestBench,
  vote,
  X,
  Y,
} from './test-bench.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

const fetch = (slot: number, of = 0, offset = 0, size = anySize) =>
  ({ type: 'Fetch', slot, of, offset, size }) as const;
const knows = (decidedUpTo: number) => ({ type: 'Decided', votes: [], decidedUpTo }) as const;
const large = { taker: 2, requests: longRequests(10, 2) };

/** It has executed these values, and has taken a snapshot after each `every` commands. */
function knowing(values: readonly Value[], every = 0): PaxosTestBench {
  const bench = new PaxosTestBench(paxos, { snapshots: { every, kept: 0 } });
  for (const [i, value] of values.entries()) bench.receive(2, decided(vote(i + 1, 2, value)));
  return bench;
}

/** The snapshot of slot 2, with three commands, in two pieces. */
function pieces() {
  const giver = knowing([X, { taker: 2, requests: [...Y.requests, ...ownValue.requests] }], 3);
  const [whole = expect.fail()] = giver.receive(0, fetch(1)).of('Snapshot');
  const first = { ...whole, data: whole.data.slice(0, 10), done: false };
  return { giver, whole, first, second: { ...whole, offset: 10, data: whole.data.slice(10) } };
}

describe('a replica that lacks decisions', () => {
  test('has one question on its way, until it makes progress or the answer is overdue', () => {
    const bench = new PaxosTestBench(paxos);
    expect(bench.receive(0, knows(0)).effects).toEqual([]);
    const { sent, timers: set } = bench.receive(0, knows(3));
    expect([sent, set]).toEqual([
      [{ ...fetch(1, 0, 0, 20_000), to: [0] }],
      { fetch: Array(2).fill(2 * profiles.fast.heartbeatTicks) },
    ]);
    expect(bench.receive(2, knows(3)).effects).toEqual([]);
    bench.timeout(timers.fetch);
    expect(bench.receive(2, knows(3)).sent).toEqual([{ ...fetch(1, 0, 0, 2_000), to: [2] }]);
    expect(bench.receive(2, { ...knows(3), votes: [vote(1, 2, X)] }).sent).toEqual([
      { ...fetch(2, 0, 0, 40_000), to: [2] },
    ]);
  });

  test('collects the pieces of a snapshot in order, from any replica, and stores it', () => {
    const { giver, first, second } = pieces();
    const bench = new PaxosTestBench(paxos);
    expect(bench.receive(0, second).effects).toEqual([]);
    expect(bench.receive(0, first).sent).toEqual([{ ...fetch(1, 2, 10, 40_000), to: [0] }]);
    for (const wrong of [first, { ...second, of: 3 }])
      expect(bench.receive(0, wrong).effects).toEqual([]);
    bench.receive(0, knows(0));
    const { notes, sent } = bench.receive(2, second);
    expect([notes, sent]).toEqual([
      [{ note: 'snapshotRestored', lastIncludedIndex: 2, from: r(2) }],
      [{ ...fetch(3, 0, 0, 80_000), to: [2] }],
    ]);
    expect(bench.restarted().state).toMatchObject({ decidedUpTo: 2, lastApplied: 3 });
    expect(bench.service.digest()).toBe(giver.service.digest());
  });

  test('begins anew with the first piece of another snapshot, and drops pieces that decisions have overtaken', () => {
    const { first } = pieces();
    const bench = new PaxosTestBench(paxos);
    bench.receive(0, { ...first, of: 5 });
    expect(bench.receive(0, first).sent).toMatchObject([fetch(1, 2, 10, 80_000)]);
    bench.receive(0, decided(vote(1, 2, X), vote(2, 2, Y)));
    expect([bench.receive(0, first).effects, bench.state.incomingSnapshot]).toEqual([[], null]);
  });

  test.each([
    ['that no replica can have written', { data: '{}' }],
    ['that has no more commands than it has executed', { index: 1 }],
  ])('loads no snapshot %s', (_, change) => {
    const bench = knowing([X]);
    expect([
      bench.receive(0, { ...pieces().whole, ...change }).effects,
      bench.state.decidedUpTo,
    ]).toEqual([[], 1]);
  });

  test('forgets what it had of the slots of a snapshot, and executes the decisions after it', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write();
    for (const slot of [2, 4]) bench.receive(2, accept(2, slot, [Y]));
    bench.receive(0, decided(vote(2, 2, Y), vote(3, 2, noop)));
    expect(bench.receive(0, pieces().whole).of('Prepare')).toMatchObject([prepare(4, 4)]);
    const { acceptedVotes, promises, decisions: known } = bench.state;
    expect([acceptedVotes.keys(), [...promises.keys()], known.keys()]).toEqual([[4], [4], [3]]);
  });

  test('polls the others although a question is on its way, but not while a snapshot arrives', () => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(2, knows(3));
    expect(bench.timeout(timers.poll).names).toEqual(['Fetch']);
    bench.receive(2, pieces().first);
    expect(bench.timeout(timers.poll).names).toEqual([]);
    bench.timeout(timers.fetch);
    expect([1, 2, 3].map(() => bench.timeout(timers.poll).names)).toEqual([[], [], ['Fetch']]);
  });

  test('[K24] asks nothing after an answer that it has had already', () => {
    const bench = new PaxosTestBench(paxos);
    const answer = { ...knows(3), votes: [vote(1, 2, X)] };
    bench.receive(2, answer);
    bench.timeout(timers.fetch);
    expect(bench.receive(0, answer).sent).toEqual([]);
  });

  test('[K7] takes no snapshot whose numbers leave no room to count on', () => {
    const { to, ...whole } = pieces().whole;
    const fits = (index: number) => v.is(paxos.message, { ...whole, index });
    expect([to, fits(limits.integerMax / 2), fits(limits.integerMax)]).toEqual([[0], true, false]);
  });

  test('[FP9] offers its value again above a snapshot', () => {
    const bench = followerBench(fastPaxos);
    bench.write();
    expect(bench.receive(0, pieces().whole).of('Propose')).toMatchObject([{ vote: { slot: 3 } }]);
    expect([...bench.state.fastVoteTallies.keys()]).toEqual([3]);
  });

  test('[MP8] steps down if it leads', () => {
    expect(leaderBench().receive(0, pieces().whole).notes).toContainEqual({
      note: 'steppedDown',
      ballot: 1,
      reason: 'outbid',
    });
  });
});

describe('a replica that is asked', () => {
  const slotsIn = (bench: PaxosTestBench, from: number) =>
    bench
      .receive(0, fetch(from))
      .of('Decided')
      .flatMap(({ votes }) => votes.map(({ slot }) => slot));

  test('sends the executed slots from there on, and nothing above a gap', () => {
    const bench = knowing([X, Y, noop]);
    bench.receive(2, decided(vote(5, 2, X)));
    expect([2, 3, 4, 5, 0].map((from) => slotsIn(bench, from))).toEqual([[2, 3], [3], [], [], []]);
  });

  test('sends no snapshot to a replica that lacks nothing', () => {
    expect(knowing([X], 1).receive(0, fetch(2)).effects).toEqual([]);
  });

  test('sends as many as fit a message', () => {
    const tooLarge = { taker: 2, requests: longRequests(11, 2) };
    expect(slotsIn(knowing([tooLarge, X]), 1)).toEqual([1]);
    expect(slotsIn(knowing([X, large, large]), 1)).toEqual([1, 2]);
    expect(slotsIn(knowing(Array(limits.slotsUndecidedMax + 1).fill(noop)), 1)).toHaveLength(
      limits.slotsUndecidedMax,
    );
  });

  test.each([
    ['decisions', 0],
    ['pieces of a snapshot', 20],
  ])(
    '[K11] gives the same %s only a few times in a period, and again after it or after a sleep',
    (_, every) => {
      const bench = knowing([large, large], every);
      const answers = () =>
        Array.from({ length: 30 }, () => bench.receive(0, fetch(1)).sent).flat().length;
      expect(answers()).toBeLessThan(15);
      bench.timeout(quotaPeriodTimer);
      expect(answers()).toBeGreaterThan(0);
      bench.on({ type: 'wake', elapsedTicks: 1 });
      expect(answers()).toBeGreaterThan(0);
    },
  );

  test('goes on with a snapshot where the asker is, and keeps the slots after it meanwhile', () => {
    const bench = knowing([X], 1);
    expect(bench.receive(0, fetch(1, 1, 10)).sent).toMatchObject([
      { type: 'Snapshot', of: 1, index: 1, offset: 10, to: [0] },
    ]);
    for (const slot of [2, 3]) bench.receive(2, decided(vote(slot, 2, noop)));
    expect(bench.receive(0, fetch(1)).sent).toMatchObject([{ type: 'Snapshot', of: 1, offset: 0 }]);
    expect(slotsIn(bench, 2)).toEqual([2, 3]);
    bench.receive(2, decided(vote(4, 2, noop)));
    expect(slotsIn(bench, 2)).toEqual([2, 3, 4]);
    expect(bench.receive(0, fetch(1)).sent).toMatchObject([{ type: 'Snapshot', of: 4 }]);
  });
});
