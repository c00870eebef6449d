/** Requests that wait for a slot: help for a replica that loses, turns and quotas of members, and a change of leaders. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { noop, type Value } from '#protocols/paxos/messages.ts';
import { fastPaxos, multiPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { c, put, r, request, putSummary } from '../fixtures/ids.ts';
import {
  accept,
  accepted,
  decided,
  followerBench,
  leaderBench,
  longRequests,
  ownValue,
  prepare,
  promise,
  PaxosTestBench,
  valueOf,
  vote,
  X,
  Y,
} from './test-bench.ts';
import { grantedClients } from '../fixtures/service.ts';

const help = (value: Value, slot = 0) => ({ type: 'Help', slot, value }) as const;
const forwarded = ({ requests }: Pick<Value, 'requests'>) =>
  ({ type: 'ForwardRequests', requests }) as const;
const words = (count: number, client: number) => ({
  requests: Array.from({ length: count }, (_, i) => request(i + 1, put('k', 'v'), c(client))),
});

/** Its ballots win one slot after the other, until it begins no more. Returns their values. */
function winAll(bench: PaxosTestBench): Value[] {
  const values: Value[] = [];
  while (bench.state.proposer) {
    const { ballot, slot } = bench.state.proposer;
    values.push(
      ...bench
        .receive(0, promise(ballot, [], { slot }))
        .of('Accept')
        .flatMap((one) => one.values),
    );
    bench.receive(0, accepted(ballot, slot));
  }
  return values;
}

const ofOneMember = limits.requestsWaitingMax * limits.poolFractionMax;

describe('[SP10] help', () => {
  test('a replica asks all others when its value loses a slot, and again only after a timeout', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write();
    const lose = (slot: number) => bench.receive(0, decided(vote(slot, 3, valueOf(0, slot))));
    const first = lose(1);
    expect([first.of('Help'), first.timers[timers.help]]).toEqual([
      [{ ...help(ownValue, 1), to: [0, 2] }],
      [300, 300],
    ]);
    expect(lose(2).of('Help')).toEqual([]);
    bench.timeout(timers.help);
    expect(lose(3).of('Help')).toMatchObject([help(ownValue, 3)]);
  });

  test('its next value asks at once; the win of a value that it helped does not restart the wait', () => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(2, help(Y));
    bench.write();
    bench.write(valueOf(1, 2));
    const slots = [X, Y, ownValue, valueOf(0, 2)].map((value, i) =>
      bench.receive(0, decided(vote(i + 1, 3, value))),
    );
    expect(slots.map(({ of }) => of('Help').map(({ value }) => value))).toEqual([
      [ownValue],
      [],
      [],
      [valueOf(1, 2)],
    ]);
  });

  test('several decisions at once are one lost slot', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write();
    const { notes } = bench.receive(0, decided(vote(1, 3, X), vote(2, 3, Y)));
    expect(notes.filter(({ note }) => note === 'slotLost')).toHaveLength(1);
  });

  test('a helper proposes all values in the order of their arrival, but only while it has one itself', () => {
    const bench = new PaxosTestBench(paxos);
    expect(bench.receive(2, help(Y)).effects).toEqual([]);
    expect(bench.write().notes).toMatchObject([{ note: 'prepared', wanted: putSummary('k', 'y') }]);
    bench.receive(0, help(X));
    expect(winAll(bench)).toEqual([Y, ownValue]);
    bench.write(valueOf(1, 2));
    expect(winAll(bench)).toEqual([X, valueOf(1, 2)]);
  });

  test('a replica without requests proposes a value for which it is asked twice', () => {
    const bench = new PaxosTestBench(paxos);
    for (const value of [X, Y]) expect(bench.receive(2, help(value)).effects).toEqual([]);
    bench.receive(2, help(Y));
    expect(winAll(bench)).toEqual([Y]);
  });

  test('a second question does not displace its own value', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write();
    for (let i = 0; i < 2; i++) bench.receive(2, help(Y));
    expect(winAll(bench)).toEqual([ownValue]);
  });

  test('[K11] it keeps one value of each replica', () => {
    const bench = new PaxosTestBench(paxos);
    for (let seq = 1; seq <= 50; seq++) bench.receive(2, help(valueOf(2, seq)));
    expect([...bench.state.pendingValues.values()]).toEqual([valueOf(2, 50)]);
  });

  test.each([
    ['has won a later slot is not kept', 0, 1, 0],
    [
      'has won a later slot long ago is kept: the search is bounded',
      0,
      limits.slotsBehindSnapshot + 1,
      1,
    ],
    ['has won an earlier slot is kept: its client asks again', 1, 2, 1],
  ])('a value that %s', (_, lost, slots, kept) => {
    const bench = new PaxosTestBench(paxos);
    bench.receive(
      0,
      decided(...Array.from({ length: slots }, (_, i) => vote(i + 1, 3, i === 0 ? Y : noop))),
    );
    bench.receive(2, help(Y, lost));
    expect(bench.state.pendingValues.size).toBe(kept);
  });

  test('a question about slots that a snapshot has replaced is taken', () => {
    const bench = new PaxosTestBench(paxos, { snapshots: { every: 1, kept: 0 } });
    bench.receive(0, decided(vote(1, 3, X)));
    bench.receive(2, help(Y));
    expect(bench.state.pendingValues.size).toBe(1);
  });

  test('in a fast step a helper offers the older value, unless it has a vote in a lower slot', () => {
    const offered = (prepared: (bench: PaxosTestBench) => unknown) => {
      const bench = followerBench(fastPaxos);
      bench.receive(0, help(X, 1));
      prepared(bench);
      return bench.write().of('Propose')[0]?.vote;
    };
    expect(offered(() => null)).toEqual(vote(1, 2, X));
    expect(offered((bench) => bench.receive(0, { type: 'Propose', vote: vote(1, 2, X) }))).toEqual(
      vote(2, 2, ownValue),
    );
    expect(offered((bench) => bench.receive(2, accept(5, 1, [], { anyFrom: 1 })))).toEqual(
      vote(1, 5, ownValue),
    );
  });

  test('a value that a helper has offered is not offered a second time', () => {
    const bench = followerBench(fastPaxos);
    bench.receive(0, { type: 'Propose', vote: vote(1, 2, ownValue) });
    expect(bench.write().sent).toEqual([]);
  });

  test('where a leader orders the slots, nobody needs help', () => {
    const classic = followerBench(fastPaxos);
    classic.receive(2, accept(5, 1, [], { anyFrom: 2 }));
    for (const bench of [classic, followerBench(), leaderBench()]) {
      bench.receive(0, help(X, 1));
      expect(bench.state.pendingValues.size).toBe(0);
    }
  });
});

