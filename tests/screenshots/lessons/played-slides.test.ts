import { expect, test } from 'vitest';
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { present } from '../../setup/present.ts';
import { playedSlidesOf } from './played-slides.ts';

test('the wall gets each result, with as many seats as people', async () => {
  const slides = await playedSlidesOf(oneListLesson, { seed: 1, people: 7 });
  expect(slides.map(({ name }) => name)).toEqual(['one-list-1', 'one-list-4']);
  expect(slides.map(({ view }) => present(view.scene).seats.length)).toEqual([7, 7]);
});

test('a phone gets every kind of slide, and an instruction before its press', async () => {
  const options = { seed: 1, people: 1, allSlides: true, phone: true };
  const views = (await playedSlidesOf(whoTakesOverLesson, options)).map(({ view }) => view);
  expect([...new Set(views.map(({ phase }) => phase))]).toEqual([
    'ask',
    'act',
    'result',
    'verdict',
  ]);
  expect(present(views.find(({ phase }) => phase === 'act')?.own).button).toMatch(/crash/i);
});
