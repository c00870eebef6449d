/** Bots in the facilitator's tab hold free seats until people take them over. */
import { expect, test, vi } from 'vitest';
import { botScreenKeptMs } from '#app/room/room-member.svelte.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { createSeat, listResumableSeats } from '#runtime/room/seats/seats.ts';
import { SeatRecords } from '#runtime/tab/storage/seat-records.ts';
import { dockLineText } from '#ui/panels/controls/dock-line.ts';
import { describeGoneBots } from '#ui/cluster/status/status-text.ts';
import { lobbyPlacesOf } from '#ui/screens/lobby/lobby-places.ts';
import { present } from '../../setup/present.ts';
import { withoutIsolates } from '../fuzzer/headline-check.ts';
import type { Person } from '../person.ts';
import { press, requestEpoch, writeKey } from './helpers/actions.ts';
import {
  epochOn,
  sessionOf,
  storeKeysOn,
  nodeStatusOn,
  viewOf,
  quorumLineOn,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  inLobby,
  inRoom,
  plainDevices,
  waitFor,
} from './helpers/story.ts';

const twoWithBots = { protocol: 'hotstuff', people: plainDevices(2), bots: 2 } as const;

test('the lobby of a guest counts the bots, and says in whose tab they are', () =>
  inLobby(async (room, [, ben]) => {
    const placesOn = ({ view }: Person) => view && lobbyPlacesOf(view).map(({ kind }) => kind);
    await expectOnScreens(room, room.people, placesOn, ['person', 'person', 'bot', 'bot']);
    const bots = viewOf(ben).members.flatMap(({ bot }) => bot || []);
    expect(bots).toEqual(['a bot in Ana’s tab', 'a bot in Ana’s tab']);
  }, twoWithBots));

test('bots vote over the link to their tab, also while the replica of its person is down', () =>
  inRoom(async (room, [ana, ben]) => {
    await expectOnScreens(room, room.people, quorumLineOn, '4 replicas, 4 reachable, 3 needed');
    await press(room, ana, 'Crash');
    await expectOnScreens(room, [ben], (viewer) => nodeStatusOn(viewer, ana), 'crashed');
    await writeKey(room, ben, 'without', 30_000);
    await press(room, ana, 'Restart');
    await expectOnScreens(room, room.people, storeKeysOn, ['without']);
  }, twoWithBots));

const screensIn = ({ tab }: Person) => present(tab.app).screens;
const openScreensIn = (owner: Person) => screensIn(owner).members.filter(({ screen }) => screen);

test('a bot has no screen and gets no trace of the others, except while somebody uses its screen', () =>
  inRoom(
    async (room, [ana]) => {
      const screens = screensIn(ana);
      const readers = new Set<string>();
      for (const session of ana.sessions.slice(1)) {
        session.listen((event) => {
          const isTrace = event.type === 'steps' || event.type === 'store';
          if (isTrace && event.from !== session.id) readers.add(session.nameOf(session.id));
        });
      }
      await writeKey(room, ana, 'unseen');
      expect([openScreensIn(ana).length, [...readers]]).toEqual([1, []]);

      screens.choose(1);
      await room.pass(500);
      screens.choose(0);
      expect([openScreensIn(ana).length, [...readers]]).toEqual([2, ['Bot 1']]);

      await room.pass(botScreenKeptMs + 500);
      readers.clear();
      await writeKey(room, ana, 'unseen again');
      expect([openScreensIn(ana).length, [...readers]]).toEqual([1, []]);
    },
    { people: plainDevices(1), bots: 2 },
  ));

test('a bot’s new screen has the seats, the store and the faults at once, although no replica takes a step', () =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'before', 15_000);
    await press(room, ben, 'Crash');
    const [, bot, other] = ana.sessions;
    present(other).controls.perform({ type: 'cutAll' });
    void room.facilitatorActions.freeze(true);
    await room.pass(2_000);

    screensIn(ana).choose(1);
    await room.pass(600);
    const { seats, store } = present(screensIn(ana).current?.view);
    const shown = seats.map(({ name, condition, summary, faults }) => {
      return [name, condition, summary?.lastWrite?.key, faults.length];
    });
    expect(seats.find(({ mine }) => mine)?.id).toBe(present(bot).id);
    expect(shown).toEqual([
      ['Ana', 'frozen', 'before', 0],
      ['Ben', 'crashed', 'before', 0],
      ['Bot 1', 'frozen', 'before', 0],
      ['Bot 2', 'unknown', undefined, 3],
    ]);
    expect(store.entries.map(({ key }) => key)).toEqual(['before']);
  }, twoWithBots));

