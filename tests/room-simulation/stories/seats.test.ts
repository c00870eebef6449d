/** A seat is a key, a name and a disk. One tab holds it, a reload returns to it, and a wiped disk loses it. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { delay } from '#runtime/platform/clock.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { noticeTexts } from '#ui/base/kit/text/notices.ts';
import { dumpDisk, restoreDisk } from '../../formats/seat-disk.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { roomsPageHash, SimulatedTab } from '../world/tab.ts';
import { startNextEpoch, performAction, writeKey } from './helpers/actions.ts';
import {
  eventsOn,
  expectSameScreens,
  storeKeysOn,
  sessionOf,
  nodeStatusOn,
  viewOf,
  waitForLeader,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const two = { people: plainDevices(2) };
const duplicated = 'This replica already runs in another tab';
const diskIsGone = 'The disk of your replica is gone';

/** Another tab in the browser of `person`. Nobody presses its buttons, unless the story does. */
async function openTab(
  room: SimulatedRoom,
  person: Person,
  address: string,
): Promise<SimulatedTab> {
  const tab = new SimulatedTab(room.world, person.browser, address);
  await waitFor(room, 1_000, () => tab.app);
  return tab;
}

const appOf = ({ app }: SimulatedTab) => present(app);
const codeOf = ({ founder }: SimulatedRoom): string => viewOf(founder).header.code;

/** The heading of the page that keeps `tab` out of the room, or else the kind of its place. */
function pageIn({ app }: SimulatedTab): string {
  if (!app) return 'loading';
  return app.place.at === 'notice' ? noticeTexts[app.place.notice].title : app.place.at;
}

const expectPage = (room: SimulatedRoom, tab: SimulatedTab, page: string): Promise<void> =>
  expectWithin(room, 5_000, () => pageIn(tab), page);

/** Waits until `tab` shows the running room. Resolves to the id of its member. */
async function waitForEpoch(room: SimulatedRoom, tab: SimulatedTab): Promise<MemberId> {
  await expectWithin(room, screenWaitMsMax, () => tab.view?.header.epoch, 1);
  return present(tab.screen).session.id;
}

/** A busy page gives its seat back late. Here another tab is next in the queue for the lock, and holds it for 2 s. */
async function delayRelease(room: SimulatedRoom, person: Person, id: MemberId): Promise<void> {
  const { platform } = present((await openTab(room, person, roomsPageHash)).page);
  const hold = () => delay(platform.clock, 2_000);
  void present(platform.locks()).request(`synod-seat-${id}`, {}, hold);
}

async function duplicate(room: SimulatedRoom, { tab }: Person): Promise<SimulatedTab> {
  const copy = tab.duplicate();
  await expectPage(room, copy, duplicated);
  return copy;
}

