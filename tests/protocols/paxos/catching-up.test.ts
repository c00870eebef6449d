/** How a Paxos replica fetches decisions and snapshots, and how it answers such questions. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { transfersTimer } from '#protocols/shared/log/transfers.ts';
import { noop, type Value } from '#protocols/paxos/messages.ts';
import { fastPaxos, paxos } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { r } from '../fixtures/ids.ts';
import {
  accept,
  decided,
  following,
  leading,
  longRequests,
  OWN,
  prepare,
  Seat,
  vote,
  X,
  Y,
} from './seat.ts';

const fetch = (slot: number, of = 0, offset = 0) => ({ type: 'Fetch', slot, of, offset }) as const;
const knows = (decidedUpTo: number) => ({ type: 'Decided', votes: [], decidedUpTo }) as const;
const large = { taker: 2, requests: longRequests(10, 2) };

/** It has executed these values, and has taken a snapshot after each `every` commands. */
function knowing(values: readonly Value[], every = 0): Seat {
  const seat = new Seat(paxos, { snapshots: { every, kept: 0 } });
  for (const [i, value] of values.entries()) seat.hear(2, decided(vote(i + 1, 2, value)));
  return seat;
}

/** The snapshot of slot 2, with three commands, in two pieces. */
function pieces() {
  const giver = knowing([X, { taker: 2, requests: [...Y.requests, ...OWN.requests] }], 3);
  const [whole = expect.fail()] = giver.hear(0, fetch(1)).of('Snapshot');
  const first = { ...whole, data: whole.data.slice(0, 10), done: false };
  return { giver, whole, first, second: { ...whole, offset: 10, data: whole.data.slice(10) } };
}

describe('a replica that lacks decisions', () => {
  test('has one question on its way, until it makes progress or the answer is overdue', () => {
    const seat = new Seat(paxos);
    expect(seat.hear(0, knows(0)).effects).toEqual([]);
    const { sent, timers: set } = seat.hear(0, knows(3));
    expect([sent, set]).toEqual([
      [{ ...fetch(1), to: [0] }],
      { fetch: Array(2).fill(2 * profiles.fast.heartbeatTicks) },
    ]);
    expect(seat.hear(2, knows(3)).effects).toEqual([]);
    seat.ring(timers.fetch);
    expect(seat.hear(2, knows(3)).sent).toEqual([{ ...fetch(1), to: [2] }]);
    expect(seat.hear(2, { ...knows(3), votes: [vote(1, 2, X)] }).sent).toEqual([
      { ...fetch(2), to: [2] },
    ]);
  });

  test('collects the pieces of a snapshot in order, from any replica, and stores it', () => {
    const { giver, first, second } = pieces();
    const seat = new Seat(paxos);
    expect(seat.hear(0, second).effects).toEqual([]);
    expect(seat.hear(0, first).sent).toEqual([{ ...fetch(1, 2, 10), to: [0] }]);
    for (const wrong of [first, { ...second, of: 3 }])
      expect(seat.hear(0, wrong).effects).toEqual([]);
    seat.hear(0, knows(0));
    const { notes, sent } = seat.hear(2, second);
    expect([notes, sent]).toEqual([
      [{ note: 'snapshotRestored', lastIncludedIndex: 2, from: r(2) }],
      [{ ...fetch(3), to: [2] }],
    ]);
    expect(seat.restarted().state).toMatchObject({ decidedUpTo: 2, lastApplied: 3 });
    expect(seat.service.digest()).toBe(giver.service.digest());
  });

  test('begins anew with the first piece of another snapshot, and drops pieces that decisions have overtaken', () => {
    const { first } = pieces();
    const seat = new Seat(paxos);
    seat.hear(0, { ...first, of: 5 });
    expect(seat.hear(0, first).sent).toMatchObject([fetch(1, 2, 10)]);
    seat.hear(0, decided(vote(1, 2, X), vote(2, 2, Y)));
    expect([seat.hear(0, first).effects, seat.state.incoming]).toEqual([[], null]);
  });

  test.each([
    ['that no replica can have written', { data: '{}' }],
    ['that has no more commands than it has executed', { index: 1 }],
  ])('loads no snapshot %s', (_, change) => {
    const seat = knowing([X]);
    expect([
      seat.hear(0, { ...pieces().whole, ...change }).effects,
      seat.state.decidedUpTo,
    ]).toEqual([[], 1]);
  });

  test('forgets what it had of the slots of a snapshot, and executes the decisions after it', () => {
    const seat = new Seat(paxos);
    seat.write();
    for (const slot of [2, 4]) seat.hear(2, accept(2, slot, [Y]));
    seat.hear(0, decided(vote(2, 2, Y), vote(3, 2, noop)));
    expect(seat.hear(0, pieces().whole).of('Prepare')).toMatchObject([prepare(4, 4)]);
    const { accepted, promises, decided: known } = seat.state;
    expect([accepted.keys(), [...promises.keys()], known.keys()]).toEqual([[4], [4], [3]]);
  });

  test('polls the others although a question is on its way, but not while a snapshot arrives', () => {
    const seat = new Seat(paxos);
    seat.hear(2, knows(3));
    expect(seat.ring(timers.poll).names).toEqual(['Fetch']);
    seat.hear(2, pieces().first);
    expect(seat.ring(timers.poll).names).toEqual([]);
    seat.ring(timers.fetch);
    expect(seat.ring(timers.poll).names).toEqual(['Fetch']);
  });

  test('[K7] takes no snapshot whose numbers leave no room to count on', () => {
    const { to, ...whole } = pieces().whole;
    const fits = (index: number) => v.is(paxos.message, { ...whole, index });
    expect([to, fits(limits.integerMax / 2), fits(limits.integerMax)]).toEqual([[0], true, false]);
  });

  test('[FP9] offers its value again above a snapshot', () => {
    const seat = following(fastPaxos);
    seat.write();
    expect(seat.hear(0, pieces().whole).of('Propose')).toMatchObject([{ vote: { slot: 3 } }]);
    expect([...seat.state.tallies.keys()]).toEqual([3]);
  });

  test('[MP8] steps down if it leads', () => {
    expect(leading().hear(0, pieces().whole).notes).toContainEqual({
      note: 'steppedDown',
      ballot: 1,
      reason: 'outbid',
    });
  });
});

