/** Node has no `localStorage`, so these tests also show that progress works where a browser refuses storage. */
import { afterEach, describe, expect, test } from 'vitest';
import { agendas, lessons } from '#features/workshop/lessons/content/index.ts';
import { lessonIn } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOver } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { hasCards, lessonRecordOf } from '#features/workshop/lessons/run.ts';
import { browserStorage } from '#runtime/tab/storage/site-data.ts';
import { shortPath } from '#features/workshop/ui/learn/course.ts';
import { readProgress } from '#features/workshop/ui/learn/progress.ts';
import {
  lessonToContinue,
  noteFinished,
  noteStep,
  standingOf,
  stepToContinue,
} from '#features/workshop/ui/learn/standing.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { playTo } from '../../lessons/play.ts';
import { present } from '../../../../setup/present.ts';
import { size } from '../../../../setup/size.ts';

const note = 'synod-progress';
afterEach(() => browserStorage.drop(note));

test('the short path has the lessons of the short workshop', () => {
  expect(new Set(shortPath)).toEqual(new Set(agendas.get(45)?.items.map(lessonIn)));
});

test('“continue” leads through the short path, then through every other lesson once', () => {
  const taken = lessons.map(() => {
    const next = present(lessonToContinue(readProgress()));
    noteFinished(next);
    return next;
  });
  expect(taken.slice(0, shortPath.length)).toEqual(shortPath);
  expect(new Set(taken)).toEqual(new Set(lessons));
  expect(readProgress().bookmark).toBeNull();
  expect(lessonToContinue(readProgress())).toBeNull();
});

test('after the last lesson comes the first that is not done', () => {
  noteFinished(whoTakesOver);
  noteFinished(present(lessons.at(-1)));
  expect(readProgress().bookmark).toEqual({
    id: 'one-list',
    title: shortPath[1].title,
    step: null,
  });
});

test('a lesson is new, begun, and then done for good', () => {
  const standing = () => standingOf(twoAreLeft, readProgress());
  noteFinished(shortPath[1]);
  expect(lessonToContinue(readProgress())).toBe(twoAreLeft);
  expect(standing()).toBe('new');
  noteStep(twoAreLeft, 0);
  expect(standing()).toBe('begun');
  noteFinished(twoAreLeft);
  noteStep(twoAreLeft, 0);
  expect(standing()).toBe('done');
});

describe('damaged storage', () => {
  test.each(['', '{', 'null', '[]', '7', '{"done":"all","bookmark":3}'])(
    '%j is no progress',
    (text) => {
      browserStorage.set(note, text);
      expect(readProgress()).toEqual({ done: [], bookmark: null });
      noteFinished(whoTakesOver);
      expect(readProgress().done).toEqual([whoTakesOver.id]);
    },
  );

  test('the parts that are whole stay', () => {
    const bookmark = { id: '../r/K7PQ2X', title: 'A trap', step: 0 };
    browserStorage.set(note, JSON.stringify({ done: [4, 'one-list', null], bookmark }));
    expect(readProgress()).toEqual({ done: ['one-list'], bookmark: null });
  });

  test('a lesson or a step that does not exist leads to a start', () => {
    const at = (id: string, step: number) => ({ done: [], bookmark: { id, title: 'A', step } });
    expect(lessonToContinue(at('gone', 1))).toBe(whoTakesOver);
    expect(stepToContinue(twoAreLeft, at(twoAreLeft.id, 1))).toBe(1);
    expect(stepToContinue(twoAreLeft, at(twoAreLeft.id, 99))).toBe(0);
    expect(stepToContinue(twoAreLeft, at('gone', 1))).toBe(0);
  });
});

describe('a lesson goes on where the person stopped', () => {
  const long = lessons.filter((lesson) => lesson.steps.length > 1 && !hasCards(lesson));
  test.each(size({ quick: [twoAreLeft], full: long }))('$title', async (lesson) => {
    noteStep(lesson, lesson.steps.length - 1);
    const step = stepToContinue(lesson, readProgress());
    const played = await SimulatedLesson.open(lesson, 1, step);
    playTo(played, ({ phase, isLate }) => !isLate && phase !== 'setup');
    expect(played.run.step).toBe(step);
    playTo(played, ({ phase }) => phase === 'verdict');
    expect(lessonRecordOf(lesson, played.run).verdict).not.toContain('did not go as');
  });

  test('a question that is still open is asked again', () => {
    const [first, second] = twoAreLeft.steps;
    const { settles, ...open } = first;
    const lesson = {
      ...twoAreLeft,
      steps: [open, { ...present(second), settles: present(settles) }] as const,
    };
    noteStep(lesson, 1);
    expect(stepToContinue(lesson, readProgress())).toBe(0);
  });
});
