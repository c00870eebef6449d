/** A tab downloads the code that its room needs first, and the rest in the background. */
import { expect, test } from 'vitest';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { codeMissingText } from '#runtime/tab/replica/replica-machine.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { press, requestEpoch, startNextEpoch, writeKey } from './helpers/actions.ts';
import { splitIntoGroups } from './helpers/groups.ts';
import { becomeWall, pressNext, startLesson } from './helpers/lessons.ts';
import { guestOf, sessionOf, viewOf } from './helpers/screen.ts';
import { expectOnScreens, plainDevices, screenWaitMsMax, waitFor } from './helpers/story.ts';

/** A phone needs several seconds for it. */
const page = Array.from({ length: 20 }, (_, i) => `page ${i}`);
const parts = {
  page,
  workers: ['workers'],
  raft: ['raft'],
  pbft: ['pbft', 'libsodium'],
  bls: ['bls'],
};
const files = Object.values(parts).flat();
const code = { parts, bytes: Object.fromEntries(files.map((path) => [path, 30_000])) };
const agenda: Agenda = {
  version: 1,
  title: 'Quiz',
  items: [{ type: 'question', text: 'Of five?', answers: ['Two', 'Three'], right: 1, why: '' }],
};

const hasCode = ({ browser }: Person): boolean => browser.code.has('page', 'workers');
const conditionOn = (person: Person) => sessionOf(person).machine?.condition;
const hasBegun = ({ device }: Person): boolean => (device.downlink?.bytes ?? 0) > 30_000;

function inHall(story: (room: SimulatedRoom) => Promise<void>): Promise<void> {
  const open = async (room: SimulatedRoom): Promise<void> => {
    await room.open({ people: [{}], bots: 0 });
    void room.facilitatorActions.setHall(true);
    await becomeWall(room);
    await story(room);
  };
  return SimulatedRoom.play(1, open, { ...venues.classroom, code });
}

/** Only the invitation on the wall says that the room has a hall. */
function scan(room: SimulatedRoom, route: 'r' | 'watch' = 'r'): Person {
  const person = room.invite();
  const { hash } = new URL(viewOf(room.founder).header.inviteUrl);
  person.tab.address = hash.replace('/r/', `/${route}/`);
  return person;
}

const ask = (room: SimulatedRoom) => startLesson(room, room.founder, { agenda, index: 0 });

async function voteAndGoOn(room: SimulatedRoom, voters: readonly Person[]): Promise<void> {
  for (const guest of voters.map(guestOf)) {
    const { turn } = await waitFor(room, screenWaitMsMax, () => guest.state.view.lesson?.question);
    guest.vote({ turn, answer: 1 });
    await waitFor(room, 3_000, () => guest.state.own.vote);
  }
  await pressNext(room, room.founder, 'Go on');
}

test('a question interrupts the download, the code does not run, and a screen fetches none', () =>
  inHall(async (room) => {
    const ben = scan(room);
    const screen = scan(room, 'watch');
    await waitFor(room, screenWaitMsMax, () => hasBegun(ben));
    await ask(room);
    await room.pass(15_000);
    expect(hasCode(ben)).toBe(false);
    await voteAndGoOn(room, [ben]);
    await waitFor(room, screenWaitMsMax, () => hasCode(ben));
    expect([ben.tab.app?.memberCode, hasBegun(screen)]).toEqual([null, false]);
  }));

test('a phone in a group commits with the code of its protocol alone', () =>
  inHall(async (room) => {
    const phones = [scan(room), scan(room)];
    await waitFor(room, screenWaitMsMax, () => phones.every(({ place }) => place?.at === 'hall'));
    await splitIntoGroups(room, 'raft', [1, 1]);
    for (const { browser } of phones)
      expect([...browser.code.cached]).toEqual(expect.not.arrayContaining(['pbft']));
    await waitFor(room, 30_000, () => phones.every(({ browser }) => browser.code.has('all')));
  }));

/** Plays `story` in a room of four phones that has just begun to run Raft. */
function underRaft(story: (room: SimulatedRoom) => Promise<void>): Promise<void> {
  const open = async (room: SimulatedRoom): Promise<void> => {
    await room.open({ people: plainDevices(4), bots: 0 });
    for (const { browser } of room.people) browser.code.refusesPrefetch = true;
    await room.startEpoch({ protocol: 'raft', pace: 'wifi', switches: [] });
    await story(room);
  };
  return SimulatedRoom.play(1, open, {
    ...venues.classroom,
    code: { ...code, parts: { ...parts, page: [] } },
  });
}