test('the card of a bot says what the bot knows, also if the person who looks at it is cut off', () =>
  inRoom(
    async (room, [ana]) => {
      await press(room, ana, 'Cut off');
      await room.pass(5_000);
      present(ana.screen).giveDock(present(ana.sessions[1]).id);
      const line = () =>
        withoutIsolates(dockLineText(present(viewOf(ana).docked?.view.replica).line));
      await expectText(room, line, /^Without Bot 1, its side stops: 2 left, 3 needed/, 1_600);
    },
    { protocol: 'pbft', people: plainDevices(1), bots: 3 },
  ));

test('the card of a bot knows of a lie that the bot told before it had a screen', () =>
  inRoom(
    async (room, [ana]) => {
      const bot = present(ana.sessions[1]);
      const wrongAnswer = { what: 'G13', to: null, with: [], when: null };
      bot.controls.perform({ type: 'behave', behaviours: [wrongAnswer] });
      await room.pass(1_000);
      await writeKey(room, ana, 'answered');
      await room.pass(1_000);
      present(ana.screen).giveDock(bot.id);
      await room.pass(1_000);
      expect(viewOf(ana).docked?.view.forensics?.liar).toMatchObject({ waitsFor: null });
    },
    { protocol: 'pbft', people: plainDevices(1), bots: 3 },
  ));

test('[V2] bots without screens find the fork that two of them have made', () =>
  inRoom(
    async (room, [ana]) => {
      requestEpoch(ana, { seats: ana.sessions.slice(1).map(({ id }) => id), state: 'empty' });
      await expectOnScreens(room, [ana], epochOn, 2);
      await expectOnScreens(room, [ana], quorumLineOn, '4 replicas, 4 reachable, 3 needed');
      const seats = viewOf(ana).seats.map(({ id }) => ana.sessions.find((bot) => bot.id === id));
      const perform = (seat: number, action: ReplicaAction) =>
        present(seats[seat]).controls.perform(action);
      const voteForAll = { what: 'PB5', to: null, when: null };
      const twoProposals = { what: 'PB1', to: [3], with: [1], when: null };
      perform(0, { type: 'behave', behaviours: [{ ...voteForAll, with: [1] }, twoProposals] });
      perform(1, { type: 'behave', behaviours: [{ ...voteForAll, with: [0] }] });
      await room.pass(2_000);
      for (const seat of [2, 3])
        perform(seat, { type: 'send', command: { op: 'put', key: 'seat', value: `${seat}` } });
      await expectOnScreens(room, [ana], ({ view }) => Boolean(view?.forensics?.fork), true);
      expect(openScreensIn(ana)).toHaveLength(1);
    },
    { protocol: 'pbft', people: plainDevices(1), bots: 4 },
  ));

test('[T6] after a removal, a watcher of bots alone sees a value of an earlier epoch', () =>
  inRoom(
    async (room, [ana, ben]) => {
      await writeKey(room, ben, 'signed');
      requestEpoch(ana, { seats: ana.sessions.slice(1).map(({ id }) => id) });
      await expectOnScreens(room, room.people, epochOn, 2);
      const cleo = room.invite();
      await expectOnScreens(room, [cleo], storeKeysOn, ['signed']);
      const dan = room.invite();
      await expectOnScreens(room, [dan], storeKeysOn, ['signed']);
      void room.facilitatorActions.remove(sessionOf(dan).id);
      await room.pass(3_000);
      expect(storeKeysOn(cleo)).toEqual(['signed']);
    },
    { people: plainDevices(2), bots: 3 },
  ));

