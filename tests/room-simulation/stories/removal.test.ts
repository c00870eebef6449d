/** Nothing of a removed key stays, however many there are, and a roll call finds those who came among the students. */
import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { whoseValueWinsLesson } from '#features/workshop/lessons/content/crashes/whose-value-wins.ts';
import { csvByPerson } from '#features/workshop/ui/results/csv.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { rollCallLimits } from '#runtime/room/roll-call/tally.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';
import RollCallSheet from '#ui/panels/people/RollCallSheet.svelte';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { testIdentity } from '../../signaling/test-identity.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { storeValue, writeKey } from './helpers/actions.ts';
import { renderToText } from './helpers/components.ts';
import { entryPageOn, SilentSocket } from './helpers/guests.ts';
import {
  becomeWall,
  giveLecturerCommand,
  pairRemote,
  pressNext,
  roomLessonsOf,
  skipVote,
  startLesson,
} from './helpers/lessons.ts';
import { epochOn, guestOf, replicaNamesOn, sessionOf, storeOn, viewOf } from './helpers/screen.ts';
import { enterWithKeys, type ScriptedKey } from './helpers/scripted-keys.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  inRoom,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const onlyTheWall = { people: plainDevices(1) };
const quiz: Agenda = {
  version: 1,
  title: 'Quiz',
  items: [{ type: 'question', text: 'Of five?', answers: ['Two', 'Three'], right: 1, why: '' }],
};

type Voter = Pick<ScriptedKey, 'guest'>;

const idsOf = (keys: readonly ScriptedKey[]): MemberId[] => keys.map(({ id }) => id);

async function openHall(room: SimulatedRoom): Promise<void> {
  void room.facilitatorActions.setHall(true);
  await becomeWall(room);
}

async function enterHall(room: SimulatedRoom): Promise<Person> {
  const person = room.invite();
  await expectOnScreens(room, [person], ({ guest }) => guest?.state.name, person.name);
  return person;
}

const startQuiz = (room: SimulatedRoom) =>
  startLesson(room, room.founder, { agenda: quiz, index: 0 }, { isScored: true, isByName: true });

async function vote(room: SimulatedRoom, voters: readonly Voter[], answer: number): Promise<void> {
  for (const { guest } of voters) {
    const { turn } = await waitFor(room, screenWaitMsMax, () => guest.state.view.lesson?.question);
    guest.vote({ turn, answer });
  }
  await waitFor(room, screenWaitMsMax, () =>
    voters.every(({ guest }) => guest.state.own.vote?.answer === answer),
  );
}

/** What a facilitator would save: the counts of the first question, and the names in the table by person. */
function filesOn({ screen }: Person) {
  const { controller, nameOf } = screen?.lessons ?? {};
  if (!controller || !nameOf) return null;
  const { records, ballots } = controller;
  const rows = csvByPerson(records, ballots, (id) => ballots.names.get(id) ?? '').split('\r\n');
  return {
    counts: records[0]?.polls[0]?.answers.map(({ count }) => count),
    names: rows.slice(1, -1).map((row) => row.split('"')[1]),
  };
}

/** The bars on the screen of a guest, and the names of the best. */
function resultOn({ guest }: Voter) {
  const { lesson, summary } = guest.state.view;
  return {
    bars: (lesson?.poll ?? lesson?.record?.polls[0])?.answers.map(({ count }) => count),
    best: (lesson ?? summary)?.topScores?.map(({ name }) => name),
  };
}

async function reload(room: SimulatedRoom, person: Person): Promise<void> {
  person.tab.reload();
  await room.pass(500);
  await waitFor(
    room,
    screenWaitMsMax,
    () => person.view?.door && person.screen?.lessons?.controller,
  );
}

