/** Bots play every lesson to its verdict, so that none can stop working unnoticed. */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { filesAt } from '#cli/setup/files.mjs';
import { chapters } from '#features/workshop/lessons/chapters.ts';
import { agendas, lessons } from '#features/workshop/lessons/content/index.ts';
import { totalMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { castOf } from '#features/workshop/lessons/roles/cast.ts';
import type { LessonAction, Lesson } from '#features/workshop/lessons/lesson.ts';
import { actionsOf } from '#features/workshop/lessons/run.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { disagreements, heldResultOf, type HeldResult } from './held-picture.ts';
import { play } from './play.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { size } from '../../../setup/size.ts';

const isFault = (action: LessonAction): boolean => !('send' in action || 'input' in action);

/** Nobody crashes, cuts or lies. In the few lessons that have no fault, nobody writes or gives an input. */
function withoutFault(lesson: Lesson): Lesson {
  const hasFault = actionsOf(lesson).some(isFault);
  const steps = lesson.steps.map((step) => ({
    ...step,
    acts:
      step.acts?.map((act) => ({
        ...act,
        does: act.does.filter((one) => hasFault && !isFault(one)),
      })) ?? [],
  }));
  return { ...lesson, steps: steps as unknown as Lesson['steps'] };
}

describe.each(lessons)('$title', (lesson) => {
  test.each(size({ quick: [0], full: [0, 4_000] }))(
    'reaches its verdict if each press takes %i ms',
    async (hesitationMs) => {
      const held: HeldResult[] = [];
      const record = await play(lesson, 1 + hesitationMs, hesitationMs, (played) =>
        held.push(heldResultOf(played)),
      );
      expect(record.verdict).toBe(lesson.verdict);
      expect(record.polls.map(({ right }) => right !== null)).toEqual(
        lesson.steps.flatMap(({ ask }) => (ask ? true : [])),
      );
      expect(held).toHaveLength(lesson.steps.filter(({ result }) => result).length);
      expect(held.flatMap(disagreements)).toEqual([]);
      expect(record.polls).not.toEqual([]);
      expect(JSON.stringify(record)).not.toMatch(/undefined|NaN|something else|\{\w+\}/);
    },
  );
});

// These are slow, because the lesson waits in vain for what the fault causes.
const shortest = lessons.filter(({ title }) => title === 'Keep them from deciding');

test.each(size({ quick: nonEmpty(shortest), full: lessons }))(
  '$title has another verdict without its fault',
  async (lesson) => {
    const { verdict } = await play(withoutFault(lesson), 1, 0, heldResultOf);
    expect(verdict).toMatch(/^This run did not go as the lesson expects/);
  },
);

test.each([1, 5, 9])('in a room of %i, every role of every lesson gets a player', (length) => {
  const person = (i: number) => ({ id: r(i), isBot: i >= length });
  const all = Array.from({ length: 20 }, (_, i) => person(i));
  const people = all.slice(0, length);
  const bots = all.slice(length);
  for (const lesson of nonEmpty(lessons)) {
    const cast = castOf(lesson, { people, bots, facilitator: r(0), holder: null, random: () => 0 });
    expect(
      cast.filter(({ id }) => !id),
      lesson.id,
    ).toEqual([]);
  }
});

test('each lesson is one file', () => {
  const files = filesAt('src/lib/features/workshop/lessons/content')
    .map((path) => basename(path))
    .filter((name) => name.endsWith('.ts') && name !== 'index.ts');
  expect(lessons.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort());
});

test('every chapter has a lesson', () => {
  expect(chapters.filter((_, i) => !lessons.some(({ chapter }) => chapter === i))).toEqual([]);
});

test.each([...agendas])(
  'the agenda of %i minutes leaves time to join and to talk',
  (total, planned) => {
    expect(totalMinutes(planned)).toBeLessThanOrEqual(total - 12);
  },
);