test('a latecomer gets the seat of a bot in the next epoch', () =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'before');
    const cleo = room.invite();
    const isLinked = () => viewOf(ana).members.some((one) => one.name === 'Cleo' && one.hasLinked);
    await waitFor(room, 5_000, isLinked);
    void room.facilitatorActions.giveSeat(present(viewOf(ana).seatTransfers[0]));
    await expectOnScreens(room, room.people, epochOn, 2);
    await writeKey(room, cleo, 'after', 15_000);
    await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
    const seats = viewOf(cleo).seats.map(({ name, bot }) => (bot ? 'a bot' : name));
    expect(seats).toEqual(['Ana', 'Ben', 'a bot', 'Cleo']);
    await expectOnScreens(room, [ana], ({ sessions }) => sessions.length, 2);
  }, twoWithBots));

test.each(['raft', 'pbft', 'hotstuff'] as const)(
  'under %s, bots that alone have the carried store hand it over before they go',
  (protocol) =>
    inRoom(
      async (room, [ana]) => {
        await writeKey(room, ana, 'before', 15_000);
        await press(room, ana, 'Crash');
        const latecomers = plainDevices(4).map((device) => room.invite(device));
        await expectOnScreens(room, latecomers, epochOn, 1);
        present(ana.screen).seatChoice.choose(false);
        await room.pass(3_000);
        requestEpoch(ana, { seats: latecomers.map((person) => sessionOf(person).id) });
        await expectOnScreens(room, room.people, epochOn, 2);
        await writeKey(room, ana, 'after', 15_000);
        await expectOnScreens(room, latecomers, storeKeysOn, ['after', 'before']);
        await expectOnScreens(room, [ana], ({ sessions }) => sessions.length, 1);
      },
      { protocol, people: plainDevices(1), bots: 3 },
    ),
);

test.each([
  [
    2,
    2,
    'This tab reaches no other. If its network works, Bot 1 and Bot 2 are gone with the tab of Ana, and come back with it. Or you can start an empty cluster.',
    [],
  ],
  [
    4,
    1,
    'Bot 1 is gone with the tab of Ana, and comes back with it. Or you can start a cluster with the same keys and values.',
    ['before'],
  ],
])('%i people lose %i bots with the laptop, and the deputy goes on', (people, bots, text, kept) =>
  inRoom(
    async (room, [ana, ben]) => {
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await writeKey(room, ben, 'before', 15_000);
      ana.tab.close();
      room.world.server.stop('killed');
      const gone = await waitFor(room, 15_000, () => viewOf(ben).header.facilitation.goneBots);
      expect(describeGoneBots(gone, viewOf(ben).header)).toBe(text);
      void present(ben.screen).facilitatorActions.changeCluster({ state: gone.state });
      await expectOnScreens(room, [ben], epochOn, 2);
      await writeKey(room, ben, 'after', 15_000);
      await expectOnScreens(room, room.people.slice(1), storeKeysOn, ['after', ...kept]);
      expect(viewOf(ben).header.facilitation.goneBots).toBeNull();
    },
    { people: plainDevices(people), bots },
  ),
);

test('if the disk of one new bot fails, the others have their names', () =>
  inLobby(
    async (room, [ana]) => {
      const create = vi.spyOn(SeatRecords, 'create');
      const failure = { ok: false, why: 'failed', error: 'The disk is full.' } as const;
      create.mockResolvedValueOnce(failure);
      void room.facilitatorActions.addBots(2);
      await room.pass(3_000);
      create.mockRestore();
      expect(viewOf(ana).members.map(({ name }) => name)).toEqual(['Ana', 'Bot 2']);
      expect(viewOf(ana).header.problem).toBe(failure.error);
    },
    { people: plainDevices(1) },
  ));

test('a facilitator who calls a guest’s seat in another room a bot can neither run nor delete it', () =>
  inLobby(async (room, [ana, ben]) => {
    const { platform, seat: own } = sessionOf(ben);
    const creating = createSeat(platform, { room: 'K7PQ2X', name: 'Ben', role: 'facilitator' });
    await room.pass(500);
    const created = await creating;
    if (!created.ok) throw new Error(created.error);
    created.seat.close();
    for (const bots of [[{ id: created.seat.id, tab: own.id, name: 'Bot 1' }], []]) {
      void sessionOf(ana).config.store.update(() => ({ bots }));
      await room.pass(4_000);
      expect(ben.sessions).toHaveLength(1);
    }
    const listing = listResumableSeats(platform, 'K7PQ2X');
    await room.pass(500);
    expect(await listing).toHaveLength(1);
  }));
