/** One press runs a cluster in the tabs of one browser. Bots take the seats of tabs that do not come. */
import { expect, test } from 'vitest';
import { protocolNames, seatsForOneFault } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { ticketKey } from '#app/tabs/open-tab.ts';
import { listAllSeatIds } from '#runtime/tab/storage/seat-index.ts';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { present } from '../../setup/present.ts';
import { loadTab, pressRun } from '../demo.ts';
import { parseFuzzPlan } from '../fuzzer/plan.ts';
import { playFuzzPlan } from '../fuzzer/play-plan.ts';
import { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { performAction, writeKey } from './helpers/actions.ts';
import { enterName, entryPageOn } from './helpers/guests.ts';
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
    tabs.expectTab('later', present(viewOf(ben).seats[3]).id);
    const eva = loadTab(room, ben, 'later');
    await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Bot 1', 'Eva']);
    await expectOnScreens(room, [eva], (tab) => storeKeysOn(tab).includes('before'), true);
    expect(mayOrder(eva)).toBe(true);
    await expectOnScreens(room, [ana], ({ sessions }) => sessions.length, 2);
  }));

test('blocked tabs that the person allows later replace their bots, also at the same moment', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['blocked', 'blocked']);
    await expectOnScreens(room, [ana], seatsOn, ['Ana', 'Bot 1', 'Bot 2']);
    loadTab(room, ana, 'Ben');
    loadTab(room, ana, 'Eva');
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
    const eva = loadTab(room, ana, 'Eva');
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
    const ben = loadTab(room, ana, 'Ben');
    for (const [key, value] of ana.tab.notes) ben.tab.notes.set(key, value);
    await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Bot 2']);
    expect(ben.tab.notes.has('synod-earlier')).toBe(false);
    expect(sessionOf(ben).id).not.toBe(sessionOf(ana).id);
  }));

test('a stranger with the code stays outside, and a guessed or used ticket gets nothing', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'slow']);
    const { code } = await waitFor(room, 5_000, () => ana.screen?.session);
    const stranger = new Person(room.world, room.world.addBrowser('Zoe'), `#/r/${code}`);
    await enterName(room, stranger);
    const elsewhere = loadTab(room, stranger, 'Eva');
    await waitFor(room, 5_000, () => entryPageOn(stranger) === 'roomLocked');
    loadTab(room, ana, 'Eva').tab.close();
    await expectOnScreens(room, [ana], seatsOn, ['Ana', 'Ben', 'Bot 1']);
    expect(stranger.view).toBeNull();

    const refused = [elsewhere, loadTab(room, ana, 'guess'), loadTab(room, ana, 'Ben')];
    await expectOnScreens(room, refused, ({ tab }) => tab.invited?.state, 'unknown');
    expect(refused.map(({ place }) => place?.at)).toEqual(['home', 'home', 'home']);
    const channel = present(present(ana.tab.page).platform.openChannel('synod-tabs'));
    for (const ticket of ['guess', 'Ben'])
      channel.postMessage({ type: 'entering', ticket, code, member: 'f'.repeat(32) });
    await room.pass(3_000);
    expect(seatsOn(ana)).toEqual(['Ana', 'Ben', 'Bot 1']);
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

test('a tab that loads for a minute keeps its seat, and the others say that they wait', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'pbft', ['opens', 'slow', 'blocked']);
    await room.pass(60_000);
    const waitOn = ({ tab }: Person) => tab.app?.tabs.skipsLobbyOf && tab.app.tabs.awaitedTabs;
    expect(room.people.map(waitOn)).toEqual([1, 1]);
    loadTab(room, ana, 'Eva');
    await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Eva', 'Bot 1']);
    expect(epochOn(ana)).toBe(1);
  }));

test('a tab that comes after the demo has given up on it starts no new cluster', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'slow']);
    await expectWithin(room, 100_000, () => seatsOn(ana), ['Ana', 'Ben', 'Bot 1']);
    const eva = loadTab(room, ana, 'Eva');
    await room.pass(10_000);
    expect(room.people.map(epochOn)).toEqual([1, 1, 1]);
    expect(viewOf(eva).seatTransfers).toHaveLength(1);
  }));

test('a tab waits for an opener that is still busy, and a bot takes its seat if its person cancels', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
    const { tab } = tabAt(room, 1);
    tab.notes.set(ticketKey, 'Ben');
    ana.tab.stall(20_000);
    await room.pass(19_000);
    expect(tab.invited?.state).toBe('waiting');
    tab.navigate('#/rooms');
    await expectOnScreens(room, [ana], seatsOn, ['Ana', 'Bot 1', 'Bot 2']);
  }));

test.each([
  '1 raft wifi slow demo; Ana, Ben, Cleo;',
  '2 pbft wifi slow demo; Ana, Ben, bot, bot;',
  '3 hotstuff wifi slow demo; Ana insecure, Ben, Cleo, Dan;',
])('late and stalled tabs get their seats in the first cluster: %s', async (plan) => {
  const { failure, reached } = await playFuzzPlan(parseFuzzPlan(plan));
  expect([failure, reached.includes('a demo')]).toEqual([null, true]);
});

test('nobody waits for a tab whose person has pressed Cancel, also if it is the first', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'pbft', ['opens', 'opens', 'slow']);
    await room.pass(3_000);
    tabAt(room, 1).tab.navigate('#/rooms');
    await room.pass(3_000);
    expect(ana.tab.app?.tabs.awaitedTabs).toBe(1);
    ana.tab.navigate('#/rooms');
    await room.pass(500);
    expect([ana, tabAt(room, 2)].map(({ tab }) => tab.app?.tabs.skipsLobbyOf)).toEqual([
      null,
      null,
    ]);
  }));

