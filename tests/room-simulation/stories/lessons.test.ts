/** Lessons in a room: Ana's screen is the wall, and the others have phones. */
import { describe, expect, test } from 'vitest';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { bothSides } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { findTheLiar } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOver } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { musicalChairs } from '#features/workshop/lessons/content/incidents/musical-chairs.ts';
import { theDiskThatLied } from '#features/workshop/lessons/content/incidents/the-disk-that-lied.ts';
import { theStorm } from '#features/workshop/lessons/content/incidents/the-storm.ts';
import { whoHasThePrinter } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHere } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { withNames } from '#features/workshop/lessons/run.ts';
import { byPerson, byQuestion } from '#features/workshop/ui/results/csv.ts';
import { knownTo } from '#ui/cluster/scene/own-view.ts';
import { sceneSentences } from '#ui/cluster/scene/words.ts';
import { actLabel, answerOf, questionOf } from '../../features/workshop/lessons/words.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/size.ts';
import type { Classroom } from '../classroom.ts';
import type { Person } from '../person.ts';
import { press, write } from './helpers/actions.ts';
import {
  act,
  beWall,
  choose,
  give,
  goOn,
  lessonsOf,
  pictureOn,
  skipVote,
  slideOn,
  start,
  turnoutOn,
  vote,
  votesOn,
  waitForNext,
  waitForResult,
} from './helpers/lessons.ts';
import { seatOn } from './helpers/screen.ts';
import { printerOf } from './helpers/printer.ts';
import { expectOnScreens, inLobby, people, screensMsMax, waitFor } from './helpers/story.ts';

const right = answerOf(twoAreLeft, 0, 'right');
const wrong = answerOf(twoAreLeft, 0, 'wrong');
const onePhone = { people: people(2) };

const captionOn = (person: Person) => slideOn(person)?.caption;

async function play(room: Classroom, lesson: Lesson): Promise<void> {
  await beWall(room);
  await start(room, room.founder, lesson, { isScored: true });
}

const expectVerdict = (room: Classroom, { verdict }: Lesson): Promise<void> =>
  expectOnScreens(room, room.people, captionOn, verdict);

