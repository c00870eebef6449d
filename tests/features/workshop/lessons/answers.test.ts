/** Somebody who has understood nothing must not do better than chance: neither a place nor a length tells the right answer. */
import { expect, test } from 'vitest';
import { builtInAgendas, lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

interface Question {
  readonly id: string;
  readonly answers: readonly string[];
  readonly right: number;
}

/** Suspects are sorted by name, so their places tell nothing. */
const questionsOf = ({ id, steps }: Lesson): readonly Question[] =>
  steps.flatMap(({ ask }) =>
    ask && 'answers' in ask && ask.right !== null
      ? { id, answers: ask.answers, right: ask.right }
      : [],
  );

const questions = lessons.flatMap(questionsOf);

/**
 * Empty if `guess` is right about as often as a die would be: within one standard deviation, and one question.
 * A guess that is rarely right helps too, because it rules an answer out.
 */
function advantageOf(asked: readonly Question[], guess: (answers: readonly string[]) => number) {
  const chances = asked.map(({ answers }) => 1 / answers.length);
  const expected = chances.reduce((sum, p) => sum + p, 0);
  const tolerance = 1 + Math.sqrt(chances.reduce((sum, p) => sum + p * (1 - p), 0));
  const hits = asked.filter(({ answers, right }) => guess(answers) === right).map(({ id }) => id);
  return Math.abs(hits.length - expected) <= tolerance
    ? ''
    : `right in ${hits.length} of ${asked.length}, not ${expected.toFixed(1)} ± ${tolerance.toFixed(1)}: ${hits.join(', ')}`;
}

const places = [...new Set(questions.map(({ answers }) => answers.length))].flatMap((count) =>
  Array.from({ length: count }, (_, i) => ({ count, place: i + 1 })),
);

test.each(places)('answer $place of $count is right by chance', ({ count, place }) => {
  const asked = questions.filter(({ answers }) => answers.length === count);
  expect(advantageOf(asked, () => place - 1)).toBe('');
});

test.each([
  ['longest', Math.max],
  ['shortest', Math.min],
])('the %s answer is right by chance', (_name, extreme) => {
  const guess = (answers: readonly string[]): number => {
    const lengths = answers.map(({ length }) => length);
    return lengths.indexOf(extreme(...lengths));
  };
  expect(advantageOf(nonEmpty(questions), guess)).toBe('');
});

test.each([...builtInAgendas])(
  'in the agenda of %i minutes, no place is right three times in a row',
  (_minutes, { items }) => {
    const planned = items.filter(({ type }) => type === 'lesson');
    const asked = nonEmpty(planned.flatMap((item) => questionsOf(present(lessonOfItem(item)))));
    const thirds = asked.filter(
      ({ right }, i) => asked[i - 1]?.right === right && asked[i - 2]?.right === right,
    );
    expect(thirds.map(({ id }) => id)).toEqual([]);
  },
);
