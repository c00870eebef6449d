/** How far one person is with an agenda, and what they have answered. This browser stores it. */
import * as v from 'valibot';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import {
  agendaForOnePerson,
  withoutPrivateNotes,
  type Agenda,
} from '#features/workshop/lessons/agenda/agenda.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';
import { isScenarioSolved } from '#ui/screens/alone/solved-scenarios.ts';

const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const answerSchema = v.object({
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
});
export type HomeworkAnswer = v.InferOutput<typeof answerSchema>;

const homeworkProgressSchema = v.object({
  /** Whether the person is playing the homework, rather than viewing its overview. */
  isOpen: v.boolean(),
  /** The index of the current item. The index after the last item means the summary. */
  index: number,
  step: number,
  answers: v.array(answerSchema),
  /** The items that the person has played to their end. */
  done: v.array(number),
  name: v.string(),
});
type HomeworkProgress = v.InferOutput<typeof homeworkProgressSchema>;

const notBegun: HomeworkProgress = {
  isOpen: false,
  index: 0,
  step: 0,
  answers: [],
  done: [],
  name: '',
};

export class Homework {
  /** The agenda as its author wrote it, and as one person plays it. */
  readonly original: Agenda;
  readonly agenda: Agenda;
  progress = $state.raw(notBegun);
  readonly #storageKey: string;

  constructor(agenda: Agenda) {
    this.original = agenda;
    this.agenda = agendaForOnePerson(agenda);
    this.#storageKey = `synod-homework/${sha256Hex(JSON.stringify(withoutPrivateNotes(agenda))).slice(0, 16)}`;
    const stored = v.safeParse(
      v.pipe(v.string(), v.parseJson(), homeworkProgressSchema),
      browserStorage.get(this.#storageKey),
    );
    if (stored.success) this.progress = stored.output;
    this.noteSolvedScenarios();
  }

  get isBegun(): boolean {
    const { index, step, answers } = this.progress;
    return index > 0 || step > 0 || answers.length > 0;
  }

  get isItemDone(): boolean {
    return this.progress.done.includes(this.progress.index);
  }

  /** Resets the progress in memory, after *Forget me* has deleted the stored copy. */
  forget(): void {
    this.progress = notBegun;
  }

  change(part: Partial<HomeworkProgress>): void {
    this.progress = { ...this.progress, ...part };
    browserStorage.set(this.#storageKey, JSON.stringify(this.progress));
  }

  /** Forgets all answers. */
  restart(): void {
    this.change({ ...notBegun, isOpen: true });
    this.noteSolvedScenarios();
  }

  /** Moves to the start of the next or the previous item. */
  go(by: 1 | -1): void {
    this.change({ index: Math.max(0, this.progress.index + by), step: 0 });
  }

  /** Marks the current item as done. */
  finishItem(): void {
    const { done, index } = this.progress;
    if (!this.isItemDone) this.change({ done: [...done, index] });
  }

  /** Marks the current item, which is `lesson`, as done, unless the person has skipped one of its questions. */
  finishLesson({ steps }: Lesson): void {
    if (steps.every(({ ask }, step) => !ask || this.answerAt(step))) this.finishItem();
  }

  /** Marks the scenarios as done whose tasks the person has done. That happens in a tab of its own. */
  noteSolvedScenarios(): void {
    const { done } = this.progress;
    const solved = this.agenda.items.flatMap((item, index) =>
      item.type === 'scenario' && isScenarioSolved(item.protocol, item.name) ? index : [],
    );
    const added = solved.filter((index) => !done.includes(index));
    this.progress = { ...this.progress, done: [...done, ...added] };
  }

  /** The saved answer to the question at `step` of the current item. */
  answerAt(step: number): HomeworkAnswer | undefined {
    return this.progress.answers.find(
      (one) => one.index === this.progress.index && one.step === step,
    );
  }

  /** Saves an answer. It can no longer be changed once the person has seen the question's result. */
  saveAnswer(answer: Omit<HomeworkAnswer, 'index'>): void {
    const before = this.answerAt(answer.step);
    if (before?.outcome) return;
    const { answers, index } = this.progress;
    this.change({ answers: [...answers.filter((one) => one !== before), { ...answer, index }] });
  }
}