test('[T6] removed keys count in no result, and an undo after a reload brings their votes back', () =>
  inLobby(async (room, [wall]) => {
    await openHall(room);
    const [student] = await enterWithKeys(room, 'Student', 1);
    await enterWithKeys(room, 'Undecided', 1);
    const keys = await enterWithKeys(room, 'RUDE', 3);
    await startQuiz(room);
    await vote(room, [present(student), ...keys.slice(0, 1)], 1);
    await vote(room, keys.slice(1), 0);
    present(keys[0]).leave();
    void room.facilitatorActions.removeAll(idsOf(keys));
    const answered = () => roomLessonsOf(wall).view?.progress.answered;
    await expectWithin(room, screenWaitMsMax, answered, 1);
    await skipVote(room, wall);
    const result = () => resultOn(present(student));
    await expectWithin(room, screenWaitMsMax, result, { bars: [0, 1], best: ['Student 0'] });
    expect(filesOn(wall)).toEqual({ counts: [0, 1], names: ['Student 0'] });

    await reload(room, wall);
    await room.pass(5_000);
    expect(filesOn(wall)).toEqual({ counts: [0, 1], names: ['Student 0'] });
    expect(viewOf(wall).door).toMatchObject({ waiting: [], removedCount: 3 });
    void room.facilitatorActions.admit(present(viewOf(wall).door).lastRemoved);
    await expectWithin(room, screenWaitMsMax, () => result().bars, [2, 2]);
    await expectWithin(room, screenWaitMsMax, () => viewOf(wall).hall.count, 4);
  }, onlyTheWall));

test('[T6] a remote removes more keys than the door can name, after the lesson; none returns when the door opens', () =>
  inLobby(async (room, [wall]) => {
    await openHall(room);
    const remote = await pairRemote(room);
    const [student, sleeper] = await enterWithKeys(room, 'Student', 2);
    const keys = await enterWithKeys(room, 'RUDE', 3);
    await startQuiz(room);
    await vote(room, [present(student), present(sleeper), ...keys], 1);
    await pressNext(room, wall, 'Go on');
    await giveLecturerCommand(room, wall, { type: 'finish' });
    for (const gone of [sleeper, keys[0]]) present(gone).leave();
    const fillers = bySuiteSize({ quick: 257, full: 1_400 });
    for (let i = 0; i < fillers; i++) void new SilentSocket(room, testIdentity(`Filler ${i}`));
    await expectWithin(room, 60_000, () => viewOf(remote).hall.count, fillers + 3);

    const later = viewOf(remote).hall.guests.filter(({ name }) => !name.startsWith('Student'));
    void present(remote.screen).facilitatorActions.removeAll(later.map(({ id }) => id));
    const students = ['Student 0', 'Student 1'];
    const best = () => resultOn(present(student)).best?.toSorted();
    await expectWithin(room, screenWaitMsMax, best, students);
    await expectOnScreens(room, [wall, remote], filesOn, { counts: [0, 2], names: students });
    const isOneWaiting = () => keys.some(({ connection }) => connection.state.state === 'waiting');
    await expectWithin(room, screenWaitMsMax, isOneWaiting, true);

    void room.facilitatorActions.setEntry('open');
    await enterWithKeys(room, 'Late', 1);
    await room.pass(3_000);
    for (const { view } of [wall, remote]) {
      expect(
        present(view)
          .hall.guests.map(({ name }) => name)
          .sort(),
      ).toEqual(['Late 0', ...students]);
      expect(present(view).door).toMatchObject({ entry: 'open', waiting: [] });
    }
    expect(best()).toEqual(students);
  }, onlyTheWall));

test('[T6] what a removed guest wrote from the hall is hidden on all screens, also if the wall has reloaded', () =>
  inRoom(async (room, [wall, ben, cleo]) => {
    void room.facilitatorActions.setHall(true);
    await room.pass(1_000);
    const [student] = await enterWithKeys(room, 'Student', 1);
    const keys = await enterWithKeys(room, 'Key', 1);
    await storeValue(room, wall, 'topic', 'quorums');
    present(student).guest.write({ key: 'mine', value: 'honest' });
    present(keys[0]).guest.write({ key: 'RUDE', value: 'RUDE' });
    const honest = { topic: 'quorums', mine: 'honest' };
    await expectOnScreens(room, [ben], storeOn, { ...honest, RUDE: 'RUDE' });
    await room.pass(3_000);
    await reload(room, wall);
    void room.facilitatorActions.remove(present(keys[0]).id);
    const hidden = { ...honest, '(hidden)': '(hidden)' };
    await expectOnScreens(room, [wall, ben, cleo], storeOn, hidden);
    void room.facilitatorActions.admit(idsOf(keys));
    await expectOnScreens(room, [wall, ben, cleo], storeOn, { ...honest, RUDE: 'RUDE' });
  }));

