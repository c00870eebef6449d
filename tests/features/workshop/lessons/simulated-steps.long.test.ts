/** A room's runner with a simulated cluster, and what follows an unexpected result. */
import { expect, test } from 'vitest';
import { ClusterSimulation } from '#features/workshop/in-room/cluster-simulation.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { isStepRunning, lessonRolesOf, pollsOf } from '#features/workshop/lessons/lesson-run.ts';
import { LessonRunner } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { unexpectedOutcome, type Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import { AloneLessonPlayer } from '#features/workshop/ui/lessons/alone/alone-lesson-player.svelte.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';
import { lessonRows } from './lesson-rows.ts';
import { present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { playLessonUntil } from './play-lesson.ts';
import { resultWithSceneOf, sceneMismatches } from './scene-mismatches.ts';

/** The run at each result, if a room simulates all clusters. Its ids have the opposite order of the machines'. */
async function simulatedResultsOf(lesson: Lesson): Promise<readonly LessonRun[]> {
  const cast = lessonRolesOf(lesson, 0).map((role, i) => ({
    role,
    id: (15 - i).toString(16).repeat(32) as MemberId,
    isBot: false,
  }));
  let simulation: ClusterSimulation | undefined;
  const room = { voters: new Set<MemberId>(), areVotersKnown: true, now: 0 };
  const cluster = { present: cast.map(({ id }) => id), convicted: [], wiped: [], isForked: false };
  const runner = new LessonRunner(
    lesson,
    { ...initialLessonRun(lesson, cast, 100), simulated: [...lesson.steps.keys()] },
    () => ({ ...room, ...cluster, ...simulation?.input }),
    { ballots: new Ballots(), isByName: () => false },
  );
  const held: LessonRun[] = [];
  while (runner.run.phase !== 'verdict') {
    if (runner.run.epoch === 0) {
      simulation = await ClusterSimulation.load(runner);
      simulation.start();
    }
    present(simulation).tick(200);
    if (runner.run.phase === 'result') held.push(runner.run);
    if (!isStepRunning(runner.run)) runner.next();
  }
  return held;
}

/** Secret cards, the printer and the banks take other paths. */
const rows = lessonRows(lessons, ['find-the-liar', 'who-is-here', 'two-banks-order']);

test.each(bySuiteSize({ quick: [twoAreLeftLesson], full: rows }))(
  'a simulated run of $id has the expected results, with the players of the room',
  async (lesson) => {
    const held = await simulatedResultsOf(lesson);
    const { results, cast } = present(held.at(-1));
    const nameOf = (id: MemberId): string =>
      present(simulatedMemberNames[cast.findIndex((one) => one.id === id)]);
    const others = results.filter((one) => !one.isExpected || !one.isSimulated || one.leftOut);
    expect(others.map(({ text }) => text)).toEqual([]);
    const shown = held.map((run) => resultWithSceneOf({ lesson, run, nameOf }));
    expect(shown.flatMap(sceneMismatches)).toEqual([]);
  },
);

/** `twoAreLeftLesson`, whose first step ends at once, and as expected only if `isExpected` says so. */
function lessonThatMayFail(isExpected: () => boolean): Lesson {
  const [first, ...rest] = twoAreLeftLesson.steps;
  const result = () => (isExpected() ? 'Yes.' : unexpectedOutcome('No.'));
  return { ...twoAreLeftLesson, steps: [{ ...first, until: () => true, result }, ...rest] };
}

test('no step follows an unexpected result, and no answer is right', async () => {
  const lesson = lessonThatMayFail(() => false);
  const simulation = await SimulatedLesson.open(lesson, 1);
  playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
  expect(simulation.run.step).toBe(0);
  expect(pollsOf(lesson, simulation.run).map(({ right }) => right)).toEqual([null]);
});

test('bots that play earlier steps stop at an unexpected result', async () => {
  const lesson = lessonThatMayFail(() => false);
  const { view } = new AloneLessonPlayer(await SimulatedLesson.open(lesson, 1, 1));
  expect(view).toMatchObject({ step: 0, caption: 'No.', isUnexpected: true });
});

test('alone, the step is played again, and only that run grades the answer', async () => {
  let isExpected = false;
  const lesson = lessonThatMayFail(() => isExpected);
  const simulation = await SimulatedLesson.open(lesson, 1);
  const player = new AloneLessonPlayer(simulation);
  const playStep = () => {
    while (player.view.phase !== 'result') player.next();
    return player.view;
  };
  player.answer(1);
  expect(playStep()).toMatchObject({ isUnexpected: true, own: { isRight: null } });
  isExpected = true;
  player.next();
  expect(playStep()).toMatchObject({ step: 0, isUnexpected: false, own: { isRight: true } });
});
