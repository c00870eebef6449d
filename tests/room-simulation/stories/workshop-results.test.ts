/** What a lecturer has set and what a class has answered: nothing of it is lost, and nothing is counted twice. */
import { describe, expect, test } from 'vitest';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { experimentItemOf } from '#features/workshop/lessons/agenda/experiments.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import { lessonLimits } from '#features/workshop/lessons/messages.ts';
import { csvByPerson } from '#features/workshop/ui/results/csv.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { fillDisk, unsavedOn } from './helpers/full-disk.ts';
import {
  becomeWall,
  castVote,
  giveLecturerCommand,
  pairRemote,
  pressNext,
  pressStepCommand,
  questionOn,
  roomLessonsOf,
  skipVote,
  slideOn,
  startLesson,
  tickOption,
  turnoutTextOn,
  waitForLessons,
  waitForNextButton,
  waitForResult,
} from './helpers/lessons.ts';
import { sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const question = {
  type: 'question',
  text: 'Of five?',
  answers: ['Two', 'Three'],
  right: 1,
  why: '',
} as const;
const quiz: Agenda = { version: 1, title: 'Quiz', items: [question, question] };
const onePhone = { people: plainDevices(2) };

const controllerOf = (person: Person) => present(roomLessonsOf(person).controller);

async function reload(room: SimulatedRoom, person: Person): Promise<void> {
  person.tab.reload();
  await room.pass(500);
  await waitFor(room, screenWaitMsMax, () => person.screen?.lessons?.controller);
}

test('options that are ticked in the lobby, on the wall or a remote, outlast a reload and hold for Next', () =>
  inLobby(async (room, [wall, ben]) => {
    await becomeWall(room);
    (await waitForLessons(room, wall)).controller?.followAgenda(quiz);
    const remote = await pairRemote(room);
    await tickOption(room, wall, 'isByName');
    await tickOption(room, remote, 'isScored');
    await reload(room, wall);
    const optionsOn = (one: Person) => roomLessonsOf(one).controls.options;
    await expectOnScreens(room, [wall, remote], optionsOn, { isScored: true, isByName: true });
    await pressNext(room, wall, 'Start the agenda');
    await castVote(room, ben, 'Three');
    expect(slideOn(ben)?.question?.isByName).toBe(true);
    await pressNext(room, wall, 'Go on');
    await expectOnScreens(room, [wall], (one) => slideOn(one)?.topScores?.[0]?.name, 'Ben');
  }, onePhone));

test('a wall with a full disk says so, and confirms no open vote until it is stored', () =>
  inLobby(
    async (room, [wall, ben]) => {
      await becomeWall(room);
      await startLesson(room, wall, { agenda: quiz, index: 0 });
      await expectOnScreens(room, [ben], questionOn, question.text);
      const { platform } = sessionOf(wall);
      let isFull = true;
      fillDisk(wall, () => isFull);
      roomLessonsOf(ben).answer(1);
      await expectOnScreens(room, [wall], turnoutTextOn, '1 of 2');
      await room.pass(3_000);
      expect(slideOn(ben)?.own).toMatchObject({ chosen: 1, isCounted: false });
      expect(platform.unsavedWork.all).toContainEqual(
        expect.objectContaining({ label: 'the votes and results', saveFile: expect.any(Function) }),
      );

      isFull = false;
      await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.own?.isCounted);
      await waitFor(room, screenWaitMsMax, () => unsavedOn(wall).length === 0);
      ben.tab.close();
      await reload(room, wall);
      expect([...controllerOf(wall).ballots.newest().values()]).toMatchObject([{ answer: 1 }]);
    },
    { people: plainDevices(3) },
  ));

