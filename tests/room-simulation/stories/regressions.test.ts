/** Rare orders of events that a room must survive. Each story is the shortest that leads to its situation. */
import { describe, expect, test, vi } from 'vitest';
import { slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import { Script } from '../fuzzer/script/script.ts';
import { parseScriptSetup } from '../fuzzer/script/script-setup.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { SimulatedSocket } from '../world/server.ts';
import { roomsPageHash } from '../world/tab.ts';
import { requestEpoch, performAction, sendCommand, writeKey } from './helpers/actions.ts';
import { actAtDesk, deskOn, openDesk } from './helpers/desk.ts';
import { expectCommittingGroups, groupWaitMsMax, splitIntoGroups } from './helpers/groups.ts';
import { SilentSocket } from './helpers/guests.ts';
import { storeKeysOn, memberNamesOn, sessionOf } from './helpers/screen.ts';
import { expectRecovery, expectWithin, inLobby, inRoom, plainDevices } from './helpers/story.ts';

const conditionOn = ({ view }: Person, place: number) => view?.seats[place]?.condition;
const placeOf = (person: Person): number =>
  present(person.view).seats.findIndex(({ mine }) => mine);

describe('orders', () => {
  test('a new epoch without a quorum waits on every screen, also through a reload, and then begins', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      await writeKey(room, ana, 'before');
      performAction(ben, { type: 'crash' });
      performAction(cleo, { type: 'crash' });
      requestEpoch(ana);
      await room.pass(15_000);
      for (const { view } of [ana, ben, cleo]) {
        expect(present(view).header).toMatchObject({
          problem: '',
          nextEpoch: { epoch: 2, isLate: true },
        });
      }
      ana.tab.reload();
      await room.pass(2_000);
      performAction(ben, { type: 'restart' });
      await expectWithin(room, 15_000, () => cleo.view?.header.epoch, 2);
      await writeKey(room, cleo, 'after', 10_000);
      await expectWithin(room, 2_000, () => storeKeysOn(ben), ['after', 'before']);
    }));

  test('orders that a facilitator gives without a network do not undo an epoch that has writes', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      void room.facilitatorActions.delegate(sessionOf(ben).id);
      await room.pass(1_000);
      ana.setNetwork('silent');
      await room.pass(6_000);
      requestEpoch(ben);
      await expectWithin(room, 15_000, () => cleo.view?.header.epoch, 2);
      await writeKey(room, cleo, 'late', 15_000);
      for (let presses = 0; presses < 4; presses++) void room.facilitatorActions.healAll();
      await room.pass(65_000);
      ana.setNetwork('online');
      await expectWithin(room, 45_000, () => storeKeysOn(ana), ['late']);
    }));

  test('Heal all reaches a tab that was away meanwhile', () =>
    inRoom(async (room, [ana, ben]) => {
      const device = { clock: { rate: 0.5, offsetMs: 0 }, disk: slowDisk(200) } as const;
      performAction(ben, { type: 'setDevice', device });
      await room.pass(1_000);
      ben.tab.navigate(roomsPageHash);
      void room.facilitatorActions.healAll();
      await room.pass(1_000);
      ben.comeBack();
      await expectWithin(room, 5_000, () => ana.view?.seats.filter(({ disk }) => disk).length, 0);
      await expectRecovery(room);
    }));

  test('a seat whose removal was undone is shown again', () =>
    inRoom(async (room, [ana, ben]) => {
      const { id } = sessionOf(ben);
      const place = placeOf(ben);
      void room.facilitatorActions.remove(id);
      await expectWithin(room, 2_000, () => conditionOn(ana, place), 'removed');
      await room.pass(2_000);
      void room.facilitatorActions.admit([id]);
      await room.pass(1_000);
      ben.tab.navigate(ben.link);
      await expectWithin(room, 10_000, () => conditionOn(ana, place), 'running');
    }));
});

describe('the hall', () => {
  test.each(['stays', 'restarts'])(
    'people who came while the facilitator was offline follow her order into the hall (the server %s)',
    (server) =>
      inRoom(
        async (room, [ana, ben]) => {
          ana.setNetwork('silent');
          const late = [room.invite(), room.invite()];
          // They learn the old order from Ben, who is gone before the new one comes.
          await expectWithin(
            room,
            10_000,
            () => late.map(({ view }) => view?.header.epoch),
            [1, 1],
          );
          ben.tab.close();
          await expectWithin(
            room,
            10_000,
            () => late.every(({ view }) => view?.members.some(({ link }) => link?.state === 'up')),
            true,
          );
          void room.facilitatorActions.setHall(true);
          if (server === 'restarts') room.world.server.stop('killed');
          await room.pass(1_000);
          room.world.server.start();
          ana.setNetwork('online');
          await expectWithin(room, 30_000, () => late.map(({ place }) => place?.at), [
            'hall',
            'hall',
          ]);
        },
        { people: plainDevices(2) },
      ),
  );
});

