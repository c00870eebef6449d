/** Lessons in a room: Ana's screen is the wall, and the others have phones. */
import { describe, expect, test } from 'vitest';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { musicalChairsLesson } from '#features/workshop/lessons/content/incidents/musical-chairs.ts';
import { theDiskThatLiedLesson } from '#features/workshop/lessons/content/incidents/the-disk-that-lied.ts';
import { theStormLesson } from '#features/workshop/lessons/content/incidents/the-storm.ts';
import { whoHasThePrinterLesson } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHereLesson } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import { csvByPerson, csvByQuestion } from '#features/workshop/ui/results/csv.ts';
import { sceneAsSeenBy } from '#ui/cluster/scene/replica-view.ts';
import { describeScene } from '#ui/cluster/scene/scene-text.ts';
import {
  actButtonLabel,
  answerTextOf,
  lessonQuestionOf,
} from '../../features/workshop/lessons/lesson-text.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { Person } from '../person.ts';
import { press, writeKey } from './helpers/actions.ts';
import {
  playTurn,
  becomeWall,
  pressStepCommand,
  giveLecturerCommand,
  pressNext,
  roomLessonsOf,
  resultPictureTextOn,
  skipVote,
  slideOn,
  startLesson,
  tickOption,
  turnoutTextOn,
  castVote,
  votesOn,
  waitForNextButton,
  waitForResult,
} from './helpers/lessons.ts';
import { seatOn } from './helpers/screen.ts';
import { printerControllerOf } from './helpers/printer.ts';
import {
  expectOnScreens,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const right = answerTextOf(twoAreLeftLesson, 0, 'right');
const wrong = answerTextOf(twoAreLeftLesson, 0, 'wrong');
const onePhone = { people: plainDevices(2) };

const captionOn = (person: Person) => slideOn(person)?.caption;

async function play(room: SimulatedRoom, lesson: Lesson): Promise<void> {
  await becomeWall(room);
  await startLesson(room, room.founder, lesson, { isScored: true });
}

const expectVerdict = (room: SimulatedRoom, { verdict }: Lesson): Promise<void> =>
  expectOnScreens(room, room.people, captionOn, verdict);

describe('votes', () => {
  test('a changed answer counts once, outlasts a reload, and the cluster is hidden meanwhile', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, twoAreLeftLesson);
      await castVote(room, ben, wrong);
      await castVote(room, ben, right);
      ben.tab.reload();
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.own?.isCounted, true);
      await expectOnScreens(room, room.people, turnoutTextOn, '1 of 2');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.isHidden, true);
      expect(roomLessonsOf(wall).controller?.tally).toEqual([[0, 1, 0]]);
    }));

  test('a question is asked again, and its first votes stay hidden, also across reloads', () =>
    inLobby(async (room, [wall, ben, cleo]) => {
      await play(room, twoAreLeftLesson);
      for (const voter of [ben, cleo]) await castVote(room, voter, wrong);
      await pressStepCommand(room, wall, 'askAgain');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.question?.round, 2);
      expect(slideOn(wall)?.poll).toBeNull();
      await castVote(room, cleo, right);
      for (const { tab } of [wall, cleo]) tab.reload();
      await expectOnScreens(room, [wall], turnoutTextOn, '1 of 2');
      await pressStepCommand(room, wall, 'closeVote');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.poll?.answers.slice(0, 2), [
        { text: wrong, before: 2, count: 0 },
        { text: right, before: 0, count: 1 },
      ]);
    }));

  if (isFullSize)
    test('the tables have names only for the questions that announced it', () =>
      inLobby(async (room, [wall, ben, cleo]) => {
        const isAnnounced = (one: Person) => slideOn(one)?.question?.isByName;
        const unannounced = answerTextOf(whoTakesOverLesson, 0, 'right');
        await play(room, whoTakesOverLesson);
        await castVote(room, ben, unannounced);
        await tickOption(room, wall, 'isByName');
        await room.pass(1_000);
        expect(isAnnounced(ben)).toBe(false);

        await startLesson(room, wall, twoAreLeftLesson);
        await expectOnScreens(room, [ben, cleo], isAnnounced, true);
        for (const voter of [ben, cleo]) await castVote(room, voter, wrong);
        await pressStepCommand(room, wall, 'askAgain');
        await castVote(room, cleo, right);
        wall.tab.reload();
        await skipVote(room, wall);
        await pressNext(room, wall, 'Let a bot do it', 'Next step');

        const { controller, nameOf } = roomLessonsOf(wall);
        const { records, ballots } = present(controller);
        const named = withMentionsResolved(records, nameOf);
        expect(csvByQuestion(named)).toContain(`"${unannounced}","",1,""\r\n`);
        expect(csvByQuestion(named)).toContain(`"${wrong}","no",2,0\r\n`);
        expect(csvByQuestion(named)).toContain(`"${right}","yes",0,1\r\n`);
        const { text } = lessonQuestionOf(twoAreLeftLesson, 0);
        expect(csvByPerson(named, ballots, nameOf).split('\r\n')).toEqual([
          `\uFEFF"Name","Right answers","2. ${text}","2. ${text} (asked again)"`,
          `"Ben",0,"${wrong}",""`,
          `"Cleo",1,"${wrong}","${right}"`,
          '',
        ]);
      }));
});

