/** One press runs a cluster in the tabs of one browser. Bots take the seats of tabs that do not come. */
import { expect, test } from 'vitest';
import { protocolNames, seatsEnough, type RoomProtocolName } from '#protocols/registry.ts';
import { sampleProtocols } from '../../protocols/fixtures/harnesses.ts';
import { listAllSeatIds } from '#runtime/tab/storage/seat-index.ts';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { present } from '../../setup/present.ts';
import { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import { giveLecturerCommand, startLesson } from './helpers/lessons.ts';
import { epochOn, expectStored, sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

/** The browser of `opener` loads a tab with this ticket. */
function loadTab(room: SimulatedRoom, opener: Person, ticket: string): Person {
  const tab = new Person(room.world, opener.browser, `#/tabs/${ticket}`);
  room.people.push(tab);
  return tab;
}

/** Presses the button of a demo. A `slow` tab has opened, and does not load yet. The tickets are `t0`, `t1` and so on. */
async function pressRun(
  room: SimulatedRoom,
  protocol: RoomProtocolName,
  fates: readonly ('opens' | 'blocked' | 'slow')[],
): Promise<Person> {
  const ana = room.people[0] ?? room.invite();
  const app = await waitFor(room, 1_000, () => ana.tab.app);
  const tabs = fates.map((fate, i) => ({ ticket: `t${i}`, isBlocked: fate === 'blocked' }));
  void app.tabs.runDemo({ protocol, seats: fates.length + 1, tabs });
  for (const [i, fate] of fates.entries()) if (fate === 'opens') loadTab(room, ana, `t${i}`);
  return ana;
}

const play = (story: (room: SimulatedRoom) => Promise<void>) => SimulatedRoom.play(1, story);
const tabAt = (room: SimulatedRoom, index: number): Person => present(room.people[index]);
const seatsOn = ({ view }: Person) => view?.seats.map(({ name }) => name);
const mayOrder = ({ screen }: Person) => screen?.session.isFacilitator;
const titleOf = ({ screen }: Person) => screen?.tabStatus.title;
const hasCommitted = ({ view }: Person) => (view?.store.total ?? 0) > 0;

test.each([
  ['raft', ['Ana', 'Ben', 'Eva']],
  ['pbft', ['Ana', 'Ben', 'Eva', 'Leo']],
  ['hotstuff', ['Ana', 'Ben', 'Eva', 'Leo']],
] as const)(
  '%s commits by itself while the pressed tab is hidden, and all may order',
  (protocol, names) =>
    play(async (room) => {
      const ana = await pressRun(
        room,
        protocol,
        names.slice(1).map(() => 'opens'),
      );
      ana.tab.setHidden(true);
      await expectOnScreens(room, room.people.slice(1), hasCommitted, true);
      await expectOnScreens(room, room.people.slice(1), seatsOn, [...names]);
      await expectOnScreens(room, room.people, mayOrder, true);
    }),
);

test('bots take the seats of blocked tabs without a wait, and a deputy opens one of them in a tab', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'pbft', ['opens', 'blocked', 'blocked']);
    const ben = tabAt(room, 1);
    await expectWithin(room, 3_000, () => seatsOn(ben), ['Ana', 'Ben', 'Bot 1', 'Bot 2']);
    await writeKey(room, ben, 'before');
    const { tabs } = present(ben.tab.app);
    const standIns = () => viewOf(ben).seats.filter(({ id }) => tabs.isStandIn(id));
    expect(standIns()).toHaveLength(2);

    tabs.expectTab('later', present(standIns()[1]).id);
    const eva = loadTab(room, ben, 'later');
    await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Bot 1', 'Eva']);
    await expectOnScreens(room, [eva], (tab) => storeKeysOn(tab).includes('before'), true);
    expect(mayOrder(eva)).toBe(true);
    await expectOnScreens(room, [ana], ({ sessions }) => sessions.length, 2);
  }));

test('tabs that come after bots got their seats take them back, also at the same moment', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['slow', 'slow']);
    await expectOnScreens(room, [ana], seatsOn, ['Ana', 'Bot 1', 'Bot 2']);
    loadTab(room, ana, 't0');
    loadTab(room, ana, 't1');
    await expectWithin(room, 30_000, () => seatsOn(ana)?.toSorted(), ['Ana', 'Ben', 'Eva']);
    await expectOnScreens(room, room.people, mayOrder, true);
  }));

test('a tab that comes during a lesson leaves its cluster alone', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
    const ben = tabAt(room, 1);
    await expectOnScreens(room, room.people, hasCommitted, true);
    await startLesson(room, ben, bothSidesLesson);
    await room.pass(5_000);
    const before = { epoch: epochOn(ana), seats: seatsOn(ana) };
    const eva = loadTab(room, ana, 't1');
    await expectOnScreens(room, [eva], mayOrder, true);
    await room.pass(5_000);
    expect({ epoch: epochOn(ana), seats: seatsOn(ana) }).toEqual(before);
    await giveLecturerCommand(room, ben, { type: 'leave' });
    await expectOnScreens(room, room.people, ({ view }) => view?.header.writing, 'on');
  }));

