/** Node has no `localStorage`, so these tests also show that progress works where a browser refuses storage. */
import { afterEach, describe, expect, test } from 'vitest';
import { agendaForOnePerson } from '#features/workshop/lessons/agenda/agenda.ts';
import { lessons, shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { hasSecretCards, lessonRecordOf } from '#features/workshop/lessons/lesson-run.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';
import { forgetRefusedWork } from '#ui/base/work/stored-work.ts';
import { shortPathLessons } from '#features/workshop/ui/learn/course.ts';
import { readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
import {
  lessonToContinue,
  completeLesson,
  bookmarkStep,
  lessonCompletionOf,
  noteLessonOpened,
  stepToContinue,
} from '#features/workshop/ui/learn/completion.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { lessonRows } from '../../lessons/lesson-rows.ts';
import { playLessonUntil } from '../../lessons/play-lesson.ts';
import { present } from '../../../../setup/present.ts';
import { bySuiteSize } from '../../../../setup/suite-size.ts';

const storageKey = 'synod-progress';
afterEach(() => {
  browserStorage.drop(storageKey);
  forgetRefusedWork();
});

test('the short path is the short workshop, as one person plays it', () => {
  const { items } = agendaForOnePerson(shortWorkshop);
  expect(items.flatMap((item) => lessonOfItem(item) ?? [])).toEqual(shortPathLessons);
  expect(items.map(({ type }) => type)).not.toContain('groups');
});

test('“continue” leads through the short path, then through every other lesson once', () => {
  const taken = lessons.map(() => {
    const next = present(lessonToContinue(readCourseProgress()));
    completeLesson(next);
    return next;
  });
  expect(taken.slice(0, shortPathLessons.length)).toEqual(shortPathLessons);
  expect(new Set(taken)).toEqual(new Set(lessons));
  expect(readCourseProgress().bookmark).toBeNull();
  expect(lessonToContinue(readCourseProgress())).toBeNull();
});

test('after the last lesson comes the first that is not done', () => {
  completeLesson(whoTakesOverLesson);
  completeLesson(present(lessons.at(-1)));
  expect(readCourseProgress().bookmark).toEqual({
    id: 'one-list',
    title: shortPathLessons[0].title,
    step: null,
  });
});

test('a lesson is new, begun, and then done for good', () => {
  const completion = () => lessonCompletionOf(twoAreLeftLesson, readCourseProgress());
  completeLesson(shortPathLessons[1]);
  expect(lessonToContinue(readCourseProgress())).toBe(twoAreLeftLesson);
  expect(completion()).toBe('new');
  bookmarkStep(twoAreLeftLesson, 0);
  expect(completion()).toBe('begun');
  completeLesson(twoAreLeftLesson);
  bookmarkStep(twoAreLeftLesson, 0);
  expect(completion()).toBe('done');
});

test('a begun lesson keeps its place when any lesson is opened, played or finished', () => {
  const place = () => stepToContinue(twoAreLeftLesson, readCourseProgress());
  // As Synod 0.7.0 stored it.
  const bookmark = { id: twoAreLeftLesson.id, title: twoAreLeftLesson.title, step: 1 };
  browserStorage.set(storageKey, JSON.stringify({ done: [], bookmark }));
  noteLessonOpened(whoTakesOverLesson, 0);
  noteLessonOpened(twoAreLeftLesson, 0);
  completeLesson(shortPathLessons[0]);
  expect([lessonToContinue(readCourseProgress()), place()]).toEqual([twoAreLeftLesson, 1]);
  bookmarkStep(whoTakesOverLesson, 1);
  expect([lessonToContinue(readCourseProgress()), place()]).toEqual([whoTakesOverLesson, 1]);
});

describe('damaged storage', () => {
  test.each(['', '{', 'null', '[]', '7', '{"done":"all","bookmark":3}'])(
    '%j is no progress',
    (text) => {
      browserStorage.set(storageKey, text);
      expect(readCourseProgress()).toEqual({ done: [], bookmark: null });
      completeLesson(whoTakesOverLesson);
      expect(readCourseProgress().done).toEqual([whoTakesOverLesson.id]);
    },
  );

  test('the parts that are whole stay', () => {
    const bookmark = { id: '../r/K7PQ2X', title: 'A trap', step: 0 };
    browserStorage.set(storageKey, JSON.stringify({ done: [4, 'one-list', null], bookmark }));
    expect(readCourseProgress()).toEqual({ done: ['one-list'], bookmark: null });
  });

  test('a lesson or a step that does not exist leads to a start', () => {
    const at = (id: string, step: number) => ({ done: [], bookmark: { id, title: 'A', step } });
    expect(lessonToContinue(at('gone', 1))).toBe(shortPathLessons[0]);
    expect(stepToContinue(twoAreLeftLesson, at(twoAreLeftLesson.id, 1))).toBe(1);
    expect(stepToContinue(twoAreLeftLesson, at(twoAreLeftLesson.id, 99))).toBe(0);
    expect(stepToContinue(twoAreLeftLesson, at('gone', 1))).toBe(0);
  });
});

describe('a lesson goes on where the person stopped', () => {
  const long = lessons.filter((lesson) => lesson.steps.length > 1 && !hasSecretCards(lesson));
  test.each(bySuiteSize({ quick: [twoAreLeftLesson], full: lessonRows(long) }))(
    '$title',
    async (lesson) => {
      bookmarkStep(lesson, lesson.steps.length - 1);
      const step = stepToContinue(lesson, readCourseProgress());
      const simulation = await SimulatedLesson.open(lesson, 1, step);
      playLessonUntil(simulation, ({ phase, isLate }) => !isLate && phase !== 'setup');
      expect(simulation.run.step).toBe(step);
      playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
      expect(lessonRecordOf(lesson, simulation.run).verdict).not.toContain('did not go as');
    },
  );

  test('a question that is still open is asked again', () => {
    const [first, second] = twoAreLeftLesson.steps;
    const { settles, ...open } = first;
    const lesson = {
      ...twoAreLeftLesson,
      steps: [open, { ...present(second), settles: present(settles) }] as const,
    };
    bookmarkStep(lesson, 1);
    expect(stepToContinue(lesson, readCourseProgress())).toBe(0);
  });
});