describe('steps', () => {
  test('a player crashes its replica, and can undo that', () =>
    inLobby(async (room, [wall, ben]) => {
      const conditionOn = (viewer: Person) => seatOn(viewer, ben)?.condition;
      await play(room, twoAreLeftLesson);
      await skipVote(room, wall);
      expect(await playTurn(room, ben)).toBe(actButtonLabel(twoAreLeftLesson, 0));
      await expectOnScreens(room, [wall, ben], conditionOn, 'crashed');
      expect(slideOn(ben)?.own?.undo).toBe('press');
      roomLessonsOf(ben).undo();
      await expectOnScreens(room, [wall, ben], conditionOn, 'running');
      expect(slideOn(ben)?.own?.button).toBe(actButtonLabel(twoAreLeftLesson, 0));
    }));

  test('one acts, one does nothing, one is late, and the wall reloads: all get the verdict', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, twoAreLeftLesson);
      await castVote(room, ben, right);
      await skipVote(room, wall);
      await playTurn(room, ben);
      await pressNext(room, wall, 'Let a bot do it');
      const dan = room.invite();
      for (const viewer of [wall, dan]) {
        const { caption, status } = await waitForResult(room, viewer, 0);
        expect(caption).toContain('Only 2 of 4 replicas run');
        expect(status).toBe('A bot did it for one person.');
        expect(resultPictureTextOn(viewer)).toMatch(
          /Ben: crashed.*Cleo: crashed|Cleo: crashed.*Ben: crashed/,
        );
        expect(votesOn(viewer)).toEqual([{ text: right, count: 1, isRight: true }]);
      }
      await pressNext(room, wall, 'Next step', 'Let a bot do it');
      await waitForNextButton(room, wall, 'See the verdict');
      wall.tab.reload();
      await pressNext(room, wall, 'See the verdict');
      await expectVerdict(room, twoAreLeftLesson);
      expect(slideOn(wall)?.topScores).toMatchObject([{ name: 'Ben', sum: 1 }]);
    }));

  test('after the lessons, everybody has a seat and all controls, also a latecomer', () =>
    inLobby(async (room, [wall]) => {
      await play(room, twoAreLeftLesson);
      const cleo = room.invite();
      await expectOnScreens(room, [cleo], (one) => slideOn(one)?.own?.isAudience, true);
      await giveLecturerCommand(room, wall, { type: 'finish' });
      await expectOnScreens(room, room.people, (one) => roomLessonsOf(one).workshop?.run, null);
      await giveLecturerCommand(room, wall, { type: 'leave' });
      await expectOnScreens(room, room.people, (one) => roomLessonsOf(one).isOn, false);
      await writeKey(room, cleo, 'free', screenWaitMsMax);
      await press(room, cleo, 'Crash');
      await expectOnScreens(room, [wall], (one) => seatOn(one, cleo)?.condition, 'crashed');
    }, onePhone));
});

