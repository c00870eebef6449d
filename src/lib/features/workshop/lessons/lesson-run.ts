/** Pure queries on a lesson and its run: who plays which role, what is secret, and the verdict. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type {
  RoleAct,
  LessonCluster,
  Lesson,
  LessonQuestion,
  LessonStep,
  RoleSelector,
} from './lesson.ts';
import {
  lessonLimits,
  lessonRoles,
  type LessonRecord,
  type LessonPlayer,
  type Poll,
  type LessonRole,
  type LessonRun,
  type VoteState,
} from './messages.ts';

export type RoleCandidate = Omit<LessonPlayer, 'role'>;

export const lessonStepOf = ({ steps }: Lesson, { step }: Pick<LessonRun, 'step'>): LessonStep =>
  steps[step] ?? steps[0];

/** Whether the next step is a review, which walks through the recorded messages of this step. */
export const isReviewed = ({ steps }: Lesson, { step }: Pick<LessonRun, 'step'>): boolean =>
  steps[step + 1]?.isReview ?? false;

/** The step that started the cluster of `step`. */
export const clusterStartStep = ({ steps }: Lesson, step: number): number =>
  steps.findLastIndex(({ cluster }, i) => cluster && i <= step);

export const lessonClusterOf = (lesson: Lesson, { step }: LessonRun): LessonCluster =>
  lesson.steps[clusterStartStep(lesson, step)]?.cluster ?? lesson.steps[0].cluster;

/** Whether the cluster elects its first leader. The winner must then transfer leadership to L. */
export const electsFirstLeader = ({ protocol, scenario }: LessonCluster): boolean =>
  !scenario && protocolNamed(protocol).operations.includes('transferLeadership');

export const isSecretStep = (step: LessonStep | undefined): boolean =>
  step?.acts?.some(({ card }) => card) ?? false;
export const hasSecretCards = ({ steps }: Lesson): boolean => steps.some(isSecretStep);
/** The distinct protocols that the lesson's clusters name. */
export const lessonProtocolsOf = ({ steps }: Lesson) => [
  ...new Set(steps.flatMap(({ cluster }) => cluster?.protocol ?? [])),
];

export const lessonHasCluster = ({ steps }: Lesson): boolean => steps[0].cluster.seats > 0;
export const experimentOfRun = ({ item }: LessonRun) =>
  item?.type === 'groups' ? item.experiment : undefined;
export const isCustomText = ({ item }: LessonRun): boolean =>
  item !== undefined && ('text' in item || (item.type === 'groups' && !item.experiment));
/** Whether the groups' work comes next, or is under way. It follows the prediction, if the item has one. */
export const isGroupsTurn = ({ item, votes, phase }: LessonRun): boolean =>
  item?.type === 'groups' && (votes.length === 0 || phase === 'voted');
export const isQuestionPhase = ({ phase }: LessonRun): boolean =>
  phase === 'ask' || phase === 'voted';
/** Whether the step is in progress: it waits for the cluster to start, for button presses, or for their effect. */
export const isStepRunning = ({ phase }: LessonRun): boolean =>
  ['setup', 'act', 'watch'].includes(phase);
/** Whether the run shows an unexpected result. Later steps build on the expected one, so they cannot follow. */
export const isUnexpectedResult = ({ phase, results }: LessonRun): boolean =>
  phase === 'result' && results.at(-1)?.isExpected === false;
/** Whether the step has a new cluster, in which nobody may act yet. */
export const isClusterStarting = (lesson: Lesson, run: LessonRun): boolean =>
  lessonStepOf(lesson, run).cluster !== undefined &&
  (isQuestionPhase(run) || run.phase === 'setup');
/** Whether the cluster can go on if its replicas now restart, or lose their links for a while. */
export const mayResume = (lesson: Lesson, run: LessonRun): boolean =>
  Boolean(lesson.isResumable) &&
  (lessonStepOf(lesson, run).cluster ? run.phase === 'result' : run.phase !== 'watch');
/** Which run of its cluster `step` belongs to, counted from 1. */
export const runNumberOf = ({ runNumbers }: LessonRun, step: number): number =>
  runNumbers?.[step] ?? 1;
export const lessonActionsOf = ({ steps }: Lesson) =>
  steps.flatMap(({ acts = [] }) => acts.flatMap(({ actions }) => actions));

/** The step whose cards (secret instructions for players) must stay hidden at the moment, if there is one. */
export const currentSecretStep = (lesson: Lesson, run: LessonRun): LessonStep | undefined =>
  [lessonStepOf(lesson, run), isQuestionPhase(run) ? lesson.steps[run.step - 1] : undefined].find(
    isSecretStep,
  );

/** The roles of `lesson` for the given number of people who want to play. */
export function lessonRolesOf({ steps }: Lesson, people: number): readonly LessonRole[] {
  const clusters = steps.flatMap(({ cluster }) => cluster ?? []);
  const sizes = clusters.map(({ seats, seatsMax = seats }) =>
    Math.max(seats, Math.min(people, seatsMax)),
  );
  const seats = lessonRoles.slice(0, Math.max(...sizes));
  return clusters.some(({ hasNewcomer }) => hasNewcomer) ? [...seats, 'Z'] : seats;
}

/** The players that `who` selects, in the order of the ring. */
export function lessonPlayersOf(
  lesson: Lesson,
  run: LessonRun,
  who: RoleSelector,
): readonly LessonPlayer[] {
  if (who !== 'all')
    return run.cast.filter(({ role }) =>
      typeof who === 'string' ? who === role : who.includes(role),
    );
  const { seats, seatsMax = seats } = lessonClusterOf(lesson, run);
  return run.cast.filter(({ role }) => role !== 'Z').slice(0, seatsMax);
}

