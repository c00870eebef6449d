/** What a Paxos replica executes, what it keeps on its disk, and what it does with a damaged one. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { diskKeyOf } from '#protocols/paxos/durable.ts';
import { noop } from '#protocols/paxos/messages.ts';
import { multiPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { c, request } from '../fixtures/ids.ts';
import {
  accept,
  decided,
  followerBench,
  longRequests,
  ownValue,
  prepare,
  PaxosTestBench,
  groupEffects,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';

const keysOf = (bench: PaxosTestBench) => [...bench.disk.keys()].sort();

describe('[MP7] execution', () => {
  test('a no-op and each request have one index; only the contact answers', () => {
    const { effects, replies } = new PaxosTestBench(paxos).receive(
      0,
      decided(vote(2, 3, X), vote(1, 3, noop), vote(3, 3, ownValue)),
    );
    expect(effects.filter(({ type }) => type === 'apply')).toMatchObject([
      { index: 1, command: null, result: { ok: true, value: null } },
      { index: 2, command: { value: 'x' } },
      { index: 3, command: { value: 'own' } },
    ]);
    expect(replies).toMatchObject([{ type: 'done', seq: 1, index: 3 }]);
  });

  test('[SP9] a request in a second slot is noted as a repeat', () => {
    const { notes } = new PaxosTestBench(paxos).receive(0, decided(vote(1, 3, X), vote(2, 3, X)));
    expect(notes).toEqual([{ note: 'repeated', index: 2, first: 1 }]);
  });

  test('[MP15] the end of the epoch is noted with its index', () => {
    const stop = { taker: 0, requests: [request(9, { op: 'stop', successor: 'next' }, c(0))] };
    const bench = new PaxosTestBench(paxos);
    const { notes } = bench.receive(0, decided(vote(1, 3, X), vote(2, 3, stop)));
    expect(notes).toEqual([{ note: 'epochEnded', index: 2, digest: bench.service.digest() }]);
  });

  test('[MP5] a decision is kept once, and only within the window', () => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(
      0,
      decided(
        vote(0, 3, X),
        vote(2, 3, X),
        vote(2, 5, Y),
        vote(limits.slotsUndecidedMax + 1, 3, X),
      ),
    );
    expect(bench.state.decisions.values()).toEqual([vote(2, 3, X)]);
  });

  test('[K11] the promise and the vote of a decided slot leave the memory', () => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(2, accept(2, 1, [Y]));
    bench.receive(2, decided(vote(1, 2, Y)));
    expect([bench.state.promises.size, bench.state.acceptedVotes.size]).toEqual([0, 0]);
  });
});

describe('the disk', () => {
  test('decisions go with the next write, once; a vote for the decided value is not written again', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [X, ownValue]));
    expect(bench.receive(2, decided(vote(1, 2, X), vote(2, 5, Y))).writes).toEqual([]);
    const keys = (slot: number) =>
      bench.receive(2, accept(2, slot, [X])).writes.map((one) => 'key' in one && one.key);
    expect(keys(3)).toEqual([diskKeyOf('slot', 3), diskKeyOf('slot', 2), 'decided']);
    expect(keys(4)).toEqual([diskKeyOf('slot', 4)]);
  });

  test('[MP11] a restart executes the stored decisions without answers, and restores votes and promise', () => {
    const bench = followerBench();
    bench.receive(2, accept(2, 1, [ownValue, X]));
    bench.receive(2, accept(2, 3, [Y], { decidedUpTo: 2 }));
    const again = bench.restarted();
    const { notes, replies, timers: set } = groupEffects(again.startEffects);
    expect([notes, replies]).toEqual([[{ note: 'recovered', slot: 2, votes: 1 }], []]);
    expect(set).toEqual({ election: [300, 600], [timers.leaderHeard]: [300, 300] });
    expect([again.service.digest(), again.state.currentTerm]).toEqual([bench.service.digest(), 2]);
    expect([again.state.acceptedVotes.values(), again.state.decisions.size]).toEqual([
      [vote(3, 2, Y)],
      2,
    ]);
    expect(again.state.ballotActions.map(({ kind, vote: { slot } }) => `${kind} ${slot}`)).toEqual([
      'accept 3',
      'promise 3',
    ]);
    expect(again.receive(2, accept(2, 4, [X])).writes).toHaveLength(1);
  });

  test('a first start has nothing to tell', () => {
    const bench = new PaxosTestBench(paxos);
    expect([groupEffects(bench.startEffects).notes, bench.state.ballotActions]).toEqual([[], []]);
  });

  test('without a leader, a restart restores only the promises of undecided slots', () => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(2, prepare(2));
    bench.receive(2, decided(vote(1, 2, Y)));
    bench.receive(0, prepare(3, 2));
    expect([...bench.restarted().state.promises]).toEqual([[2, 3]]);
  });

  test('a snapshot replaces the last one and the records of its slots, and a restart goes on from it', () => {
    const bench = new PaxosTestBench(paxos, { snapshots: { every: 2, kept: 1 } });
    const long = { taker: 2, requests: longRequests(1, 2) };
    for (const slot of [1, 2, 3]) bench.receive(2, accept(2, slot, [Y]));
    const { notes } = bench.receive(2, decided(vote(1, 2, long), vote(2, 2, X)));
    expect(notes).toEqual([{ note: 'compacted', lastIncludedIndex: 2, baseIndex: 2 }]);
    expect(keysOf(bench).filter((key) => !key.startsWith('snapshot/'))).toEqual([
      'decided',
      diskKeyOf('promise', 3),
      diskKeyOf('slot', 3),
      'snapshot',
    ]);
    expect(bench.state.decisions.keys()).toEqual([2]);
    expect(bench.restarted().service.digest()).toBe(bench.service.digest());
    const acknowledged = {
      taker: 2,
      requests: [{ ...request(9, undefined, c(2)), ackedBelow: 9 }],
    };
    bench.receive(2, decided(vote(3, 2, acknowledged), vote(4, 2, valueOf(0, 2))));
    expect(keysOf(bench)).toEqual(['decided', 'snapshot', diskKeyOf('snapshot', 0)]);
    expect(bench.restarted().state).toMatchObject({
      decidedUpTo: 4,
      lastApplied: 4,
      stopReason: null,
    });
  });

  test('the pieces of a snapshot are read in order, however the disk lists them', () => {
    const bench = new PaxosTestBench(paxos, { snapshots: { every: 1, kept: 0 } });
    bench.receive(2, decided(vote(1, 2, { taker: 2, requests: longRequests(1, 2) })));
    expect(
      new PaxosTestBench(paxos, { disk: new Map([...bench.disk].reverse()) }).state.decidedUpTo,
    ).toBe(1);
  });
});

describe('a damaged disk', () => {
  const stored = (slot: number) => vote(slot, 2, X) as unknown as Json;
  const damaged = (...records: [string, Json][]) =>
    new PaxosTestBench(multiPaxos, { disk: new Map(records) });

  test.each<[string, [string, Json][]]>([
    ['promise', [[diskKeyOf('promise', 0), -1]]],
    ['slot', [[diskKeyOf('slot', 1), 7]]],
    ['slot 1', [[diskKeyOf('slot', 1), stored(2)]]],
    ['slot 1', [['decided', 1]]],
    [
      'slot 1',
      [
        ['decided', 1],
        [diskKeyOf('slot', 1), stored(2)],
      ],
    ],
    ['decided', [['decided', 'one']]],
    ['snapshot', [['snapshot', [1]]]],
    ['snapshot', [['snapshot', [1, 1]]]],
    ['snapshot', [[diskKeyOf('snapshot', 0), 7]]],
  ])('stops the replica: %s', (what, records) => {
    const bench = damaged(...records);
    const { notes, timers: set } = groupEffects(bench.startEffects);
    expect(notes).toEqual([{ note: 'assumptionBroken', text: expect.stringContaining(what) }]);
    expect([set, bench.state.role.name]).toEqual([{}, 'stopped']);
  });

  test('a stopped replica refuses requests and reads, and does nothing else', () => {
    const bench = damaged(['decided', 1]);
    expect(bench.write().replies).toMatchObject([{ type: 'refused', reason: 'stopped-voting' }]);
    const query = { client: c(1), query: 1, key: 'k', read: 'local', minIndex: 0 } as const;
    const { replies, notes } = bench.on({ type: 'request', requests: [query] });
    expect([replies, notes.length]).toMatchObject([
      [{ type: 'readRefused', reason: 'stopped-voting' }],
      1,
    ]);
    expect(bench.receive(2, prepare(2)).effects).toEqual([]);
  });
});
