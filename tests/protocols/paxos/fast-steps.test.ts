/** The guards of fast steps. With five replicas, a fast quorum is four and a classic one three. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { noop, type Value, type Vote } from '#protocols/paxos/messages.ts';
import { fastPaxos, multiPaxos } from '#protocols/paxos/protocol.ts';
import { collidesOften } from '#protocols/paxos/rules.ts';
import { timers } from '#protocols/paxos/state.ts';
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
  groupEffects,
  valueOf,
  vote,
  X,
  Y,
  type PaxosTestBench,
} from './test-bench.ts';
import { putSummary } from '../fixtures/ids.ts';

const all = [0, 1, 2, 3, 4];
const acceptor = (switches: string[] = []) => followerBench(fastPaxos, { n: 5, switches });
const coordinator = (switches: string[] = []) => leaderBench(fastPaxos, { n: 5, switches });
const propose = (one: Vote) => ({ type: 'Propose', vote: one }) as const;

/** Replicas 0, 2, 3 and 4 vote for these values in the seat's ballot. Returns the effects of all votes. */
function votes(bench: PaxosTestBench, values: readonly Value[], slot = 1, step = 0) {
  const ballot = bench.state.currentTerm;
  return groupEffects(
    values.flatMap(
      (value, i) =>
        bench.receive(i === 0 ? 0 : i + 1, { type: 'Vote', vote: vote(slot, ballot, value, step) })
          .effects,
    ),
  );
}

/** The coordinator looks at the slots that take too long. */
function overdue(bench: PaxosTestBench) {
  for (let i = 0; i < 3; i++) bench.timeout(timers.heartbeat);
  return bench.timeout(timers.heartbeat);
}

describe('an acceptor', () => {
  test('[FP2] [K2] votes for the first value, on its disk before all hear of it', () => {
    const bench = acceptor();
    const { effects, sent } = bench.receive(0, propose(vote(1, 2, X)));
    expect([effects[0]?.type, sent]).toEqual([
      'persist',
      [{ type: 'Vote', vote: vote(1, 2, X), to: all }],
    ]);
    expect(bench.receive(3, propose(vote(1, 2, Y))).effects).toEqual([]);
  });

  test('[FP2] [K11] repeats its vote to the coordinator; a large one only three times in a period', () => {
    const bench = acceptor();
    const large = vote(1, 2, { taker: 0, requests: longRequests(1, 0) });
    expect(bench.receive(2, propose(large)).sent).toHaveLength(1);
    const answers = [1, 2, 3, 4].map(() => bench.receive(2, propose(vote(1, 2, noop))).sent);
    expect(answers).toEqual([...Array(3).fill([{ type: 'Vote', vote: large, to: [2] }]), []]);
  });

  test.each([
    ['of a lower ballot', vote(3, 0, X)],
    ['of a higher ballot', vote(3, 7, X)],
    ['of the classic step', vote(3, 2, X, 1)],
    ['below the first fast slot', vote(2, 2, X)],
    ['beyond the window', vote(limits.slotsUndecidedMax + 1, 2, X)],
  ])('[FP1] neither casts nor counts a vote %s', (_, one) => {
    const bench = acceptor();
    bench.receive(2, accept(2, 1, [], { anyFrom: 3 }));
    expect(bench.receive(2, propose(one)).effects).toEqual([]);
    bench.receive(0, { type: 'Vote', vote: one });
    expect(bench.state.fastVoteTallies.size).toBe(0);
  });

  test('[FP1] casts no fast vote unless the coordinator of its promise has allowed that', () => {
    const promised = acceptor();
    const closed = acceptor();
    const multi = followerBench(multiPaxos);
    promised.receive(2, prepare(7));
    closed.receive(2, accept(7, 1, []));
    multi.receive(2, accept(2, 1, [], { anyFrom: 1 }));
    for (const bench of [promised, closed])
      expect(bench.receive(0, propose(vote(1, 7, X))).effects).toEqual([]);
    expect(multi.write().names).toEqual(['ForwardRequests']);
  });

  test('[SP12] tells a late contact how many slots are decided', () => {
    const bench = acceptor();
    votes(bench, [X, X, X, X]);
    expect(bench.receive(3, propose(vote(1, 2, Y))).sent).toEqual([
      { type: 'Decided', votes: [], decidedUpTo: 1, to: [3] },
    ]);
    expect(bench.state.fastVoteTallies.size).toBe(0);
  });

  test('[FP3] counts distinct acceptors, and forgets their votes with a new ballot', () => {
    const bench = acceptor();
    for (let i = 0; i < 2; i++) votes(bench, [X, X, X]);
    bench.receive(2, accept(7, 1, [], { anyFrom: 1 }));
    bench.receive(4, { type: 'Vote', vote: vote(1, 7, X) });
    expect(bench.state.decidedUpTo).toBe(0);
  });

  test('[FP5] reports a collision once, when no value can get four votes; and not in a decided slot', () => {
    const bench = acceptor();
    expect(votes(bench, [X, Y, Y]).effects).toEqual([]);
    expect(votes(bench, [X, Y, Y, X]).effects).toEqual([
      { type: 'note', note: { note: 'collided', slot: 1, ballot: 2, needed: 4 } },
    ]);
    expect(votes(bench, [X, Y, Y, X]).effects).toEqual([]);
    bench.receive(0, decided(vote(3, 2, X)));
    expect(votes(bench, [X, Y, ownValue], 3).effects).toEqual([]);
  });

  test('[FP7] recovers only with the votes of a classic quorum', () => {
    const bench = followerBench(fastPaxos, { n: 7, switches: ['uncoordinated'] });
    expect(votes(bench, [X, Y, ownValue]).effects).toEqual([]);
    expect(votes(bench, [X, Y, ownValue, Y]).sent).toMatchObject([
      { type: 'Vote', vote: vote(1, 2, X, 1) },
    ]);
  });
});