describe('connections that die without an event', () => {
  test('a tab whose socket is dead connects again, and its write is answered', () =>
    inRoom(
      async (room, [, ben]) => {
        for (const { connection } of present(ben.tab.page).sockets) connection.cut();
        await writeKey(room, ben, 'after', 45_000);
      },
      { people: [{}, { isIsolated: true }] },
    ));

  test('a guest in the hall, and one who waits at the door, notice it too', () =>
    inRoom(async (room, [ana]) => {
      void room.facilitatorActions.setHall(true);
      await room.pass(1_000);
      const dan = room.invite();
      await room.pass(3_000);
      void room.facilitatorActions.setEntry('approval');
      await room.pass(1_000);
      const eva = room.invite();
      await expectWithin(room, 3_000, () => ana.view?.door?.waiting.length, 1);
      for (const { tab } of [dan, eva])
        for (const { connection } of present(tab.page).sockets) connection.cut();
      void room.facilitatorActions.setEntry('open');
      await room.pass(30_000);
      expect([dan, eva].map(({ guest }) => guest?.state.isHostReachable)).toEqual([true, true]);
    }));

  test.each(['closed', 'broken'])(
    'page and replica reopen a %s database, and lose nothing',
    (how) =>
      inRoom(
        async (room, [ana]) => {
          await writeKey(room, ana, 'before');
          if (how === 'closed') ana.browser.dropConnections(() => true);
          else ana.browser.breakConnections();
          await writeKey(room, ana, 'after');
          performAction(ana, { type: 'crash' });
          performAction(ana, { type: 'restart' });
          await writeKey(room, ana, 'restarted', 10_000);
          await expectWithin(room, 2_000, () => storeKeysOn(ana), ['after', 'before', 'restarted']);
        },
        { people: plainDevices(1) },
      ),
  );
});

describe('links', () => {
  test.each([1, 2, 3])(
    'people who scan the code at one moment all link with each other at once (seed %i)',
    (seed) =>
      inLobby(
        async (room) => {
          const linksOf = ({ view }: Person) =>
            view?.members.filter(({ link }) => link?.state === 'up').length;
          await expectWithin(room, 3_000, () => room.people.map(linksOf), Array<number>(7).fill(6));
        },
        { people: plainDevices(7) },
        seed,
      ),
  );

  test('a member whose device has vanished leaves every screen, also that of a latecomer', () =>
    inRoom(
      async (room) => {
        for (const { tab } of room.people.slice(1)) tab.close('vanished');
        const late = room.invite();
        await expectWithin(room, 40_000, () => memberNamesOn(late), ['Ana', 'Finn']);
      },
      { people: plainDevices(5) },
    ));
});

describe('state that was sent only once', () => {
  test('a late watcher sees the store', () =>
    inRoom(async (room, [ana]) => {
      await writeKey(room, ana, 'early');
      await room.pass(1_000);
      const wall = room.invite({}, 'watch');
      await expectWithin(room, 4_000, () => storeKeysOn(wall), ['early']);
    }));

  test('a watcher follows the store of the only seat that is left', () =>
    inRoom(
      async (room, [ana, ben]) => {
        performAction(ben, { type: 'crash' });
        performAction(ben, { type: 'restartWiped' });
        await room.pass(6_000);
        await writeKey(room, ana, 'first');
        await room.pass(1_000);
        await writeKey(room, ana, 'second');
        await expectWithin(room, 4_000, () => storeKeysOn(ben), ['first', 'second']);
      },
      { protocol: 'noconsensus', people: plainDevices(2) },
    ));

  test('all screens show a seat as wiped, although its links were down at that moment', () =>
    inRoom(async (room, [ana, ben, cleo]) => {
      const place = placeOf(ben);
      ben.device.address++;
      performAction(ben, { type: 'crash' });
      performAction(ben, { type: 'restartWiped' });
      const conditions = () => [ana, ben, cleo].map((person) => conditionOn(person, place));
      await expectWithin(room, 30_000, conditions, ['wiped', 'wiped', 'wiped']);
    }));

  test('old and new screens show a removed liar alike', () =>
    inRoom(async (room, [ana, ben]) => {
      const place = placeOf(ben);
      performAction(ben, {
        type: 'behave',
        behaviours: [{ what: 'G1', to: null, with: [], when: null }],
      });
      await expectWithin(room, 2_000, () => ana.view?.seats[place]?.liar, 'declared');
      void room.facilitatorActions.remove(sessionOf(ben).id);
      await room.pass(1_000);
      room.invite();
      await expectRecovery(room);
    }));

  test('a screen that comes after a bot was removed still calls its seat by that name', () =>
    inRoom(
      async (room, [ana]) => {
        void room.facilitatorActions.remove(present(present(ana.view).bots.bots[0]).id);
        await room.pass(1_000);
        const late = room.invite();
        const seats = () => late.view?.seats.map(({ name }) => name).sort();
        await expectWithin(room, 5_000, seats, ['Ana', 'Ben', 'Bot 1']);
      },
      { people: plainDevices(2), bots: 1 },
    ));

  test("bots stay reachable when a deputy's lesson drops them from the room config", () =>
    inRoom(
      async (room, [ana, ben]) => {
        void room.facilitatorActions.delegate(sessionOf(ben).id);
        await room.pass(1_000);
        const choice = { lesson: 'one-list' };
        const start = { type: 'start', choice, holder: null } as const;
        void present(ben.screen?.lessons).controls.dispatch(start);
        await expectWithin(room, 10_000, () => ana.view?.header.epoch, 2);
        ben.tab.reload();
        await room.pass(10_000);
        expect(memberNamesOn(ben)).toEqual(memberNamesOn(ana));
      },
      { people: plainDevices(2), bots: 3 },
    ));
});