describe('a closed tab', () => {
  test('is offered its seat by the link of the room, and has its store again', () =>
    inRoom(async (room, [ana, ben]) => {
      const { id } = sessionOf(ben);
      await writeKey(room, ana, 'kept');
      ben.tab.close();
      const tab = await openTab(room, ben, ben.link);
      await expectPage(room, tab, 'You were here before');
      expect(appOf(tab).seatOffers).toMatchObject([{ id, name: 'Ben' }]);
      void appOf(tab).resume(id);
      expect(await waitForEpoch(room, tab)).toBe(id);
      ben.tab = tab;
      await expectOnScreens(room, [ben], storeKeysOn, ['kept']);
    }, two));

  test('gets its seat by the code and the name, which is not offered while a tab holds it', () =>
    inRoom(async (room, [ana, ben]) => {
      const { id } = sessionOf(ben);
      const tab = await openTab(room, ben, ben.link);
      await expectPage(room, tab, 'name');
      ben.tab.close();
      tab.navigate(roomsPageHash);
      await expectPage(room, tab, 'home');
      void appOf(tab).join(codeOf(room), 'ben');
      expect(await waitForEpoch(room, tab)).toBe(id);
      ben.tab = tab;
      await waitForLeader(room, [ana, ben]);
    }, two));

  test('finds its seat and its log again, also if all tabs of the room were closed', () =>
    inRoom(async (room, [ana, ben]) => {
      const ids = () => [ana, ben].map(({ screen }) => screen?.session.id);
      const summaries = ({ view }: Person) => view?.seats.map(({ summary }) => summary) ?? [];
      await writeKey(room, ana, 'kept');
      await expectSameScreens(room, [ana, ben]);
      const idsBefore = ids();
      const { log, term } = present(summaries(ana)[0]);
      for (const { tab } of [ana, ben]) tab.close('killed');
      await room.pass(1_000);
      for (const person of [ana, ben]) person.comeBack();
      await waitForLeader(room, [ana, ben]);
      expect(ids()).toEqual(idsBefore);
      await expectOnScreens(room, [ana, ben], storeKeysOn, ['kept']);
      await expectSameScreens(room, [ana, ben]);
      for (const summary of nonEmpty([ana, ben].flatMap(summaries))) {
        expect(present(summary).term).toBeGreaterThan(term);
        expect(present(summary).log.slice(0, log.length)).toEqual(nonEmpty(log));
      }
    }, two));
});

describe('a reload', () => {
  test('never finds its own replica in another tab, even if the old page ends late', () =>
    inRoom(async (room, [, ben]) => {
      const { id } = sessionOf(ben);
      await delayRelease(room, ben, id);
      const pages = new Set<string>();
      room.onPoll = () => pages.add(pageIn(ben.tab));
      ben.tab.reload();
      expect(await waitForEpoch(room, ben.tab)).toBe(id);
      expect([...pages].slice(-2)).toEqual(['entering', 'room']);
      expect([...pages]).not.toContain(duplicated);
    }, two));
});

describe('a duplicated tab', () => {
  test('is asked once, and is a newcomer after a reload', () =>
    inRoom(async (room, [, ben]) => {
      const copy = await duplicate(room, ben);
      copy.reload();
      await expectPage(room, copy, 'name');
    }, two));

  test.each(['with', 'without'])(
    'takes a new seat, writes, and keeps that seat through a reload (%s Web Locks)',
    (locks) =>
      inRoom(
        async (room, [ana, ben]) => {
          const first = ben.tab;
          const { id } = sessionOf(ben);
          const copy = await duplicate(room, ben);
          appOf(copy).askName(codeOf(room));
          void appOf(copy).join(codeOf(room), 'Zoe');
          const newId = await waitForEpoch(room, copy);
          expect(newId).not.toBe(id);
          expect(present(copy.view).header.seated).toBe(false);
          ben.tab = copy;
          await writeKey(room, ben, 'copy', screenWaitMsMax);
          ben.tab = first;
          await writeKey(room, ben, 'first');
          await expectOnScreens(room, [ana, ben], storeKeysOn, ['copy', 'first']);
          copy.reload();
          expect(await waitForEpoch(room, copy)).toBe(newId);
          expect(present(copy.view).header.seated).toBe(false);
        },
        { people: [{}, { isSecure: locks === 'with' }] },
      ),
  );

  test('takes over the replica with its log, also from a slow tab, and that tab stops', () =>
    inRoom(async (room, [ana, ben]) => {
      const first = ben.tab;
      const { id } = sessionOf(ben);
      await writeKey(room, ben, 'before');
      const copy = await duplicate(room, ben);
      await delayRelease(room, ben, id);
      void appOf(copy).takeOver({ code: codeOf(room), founder: null });
      expect(await waitForEpoch(room, copy)).toBe(id);
      expect([pageIn(first), first.screen]).toEqual(['Your replica is in another tab now', null]);
      ben.tab = copy;
      await waitForLeader(room, [ana, ben]);
      await writeKey(room, ben, 'after');
      await expectOnScreens(room, [ana, ben], storeKeysOn, ['after', 'before']);
      await expectSameScreens(room, [ana, ben]);
    }, two));
});