if (isFullSize)
  test('one of three phones has the liar’s card, also after a reload, and the evidence names it', () =>
    inLobby(
      async (room, [wall, ben, cleo, dan]) => {
        const phones = [ben, cleo, dan];
        const liarsCard = present(
          findTheLiarLesson.steps[0].acts?.find(({ who }) => who === 'L')?.card,
        );
        const secretsOn = (one: Person) => slideOn(one)?.own?.secrets ?? [];
        await play(room, findTheLiarLesson);
        for (const phone of phones)
          await castVote(room, phone, answerTextOf(findTheLiarLesson, 0, 'right'));
        await pressNext(room, wall, 'Go on');
        for (const phone of phones) await playTurn(room, phone);
        await pressNext(room, wall, 'Next step');
        dan.tab.reload();
        // The card, and what its replica was told.
        await expectOnScreens(room, phones, (one) => secretsOn(one).length, 2);
        const liars = phones.filter((one) => secretsOn(one).includes(liarsCard));
        expect(liars).toHaveLength(1);
        expect(slideOn(wall)?.own).toBeNull();
        await expectOnScreens(room, room.people, (one) => slideOn(one)?.isHidden, true);

        const { name } = present(liars[0]);
        for (const phone of phones) await castVote(room, phone, name);
        await pressNext(room, wall, 'Go on');
        await waitForResult(room, wall, 1);
        expect(votesOn(wall)).toEqual([{ text: name, count: 3, isRight: true }]);
        expect(resultPictureTextOn(wall)).toMatch(
          new RegExp(`^${name}: [^.]*convicted.* From ${name} to `),
        );
        await pressNext(room, wall, 'See the verdict');
        await expectVerdict(room, findTheLiarLesson);
      },
      { people: plainDevices(4) },
    ));

describe('a partition', () => {
  /** Ben is on the smaller side. Ends at the result in which the larger side has committed soup. */
  async function split(room: SimulatedRoom): Promise<void> {
    await play(room, bothSidesLesson);
    await skipVote(room, room.founder);
    await pressNext(room, room.founder, 'Let a bot do it');
    for (const viewer of room.people) await waitForResult(room, viewer, 1);
  }

  test('a phone on the smaller side holds the wall’s picture, while its cluster moves on', () =>
    inLobby(async (room, [wall, ben]) => {
      await split(room);
      const held = resultPictureTextOn(wall);
      expect(held).toMatch(/^These sides cannot reach each other.*soup \(committed\)/);
      expect(held.split(/[:;]/)[1]).toContain('Ben');
      expect(resultPictureTextOn(ben)).toBe(held);
      const scene = present(slideOn(ben)?.scene);
      const own = sceneAsSeenBy(scene, present(scene.seats.find(({ name }) => name === 'Ben')));
      expect(describeScene(own).join(' ')).not.toContain('soup');

      await press(room, ben, 'Crash');
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.own?.undo, 'other controls');
      await pressStepCommand(room, wall, 'showAgain');
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.replay?.shown, 1);
      expect([wall, ben].map(resultPictureTextOn)).toEqual([held, held]);
      roomLessonsOf(ben).undo();
      await expectOnScreens(room, [wall], (one) => seatOn(one, ben)?.condition, 'running');
      expect(resultPictureTextOn(ben)).toBe(held);
    }, onePhone));

  if (isFullSize)
    test('the reports of the smaller side reach the presenter, up to the verdict', () =>
      inLobby(async (room, [wall, ben]) => {
        await split(room);
        await pressNext(room, wall, 'Next step');
        await playTurn(room, ben);
        expect((await waitForResult(room, wall, 2)).caption).toMatch(/^Ben read that there is no/);
        await pressNext(room, wall, 'Next step', 'Let a bot do it');
        expect((await waitForResult(room, wall, 3)).caption).toMatch(/^All 5 have pizza/);
        await pressNext(room, wall, 'See the verdict');
        await expectVerdict(room, bothSidesLesson);
      }, onePhone));
});

