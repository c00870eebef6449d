/** Each part that the session and the screen join gets its call. Other stories look closely at each of these parts. */
import { expect, test } from 'vitest';
import { writeLineOf } from '#ui/panels/controls/commands/write-line.ts';
import { dockLineText } from '#ui/panels/controls/dock-line.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';
import {
  press,
  requestEpoch,
  sendCommand,
  setClockRate,
  startLying,
  startNextEpoch,
  writeKey,
} from '../helpers/actions.ts';
import {
  commandLineOn,
  convictedNamesOn,
  deviceFaultsOn,
  epochOn,
  expectEvent,
  expectSameLogs,
  peopleExcept,
  replicaNamesOn,
  seatOn,
  sessionOf,
  storeKeysOn,
  viewOf,
  waitForLeader,
} from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectText,
  expectWithin,
  inLobby,
  inOrderedRoom,
  inRoom,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';
import { harmIn } from '#runtime/cluster/verdicts.ts';
import { openTimeline } from '../helpers/timeline.ts';

/** The line of the dock's card *Write*. */
function writeLineOn(viewer: Person): string {
  const people = { nameOf: () => '', isSelf: () => false };
  const context = { run: { moments: [] }, people, findLostWrites: null };
  return dockLineText(writeLineOf(viewOf(viewer), context));
}

test('a new epoch ends the old replicas, their cuts and their commands, and keeps a wrong clock', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    setClockRate([cleo], 0.01);
    await writeKey(room, ana, 'answered', screenWaitMsMax);
    await press(room, ben, 'Cut off');
    sendCommand(ben, 'put lost = x');
    await room.pass(500);
    requestEpoch(ana, { state: 'empty' });
    await expectOnScreens(room, room.people, epochOn, 2);
    await expectEvent(room, ben, 'Cluster 2 begins');
    expect(commandLineOn(ben, 'put lost = x')).toMatchObject({ state: 'unknown' });
    expect(writeLineOn(ana)).toBe('Press a word, and see how it spreads.');
    expect(writeLineOn(ben)).toContain('got no answer');
    await writeKey(room, ben, 'lunch', screenWaitMsMax);
    expect(writeLineOn(ben)).toContain('is acknowledged');
    // *Look back* begins with the first cluster, not with the lobby.
    expect(present(ana.screen).timeTravel.run.moments[0]?.picture.seats).toHaveLength(3);
    expect(room.world.inspectReplicas()).toHaveLength(3);
    expect(deviceFaultsOn(ana, cleo)).toEqual(['slow clock 1/100×']);
  }));

test('a latecomer gets the carried store, although all the others have reloaded', () =>
  inRoom(async (room, [ana]) => {
    await writeKey(room, ana, 'carried', screenWaitMsMax);
    await startNextEpoch(room, { state: 'carried' });
    await writeKey(room, ana, 'later', screenWaitMsMax);
    for (const { tab } of room.people) tab.reload();
    await room.pass(3_000);
    room.invite();
    await expectWithin(room, screenWaitMsMax, () => room.world.inspectReplicas().length, 4);
  }));

test('a room writes by itself, and its founder grants a latecomer', () =>
  inRoom(
    async (room, [ana]) => {
      await waitFor(room, screenWaitMsMax, () => storeKeysOn(ana).includes('lunch'));
      room.invite();
      await room.pass(3_000);
      expect((await expectSameLogs(room, [ana])).join()).toContain('add a new writer');
    },
    { keepWriting: true },
  ));

test('a roll call frees the seat of the person who does not answer', () =>
  inRoom(async (room, [ana, ben]) => {
    const stepOn = ({ view }: Person) => view?.rollCall?.step;
    void room.facilitatorActions.startRollCall();
    await expectOnScreens(room, [ben], stepOn, 'asked');
    present(ben.screen).answerRollCall(present(viewOf(ana).rollCall?.code));
    await expectOnScreens(room, [ben], stepOn, 'right');
    void room.facilitatorActions.finishRollCall();
    await expectOnScreens(room, [ana, ben], epochOn, 2);
    expect(replicaNamesOn(ben)).not.toContain('Cleo');
  }));

test('a screen says why a press has no effect', () =>
  inLobby(async (room, [ana, ben]) => {
    const problemOn = (viewer: Person) => () => viewOf(viewer).header.problem;
    sendCommand(ben, 'put early = x');
    await expectText(room, problemOn(ben), 'No cluster runs yet');
    present(ana.screen).setProblem('The order has failed.');
    await expectText(room, problemOn(ana), 'The order has failed.');
  }));

test('a replica that starts in a frozen room is frozen', () =>
  inRoom(async (room, [, ben]) => {
    const conditionOn = (viewer: Person) => seatOn(viewer, ben)?.condition;
    void room.facilitatorActions.freeze(true);
    await expectOnScreens(room, room.people, conditionOn, 'frozen');
    await expectEvent(room, ben, 'Ana froze the room');
    ben.tab.reload();
    await room.pass(5_000);
    expect(room.people.map(conditionOn)).toEqual(['frozen', 'frozen', 'frozen']);
  }));

test('a removal stops the replica in that tab', () =>
  inRoom(async (room, [, ben, cleo]) => {
    void room.facilitatorActions.remove(sessionOf(ben).id);
    await expectWithin(room, screenWaitMsMax, () => room.world.inspectReplicas().length, 2);
    await expectEvent(room, cleo, 'The link to Removed guest is gone');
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
    expect((await openTimeline(room, ana)).last?.verdict).toBe('ok');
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

test('a declared lie and its conviction have their lines among the events', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await startLying(room, ben, { what: 'PB23' });
    await expectEvent(room, ana, /Ben.* (declare|Byzantine)/);
    await writeKey(room, ana, 'lunch');
    await expectOnScreens(room, [ana], convictedNamesOn, ['Ben']);
    await expectEvent(room, ana, /Ben.* convicted/);
  }));

test('the screens of Raft notice the two logs that a lying leader has made', () =>
  inRoom(async (room) => {
    const leader = await waitForLeader(room, room.people);
    const [victim, other] = peopleExcept(room.people, leader) as [Person, Person];
    await startLying(room, leader, { what: 'RB5', to: [victim] });
    sendCommand(other, 'put colour = plum');
    await expectOnScreens(
      room,
      room.people,
      ({ view }) => view && harmIn(view)?.type,
      'disagreement',
    );
  }));