test('if the first tab closes before the start, another one shows the lobby, and starts with its bots', () =>
  play(async (room) => {
    const ana = await pressRun(room, 'raft', ['opens', 'slow', 'blocked']);
    const ben = tabAt(room, 1);
    await room.pass(3_000);
    ana.tab.close();
    await room.pass(5_000);
    expect(ben.tab.app?.tabs.skipsLobbyOf).toBeNull();
    void present(ben.screen).facilitatorActions.start();
    await expectOnScreens(room, [ben], seatsOn, ['Ben', 'Bot 1', 'Bot 2']);
  }));

test.each([
  ['raft', 'goodbye', { isSecure: false }],
  ['pbft', 'goodbye', {}],
  ['pbft', 'killed', { isSecure: false }],
  ['hotstuff', 'killed', {}],
] as const)(
  'under %s, closing the first tab (%s, %j) crashes one replica: another tab restarts its bots',
  (protocol, ending, device) =>
    play(async (room) => {
      room.invite(device);
      const blocked = Array<'blocked'>(seatsForOneFault(protocol) - 2).fill('blocked');
      const ana = await pressRun(room, protocol, ['opens', ...blocked]);
      const ben = tabAt(room, 1);
      await expectOnScreens(room, room.people, hasCommitted, true);
      room.shareLink();
      await writeKey(room, ben, 'before');
      const botsOf = ({ sessions }: Person) => sessions.slice(1).map(({ id }) => id);
      const bots = botsOf(ana);
      ana.tab.close(ending);
      // Without Web Locks and a goodbye, only the end of the link shows that the tab is gone.
      await expectWithin(room, 'isSecure' in device ? 25_000 : 8_000, () => botsOf(ben), bots);
      await writeKey(room, ben, 'after', 30_000);
      expect(epochOn(ben)).toBe(1);

      ben.tab.app?.tabs.expectTab('later', present(bots[0]));
      const eva = loadTab(room, ben, 'later');
      await expectWithin(room, 30_000, () => eva.view?.header.seated, true);
      ana.comeBack();
      await expectOnScreens(room, [ana, eva], (tab) => storeKeysOn(tab).includes('after'), true);
      expect([botsOf(ana), botsOf(ben)]).toEqual([[], bots.slice(1)]);
    }),
);

test.each([true, false])('a frozen or reloaded tab keeps its bots (Web Locks: %s)', (isSecure) =>
  play(async (room) => {
    room.invite({ isSecure });
    const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
    await expectOnScreens(room, room.people, hasCommitted, true);
    ana.tab.freeze();
    await room.pass(15_000);
    ana.tab.show();
    await room.pass(3_000);
    ana.tab.reload();
    await room.pass(8_000);
    expect(room.people.map(({ sessions }) => sessions.length)).toEqual([2, 1]);
  }),
);

test('without any server, the tabs find each other: at the start, after a reload, and by the link', () =>
  play(async (room) => {
    room.world.server.stop('killed');
    const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
    const ben = tabAt(room, 1);
    await expectOnScreens(room, room.people, hasCommitted, true);
    expect(viewOf(ben).members.find(({ name }) => name === 'Ana')?.link?.path).toBe('direct');
    room.shareLink();
    ben.tab.reload('killed');
    await waitFor(room, 5_000, () => ben.view);
    await writeKey(room, ben, 'reloaded', screenWaitMsMax);

    ana.tab.close();
    const openLink = (name: string): Person => {
      room.people.push(new Person(room.world, ana.browser, ana.link, name));
      return present(room.people.at(-1));
    };
    const zoe = openLink('Zoe');
    const namesake = openLink('Ben');
    await waitFor(room, 5_000, () => zoe.view?.header.phase === 'running');
    await writeKey(room, zoe, 'late', screenWaitMsMax);
    void present(ben.screen).facilitatorActions.setEntry('locked');
    await room.pass(1_000);
    const tooLate = openLink('Tom');
    await room.pass(5_000);
    expect([namesake.view, tooLate.view]).toEqual([null, null]);
  }));

test('without a network, the demo runs with bots in the first tab, and the other tabs are told', () =>
  play(async (room) => {
    room.invite().setNetwork('offline');
    const ana = await pressRun(room, 'raft', ['opens', 'blocked']);
    await expectOnScreens(room, [ana], hasCommitted, true);
    expect(seatsOn(ana)).toEqual(['Ana', 'Bot 1', 'Bot 2']);
    expect(ana.tab.app?.tabs.hasNoPath(viewOf(ana).header.code)).toBe(true);
    expect(tabAt(room, 1).tab.invited?.state).toBe('noPath');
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

    void present(ana.screen).session.config.store.update(() => ({ presenter: sessionOf(ana).id }));
    const plain = { title: `Ben in room ${sessionOf(ben).code}`, icon: null };
    await expectOnScreens(room, [ben], ({ screen }) => screen?.tabStatus, plain);
  }));

test.each(protocolRows(protocolNames))('under %s, a title has a name and a role', (protocol) =>
  inRoom(
    async (room, [ana]) => {
      await room.pass(1_500);
      expect(titleOf(ana)).toMatch(/^Ana · (?!starting)[a-z]/);
    },
    { protocol, people: plainDevices(1), bots: seatsForOneFault(protocol) - 1 },
  ),
);
