/** A demo starts, or says why not: behind a proxy that stops WebSockets, and while its first tab is frozen. */
import { describe, expect, test } from 'vitest';
import { ticketKey } from '#app/tabs/open-tab.ts';
import { listAllSeatIds } from '#runtime/tab/storage/seat-index.ts';
import { present } from '../../setup/present.ts';
import { loadTab, pressRun } from '../demo.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { writeKey } from './helpers/actions.ts';
import { viewOf } from './helpers/screen.ts';
import { expectOnScreens, expectWithin, screenWaitMsMax, waitFor } from './helpers/story.ts';

const play = (story: (room: SimulatedRoom) => Promise<void>) => SimulatedRoom.play(1, story);
const appOf = ({ tab }: Person) => present(tab.app);
const seatsOn = ({ view }: Person) => view?.seats.map(({ name }) => name);
const hasCommitted = ({ view }: Person) => (view?.store.total ?? 0) > 0;
const missesOpener = ({ tab }: Person) => tab.app?.tabs.opener.isSilent;

describe.each(['refuses', 'hangs'] as const)('behind a proxy that %s on a WebSocket', (proxy) => {
  test.each([
    [[], ['Ana', 'Bot 1', 'Bot 2']],
    [
      ['opens', 'blocked'],
      ['Ana', 'Ben', 'Bot 1'],
    ],
    [
      ['opens', 'opens'],
      ['Ana', 'Ben', 'Eva'],
    ],
  ] as const)('a demo with the tabs %j runs, also after reloads', (fates, seats) =>
    play(async (room) => {
      room.world.server.proxy = proxy;
      const ana = await pressRun(room, 'raft', fates.length > 0 ? fates : ['blocked', 'blocked']);
      const problems = new Set<string>();
      await waitFor(room, 20_000, () => {
        for (const { tab } of room.people)
          problems.add(tab.invited?.problem || tab.app?.problem || '');
        return room.people.every(hasCommitted);
      });
      expect([...problems]).toEqual(['']);
      expect(seatsOn(ana)).toEqual(seats);
      expect(await listAllSeatIds(appOf(ana).platform)).toHaveLength(seats.length);
      room.shareLink();
      for (const person of room.people) {
        person.tab.reload();
        await waitFor(room, 5_000, () => person.view);
        await writeKey(room, person, person.name, screenWaitMsMax);
      }
    }),
  );

  test('a founder and a guest read the likely cause, until the proxy lets them in', () =>
    play(async (room) => {
      const { server } = room.world;
      const readsCause = ({ tab }: Person) =>
        tab.app?.waitsForOwnServer && tab.app.problem.includes('probably blocks WebSockets');
      const ana = room.invite();
      const app = await waitFor(room, 1_000, () => ana.tab.app);
      server.proxy = proxy;
      void app.startRoom('Ana');
      await expectOnScreens(room, [ana], readsCause, true);
      server.proxy = 'passes';
      await waitFor(room, 30_000, () => ana.view);
      expect([app.problem, app.rendezvous.place]).toEqual(['', null]);

      room.shareLink();
      server.proxy = proxy;
      const ben = room.invite();
      await expectOnScreens(room, [ben], readsCause, true);
      ben.tab.navigate('#/rooms');
      await expectOnScreens(room, [ben], ({ tab }) => tab.app?.problem, '');
    }));
});

test('no proxy is blamed for a server that has gone since the page loaded', () =>
  play(async (room) => {
    const ana = room.invite();
    await room.pass(1_000);
    room.world.server.stop('killed');
    void appOf(ana).startRoom('Ana');
    const problem = await waitFor(room, 5_000, () => appOf(ana).problem);
    expect(problem).toBe('The server does not answer yet. Trying again.');
  }));

describe('the first tab of a demo', () => {
  test.each([
    ['before its tab has an invitation', 0],
    ['after its tab has entered the room', 3_000],
  ])('is frozen %s: that tab says so, and the demo starts when it wakes', (_, freezesAfterMs) =>
    play(async (room) => {
      const ana = await pressRun(room, 'raft', ['opens', 'slow']);
      const ben = present(room.people[1]);
      ben.tab.notes.set(ticketKey, 'Ben');
      await room.pass(freezesAfterMs);
      ana.tab.freeze();
      await expectOnScreens(room, [ben], missesOpener, true);
      await room.pass(70_000);
      // Neither *This tab has no room* nor the lobby takes the place of the sentence.
      const { tabs } = appOf(ben);
      const isStarting = ben.view
        ? tabs.skipsLobbyOf !== null
        : ben.tab.invited?.state === 'waiting';
      expect([missesOpener(ben), isStarting]).toEqual([true, true]);

      ana.tab.show();
      await expectWithin(room, 2_000, () => missesOpener(ben), false);
      loadTab(room, ana, 'Eva');
      await expectOnScreens(room, room.people, seatsOn, ['Ana', 'Ben', 'Eva']);
    }),
  );

  test('is killed: a deputy goes on without it', () =>
    play(async (room) => {
      const ana = await pressRun(room, 'raft', ['opens', 'slow']);
      const ben = present(room.people[1]);
      await room.pass(3_000);
      ana.tab.close('killed');
      await expectOnScreens(room, [ben], missesOpener, true);
      // Until its link times out, the lobby offers the first tab a seat.
      await room.pass(30_000);
      expect(viewOf(ben).header.facilitator).toBe(true);
      appOf(ben).tabs.showLobby();
      expect(appOf(ben).tabs.skipsLobbyOf).toBeNull();
      void present(ben.screen).facilitatorActions.start();
      await expectWithin(room, 40_000, () => seatsOn(ben), ['Ben', 'Bot 1', 'Bot 2']);
    }));

  test('is never called frozen while it stalls briefly, waits for a slow tab, or has done its work', () =>
    play(async (room) => {
      const ana = await pressRun(room, 'raft', ['opens', 'slow']);
      const ben = present(room.people[1]);
      ben.tab.notes.set(ticketKey, 'Ben');
      const expectNoComplaint = async () =>
        expect(await room.until(30_000, () => missesOpener(ben))).toBeFalsy();
      ana.tab.stall(8_000);
      await expectNoComplaint();
      ben.tab.stall(20_000);
      await expectNoComplaint();
      loadTab(room, ana, 'Eva');
      await expectOnScreens(room, room.people, hasCommitted, true);
      ana.tab.close();
      await expectNoComplaint();
    }));
});
