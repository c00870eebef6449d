/** The pages that the screens have shown: closed votes, results and verdicts. *Back* shows them again at once. */
import * as v from 'valibot';
import { lessonPageSchema, type LessonPage, type LessonRun } from '../messages.ts';

/** The most pages that the history keeps. This is enough for the longest built-in agenda. */
const pagesMax = 80;

export const lessonPageHistorySchema = v.pipe(v.array(lessonPageSchema), v.maxLength(pagesMax));

const isSamePage = (a: LessonRun, b: LessonRun | null): boolean =>
  a.lesson === b?.lesson && a.turn === b.turn && a.phase === b.phase;

const withoutReplay = ({ replay: _replay, ...run }: LessonRun): LessonRun => run;

/** Appends `page`. Returns the same array if the page is already there, or is not a closed vote, result or verdict. */
export function appendLessonPage(
  pages: readonly LessonPage[],
  page: LessonPage,
): readonly LessonPage[] {
  const { run } = page;
  const isStill = ['voted', 'result', 'verdict'].includes(run.phase);
  if (!isStill || pages.some((one) => isSamePage(one.run, run))) return pages;
  return [...pages, { ...page, run: withoutReplay(run) }].slice(-pagesMax);
}

/** The earlier questions and results of `run` as pages, oldest first. A run played alone keeps all their scenes. */
export function earlierPagesOfRun(run: LessonRun): readonly LessonPage[] {
  const pageAt = (step: number, phase: 'voted' | 'result'): LessonPage => {
    const isOver = (one: { readonly step: number }): boolean =>
      one.step < step || (one.step === step && phase === 'result');
    const results = run.results.filter(isOver);
    const votes = run.votes.map((vote) => (isOver(vote) ? vote : { ...vote, counts: [] }));
    const then = { ...withoutReplay(run), step, phase, results, votes, replayTo: 0 };
    return { run: then, answered: 0, voters: 0 };
  };
  const questions = run.votes.filter(({ phase }) => phase === 'over');
  const results = run.results.filter(({ step }) => step < run.step || run.phase === 'verdict');
  return [
    ...questions.map(({ step }) => pageAt(step, 'voted')),
    ...results.map(({ step }) => pageAt(step, 'result')),
  ].sort((a, b) => a.run.step - b.run.step);
}

/**
 * The pages before and after the one on the screens. `after` is missing if the running lesson comes next.
 * @param present the running lesson
 * @param shown the earlier page on the screens, if any
 */
export function adjacentLessonPages(
  pages: readonly LessonPage[],
  present: LessonRun | null,
  shown: LessonPage | undefined,
): Record<'before' | 'after', LessonPage | undefined> {
  const earlier = pages.filter(({ run }) => !isSamePage(run, present));
  const at = shown ? earlier.findIndex(({ run }) => isSamePage(run, shown.run)) : earlier.length;
  return { before: earlier[at - 1], after: earlier[at + 1] };
}
