/** One person pauses a lesson, looks back, plays a step again, and follows a link to a step. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { AloneLessonPlayer } from '#features/workshop/ui/lessons/alone/alone-lesson-player.svelte.ts';
import {
  lessonStepAddress,
  parseLinkedStep,
} from '#features/workshop/ui/lessons/alone/lesson-links.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { describeScene } from '#ui/cluster/scene/scene-text.ts';
import { nonEmpty, present } from '../../../../setup/present.ts';

async function playing(step = 0) {
  const simulation = await SimulatedLesson.open(bothSidesLesson, 1, step);
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const alone = new AloneLessonPlayer(simulation);
  alone.play();
  return { simulation, alone };
}

test.each([
  ['togglePause', 'togglePause'],
  ['back', 'next'],
] as const)('time stands still from %s to %s, and does not jump then', async (stop, resume) => {
  const { simulation, alone } = await playing();
  alone.answer(1);
  const { now } = simulation.timeline;
  alone[stop]();
  vi.advanceTimersByTime(60_000);
  alone[resume]();
  vi.advanceTimersByTime(500);
  expect(simulation.timeline.now).toBe(now + 500);
  expect(alone.view).toMatchObject({ step: 0, phase: 'act' });
});

test('“Back” shows each slide as it was, and its step can be played again', async () => {
  const { simulation, alone } = await playing();
  const slide = ({ step, scene, caption, poll } = alone.view) => ({ step, scene, caption, poll });
  const seen = [slide()];
  expect(describeScene(present(alone.view.scene))[0]).toContain('will be cut off');
  alone.answer(1);
  while (!alone.view.record) {
    if (alone.view.phase === 'result') seen.push(slide());
    if (alone.view.own?.button) alone.press();
    else alone.next();
  }
  const { run } = simulation;
  expect(seen).toHaveLength(4);
  for (const earlier of nonEmpty(seen.toReversed())) {
    alone.back();
    expect(slide()).toEqual(earlier);
  }
  expect([alone.hasSlideBefore, alone.view.own?.chosen]).toEqual([false, 1]);
  alone.next();
  expect(slide()).toEqual(seen[1]);
  expect(simulation.run).toBe(run);
  alone.playAgain();
  expect(alone.view).toMatchObject({ step: 1, phase: 'act', epoch: 2 });
  expect(alone.view.warning).toBe('This is a new run. Do not compare it with run 1.');
});

test('a link opens its step', async () => {
  expect(lessonStepAddress(bothSidesLesson, 2)).toBe('#/lessons/both-sides/3');
  const { alone } = await playing(parseLinkedStep(bothSidesLesson, '3').step);
  expect(alone.view).toMatchObject({ step: 2, phase: 'act' });
});

test.each(['0', '5', '-1', '1.5', '2/3', '<b>'])('there is no step %s', (text) => {
  expect(parseLinkedStep(bothSidesLesson, text)).toEqual({
    step: 0,
    problem: expect.stringContaining('no such step'),
  });
});

test('no link skips the dealing of secret cards', () => {
  expect(lessonStepAddress(deadOrSlowLesson, 1)).toBe('#/lessons/dead-or-slow');
  expect(parseLinkedStep(deadOrSlowLesson, '2').problem).toContain('secret cards');
});