test('[T6] a deputy’s removal hides what a guest wrote from the hall, also while the wall is away', () =>
  inRoom(async (room, [wall, ben, cleo]) => {
    void room.facilitatorActions.delegate(present(ben.memberId));
    void room.facilitatorActions.setHall(true);
    await room.pass(1_000);
    const [first, second, student] = await enterWithKeys(room, 'Key', 3);
    void room.facilitatorActions.remove(present(first).id);
    await room.pass(2_000);
    const long = 'honest '.repeat(11).trim();
    present(student).guest.write({ key: 'mine', value: long });
    await expectOnScreens(room, [cleo], storeOn, { mine: long });
    const loggedOn = ({ view }: Person) => view?.seats[0]?.summary?.log.at(-1)?.batch.command;
    expect(loggedOn(cleo)).toMatchObject({
      value: expect.stringMatching(/^honest.*…$/) as unknown,
    });
    present(second).guest.write({ key: 'RUDE', value: 'RUDE' });
    await expectOnScreens(room, [ben, cleo], storeOn, { mine: long, RUDE: 'RUDE' });
    await room.pass(3_000);
    wall.setNetwork('offline');
    void present(ben.screen).facilitatorActions.remove(present(second).id);
    await expectOnScreens(room, [ben, cleo], storeOn, { mine: long, '(hidden)': '(hidden)' });
    wall.setNetwork('online');
    await expectOnScreens(room, [wall, ben, cleo], storeOn, { mine: long, '(hidden)': '(hidden)' });
  }));

const codeOn = (room: SimulatedRoom, wall: Person) =>
  waitFor(room, screenWaitMsMax, () => wall.view?.rollCall?.code);
const otherThan = (code: string): string => (code === '00000000' ? '00000001' : '00000000');

async function answer(room: SimulatedRoom, { guest }: Voter, code: string) {
  await waitFor(room, screenWaitMsMax, () => guest.state.rollCall);
  guest.answerRollCall(code);
  return waitFor(
    room,
    screenWaitMsMax,
    () => guest.state.rollCall !== 'sending' && guest.state.rollCall,
  );
}

test('[T7] a roll call from the remote outlasts a reload of the wall, keeps those who answer, and lets a sleeper back in', () =>
  inLobby(async (room, [wall]) => {
    await openHall(room);
    const remote = await pairRemote(room);
    const keys = [...(await enterWithKeys(room, 'RUDE', 2))];
    const cleo = await enterHall(room);
    const dan = await enterHall(room);
    const student = { guest: guestOf(cleo) };
    keys.push(...(await enterWithKeys(room, 'RUDER', 1)));
    await startQuiz(room);
    await vote(room, [...keys, student, { guest: guestOf(dan) }], 1);
    await pressNext(room, wall, 'Go on');
    dan.device.sleep();

    const { startRollCall, finishRollCall } = present(remote.screen).facilitatorActions;
    void startRollCall();
    const code = await codeOn(room, wall);
    expect(await answer(room, student, otherThan(code))).toBe('wrong');
    expect(await answer(room, student, code)).toBe('right');
    const guesser = present(keys[0]);
    for (let i = 0; i < rollCallLimits.triesPerKey; i++)
      await answer(room, guesser, otherThan(code));
    expect(await answer(room, guesser, code)).toBe('no tries left');
    const known = [
      sessionOf(remote).roomConfig,
      viewOf(remote).rollCall,
      present(keys[1]).guest.state,
    ];
    expect(JSON.stringify(known)).not.toContain(code);
    await reload(room, wall);
    expect(await codeOn(room, wall)).toBe(code);
    await expectOnScreens(room, [wall, remote], ({ view }) => view?.rollCall?.count?.answered, 1);

    void finishRollCall();
    await expectWithin(room, screenWaitMsMax, () => resultOn(student), {
      bars: [0, 1],
      best: ['Cleo'],
    });
    expect(student.guest.state).toMatchObject({ name: 'Cleo', rollCall: null, own: { score: 1 } });
    dan.comeBack();
    await expectWithin(room, 30_000, () => dan.tab.app?.signaling.state, 'waiting');
    const number = applicantNumberOf(guestOf(dan).id);
    expect(viewOf(wall).door).toMatchObject({ entry: 'approval', waiting: [], removedCount: 4 });
    const found = room.facilitatorActions.findRemoved(number);
    expect(found).toEqual([{ id: guestOf(dan).id, name: 'Da…', number }]);
    void room.facilitatorActions.admit([guestOf(dan).id]);
    const result = () => resultOn({ guest: guestOf(dan) });
    await expectWithin(room, screenWaitMsMax, result, { bars: [0, 2], best: ['Cleo', 'Dan'] });
  }, onlyTheWall));

