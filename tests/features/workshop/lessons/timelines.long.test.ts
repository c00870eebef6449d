/** Reports arrive in any order. A timeline still has each cause before its effect. */
import { expect, test } from 'vitest';
import { whatALeaderSavesLesson } from '#features/workshop/lessons/content/crashes/what-a-leader-saves.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';
import { resultWithSceneOf, sceneMismatches } from './scene-mismatches.ts';

test('a ballot stands before the commit, although its leader reports it afterwards', async () => {
  const simulation = await SimulatedLesson.open(whatALeaderSavesLesson, 1);
  const { runner } = simulation;
  playLessonUntil(simulation, ({ step }) => step === whatALeaderSavesLesson.steps.length - 1);
  const onReport = runner.onReport.bind(runner);
  runner.onReport = (from, { replica, ...report }) =>
    onReport(from, { ...report, replica: replica && { ...replica, notes: [] } });
  const hasLeader = () => simulation.participants.some(({ report }) => report.replica?.leads);
  playLessonUntil(simulation, ({ phase }) => phase === 'watch' && hasLeader());
  advanceLesson(simulation, 1_000);
  runner.onReport = onReport;
  playLessonUntil(simulation, ({ phase }) => phase === 'result');
  const result = resultWithSceneOf(simulation);
  expect(result.sentence).toContain('had to wait for a new first phase');
  expect(sceneMismatches(result)).toEqual([]);
});
