/** A small cluster publishes fewer batches in a group, or while it is busy. What people follow still comes at once. */
import { describe, expect, test } from 'vitest';
import { heartbeatsMissedMs, profiles } from '#protocols/shared/contract/timing.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { present } from '../../setup/present.ts';
import { formOneGroup } from '../one-group.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { press, startLying } from './helpers/actions.ts';
import {
  convictedNamesOn,
  peopleExcept,
  replicaSummaryOf,
  seatOn,
  sessionOf,
  storeOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import { watchWrite } from './helpers/slow-write.ts';
import { inLobby, inRoom, plainDevices, waitFor } from './helpers/story.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const protocols = bySuiteSize({ quick: ['raft'], full: ['raft', 'pbft'] });

/** The times of the batches of `owner` that `viewer` gets in the next ten seconds. Meanwhile no seat may turn grey. */
async function batchTimes(room: SimulatedRoom, owner: Person, viewer: Person): Promise<number[]> {
  const times: number[] = [];
  const stop = sessionOf(viewer).listen((event) => {
    if (event.type === 'steps' && event.from === sessionOf(owner).id) times.push(event.batch.at);
  });
  for (let i = 0; i < 40; i++) {
    await room.pass(250);
    expect(viewOf(viewer).seats.filter(({ stale }) => stale)).toEqual([]);
  }
  stop();
  return times;
}

const longestPauseSeconds = (times: readonly number[]): number =>
  Math.round(Math.max(...times.slice(1).map((at, i) => at - present(times[i]))) / 1_000);

/** Plays `story` with the phones of a group. */
function inGroup(
  protocol: RoomProtocolName,
  story: (room: SimulatedRoom, phones: readonly Person[]) => Promise<void>,
  { size = 3, keepWriting = false } = {},
): Promise<void> {
  return inLobby(
    async (room) => {
      const phones = await formOneGroup(room, protocol);
      await room.pass(5_000);
      await story(room, phones);
    },
    { people: plainDevices(1 + size), keepWriting },
  );
}

describe('a group', () => {
  test.each(protocols)(
    'under %s reports heartbeats every three seconds, until a phone opens its inspector',
    (protocol) =>
      inGroup(protocol, async (room, phones) => {
        const owner = present(phones[0]);
        const viewer = present(phones[1]);
        expect(longestPauseSeconds(await batchTimes(room, owner, viewer))).toBe(3);
        present(viewer.screen).setInspecting(true);
        await room.pass(3_000);
        expect(longestPauseSeconds(await batchTimes(room, owner, viewer))).toBe(1);
      }),
  );

  test.each(protocols)(
    'under %s that writes by itself sends one batch for each write',
    (protocol) =>
      inGroup(
        protocol,
        async (room, phones) => {
          const owner = present(phones[0]);
          const before = replicaSummaryOf(owner).commitIndex;
          const batches = await batchTimes(room, owner, present(phones[1]));
          expect([replicaSummaryOf(owner).commitIndex - before, batches.length]).toEqual([4, 4]);
        },
        { keepWriting: true },
      ),
  );

  // Under HotStuff, the number of votes differs from write to write.
  test.each(bySuiteSize({ quick: ['pbft'], full: ['raft', 'pbft', 'tendermint', 'multipaxos'] }))(
    'of seven under %s plays a write with as many dots as if an inspector were open',
    (protocol) =>
      inGroup(
        protocol,
        async (room, phones) => {
          const writer = present(phones[1]);
          const play = async (word: string) => {
            await room.pass(4_000);
            const { names, phases, falseDots } = await watchWrite(room, writer, word);
            return { names, falseDots, dots: phases.map(({ picture }) => picture.flights.length) };
          };
          const brief = await play('soup');
          present(writer.screen).setInspecting(true);
          const full = await play('rice');
          expect(brief.names.length).toBeGreaterThanOrEqual(3);
          expect(brief).toEqual({ ...full, falseDots: [] });
        },
        { size: 7 },
      ),
  );

  test.each(bySuiteSize({ quick: [0, 1_500], full: [0, 500, 1_000, 1_500] }))(
    'reports every second again if the leader crashes after %i ms',
    (waitMs) =>
      inGroup('raft', async (room, phones) => {
        const leader = await waitForLeader(room, phones);
        const others = peopleExcept(phones, leader);
        const viewer = present(others[0]);
        await room.pass(waitMs);
        await press(room, leader, 'Crash');
        await room.pass(heartbeatsMissedMs(profiles.wifi));
        let isReported = false;
        sessionOf(viewer).listen((event) => {
          isReported ||= event.type === 'steps' && event.from === sessionOf(viewer).id;
        });
        await waitFor(room, 1_100, () => isReported);
        await waitForLeader(room, others);
      }),
  );
});

describe('a busy cluster', () => {
  const four = { people: plainDevices(4) };
  const startLoad = (writer: Person, durationMs: number): void =>
    void present(sessionOf(writer).run).load({ inFlight: 2, durationMs, prefix: 'load' });

  test.each(protocols)('under %s reports less often, and plays the next write', (protocol) =>
    inRoom(
      async (room, [ana, ben, cleo]) => {
        await waitForLeader(room, room.people);
        const stores = new Map(room.people.map((one) => [one, 0]));
        for (const one of room.people)
          sessionOf(one).listen(({ type }) => {
            if (type === 'store') stores.set(one, present(stores.get(one)) + 1);
          });
        startLoad(ana, 12_000);
        await room.pass(2_000);
        expect((await batchTimes(room, ben, cleo)).length).toBeLessThanOrEqual(26);
        expect(Math.min(...stores.values())).toBeGreaterThanOrEqual(20);
        await room.pass(1_200);
        expect(storeOn(cleo)).toEqual(storeOn(ana));
        expect(seatOn(cleo, ana)?.summary?.commitIndex).toBe(replicaSummaryOf(ana).commitIndex);
        const { names, falseDots } = await watchWrite(room, ben, 'soup');
        expect(names.length).toBeGreaterThanOrEqual(4);
        expect(falseDots).toEqual([]);
      },
      { ...four, protocol },
    ),
  );

  test('shows a change of leader at once', () =>
    inRoom(async (room) => {
      const leader = await waitForLeader(room, room.people);
      const [heir, viewer] = peopleExcept(room.people, leader);
      startLoad(leader, 10_000);
      await room.pass(2_000);
      const roles: string[] = [];
      const to = sessionOf(present(heir)).id;
      sessionOf(present(viewer)).listen((event) => {
        if (event.type === 'steps' && event.from === to) roles.push(event.batch.summary.role);
      });
      await waitFor(room, 2_000, () => roles.length > 0);
      sessionOf(leader).controls.perform({
        type: 'operate',
        operation: { type: 'transferLeadership', to },
      });
      await waitFor(room, 500, () => roles.includes('leader'));
    }, four));

  test('convicts a liar on every screen', () =>
    inRoom(
      async (room) => {
        const liar = await waitForLeader(room, room.people);
        const others = peopleExcept(room.people, liar);
        startLoad(present(others[0]), 10_000);
        await room.pass(2_000);
        await startLying(room, liar, { what: 'PB1', to: others.slice(0, 1) });
        await waitFor(room, 5_000, () =>
          others.every((one) => convictedNamesOn(one).includes(liar.name) && viewOf(one).lie),
        );
      },
      { ...four, protocol: 'pbft' },
    ));
});