describe('groups', () => {
  const five = { people: plainDevices(5) };

  const split = (room: SimulatedRoom) => splitIntoGroups(room, 'raft', [2, 2]);

  test('somebody who opens a closed tab again gets the old seat, and is called back', () =>
    inRoom(async (room, [, ben]) => {
      const { id } = sessionOf(ben);
      await split(room);
      ben.reopens = ben.tab.address;
      ben.tab.close();
      await room.pass(1_000);
      ben.comeBack();
      await expectWithin(room, 10_000, () => ben.screen?.session.id, id);
      await expectRecovery(room);
    }, five));

  test('a member who came during the split has a name afterwards', () =>
    inRoom(async (room, [, ben]) => {
      await split(room);
      room.invite();
      await room.pass(30_000);
      void room.facilitatorActions.callBack();
      await expectWithin(room, 20_000, () => memberNamesOn(ben), [
        'Ana',
        'Ben',
        'Cleo',
        'Dan',
        'Eva',
        'Finn',
      ]);
    }, five));

  if (!isFullSize) return;

  test('latecomers get a cluster although the only earlier member reports one that does not exist', () =>
    inLobby(
      async (room) => {
        const script = new Script(room, parseScriptSetup('1 keys, one by one, result'));
        room.onPoll = () => script.look();
        void room.facilitatorActions.setHall(true);
        await room.pass(2_000);
        script.bringKeys(1);
        await room.pass(3_000);
        void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
        script.forger.add(script.keys, 1);
        await room.pass(5_000);
        expect(script.forger.accusersIn(1)).toBe(1);
        const late = [room.invite(), room.invite()];
        await expectWithin(
          room,
          groupWaitMsMax,
          () => late.map(({ view }) => view?.header.seated),
          [true, true],
        );
        // The key reports a fork, so they were sent elsewhere. In its group, they outvote it after a healing.
        for (const { tab } of late) tab.app?.groupActions?.choose(1);
        await room.pass(5_000);
        void room.facilitatorActions.healGroups();
        await expectCommittingGroups(room, [2]);
      },
      { people: plainDevices(1) },
      108,
    ));

  test('the leader of a group cannot take a seat away, which the wall would not show', () =>
    inLobby(
      async (room, [, ben]) => {
        await splitIntoGroups(room, 'raft', [1]);
        const { screens } = present(ben.tab.app);
        screens.choose(
          present(ben.view).seats.findIndex(({ summary }) => summary?.role === 'leader'),
        );
        const labels = () =>
          screens.current?.view?.leadership?.flatMap(({ actions }) =>
            actions.map(({ label }) => label),
          );
        await expectWithin(room, 2_000, labels, ['Hand over', 'Hand over']);
      },
      { people: plainDevices(2) },
    ));
});