describe('[FP9] a contact', () => {
  test('offers its value in the lowest slot without a vote of this ballot or a decision, and repeats that', () => {
    const bench = acceptor();
    bench.receive(0, propose(vote(3, 2, Y)));
    bench.receive(2, accept(7, 1, [], { anyFrom: 1 }));
    bench.receive(0, propose(vote(1, 7, X)));
    bench.receive(0, decided(vote(2, 2, noop)));
    const offer = { ...propose(vote(3, 7, ownValue)), to: all };
    const first = bench.write();
    expect([first.of('Propose'), first.timers]).toEqual([[offer], { retry: [300, 600] }]);
    expect(bench.write(valueOf(1, 2)).sent).toEqual([]);
    expect(bench.receive(0, decided(vote(1, 7, X))).notes).toEqual([]);
    expect(bench.timeout(timers.retry).sent).toEqual([offer]);
  });

  test('goes on to the next slot if another value wins', () => {
    const bench = acceptor();
    bench.write();
    const step = votes(bench, [X, X, X, X]);
    expect(step.notes).toEqual([
      { note: 'slotLost', slot: 1, wanted: putSummary('k', 'own'), value: putSummary('k', 'x') },
    ]);
    expect([step.of('Help'), step.of('Propose')]).toMatchObject([
      [{ value: ownValue }],
      [propose(vote(2, 2, ownValue))],
    ]);
  });

  test('stops offering a value that has won another slot', () => {
    const bench = acceptor();
    bench.receive(0, propose(vote(1, 2, X)));
    bench.write();
    expect(bench.receive(0, decided(vote(1, 2, ownValue))).timers).toMatchObject({ retry: null });
  });

  test('offers its value again in a new ballot', () => {
    const bench = acceptor();
    bench.write();
    bench.receive(2, prepare(7));
    expect(bench.timeout(timers.retry).sent).toEqual([]);
    expect(bench.receive(2, accept(7, 1, [], { anyFrom: 1 })).of('Propose')).toMatchObject([
      propose(vote(1, 7, ownValue)),
    ]);
  });

  test('[FP8] forwards its requests while the slots are classic', () => {
    const bench = acceptor();
    bench.receive(2, accept(7, 1, [], { anyFrom: 2 }));
    expect(bench.write().names).toEqual(['ForwardRequests']);
  });

  test('[MP5] offers nothing beyond its window', () => {
    const bench = acceptor();
    bench.receive(2, accept(2, 1, Array(limits.slotsUndecidedMax).fill(noop), { anyFrom: 1 }));
    expect(bench.write().sent).toEqual([]);
  });
});