// The one person gets the role that acts first.
describe('incidents', () => {
  test('a room loses a write to a lying disk, and then reads the real case', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, theDiskThatLiedLesson);
      await skipVote(room, wall);
      for (const [step, { result }] of theDiskThatLiedLesson.steps.slice(0, -1).entries()) {
        expect(await playTurn(room, ben)).toBe(actButtonLabel(theDiskThatLiedLesson, step));
        if (result) await pressNext(room, wall, 'Next step');
      }
      expect((await waitForResult(room, wall, 3)).caption).toContain('committed write is gone');
      await pressNext(room, wall, 'See the verdict');
      await expectVerdict(room, theDiskThatLiedLesson);
      const realCase = present(theDiskThatLiedLesson.realCase);
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.realCase, realCase);
    }, onePhone));

  if (isFullSize)
    test('tabs stall by themselves whenever they lead', () =>
      inLobby(async (room, [wall, ben]) => {
        await play(room, musicalChairsLesson);
        await skipVote(room, wall);
        await playTurn(room, ben);
        const { caption } = await waitForResult(room, wall, 0);
        expect(caption).toContain('the lead passed on again and again');
      }, onePhone));

  test('[DKS4] tabs that retry with new requests multiply the entries of slow disks', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, theStormLesson);
      await playTurn(room, ben);
      await pressNext(room, wall, 'Next step', 'Next step');
      await skipVote(room, wall);
      expect(wall.view?.seats.filter(({ disk }) => disk)).toHaveLength(3);
      await playTurn(room, ben);
      const { caption } = await waitForResult(room, wall, 2);
      expect(caption).toMatch(/^3 writes became 30 entries\. Each retry was stored/);
    }, onePhone));
});

// These lessons wait for leases to end.
if (isFullSize)
  describe('the printer', () => {
    test('a wall leads “Who has the printer?” to its verdict', () =>
      inLobby(async (room, [wall, ben]) => {
        const results: string[] = [];
        await play(room, whoHasThePrinterLesson);
        for (const [step, { ask, result }] of whoHasThePrinterLesson.steps.entries()) {
          if (ask) {
            await castVote(
              room,
              ben,
              answerTextOf(whoHasThePrinterLesson, step, 'right').replace('{A}', 'Ben'),
            );
            await pressNext(room, wall, 'Go on');
          }
          await playTurn(room, ben);
          if (!result) continue;
          results.push((await waitForResult(room, wall, step)).caption);
          const isLast = step === whoHasThePrinterLesson.steps.length - 1;
          await pressNext(room, wall, isLast ? 'See the verdict' : 'Next step');
        }
        expect(results).toEqual([
          expect.stringContaining('Nobody got a whole page'),
          expect.stringContaining('No page is mixed.'),
          expect.stringMatching(/^A late line of Ben, .* is on the page of/),
          expect.stringContaining('The printer refused the late line of Ben'),
        ]);
        await expectVerdict(room, whoHasThePrinterLesson);
      }, onePhone));

    test('a wall leads “Who is here?”, and then has a printer that works', () =>
      inLobby(async (room, [wall, ben]) => {
        await play(room, whoIsHereLesson);
        await playTurn(room, ben);
        await castVote(room, ben, answerTextOf(whoIsHereLesson, 1, 'right'));
        await pressNext(room, wall, 'Go on');
        await playTurn(room, ben);
        const { caption } = await waitForResult(room, wall, 1);
        expect(caption).toMatch(/Ben.* have ended.*still shows all 5/);
        await pressNext(room, wall, 'Next step', 'See the verdict');
        await expectVerdict(room, whoIsHereLesson);

        await pressNext(room, wall, 'Finish');
        await giveLecturerCommand(room, wall, { type: 'leave' });
        await expectOnScreens(room, room.people, (one) => roomLessonsOf(one).isOn, false);
        expect(ben.screen?.activities.printer.config).toBeNull();
        void openPrinter(printerControllerOf(room.founder), 'lock');
        const printClient = await waitFor(
          room,
          screenWaitMsMax,
          () => ben.screen?.activities.printer.instance?.printClient,
        );
        printClient.perform({ type: 'print' });
        const linesOn = ({ screen }: Person) =>
          screen?.activities.printer.instance?.board?.paper.lines.length;
        await expectOnScreens(room, [wall], linesOn, 5);
      }, onePhone));
  });