describe('votes', () => {
  test('a changed answer counts once, outlasts a reload, and the cluster is hidden meanwhile', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, twoAreLeft);
      await vote(room, ben, wrong);
      await vote(room, ben, right);
      ben.tab.reload();
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.own?.isCounted, true);
      await expectOnScreens(room, room.people, turnoutOn, '1 of 2');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.isHidden, true);
      expect(lessonsOf(wall).conducting?.tally).toEqual([[0, 1, 0]]);
    }));

  test('a question is asked again, and its first votes stay hidden, also across reloads', () =>
    inLobby(async (room, [wall, ben, cleo]) => {
      await play(room, twoAreLeft);
      for (const voter of [ben, cleo]) await vote(room, voter, wrong);
      await choose(room, wall, 'askAgain');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.question?.round, 2);
      expect(slideOn(wall)?.poll).toBeNull();
      await vote(room, cleo, right);
      for (const { tab } of [wall, cleo]) tab.reload();
      await expectOnScreens(room, [wall], turnoutOn, '1 of 2');
      await choose(room, wall, 'closeVote');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.poll?.answers.slice(0, 2), [
        { text: wrong, before: 2, count: 0 },
        { text: right, before: 0, count: 1 },
      ]);
    }));

  if (isFullSize)
    test('the tables have names only for the questions that announced it', () =>
      inLobby(async (room, [wall, ben, cleo]) => {
        const isAnnounced = (one: Person) => slideOn(one)?.question?.isByName;
        const unannounced = answerOf(whoTakesOver, 0, 'right');
        await play(room, whoTakesOver);
        await vote(room, ben, unannounced);
        await give(room, wall, { type: 'setByName', isByName: true });
        await room.pass(1_000);
        expect(isAnnounced(ben)).toBe(false);

        await start(room, wall, twoAreLeft, {
          isByName: lessonsOf(wall).workshop?.isByName ?? false,
        });
        await expectOnScreens(room, [ben, cleo], isAnnounced, true);
        for (const voter of [ben, cleo]) await vote(room, voter, wrong);
        await choose(room, wall, 'askAgain');
        await vote(room, cleo, right);
        wall.tab.reload();
        await skipVote(room, wall);
        await goOn(room, wall, 'Let a bot do it', 'Next step');

        const { conducting, nameOf } = lessonsOf(wall);
        const { records, ballots } = present(conducting);
        const named = withNames(records, nameOf);
        expect(byQuestion(named)).toContain(`"${unannounced}","",1,""\r\n`);
        expect(byQuestion(named)).toContain(`"${wrong}","no",2,0\r\n`);
        expect(byQuestion(named)).toContain(`"${right}","yes",0,1\r\n`);
        const { text } = questionOf(twoAreLeft, 0);
        expect(byPerson(named, ballots, nameOf).split('\r\n')).toEqual([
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
      await play(room, twoAreLeft);
      await skipVote(room, wall);
      expect(await act(room, ben)).toBe(actLabel(twoAreLeft, 0));
      await expectOnScreens(room, [wall, ben], conditionOn, 'crashed');
      expect(slideOn(ben)?.own?.undo).toBe('press');
      lessonsOf(ben).undo();
      await expectOnScreens(room, [wall, ben], conditionOn, 'running');
      expect(slideOn(ben)?.own?.button).toBe(actLabel(twoAreLeft, 0));
    }));

  test('one acts, one does nothing, one is late, and the wall reloads: all get the verdict', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, twoAreLeft);
      await vote(room, ben, right);
      await skipVote(room, wall);
      await act(room, ben);
      await goOn(room, wall, 'Let a bot do it');
      const dan = room.invite();
      for (const viewer of [wall, dan]) {
        const { caption, status } = await waitForResult(room, viewer, 0);
        expect(caption).toContain('Only 2 of 4 computers run');
        expect(status).toBe('A bot did it for 1 player.');
        expect(pictureOn(viewer)).toMatch(
          /Ben: crashed.*Cleo: crashed|Cleo: crashed.*Ben: crashed/,
        );
        expect(votesOn(viewer)).toEqual([{ text: right, count: 1, isRight: true }]);
      }
      await goOn(room, wall, 'Next step', 'Let a bot do it');
      await waitForNext(room, wall, 'See the verdict');
      wall.tab.reload();
      await goOn(room, wall, 'See the verdict');
      await expectVerdict(room, twoAreLeft);
      expect(slideOn(wall)?.best).toMatchObject([{ name: 'Ben', sum: 1 }]);
    }));

  test('after the lessons, everybody has a seat and all controls, also a latecomer', () =>
    inLobby(async (room, [wall]) => {
      await play(room, twoAreLeft);
      const cleo = room.invite();
      await expectOnScreens(room, [cleo], (one) => slideOn(one)?.own?.isAudience, true);
      await give(room, wall, { type: 'finish' });
      await expectOnScreens(room, room.people, (one) => lessonsOf(one).workshop?.run, null);
      await give(room, wall, { type: 'leave' });
      await expectOnScreens(room, room.people, (one) => lessonsOf(one).isOn, false);
      await write(room, cleo, 'free', screensMsMax);
      await press(room, cleo, 'Crash');
      await expectOnScreens(room, [wall], (one) => seatOn(one, cleo)?.condition, 'crashed');
    }, onePhone));
});

