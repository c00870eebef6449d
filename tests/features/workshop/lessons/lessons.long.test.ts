/** Bots play every lesson to its verdict, so that none can stop working unnoticed. */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { applicationOf } from '#features/workshop/lessons/applications/applications.ts';
import { chapterTitles } from '#features/workshop/lessons/chapters.ts';
import { builtInAgendas, lessons } from '#features/workshop/lessons/content/index.ts';
import { agendaMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { assignRoles } from '#features/workshop/lessons/roles/assign-roles.ts';
import type { LessonAction, Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonActionsOf } from '#features/workshop/lessons/lesson-run.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { messageFlowIn } from '#ui/cluster/scene/replica-view.ts';
import { lessonRows } from './lesson-rows.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { sceneMismatches, resultWithSceneOf, type ResultWithScene } from './scene-mismatches.ts';
import { misplacedTerms } from './field-terms.ts';
import { questionPictureFaults } from './question-pictures.ts';
import { endedRunOf, playLesson } from './play-lesson.ts';
import { wallSlidesOf, wordySlides } from './wall-slides.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const isFault = (action: LessonAction): boolean => !('send' in action || 'input' in action);

/** Nobody crashes, cuts or lies. In the few lessons that have no fault, nobody writes or gives an input. */
function withoutFault(lesson: Lesson): Lesson {
  const hasFault = lessonActionsOf(lesson).some(isFault);
  const steps = lesson.steps.map((step) => ({
    ...step,
    acts:
      step.acts?.map((act) => ({
        ...act,
        actions: act.actions.filter((one) => hasFault && !isFault(one)),
      })) ?? [],
  }));
  return { ...lesson, steps: steps as unknown as Lesson['steps'] };
}

describe.each(lessons)('$title', (lesson) => {
  const hesitations = lessonRows(lessons).includes(lesson) ? [0, 4_000] : [0];

  test.each(bySuiteSize({ quick: [0], full: hesitations }))(
    'reaches its verdict if each press takes %i ms',
    async (hesitationMs) => {
      const held: ResultWithScene[] = [];
      const record = await playLesson(lesson, 1 + hesitationMs, hesitationMs, (simulation) =>
        held.push(resultWithSceneOf(simulation)),
      );
      expect(record.verdict).toBe(lesson.verdict);
      expect(record.polls.map(({ right }) => right !== null)).toEqual(
        lesson.steps.flatMap(({ ask }) => (ask ? true : [])),
      );
      expect(held).toHaveLength(lesson.steps.filter(({ result }) => result).length);
      expect(held.flatMap(sceneMismatches)).toEqual([]);
      // Messages move on the ring.
      const running = held.flatMap(({ replay }) => replay?.earlier ?? []);
      const needsRing = !applicationOf(lesson.steps[0].cluster);
      expect(running.filter(({ scene }) => needsRing && !scene.hasRing)).toEqual([]);
      expect(record.polls).not.toEqual([]);
      expect(JSON.stringify(record)).not.toMatch(/undefined|NaN|something else|\{\w+\}/);
    },
  );

  test('has few words on each slide of a wall, and introduces its terms there', async () => {
    const slides = nonEmpty(wallSlidesOf(lesson, await endedRunOf(lesson)));
    expect(wordySlides(slides).join('\n')).toBe('');
    expect(misplacedTerms(lesson, slides)).toEqual([]);
  });

  test('has a picture of the situation at each question', async () => {
    expect(questionPictureFaults(lesson, await endedRunOf(lesson))).toEqual([]);
  });

  test('has a picture at its verdict', async () => {
    const { recap } = publicLessonView(lesson, await endedRunOf(lesson), emptyLessonProgress, null);
    const labelled = lesson.steps.filter((step) => step.recap);
    expect(recap).toHaveLength(labelled.length || 1);
    for (const { label } of nonEmpty(recap)) expect(label).toMatch(/^(\S+( \S+){1,3})?$/);
    const phases = recap.flatMap(({ scene }) => messageFlowIn(scene)?.phases ?? []);
    expect(phases.filter(({ isNew, rule }) => isNew || rule === '')).toEqual([]);
  });
});

// These are slow, because the lesson waits in vain for what the fault causes.
const shortest = lessons.filter(({ title }) => title === 'Three seconds late');

test.each(bySuiteSize({ quick: nonEmpty(shortest), full: lessonRows(lessons) }))(
  '$title has another verdict without its fault',
  async (lesson) => {
    const { verdict } = await playLesson(withoutFault(lesson), 1, 0, resultWithSceneOf);
    expect(verdict).toMatch(/^This run did not go as the lesson expects/);
  },
);

test.each([1, 5, 9])('in a room of %i, every role of every lesson gets a player', (length) => {
  const person = (i: number) => ({ id: r(i), isBot: i >= length });
  const all = Array.from({ length: 20 }, (_, i) => person(i));
  const people = all.slice(0, length);
  const bots = all.slice(length);
  for (const lesson of nonEmpty(lessons)) {
    const cast = assignRoles(lesson, {
      people,
      bots,
      facilitator: r(0),
      holder: null,
      random: () => 0,
    });
    expect(
      cast.filter(({ id }) => !id),
      lesson.id,
    ).toEqual([]);
  }
});

test('each lesson is one file', () => {
  const files = listFilesUnder('src/lib/features/workshop/lessons/content')
    .map((path) => basename(path))
    .filter((name) => name.endsWith('.ts') && name !== 'index.ts');
  expect(lessons.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort());
});

test('every lesson has a subject of its own, in one to four words that are not its title', () => {
  for (const { id, title, subject } of nonEmpty(lessons)) {
    expect(subject, id).toMatch(/^[A-Z]\S*( \S+){0,3}(?<![.?!:])$/);
    expect(subject, id).not.toBe(title);
  }
  expect([...new Set(lessons.map(({ subject }) => subject))]).toHaveLength(lessons.length);
});

test('every chapter has a lesson', () => {
  expect(chapterTitles.filter((_, i) => !lessons.some(({ chapter }) => chapter === i))).toEqual([]);
});

test.each([...builtInAgendas])(
  'the agenda of %i minutes leaves time to join and to talk',
  (total, planned) => {
    expect(agendaMinutes(planned)).toBeLessThanOrEqual(total - 12);
  },
);
