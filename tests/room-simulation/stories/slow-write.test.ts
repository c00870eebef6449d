/** A person writes in a calm room, and the stage plays the write's real messages phase by phase. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

import { TabEnvironment } from '#runtime/tab/replica/tab-environment.ts';
import { redrawDelayMsMax } from '#ui/base/kit/redraw-scheduler.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { stripLogsOf } from '#ui/cluster/stage/log/log-strip.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import {
  executionMs,
  phasesMsMax,
  presentPictureOf,
  preparationMsMax,
} from '#ui/screens/room/slow-write.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import { type RoomSetup, sendPut, type SimulatedRoom } from '../simulated-room.ts';
import { watch } from '../traffic.ts';
import { cutOff, press, sendCommand, startLying, storeValue } from './helpers/actions.ts';
import { peopleInGroup, splitIntoGroups } from './helpers/groups.ts';
import { peopleExcept, sessionOf, viewOf, waitForLeader } from './helpers/screen.ts';
import { type WatchedWrite, watchWrite } from './helpers/slow-write.ts';
import { inLobby, inOrderedRoom, inRoom, plainDevices, waitFor } from './helpers/story.ts';

const playMsMax = phasesMsMax + executionMs;
/** Time for the first election, and for its news to reach every screen. */
const settleMs = 5_000;

/** The phases after the request, which only some writers forward. */
const phaseNames = {
  raft: ['append entries', 'answer', 'commit', 'execute'],
  pbft: ['pre-prepare', 'prepare', 'commit', 'execute'],
  hotstuff: ['block', 'vote', 'block', 'vote', 'block', 'vote', 'block', 'execute'],
} as const;
type MainProtocol = keyof typeof phaseNames;
const mainProtocols = Object.keys(phaseNames) as MainProtocol[];

const withoutRequest = ({ names }: WatchedWrite) => names.filter((one) => !/request/.test(one));
const dotCountsOf = ({ phases }: WatchedWrite) =>
  phases.map(({ picture }) => picture.flights.length);
const facesIn = ({ seats }: StagePicture) => seats.map(({ summary }) => summary?.lastWrite?.value);
const leads = (person: Person) => viewOf(person).seats.some((seat) => seat.mine && isLeading(seat));
const phaseOn = (viewer: Person) => viewOf(viewer).slowWrite?.progress?.current;
const sendLunch = (writer: Person, value: string) => sendPut(writer, { key: 'lunch', value });

function soupCardIn(picture: StagePicture) {
  const [log] = stripLogsOf(picture, protocolUiOf(picture.header.protocol), () => 3);
  const card = log?.cards.findLast(({ versions }) => versions[0]?.text.includes('soup'));
  return `${card?.versions[0]?.text.replaceAll(/[\u2068\u2069]/g, '')} ${card?.state}`;
}

/** Plays `story` in a calm room whose replicas all say "pizza". */
function afterPizza(
  setup: Partial<RoomSetup>,
  story: (room: SimulatedRoom, people: readonly [Person, Person, Person]) => Promise<void>,
): Promise<void> {
  return inRoom(
    async (room, [ana, ben, cleo]) => {
      await room.pass(settleMs);
      await storeValue(room, ana, 'lunch', 'pizza');
      await room.pass(preparationMsMax + playMsMax);
      await story(room, [ana, ben, cleo]);
    },
    { people: plainDevices(4), ...setup },
  );
}

