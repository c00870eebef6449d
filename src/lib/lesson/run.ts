/** What follows from a lesson and the state of its run: who plays what, what is hidden, and the verdict. */
import type { MemberId } from '#protocols/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { sha256Hex } from '#protocols/kit/digest.ts';
import type { Act, Cluster, Lesson, Question, Step, Who } from './lesson.ts';
import {
  roles,
  type LessonRecord,
  type Player,
  type Poll,
  type Vote,
  type Role,
  type Run,
} from './messages.ts';

export type Person = Omit<Player, 'role'>;

export const stepOf = ({ steps }: Lesson, { step }: Pick<Run, 'step'>): Step =>
  steps[step] ?? steps[0];

/** The step that started the cluster of `step`. */
export const clusterStep = ({ steps }: Lesson, step: number): number =>
  steps.findLastIndex(({ cluster }, i) => cluster && i <= step);

export const clusterOf = (lesson: Lesson, { step }: Run): Cluster =>
  lesson.steps[clusterStep(lesson, step)]?.cluster ?? lesson.steps[0].cluster;

/** Whether anybody may become its first leader, who must then transfer leadership to L. */
export const isElected = ({ protocol, scenario }: Cluster): boolean =>
  !scenario && protocolNamed(protocol).operations.includes('transferLeadership');

export const isSecret = (step: Step | undefined): boolean =>
  step?.acts?.some(({ card }) => card) ?? false;
export const hasCards = ({ steps }: Lesson): boolean => steps.some(isSecret);
export const isAsking = ({ phase }: Run): boolean => phase === 'ask' || phase === 'open';
/** Whether the step waits for the cluster or for acts. */
export const isRunning = ({ phase }: Run): boolean => ['setup', 'act', 'watch'].includes(phase);
export const actionsOf = ({ steps }: Lesson) =>
  steps.flatMap(({ acts = [] }) => acts.flatMap(({ does }) => does));

/** The step whose cards are secret now, if any. */
export const secretStep = (lesson: Lesson, run: Run): Step | undefined =>
  [stepOf(lesson, run), isAsking(run) ? lesson.steps[run.step - 1] : undefined].find(isSecret);

/** The roles of `lesson` if so many people want one. */
export function rolesOf({ steps }: Lesson, people: number): readonly Role[] {
  const clusters = steps.flatMap(({ cluster }) => cluster ?? []);
  const sizes = clusters.map(({ seats, seatsMax = seats }) =>
    Math.max(seats, Math.min(people, seatsMax)),
  );
  const seats = roles.slice(0, Math.max(...sizes));
  return clusters.some(({ hasNewcomer }) => hasNewcomer) ? [...seats, 'Z'] : seats;
}

/** In the order of the ring. */
export function playersOf(lesson: Lesson, run: Run, who: Who): readonly Player[] {
  if (who !== 'all')
    return run.cast.filter(({ role }) =>
      typeof who === 'string' ? who === role : who.includes(role),
    );
  const { seats, seatsMax = seats } = clusterOf(lesson, run);
  return run.cast.filter(({ role }) => role !== 'Z').slice(0, seatsMax);
}

export const actOf = (
  lesson: Lesson,
  run: Run,
  id: MemberId,
  step = stepOf(lesson, run),
): Act | undefined =>
  step.acts?.find(({ who }) => playersOf(lesson, run, who).some((one) => one.id === id));

/** `text` with names instead of roles. */
export const filled = ({ cast }: Run, text: string): string =>
  text.replace(/\{([A-Z])\}/g, (all, role) => cast.find((one) => one.role === role)?.name ?? all);

/** By name, so that the order tells nothing about the roles. */
export const sorted = <T extends Pick<Person, 'id' | 'name'>>(people: readonly T[]): readonly T[] =>
  people.toSorted((a, b) => a.name.localeCompare(b.name, 'en') || a.id.localeCompare(b.id, 'en'));

export function choicesOf(
  lesson: Lesson,
  run: Run,
  ask: Question,
): { answers: readonly string[]; right: number } {
  if ('answers' in ask)
    return { answers: ask.answers.map((text) => filled(run, text)), right: ask.right };
  const suspects = sorted(playersOf(lesson, run, ask.suspects));
  return {
    answers: suspects.map(({ name }) => name),
    right: suspects.findIndex(({ role }) => role === ask.right),
  };
}

/** It covers the voter and the turn, so that nobody can copy a seal, and a salt, so that nobody can guess it. */
export const sealOf = (id: MemberId, turn: number, { answer, salt }: Vote): string =>
  sha256Hex(`${id} ${turn} ${answer} ${salt}`);

/** The questions that a result has answered so far. */
export function pollsOf(lesson: Lesson, run: Run): readonly Poll[] {
  return lesson.steps.flatMap(({ ask }, step): Poll | [] => {
    const settling = lesson.steps.findIndex(({ settles }, i) => settles && i >= step);
    const results = run.results.filter((one) => one.step >= step && one.step <= settling);
    if (!ask || results.at(-1)?.step !== settling) return [];
    const choices = choicesOf(lesson, run, ask);
    const answers = choices.answers.map((text, answer) => {
      const votes = run.votes.filter((vote) => vote.step === step && vote.answer === answer);
      return {
        text,
        count: votes.length,
        names: 'suspects' in ask ? votes.map(({ name }) => name) : [],
      };
    });
    const isShown = results.every(({ isExpected }) => isExpected);
    const answer = isShown
      ? { right: choices.right, why: filled(run, ask.why) }
      : { right: null, why: '' };
    return { step, given: filled(run, ask.given), text: filled(run, ask.text), answers, ...answer };
  });
}

export function recordOf(lesson: Lesson, run: Run): LessonRecord {
  const { results, votes } = run;
  const polls = pollsOf(lesson, run);
  const other = results.find(({ isExpected }) => !isExpected);
  const verdict = other
    ? `This run did not go as the lesson expects. ${other.text}`
    : filled(run, lesson.verdict);
  const points = added(
    votes.map(({ name, step, answer }) => [
      name,
      Number(polls.some((one) => one.step === step && one.right === answer)),
    ]),
  );
  return { lesson: lesson.id, title: lesson.title, verdict, results, polls, points };
}

/** The sum for each name, the highest first. */
export function added(points: LessonRecord['points']): LessonRecord['points'] {
  const sums = new Map<string, number>();
  for (const [name, more] of points) sums.set(name, (sums.get(name) ?? 0) + more);
  return [...sums].sort(([, a], [, b]) => b - a);
}