test('the rest waits while an epoch starts', () =>
  SimulatedRoom.play(
    1,
    async (room) => {
      await room.start({
        protocol: 'raft',
        pace: 'wifi',
        switches: [],
        people: plainDevices(2),
        bots: 0,
      });
      const hasRest = ({ browser }: Person): boolean => browser.code.has('pbft');
      await room.pass(7_000);
      expect(room.people.map(hasRest)).toEqual([false, false]);
      await waitFor(room, 30_000, () => room.people.every(hasRest));
    },
    { ...venues.classroom, code: { ...code, parts: { ...parts, page: [], all: parts.pbft } } },
  ));

test('an idle room fetches the rest, so that it can change its protocol without the server', () =>
  underRaft(async (room) => {
    const caches = room.people.map(({ browser }) => browser.code);
    expect(caches.filter((cache) => cache.has('pbft'))).toEqual([]);
    for (const cache of caches) cache.refusesPrefetch = false;
    await waitFor(room, 60_000, () => caches.every((cache) => cache.has('all')));
    for (const cache of caches) cache.isUnreachable = true;
    await startNextEpoch(room, { protocol: 'pbft' });
    await writeKey(room, room.founder, 'lunch');
  }));

test('a replica whose code does not load says so, and starts by itself when the code has come', () =>
  underRaft(async (room) => {
    const ben = present(room.people[1]);
    ben.browser.code.isUnreachable = true;
    requestEpoch(room.founder, { protocol: 'pbft' });
    const halt = { condition: 'halted', why: codeMissingText, forGood: false };
    await expectOnScreens(room, [ben], (on): unknown => sessionOf(on).machine, halt);
    await room.pass(120_000);
    // The tab retries the download, and not the worker: each start takes an incarnation.
    const { incarnation } = present(sessionOf(ben).run?.machine);
    ben.browser.code.isUnreachable = false;
    await expectOnScreens(room, [ben], conditionOn, 'running');
    expect(sessionOf(ben).run?.machine?.incarnation).toBe(incarnation + 1);
    await writeKey(room, ben, 'lunch');
  }));

test('a replica still starts by itself after its owner has tried many times in vain', () =>
  underRaft(async (room) => {
    const ben = present(room.people[1]);
    ben.browser.code.isUnreachable = true;
    requestEpoch(room.founder, { protocol: 'pbft' });
    for (let i = 0; i < 6; i++) {
      await expectOnScreens(room, [ben], conditionOn, 'halted');
      await press(room, ben, 'Restart');
      await room.pass(2_000);
    }
    ben.browser.code.isUnreachable = false;
    await expectOnScreens(room, [ben], conditionOn, 'running');
  }));

test('a replica that lacks only the code of BLS starts by itself when that has come', () =>
  underRaft(async (room) => {
    const ben = present(room.people[1]);
    ben.browser.code.isUnreachable = true;
    requestEpoch(room.founder, { protocol: 'hotstuff', switches: ['aggregate-certificates'] });
    await expectOnScreens(room, [ben], conditionOn, 'halted');
    await room.pass(30_000);
    ben.browser.code.isUnreachable = false;
    await expectOnScreens(room, [ben], conditionOn, 'running');
  }));

if (isFullSize) {
  test('the downloads of a hall are spread, also after a long question', () =>
    inHall(async (room) => {
      await ask(room);
      const guests = Array.from({ length: 20 }, () => scan(room));
      await room.pass(40_000);
      expect(guests.filter(hasBegun)).toHaveLength(0);
      await voteAndGoOn(room, guests);
      await room.pass(8_000);
      expect(guests.filter(hasBegun).length).toBeLessThan(12);
      await waitFor(room, 35_000, () => guests.every(hasCode));
    }));

  test('a failed download shows nothing, is tried again, and does not keep a phone from its group', () =>
    inHall(async (room) => {
      const ben = scan(room);
      const cleo = scan(room);
      for (const { browser } of [ben, cleo]) browser.code.refusesPrefetch = true;
      await room.pass(15_000);
      expect([hasCode(ben), ben.place?.at, ben.tab.app?.problem]).toEqual([false, 'hall', '']);
      ben.browser.code.refusesPrefetch = false;
      await waitFor(room, 30_000, () => hasCode(ben));
      await splitIntoGroups(room, 'raft', [1, 1]);
    }));
}
