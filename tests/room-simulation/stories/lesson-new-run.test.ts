/** What a lesson has shown stays true: after a mishap, its cluster goes on, or every screen announces a new run. */
import { expect, test } from 'vitest';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import { clusterStartStep } from '#features/workshop/lessons/lesson-run.ts';
import type { LessonRole } from '#features/workshop/lessons/messages.ts';
import { workshopLessons } from '../../features/workshop/lessons/lesson-rows.ts';
import {
  resultWithSceneOf,
  sceneMismatches,
} from '../../features/workshop/lessons/scene-mismatches.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { Attendee, lessonShownTo } from '../lectures/attendee.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import {
  becomeWall,
  giveLecturerCommand,
  pressStepCommand,
  roomLessonsOf,
  startLesson,
} from './helpers/lessons.ts';
import { expectOnScreens, inLobby, plainDevices, waitFor } from './helpers/story.ts';

const runIn = ({ founder }: SimulatedRoom) =>
  present(roomLessonsOf(founder).controller?.workshop.run);

async function reload(room: SimulatedRoom, id: string | null | undefined): Promise<void> {
  present(room.people.find(({ memberId }) => memberId === id)).tab.reload();
  await room.pass(5_000);
}

const reloadRole = (role: LessonRole) => (room: SimulatedRoom) =>
  reload(room, runIn(room).cast.find((one) => one.role === role)?.id);

const mishaps = {
  'a reload of L': reloadRole('L'),
  'a reload of B': reloadRole('B'),
  'a reload of the wall': (room) => reload(room, room.founder.memberId),
  'a reload of the leader': (room) =>
    reload(room, runIn(room).cast.find(({ id }) => runIn(room).leader?.name.includes(id))?.id),
  'a split': async (room) => {
    void room.facilitatorActions.split({ protocol: 'raft', instruction: '' });
    await room.pass(6_000);
    void room.facilitatorActions.callBack();
    await room.pass(5_000);
  },
  'Play again': (room) => pressStepCommand(room, room.founder, 'playAgain'),
  'a takeover': async (room) => {
    void roomLessonsOf(room.founder).controller?.takeOver();
    await room.pass(500);
  },
} satisfies Record<string, (room: SimulatedRoom) => Promise<void>>;

type Case = readonly [
  lesson: string,
  outcome: 'goes on' | 'has a new run',
  mishap: keyof typeof mishaps,
];

const quick: readonly Case[] = [['two-are-left', 'has a new run', 'a reload of B']];
const full: readonly Case[] = [
  ...quick,
  ['two-are-left', 'goes on', 'a reload of the wall'],
  ['one-list', 'goes on', 'a reload of L'],
  ['who-takes-over', 'goes on', 'a reload of the leader'],
  ['both-sides', 'goes on', 'a split'],
  ['copy-and-repair', 'has a new run', 'a reload of L'],
  ['one-liar', 'has a new run', 'Play again'],
  ['trust-nobody', 'has a new run', 'a takeover'],
  ['only-one-saw-it', 'has a new run', 'a reload of the wall'],
  ['collect-the-votes', 'goes on', 'a reload of L'],
  ['two-ledgers', 'has a new run', 'a reload of B'],
];

/** Votes and presses until the wall has a result after the turn `after`, or the verdict. */
function playToNextPage(room: SimulatedRoom, attendees: readonly Attendee[], after: number) {
  return waitFor(room, 300_000, () => {
    const run = runIn(room);
    if (run.phase === 'verdict' || (run.phase === 'result' && run.turn > after)) return run;
    for (const attendee of attendees) attendee.look(room.now);
    const { controls } = roomLessonsOf(room.founder);
    if (['voted', 'result'].includes(run.phase) && controls.status?.nextRefusal === null)
      void controls.dispatch({ type: 'next' });
    return null;
  });
}

function expectAnnouncement(room: SimulatedRoom, isNewRun: boolean): Promise<void> {
  const { turn, phase } = runIn(room);
  const pageOn = (person: Person) => {
    const view = lessonShownTo(person);
    return [view?.turn, view?.phase, view?.warning.includes('This is a new run.')];
  };
  return expectOnScreens(room, room.people, pageOn, [turn, phase, isNewRun]);
}

test('every lesson of the built-in workshops has a case', () => {
  const ids = workshopLessons.map(({ id }) => id);
  expect(full.map(([id]) => id)).toEqual(expect.arrayContaining(ids));
});

test.each(bySuiteSize({ quick, full }))(
  '%s %s after %s at its first result',
  (id, outcome, mishap) => {
    const lesson = present(lessonNamed(id));
    const isNewRun = outcome === 'has a new run';
    const story = async (room: SimulatedRoom) => {
      const wall = room.founder;
      const attendees = room.people.slice(1).map((person) => new Attendee(person, 500));
      await becomeWall(room);
      void room.facilitatorActions.setHall(true);
      await room.pass(3_000);
      await startLesson(room, wall, lesson);
      const first = await playToNextPage(room, attendees, 0);
      expect(first.cast.filter(({ isBot }) => isBot)).toEqual([]);
      const isOfCluster = ({ step }: { step: number }) =>
        clusterStartStep(lesson, step) === clusterStartStep(lesson, first.step);
      room.invite({}, 'watch');
      await expectAnnouncement(room, false);
      await mishaps[mishap](room);

      let run = await playToNextPage(room, attendees, first.turn);
      while (run.phase !== 'verdict') {
        const { nameOf } = roomLessonsOf(wall);
        expect(run.results.filter(({ isExpected, leftOut }) => !isExpected || leftOut)).toEqual([]);
        expect(sceneMismatches(resultWithSceneOf({ lesson, run, nameOf }))).toEqual([]);
        const isOtherLeader = run.epoch === first.epoch && run.leader?.name !== first.leader?.name;
        if (first.leader?.name)
          expect(lessonShownTo(wall)?.warning.includes('another leader')).toBe(isOtherLeader);
        await expectAnnouncement(room, isOfCluster(run) && run.epoch !== first.epoch);
        run = await playToNextPage(room, attendees, run.turn);
      }
      await expectAnnouncement(room, isNewRun);

      // The saved results of one cluster are all from one run, and say so if that is a new one.
      const { results } = present(roomLessonsOf(wall).pastWithScenes.at(-1));
      expect(results[0]?.at !== first.results[0]?.at).toBe(isNewRun);
      expect(results.map(({ source }) => source.includes('run 2'))).toEqual(
        results.map((result) => isNewRun && isOfCluster(result)),
      );

      while (lessonShownTo(wall)?.turn !== first.turn)
        await giveLecturerCommand(room, wall, { type: 'back' });
      const saysEarlier = (one: Person) => lessonShownTo(one)?.warning.includes('an earlier run');
      await expectOnScreens(room, room.people, saysEarlier, isNewRun);
    };
    return inLobby(story, { people: plainDevices(1 + lesson.steps[0].cluster.seats) });
  },
);
