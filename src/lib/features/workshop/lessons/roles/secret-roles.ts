/**
 * Keeps the roles of a lesson with cards secret (T6). Only the presenter has the true roles. Everybody else gets dummy
 * roles in the order of the ids, and each player also gets its own true role, encrypted.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonPlayer, LessonRole, LessonRun } from '../messages.ts';
import {
  lessonClusterOf,
  hasSecretCards,
  electsFirstLeader,
  isSecretStep,
  lessonPlayersOf,
  currentSecretStep,
  sortedById,
  lessonStepOf,
} from '../lesson-run.ts';

/** Roles are secret from the start of a lesson with cards until the vote on the cards has closed. */
export const areRolesSecret = (lesson: Lesson, run: LessonRun): boolean =>
  run.phase !== 'verdict' &&
  (currentSecretStep(lesson, run) !== undefined || lesson.steps.slice(run.step).some(isSecretStep));

/**
 * A copy of `run` that is safe to send to every member. While roles are secret, it has dummy roles, and reveals only
 * who plays and who the suspects of an open question are.
 */
export function publicLessonRun(lesson: Lesson, run: LessonRun): LessonRun {
  if (!areRolesSecret(lesson, run)) return run;
  const { ask } = lessonStepOf(lesson, run);
  const suspects = ask && 'suspects' in ask ? lessonPlayersOf(lesson, run, ask.suspects) : [];
  const others = run.cast.filter((one) => !suspects.includes(one));
  const shown = [suspects, others].flatMap((group) =>
    sortedById(group).map((player, i) => ({ ...player, role: (group[i] as LessonPlayer).role })),
  );
  return {
    ...run,
    cast: run.cast.flatMap(({ role }) => shown.filter((one) => one.role === role)),
    results: run.results.map((result) => ({ ...result, source: '' })),
  };
}

/** Gives `holder` its true role in a run with dummy roles, by swapping with the player who has that role there. */
export function withOwnRole(run: LessonRun, holder: MemberId, role: LessonRole): LessonRun {
  const own = run.cast.find(({ id }) => id === holder);
  const other = run.cast.find((one) => one.role === role);
  if (!own || !other) return run;
  const cast = run.cast.map((one) => {
    if (one === other) return { ...own, role };
    return one === own ? { ...other, role: own.role } : one;
  });
  return { ...run, cast };
}

/**
 * The public order of the seats. With secret cards it is sorted by id, so that it reveals no role. But if the protocol
 * makes the first seat its first leader, L sits there.
 */
export function publicSeatOrderOf(lesson: Lesson, run: LessonRun): readonly MemberId[] {
  const players = lessonPlayersOf(lesson, run, 'all');
  if (!hasSecretCards(lesson)) return players.map(({ id }) => id);
  const first = electsFirstLeader(lessonClusterOf(lesson, run))
    ? []
    : lessonPlayersOf(lesson, run, 'L');
  return [...new Set([...first, ...sortedById(players)])].map(({ id }) => id);
}