describe('a vote waits for a phone that needs 40 s to return', () => {
  test.each([
    ['after a reload of the wall', 'links'],
    ['after a reload of the wall', 'hall'],
    ['after a sleep', 'links'],
  ])('%s, over the %s', (when, way) =>
    inLobby(async (room, [wall, ben, cleo]) => {
      await becomeWall(room);
      if (way === 'hall') {
        void room.facilitatorActions.setHall(true);
        await waitFor(room, screenWaitMsMax, () => ben.guest?.state.name && cleo.guest?.state.name);
      }
      const vote = async (one: Person) => {
        if (!one.guest) return castVote(room, one, 'Two');
        const asked = () => one.guest?.state.view.lesson?.question;
        one.guest.vote({ turn: (await waitFor(room, screenWaitMsMax, asked)).turn, answer: 0 });
      };
      await startLesson(room, wall, { agenda: quiz, index: 0 });
      await vote(ben);
      await room.pass(2_000);
      // The server keeps the socket of a sleeping guest for longer than this story.
      if (way === 'hall') cleo.tab.close();
      else cleo.device.sleep();
      if (when.includes('reload')) await reload(room, wall);
      await room.pass(40_000);
      expect([slideOn(wall)?.phase, turnoutTextOn(wall)]).toEqual(['ask', '1 of 2']);
      cleo.comeBack();
      await room.pass(10_000);
      await vote(cleo);
      await waitForNextButton(room, wall, 'Go on');
      expect(turnoutTextOn(wall)).toBe('2 of 2');
    }),
  );
});

test('the class begins with its own counts, and the rehearsal’s results stay, also after a reload', () =>
  inLobby(async (room, [wall, ben]) => {
    const play = async (index: number, answer: string) => {
      await startLesson(room, wall, { agenda: quiz, index }, { isScored: true, isByName: true });
      await castVote(room, ben, answer);
      await pressNext(room, wall, 'Go on');
      await giveLecturerCommand(room, wall, { type: 'finish' });
      await room.pass(1_000);
    };
    const summaryOn = (one: Person) => {
      const { findings, topScores } = roomLessonsOf(one).summary;
      return [findings.map(({ count, total }) => `${count} of ${total}`), topScores?.[0]?.sum ?? 0];
    };
    await becomeWall(room);
    await play(0, 'Three');
    await play(1, 'Three');
    await expectOnScreens(room, [wall, ben], summaryOn, [['2 of 2'], 2]);
    await play(0, 'Two');
    await expectOnScreens(room, [wall, ben], summaryOn, [['0 of 1'], 0]);
    expect(roomLessonsOf(ben).pastWithScenes).toHaveLength(1);

    await reload(room, wall);
    await room.pass(500);
    const { earlierWorkshops } = controllerOf(wall);
    const tables = [earlierWorkshops.resultsOf(0), controllerOf(wall)].map(
      ({ records, ballots }) => csvByPerson(records, ballots, () => 'Ben').split('\r\n')[1],
    );
    expect(tables).toEqual(['"Ben",2,"Three","Three"', '"Ben",0,"Two"']);
  }, onePhone));

test('a new workshop has none of the rehearsal’s experiments, and its people choose their groups', () =>
  inLobby(async (room, [wall, ben]) => {
    const agenda = { ...quiz, items: [question, experimentItemOf('leader-crash')] };
    const { groups } = (await waitForLessons(room, wall)).handle;
    await becomeWall(room);
    await startLesson(room, wall, { agenda, index: 1 });
    await pressNext(room, wall, 'Split into groups', 'Start the clusters');
    await expectWithin(room, screenWaitMsMax, () => groups.results.length, 1);
    await startLesson(room, wall, { agenda, index: 0 });
    await expectOnScreens(room, [ben], questionOn, question.text);
    expect([controllerOf(wall).records, groups.hadGroups]).toEqual([[], false]);
    const { records } = controllerOf(wall).earlierWorkshops.resultsOf(0);
    expect(records.at(-1)?.findings).toHaveLength(1);
  }, onePhone));

