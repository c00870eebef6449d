/** A lecturer's own agenda in a room, led from the wall, with a clicker, or from a phone. */
import { describe, expect, test } from 'vitest';
import type { Agenda, AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { commandRefusalLabels } from '#features/workshop/lessons/runner/commands.ts';
import { threeOfFiveLesson } from '#features/workshop/lessons/content/crashes/three-of-five.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { lecturerNotesOf } from '#features/workshop/ui/remote/lecturer-notes.ts';
import { answerTextOf, lessonQuestionOf } from '../../features/workshop/lessons/lesson-text.ts';
import { present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import {
  becomeWall,
  pressStepCommand,
  giveLecturerCommand,
  pressNext,
  roomLessonsOf,
  pairRemote,
  resultPictureTextOn,
  questionOn,
  slideOn,
  startLesson,
  tryLecturerCommand,
  turnoutTextOn,
  castVote,
  votesOn,
  waitForNextButton,
  waitForResult,
} from './helpers/lessons.ts';
import { epochOn, sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const question = {
  type: 'question',
  text: 'Wie viele von fünf sind eine Mehrheit?',
  answers: ['Zwei', 'Drei {A}'],
  right: 1,
  why: 'Mehr als die Hälfte.',
  note: 'Erst schweigen.',
} as const;
const sentence = { type: 'sentence', text: 'مرحبا 👋 {L} <b>quorum</b>' } as const;
const lesson = { type: 'lesson', id: twoAreLeftLesson.id } as const;
const scenario = {
  type: 'scenario',
  protocol: 'raft',
  name: 'split-vote',
  title: 'Two stand for election at the same moment',
} as const;
const onePhone = { people: plainDevices(2) };

const agendaOf = (...items: AgendaItem[]): Agenda => ({ version: 1, title: 'Woche 3', items });

/** As if the founder had come from the editor, by *Start a room with it*. */
async function prepare(room: SimulatedRoom, agenda: Agenda): Promise<void> {
  await becomeWall(room);
  present(roomLessonsOf(room.founder).controller).followAgenda(agenda);
  // In a lobby, a tab looks at its agenda when the room config changes.
  void room.facilitatorActions.chooseProfile('lecture');
}

describe('own items', () => {
  test('a guest learns no answer, no note and no later item before its time', () =>
    inLobby(async (room, [wall, ben]) => {
      await becomeWall(room);
      await startLesson(
        room,
        wall,
        { agenda: agendaOf(question, sentence), index: 0 },
        { isScored: true },
      );
      await expectOnScreens(room, [ben], questionOn, question.text);
      const known = JSON.stringify(roomLessonsOf(ben).workshop);
      expect(known).toContain('"right":null');
      expect(known).not.toMatch(/Hälfte|schweigen|quorum/);
      await castVote(room, ben, 'Drei {A}');
      await pressNext(room, wall, 'Go on');
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.poll?.why, question.why);
      expect(votesOn(ben)).toEqual([{ text: 'Drei {A}', count: 1, isRight: true }]);
      await expectOnScreens(room, [wall], (one) => slideOn(one)?.topScores?.[0]?.sum, 1);
      await pressNext(room, wall, 'Next: Your sentence');
      await expectOnScreens(room, [wall, ben], (one) => slideOn(one)?.caption, sentence.text);
    }, onePhone));

  test('a room goes through a scenario and a simulated lesson, and starts no cluster', () =>
    inLobby(async (room, [wall, ben]) => {
      const agenda = agendaOf(question, scenario, { type: 'lesson', id: threeOfFiveLesson.id });
      await becomeWall(room);
      await startLesson(room, wall, { agenda, index: 0 });
      await castVote(room, ben, 'Zwei');
      await pressNext(room, wall, 'Go on', `Next: ${scenario.title}`, 'Next step');
      await expectOnScreens(room, [wall, ben], (one) => slideOn(one)?.step, 1);
      expect(slideOn(ben)?.steps).toHaveLength(3);
      expect(slideOn(ben)?.caption).toBe(present(slideOn(wall)).caption);
      await pressNext(room, wall, 'Next step', `Next: ${threeOfFiveLesson.title}`);
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.scene?.seats.length, 5);
      expect(slideOn(ben)?.warning).toBe('Simulated.');
      await giveLecturerCommand(room, wall, { type: 'finish' });
      const firstAsked = (one: Person) => roomLessonsOf(one).past[0]?.polls[0]?.text;
      await expectOnScreens(room, [wall, ben], firstAsked, question.text);
      expect(sessionOf(wall).run).toBeNull();
    }, onePhone));
});

describe('a clicker', () => {
  test('a second press skips nothing, and no press closes a vote without answers', () =>
    inLobby(async (room, [wall, ben]) => {
      const pressAgain = () => tryLecturerCommand(room, wall, { type: 'next' });
      await prepare(room, agendaOf(question, lesson));
      await pressNext(room, wall, 'Start the agenda', 'Start the countdown');
      expect(await pressAgain()).toBe(commandRefusalLabels.counting);
      await room.pass(5_000);
      expect(await pressAgain()).toBe(commandRefusalLabels.unanswered);
      expect(slideOn(wall)?.progress.isCounting).toBe(true);
      await castVote(room, ben, 'Drei {A}');
      await pressNext(room, wall, 'Go on', `Next: ${twoAreLeftLesson.title}`);
      expect(await pressAgain()).not.toBe('');
      await castVote(room, ben, answerTextOf(twoAreLeftLesson, 0, 'right'));
      await pressNext(room, wall, 'Go on', 'Let a bot do it');
      expect(await pressAgain()).toBe(commandRefusalLabels.running);
      expect((await waitForResult(room, wall, 0)).caption).toContain('Pizza has waited');
    }, onePhone));

  test('going back loses no vote and no cluster, and only playing again starts a new one', () =>
    inLobby(async (room, [wall, ben]) => {
      const right = answerTextOf(twoAreLeftLesson, 0, 'right');
      await becomeWall(room);
      await startLesson(room, wall, { agenda: agendaOf(question, lesson), index: 0 });
      await castVote(room, ben, 'Zwei');
      await pressNext(room, wall, 'Go on', `Next: ${twoAreLeftLesson.title}`);
      await castVote(room, ben, right);
      await waitForNextButton(room, wall, 'Go on');
      await giveLecturerCommand(room, wall, { type: 'back' });
      await expectOnScreens(room, [wall, ben], (one) => slideOn(one)?.poll?.text, question.text);
      await pressNext(room, wall, 'Forward');
      await expectOnScreens(room, [wall, ben], turnoutTextOn, '1 of 1');

      await pressNext(room, wall, 'Go on', 'Let a bot do it', 'Next step');
      await waitForNextButton(room, wall, 'Let a bot do it');
      await giveLecturerCommand(room, wall, { type: 'back' });
      await waitForResult(room, wall, 0);
      expect(resultPictureTextOn(wall)).toContain('Ben: crashed');
      expect(votesOn(wall)).toEqual([{ text: right, count: 1, isRight: true }]);
      expect(epochOn(wall)).toBe(1);
      await pressStepCommand(room, wall, 'playAgain');
      await expectOnScreens(room, [wall, ben], epochOn, 2);
      await waitForNextButton(room, wall, 'Let a bot do it');
      expect(slideOn(wall)?.step).toBe(0);
    }, onePhone));
});

describe('a remote', () => {
  const tallyOn = ({ screen }: Person) => screen?.lessons?.controller?.tally;

  test('a phone pairs from the hall, starts the agenda, and has the note and the votes so far', () =>
    inLobby(
      async (room, [wall]) => {
        await prepare(room, agendaOf(question));
        void room.facilitatorActions.setHall(true);
        await room.pass(1_000);
        const ben = room.invite();
        const remote = await pairRemote(room);
        const guest = present(ben.guest);
        const voteInHall = async (round: number, answer: number): Promise<void> => {
          const asked = () => guest.state.view.lesson?.question;
          await waitFor(room, screenWaitMsMax, () => asked()?.round === round);
          guest.vote({ turn: present(asked()).turn, answer });
        };
        await pressNext(room, remote, 'Start the agenda');
        await expectOnScreens(room, [wall, remote], turnoutTextOn, '0 of 1');
        await waitFor(room, screenWaitMsMax, () => roomLessonsOf(remote).agenda);
        const { workshop, agenda, nameOf } = roomLessonsOf(remote);
        const { right, lines } = lecturerNotesOf(present(workshop?.run), agenda, nameOf);
        expect([right, lines[0]?.text]).toEqual([1, question.note]);
        expect(JSON.stringify(slideOn(wall))).not.toContain(question.note);

        await voteInHall(1, 0);
        await expectOnScreens(room, [remote], tallyOn, [[1, 0]]);
        await pressStepCommand(room, remote, 'askAgain');
        remote.tab.reload();
        await voteInHall(2, 1);
        await expectOnScreens(room, [remote], tallyOn, [
          [1, 0],
          [0, 1],
        ]);
        expect(roomLessonsOf(remote).controls).toMatchObject({
          isRemote: true,
          status: { minutes: 0 },
        });
        await pressNext(room, remote, 'Go on');
        await expectOnScreens(room, [wall], (one) => slideOn(one)?.poll?.right, 1);
      },
      { people: plainDevices(1) },
    ));

  test('a lesson that a remote starts has its bots on the wall, which it can freeze and blank', () =>
    inLobby(async (room, [wall]) => {
      await becomeWall(room);
      const remote = await pairRemote(room);
      await startLesson(room, remote, twoAreLeftLesson);
      await expectOnScreens(room, [wall], questionOn, lessonQuestionOf(twoAreLeftLesson, 0).text);
      await expectOnScreens(room, [remote], epochOn, 1);
      expect([wall, remote].map(({ sessions }) => sessions.length - 1)).toEqual([3, 0]);
      const { facilitatorActions } = present(remote.screen);
      const stateOn = ({ view }: Person) => [view?.header.frozen, view?.people.isBlank];
      for (const isOn of [true, false]) {
        void facilitatorActions.freeze(isOn);
        void facilitatorActions.blankWall(isOn);
        await expectOnScreens(room, [wall], stateOn, [isOn, isOn]);
      }
    }, onePhone));

  test('a remote jumps to an item, and leads by itself when the wall is gone', () =>
    inLobby(async (room, [wall, ben]) => {
      await prepare(room, agendaOf(question, lesson, sentence));
      const remote = await pairRemote(room);
      await pressNext(room, remote, 'Start the agenda');
      await waitForNextButton(room, remote, 'Start the countdown');
      const agenda = await waitFor(room, screenWaitMsMax, () => roomLessonsOf(remote).agenda);
      await startLesson(room, remote, { agenda, index: 2 });
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.caption, sentence.text);
      wall.tab.close();
      await expectOnScreens(room, [remote], (one) => roomLessonsOf(one).controls.isOwnerGone, true);
      expect(roomLessonsOf(remote).controls.isConnected).toBe(false);
      void roomLessonsOf(remote).controller?.takeOver();
      await expectOnScreens(room, [remote], (one) => roomLessonsOf(one).isPresenter, true);
      await pressNext(room, remote, 'Finish');
      await expectOnScreens(room, [remote, ben], (one) => roomLessonsOf(one).workshop?.run, null);
    }, onePhone));
});