describe('[SP11] turns and quotas', () => {
  const clientsIn = ({ requests }: Value) =>
    requests.map(({ client }) => Number(client.slice(4, 32)));

  test('a word waits for one value of another member’s flood, not for all', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write({ requests: longRequests(20, 5) });
    bench.write(ownValue);
    expect(winAll(bench).map(clientsIn)).toEqual([
      Array(5).fill(5),
      [...Array(5).fill(5), 1],
      Array(5).fill(5),
      Array(5).fill(5),
    ]);
  });

  test('a request that another replica has brought into a slot gets no second one', () => {
    const bench = new PaxosTestBench(paxos);
    const first = words(1, 5);
    const second = words(2, 6);
    bench.write(first);
    bench.write(second);
    bench.receive(0, decided(vote(1, 3, { taker: 0, requests: second.requests.slice(0, 1) })));
    const proposed = winAll(bench).flatMap(({ requests }) => requests);
    expect(proposed).toEqual([...first.requests, ...second.requests.slice(1)]);
  });

  test('floods of two members take turns, and keep their order', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write({ requests: [...longRequests(10, 5), ...longRequests(10, 6)] });
    const firsts = winAll(bench).map(({ requests: [first] }) => [first?.client, first?.seq]);
    expect(firsts).toEqual([
      [c(5), 1],
      [c(6), 1],
      [c(5), 6],
      [c(6), 6],
    ]);
  });

  test('a value has at most as many requests as a message', () => {
    const bench = new PaxosTestBench(paxos);
    bench.write(words(limits.requestsPerMessageMax + 1, 5));
    expect(bench.state.pendingValues.get(r(1))?.requests).toHaveLength(
      limits.requestsPerMessageMax,
    );
  });

  test('at a leader the contacts take turns, each with its own values', () => {
    const bench = leaderBench();
    for (let seq = 1; seq <= limits.appendsInFlightMax; seq++) bench.write(valueOf(1, seq));
    for (const first of [1, 11, 21])
      bench.receive(2, forwarded({ requests: longRequests(10, 2, first) }));
    for (const value of [X, valueOf(0, 2)])
      expect(bench.receive(0, forwarded(value)).sent).toEqual([]);
    const values = [limits.appendsInFlightMax, limits.appendsInFlightMax + 1]
      .flatMap((count) => bench.receive(0, accepted(1, 1, { count })).of('Accept'))
      .flatMap((one) => one.values);
    expect(values.map(({ taker: contact, requests }) => [contact, requests.length])).toEqual([
      [2, 5],
      [0, 2],
      [2, 5],
    ]);
  });

  test('[K11] a member that has filled its quota is refused, and another is not', () => {
    const bench = new PaxosTestBench(multiPaxos);
    const { replies } = bench.write(words(ofOneMember + 1, 5));
    expect(replies).toMatchObject([
      { type: 'refused', reason: 'overloaded', seq: ofOneMember + 1 },
    ]);
    expect(bench.write().effects).toEqual([]);
    expect(bench.state.unansweredRequests.size).toBe(ofOneMember + 1);
  });

  test('[K11] a replica that forwards for many members fills only its own quota', () => {
    const bench = new PaxosTestBench(multiPaxos);
    bench.stand();
    for (let i = 0; i < 50; i++) bench.receive(2, forwarded(words(ofOneMember, 10 + i)));
    expect(bench.receive(2, forwarded(words(64, 60))).sent).toMatchObject([
      { type: 'ForwardReplies', to: [2] },
    ]);
    expect(bench.receive(0, forwarded(words(ofOneMember, 60))).effects).toEqual([]);
  });

  test('[K11] [T10] strangers have one quota together', () => {
    const bench = new PaxosTestBench(multiPaxos);
    const { requestsWaitingMax } = limits.commonQuota;
    expect(bench.write(words(requestsWaitingMax, grantedClients)).replies).toEqual([]);
    expect(bench.write(words(1, grantedClients + 1)).replies).toMatchObject([
      { reason: 'overloaded' },
    ]);
  });

  test('a request that its client repeats waits once', () => {
    const bench = new PaxosTestBench(paxos);
    for (const value of [ownValue, valueOf(1, 2), ownValue, valueOf(1, 2)]) bench.write(value);
    expect(winAll(bench)).toEqual([ownValue, valueOf(1, 2)]);
  });
});