describe('a replica that is asked', () => {
  const slotsIn = (seat: Seat, from: number) =>
    seat
      .hear(0, fetch(from))
      .of('Decided')
      .flatMap(({ votes }) => votes.map(({ slot }) => slot));

  test('sends the executed slots from there on, and nothing above a gap', () => {
    const seat = knowing([X, Y, noop]);
    seat.hear(2, decided(vote(5, 2, X)));
    expect([2, 3, 4, 5, 0].map((from) => slotsIn(seat, from))).toEqual([[2, 3], [3], [], [], []]);
  });

  test('sends no snapshot to a replica that lacks nothing', () => {
    expect(knowing([X], 1).hear(0, fetch(2)).effects).toEqual([]);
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
      const seat = knowing([large, large], every);
      const answers = () =>
        Array.from({ length: 30 }, () => seat.hear(0, fetch(1)).sent).flat().length;
      expect(answers()).toBeLessThan(15);
      seat.ring(transfersTimer);
      expect(answers()).toBeGreaterThan(0);
      seat.on({ type: 'wake', elapsedTicks: 1 });
      expect(answers()).toBeGreaterThan(0);
    },
  );

  test('goes on with a snapshot where the asker is, and keeps the slots after it meanwhile', () => {
    const seat = knowing([X], 1);
    expect(seat.hear(0, fetch(1, 1, 10)).sent).toMatchObject([
      { type: 'Snapshot', of: 1, index: 1, offset: 10, to: [0] },
    ]);
    for (const slot of [2, 3]) seat.hear(2, decided(vote(slot, 2, noop)));
    expect(seat.hear(0, fetch(1)).sent).toMatchObject([{ type: 'Snapshot', of: 1, offset: 0 }]);
    expect(slotsIn(seat, 2)).toEqual([2, 3]);
    seat.hear(2, decided(vote(4, 2, noop)));
    expect(slotsIn(seat, 2)).toEqual([2, 3, 4]);
    expect(seat.hear(0, fetch(1)).sent).toMatchObject([{ type: 'Snapshot', of: 4 }]);
  });
});
