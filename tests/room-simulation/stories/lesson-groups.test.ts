/** Groups as an item of an agenda, and a split in the middle of a lesson. Ana's screen is the wall. */
import { describe, expect, test } from 'vitest';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { lessonsActivity } from '#features/workshop/activity.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { aNewDiskLesson } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { lessons as allLessons } from '#features/workshop/lessons/content/index.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import type { GroupFollower } from '#runtime/groups/follower.ts';
import { lessonRows } from '../../features/workshop/lessons/lesson-rows.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { Attendee, lessonShownTo } from '../lectures/attendee.ts';
import type { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues, type VenueName } from '../world/venue.ts';
import { peopleInGroup, splitIntoGroups } from './helpers/groups.ts';
import {
  becomeWall,
  giveLecturerCommand,
  pairRemote,
  pressNext,
  pressStepCommand,
  roomLessonsOf,
  startLesson,
  tryLecturerCommand,
  waitForNextButton,
} from './helpers/lessons.ts';
import { printerControllerOf } from './helpers/printer.ts';
import { sessionOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const plan = { protocol: 'raft', instruction: 'Crash your leader' } as const;
const agenda: Agenda = {
  version: 1,
  title: 'Week 3',
  items: [
    { type: 'groups', ...plan },
    { type: 'lesson', id: 'two-are-left' },
    { type: 'sentence', text: 'Goodbye' },
  ],
};
const splitLabel = 'Split into groups';
const returnLabel = 'Bring everybody back';

type Story = (room: SimulatedRoom, wall: Person, phones: readonly Person[]) => Promise<void>;

/** A wall and three phones. */
function inLecture(way: string, story: Story, venue: VenueName = 'ideal'): Promise<void> {
  const play = async (room: SimulatedRoom) => {
    await room.open({ people: plainDevices(4), bots: 0, keepWriting: false });
    await becomeWall(room);
    const phones = room.people.slice(1);
    if (way === 'hall') {
      void room.facilitatorActions.setHall(true);
      await waitFor(room, screenWaitMsMax, () => phones.every(({ guest }) => guest?.state.name));
    }
    await story(room, room.founder, phones);
  };
  return SimulatedRoom.play(1, play, venues[venue]);
}

const runOn = (presenter: Person) => present(roomLessonsOf(presenter).controller?.run);
const peopleCastBy = (presenter: Person) => runOn(presenter).cast.filter(({ isBot }) => !isBot);

const expectSplit = (room: SimulatedRoom, phones: readonly Person[]) =>
  expectOnScreens(
    room,
    phones,
    (one) => one.view?.header.group && one.groups?.instruction,
    plan.instruction,
  );

function expectItem(room: SimulatedRoom, phones: readonly Person[], index: number) {
  const shown = () => phones.map((one) => !one.groups && lessonShownTo(one)?.place?.index);
  return expectWithin(
    room,
    2 * screenWaitMsMax,
    shown,
    phones.map(() => index),
  );
}

describe.each(bySuiteSize({ quick: ['hall'], full: ['hall', 'links'] }))(
  'an agenda, over the %s',
  (way) => {
    test('two presses split, and one more starts the next lesson with all people', () =>
      inLecture(way, async (room, wall, phones) => {
        await startLesson(room, wall, { agenda, index: 0 });
        await expectItem(room, phones, 0);
        await pressNext(room, wall, splitLabel);
        expect(await tryLecturerCommand(room, wall, { type: 'next' })).not.toBe('');
        await pressNext(room, wall, 'Start the clusters');
        await expectSplit(room, phones);
        await pressNext(room, wall, returnLabel);
        await expectItem(room, phones, 1);
        expect(peopleCastBy(wall)).toHaveLength(3);
        expect(roomLessonsOf(wall).pastWithScenes[0]).toMatchObject({
          title: 'Raft in groups',
          verdict: plan.instruction,
        });
      }));

    if (!isFullSize) return;

    test.each(['a reload', 'a return without the wall', 'a takeover'])(
      'the remote goes on after %s',
      (mishap) =>
        inLecture(way, async (room, wall, phones) => {
          const remote = await pairRemote(room);
          await startLesson(room, remote, { agenda, index: 0 });
          await pressNext(room, remote, splitLabel);
          await pressNext(room, remote, 'Start the clusters');
          await expectSplit(room, phones);
          wall.tab.close();
          await room.pass(screenWaitMsMax);
          if (mishap === 'a return without the wall')
            void remote.screen?.facilitatorActions.callBack();
          if (mishap === 'a takeover') void roomLessonsOf(remote).controller?.takeOver();
          else wall.comeBack();
          await room.pass(4_000);
          if (mishap !== 'a return without the wall') await pressNext(room, remote, returnLabel);
          await expectItem(room, phones, 1);
          expect(peopleCastBy(mishap === 'a takeover' ? remote : wall)).toHaveLength(3);
        }),
    );

    test('groups items in a row keep their groups, also after Back and a reload of the wall', () =>
      inLecture(way, async (room, wall, phones) => {
        const second = { type: 'groups', protocol: 'raft', instruction: 'Crash more' } as const;
        const places = () => phones.map(({ groups }) => groups?.place?.code);
        const items = agenda.items.toSpliced(1, 0, second);
        await startLesson(room, wall, { agenda: { ...agenda, items }, index: 0 });
        await pressNext(room, wall, splitLabel, 'Start the clusters');
        await expectSplit(room, phones);
        const before = places();
        await pressNext(room, wall, 'Next instruction');
        expect(await tryLecturerCommand(room, wall, { type: 'next' })).not.toBe('');
        await expectOnScreens(room, phones, (one) => one.groups?.instruction, second.instruction);
        await giveLecturerCommand(room, wall, { type: 'back' });
        await expectSplit(room, phones);
        wall.tab.reload();
        await room.pass(screenWaitMsMax);
        await pressNext(room, wall, 'Next instruction');
        await expectOnScreens(room, phones, (one) => one.groups?.instruction, second.instruction);
        expect(places()).toEqual(before);
        await pressNext(room, wall, returnLabel);
        await expectItem(room, phones, 2);
        await startLesson(room, wall, { agenda: { ...agenda, items }, index: 0 });
        await expectItem(room, phones, 0);
        await pressStepCommand(room, wall, 'skip');
        await expectItem(room, phones, 2);
      }));

    test('Back returns to the slide, Skip leaves the groups out, and a jump ends the split', () =>
      inLecture(way, async (room, wall, phones) => {
        const deputy = await pairRemote(room);
        present(deputy.screen).seatChoice.setRemote(false);
        await startLesson(room, wall, { agenda, index: 0 });
        await pressNext(room, wall, splitLabel);
        await pressNext(room, wall, 'Start the clusters');
        await expectSplit(room, phones);
        await giveLecturerCommand(room, wall, { type: 'back' });
        await pressNext(room, wall, splitLabel);
        await pressNext(room, wall, 'Start the clusters');
        await expectSplit(room, phones);
        await startLesson(room, deputy, { agenda, index: 2 });
        await room.pass(5_000);
        await expectItem(room, phones, 2);
        await startLesson(room, wall, { agenda, index: 0 });
        await pressStepCommand(room, wall, 'skip');
        await expectItem(room, phones, 1);
      }));

    test('the lobby, the casting, a countdown, an earlier page and the summary wait for the return', () =>
      inLecture(way, async (room, wall, phones) => {
        const lessons = roomLessonsOf(wall);
        const splitFor = async (ms: number) => {
          void room.facilitatorActions.split(plan);
          await expectSplit(room, phones);
          await room.pass(ms);
          await pressNext(room, wall, returnLabel);
          await expectOnScreens(room, room.people, ({ groups }) => groups, null);
        };
        await splitFor(0);
        await startLesson(room, wall, { agenda, index: 2 });
        void lessons.controller?.start({ agenda, index: 1 });
        await room.pass(20);
        await splitFor(5_000);
        await pressNext(room, wall, 'Start the countdown');
        await splitFor(35_000);
        expect(lessons.view?.progress.secondsLeft).toBeGreaterThan(25);
        expect(peopleCastBy(wall)).toHaveLength(3);
        await giveLecturerCommand(room, wall, { type: 'back' });
        await splitFor(0);
        await expectItem(room, phones, 2);
        await giveLecturerCommand(room, wall, { type: 'finish' });
        const { past } = lessons;
        await splitFor(0);
        expect([lessons.workshop?.run, lessons.past]).toEqual([null, past]);
      }));
  },
);

/** Splits for a few seconds, in which the lesson must not change. */
async function interrupt(room: SimulatedRoom): Promise<void> {
  const wall = room.founder;
  const state = () => {
    const { turn, phase, cast, votes, results } = runOn(wall);
    return { turn, phase, cast, votes, results };
  };
  void room.facilitatorActions.split(plan);
  await waitFor(room, screenWaitMsMax, () => wall.groups);
  const before = state();
  await room.pass(4_000);
  expect(state()).toEqual(before);
  await pressNext(room, wall, returnLabel);
  await expectOnScreens(room, [wall], ({ groups }) => groups, null);
}

/** Plays the running lesson, and interrupts each phase once: in the room’s own cluster, and in a simulated one. */
async function playWithSplits(room: SimulatedRoom, phones: readonly Person[]): Promise<void> {
  const wall = room.founder;
  const { controls } = roomLessonsOf(wall);
  const attendees = phones.map((person) => new Attendee(person, 500));
  const seen = new Set<string>();
  const moment = () => `${roomLessonsOf(wall).view?.isSimulated} ${runOn(wall).phase}`;
  const goOn = () => {
    expect(runOn(wall).results.filter(({ isExpected, leftOut }) => !isExpected || leftOut)).toEqual(
      [],
    );
    if (!seen.has(moment())) return true;
    for (const attendee of attendees) attendee.look(room.now);
    if (['voted', 'result'].includes(runOn(wall).phase) && controls.status?.nextRefusal === null)
      void controls.dispatch({ type: 'next' });
    return false;
  };
  while (runOn(wall).phase !== 'verdict') {
    await waitFor(room, 300_000, goOn);
    seen.add(moment());
    await interrupt(room);
  }
  // A question that was asked anew has lost its votes.
  const { polls } = present(roomLessonsOf(wall).view?.record);
  expect(attendees.map(({ votes }) => votes.size)).toEqual(phones.map(() => polls.length));
  expect(polls.map(({ answers }) => answers.reduce((sum, { count }) => sum + count, 0))).toEqual(
    polls.map(() => phones.length),
  );
}

if (isFullSize) {
  const rooms = [
    ['two-are-left', 'links', 'classroom'],
    ['trust-nobody', 'hall', 'classroom'],
    ['find-the-liar', 'hall', 'ideal'],
    ['dead-or-slow', 'links', 'classroom'],
    ['is-it-final', 'links', 'ideal'],
    ['who-is-here', 'hall', 'ideal'],
    ['two-banks-order', 'links', 'ideal'],
  ] as const;
  // Secret cards, the printer and the banks take other paths.
  const chosen = lessonRows(allLessons, ['find-the-liar', 'who-is-here', 'two-banks-order']).map(
    ({ id }) => id,
  );

  test.each(rooms.filter(([id]) => chosen.includes(id)))(
    '%s survives a split in every phase (%s, %s)',
    (lesson, way, venue) => {
      const story: Story = async (room, wall, phones) => {
        await startLesson(room, wall, { lesson });
        await playWithSplits(room, phones);
        expect(peopleCastBy(wall)).toHaveLength(3);
      };
      return inLecture(way, story, venue);
    },
  );

  test('after a takeover during a split, new cards are dealt only at the return', () =>
    inLecture('links', async (room, wall, phones) => {
      const remote = await pairRemote(room);
      await startLesson(room, wall, { lesson: 'dead-or-slow' });
      await waitForNextButton(room, wall, 'Let a bot do it');
      const { epoch } = runOn(wall);
      await splitIntoGroups(room, 'raft', [2, 1]);
      void roomLessonsOf(remote).controller?.takeOver();
      await room.pass(3_000);
      expect(runOn(remote)).toMatchObject({ epoch, phase: 'act' });
      await pressNext(room, remote, returnLabel);
      await waitForNextButton(room, remote, 'Let a bot do it');
      await expectOnScreens(room, phones, (one) => lessonShownTo(one)?.epoch, epoch + 1);
    }));

  test('the printer prints after a split that outlasts its sessions', () =>
    inLecture('links', async (room, wall, [ben]) => {
      const board = () => printerControllerOf(wall).instance?.board;
      void room.facilitatorActions.start();
      void openPrinter(printerControllerOf(wall), 'fencing');
      const here = await room.pass(10_000).then(() => present(board()).here.length);
      await splitIntoGroups(room, 'raft', [2, 1]);
      await room.pass(30_000);
      await pressNext(room, wall, returnLabel);
      await room.pass(screenWaitMsMax);
      printerControllerOf(present(ben)).instance?.printClient?.perform({ type: 'print' });
      const printed = () => board()?.paper.lines.filter(({ fate }) => fate === 'printed').length;
      await expectWithin(room, screenWaitMsMax, () => [board()?.here.length, printed()], [here, 5]);
    }));

  test('[T1] the first member of a group can show no lesson, wipe no disk, and open no printer or bank', () =>
    inLecture('links', async (room) => {
      await splitIntoGroups(room, 'raft', [2, 1]);
      const [first, victim] = peopleInGroup(room, 1) as [Person, Person];
      const session = sessionOf(first);
      const { id } = sessionOf(victim);
      expect(present(first.screen).lessons).toBeNull();
      const printer = printerControllerOf(first);
      const follower = first.tab.app?.groupActions as GroupFollower;
      present(follower.entry).allows = () => true;
      void session.config.store.update(() => ({ presenter: session.id }));
      void openPrinter(printer, 'fencing');
      await waitFor(room, screenWaitMsMax, () => session.presenter && printer.instance);
      const start = initialLessonRun(aNewDiskLesson, [{ role: 'A', id, isBot: false }], 1);
      const plain = {
        cards: [],
        agenda: null,
        isScored: false,
        topScores: [],
        isByName: false,
        past: [],
      };
      for (const lesson of [aNewDiskLesson.id, 'two-banks-order']) {
        const run = { ...start, lesson, step: 1, phase: 'watch', epoch: 1 } as const;
        const channel = session.channel(lessonsActivity);
        channel.broadcast({
          type: 'lesson',
          version: 1,
          workshop: { ...plain, run },
          progress: emptyLessonProgress,
        });
        channel.send(id, { type: 'lessonRemote' });
        await room.pass(2_000);
        const { lessons, runningActivity, seatChoice } = present(victim.screen);
        expect([lessons, runningActivity]).toEqual([null, null]);
        expect([sessionOf(victim).id, seatChoice.wantsSeat]).toEqual([id, true]);
      }
    }));
}