test('a workshop counts all its items: after a reload, for a latecomer, and after a removal', () =>
  inLobby(async (room, [wall, ben, cleo]) => {
    const agenda: Agenda = { ...quiz, items: [question, question] };
    const items = lessonLimits.recordsPerPage + 3;
    const countsOn = (one: Person) => {
      const { findings = [], verdicts = [] } = one.screen?.lessons?.summary ?? {};
      return [findings[0]?.count, findings[0]?.total, verdicts.length];
    };
    await becomeWall(room);
    await startLesson(room, wall, { agenda, index: 0 }, { isScored: true, isByName: true });
    await castVote(room, cleo, 'Two');
    for (let i = 1; i <= items; i++) {
      await castVote(room, ben, 'Three');
      await pressStepCommand(room, wall, 'closeVote');
      await pressNext(room, wall, 'Go on');
      await waitFor(room, screenWaitMsMax, () => slideOn(ben)?.record);
      if (i < items) await startLesson(room, wall, { agenda, index: 1 });
    }
    await giveLecturerCommand(room, wall, { type: 'finish' });
    await reload(room, wall);
    const late = room.invite();
    await expectOnScreens(room, [wall, ben, late], countsOn, [items, items + 1, items]);
    expect(roomLessonsOf(late).pastWithScenes).toHaveLength(items);
    const bestScoreOn = (one: Person) => roomLessonsOf(one).summary.topScores?.[0]?.sum;
    await expectOnScreens(room, [wall, ben], bestScoreOn, items);
    const { records, ballots, earlierWorkshops } = controllerOf(wall);
    const table = csvByPerson(records, ballots, (id) => ballots.names.get(id) ?? '');
    expect(table).toContain(`"Ben",${items},`);
    expect(earlierWorkshops.replacedAt).toEqual([]);

    void room.facilitatorActions.remove(sessionOf(cleo).id);
    await expectOnScreens(room, [wall, ben, late], countsOn, [items, items, items]);
  }));

test('a full workshop is put aside whole, and the lecturer is told', () =>
  inLobby(async (room, [wall, ben]) => {
    await becomeWall(room);
    await startLesson(room, wall, { agenda: quiz, index: 0 });
    await castVote(room, ben, 'Three');
    const controller = controllerOf(wall);
    const record = { title: 'More', verdict: '', results: [], polls: [] };
    const past = Array.from({ length: lessonLimits.pastMax - 2 }, (_, i) => ({
      ...record,
      lesson: `sentence/${i}`,
    }));
    controller.workshop = { ...controller.workshop, past };
    await startLesson(room, wall, { agenda: quiz, index: 1 });
    await expectWithin(room, screenWaitMsMax, () => controller.workshop.past.length, 0);
    const { records } = controller.earlierWorkshops.resultsOf(0);
    expect(records).toHaveLength(lessonLimits.pastMax - 1);
    expect(records.at(-1)?.polls[0]?.answers[1]?.count).toBe(1);
    await room.pass(500);
    expect(JSON.stringify(wall.view?.header)).toContain('a new one has begun');
  }, onePhone));

test('[T6] the list of players and the workshop’s file lose the names of a renamed and of a removed person', () =>
  inLobby(async (room, [wall, ben, cleo]) => {
    const playersOn = (one: Person) =>
      roomLessonsOf(one)
        .workshop?.players?.map(({ name }) => name)
        .sort();
    await becomeWall(room);
    await startLesson(room, wall, twoAreLeftLesson);
    await expectOnScreens(room, [wall], playersOn, ['Ben', 'Cleo']);
    await skipVote(room, wall);
    await pressNext(room, wall, 'Let a bot do it');
    await waitForResult(room, wall, 0);
    await giveLecturerCommand(room, wall, { type: 'finish' });
    const savedBy = (one: Person) =>
      JSON.stringify(
        withMentionsResolved(roomLessonsOf(one).pastWithScenes, roomLessonsOf(one).nameOf),
      );
    expect(savedBy(wall)).toMatch(/Ben.*Cleo|Cleo.*Ben/);
    void room.facilitatorActions.rename(sessionOf(ben).id, 'Adam');
    void room.facilitatorActions.remove(sessionOf(cleo).id);
    await expectOnScreens(room, [wall, ben], playersOn, ['Adam', 'Removed guest']);
    await reload(room, wall);
    for (const one of [wall, ben]) expect(savedBy(one)).not.toMatch(/Ben|Cleo/);
  }));
