/** Renders all that a wall shows of a lesson, and counts the words of each slide. */
import type { ComponentProps } from 'svelte';
import { render } from 'svelte/server';
import {
  lessonHasCluster,
  lessonStepOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRun, TopScores, VoteState } from '#features/workshop/lessons/messages.ts';
import {
  isSimulatedStep,
  withScenariosSimulated,
} from '#features/workshop/lessons/runner/simulated-steps.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { uncountedName, visibleWordsIn, type VisibleWords } from './visible-words.ts';
import WallSlide from './WallSlide.svelte';

/** Besides names, answers and the picture. */
export const wallWordsMax = 40;
/** On a slide that reveals an answer, and so has the question, the result and the reason. */
const wordsWithReasonMax = 50;

export interface CountedSlide extends VisibleWords {
  /** Such as `step 2, result`. */
  readonly name: string;
  readonly hasReason: boolean;
}

export const someScores: TopScores = [{ id: r(0), name: uncountedName, sum: 3 }];
const progress = { ...emptyLessonProgress, isCounting: true, secondsLeft: 30, voters: 12 };

export const wordsOnWall = (shown: ComponentProps<typeof WallSlide>['shown']): VisibleWords =>
  visibleWordsIn(render(WallSlide, { props: { shown } }).body);

function phasesOf(lesson: Lesson, step: number): readonly LessonRun['phase'][] {
  const { ask, cluster, acts = [], result, isReview } = lessonStepOf(lesson, { step });
  const isLast = step === lesson.steps.length - 1;
  const hasCluster = lessonHasCluster(lesson);
  const occurs: Record<LessonRun['phase'], unknown> = {
    ask,
    voted: ask,
    setup: hasCluster && cluster,
    act: acts.length > 0,
    watch: hasCluster && !isReview,
    result: hasCluster ? result : !isLast,
    verdict: isLast,
  };
  return (Object.keys(occurs) as LessonRun['phase'][]).filter((phase) => occurs[phase]);
}

/** The run as it was at a step and a phase, if each question had been asked twice. */
function runAt(
  lesson: Lesson,
  ended: LessonRun,
  step: number,
  phase: LessonRun['phase'],
): LessonRun {
  const isOver = phase === 'result' || phase === 'verdict';
  const votes = lesson.steps.slice(0, step + 1).flatMap(({ ask }, i): VoteState | [] => {
    const counts = i === step && phase === 'ask' ? [] : [[1], [1]];
    return ask ? { step: i, turns: [1, 2], phase: 'over', isByName: true, counts } : [];
  });
  const inRoom = withScenariosSimulated(lesson, ended);
  const results = ended.results
    .filter((one) => one.step < step + Number(isOver))
    .map((one) =>
      isSimulatedStep(lesson, { ...inRoom, step: one.step })
        ? { ...one, isSimulated: true as const }
        : one,
    );
  return { ...inRoom, step, phase, votes, results, isLate: false };
}

/**
 * Every slide with as many words as a lecturer can give it: a second vote, a countdown and scores.
 *
 * @param ended a run of `lesson` that has reached its verdict
 */
export function wallSlidesOf(lesson: Lesson, ended: LessonRun): readonly CountedSlide[] {
  return lesson.steps.flatMap((_, step) =>
    phasesOf(lesson, step).map((phase) => {
      const view = publicLessonView(
        lesson,
        runAt(lesson, ended, step, phase),
        progress,
        someScores,
      );
      return {
        name: phase === 'verdict' ? phase : `step ${step + 1}, ${phase}`,
        hasReason: Boolean(view.poll?.why),
        ...wordsOnWall({ ...withMentionsResolved(view, () => uncountedName), own: null }),
      };
    }),
  );
}

const describeSlide = ({ name, words, pictureWords }: CountedSlide): string =>
  `${name}: ${words.length} words, and ${pictureWords.length} in its picture: ${words.join(' ')}`;

export const wordySlides = (slides: readonly CountedSlide[]): readonly string[] =>
  slides
    .filter(
      ({ words, hasReason }) => words.length > (hasReason ? wordsWithReasonMax : wallWordsMax),
    )
    .map(describeSlide);