test('[T7] a cancelled roll call changes nothing; members answer the next, and the cluster goes on without the others', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const stepOn = ({ view }: Person) => view?.rollCall?.step ?? null;
    await storeValue(room, ben, 'mine', 'honest');
    await storeValue(room, cleo, 'hers', 'RUDE');
    const { door } = sessionOf(ana);
    void room.facilitatorActions.startRollCall();
    const first = await codeOn(room, ana);
    await expectOnScreens(room, [ben, cleo], stepOn, 'asked');
    present(cleo.screen).answerRollCall(first);
    await expectOnScreens(room, [cleo], stepOn, 'right');
    void room.facilitatorActions.cancelRollCall();
    await expectOnScreens(room, room.people, ({ view }) => view?.rollCall, null);
    expect(sessionOf(ana).door).toEqual(door);

    void room.facilitatorActions.startRollCall();
    const code = await codeOn(room, ana);
    await expectOnScreens(room, [ben, cleo], stepOn, 'asked');
    present(ben.screen).answerRollCall(code);
    present(cleo.screen).answerRollCall(first);
    await expectWithin(room, screenWaitMsMax, () => [ben, cleo].map(stepOn), ['right', 'wrong']);
    void room.facilitatorActions.finishRollCall();
    await expectOnScreens(room, [cleo], entryPageOn, 'removed');
    await expectOnScreens(room, [ana, ben], epochOn, 2);
    await expectOnScreens(room, [ana, ben], (one) => replicaNamesOn(one).sort(), [
      'Ana',
      'Ben',
      'a bot',
    ]);
    await expectOnScreens(room, [ana, ben], storeOn, { mine: 'honest', '(hidden)': '(hidden)' });
  }));

test('[T7] a removal of many from the remote frees the seats and keeps the store, and its bot lives on the wall', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const remote = await pairRemote(room);
    await storeValue(room, ben, 'mine', 'honest');
    const { removeAll, removalEmptiesStore } = present(remote.screen).facilitatorActions;
    const later = [sessionOf(cleo).id];
    expect(removalEmptiesStore(later)).toBe(false);
    void removeAll(later);
    await expectOnScreens(room, [ana, ben], epochOn, 2);
    expect(replicaNamesOn(ben)).not.toContain('Removed guest');
    await expectOnScreens(room, [ana, ben], storeOn, { mine: 'honest' });
    expect(sessionOf(ana).roomConfig?.bots.map(({ tab }) => tab)).toEqual([sessionOf(ana).id]);
  }));

test('[T7] a single removal leaves the seat; a removal of many frees it too, and warns if the quorum goes', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { remove, removeAll, removalEmptiesStore } = room.facilitatorActions;
    const later = [sessionOf(ben).id];
    void remove(sessionOf(cleo).id);
    await room.pass(3_000);
    expect([epochOn(ana), replicaNamesOn(ana).sort()]).toEqual([
      1,
      ['Ana', 'Ben', 'Removed guest'],
    ]);
    expect(removalEmptiesStore(later)).toBe(true);
    void removeAll(later);
    await expectOnScreens(room, [ana], epochOn, 2);
    await writeKey(room, ana, 'again', screenWaitMsMax);
    expect(replicaNamesOn(ana).sort()).toEqual(['Ana', 'a bot', 'a bot']);
  }));

