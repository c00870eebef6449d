/** After a crash, nobody waits longer than the protocol needs. */
import { describe, expect, test } from 'vitest';
import { lyingDisk } from '#protocols/shared/contract/disk-fault.ts';
import type { PaceChoice } from '#protocols/shared/contract/timing.ts';
import { seatsEnough } from '#protocols/registry.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import { harnessOf, sampled, withLog } from '../fixtures/harnesses.ts';
import { forCrashes, Room, upTo } from './room.ts';
import { size } from '../../setup/size.ts';

const withLeader = forCrashes.filter((name) => harnessOf(name).convergence !== 'none');
const paces = size<PaceChoice[]>({
  quick: ['wifi'],
  full: ['fast', 'wifi', 'lecture', { tripMs: 60 }],
});

/** When the guest writes, in ticks after the crash. */
const moments: Record<string, (room: Room) => number> = {
  'just before the crash': ({ roundTrip }) => -Math.round(0.75 * roundTrip),
  'at the crash': () => 0,
  'shortly before the election': ({ timeout }) => Math.round(0.45 * timeout),
};

type End = (room: Room, leader: number) => void;
const crashes: End = (room, leader) => room.crash(leader);

/** How the leader goes away. */
const ends: Record<string, End> = {
  crashes,
  'falls asleep': (room, machine) => room.act({ type: 'pause', machine }),
  'loses its links': (room, leader) => room.setAway(leader, 'both'),
};

/**
 * Ends the leader, and returns the round trips from the election of the next one to the answer.
 *
 * @param moment when the guest asks, in ticks after the leader's end
 */
function roundTripsLate(room: Room, end: End, moment: number, ask: () => ClientCall): number {
  const { leader, simulation } = room;
  const early = moment < 0 ? ask() : null;
  room.run(Math.max(0, -moment));
  end(room, leader);
  room.run(Math.max(0, moment));
  const asked = early ?? ask();
  room.run(20 * room.timeout, () => ![-1, leader].includes(simulation.leader()));
  const electedAt = room.now;
  return (asked.calledAt + room.waitFor(asked) - electedAt) / room.roundTrip;
}

describe.each(sampled(withLeader))('%s', (name) => {
  test.each(Object.entries(moments))(
    '[K14] a write %s is answered within three round trips after the election',
    (_when, momentIn) => {
      const cases = paces.flatMap((pace) =>
        [3, 5].flatMap((nodes) => upTo(nodes - 1).map((i) => ({ pace, nodes, place: i + 1 }))),
      );
      const results = cases.map(({ pace, nodes, place }, seed) => {
        const room = new Room(name, { nodes, pace, seed });
        const guest = room.afterLeader(place);
        room.write(guest);
        room.run(room.timeout);
        const late = roundTripsLate(room, crashes, momentIn(room), () => room.ask(guest));
        return { pace, nodes, place, seed, late };
      });
      expect(results.filter(({ late }) => late > 3)).toEqual([]);
    },
  );

  test.each(Object.entries(ends))(
    '[K14] so are a first write and a read if the leader %s, also without a seat',
    (_how, end) => {
      const nodes = 5;
      const cases = (['ask', 'read'] as const).flatMap((what) =>
        [
          { place: 2, hasSeat: true },
          { place: 0, hasSeat: false },
          { place: 4, hasSeat: false },
        ].map((guest) => ({ ...guest, what })),
      );
      const results = cases.map(({ place, hasSeat, what }, seed) => {
        const room = new Room(name, { nodes, clients: 2 * nodes, seed });
        // A client without a seat prefers the same replica as the client `nodes` before it.
        const guest = room.afterLeader(place) + (hasSeat ? 0 : nodes);
        const late = roundTripsLate(room, end, 0, () => room[what](guest));
        return { place, hasSeat, what, late };
      });
      expect(results.filter(({ late }) => late > 3)).toEqual([]);
    },
  );
});

describe.each(sampled(withLog))('%s', (name) => {
  const harness = harnessOf(name);

  test.each([1, 5])(
    '[K15, DK4] a replica whose disk lost %i acknowledged writes catches up',
    (lost) => {
      const room = new Room(name, { nodes: seatsEnough(name) });
      room.write(0);
      room.run(room.timeout);
      const forgetful = room.afterLeader(1);
      const other = room.afterLeader(2);
      room.act({ type: 'disk', machine: forgetful, disk: lyingDisk });
      for (let i = 0; i < lost; i++) room.write(0);
      room.run(10 * room.roundTrip);
      const committed = room.commitIndex(forgetful);
      room.crash(forgetful);
      room.act({ type: 'restart', machine: forgetful });
      expect(room.commitIndex(forgetful)).toBeLessThan(committed);

      room.run(2 * room.timeout);
      expect(room.commitIndex(forgetful)).toBeGreaterThanOrEqual(committed);
      room.crash(other);
      expect(room.write(forgetful)).toBeLessThan(5 * room.timeout);
    },
  );

  test.each(size({ quick: [7], full: [7, 13] }))(
    '[K17] of %i seats, f dead neighbours cost a timeout each at most',
    (nodes) => {
      const f = harness.faultsTolerated(nodes);
      const room = new Room(name, { nodes }, { checkers: 'off' });
      const guest = room.afterLeader(f);
      const dead = upTo(f).map((places) => room.afterLeader(places));
      for (const seat of dead) room.crash(seat);
      const waited = room.write(guest) / room.timeout;
      expect(waited).toBeLessThanOrEqual(f + 1);
    },
  );
});
