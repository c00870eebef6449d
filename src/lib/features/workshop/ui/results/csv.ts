/** The results of a workshop as tables for a spreadsheet. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonRecord, Poll } from '#features/workshop/lessons/messages.ts';

type Cell = string | number;

/**
 * Matches where a formula could begin (CSV injection). In many locales Excel splits a line at semicolons, even inside
 * quotes, so a cell can also begin inside a text.
 */
const formulaStart = /(?<=^|[;\t\r\n])(?=[\s"\p{Cf}]*[=+\-@＝＋－＠])/gu;

/** Matches a whole cell such as `-1`, `-0,5`, `+2e3` or `-5 %`, which a spreadsheet reads as a number. */
const plainNumber = /^ *[+-]?[.,]?\d+([.,]\d+)*(e[+-]?\d+)? *%? *$/i;

function formatCell(cell: Cell): string {
  if (typeof cell === 'number') return String(cell);
  const text = plainNumber.test(cell) ? cell : cell.replace(formulaStart, "'");
  return `"${text.replaceAll('"', '""')}"`;
}

/** Formats rows as CSV (RFC 4180). The byte order mark tells Excel that the file is UTF-8. */
const csvOf = (rows: readonly (readonly Cell[])[]): string =>
  `\uFEFF${rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('')}`;

/** All questions in the order in which they were asked. `number` begins at 1, and is the same in both tables. */
export const numberedQuestions = (
  records: readonly LessonRecord[],
): readonly (Poll & { readonly lesson: string; readonly number: number })[] =>
  records
    .flatMap(({ title, polls }) => polls.map((poll) => ({ ...poll, lesson: title })))
    .map((poll, i) => ({ ...poll, number: i + 1 }));

/** One row for each answer to each question. */
export function csvByQuestion(records: readonly LessonRecord[]): string {
  const rows = numberedQuestions(records).flatMap(
    ({ number, lesson, text: question, answers, right }) =>
      answers.map(({ text, count, before }, i) => {
        const isRight = i === right ? 'yes' : 'no';
        const votes = before === null ? [count, ''] : [before, count];
        return [number, lesson, question, text, right === null ? '' : isRight, ...votes];
      }),
  );
  const head = ['Number', 'Lesson', 'Question', 'Answer', 'Right', 'Votes', 'Votes asked again'];
  return csvOf([head, ...rows]);
}

/**
 * One row for each person, and one column for each round. It covers only questions that announced that answers are
 * saved by name: other questions add no column, no point and no person.
 */
export function csvByPerson(
  records: readonly LessonRecord[],
  ballots: Ballots,
  nameOf: (id: MemberId) => string,
): string {
  const announced = numberedQuestions(records).filter(({ isByName }) => isByName);
  const rounds = announced.flatMap(({ number, text, turns, answers }) =>
    turns.map((turn, i) => {
      const given = ballots.answersIn(turn);
      return {
        title: `${number}. ${text}${i > 0 ? ' (asked again)' : ''}`,
        answerOf: (id: MemberId) => answers[given.get(id) ?? -1]?.text,
      };
    }),
  );
  const scores = ballots.scores(announced);
  const rows = [...ballots.names.keys()]
    .filter((id) => rounds.some(({ answerOf }) => answerOf(id) !== undefined))
    .map((id) => ({ id, name: nameOf(id) }))
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ id, name }) => [
      name,
      scores.get(id) ?? 0,
      ...rounds.map(({ answerOf }) => answerOf(id) ?? ''),
    ]);
  return csvOf([['Name', 'Right answers', ...rounds.map(({ title }) => title)], ...rows]);
}
