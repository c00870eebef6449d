/** A room on slow devices or slow links gets slower, says why, and does not stop. */
import { expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { roomAbandonedAfterMs } from '#runtime/room/config/facilitator-presence.ts';
import { describeFacilitatorAbsence } from '#ui/cluster/status/status-text.ts';
import { outageOf } from '#ui/panels/controls/fault-forecast.ts';
import { median } from '../../bench/core/measure.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { headlineOn } from '../fuzzer/headline-check.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { crashLeader, watchLeader, writeTimes } from '../venue/situations.ts';
import { performAction, press, storeValue, writeKey } from './helpers/actions.ts';
import { peopleInGroup, splitIntoGroups } from './helpers/groups.ts';
import {
  epochOn,
  peopleExcept,
  replicaSummaryOf,
  sessionOf,
  storeOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import { movableDevices, roundTrips, stalls } from './helpers/slowness.ts';
import { expectText, expectWithin, inRoom, plainDevices, waitFor } from './helpers/story.ts';

const troubles = { stalls: stalls(4_000), 'round trips': roundTrips(3_000) };
const fourSeats = (more = {}) => ({ pace: 'automatic', people: movableDevices(4), ...more });
const factorsOf = (people) => people.map((person) => sessionOf(person).stretcher.factor);

/** The median of six writes in `trouble`. `afterwards` gets the function that ends the trouble. */
async function medianWriteMs(setup, trouble, afterwards = async () => {}) {
  const times = [];
  await inRoom(async (room, [ana]) => {
    await writeKey(room, ana, 'before');
    const end = trouble(room, room.people);
    await room.pass(15_000);
    const isDeposed = watchLeader(room, setup.protocol);
    for (let i = 0; i < 6; i++) times.push(...(await writeTimes(room, room.people[i % 4], 1)));
    expect({ isDeposed: isDeposed(), isAnswered: times.every(Number.isFinite) }).toEqual({
      isDeposed: false,
      isAnswered: true,
    });
    await afterwards(room, end);
  }, fourSeats(setup));
  return median(times);
}

const rowsOf = (protocols, names = Object.keys(troubles)) =>
  protocols.flatMap((protocol) => names.map((name) => [protocol, name]));

test.each(bySuiteSize({ quick: [['raft', 'stalls']], full: rowsOf(['raft', 'pbft', 'hotstuff']) }))(
  '%s writes through %s as with long timeouts, and is quick again afterwards',
  async (protocol, name) => {
    const automaticMs = await medianWriteMs({ protocol }, troubles[name], async (room, end) => {
      end();
      await expectWithin(room, 35_000, () => factorsOf(room.people), [1, 1, 1, 1]);
      await expectWithin(room, 5_000, () => viewOf(room.founder).header.slowness, '');
      // This allows for two split votes.
      expect(await crashLeader(room)).toBeLessThan(3.5 * profiles.wifi.electionTicksMax);
    });
    const fixedMs = await medianWriteMs({ protocol, pace: { tripMs: 3_000 } }, troubles[name]);
    // Stalls decide each single write by chance, so six writes allow only a rough comparison.
    expect(automaticMs).toBeLessThan((name === 'stalls' ? 2 : 1.3) * fixedMs);
  },
);

test.each(bySuiteSize({ quick: [900], full: [0, 300, 600, 900, 1_200] }))(
  'a Raft leader outlasts a sudden jump of the round trip, %i ms after a write',
  (pauseMs) =>
    inRoom(async (room, [ana]) => {
      await writeKey(room, ana, 'before');
      const leader = await waitForLeader(room, room.people);
      await room.pass(pauseMs);
      roundTrips(5_000)(room, room.people);
      await room.pass(8_000);
      expect(replicaSummaryOf(leader)).toMatchObject({ role: 'leader', term: 1 });
    }, fourSeats()),
);

if (isFullSize) {
  test.each(['multipaxos', 'vr', 'zab', 'tendermint'])(
    '%s keeps its leader through long round trips',
    async (protocol) => {
      expect(await medianWriteMs({ protocol }, troubles['round trips'])).toBeLessThan(20_000);
    },
  );

  test('a class whose own traces congest its Wi-Fi sends fewer, and gets its answers', () =>
    SimulatedRoom.play(
      1,
      async (room) => {
        await room.start({
          protocol: 'raft',
          pace: 'automatic',
          switches: [],
          bots: 0,
          people: plainDevices(13),
        });
        await writeKey(room, room.founder, 'before');
        const { air } = room.world.accessPointAt(0);
        const carry = air.carry.bind(air);
        // 30 kB/s are left, about half of what the class sends at rest.
        air.carry = (bytes, done) => carry(50 * bytes, done);
        await room.pass(90_000);
        expect(median(await writeTimes(room, room.people[5], 5))).toBeLessThan(10_000);
      },
      venues.classroom,
    ));

  test('a slow group keeps its store, also when it is healed', () =>
    inRoom(
      async (room) => {
        await splitIntoGroups(room, 'raft', [3, 3]);
        const people = peopleInGroup(room, 1);
        const [first] = people;
        await storeValue(room, first, 'kept', 'yes');
        roundTrips(9_000)(room, people);
        await room.pass(25_000);
        void room.facilitatorActions.healGroups();
        await room.pass(40_000);
        await writeKey(room, first, 'after', 40_000);
        expect([epochOn(first), storeOn(first).kept]).toEqual([1, 'yes']);
      },
      { people: movableDevices(7) },
    ));
}

test('screens say what is slow, and forecasts follow the timeouts', () =>
  inRoom(async (room, [ana, ben]) => {
    const reasonOn = (person) => () => headlineOn(person)?.reason ?? '';
    await waitForLeader(room, room.people);
    let end = stalls(2_000)(room, [ben]);
    await expectText(
      room,
      reasonOn(ben),
      /This device stalls for up to .* s, so its timeouts are \d times as long\.$/,
    );
    expect(reasonOn(ana)()).not.toContain('timeouts');
    end();

    end = roundTrips(2_000)(room, room.people);
    const network =
      /The network needs up to 2\.\d s for a round trip, so the timeouts are 6 times as long\.$/;
    await expectText(room, reasonOn(ana), network, 40_000);
    const leader = await waitForLeader(room, room.people);
    const context = { self: sessionOf(leader).id, summary: replicaSummaryOf(leader) };
    const { seats, header } = viewOf(leader);
    expect(outageOf(seats, context, header).waitMs).toBe(6 * profiles.wifi.electionTicksMax);
    end();

    stalls(2_000)(room, peopleExcept(room.people, ana));
    await expectText(
      room,
      reasonOn(ana),
      /Slow devices delay messages by up to .* s, so the timeouts/,
      30_000,
    );
  }, fourSeats()));

test('neither f slow seats nor faults on purpose stretch the timeouts of the others', () =>
  inRoom(
    async (room) => {
      const late = room.people.slice(0, 2);
      const others = room.people.slice(2);
      const seen = new Set();
      room.onPoll = () => factorsOf(others).forEach((factor) => seen.add(factor));
      roundTrips(10_000)(room, late);
      await room.pass(12_000);
      expect(Math.min(...factorsOf(late))).toBeGreaterThan(1);
      for (const person of others) {
        for (const other of peopleExcept(others, person)) {
          const fault = { peer: sessionOf(other).id, delayMs: 2_000 };
          performAction(person, { type: 'setLink', fault });
        }
      }
      await press(room, others[0], 'Pause');
      await room.pass(12_000);
      expect([...seen]).toEqual([1]);
    },
    { pace: 'automatic', people: movableDevices(5) },
  ));

test('a chosen pace stays fixed, but the cluster can still end with its store', () =>
  inRoom(
    async (room, [ana]) => {
      await storeValue(room, ana, 'lunch', 'soup');
      roundTrips(5_000)(room, room.people);
      await room.pass(15_000);
      expect(factorsOf(room.people)).toEqual([1, 1, 1, 1]);
      void room.facilitatorActions.changeCluster({ state: 'carried' });
      await expectWithin(room, 120_000, () => [epochOn(ana), storeOn(ana).lunch], [2, 'soup']);
    },
    fourSeats({ pace: 'wifi' }),
  ));

test('a latecomer is still connecting while the server lists the facilitator', () =>
  inRoom(async (room, [ana, ben]) => {
    const noteOn = ({ view }) => {
      const absence = view?.header.facilitation.absence;
      return absence ? describeFacilitatorAbsence(absence, view.header) : '';
    };
    present(ana.tab.page).thread.freeze();
    const late = room.invite();
    await expectText(room, () => noteOn(ben), /^Ana, who runs this room, has not answered for/);
    await room.pass(roomAbandonedAfterMs + 5_000);
    expect(noteOn(late)).toBe('Still connecting to Ana, who runs this room.');
    expect(viewOf(late).header.facilitation.mayMove).toBe(false);
    ana.tab.close();
    await waitFor(room, 60_000, () => viewOf(late).header.facilitation.mayMove);
    expect(noteOn(late)).toMatch(/^Ana, who runs this room, has been gone for/);
  }));
