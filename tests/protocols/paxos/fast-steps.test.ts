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
  following,
  leading,
  longRequests,
  OWN,
  prepare,
  promise,
  sorted,
  valueOf,
  vote,
  X,
  Y,
  type Seat,
} from './seat.ts';
import { shownPut } from '../fixtures/ids.ts';

const all = [0, 1, 2, 3, 4];
const acceptor = (switches: string[] = []) => following(fastPaxos, { n: 5, switches });
const coordinator = (switches: string[] = []) => leading(fastPaxos, { n: 5, switches });
const propose = (one: Vote) => ({ type: 'Propose', vote: one }) as const;

/** Replicas 0, 2, 3 and 4 vote for these values in the seat's ballot. Returns the effects of all votes. */
function votes(seat: Seat, values: readonly Value[], slot = 1, step = 0) {
  const ballot = seat.state.currentTerm;
  return sorted(
    values.flatMap(
      (value, i) =>
        seat.hear(i === 0 ? 0 : i + 1, { type: 'Vote', vote: vote(slot, ballot, value, step) })
          .effects,
    ),
  );
}

/** The coordinator looks at the slots that take too long. */
function overdue(seat: Seat) {
  for (let i = 0; i < 3; i++) seat.ring(timers.heartbeat);
  return seat.ring(timers.heartbeat);
}

describe('an acceptor', () => {
  test('[FP2] [K2] votes for the first value, on its disk before all hear of it', () => {
    const seat = acceptor();
    const { effects, sent } = seat.hear(0, propose(vote(1, 2, X)));
    expect([effects[0]?.type, sent]).toEqual([
      'persist',
      [{ type: 'Vote', vote: vote(1, 2, X), to: all }],
    ]);
    expect(seat.hear(3, propose(vote(1, 2, Y))).effects).toEqual([]);
  });

  test('[FP2] [K11] repeats its vote to the coordinator; a large one only three times in a period', () => {
    const seat = acceptor();
    const large = vote(1, 2, { taker: 0, requests: longRequests(1, 0) });
    expect(seat.hear(2, propose(large)).sent).toHaveLength(1);
    const answers = [1, 2, 3, 4].map(() => seat.hear(2, propose(vote(1, 2, noop))).sent);
    expect(answers).toEqual([...Array(3).fill([{ type: 'Vote', vote: large, to: [2] }]), []]);
  });

  test.each([
    ['of a lower ballot', vote(3, 0, X)],
    ['of a higher ballot', vote(3, 7, X)],
    ['of the classic step', vote(3, 2, X, 1)],
    ['below the first fast slot', vote(2, 2, X)],
    ['beyond the window', vote(limits.slotsUndecidedMax + 1, 2, X)],
  ])('[FP1] neither casts nor counts a vote %s', (_, one) => {
    const seat = acceptor();
    seat.hear(2, accept(2, 1, [], { anyFrom: 3 }));
    expect(seat.hear(2, propose(one)).effects).toEqual([]);
    seat.hear(0, { type: 'Vote', vote: one });
    expect(seat.state.tallies.size).toBe(0);
  });

  test('[FP1] casts no fast vote unless the coordinator of its promise has allowed that', () => {
    const promised = acceptor();
    const closed = acceptor();
    const multi = following(multiPaxos);
    promised.hear(2, prepare(7));
    closed.hear(2, accept(7, 1, []));
    multi.hear(2, accept(2, 1, [], { anyFrom: 1 }));
    for (const seat of [promised, closed])
      expect(seat.hear(0, propose(vote(1, 7, X))).effects).toEqual([]);
    expect(multi.write().names).toEqual(['ForwardRequests']);
  });

  test('[SP12] tells a late contact how many slots are decided', () => {
    const seat = acceptor();
    votes(seat, [X, X, X, X]);
    expect(seat.hear(3, propose(vote(1, 2, Y))).sent).toEqual([
      { type: 'Decided', votes: [], decidedUpTo: 1, to: [3] },
    ]);
    expect(seat.state.tallies.size).toBe(0);
  });

  test('[FP3] counts distinct acceptors, and forgets their votes with a new ballot', () => {
    const seat = acceptor();
    for (let i = 0; i < 2; i++) votes(seat, [X, X, X]);
    seat.hear(2, accept(7, 1, [], { anyFrom: 1 }));
    seat.hear(4, { type: 'Vote', vote: vote(1, 7, X) });
    expect(seat.state.decidedUpTo).toBe(0);
  });

  test('[FP5] reports a collision once, when no value can get four votes; and not in a decided slot', () => {
    const seat = acceptor();
    expect(votes(seat, [X, Y, Y]).effects).toEqual([]);
    expect(votes(seat, [X, Y, Y, X]).effects).toEqual([
      { type: 'note', note: { note: 'collided', slot: 1, ballot: 2, needed: 4 } },
    ]);
    expect(votes(seat, [X, Y, Y, X]).effects).toEqual([]);
    seat.hear(0, decided(vote(3, 2, X)));
    expect(votes(seat, [X, Y, OWN], 3).effects).toEqual([]);
  });

  test('[FP7] recovers only with the votes of a classic quorum', () => {
    const seat = following(fastPaxos, { n: 7, switches: ['uncoordinated'] });
    expect(votes(seat, [X, Y, OWN]).effects).toEqual([]);
    expect(votes(seat, [X, Y, OWN, Y]).sent).toMatchObject([
      { type: 'Vote', vote: vote(1, 2, X, 1) },
    ]);
  });
});