export const playerActOf = (
  lesson: Lesson,
  run: LessonRun,
  id: MemberId,
  step = lessonStepOf(lesson, run),
): RoleAct | undefined =>
  step.acts?.find(({ who }) => lessonPlayersOf(lesson, run, who).some((one) => one.id === id));

/** A mention: the placeholder `{id}`, which screens replace with the member's name. */
export const memberMentionOf = (id: MemberId): string => `{${id}}`;

/** Escapes braces, so that nothing in `text` is read as a role or a mention. {@link withMentionsResolved} undoes it. */
export const escapeMentions = (text: string): string => text.replaceAll('{', '{}');

/** Replaces each role in `text`, such as `{L}`, with a mention of its player. */
export const substituteRoles = ({ cast }: LessonRun, text: string): string =>
  text.replace(/\{([A-Z])\}/g, (all, role) => {
    const player = cast.find((one) => one.role === role);
    return player ? memberMentionOf(player.id) : all;
  });

/**
 * Copies JSON data, and replaces the mentions in its strings with names. Do not apply it twice to the same text. A name
 * that ends with a dot gets no second one at the end of a sentence.
 */
export const withMentionsResolved = <T>(data: T, nameOf: (id: MemberId) => string): T =>
  JSON.parse(JSON.stringify(data), (_key, value: unknown) =>
    typeof value === 'string'
      ? value.replace(/\{\}|\{([\da-f]{32})\}(\.?)/g, (_all, id?: MemberId, dot?: string) => {
          const name = id ? nameOf(id) : '{';
          return dot && !name.endsWith('.') ? name + dot : name;
        })
      : value,
  ) as T;

/** Sorts by id, so that the order does not reveal the roles, and is the same on every screen. */
export const sortedById = <T extends Pick<RoleCandidate, 'id'>>(
  people: readonly T[],
): readonly T[] => people.toSorted((a, b) => (a.id < b.id ? -1 : 1));

export function answerChoicesOf(
  lesson: Lesson,
  run: LessonRun,
  ask: LessonQuestion,
): { answers: readonly string[]; right: number | null } {
  if ('answers' in ask)
    return { answers: ask.answers.map((text) => substituteRoles(run, text)), right: ask.right };
  const suspects = sortedById(lessonPlayersOf(lesson, run, ask.suspects));
  return {
    answers: suspects.map(({ id }) => memberMentionOf(id)),
    right: suspects.findIndex(({ role }) => role === ask.right),
  };
}

/** The vote on the question of this step, once that has been asked. */
export const voteStateOf = ({ votes, step }: LessonRun): VoteState | undefined =>
  votes.find((one) => one.step === step);

/** The id of the newest round of voting: the turn at which it began. Each vote carries this id. */
export const voteRoundOf = ({ turns }: VoteState): number => turns.at(-1) ?? 0;

/** Whether a second round of voting may start: the first round is closed, and the answer is not shown yet. */
export const mayRepeatQuestion = (run: LessonRun): boolean =>
  run.phase === 'voted' && voteStateOf(run)?.turns.length === 1;

/** The results from the question of `step` up to the result that answers it; `null` until it is answered. */
export function resultsSettlingQuestion(
  lesson: Lesson,
  run: LessonRun,
  step: number,
): LessonRun['results'] | null {
  if (!lessonHasCluster(lesson)) return run.phase === 'verdict' ? [] : null;
  const settling = lesson.steps.findIndex(({ settles }, i) => settles && i >= step);
  const results = run.results.filter((one) => one.step >= step && one.step <= settling);
  return results.at(-1)?.step === settling ? results : null;
}

/** The questions of `run` that have vote counts. Each includes its right answer once a result has shown it. */
export function pollsOf(lesson: Lesson, run: LessonRun): readonly Poll[] {
  return run.votes.flatMap(({ step, turns, isByName, counts }): Poll | [] => {
    const { ask } = lessonStepOf(lesson, { step });
    if (!ask || counts.length === 0) return [];
    const choices = answerChoicesOf(lesson, run, ask);
    const answers = choices.answers.map((text, answer) => ({
      text,
      count: counts.at(-1)?.[answer] ?? 0,
      before: counts.at(-2)?.[answer] ?? null,
    }));
    const isShown = resultsSettlingQuestion(lesson, run, step)?.every(
      ({ isExpected }) => isExpected,
    );
    const answer = isShown
      ? { right: choices.right, why: substituteRoles(run, ask.why) }
      : { right: null, why: '' };
    const texts = { given: substituteRoles(run, ask.given), text: substituteRoles(run, ask.text) };
    const poll = { step, turns, isByName, ...texts, answers, ...answer };
    return 'suspects' in ask ? { ...poll, isAccusation: true } : poll;
  });
}

/** The results whose pictures the verdict shows. After an unexpected result, it shows only that one. */
export function recapResultsOf(lesson: Lesson, { results }: LessonRun): LessonRun['results'] {
  const other = results.find(({ isExpected }) => !isExpected);
  if (other) return [other];
  const chosen = results.filter((result) => lessonStepOf(lesson, result).recap);
  if (chosen.length > 0) return chosen.slice(-lessonLimits.recapMax);
  return results.filter((result) => lessonStepOf(lesson, result).settles).slice(-1);
}

export function lessonRecordOf(lesson: Lesson, run: LessonRun): LessonRecord {
  const { results } = run;
  const other = results.find(({ isExpected }) => !isExpected);
  const verdict = other
    ? `This run did not go as the lesson expects. ${other.text}`
    : substituteRoles(run, lesson.verdict);
  const record = {
    lesson: lesson.id,
    title: lesson.title,
    verdict,
    results,
    polls: pollsOf(lesson, run),
  };
  return isCustomText(run) ? { ...record, isCustomText: true } : record;
}
