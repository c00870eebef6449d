/** A guest or a deputy with a console, during a lesson. */
import { expect, test } from 'vitest';
import { lessonsActivity } from '#features/workshop/activity.ts';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { answerTextOf, lessonQuestionOf } from '../../features/workshop/lessons/lesson-text.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import {
  pressNext,
  roomLessonsOf,
  questionOn,
  skipVote,
  slideOn,
  startLesson,
  turnoutTextOn,
  castVote,
  votesOn,
  waitForResult,
} from './helpers/lessons.ts';
import { sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const highestVersion = 2 ** 50;

const cardOn = (person: Person) => slideOn(person)?.own?.secrets[0];

/** From now on, collects the members that tell this tab about their faults. */
function listenForFaults(person: Person): ReadonlySet<string> {
  const told = new Set<string>();
  const session = sessionOf(person);
  session.listen((event) => {
    const isFault =
      (event.type === 'machine' && ['crashed', 'paused'].includes(event.report.condition)) ||
      (event.type === 'machine' && event.report.faults.length > 0) ||
      (event.type === 'faults' && event.faults.length > 0);
    if (isFault && event.from !== session.id) told.add(event.from);
  });
  return told;
}

/** Sends an order that ends the lesson, and a vote that it has not sealed. */
function forge(person: Person): void {
  const { presenter } = sessionOf(person);
  const channel = sessionOf(person).channel(lessonsActivity);
  const { progress } = present(slideOn(person));
  const workshop = { ...present(roomLessonsOf(person).workshop), run: null };
  channel.broadcast({ type: 'lesson', version: highestVersion, workshop, progress });
  channel.send(present(presenter), { type: 'lessonVote', sealed: 'ab'.repeat(136) });
}

test('[T6] a console learns no secret role, and its forged orders and votes count for nothing', () =>
  inLobby(
    async (room, [ana, ben, cleo, dan]) => {
      const { text } = lessonQuestionOf(deadOrSlowLesson, 1);
      // Dan has no seat, so no card cuts his links.
      sessionOf(dan).presence.setWantsSeat(false);
      await room.pass(500);
      const told = listenForFaults(dan);
      await startLesson(room, ana, deadOrSlowLesson);
      const card = await waitFor(room, screenWaitMsMax, () => cardOn(cleo) && cardOn(ben));
      const cast = present(roomLessonsOf(cleo).workshop?.run).cast.map(({ id }) => id);
      const seats = sessionOf(cleo).run?.setting.voters;
      expect([cast, seats]).toEqual([cast.toSorted(), cast.toSorted()]);

      await pressNext(room, ana, 'Let a bot do it');
      await expectOnScreens(room, room.people, questionOn, text);
      forge(cleo);
      await room.pass(1_000);
      expect([ana, ben, dan].map(questionOn)).toEqual([text, text, text]);
      for (const { tab } of [ana, ben]) tab.reload();
      await expectOnScreens(room, [ben], cardOn, card);
      await castVote(room, ben, 'Cleo');
      await expectOnScreens(room, [ana], turnoutTextOn, '1 of 3');
      expect([...told]).toEqual([]);

      await skipVote(room, ana);
      const { caption, source } = await waitForResult(room, ben, 1);
      expect(`${caption} ${source}`).toMatch(/has crashed\..*Reported by/);
      expect(votesOn(ben)).toMatchObject([{ text: 'Cleo', count: 1 }]);
      await expectOnScreens(room, [dan], () => told.size, 3);
    },
    { people: plainDevices(4) },
  ));

/** The tab stops presenting, and sends a false summary with the highest version. */
function sendFalseSummary(person: Person): void {
  const channel = sessionOf(person).channel(lessonsActivity);
  const lessons = roomLessonsOf(person);
  const record = { lesson: '', title: 'RUDE', verdict: '', results: [], polls: [] };
  const workshop = { ...present(lessons.workshop), run: null, past: [record] };
  const { progress } = present(lessons.view);
  const broadcast = channel.broadcast.bind(channel);
  lessons.close();
  channel.broadcast = (message) => void (message.type === 'lesson' || broadcast(message));
  broadcast({ type: 'lesson', version: highestVersion, workshop, progress });
}

test('[T1] a deputy leads instead of the founder, and nothing that it sent outlasts its withdrawal', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    const summaryOn = (one: Person) =>
      roomLessonsOf(one).workshop?.past.map(({ title }) => title) ?? [];
    const { id } = sessionOf(ben);
    void room.facilitatorActions.delegate(id);
    await startLesson(room, ana, twoAreLeftLesson);
    await expectOnScreens(room, [ben], (one) => one.view?.header.epoch, 1);
    void (await waitFor(room, screenWaitMsMax, () => ben.screen?.lessons?.controller)).takeOver();
    await expectOnScreens(room, room.people, (one) => one.screen?.lessons?.presenterName, 'Ben');
    await castVote(room, cleo, answerTextOf(twoAreLeftLesson, 0, 'right'));
    await expectOnScreens(room, [ben], turnoutTextOn, '1 of 3');

    sendFalseSummary(ben);
    await expectOnScreens(room, [ana, cleo], summaryOn, ['RUDE']);
    void room.facilitatorActions.withdraw(id);
    await expectOnScreens(room, [ana, cleo], summaryOn, []);
    await startLesson(room, ana, twoAreLeftLesson);
    await expectOnScreens(room, [cleo], questionOn, lessonQuestionOf(twoAreLeftLesson, 0).text);
    expect(roomLessonsOf(cleo).workshop?.past).toEqual([]);
  }));
