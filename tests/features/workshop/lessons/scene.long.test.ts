/** The picture of a result. lessons.long.test.ts compares each with its sentence; here that comparison must find faults. */
import { beforeAll, describe, expect, test } from 'vitest';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRun, Workshop } from '#features/workshop/lessons/messages.ts';
import { withoutPastScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { lessonRecordOf } from '#features/workshop/lessons/lesson-run.ts';
import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
import { StepScenes } from '#features/workshop/lessons/scenes/step-scenes.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { sceneAsSeenBy } from '#ui/cluster/scene/replica-view.ts';
import { describeScene } from '#ui/cluster/scene/scene-text.ts';
import { sceneMismatches, resultWithSceneOf, type ResultWithScene } from './scene-mismatches.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';
import { present } from '../../../setup/present.ts';

describe('in a partition, after a read on the smaller side', () => {
  let held: ResultWithScene;
  let later: ResultWithScene;
  let run: LessonRun;
  beforeAll(async () => {
    const simulation = await SimulatedLesson.open(bothSidesLesson, 1);
    playLessonUntil(simulation, ({ step }) => step === 2);
    simulation.tick();
    playLessonUntil(simulation, ({ phase, step }) => phase === 'result' && step === 2);
    held = resultWithSceneOf(simulation);
    simulation.timeline.act(simulation.timeline.now + 1, [
      { type: 'crash', machine: 2, write: 'kept' },
    ]);
    advanceLesson(simulation, 500);
    simulation.runner.showAgain();
    later = resultWithSceneOf(simulation);
    run = simulation.run;
  });
  const withSeats = (change: Partial<SceneSeat>): ResultWithScene => ({
    ...held,
    scene: { ...held.scene, seats: held.scene.seats.map((seat) => ({ ...seat, ...change })) },
  });

  test('the picture stays while the cluster moves on, and the facilitator can show it again', () => {
    expect(later.scene).toEqual(held.scene);
    expect([held.replay?.shown, later.replay?.shown]).toEqual([0, 1]);
    expect(describeScene(present(held.replay?.earlier[0]).scene).join()).not.toContain('reads');
  });

  test('the check finds a picture without the logs, without the answer, or with a word that is not taught', () => {
    const faultsOf = (result: ResultWithScene): string => sceneMismatches(result).join();
    expect(faultsOf(held)).toBe('');
    expect(faultsOf({ ...held, scene: { ...held.scene, panels: [] } })).toContain(
      'soup is missing',
    );
    expect(faultsOf(withSeats({ facts: [] }))).toContain(
      'does not show that Ben read that there is no lunch',
    );
    expect(faultsOf(withSeats({ remarks: ['no-op'] }))).toContain(
      'the lesson has not said “no-op”',
    );
  });

  test('the check finds a label that repeats the sentence', () => {
    const text = held.sentence.split(' ').slice(0, 4).join(' ');
    expect(sceneMismatches(withSeats({ facts: [{ text, state: 'plain' }] })).join()).toContain(
      'repeats the sentence',
    );
  });

  test.each([
    ['Ben leads.', 'it does not show that Ben leads'],
    ['Ben has crashed.', 'it does not show that Ben has crashed'],
    ['Ben has committed pizza.', 'it does not show that Ben has committed pizza'],
    ['Ben is happy.', 'no row in claims/ knows'],
    ['Ben sent 17 messages.', '17 is missing'],
  ])('the check finds the sentence “%s”', (sentence, fault) => {
    expect(sceneMismatches({ ...held, sentence }).join()).toContain(fault);
  });

  test('a replica of the smaller side knows nothing of soup, or of the sides', () => {
    const own = describeScene(sceneAsSeenBy(held.scene, present(held.scene.seats[1]))).join(' ');
    expect(own).toContain('Logs: Ben pizza (not yet)');
    expect(own).not.toMatch(/soup|sides/);
  });

  test('the message to all has only the scenes that the screens hold, or show at the verdict', () => {
    const steps = bothSidesLesson.steps.map(({ recap: _recap, ...step }) => step);
    const withoutRecap = { ...bothSidesLesson, steps: steps as never };
    const scenesIn = (phase: LessonRun['phase'], lesson: Lesson = withoutRecap): number => {
      const workshop = { run: { ...run, phase }, past: [lessonRecordOf(bothSidesLesson, run)] };
      const sent = withoutPastScenes(workshop as unknown as Workshop, lesson);
      return JSON.stringify(sent).split('"seats"').length - 1;
    };
    expect(scenesIn('result')).toBe(1 + present(run.replay).earlier.length);
    expect(scenesIn('act')).toBe(0);
    expect(scenesIn('act', bothSidesLesson)).toBe(2);
    expect(JSON.stringify(held.scene).length).toBeLessThan(4_000);
  });

  test('a replay has a few scenes, and begins with the first', () => {
    const scenes = new StepScenes();
    for (let i = 0; i < 100; i++) {
      scenes.tick(100, { ...held.scene, headline: String(i) });
    }
    expect(scenes.replay().earlier).toMatchObject([{ scene: { headline: '0' } }, {}, {}, {}]);
  });
});

test('[T6] there is no live scene until the vote on secret cards has closed', async () => {
  const simulation = await SimulatedLesson.open(deadOrSlowLesson, 1);
  const steps = new Set<number>();
  playLessonUntil(simulation, ({ step, phase }) => {
    if (simulation.runner.liveScene) steps.add(step);
    return step === 2 && phase === 'result';
  });
  expect(steps).toContain(2);
  expect(steps).not.toContain(0);
});