describe.each(bySuiteSize({ quick: ['hotstuff'], full: mainProtocols }))('under %s', (protocol) => {
  test.each(bySuiteSize({ quick: [4], full: [4, 7] }))(
    'at %i seats, 19 of 20 calm writes play phase by phase, and no drawn message is invented',
    (seats) =>
      afterPizza({ protocol, people: plainDevices(seats) }, async (room) => {
        const others = seats - 1;
        const dotCounts = {
          raft: [others, others, others, 0],
          pbft: [others, others * others, seats * others, 0],
          // A replica that gets a block late does not vote for it.
          hotstuff: phaseNames.hotstuff.map((name) =>
            name === 'vote' ? expect.any(Number) : name === 'block' ? others : 0,
          ),
        }[protocol];
        const roles = new Set<boolean>();
        let played = 0;
        for (let i = 0; i < 20; i++) {
          const writer = present(i % 5 === 0 ? room.people.find(leads) : room.people[i % seats]);
          const before = facesIn(viewOf(writer));
          roles.add(leads(writer));
          const write = await watchWrite(room, writer, `word${i}`);
          expect(write.falseDots).toEqual([]);
          // The next press comes at another moment between two heartbeats.
          await room.pass(37 * i);
          if (withoutRequest(write).join() !== phaseNames[protocol].join()) continue;
          played++;
          expect(dotCountsOf(write).slice(-dotCounts.length)).toEqual(dotCounts);
          expect(write.playedMs).toBeGreaterThan(3_000);
          expect(write.playedMs).toBeLessThan(playMsMax + 200);
          expect(write.phases.map(({ picture }) => facesIn(picture))).toEqual([
            ...write.phases.slice(1).map(() => before),
            before.map(() => `word${i}`),
          ]);
        }
        expect(played).toBeGreaterThanOrEqual(19);
        expect(roles).toEqual(new Set([true, false]));
      }),
  );

  test('the log strip says that the write waits until the faces change', () =>
    afterPizza({ protocol }, async (room, [, ben]) => {
      const { phases } = await watchWrite(room, ben, 'soup');
      expect(phases.slice(-2).map(({ picture }) => soupCardIn(picture))).toEqual([
        'soup waits',
        'soup committed',
      ]);
      expect(phases[0]?.caption.remark).toMatch(/^Your write, in slow motion. It took .+ ms.$/);
    }));

  test('a write that is in flight at the press adds no phase', () =>
    afterPizza({ protocol }, async (room, [ana, ben]) => {
      const played = [];
      for (const headStartMs of [5, 20, 40, 60]) {
        sendLunch(ana, 'rice');
        await room.pass(headStartMs);
        const write = await watchWrite(room, ben, 'soup');
        // Like one calm write in twenty, it may not play at all.
        if (write.names.length > 0) played.push(withoutRequest(write));
      }
      expect(played.length).toBeGreaterThanOrEqual(3);
      expect(played).toEqual(played.map(() => phaseNames[protocol]));
    }));

  test('a false trace adds no phase, and no dot of another replica', () =>
    afterPizza({ protocol }, async (room, [ana]) => {
      const { seats } = viewOf(ana);
      const liar = present(seats.findLast((seat) => !seat.mine && !isLeading(seat))).id;
      const stop = forgeTrace(
        liar,
        seats.map(({ id }) => id),
      );
      const write = await watchWrite(room, ana, 'soup').finally(stop);
      expect(withoutRequest(write)).toEqual(phaseNames[protocol]);
      expect(write.falseDots.filter((dot) => !dot.startsWith(`invented: ${liar}`))).toEqual([]);
      expect(write.playedMs).toBeLessThan(playMsMax + 200);
    }));
});

/** From now on, the trace of `liar` hides its executions, and says that it sends each message that it gets to everybody. */
function forgeTrace(liar: ReplicaId, to: readonly ReplicaId[]) {
  const prototype: TabEnvironment<unknown, unknown> = TabEnvironment.prototype;
  return watch(prototype, 'trace', (_, step) => {
    const { replica, cause, effects } = step;
    if (replica !== liar || cause.type !== 'receive' || cause.from === liar) return;
    const echo = { type: 'send', to, message: cause.message };
    Object.assign(step, { effects: [...effects.filter(({ type }) => type !== 'apply'), echo] });
  });
}

test('under HotStuff the crown goes to the sender of each block', () =>
  afterPizza({ protocol: 'hotstuff' }, async (room, [ana]) => {
    const { names, phases } = await watchWrite(room, ana, 'soup');
    const blocks = phases.filter((_, i) => names[i] === 'block').map(({ picture }) => picture);
    const leaders = blocks.map(({ seats }) => seats.find(isLeading)?.id);
    expect(leaders).toEqual(blocks.map(({ flights }) => flights[0]?.from));
    expect(new Set(leaders).size).toBe(4);
  }));

test.each(
  bySuiteSize({
    quick: ['vr', 'tendermint'],
    full: ['multipaxos', 'vr', 'zab', 'tendermint', 'jolteon', 'basichotstuff'],
  }),
)('a write under %s plays too, without code of its own', (protocol) =>
  afterPizza({ protocol }, async (room, [, ben]) => {
    const { names, falseDots } = await watchWrite(room, ben, 'soup');
    expect(names.length).toBeGreaterThan(3);
    expect(falseDots).toEqual([]);
  }),
);