describe('a wiped replica', () => {
  /** Resolves to the id of the new member. */
  async function wipe(room: SimulatedRoom, person: Person): Promise<MemberId> {
    performAction(person, { type: 'crash' });
    performAction(person, { type: 'restartWiped' });
    await waitFor(room, screenWaitMsMax, () =>
      person.view?.header.unseatedBecause.startsWith('Your disk was wiped'),
    );
    return sessionOf(person).id;
  }

  test('comes back as a newcomer who can write, and its old seat stays empty, also for a latecomer', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const { id } = sessionOf(cleo);
      expect(await wipe(room, cleo)).not.toBe(id);
      await writeKey(room, cleo, 'stranger', screenWaitMsMax);
      await expectOnScreens(room, [ana, ben], storeKeysOn, ['stranger']);
      const late = room.invite();
      await expectOnScreens(room, [ana, ben, late], (one) => nodeStatusOn(one, cleo), 'disk wiped');
    }));

  test('keeps its name, even if the server hears late that the old seat has left', () =>
    inRoom(async (room, [ana, ben]) => {
      for (const { connection } of present(ben.tab.page).sockets) connection.stall(1_000);
      const newId = await wipe(room, ben);
      const newcomer = (person: Person) => viewOf(person).members.find(({ id }) => id === newId);
      await expectOnScreens(room, [ana, ben], (person) => newcomer(person)?.name, 'Ben');
    }, two));

  test('is asked for another name if the server never hears that', () =>
    inRoom(async (room, [, ben]) => {
      for (const { connection } of present(ben.tab.page).sockets) connection.cut();
      performAction(ben, { type: 'crash' });
      performAction(ben, { type: 'restartWiped' });
      // Nobody presses a button in a hidden tab.
      ben.tab.setHidden(true);
      const page = () => pageIn(ben.tab);
      await expectWithin(room, screenWaitMsMax, page, 'Somebody in this room has this name');
    }, two));

  test('does not vote until the next epoch admits it', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const all = [ana, ben, cleo];
      await writeKey(room, ana, 'before');
      const newId = await wipe(room, cleo);
      await waitFor(room, screenWaitMsMax, () =>
        viewOf(ana).members.some(({ id, hasLinked }) => id === newId && hasLinked),
      );
      await startNextEpoch(room);
      await expectOnScreens(room, all, ({ view }) => view?.header.epoch, 2);
      await waitForLeader(room, all);
      await expectOnScreens(room, all, storeKeysOn, ['before']);
      const seats = viewOf(ana).seats.map(({ id }) => id);
      expect(seats.sort()).toEqual([sessionOf(ana).id, sessionOf(ben).id, newId].sort());
      const told = eventsOn(ana);
      const line = (part: string) => told.findLastIndex((text) => text.includes(part));
      const meanwhile = nonEmpty(told.slice(line('it lost its disk'), line('Cluster 2 begins')));
      expect(meanwhile.filter((text) => /^Cleo votes for .* in term/.test(text))).toEqual([]);
    }));
});

