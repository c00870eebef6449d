/** Each part that the session and the screen join gets its call. Other stories look closely at each of these parts. */
import { expect, test } from 'vitest';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import { press, requestEpoch, startLying, writeKey } from '../helpers/actions.ts';
import {
  convictedNamesOn,
  epochOn,
  expectEvent,
  seatOn,
  sessionOf,
  viewOf,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  inOrderedRoom,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

test('a new epoch stops the old replicas', () =>
  inRoom(async (room, [ana]) => {
    requestEpoch(ana, { state: 'empty' });
    await expectOnScreens(room, room.people, epochOn, 2);
    await room.pass(2_000);
    expect(room.world.inspectReplicas()).toHaveLength(3);
  }));

test('a replica that starts in a frozen room is frozen', () =>
  inRoom(async (room, [, ben]) => {
    const conditionOn = (viewer: Person) => seatOn(viewer, ben)?.condition;
    void room.facilitatorActions.freeze(true);
    await expectOnScreens(room, room.people, conditionOn, 'frozen');
    ben.tab.reload();
    await room.pass(5_000);
    expect(room.people.map(conditionOn)).toEqual(['frozen', 'frozen', 'frozen']);
  }));

test('a removal stops the replica in that tab', () =>
  inRoom(async (room, [, ben]) => {
    void room.facilitatorActions.remove(sessionOf(ben).id);
    await expectWithin(room, screenWaitMsMax, () => room.world.inspectReplicas().length, 2);
  }));

test('a watcher who asks for a seat starts a replica', () =>
  inRoom(async (room) => {
    const dan = room.invite({}, 'watch');
    await expectOnScreens(room, [dan], epochOn, 1);
    expect(room.world.inspectReplicas()).toHaveLength(3);
    present(dan.screen).seatChoice.choose(true);
    await expectWithin(room, screenWaitMsMax, () => room.world.inspectReplicas().length, 4);
  }));

test('the lobby has the report of each device', () =>
  inLobby(async (room) => {
    const reportsOn = ({ view }: Person) => view?.members.filter(({ device }) => device).length;
    await expectOnScreens(room, room.people, reportsOn, 3);
  }));

test('a screen counts messages, checks linearizability, and has the state of its storage', () =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'lunch', screenWaitMsMax);
    await waitFor(room, screenWaitMsMax, () => viewOf(ana).counts);
    present(ana.screen).startLinearizabilityCheck(false);
    await expectOnScreens(room, [ana], ({ view }) => view?.linearizability.state, 'done');
    expect(viewOf(ana).vitals.storage).toMatch(/persisted|best effort/);
  }));

test('[T6] a secret crash and a secret lie reach the other screens when the roles are revealed', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben, cleo]) => {
    const declaredOn = ({ view }: Person) =>
      view?.forensics?.budget.declared.map(({ name }) => name);
    const conditionOn = (viewer: Person) => seatOn(viewer, cleo)?.condition;
    for (const person of [ben, cleo]) sessionOf(person).setSecret(true);
    await startLying(room, ben, { what: 'PB23' });
    await press(room, cleo, 'Crash');
    await room.pass(2_000);
    expect(declaredOn(ana)).toEqual([]);
    expect(conditionOn(ana)).toBe('running');

    for (const person of [ben, cleo]) sessionOf(person).setSecret(false);
    await expectOnScreens(room, [ana], declaredOn, ['Ben']);
    await expectOnScreens(room, [ana], conditionOn, 'crashed');
  }));

test('a conviction has its line among the events', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await startLying(room, ben, { what: 'PB23' });
    await writeKey(room, ana, 'lunch');
    await expectOnScreens(room, [ana], convictedNamesOn, ['Ben']);
    await expectEvent(room, ana, /Ben.* convicted/);
  }));
