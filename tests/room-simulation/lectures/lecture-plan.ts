/** What a seed stands for: who comes to one lesson, how slowly they press, who leaves, and who reloads. */
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonPhases, type LessonRun } from '#features/workshop/lessons/messages.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { withNpmPrefix } from '#cli/shell-command.ts';
import type { VenueName } from '../world/venue.ts';

/** A seed chooses one of these numbers of people. */
const classSizes = [1, 3, 12] as const;

/** Names one run. */
export interface LectureChoice {
  /** The id of a lesson. */
  readonly lesson: string;
  readonly seed: number;
  /** Takes the place of the seed's number of people; 1 to 12. */
  readonly people?: number | undefined;
  /** By default, `ideal`. */
  readonly venue?: VenueName;
}

/** `afterMs` after the lecturer's screen has first shown this phase of this step, or a later one. */
export interface LessonMoment extends Pick<LessonRun, 'step' | 'phase'> {
  readonly afterMs: number;
}

export interface LecturePlan {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly venue: VenueName;
  /** Those who want a seat when the lesson starts. A lecturer who plays is one of them; a wall is not. */
  readonly people: number;
  readonly isLecturerWall: boolean;
  /** Whether the people enter through the hall. Otherwise they are members before it opens. */
  readonly isHallFirst: boolean;
  /** They enter the hall when the roles are given out, and vote. */
  readonly latecomers: number;
  /** The longest time that somebody takes for a press, in ms. */
  readonly hesitationMsMax: number;
  /** A player leaves for good. If no guest has a role, somebody else does. */
  readonly leave: LessonMoment & { readonly how: 'goodbye' | 'killed' | 'vanished' };
  readonly reload: LessonMoment & { readonly who: 'the lecturer' | 'a player' | 'anybody' };
}

/** With the last one, some people are so slow that their tab presses for them. */
const hesitationsMs = [500, 500, 500, 500, 500, 500, 500, 3_000, 3_000, 3_000, 8_000, 35_000];

function randomMoment({ steps }: Lesson, random: SeededRandom): LessonMoment {
  const moments = steps.flatMap(({ ask, cluster, acts, result }, step) => {
    const isLast = step === steps.length - 1;
    const has = {
      ask,
      voted: ask,
      setup: cluster,
      act: acts,
      watch: true,
      result,
      verdict: isLast,
    };
    return lessonPhases.filter((phase) => has[phase]).map((phase) => ({ step, phase }));
  });
  return { ...random.pick(moments), afterMs: random.pick([0, 0, 250, 500, 1_000, 2_000]) };
}

/** @throws Error if no lesson has that id */
export function lecturePlanOf({
  lesson: id,
  seed,
  people,
  venue = 'ideal',
}: LectureChoice): LecturePlan {
  const lesson = lessons.find((one) => one.id === id);
  if (!lesson) throw new Error(`No lesson has the id ${id}.`);
  const random = new SeededRandom(seed, `lecture/${id}`);
  const size = random.pick(classSizes);
  return {
    lesson,
    seed,
    venue,
    people: people ?? size,
    isLecturerWall: random.chance(600),
    isHallFirst: random.chance(500),
    latecomers: random.between(1, 2),
    hesitationMsMax: random.pick(hesitationsMs),
    leave: { ...randomMoment(lesson, random), how: random.pick(['goodbye', 'killed', 'vanished']) },
    reload: {
      ...randomMoment(lesson, random),
      who: random.pick(['the lecturer', 'the lecturer', 'a player', 'a player', 'anybody']),
    },
  };
}

/** Whether `run` is at the phase of `moment`, or past it. */
export const hasReached = (run: LessonRun, { step, phase }: LessonMoment): boolean =>
  run.step === step
    ? lessonPhases.indexOf(run.phase) >= lessonPhases.indexOf(phase)
    : run.step > step;

const describeMoment = ({ step, phase, afterMs }: LessonMoment): string =>
  `step ${step + 1} ${phase} + ${afterMs} ms`;

export const describeLecturePlan = (plan: LecturePlan): string =>
  [
    `${plan.people} ${plan.isHallFirst ? 'from the hall' : 'from the lobby'}`,
    plan.isLecturerWall ? 'a wall' : 'the lecturer plays',
    `presses within ${plan.hesitationMsMax} ms`,
    `a leaver at ${describeMoment(plan.leave)} (${plan.leave.how})`,
    `${plan.reload.who} reloads at ${describeMoment(plan.reload)}`,
  ].join(', ');

export const lectureCommandOf = ({ lesson, seed, people, venue }: LecturePlan): string =>
  withNpmPrefix(
    `npm run lab -- play-lessons --lessons ${lesson.id} --seeds ${seed} --people ${people} --venue ${venue} --verbose`,
  );