describe('a lost disk', () => {
  /** Resolves to a function that deletes the database of this person's seat, from another tab in front of the first. */
  async function prepareDeletion(room: SimulatedRoom, person: Person): Promise<() => void> {
    const { id } = sessionOf(person);
    const { platform } = present((await openTab(room, person, roomsPageHash)).page);
    person.tab.setHidden(true);
    return () => void deleteSeatDb(platform, id);
  }

  test('stops a running replica; the others go on, and its person comes back with a new name', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const { id } = sessionOf(cleo);
      const deleteDisk = await prepareDeletion(room, cleo);
      deleteDisk();
      await expectPage(room, cleo.tab, diskIsGone);
      await waitForLeader(room, [ana, ben]);
      await writeKey(room, ana, 'without');
      cleo.tab.reload();
      await expectPage(room, cleo.tab, diskIsGone);

      // The old name stays with the old seat.
      appOf(cleo.tab).askName(codeOf(room));
      void appOf(cleo.tab).join(codeOf(room), 'Cleo again');
      cleo.tab.show();
      expect(await waitForEpoch(room, cleo.tab)).not.toBe(id);
      expect(viewOf(cleo).header.seated).toBe(false);
      await writeKey(room, cleo, 'stranger', screenWaitMsMax);
      await expectOnScreens(room, [ana, ben], storeKeysOn, ['stranger', 'without']);
      await expectOnScreens(room, [ana, ben], (one) => nodeStatusOn(one, cleo), 'no news');
    }));

  test('is noticed by a tab that was away meanwhile', () =>
    inRoom(async (room, [, ben]) => {
      const deleteDisk = await prepareDeletion(room, ben);
      ben.tab.reload();
      deleteDisk();
      await expectPage(room, ben.tab, diskIsGone);
    }, two));
});

/** Lets time pass until `work` is done. */
async function finish<T>(room: SimulatedRoom, work: Promise<T>): Promise<T> {
  let isDone = false;
  const watched = work.finally(() => (isDone = true));
  await waitFor(room, 1_000, () => isDone);
  return watched;
}

test.each([
  ['an older', storedFormats.seatDisk.oldest - 1],
  ['a newer', storedFormats.seatDisk.version + 1],
])(
  'a disk of %s version gets a sentence and stays as it is; its person joins with a new key',
  (which, version) =>
    inRoom(async (room, [ana, , cleo]) => {
      const { id } = sessionOf(cleo);
      await writeKey(room, cleo, 'before');
      cleo.tab.close();
      const rooms = await openTab(room, cleo, roomsPageHash);
      const factory = present(rooms.page).platform.indexedDB();
      const disk = { ...(await finish(room, dumpDisk(factory, id))), version };
      expect(present(disk.stores['journal'])).not.toEqual([]);
      (await finish(room, restoreDisk(factory, id, disk))).close();
      const sentence = `This seat is from ${which} version of Synod`;

      await finish(room, appOf(rooms).goHome());
      expect(appOf(rooms).seatOffers).toEqual([]);
      expect(appOf(rooms).seatVersionProblem).toContain(sentence);

      // The same tab as before, after an upgrade of the site.
      const tab = new SimulatedTab(room.world, cleo.browser, cleo.tab.address, cleo.tab.notes);
      await expectPage(room, tab, 'This version of Synod cannot open your seat');
      expect(appOf(tab).place).toMatchObject({ detail: expect.stringContaining(sentence) });

      appOf(tab).askName(codeOf(room));
      void appOf(tab).join(codeOf(room), 'Cleo again');
      expect(await waitForEpoch(room, tab)).not.toBe(id);
      cleo.tab = tab;
      await writeKey(room, cleo, 'after', screenWaitMsMax);
      await expectOnScreens(room, [ana], storeKeysOn, ['after', 'before']);
      expect(await finish(room, dumpDisk(factory, id))).toEqual(disk);
    }),
);

test('browsers that close the disks of their tabs, as iPhones do when they sleep, lose no seat and no write', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const all = [ana, ben, cleo];
    const ids = () => all.map((person) => sessionOf(person).id);
    const idsBefore = ids();
    await writeKey(room, ben, 'before');
    for (const { browser } of all) browser.closeConnections();
    const isBack = (person: Person) =>
      eventsOn(person).some((text) => text.startsWith(`${person.name} is back with`));
    await expectOnScreens(room, all, isBack, true);
    await waitForLeader(room, all);
    await writeKey(room, ben, 'after');
    await expectOnScreens(room, all, storeKeysOn, ['after', 'before']);
    expect(ids()).toEqual(idsBefore);
  }));