test('[T7] if the removed had the quorum, a roll call says so, and starts an empty cluster', () =>
  inRoom(async (room, [ana]) => {
    void room.facilitatorActions.startRollCall();
    await codeOn(room, ana);
    const props = { rollCall: present(viewOf(ana).rollCall), actions: room.facilitatorActions };
    expect(renderToText(RollCallSheet, props)).toContain('starts again with an empty store');
    void room.facilitatorActions.finishRollCall();
    await expectOnScreens(room, [ana], epochOn, 2);
    await writeKey(room, ana, 'again', screenWaitMsMax);
    expect(replicaNamesOn(ana).sort()).toEqual(['Ana', 'a bot', 'a bot']);
  }));

/** The wall calls the roll, and of the members only `staying` answer. */
async function keepMembers(room: SimulatedRoom, staying: readonly Person[]): Promise<void> {
  const stepOn = ({ view }: Person) => view?.rollCall?.step;
  void room.facilitatorActions.startRollCall();
  const code = await codeOn(room, room.founder);
  await expectOnScreens(room, staying, stepOn, 'asked');
  for (const { screen } of staying) present(screen).answerRollCall(code);
  await expectOnScreens(room, staying, stepOn, 'right');
  void room.facilitatorActions.finishRollCall();
}

test('[T7] a roll call during a quiz takes the seats too, and a long list of approvals removes nobody', () =>
  inRoom(async (room, [ana, ben]) => {
    await startQuiz(room);
    await keepMembers(room, [ben]);
    await expectOnScreens(room, [ana, ben], epochOn, 2);
    expect(replicaNamesOn(ana)).not.toContain('Removed guest');
    expect(roomLessonsOf(ben).view?.phase).toBe('ask');

    const crowd = Array.from({ length: policyLimits.admittedMax }, (_, i) => replicaIdOfNumber(i));
    void room.facilitatorActions.admit(crowd);
    const { moderation, id } = sessionOf(ben);
    await waitFor(room, screenWaitMsMax, () => !crowd.some((one) => moderation.isRemoved(one)));
    expect(moderation.isRemoved(id)).toBe(false);
  }));

test('[T7] a lesson goes on without a player whom a roll call has removed', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    const { id: removed } = sessionOf(cleo);
    const hasRole = () => roomLessonsOf(ana).workshop?.run?.cast.some(({ id }) => id === removed);
    await startLesson(room, ana, whoseValueWinsLesson);
    await waitFor(room, screenWaitMsMax, hasRole);
    await keepMembers(room, [ben]);
    await expectOnScreens(room, [cleo], entryPageOn, 'removed');
    await expectWithin(room, screenWaitMsMax, hasRole, false);
    await waitFor(room, screenWaitMsMax, () => roomLessonsOf(ben).view?.phase === 'act');
    expect(present(sessionOf(ana).run).membership.members).not.toContain(removed);
  }));

test('[T7] a former member who misses a roll call in the hall comes back without a press', () =>
  inLobby(
    async (room, [wall, ben]) => {
      const { id } = sessionOf(ben);
      await openHall(room);
      await expectOnScreens(room, [ben], ({ guest }) => guest?.state.name, 'Ben');
      void room.facilitatorActions.startRollCall();
      await codeOn(room, wall);
      void room.facilitatorActions.finishRollCall();
      await expectWithin(room, screenWaitMsMax, () => ben.tab.app?.signaling.state, 'waiting');
      void room.facilitatorActions.admit([id]);
      await waitFor(room, screenWaitMsMax, () => ben.guest?.state.isHostReachable);
    },
    { people: plainDevices(2) },
  ));

test('[T7] in a room with relays, a removed member is present on no screen, so nobody takes it for a parent', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const { id } = sessionOf(cleo);
    void sessionOf(ana).config.store.update(() => ({ relayed: true }));
    await room.pass(1_000);
    // Like a script, her tab does not leave by itself.
    cleo.device.sleep();
    void room.facilitatorActions.remove(id);
    await room.pass(3_000);
    await expectOnScreens(
      room,
      [ana, ben],
      (one) => sessionOf(one).members.get(id)?.present,
      false,
    );
  }));
