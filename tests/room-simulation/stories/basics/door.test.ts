/** The door of a room: names, the lock, approval, removal, and sockets that never make a link. */
import { expect, test } from 'vitest';
import { present } from '../../../setup/present.ts';
import { testIdentity } from '../../../signaling/test-identity.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { performAction, writeKey } from '../helpers/actions.ts';
import { enterName, tryToJoin, entryPageOn, SilentSocket } from '../helpers/guests.ts';
import {
  epochOn,
  storeKeysOn,
  memberNamesOn,
  sessionOf,
  viewOf,
  waitForLeader,
} from '../helpers/screen.ts';
import { expectOnScreens, inLobby, inRoom, plainDevices, waitFor } from '../helpers/story.ts';

const alone = { people: plainDevices(1) };

/** The rows of the sheet *People*. */
const statesOn = ({ view }: Person) => view?.people.all.map(({ state }) => state).sort();
const isLockedOn = ({ view }: Person) => view?.header.locked;

/** Gives the order, and lets it reach the server. */
async function setEntry(room: SimulatedRoom, entry: 'open' | 'approval' | 'locked'): Promise<void> {
  void room.facilitatorActions.setEntry(entry);
  await room.pass(1_000);
}

/** Waits until `guest` waits at the door, with one number on both screens, and lets it in. Resolves to its row. */
async function letIn(room: SimulatedRoom, guest: Person) {
  const row = await waitFor(room, 5_000, () => room.founder.view?.door?.waiting[0]);
  const detail = `You are ${guest.name}, number ${row.number}.`;
  await expectOnScreens(room, [guest], ({ place }) => place, {
    at: 'notice',
    notice: 'waiting',
    detail,
  });
  void room.facilitatorActions.admit([row.id]);
  await expectOnScreens(room, [guest], memberNamesOn, ['Ana', 'Ben']);
  return row;
}

test('a name that is taken is refused, and a guest whom the facilitator removes leaves the lobby', () =>
  inLobby(async (room, [ana]) => {
    const ben = await tryToJoin(room, 'Ben', 'Ana');
    await expectOnScreens(room, [ben], entryPageOn, 'nameTaken');
    ben.tab.app?.askName(viewOf(ana).header.code);
    await enterName(room, ben);
    await expectOnScreens(room, [ana, ben], memberNamesOn, ['Ana', 'Ben']);
    void room.facilitatorActions.remove(sessionOf(ben).id);
    await expectOnScreens(room, [ben], entryPageOn, 'removed');
    await expectOnScreens(room, [ana], memberNamesOn, ['Ana']);
  }, alone));

test('a guest who is removed from a running room is told so, and stays out', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    void room.facilitatorActions.remove(sessionOf(cleo).id);
    await expectOnScreens(room, [cleo], entryPageOn, 'removed');
    await waitForLeader(room, [ana, ben]);
    await writeKey(room, ana, 'without');
    await expectOnScreens(room, [ana, ben], storeKeysOn, ['without']);
    cleo.tab.reload();
    await room.pass(3_000);
    expect([entryPageOn(cleo), memberNamesOn(ana)]).toEqual(['removed', ['Ana', 'Ben']]);
  }));