if (isFullSize)
  test('one of three phones has the liar’s card, also after a reload, and the evidence names it', () =>
    inLobby(
      async (room, [wall, ben, cleo, dan]) => {
        const phones = [ben, cleo, dan];
        const liarsCard = present(findTheLiar.steps[0].acts?.find(({ who }) => who === 'L')?.card);
        const secretsOn = (one: Person) => slideOn(one)?.own?.secrets ?? [];
        await play(room, findTheLiar);
        for (const phone of phones) await vote(room, phone, answerOf(findTheLiar, 0, 'right'));
        await goOn(room, wall, 'Go on');
        for (const phone of phones) await act(room, phone);
        await goOn(room, wall, 'Next step');
        dan.tab.reload();
        // The card, and what its replica was told.
        await expectOnScreens(room, phones, (one) => secretsOn(one).length, 2);
        const liars = phones.filter((one) => secretsOn(one).includes(liarsCard));
        expect(liars).toHaveLength(1);
        expect(slideOn(wall)?.own).toBeNull();
        await expectOnScreens(room, room.people, (one) => slideOn(one)?.isHidden, true);

        const { name } = present(liars[0]);
        for (const phone of phones) await vote(room, phone, name);
        await goOn(room, wall, 'Go on');
        await waitForResult(room, wall, 1);
        expect(votesOn(wall)).toEqual([{ text: name, count: 3, isRight: true }]);
        expect(pictureOn(wall)).toMatch(new RegExp(`^${name} told .*${name}: [^.]*caught lying`));
        await goOn(room, wall, 'See the verdict');
        await expectVerdict(room, findTheLiar);
      },
      { people: people(4) },
    ));

describe('a partition', () => {
  /** Ben is on the smaller side. Ends at the result in which the larger side has committed soup. */
  async function split(room: Classroom): Promise<void> {
    await play(room, bothSides);
    await skipVote(room, room.founder);
    await goOn(room, room.founder, 'Let a bot do it');
    for (const viewer of room.people) await waitForResult(room, viewer, 1);
  }

  test('a phone on the smaller side holds the wall’s picture, while its cluster moves on', () =>
    inLobby(async (room, [wall, ben]) => {
      await split(room);
      const held = pictureOn(wall);
      expect(held).toMatch(/^These sides cannot reach each other.*soup \(committed\)/);
      expect(held.split(/[:;]/)[1]).toContain('Ben');
      expect(pictureOn(ben)).toBe(held);
      const scene = present(slideOn(ben)?.scene);
      const own = knownTo(scene, present(scene.seats.find(({ name }) => name === 'Ben')));
      expect(sceneSentences(own).join(' ')).not.toContain('soup');

      await press(room, ben, 'Crash');
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.own?.undo, 'other controls');
      await choose(room, wall, 'showAgain');
      await expectOnScreens(room, [ben], (one) => slideOn(one)?.replay?.shown, 1);
      expect([wall, ben].map(pictureOn)).toEqual([held, held]);
      lessonsOf(ben).undo();
      await expectOnScreens(room, [wall], (one) => seatOn(one, ben)?.condition, 'running');
      expect(pictureOn(ben)).toBe(held);
    }, onePhone));

  if (isFullSize)
    test('the reports of the smaller side reach the presenter, up to the verdict', () =>
      inLobby(async (room, [wall, ben]) => {
        await split(room);
        await goOn(room, wall, 'Next step');
        await act(room, ben);
        expect((await waitForResult(room, wall, 2)).caption).toMatch(/^Ben read that there is no/);
        await goOn(room, wall, 'Next step', 'Let a bot do it');
        expect((await waitForResult(room, wall, 3)).caption).toMatch(/^All 5 have pizza/);
        await goOn(room, wall, 'See the verdict');
        await expectVerdict(room, bothSides);
      }, onePhone));
});

