/**
 * Builds the view of a lesson for one screen, leaving out whatever that screen must not show yet.
 * alone-lesson-player.svelte.ts plays a lesson for one person, and room-lessons.svelte.ts in a room. The lessons
 * themselves and their engine are in src/lib/features/workshop/lessons.
 */

import { applicationOf } from '#features/workshop/lessons/applications/applications.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type {
  TopScores,
  Poll,
  LessonPage,
  LessonProgress,
  LessonRun,
} from '#features/workshop/lessons/messages.ts';
import type { LessonParticipant } from '#features/workshop/lessons/participant/participant.ts';
import { recordWithoutScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { withFlowSummary } from '#features/workshop/lessons/scenes/flow.ts';
import { questionSceneOf } from '#features/workshop/lessons/scenes/question-scene.ts';
import type { OwnAnswer, PublicLessonView } from '#features/workshop/lessons/public-view.ts';
import {
  playerActOf,
  answerChoicesOf,
  experimentOfRun,
  substituteRoles,
  isQuestionPhase,
  isCustomText,
  isSecretStep,
  isUnexpectedResult,
  lessonClusterOf,
  mayRepeatQuestion,
  memberMentionOf,
  lessonPlayersOf,
  pollsOf,
  lessonRecordOf,
  recapResultsOf,
  voteRoundOf,
  currentSecretStep,
  lessonStepOf,
  voteStateOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { isSimulatedStep } from '#features/workshop/lessons/runner/simulated-steps.ts';
import { experimentLessons } from '#features/workshop/lessons/agenda/experiments.ts';
import { lieSeatNames } from '#ui/screens/groups/experiments/experiment-text.ts';
import { originNoticeOf, slideTextOf } from './slide-text.ts';

export interface LessonView extends PublicLessonView {
  /** This person's own answer and role; `null` for somebody who only watches. */
  readonly own: PersonalLessonView | null;
}

/** The part of the view that belongs to one person: their answer and their role. A wall never shows it. */
export interface PersonalLessonView extends OwnAnswer, RoleView {}

interface RoleView {
  /** Whether this person only watches and answers questions in this lesson. */
  readonly isAudience: boolean;
  /** The label of this person's action button; empty if they have nothing to press. */
  readonly button: string;
  /** The texts that only this person sees: their secret instruction, and a clue from their replica's log. */
  readonly secrets: readonly string[];
  /** In a lesson for one person: the statements of the simulated players before the person accuses one. */
  readonly testimonies: readonly string[];
  /** What the person can undo: their button press, or changes made with controls outside the lesson. */
  readonly undo: 'press' | 'other controls' | null;
}

export interface LessonActions {
  answer(answer: number): void;
  press(): void;
  undo(): void;
}

export type MemberNameLookup = (id: MemberId) => string;

const alphabetically = (a: string, b: string): number => a.localeCompare(b, 'en');

/** Builds one person's view, with names. Testimonies are sorted, so that their order does not reveal the roles. */
export function personalViewOf(
  role: RoleView,
  answer: OwnAnswer,
  nameOf: MemberNameLookup,
): PersonalLessonView {
  const named = withMentionsResolved(role, nameOf);
  return { ...named, ...answer, testimonies: named.testimonies.toSorted(alphabetically) };
}

/**
 * Builds the view that every screen may show. Its texts have mentions, which {@link withMentionsResolved} resolves.
 * @param topScores `null` unless the room keeps a score
 */
export function publicLessonView(
  lesson: Lesson,
  run: LessonRun,
  progress: LessonProgress,
  topScores: TopScores | null,
): PublicLessonView {
  const { id, title, subject } = lesson;
  const { turn, step, phase, epoch, place, item } = run;
  const { ask } = lessonStepOf(lesson, run);
  const record = phase === 'verdict' ? recordWithoutScenes(lessonRecordOf(lesson, run)) : null;
  const result = phase === 'result' ? run.results.at(-1) : undefined;
  const voteState = voteStateOf(run);
  const question = ask &&
    voteState &&
    isQuestionPhase(run) && {
      turn: voteRoundOf(voteState),
      round: voteState.turns.length === 1 ? (1 as const) : (2 as const),
      isByName: voteState.isByName,
      given: substituteRoles(run, ask.given),
      text: substituteRoles(run, ask.text),
      answers: answerChoicesOf(lesson, run, ask).answers.map((text, answer) => ({ answer, text })),
      isAccusation: 'suspects' in ask,
    };
  return {
    id,
    title,
    subject,
    place,
    item: item && { type: item.type, route: 'route' in item ? item.route : null },
    groupResults: groupResultsOf(run),
    isCustomText: isCustomText(run),
    turn,
    step,
    phase,
    epoch,
    application: applicationOf(lessonClusterOf(lesson, run)),
    isSimulated: isSimulatedStep(lesson, run),
    isUnexpected: isUnexpectedResult(run),
    progress,
    record,
    realCase: record ? lesson.realCase : undefined,
    topScores,
    steps: lesson.steps.map((one) => one.title),
    isHidden: isQuestionPhase(run) || currentSecretStep(lesson, run) !== undefined,
    ...slideTextOf(lesson, run, progress),
    recap: record ? recapOf(lesson, run) : [],
    scene: isQuestionPhase(run) ? questionSceneOf(lesson, run) : (result?.scene ?? null),
    replay: (result && run.replay) ?? null,
    source: result?.source ?? '',
    question: question || null,
    mayAskAgain: mayRepeatQuestion(run),
    poll: pollOf(lesson, run),
  };
}

function groupResultsOf(run: LessonRun): PublicLessonView['groupResults'] {
  const experiment = experimentOfRun(run);
  const slides = experiment && experimentLessons[experiment]?.slides;
  if (!slides || isQuestionPhase(run)) return undefined;
  const { counts = [], lie = null } = run.groupResults ?? {};
  const names = lie ? lieSeatNames(lie, memberMentionOf) : [];
  return { picture: slides[run.step]?.picture ?? 'counts', counts, lie, names };
}

/** Adds the live picture to `view`, unless it already has the picture of a question or a result. */
export const withLiveScene = (
  view: PublicLessonView,
  live: ClusterScene | null,
): PublicLessonView => ({
  ...view,
  scene: view.scene ?? live,
});

/** The view of a page that *Back* shows again. `present` is the running lesson, which may have started again since. */
export function earlierPageView(
  lesson: Lesson,
  { run, ...turnout }: LessonPage,
  topScores: TopScores | null,
  present?: LessonRun | null,
): PublicLessonView {
  const view = publicLessonView(lesson, run, { ...emptyLessonProgress, ...turnout }, topScores);
  const warning = `${originNoticeOf(lesson, run, present)} Looking back`.trim();
  return { ...view, mayAskAgain: false, isUnexpected: false, warning, status: 'The lesson waits.' };
}

/** The role of one person in a room: their button, their secret card, and what they can undo. */
export function ownRoleView(
  lesson: Lesson,
  run: LessonRun,
  participant: LessonParticipant,
): RoleView {
  const { id, act, actedBy, firstEntry } = participant;
  const secret = currentSecretStep(lesson, run);
  // Show the secret cards only once their step's question is over and its cluster has started.
  const needsDealer =
    secret && run.epoch > 0 && !(secret === lessonStepOf(lesson, run) && isQuestionPhase(run));
  const secrets = needsDealer
    ? [playerActOf(lesson, run, id, secret)?.card, firstEntry && secret.clue?.(firstEntry)]
    : [];
  const mayAct = run.phase === 'act' && !actedBy && !isSimulatedStep(lesson, run);
  return {
    isAudience: !run.item && !run.cast.some((one) => one.id === id),
    button: act && mayAct ? substituteRoles(run, act.label) : '',
    secrets: secrets.flatMap((text) => text || []),
    testimonies: [],
    undo: participant.hasDeviated ? 'other controls' : participant.mayUndo ? 'press' : null,
  };
}

/** The participants for whom the next button press acts, when one person plays all roles. */
export function nextRolesToAct(
  lesson: Lesson,
  run: LessonRun,
  all: readonly LessonParticipant[],
): readonly LessonParticipant[] {
  const step = lessonStepOf(lesson, run);
  const waiting = all.filter(({ act, actedBy }) => run.phase === 'act' && act && !actedBy);
  const first = step.acts?.find((one) => waiting.some(({ act }) => act === one));
  return waiting.filter(({ act }) => act === first || isSecretStep(step));
}

export function aloneRoleView(
  lesson: Lesson,
  run: LessonRun,
  all: readonly LessonParticipant[],
): RoleView {
  const act = nextRolesToAct(lesson, run, all)[0]?.act;
  const who =
    !act || act.who === 'all'
      ? 'All'
      : joinNames(lessonPlayersOf(lesson, run, act.who).map(({ id }) => memberMentionOf(id)));

  return {
    isAudience: false,
    button: !act
      ? ''
      : act.card
        ? 'Give the cards to bots'
        : `${who}: ${substituteRoles(run, act.label)}`,
    secrets: [],
    testimonies: testimonies(lesson, run, all),
    undo: all.some(({ mayUndo }) => mayUndo) ? 'press' : null,
  };
}

/** The simulated players' statements before the person picks a suspect. The guilty player copies another's statement. */
function testimonies(
  lesson: Lesson,
  run: LessonRun,
  all: readonly LessonParticipant[],
): readonly string[] {
  const { ask } = lessonStepOf(lesson, run);
  const clue = currentSecretStep(lesson, run)?.clue;
  if (!clue || !ask || !('suspects' in ask)) return [];
  return run.cast.map(({ id, role }) => {
    const source = all.find((one) => (one.id === id) !== (role === ask.right));
    return `${memberMentionOf(id)}: ${clue(source?.firstEntry ?? '')}`;
  });
}

function pollOf(lesson: Lesson, run: LessonRun): Poll | null {
  const isSettled =
    run.phase === (run.item ? 'verdict' : 'result') && lessonStepOf(lesson, run).settles;
  const asked = isSettled ? lesson.steps.findLastIndex(({ ask }, i) => ask && i <= run.step) : -1;
  const step = run.phase === 'voted' ? run.step : asked;
  return pollsOf(lesson, run).find((poll) => poll.step === step) ?? null;
}

/** The pictures of the verdict. A label describes the expected result, so an unexpected result has none. */
const recapOf = (lesson: Lesson, run: LessonRun): PublicLessonView['recap'] =>
  recapResultsOf(lesson, run).flatMap(({ step, scene, isExpected }) => {
    const { recap = '' } = lessonStepOf(lesson, { step });
    const label = isExpected ? substituteRoles(run, recap) : '';
    return scene ? { label, scene: withFlowSummary(scene) } : [];
  });