describe('[FP9] a contact', () => {
  test('offers its value in the lowest slot without a vote of this ballot or a decision, and repeats that', () => {
    const seat = acceptor();
    seat.hear(0, propose(vote(3, 2, Y)));
    seat.hear(2, accept(7, 1, [], { anyFrom: 1 }));
    seat.hear(0, propose(vote(1, 7, X)));
    seat.hear(0, decided(vote(2, 2, noop)));
    const offer = { ...propose(vote(3, 7, OWN)), to: all };
    const first = seat.write();
    expect([first.of('Propose'), first.timers]).toEqual([[offer], { retry: [300, 600] }]);
    expect(seat.write(valueOf(1, 2)).sent).toEqual([]);
    expect(seat.hear(0, decided(vote(1, 7, X))).notes).toEqual([]);
    expect(seat.ring(timers.retry).sent).toEqual([offer]);
  });

  test('goes on to the next slot if another value wins', () => {
    const seat = acceptor();
    seat.write();
    const step = votes(seat, [X, X, X, X]);
    expect(step.notes).toEqual([
      { note: 'slotLost', slot: 1, wanted: shownPut('k', 'own'), value: shownPut('k', 'x') },
    ]);
    expect([step.of('Help'), step.of('Propose')]).toMatchObject([
      [{ value: OWN }],
      [propose(vote(2, 2, OWN))],
    ]);
  });

  test('stops offering a value that has won another slot', () => {
    const seat = acceptor();
    seat.hear(0, propose(vote(1, 2, X)));
    seat.write();
    expect(seat.hear(0, decided(vote(1, 2, OWN))).timers).toMatchObject({ retry: null });
  });

  test('offers its value again in a new ballot', () => {
    const seat = acceptor();
    seat.write();
    seat.hear(2, prepare(7));
    expect(seat.ring(timers.retry).sent).toEqual([]);
    expect(seat.hear(2, accept(7, 1, [], { anyFrom: 1 })).of('Propose')).toMatchObject([
      propose(vote(1, 7, OWN)),
    ]);
  });

  test('[FP8] forwards its requests while the slots are classic', () => {
    const seat = acceptor();
    seat.hear(2, accept(7, 1, [], { anyFrom: 2 }));
    expect(seat.write().names).toEqual(['ForwardRequests']);
  });

  test('[MP5] offers nothing beyond its window', () => {
    const seat = acceptor();
    seat.hear(2, accept(2, 1, Array(limits.slotsUndecidedMax).fill(noop), { anyFrom: 1 }));
    expect(seat.write().sent).toEqual([]);
  });
});