describe('[MP16] a contact', () => {
  test('keeps requests until it knows a leader, and forwards them once', () => {
    const bench = new PaxosTestBench(multiPaxos);
    expect(bench.write().effects).toEqual([]);
    expect(bench.receive(2, accept(2, 1, [])).of('ForwardRequests')).toEqual([
      { ...forwarded(ownValue), to: [2] },
    ]);
    expect(bench.receive(2, accept(2, 1, [])).names).toEqual(['Accepted']);
  });

  test('hands a new leader the requests that have not executed', () => {
    const bench = followerBench();
    for (const value of [ownValue, valueOf(1, 2)]) bench.write(value);
    bench.receive(2, decided(vote(1, 2, ownValue)));
    expect(bench.receive(0, accept(3, 2, [])).of('ForwardRequests')).toEqual([
      { ...forwarded(valueOf(1, 2)), to: [0] },
    ]);
  });

  test('hands them again to a leader that it had lost', () => {
    const bench = followerBench();
    bench.write();
    bench.timeout(timers.election);
    expect(bench.state.requestQueues.size).toBe(0);
    expect(bench.receive(2, accept(2, 1, [])).of('ForwardRequests')).toHaveLength(1);
  });

  test('proposes them if it becomes the leader itself', () => {
    const bench = followerBench();
    bench.write();
    bench.timeout(timers.election);
    bench.receive(0, { type: 'PreVoteResponse', ballot: 4, promised: 2 });
    expect(bench.receive(0, promise(4)).of('Accept').at(-1)).toMatchObject({
      slot: 1,
      values: [ownValue],
    });
  });

  test('answers a request that executes in the value of another contact', () => {
    const bench = followerBench();
    bench.write();
    const slots = [vote(1, 2, X), vote(2, 2, { ...ownValue, taker: 0 })];
    expect(bench.receive(2, decided(...slots)).replies).toMatchObject([{ type: 'done', index: 2 }]);
  });

  test('never passes on what another replica has forwarded', () => {
    expect(followerBench().receive(0, forwarded(X)).sent).toMatchObject([
      { type: 'ForwardReplies', to: [0] },
    ]);
    const bench = new PaxosTestBench(multiPaxos);
    bench.stand();
    bench.receive(0, forwarded(X));
    expect([bench.receive(2, accept(2, 1, [])).names, bench.state.unansweredRequests.size]).toEqual(
      [['Accepted'], 0],
    );
  });

  test('forwards a flood a few messages ahead, so that a word is among the next', () => {
    const bench = followerBench();
    const flood = bench.write({ requests: longRequests(200, 5) });
    expect([flood.sent.length, flood.timers]).toEqual([9, { forward: [150, 150] }]);
    expect(bench.write().effects).toEqual([]);
    const [first] = flood.of('ForwardRequests');
    const [next, ...more] = bench
      .receive(2, decided(vote(1, 2, { taker: 1, requests: first?.requests ?? [] })))
      .of('ForwardRequests');
    expect([next?.requests.at(-1), more]).toEqual([ownValue.requests[0], []]);
    expect(
      bench.receive(2, decided(vote(2, 2, { taker: 0, requests: longRequests(10, 0) }))).sent,
    ).toEqual([]);
    expect(bench.timeout(timers.forward).sent).toHaveLength(9);
    bench.receive(2, prepare(5));
    expect(bench.receive(2, accept(5, 3, [])).of('ForwardRequests')).toHaveLength(9);
  });

  test('needs no timer for a few requests', () => {
    expect(followerBench().write().timers).toEqual({});
  });

  test('[K11] forgets the oldest requests that never execute', () => {
    const bench = followerBench();
    for (let client = 0; client * 1_024 < limits.requestsWaitingMax; client++) {
      bench.write(words(1_024, 10 + client));
      bench.timeout(timers.forward);
    }
    expect(bench.state.unansweredRequests.size).toBe(limits.requestsWaitingMax);
    bench.write();
    const kept = [...bench.state.unansweredRequests.values()];
    expect([kept.length, kept.at(-1)]).toEqual([
      limits.requestsWaitingMax / 2,
      ownValue.requests[0],
    ]);
  });
});