describe('impatient people', () => {
  test.each([true, false])(
    'Back while the seat opens leaves the room, and Forward returns (secure: %s)',
    (isSecure) =>
      inRoom(
        async (room, [ana, ben]) => {
          const { id } = sessionOf(ben);
          for (const address of [roomsPageHash, ben.link, roomsPageHash]) {
            ben.tab.navigate(address);
            await room.pass(2);
          }
          await room.pass(3_000);
          expect([ben.place, memberNamesOn(ana)]).toEqual([{ at: 'home' }, ['Ana', 'Cleo']]);
          for (const address of [ben.link, roomsPageHash, ben.link]) ben.tab.navigate(address);
          await expectWithin(room, 3_000, () => ben.screen?.session.id, id);
        },
        { people: [{}, { isSecure }, {}] },
      ),
  );

  test('a double press on Wipe makes one new member, whose write is answered at once', () =>
    inRoom(async (room, [ana, ben]) => {
      await writeKey(room, ana, 'before');
      performAction(ben, { type: 'crash' });
      performAction(ben, { type: 'restartWiped' });
      performAction(ben, { type: 'restartWiped' });
      await room.pass(2_000);
      expect(memberNamesOn(ana)).toEqual(['Ana', 'Ben', 'Cleo']);
      await writeKey(room, ben, 'after', 8_000);
    }));
});

test("steps by hand show the messages of a student's file, whatever it calls a command", () =>
  inRoom(
    async (room, [ana, ben]) => {
      await writeKey(room, ana, 'first', 15_000);
      void room.facilitatorActions.playByHand();
      await openDesk(room, ...room.people);
      sendCommand(ben, 'put second = x');
      for (let round = 0; round < 4; round++) {
        await room.pass(1_000);
        for (const person of room.people) {
          const ids = deskOn(person)?.rows.map(({ id }) => id) ?? [];
          actAtDesk(person, { type: 'deliver', ids });
        }
      }
      await expectRecovery(room);
    },
    { protocol: 'own' },
  ));

test('after a reload, the answer to an earlier command does not acknowledge a new one', () =>
  inRoom(
    async (room, [ana, ben, cleo]) => {
      await writeKey(room, ben, 'first', 15_000);
      for (const other of [ana, cleo]) performAction(other, { type: 'crash' });
      ben.tab.reload();
      await room.pass(3_000);
      // Both are the first request of their session. Ben's replica executes the old one again, and answers it.
      sendCommand(ben, 'put second = tea');
      for (const other of [ana, cleo]) performAction(other, { type: 'restart' });
      const puts = () => room.world.devices.flatMap(({ acknowledgedPuts }) => acknowledgedPuts);
      await expectWithin(room, 30_000, () => puts().map(({ key }) => key), ['first', 'second']);
      expect(new Set(puts().map(({ index }) => index)).size).toBe(2);
    },
    { protocol: 'own' },
  ));

test('a request to enter that arrives after a newer one does not shut its tab out', () =>
  inRoom(async (room, [, ben]) => {
    const requests: SimulatedSocket[] = [];
    const send = SimulatedSocket.prototype.send;
    using spy = vi.spyOn(SimulatedSocket.prototype, 'send');
    spy.mockImplementation(function (message) {
      // The tab gives this connection up after 10 s.
      if (String(message).includes('"proof"') && requests.push(this) === 1)
        this.connection.stall(15_000);
      send.call(this, message);
    });
    ben.tab.reload();
    await room.pass(25_000);
    expect(present(ben.view).header.signaling.state).toBe('connected');
    expect(requests).toHaveLength(3);
  }));

describe('large rooms', () => {
  test('forty sockets that make no link do not cut watchers off from the cluster', () =>
    inRoom(async (room, [ana]) => {
      const screens = [room.invite({}, 'watch'), room.invite({}, 'watch')];
      await expectWithin(room, 15_000, () => screens.map(({ view }) => view?.header.epoch), [1, 1]);
      for (let i = 0; i < 40; i++) void new SilentSocket(room, testIdentity(`Key ${i}`));
      await expectWithin(room, 15_000, () => memberNamesOn(ana).length, 45);
      // A relay tree would have dropped the watchers' links by then.
      await room.pass(20_000);
      await writeKey(room, ana, 'lunch', 5_000);
      await expectWithin(room, 2_000, () => screens.map(storeKeysOn), [['lunch'], ['lunch']]);
    }));

  test('with a relay tree, a member is gone whom the server loses before its links end', () =>
    inRoom(async (room, [ana, , cleo]) => {
      void sessionOf(ana).config.store.update(() => ({ relayed: true }));
      await room.pass(1_000);
      for (const { connection } of present(cleo.tab.page).channels) connection?.stall(1_000);
      cleo.tab.close();
      await expectWithin(room, 15_000, () => memberNamesOn(ana), ['Ana', 'Ben']);
    }));
});
