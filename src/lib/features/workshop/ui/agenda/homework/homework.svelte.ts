/** How far one person is with an agenda, and what they have answered. This browser stores it. */
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import {
  agendaForOnePerson,
  withoutPrivateNotes,
  type Agenda,
} from '#features/workshop/lessons/agenda/agenda.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { StoredWork } from '#ui/base/work/stored-work.ts';
import { isScenarioSolved } from '#ui/screens/alone/setups/solved-scenarios.ts';
import {
  answerIn,
  homeworkProgressSchema,
  mergeHomework,
  notBegun,
  type HomeworkAnswer,
  type HomeworkProgress,
} from './homework-progress.ts';
import { saveHomeworkSummary } from './save-summary.ts';

/** Each method means the item that this tab shows, even if another tab has just moved on. */
export class Homework {
  /** The agenda as its author wrote it, and as one person plays it. */
  readonly original: Agenda;
  readonly agenda: Agenda;
  readonly #work: StoredWork<HomeworkProgress>;

  readonly progress: HomeworkProgress = $derived.by(() => this.#withScenarios(this.#work.value));

  constructor(agenda: Agenda) {
    this.original = agenda;
    this.agenda = agendaForOnePerson(agenda);
    const digest = sha256Hex(JSON.stringify(withoutPrivateNotes(agenda))).slice(0, 16);
    this.#work = new StoredWork(`synod-homework/${digest}`, {
      label: 'your homework',
      schema: homeworkProgressSchema,
      blank: notBegun,
      merge: mergeHomework,
      saveFile: (progress) => saveHomeworkSummary(this.agenda, this.#withScenarios(progress)),
    });
  }

  get isBegun(): boolean {
    const { index, step, answers, stepsSeen } = this.progress;
    return index > 0 || step > 0 || answers.length > 0 || Object.keys(stepsSeen).length > 0;
  }

  get isItemDone(): boolean {
    return this.progress.done.includes(this.progress.index);
  }

  change(part: Partial<Pick<HomeworkProgress, 'isOpen' | 'name'>>): void {
    this.#work.change((now) => ({ ...now, ...part }));
  }

  /** Forgets all answers. */
  restart(): void {
    this.#work.change(({ restarts }) => ({ ...notBegun, isOpen: true, restarts: restarts + 1 }));
  }

  /** Moves to the start of the next or the previous item. */
  go(by: 1 | -1): void {
    const index = Math.max(0, this.progress.index + by);
    this.#work.change((now) => ({ ...now, index, step: 0 }));
  }

  goToStep(step: number): void {
    const { index } = this.progress;
    this.#work.change((now) => ({ ...now, index, step }));
  }

  /** Notes that the first `count` steps of the current lesson have played, which gives their solutions away. */
  noteStepsSeen(count: number): void {
    const { index } = this.progress;
    this.#work.change((now) =>
      count > (now.stepsSeen[index] ?? 0)
        ? { ...now, stepsSeen: { ...now.stepsSeen, [index]: count } }
        : now,
    );
  }

  /** Marks the current item as done. */
  finishItem(): void {
    const { index } = this.progress;
    this.#work.change((now) =>
      now.done.includes(index) ? now : { ...now, done: [...now.done, index] },
    );
  }

  /** Marks the current item, which is `lesson`, as done, unless the person has skipped one of its questions. */
  finishLesson({ steps }: Lesson): void {
    if (steps.every(({ ask }, step) => !ask || this.answerAt(step))) this.finishItem();
  }

  /** The saved answer to the question at `step` of the current item. */
  answerAt(step: number): HomeworkAnswer | undefined {
    return answerIn(this.progress, { index: this.progress.index, step });
  }

  /** Saves the first answer to a question. */
  saveAnswer(given: Omit<HomeworkAnswer, 'index' | 'isLate'>): void {
    const answer = { ...given, index: this.progress.index };
    this.#work.change((now) => {
      if (answerIn(now, answer)) return now;
      const isLate = answer.step < (now.stepsSeen[answer.index] ?? 0);
      return withAnswer(now, isLate ? { ...answer, isLate } : answer);
    });
  }

  /** Saves an answer that names a suspect. Each play deals new secret roles, so the first judged answer counts. */
  saveAccusation(given: Omit<HomeworkAnswer, 'index' | 'isLate'>): void {
    const answer = { ...given, index: this.progress.index };
    this.#work.change((now) => (answerIn(now, answer)?.outcome ? now : withAnswer(now, answer)));
  }

  /** Judges the answer at `step`, once. */
  saveOutcome(step: number, outcome: NonNullable<HomeworkAnswer['outcome']>): void {
    const { index } = this.progress;
    this.#work.change((now) => {
      const given = answerIn(now, { index, step });
      if (!given || given.outcome) return now;
      const isRight = outcome.isRight && !given.isLate;
      return withAnswer(now, { ...given, outcome: { ...outcome, isRight } });
    });
  }

  /** Counts the scenarios as done whose tasks the person has done. That happens in a tab of its own. */
  #withScenarios(progress: HomeworkProgress): HomeworkProgress {
    const solved = this.agenda.items.flatMap((item, index) =>
      item.type === 'scenario' && isScenarioSolved(item.protocol, item.name) ? index : [],
    );
    const added = solved.filter((index) => !progress.done.includes(index));
    return added.length === 0 ? progress : { ...progress, done: [...progress.done, ...added] };
  }
}

function withAnswer(progress: HomeworkProgress, answer: HomeworkAnswer): HomeworkProgress {
  const before = answerIn(progress, answer);
  return { ...progress, answers: [...progress.answers.filter((one) => one !== before), answer] };
}