describe('the coordinator', () => {
  test('[FP5] proposes once after a collision, in the classic step', () => {
    const seat = coordinator();
    expect(votes(seat, [Y, X, OWN, Y]).of('Accept')).toMatchObject([
      { slot: 1, values: [X], to: all },
    ]);
    expect(seat.state.accepted.get(1)).toEqual(vote(1, 1, X, 1));
  });

  test('[MP8] goes on leading when a fast step decides a value that it has not proposed', () => {
    const seat = coordinator();
    votes(seat, [X, X, X, X]);
    expect([seat.state.decidedUpTo, seat.state.role.name]).toEqual([1, 'leader']);
  });

  test('asks for the votes of slots that stay open, with a no-op where it knows none', () => {
    const seat = coordinator();
    votes(seat, [Y, X], 2);
    expect(overdue(seat).of('Propose')).toEqual(
      [vote(1, 1, noop), vote(2, 1, Y)].map((one) => ({ ...propose(one), to: all })),
    );
  });

  test('[K11] learns of open slots from the answers to its heartbeats, within its window', () => {
    const seat = coordinator();
    const hears = (last: number) => {
      seat.hear(0, accepted(1, 1, { count: 0, last }));
      return seat.state.multiProposer?.last;
    };
    expect([1, 3, 2, 10 ** 9].map(hears)).toEqual([1, 3, 3, limits.slotsUndecidedMax]);
  });

  test('[MP5] a leader without fast steps takes no such number', () => {
    const seat = leading();
    seat.hear(0, accepted(1, 1, { count: 0, last: 5 }));
    expect(seat.write().of('Accept')).toMatchObject([{ slot: 1 }]);
  });

  test.each([
    [[], { type: 'Accept', values: [Y] }],
    [['uncoordinated'], propose(vote(1, 1, Y, 1))],
  ])(
    '[FP7] with the switches %j, a classic quorum of votes takes a slow slot to the next step',
    (switches, next) => {
      const seat = coordinator(switches);
      votes(seat, [X, Y, Y]);
      expect(overdue(seat).sent[1]).toMatchObject(next);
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
    const seat = coordinator();
    votes(seat, [X, Y, OWN]);
    const step = votes(seat, [X, Y, OWN], 2);
    expect(step.notes).toContainEqual({ note: 'fastPathClosed', reason: 'collisions', slots: 100 });
    expect([step.of('Prepare'), step.of('Accept')]).toMatchObject([[prepare(6)], []]);
    expect(step.notes).not.toContainEqual(expect.objectContaining({ note: 'steppedDown' }));
    expect(seat.fromMajority(promise(6)).of('Accept')).toMatchObject([
      { values: [X], anyFrom: 102 },
    ]);
    seat.hear(0, accepted(6, 1, { last: 101 }));
    expect(seat.write().of('Accept')).toMatchObject([{ slot: 2, values: [OWN] }]);
    seat.hear(2, accepted(6, 1));
    expect(seat.ring(timers.checkQuorum).notes).toEqual([]);
  });

  test('[FP8] a slot that collides and then takes too long has failed once', () => {
    const seat = coordinator(['uncoordinated']);
    votes(seat, [X, Y, OWN]);
    votes(seat, [X, X], 1, 1);
    const { notes, of } = overdue(seat);
    expect([notes, of('Accept').at(-1)]).toMatchObject([[], { values: [X] }]);
  });

  test('[FP8] two slots that wait for slow acceptors close the fast path too; one slot twice does not', () => {
    const once = coordinator(['uncoordinated']);
    votes(once, [X, X, X]);
    expect([overdue(once).notes, overdue(once).notes]).toEqual([[], []]);
    const seat = coordinator();
    for (const slot of [1, 2, 3]) votes(seat, [X, X, X], slot);
    const { notes, of } = overdue(seat);
    expect(notes[0]).toEqual({ note: 'fastPathClosed', reason: 'too-slow', slots: 100 });
    expect([of('Prepare').length, of('Propose')]).toEqual([1, []]);
  });

  test.each([
    [[0, 2], [{ note: 'fastPathClosed', reason: 'too-few', slots: 100 }]],
    [[0, 2, 3], []],
  ])('[FP8] it needs answers of a fast quorum: from %j', (others, notes) => {
    const seat = coordinator();
    for (const from of others) seat.hear(from, accepted(1, 1, { count: 0 }));
    expect(seat.ring(timers.checkQuorum).notes.slice(0, 1)).toEqual(notes);
  });

  test('[FP1] its own requests go into the first fast slot above those that it has recovered', () => {
    const seat = coordinator();
    expect(seat.write().of('Propose')).toMatchObject([propose(vote(1, 1, OWN))]);
  });
});