// The one person gets the role that acts first.
describe('incidents', () => {
  test('a room loses a write to a lying disk, and then reads the real case', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, theDiskThatLied);
      await skipVote(room, wall);
      for (const [step, { result }] of theDiskThatLied.steps.slice(0, -1).entries()) {
        expect(await act(room, ben)).toBe(actLabel(theDiskThatLied, step));
        if (result) await goOn(room, wall, 'Next step');
      }
      expect((await waitForResult(room, wall, 3)).caption).toContain('committed write is gone');
      await goOn(room, wall, 'See the verdict');
      await expectVerdict(room, theDiskThatLied);
      const realCase = present(theDiskThatLied.realCase);
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.realCase, realCase);
    }, onePhone));

  if (isFullSize)
    test('tabs stall by themselves whenever they lead', () =>
      inLobby(async (room, [wall, ben]) => {
        await play(room, musicalChairs);
        await skipVote(room, wall);
        await act(room, ben);
        const { caption } = await waitForResult(room, wall, 0);
        expect(caption).toMatch(
          /Leaders stalled \d+ times, and the cluster elected a leader \d+ t/,
        );
      }, onePhone));

  test('[DKS4] tabs that retry with new requests multiply the entries of slow disks', () =>
    inLobby(async (room, [wall, ben]) => {
      await play(room, theStorm);
      await act(room, ben);
      await goOn(room, wall, 'Next step', 'Next step');
      await skipVote(room, wall);
      expect(wall.view?.seats.filter(({ disk }) => disk)).toHaveLength(3);
      await act(room, ben);
      const { caption } = await waitForResult(room, wall, 2);
      expect(caption).toMatch(/^3 writes became 30 entries\. The cluster got the most work/);
    }, onePhone));
});

// These lessons wait for leases to end.
if (isFullSize)
  describe('the printer', () => {
    test('a wall leads “Who has the printer?” to its verdict', () =>
      inLobby(async (room, [wall, ben]) => {
        const results: string[] = [];
        await play(room, whoHasThePrinter);
        for (const [step, { ask, result }] of whoHasThePrinter.steps.entries()) {
          if (ask) {
            await vote(room, ben, answerOf(whoHasThePrinter, step, 'right').replace('{A}', 'Ben'));
            await goOn(room, wall, 'Go on');
          }
          await act(room, ben);
          if (!result) continue;
          results.push((await waitForResult(room, wall, step)).caption);
          const isLast = step === whoHasThePrinter.steps.length - 1;
          await goOn(room, wall, isLast ? 'See the verdict' : 'Next step');
        }
        expect(results).toEqual([
          expect.stringContaining('Nobody got a whole page'),
          expect.stringContaining('No page is mixed.'),
          expect.stringContaining('Ben woke up and printed line 3 on the page of'),
          expect.stringContaining('The printer refused the late line of Ben'),
        ]);
        await expectVerdict(room, whoHasThePrinter);
      }, onePhone));

    test('a wall leads “Who is here?”, and then has a printer that works', () =>
      inLobby(async (room, [wall, ben]) => {
        await play(room, whoIsHere);
        await act(room, ben);
        await vote(room, ben, answerOf(whoIsHere, 1, 'right'));
        await goOn(room, wall, 'Go on');
        await act(room, ben);
        const { caption } = await waitForResult(room, wall, 1);
        expect(caption).toMatch(/Ben.* have ended.*still shows all 5/);
        await goOn(room, wall, 'Next step', 'See the verdict');
        await expectVerdict(room, whoIsHere);

        await goOn(room, wall, 'Finish');
        await give(room, wall, { type: 'leave' });
        await expectOnScreens(room, room.people, (one) => lessonsOf(one).isOn, false);
        expect(ben.screen?.activities.printer.config).toBeNull();
        void openPrinter(printerOf(room.founder), 'lock');
        const desk = await waitFor(
          room,
          screensMsMax,
          () => ben.screen?.activities.printer.instance?.desk,
        );
        desk.perform({ type: 'print' });
        const linesOn = ({ screen }: Person) =>
          screen?.activities.printer.instance?.board?.paper.lines.length;
        await expectOnScreens(room, [wall], linesOn, 5);
      }, onePhone));
  });