describe('the coordinator', () => {
  test('[FP5] proposes once after a collision, in the classic step', () => {
    const bench = coordinator();
    expect(votes(bench, [Y, X, ownValue, Y]).of('Accept')).toMatchObject([
      { slot: 1, values: [X], to: all },
    ]);
    expect(bench.state.acceptedVotes.get(1)).toEqual(vote(1, 1, X, 1));
  });

  test('[MP8] goes on leading when a fast step decides a value that it has not proposed', () => {
    const bench = coordinator();
    votes(bench, [X, X, X, X]);
    expect([bench.state.decidedUpTo, bench.state.role.name]).toEqual([1, 'leader']);
  });

  test('asks for the votes of slots that stay open, with a no-op where it knows none', () => {
    const bench = coordinator();
    votes(bench, [Y, X], 2);
    expect(overdue(bench).of('Propose')).toEqual(
      [vote(1, 1, noop), vote(2, 1, Y)].map((one) => ({ ...propose(one), to: all })),
    );
  });

  test('[K11] learns of open slots from the answers to its heartbeats, within its window', () => {
    const bench = coordinator();
    const hears = (last: number) => {
      bench.receive(0, accepted(1, 1, { count: 0, last }));
      return bench.state.multiProposer?.lastSlot;
    };
    expect([1, 3, 2, 10 ** 9].map(hears)).toEqual([1, 3, 3, limits.slotsUndecidedMax]);
  });

  test('[MP5] a leader without fast steps takes no such number', () => {
    const bench = leaderBench();
    bench.receive(0, accepted(1, 1, { count: 0, last: 5 }));
    expect(bench.write().of('Accept')).toMatchObject([{ slot: 1 }]);
  });

  test.each([
    [[], { type: 'Accept', values: [Y] }],
    [['uncoordinated'], propose(vote(1, 1, Y, 1))],
  ])(
    '[FP7] with the switches %j, a classic quorum of votes takes a slow slot to the next step',
    (switches, next) => {
      const bench = coordinator(switches);
      votes(bench, [X, Y, Y]);
      expect(overdue(bench).sent[1]).toMatchObject(next);
    },
  );

  test('[FP8] two failed fast steps count if they are less than ten slots apart', () => {
    expect([null, 10, 11, 29, 30].map((before) => collidesOften(20, before))).toEqual([
      false,
      false,
      true,
      true,
      false,
    ]);
  });

  test('[FP8] after two collisions it orders 100 slots itself, in a new ballot', () => {
    const bench = coordinator();
    votes(bench, [X, Y, ownValue]);
    const step = votes(bench, [X, Y, ownValue], 2);
    expect(step.notes).toContainEqual({ note: 'fastPathClosed', reason: 'collisions', slots: 100 });
    expect([step.of('Prepare'), step.of('Accept')]).toMatchObject([[prepare(6)], []]);
    expect(step.notes).not.toContainEqual(expect.objectContaining({ note: 'steppedDown' }));
    expect(bench.fromMajority(promise(6)).of('Accept')).toMatchObject([
      { values: [X], anyFrom: 102 },
    ]);
    bench.receive(0, accepted(6, 1, { last: 101 }));
    expect(bench.write().of('Accept')).toMatchObject([{ slot: 2, values: [ownValue] }]);
    bench.receive(2, accepted(6, 1));
    expect(bench.timeout(timers.checkQuorum).notes).toEqual([]);
  });

  test('[FP8] a slot that collides and then takes too long has failed once', () => {
    const bench = coordinator(['uncoordinated']);
    votes(bench, [X, Y, ownValue]);
    votes(bench, [X, X], 1, 1);
    const { notes, of } = overdue(bench);
    expect([notes, of('Accept').at(-1)]).toMatchObject([[], { values: [X] }]);
  });

  test('[FP8] two slots that wait for slow acceptors close the fast path too; one slot twice does not', () => {
    const once = coordinator(['uncoordinated']);
    votes(once, [X, X, X]);
    expect([overdue(once).notes, overdue(once).notes]).toEqual([[], []]);
    const bench = coordinator();
    for (const slot of [1, 2, 3]) votes(bench, [X, X, X], slot);
    const { notes, of } = overdue(bench);
    expect(notes[0]).toEqual({ note: 'fastPathClosed', reason: 'too-slow', slots: 100 });
    expect([of('Prepare').length, of('Propose')]).toEqual([1, []]);
  });

  test.each([
    [[0, 2], [{ note: 'fastPathClosed', reason: 'too-few', slots: 100 }]],
    [[0, 2, 3], []],
  ])('[FP8] it needs answers of a fast quorum: from %j', (others, notes) => {
    const bench = coordinator();
    for (const from of others) bench.receive(from, accepted(1, 1, { count: 0 }));
    expect(bench.timeout(timers.checkQuorum).notes.slice(0, 1)).toEqual(notes);
  });

  test('[FP1] its own requests go into the first fast slot above those that it has recovered', () => {
    const bench = coordinator();
    expect(bench.write().of('Propose')).toMatchObject([propose(vote(1, 1, ownValue))]);
  });
});
