/** What a browser stores of one person's homework. */
import * as v from 'valibot';
import { readableItems } from '#ui/base/work/stored-work.ts';

const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const answerEntries = {
  /** The indexes of the agenda item and of the step that asked the question, both from 0. */
  index: number,
  step: number,
  question: v.string(),
  /** `answer` is the index of the chosen answer, and `chosen` is its text. */
  answer: number,
  chosen: v.string(),
  /** How the answer was judged; `null` until the person has seen the result. `right` is `null` if no answer is right. */
  outcome: v.nullable(
    v.object({ right: v.nullable(v.string()), isRight: v.boolean(), why: v.string() }),
  ),
  /** Whether the person had skipped the question and played on. Such an answer is never right. */
  isLate: v.optional(v.boolean()),
};
export type HomeworkAnswer = v.InferOutput<v.ObjectSchema<typeof answerEntries, undefined>>;

export const homeworkProgressSchema = v.looseObject({
  /** Whether the person is playing the homework, rather than viewing its overview. */
  isOpen: v.boolean(),
  /** The index of the current item. The index after the last item means the summary. */
  index: number,
  step: number,
  answers: readableItems<HomeworkAnswer>(v.looseObject(answerEntries)),
  /** The items that the person has played to their end. */
  done: v.array(number),
  name: v.string(),
  /** By the index of a lesson: how many of its steps the person has seen play. */
  stepsSeen: v.optional(v.record(v.string(), number), {}),
  /** How often the person has pressed *Begin again*. */
  restarts: v.optional(number, 0),
});
export type HomeworkProgress = v.InferOutput<typeof homeworkProgressSchema>;

export const notBegun: HomeworkProgress = {
  isOpen: false,
  index: 0,
  step: 0,
  answers: [],
  done: [],
  name: '',
  stepsSeen: {},
  restarts: 0,
};

export const answerIn = (
  { answers }: HomeworkProgress,
  { index, step }: Pick<HomeworkAnswer, 'index' | 'step'>,
): HomeworkAnswer | undefined => answers.find((one) => one.index === index && one.step === step);

/** Joins the work of two tabs. Of two answers to one question, the first counts. */
export function mergeHomework(newer: HomeworkProgress, older: HomeworkProgress): HomeworkProgress {
  if (newer.restarts !== older.restarts) return newer.restarts > older.restarts ? newer : older;
  const stepsSeen = { ...newer.stepsSeen };
  for (const [index, count] of Object.entries(older.stepsSeen))
    stepsSeen[index] = Math.max(count, stepsSeen[index] ?? 0);
  const first = older.answers.map((one) => {
    const other = answerIn(newer, one);
    return other?.answer === one.answer && !one.outcome && !one.isLate
      ? { ...one, outcome: other.outcome }
      : one;
  });
  return {
    ...newer,
    answers: [...first, ...newer.answers.filter((one) => !answerIn(older, one))],
    done: [...new Set([...older.done, ...newer.done])],
    name: newer.name || older.name,
    stepsSeen,
  };
}
