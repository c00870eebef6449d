/**
 * The screens of lessons. This file says what one screen shows of a lesson: nothing that this screen must not show yet.
 * alone.svelte.ts plays a lesson for one person, and room-lessons.svelte.ts in a room. The lessons themselves and their
 * engine are in src/lib/features/workshop/lessons.
 */

import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { list } from '#protocols/shared/contract/words.ts';
import { jargonIn, type Jargon } from '#ui/cluster/wall/jargon.ts';
import { noProgress } from '#features/workshop/lessons/conductor.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type {
  Best,
  Poll,
  LessonPage,
  LessonProgress,
  LessonRun,
} from '#features/workshop/lessons/messages.ts';
import type { Participant } from '#features/workshop/lessons/participant.ts';
import { recordWithoutScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import type { OwnAnswer, PublicView } from '#features/workshop/lessons/public-view.ts';
import { count } from '#ui/base/kit/words/amounts.ts';
import {
  actOf,
  choicesOf,
  filled,
  isAsking,
  isOwnText,
  isSecret,
  mayAskAgain,
  mention,
  playersOf,
  pollsOf,
  lessonRecordOf,
  roundOf,
  secretStep,
  stepOf,
  votingOf,
  withNames,
} from '#features/workshop/lessons/run.ts';

export interface LessonView extends PublicView {
  /** `null` for somebody who only watches. */
  readonly own: OwnPart | null;
}

/** Never shown on a wall. */
export interface OwnPart extends OwnAnswer, OwnRole {}

interface OwnRole {
  /** Whether this person only watches and answers questions in this lesson. */
  readonly isAudience: boolean;
  /** The label of the one thing to do; empty if there is none. */
  readonly button: string;
  /** The secret card, and what this tab's replica has learned. */
  readonly secrets: readonly string[];
  /** Alone: what the players say before an accusation. */
  readonly testimonies: readonly string[];
  /** What can be undone. */
  readonly undo: 'press' | 'other controls' | null;
}

export interface LessonActions {
  answer(answer: number): void;
  press(): void;
  undo(): void;
}

export type NameOf = (id: MemberId) => string;

const alphabetically = (a: string, b: string): number => a.localeCompare(b, 'en');

/** Suspects and what they say are sorted by name, so that the order tells nothing about the roles. */
export function viewWithNames(unnamed: PublicView, nameOf: NameOf): PublicView {
  const view = withNames(unnamed, nameOf);
  const { question } = view;
  if (!question?.isAccusation) return view;
  const answers = question.answers.toSorted((a, b) => alphabetically(a.text, b.text));
  return { ...view, question: { ...question, answers } };
}

/** The same for one person's part. */
export function partWithNames(role: OwnRole, answer: OwnAnswer, nameOf: NameOf): OwnPart {
  const named = withNames(role, nameOf);
  return { ...named, ...answer, testimonies: named.testimonies.toSorted(alphabetically) };
}

/**
 * Its texts have mentions in the place of names: see {@link viewWithNames}.
 *
 * @param best `null` unless the room keeps a score
 */
export function lessonView(
  lesson: Lesson,
  run: LessonRun,
  progress: LessonProgress,
  best: Best | null,
): PublicView {
  const { id, title, chapter } = lesson;
  const { turn, step, phase, epoch, place, item } = run;
  const { ask, say, look } = stepOf(lesson, run);
  const record = phase === 'verdict' ? recordWithoutScenes(lessonRecordOf(lesson, run)) : null;
  const result = phase === 'result' ? run.results.at(-1) : undefined;
  const replay =
    step < run.replayTo
      ? `Back to step ${run.replayTo + 1}. Bots play the earlier steps again.`
      : undefined;
  const voting = votingOf(run);
  const question = ask &&
    voting &&
    isAsking(run) && {
      turn: roundOf(voting),
      round: voting.turns.length === 1 ? (1 as const) : (2 as const),
      isByName: voting.isByName,
      given: filled(run, ask.given),
      text: filled(run, ask.text),
      answers: choicesOf(lesson, run, ask).answers.map((text, answer) => ({ answer, text })),
      isAccusation: 'suspects' in ask,
    };
  return {
    id,
    title,
    chapter,
    place,
    item: item && { type: item.type, route: 'route' in item ? item.route : null },
    isOwnText: isOwnText(run),
    turn,
    step,
    phase,
    epoch,
    look,
    said: saidIn(lesson, run),
    progress,
    record,
    realCase: record ? lesson.realCase : undefined,
    best,
    steps: lesson.steps.map((one) => one.title),
    isHidden: isAsking(run) || secretStep(lesson, run) !== undefined,
    caption: record?.verdict ?? replay ?? result?.text ?? filled(run, say),
    scene: result?.scene ?? null,
    replay: (result && run.replay) ?? null,
    source: result?.source ?? '',
    status: statusOf(lesson, run, progress),
    question: question || null,
    mayAskAgain: mayAskAgain(run),
    poll: pollOf(lesson, run),
  };
}

/** The same for a page that *Back* shows again. */
export function earlierView(
  lesson: Lesson,
  { run, ...turnout }: LessonPage,
  best: Best | null,
): PublicView {
  const view = lessonView(lesson, run, { ...noProgress, ...turnout }, best);
  return { ...view, mayAskAgain: false, status: 'We are looking back. The lesson waits.' };
}

/** Of a person in a room. */
export function ownPart(lesson: Lesson, run: LessonRun, participant: Participant): OwnRole {
  const { id, act, actedBy, firstEntry } = participant;
  const secret = secretStep(lesson, run);
  // The cards are dealt after the question of their step, when its cluster has started.
  const isDealt = secret && run.epoch > 0 && !(secret === stepOf(lesson, run) && isAsking(run));
  const secrets = isDealt
    ? [actOf(lesson, run, id, secret)?.card, firstEntry && secret.clue?.(firstEntry)]
    : [];
  return {
    isAudience: !run.item && !run.cast.some((one) => one.id === id),
    button: act && run.phase === 'act' && !actedBy ? filled(run, act.label) : '',
    secrets: secrets.flatMap((text) => text || []),
    testimonies: [],
    undo: participant.hasDeviated ? 'other controls' : participant.mayUndo ? 'press' : null,
  };
}

/** Alone, one person plays all roles: these are the ones that the next press is for. */
export function nextToAct(
  lesson: Lesson,
  run: LessonRun,
  all: readonly Participant[],
): readonly Participant[] {
  const step = stepOf(lesson, run);
  const waiting = all.filter(({ act, actedBy }) => run.phase === 'act' && act && !actedBy);
  const first = step.acts?.find((one) => waiting.some(({ act }) => act === one));
  return waiting.filter(({ act }) => act === first || isSecret(step));
}

export function partAlone(lesson: Lesson, run: LessonRun, all: readonly Participant[]): OwnRole {
  const act = nextToAct(lesson, run, all)[0]?.act;
  const who =
    !act || act.who === 'all'
      ? 'All'
      : list(playersOf(lesson, run, act.who).map(({ id }) => mention(id)));

  return {
    isAudience: false,
    button: !act ? '' : act.card ? 'Give the cards to bots' : `${who}: ${filled(run, act.label)}`,
    secrets: [],
    testimonies: testimonies(lesson, run, all),
    undo: all.some(({ mayUndo }) => mayUndo) ? 'press' : null,
  };
}

/** What the players say before an accusation. The guilty one repeats what another says. */
function testimonies(
  lesson: Lesson,
  run: LessonRun,
  all: readonly Participant[],
): readonly string[] {
  const { ask } = stepOf(lesson, run);
  const clue = secretStep(lesson, run)?.clue;
  if (!clue || !ask || !('suspects' in ask)) return [];
  return run.cast.map(({ id, role }) => {
    const source = all.find((one) => (one.id === id) !== (role === ask.right));
    return `${mention(id)}: ${clue(source?.firstEntry ?? '')}`;
  });
}

function pollOf(lesson: Lesson, run: LessonRun): Poll | null {
  const isSettled = run.phase === (run.item ? 'verdict' : 'result') && stepOf(lesson, run).settles;
  const asked = isSettled ? lesson.steps.findLastIndex(({ ask }, i) => ask && i <= run.step) : -1;
  const step = run.phase === 'voted' ? run.step : asked;
  return pollsOf(lesson, run).find((poll) => poll.step === step) ?? null;
}

const names = (ids: readonly MemberId[]): string => list(ids.map(mention));

function saidIn({ steps }: Lesson, run: LessonRun): readonly Jargon[] {
  const texts = steps
    .slice(0, run.step + 1)
    .flatMap(({ say, ask }) => [say, ask?.given, ask?.text]);
  return jargonIn([...texts, ...run.results.map(({ text }) => text)].join(' '));
}

/** Names all whose turn it is, never those who are still missing: nobody is shown as slow. */
function turnOf(lesson: Lesson, run: LessonRun, missing: number): string {
  const step = stepOf(lesson, run);
  const players = isSecret(step)
    ? run.cast
    : run.cast.filter(({ id }) => actOf(lesson, run, id, step));
  if (players.length === 1) return `It is the turn of ${names(players.map(({ id }) => id))}.`;
  const who =
    players.length >= run.cast.length ? 'all players' : names(players.map(({ id }) => id));
  return `It is the turn of ${who}. ${Math.max(0, players.length - missing)} of ${players.length} have pressed.`;
}

function statusOf(
  lesson: Lesson,
  run: LessonRun,
  { waiting, helped, gone, isSlow }: LessonProgress,
): string {
  if (run.phase === 'verdict') return '';
  if (gone.length > 0)
    return `We do not hear from ${names(gone)}. If a step has to wait for them, somebody else gets the role.`;
  if (run.step < run.replayTo) return '';
  return [
    run.phase === 'setup' && 'The computers are starting.',
    helped.length > 0 && `A bot did it for ${count(helped.length, 'player')}.`,
    run.phase === 'act' && waiting.length > 0 && turnOf(lesson, run, waiting.length),
    run.phase === 'watch' && `Waiting for ${filled(run, stepOf(lesson, run).waits)}.`,
    isSlow && 'This takes longer than usual.',
  ]
    .filter(Boolean)
    .join(' ');
}