test('[T7] a lock admits the absent and no spare key, also after a reload and a restart of the server', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    const spare = sessionOf(cleo).id;
    const lookedIn = testIdentity('Eve');
    const socket = new SilentSocket(room, lookedIn);
    expect(await socket.answer(room)).toMatchObject({ type: 'joined' });
    socket.link.close();
    for (const { tab } of [ben, cleo]) tab.close();
    await expectOnScreens(room, [ana], memberNamesOn, ['Ana']);
    await room.pass(2_000);
    ana.tab.reload();
    await expectOnScreens(room, [ana], statesOn, ['absent', 'absent', 'here']);
    await setEntry(room, 'locked');
    void room.facilitatorActions.remove(spare);
    await expectOnScreens(room, [ana], statesOn, ['absent', 'here', 'removed']);

    room.world.server.stop('killed');
    await room.pass(500);
    room.world.server.start();
    ben.comeBack();
    await expectOnScreens(room, [ana, ben], memberNamesOn, ['Ana', 'Ben']);
    cleo.tab = cleo.tab.duplicate();
    await expectOnScreens(room, [cleo], entryPageOn, 'removed');
    const again = new SilentSocket(room, lookedIn);
    expect(await again.answer(room)).toMatchObject({ error: 'room-locked' });

    void room.facilitatorActions.admit([spare]);
    await expectOnScreens(room, [ana], statesOn, ['absent', 'here', 'here']);
    await room.pass(1_000);
    cleo.tab.navigate(cleo.link);
    await expectOnScreens(room, room.people, memberNamesOn, ['Ana', 'Ben', 'Cleo']);
  }));

test('[T7] a guest waits for approval', () =>
  inLobby(async (room, [ana]) => {
    await setEntry(room, 'approval');
    const ben = room.invite();
    await room.pass(3_000);
    expect(memberNamesOn(ana)).toEqual(['Ana']);
    expect(await letIn(room, ben)).toMatchObject({ name: 'Ben', wiped: false });
  }, alone));

test('[T7] a locked room refuses a stranger until it opens, and a member that wiped its disk waits for approval', () =>
  inRoom(
    async (room, [, ben]) => {
      await setEntry(room, 'locked');
      await expectOnScreens(room, room.people, isLockedOn, true);
      const eve = await tryToJoin(room, 'Eve');
      await expectOnScreens(room, [eve], entryPageOn, 'roomLocked');
      performAction(ben, { type: 'crash' });
      performAction(ben, { type: 'restartWiped' });
      expect(await letIn(room, ben)).toMatchObject({ name: 'Ben', wiped: true });
      const why = await waitFor(room, 5_000, () => ben.view?.header.unseatedBecause);
      expect(why).toMatch(/^Your disk was wiped/);

      await setEntry(room, 'open');
      await expectOnScreens(room, room.people, isLockedOn, false);
      eve.tab.navigate(eve.link);
      await enterName(room, eve);
      await expectOnScreens(room, [eve], epochOn, 1);
      expect(viewOf(eve).header.seated).toBe(false);
    },
    { people: plainDevices(2) },
  ));

test('[T7] silent sockets do not block Start, and one order removes them', () =>
  inLobby(
    async (room, [ana, ben]) => {
      const sockets = ['Eve', 'Max', 'Zed'].map(
        (name) => new SilentSocket(room, testIdentity(name)),
      );
      await expectOnScreens(room, [ana], memberNamesOn, ['Ana', 'Ben', 'Eve', 'Max', 'Zed']);
      expect(viewOf(ana).seatPlan.people).toHaveLength(2);
      void room.facilitatorActions.start();
      const rosterOn = ({ view }: Person) => view?.seats.map(({ name }) => name);
      await expectOnScreens(room, [ana, ben], rosterOn, ['Ana', 'Ben']);

      await expectOnScreens(room, [ana], ({ view }) => view?.door?.guests.length, 4);
      const [first, ...later] = present(viewOf(ana).door).guests;
      expect(first).toMatchObject({ name: 'Ben' });
      expect(sockets.map(({ link }) => link.isOpen)).toEqual([true, true, true]);
      void room.facilitatorActions.removeAll(later.map(({ id }) => id));
      await room.pass(1_000);
      expect(viewOf(ana).door).toMatchObject({ entry: 'approval' });
      expect(sockets.map(({ link }) => link.isOpen)).toEqual([false, false, false]);
      const back = new SilentSocket(room, testIdentity('Eve again'));
      expect(await back.answer(room)).toEqual({ type: 'wait' });
    },
    { people: plainDevices(2) },
  ));
