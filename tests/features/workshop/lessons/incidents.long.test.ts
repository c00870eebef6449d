/** The incidents, and one race of two buyers. lessons.long.test.ts plays each once; their faults depend on timeouts, so here they get one more run, and five in a release. */
import { describe, expect, test, vi } from 'vitest';
import { listFolder } from '#cli/setup/files.mjs';
import { suspicionTicks } from '#protocols/shared/client/core.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { musicalChairsLesson } from '#features/workshop/lessons/content/incidents/musical-chairs.ts';
import { theDiskThatLiedLesson } from '#features/workshop/lessons/content/incidents/the-disk-that-lied.ts';
import { theStormLesson } from '#features/workshop/lessons/content/incidents/the-storm.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { fourCompaniesLesson } from '#features/workshop/lessons/content/practice/four-companies.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { RetryTimer } from '#features/workshop/lessons/participant/retry-timer.ts';
import { lessonRolesOf } from '#features/workshop/lessons/lesson-run.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize, isReleaseSize } from '../../../setup/suite-size.ts';
import { sceneMismatches, resultWithSceneOf, type ResultWithScene } from './scene-mismatches.ts';
import { advanceLesson, playLesson, playLessonUntil } from './play-lesson.ts';

const files = listFolder('src/lib/features/workshop/lessons/content/incidents');
const incidents = nonEmpty(lessons.filter(({ id }) => files.includes(`${id}.ts`)));

/** Alone, a lesson has its least size. This one has the clusters that it gets in a room of `people`. */
function inRoomOf(lesson: Lesson, people: number): Lesson {
  const seats = lessonRolesOf(lesson, people).length;
  const steps = lesson.steps.map((step) =>
    step.cluster ? { ...step, cluster: { ...step.cluster, seats } } : step,
  );
  return { ...lesson, steps: steps as unknown as Lesson['steps'] };
}

if (isFullSize) {
  const runs = [
    { seed: 11, people: 3, hesitationMs: 0 },
    { seed: 12, people: 4, hesitationMs: 300 },
    { seed: 13, people: 5, hesitationMs: 9_000 },
    { seed: 14, people: 6, hesitationMs: 1_100 },
    { seed: 15, people: 30, hesitationMs: 700 },
  ];

  describe.each([...incidents, fourCompaniesLesson])('$title', (lesson) => {
    test.each(isReleaseSize ? runs : runs.slice(-1))(
      'reaches its verdict with seed $seed and $people people',
      async (run) => {
        const held: ResultWithScene[] = [];
        const { verdict } = await playLesson(
          inRoomOf(lesson, run.people),
          run.seed,
          run.hesitationMs,
          (simulation) => held.push(resultWithSceneOf(simulation)),
        );
        expect(verdict).toBe(lesson.verdict);
        expect(held.flatMap(sceneMismatches)).toEqual([]);
      },
    );
  });
}

test('a stall is no deviation, and ends when its step is skipped', async () => {
  const simulation = await SimulatedLesson.open(musicalChairsLesson, 1);
  const paused = () =>
    simulation.timeline.last.replicas.filter((one) => one.condition === 'paused');
  playLessonUntil(simulation, () => paused().length > 0);
  expect(simulation.participants.filter(({ hasDeviated }) => hasDeviated)).toEqual([]);
  simulation.next();
  advanceLesson(simulation, 200);
  expect(paused()).toEqual([]);
});

test('Impatient clients says when a client really retries', () => {
  const { clientRetryTicks: retryTicks, flightTicks } = profiles.wifi;
  const after = seconds(suspicionTicks({ retryTicks, flightTicks }));
  expect(theStormLesson.steps[1]?.caption).toContain(`After ${after} without an answer`);
});

/** The leader's device stops for two seconds, as a busy phone may. */
function stallLeader(simulation: SimulatedLesson): void {
  const { timeline } = simulation;
  const machine = timeline.last.replicas.findIndex(({ summary }) => summary?.role === 'leader');
  timeline.act(timeline.now + 1, [{ type: 'pause', machine }]);
  advanceLesson(simulation, 2_000);
  timeline.act(timeline.now + 1, [{ type: 'wake', machine }]);
}

// After an election, the lying disk would also forget a term. Then two leaders share it, and the last copy stays.
test('The disk that lied reaches its verdict although its leader stalls', async () => {
  const simulation = await SimulatedLesson.open(theDiskThatLiedLesson, 1);
  playLessonUntil(simulation, ({ phase }) => phase === 'watch');
  stallLeader(simulation);
  playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
  expect(simulation.run.results.filter(({ isExpected }) => !isExpected)).toEqual([]);
});

test('Impatient clients names an election as the reason for more entries than attempts', async () => {
  const simulation = await SimulatedLesson.open(theStormLesson, 1);
  playLessonUntil(simulation, ({ step, phase }) => step === 2 && phase === 'watch');
  advanceLesson(simulation, 2_000);
  stallLeader(simulation);
  playLessonUntil(simulation, ({ phase }) => phase === 'result');
  const { text } = present(simulation.run.results.at(-1));
  expect(Number(/became (\d+) entries/.exec(text)?.[1])).toBeGreaterThan(30);
  expect(text).toContain('There was also an election');
});

test('an application makes a new request after each timeout, until its newest one is answered', () => {
  const retries = new RetryTimer();
  const retry = vi.fn<() => void>();
  const answerFirst = retries.watch(500, retry);
  retries.tick(400);
  expect(retry).toHaveBeenCalledTimes(0);
  retries.tick(100);
  retries.tick(1_000);
  expect(retry).toHaveBeenCalledTimes(1);
  retries.watch(500, retry);
  answerFirst();
  retries.tick(500);
  expect(retry).toHaveBeenCalledTimes(2);
  const answerThird = retries.watch(500, retry);
  answerThird();
  retries.tick(500);
  expect(retry).toHaveBeenCalledTimes(2);
});