test('a demo that is late does not replace the cluster that a deputy has started meanwhile', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'slow']);
    const ben = tabAt(room, 1);
    await waitFor(room, 4_000, () => ben.view?.header.facilitator);
    void present(ben.screen).facilitatorActions.start();
    await room.pass(screenWaitMsMax);
    expect(room.people.map(epochOn)).toEqual([1, 1]);
    expect(ana.sessions).toHaveLength(1);
  }));

test('a demo that is given up leaves no bots behind', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['slow', 'slow']);
    await waitFor(room, 4_000, () => ana.view);
    const { platform } = present(ana.tab.app);
    ana.tab.navigate('#/');
    await room.pass(screenWaitMsMax);
    let seats: readonly string[] = [];
    void listAllSeatIds(platform).then((ids) => (seats = ids));
    await room.pass(500);
    expect(seats).toHaveLength(1);
  }));

test('a new tab keeps nothing of the storage that it got from its opener', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['blocked', 'blocked']);
    await expectOnScreens(room, [ana], hasCommitted, true);
    ana.tab.notes.set('synod-earlier', 'an agenda, or the seat in another room');
    const ben = loadTab(room, ana, 't0');
    for (const [key, value] of ana.tab.notes) ben.tab.notes.set(key, value);
    await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Bot 2']);
    expect(ben.tab.notes.has('synod-earlier')).toBe(false);
    expect(sessionOf(ben).id).not.toBe(sessionOf(ana).id);
  }));

test('a stranger with the code gets no seat and no right, and a guessed or used ticket gets nothing', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'slow']);
    const { options } = await waitFor(room, 5_000, () => ana.screen?.session);
    const stranger = new Person(room.world, room.world.addBrowser('Zoe'), `#/r/${options.code}`);
    room.people.push(stranger);
    const elsewhere = loadTab(room, stranger, 't1');
    await expectOnScreens(room, [ana, stranger], seatsOn, ['Ana', 'Ben', 'Bot 1']);
    expect(mayOrder(stranger)).toBe(false);

    const refused = [elsewhere, loadTab(room, ana, 'guess'), loadTab(room, ana, 't0')];
    await expectOnScreens(room, refused, ({ tab }) => tab.invited?.state, 'unknown');
    expect(refused.map(({ place }) => place?.at)).toEqual(['home', 'home', 'home']);
    expect(sessionOf(ana).facilitators).toHaveLength(2);
  }));

test('a reload keeps seat and rights, and without the founder a deputy changes to PBFT with its own bots', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'opens']);
    await expectOnScreens(room, room.people, hasCommitted, true);
    const ben = tabAt(room, 1);
    const eva = tabAt(room, 2);
    const { id } = sessionOf(ben);
    ben.tab.reload();
    await expectOnScreens(room, [ben], hasCommitted, true);
    expect(sessionOf(ben).id).toBe(id);
    await writeKey(room, ben, 'before', screenWaitMsMax);

    ana.tab.close();
    await room.pass(5_000);
    void present(ben.screen).facilitatorActions.changeCluster({ protocol: 'pbft' });
    await expectOnScreens(room, [ben, eva], epochOn, 2);
    expect(seatsOn(eva)).toEqual(['Ben', 'Eva', 'Bot 1', 'Bot 2']);
    await writeKey(room, eva, 'after', screenWaitMsMax);
    await expectStored(room, [ben, eva], { before: 'x', after: 'x' });
  }));

test('without a server, the tab in front says why no room opens', () =>
  play(async (room) => {
    room.invite().setNetwork('offline');
    await pressRun(room, 'raft', ['opens', 'blocked']);
    const problem = () => tabAt(room, 1).tab.invited?.problem ?? '';
    expect(await waitFor(room, 5_000, problem)).toMatch(/^A room needs a network/);
  }));

test('the title and the icon of a hidden tab follow its role and its fault', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'pbft', ['opens', 'opens', 'opens']);
    const ben = tabAt(room, 1);
    for (const { tab } of room.people) tab.setHidden(true);
    await expectOnScreens(room, [ana], titleOf, 'Ana · primary');
    await expectOnScreens(room, [ben], titleOf, 'Ben · backup');
    const iconOf = ({ screen }: Person) => present(screen?.tabStatus.icon);
    const icons = [iconOf(ana), iconOf(ben)];

    performAction(ben, { type: 'crash' });
    await expectOnScreens(room, [ben], titleOf, 'Ben · crashed');
    icons.push(iconOf(ben));
    performAction(ben, { type: 'restart' });
    await expectOnScreens(room, [ben], titleOf, 'Ben · backup');
    performAction(ben, { type: 'cutAll' });
    await expectOnScreens(room, [ben], titleOf, 'Ben · cut off · backup');
    expect(new Set([...icons, iconOf(ben)]).size).toBe(4);

    void present(ana.screen).session.configStore.update(() => ({ presenter: sessionOf(ana).id }));
    const plain = { title: `Ben in room ${sessionOf(ben).options.code}`, icon: null };
    await expectOnScreens(room, [ben], ({ screen }) => screen?.tabStatus, plain);
  }));

test.each(sampleProtocols(protocolNames))('under %s, a title has a name and a role', (protocol) =>
  inRoom(
    async (room, [ana]) => {
      await room.pass(1_500);
      expect(titleOf(ana)).toMatch(/^Ana · (?!starting)[a-z]/);
    },
    { protocol, people: plainDevices(1), bots: seatsEnough(protocol) - 1 },
  ),
);
