/** Assigns the roles of a lesson to the people and bots of a room. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoleAct, LessonAction, Lesson } from '../lesson.ts';
import type { LessonRole, LessonRun } from '../messages.ts';
import {
  lessonActionsOf,
  hasSecretCards,
  lessonRolesOf,
  type RoleCandidate,
} from '../lesson-run.ts';

export interface RoleAssignmentOptions {
  /** The people who want to play. If there are too many, the first ones get the roles. */
  readonly people: readonly RoleCandidate[];
  /** The bots; there must be enough for the remaining roles. */
  readonly bots: readonly RoleCandidate[];
  readonly facilitator: MemberId;
  /** The member who gets the first secret card; `null` for a random one. */
  readonly holder: MemberId | null;
  /** Returns a random number from 0 to 1. */
  readonly random: () => number;
}

const isWipe = (action: LessonAction): boolean =>
  'control' in action && action.control === 'restartWiped';

/** Whether the room must allow lies for `action`. */
export const isLieAction = (action: LessonAction): boolean =>
  'lie' in action || ('device' in action && action.device.disk?.type === 'lying');

const opensSessions = (lesson: Lesson): boolean =>
  lessonActionsOf(lesson).some(
    (one) => 'printClient' in one && one.printClient.type === 'openSession',
  );
export const wipesDisks = (lesson: Lesson): boolean => lessonActionsOf(lesson).some(isWipe);

const actsOf = ({ steps }: Lesson): readonly RoleAct[] => steps.flatMap(({ acts = [] }) => acts);

/** The roles that act, in the order of their first acts. */
const actingIn = (acts: readonly RoleAct[]): readonly LessonRole[] => [
  ...new Set(acts.flatMap(({ who }) => (who === 'all' ? [] : who))),
];

/** Gives each role a player. People get the roles that act first, and bots get the rest. */
export function assignRoles(
  lesson: Lesson,
  { people, bots, facilitator, holder, random }: RoleAssignmentOptions,
): LessonRun['cast'] {
  const roles = lessonRolesOf(lesson, people.length);
  const acting = actingIn(actsOf(lesson));
  // An act may name roles that exist only in a larger room.
  const wanted = [...new Set([...acting, ...roles])].filter((role) => roles.includes(role));
  let players = [...people, ...bots].slice(0, roles.length);
  if (hasSecretCards(lesson)) {
    // With three or more people, bots get the last roles. With fewer, bots join the shuffle to keep the cards secret.
    const areBotsLast = people.length >= 3;
    const rankOf = ({ isBot }: RoleCandidate): number => random() + (isBot && areBotsLast ? 1 : 0);
    const shuffled = players
      .map((player) => ({ player, rank: rankOf(player) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ player }) => player);
    const first = people.filter(({ id }) => id === holder);
    players = [...new Set([...first, ...shuffled])];
  }
  // Give the facilitator role L. Its key signs the room config, and no lesson wipes L's disk. Its tab also expires
  // sessions, so it must not get a role that sleeps or is cut off.
  const own = players.find(({ id }) => id === facilitator);
  if (own && (wipesDisks(lesson) || opensSessions(lesson))) {
    players = players.filter((one) => one !== own).toSpliced(wanted.indexOf('L'), 0, own);
  }
  return roles.map((role) => ({ ...(players[wanted.indexOf(role)] as RoleCandidate), role }));
}