test('a write plays on the phone of a group', () =>
  inLobby(
    async (room) => {
      await splitIntoGroups(room, 'raft', [3, 3]);
      const write = await watchWrite(room, present(peopleInGroup(room, 1)[0]), 'soup');
      expect(withoutRequest(write)).toEqual(phaseNames.raft);
      expect(write.falseDots).toEqual([]);
    },
    { people: plainDevices(7) },
  ));

describe('a fault ends the slow motion at once', () => {
  type Fault = (room: SimulatedRoom, writer: Person, other: Person) => unknown;
  const idsOf = (people: readonly Person[]) => people.map((one) => sessionOf(one).id);
  const faults: Readonly<Record<string, Fault>> = {
    'a crash': (room, _, other) => press(room, other, 'Crash'),
    'a cut': (_, writer, other) => cutOff(writer, [other]),
    'a lie': (room, _, other) => startLying(room, other, { what: 'G2' }),
    'a freeze': (room) => void room.facilitatorActions.freeze(true),
    'a partition': ({ facilitatorActions, people }) =>
      void facilitatorActions.partition([idsOf(people.slice(0, 2)), idsOf(people.slice(2))]),
  };
  test.each(Object.keys(faults))('%s', (name) =>
    inOrderedRoom({ protocol: 'pbft' }, async (room, [, ben, cleo]) => {
      await room.pass(settleMs);
      sendLunch(ben, 'soup');
      await waitFor(room, preparationMsMax, () => phaseOn(ben) === 0);
      await present(faults[name])(room, ben, cleo);
      await room.pass(redrawDelayMsMax);
      expect(viewOf(ben).slowWrite).toBeNull();
    }),
  );

  test('an election', () =>
    afterPizza({}, async (room) => {
      const leader = await waitForLeader(room, room.people);
      const writer = present(peopleExcept(room.people, leader)[0]);
      sendLunch(writer, 'soup');
      await waitFor(room, preparationMsMax, () => phaseOn(writer) === 0);
      const operation = { type: 'transferLeadership', to: sessionOf(writer).id } as const;
      sessionOf(leader).controls.perform({ type: 'operate', operation });
      await room.pass(redrawDelayMsMax);
      expect(viewOf(writer).slowWrite).toBeNull();
    }));
});

test('a second press shows the first write at once, and plays the second', () =>
  afterPizza({ protocol: 'pbft' }, async (room, [, ben]) => {
    sendLunch(ben, 'soup');
    await waitFor(room, playMsMax, () => phaseOn(ben) === 1);
    const write = await watchWrite(room, ben, 'rice');
    expect(withoutRequest(write)).toEqual(phaseNames.pbft);
    expect(write.falseDots).toEqual([]);
    expect(facesIn(present(write.phases[0]).picture)).toEqual(['soup', 'soup', 'soup', 'soup']);
  }));

test('other screens, and the pictures for Look back, show the write when it happened', () =>
  afterPizza({}, async (room, [ana, ben]) => {
    sendLunch(ben, 'soup');
    await waitFor(room, playMsMax, () => phaseOn(ben) === 1);
    const { picture } = present(ben.screen?.timeTravel.run.moments.at(-1));
    const pictures = [presentPictureOf(viewOf(ben)), presentPictureOf(viewOf(ana)), picture];
    expect(pictures.map((one) => facesIn(one)[0])).toEqual(['pizza', 'soup', 'soup']);
  }));

test.each([
  ['a read', {}, 'get lunch'],
  ['a write among eight replicas', { bots: 5 }, 'put lunch = soup'],
  ['a write whose messages are really delayed', { pace: 'lecture' }, 'put lunch = soup'],
] as const)('%s is not slowed', (_, setup, command) =>
  inRoom(async (room, [ana]) => {
    await waitFor(room, 30_000, () => viewOf(ana).seats.some(isLeading));
    await room.pass(settleMs);
    sendCommand(ana, command);
    await room.pass(preparationMsMax / 2);
    expect(viewOf(ana).slowWrite).toBeNull();
  }, setup),
);
