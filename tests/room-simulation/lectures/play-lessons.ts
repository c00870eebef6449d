/** `npm run lab -- play-lessons`: plays lessons in simulated rooms, by seed and size. */
import { printLine, printLines, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';
import { runInProcessPool } from '#cli/simulation/process-pool.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { freshSeeds, seedsIn } from '../seeds.ts';
import { venueNames } from '../world/venue.ts';
import type { PlayedLecture } from './job.ts';
import {
  describeLecturePlan,
  lectureCommandOf,
  lecturePlanOf,
  type LectureChoice,
} from './lecture-plan.ts';
import { playLecture, type LectureOutcome } from './lecture.ts';

interface PlayLessonsOptions {
  readonly lessons?: readonly string[];
  readonly seeds?: SeedRange;
  readonly count: number;
  readonly people?: readonly number[];
  readonly venue: string;
  readonly jobs: number;
  readonly verbose?: boolean;
}

function choicesOf(options: PlayLessonsOptions): readonly LectureChoice[] {
  const known = lessons.map(({ id }) => id);
  const chosen = options.lessons?.map((id) => parseChoiceOption('--lessons', id, known)) ?? known;
  const venue = parseChoiceOption('--venue', options.venue, venueNames);
  const sizes = options.people ?? [undefined];
  return seedsIn(options.seeds ?? freshSeeds(options.count)).flatMap((seed) =>
    chosen.flatMap((lesson) => sizes.map((people) => ({ lesson, seed, people, venue }))),
  );
}

function printOutcome(choice: LectureChoice, outcome: LectureOutcome): void {
  const { failure, seconds, cpuSeconds, replays } = outcome;
  const plan = lecturePlanOf(choice);
  const result = `${failure ? 'FAILED' : 'verdict'} after ${seconds} s, ${replays} replays (${cpuSeconds.toFixed(1)} s of processor time)`;
  printLine(`${choice.lesson}, seed ${choice.seed}, ${plan.people} people: ${result}`);
  if (!failure) return;
  for (const line of [...failure.split('\n'), describeLecturePlan(plan), lectureCommandOf(plan)])
    printLine(`    ${line}`);
}

async function playAloud(choices: readonly LectureChoice[]): Promise<readonly LectureOutcome[]> {
  const outcomes: LectureOutcome[] = [];
  for (const choice of choices) {
    const plan = lecturePlanOf(choice);
    printLine(describeLecturePlan(plan));
    const outcome = await playLecture(plan, printLines);
    printOutcome(choice, outcome);
    outcomes.push(outcome);
  }
  return outcomes;
}

async function playInProcesses(
  choices: readonly LectureChoice[],
  jobs: number,
): Promise<readonly LectureOutcome[]> {
  const outcomes: LectureOutcome[] = [];
  const worker = new URL('./job.ts', import.meta.url);
  await runInProcessPool(
    { jobs: Math.min(jobs, choices.length), worker, config: {} },
    choices.values(),
    ({ choice, ...outcome }: PlayedLecture) => {
      outcomes.push(outcome);
      showProgress(`${outcomes.length} of ${choices.length} rooms`);
      printOutcome(choice, outcome);
    },
  );
  return outcomes;
}

/** Resolves to the exit status. */
export async function playLessons(options: PlayLessonsOptions): Promise<number> {
  const choices = choicesOf(options);
  const outcomes = await (options.verbose
    ? playAloud(choices)
    : playInProcesses(choices, options.jobs));
  const failed = outcomes.filter(({ failure }) => failure).length;
  printLine(`${outcomes.length - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}
