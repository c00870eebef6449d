/** `npm run lab -- play-experiments`: plays one class for each seed, and prints what its cores and its last slide say. */
import { printLine } from '#cli/command-support.ts';
import { parseChoiceOption, type SeedRange } from '#cli/options.ts';
import { shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { freshSeeds, seedsIn } from '../seeds.ts';
import { RoomFailure, SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { manners, type Manner } from './student.ts';
import {
  closingCountsOn,
  indexOfExperiment,
  SimulatedWorkshop,
  type PlayedExperiment,
} from './workshop.ts';

interface PlayExperimentsOptions {
  readonly students: number;
  readonly manner: string;
  readonly seeds?: SeedRange;
}

function describePlayed({ name, outcomes, seconds }: PlayedExperiment): string {
  const withEffect = outcomes.filter(({ hasEffect }) => hasEffect).length;
  const sizes = outcomes.map(({ seats, liars }) => `${liars.length}/${seats}`).join(' ');
  return `${name}: ${withEffect} of ${outcomes.length} by the cores, after ${seconds} s (liars/seats: ${sizes})`;
}

/** Resolves to whether the class has found the right answers. */
async function playClass(room: SimulatedRoom, students: number, manner: Manner): Promise<boolean> {
  const workshop = new SimulatedWorkshop(room);
  let ending: readonly string[] | RoomFailure;
  try {
    const index = indexOfExperiment('leader-crash');
    await workshop.open(shortWorkshop, { students, manner, index });
    await workshop.playToEnd();
    ending = closingCountsOn(room.founder) ?? [];
  } catch (error) {
    if (!(error instanceof RoomFailure)) throw error;
    ending = error;
  }
  const lines = ending instanceof RoomFailure ? [`FAILED: ${ending.message}`] : ending;
  for (const line of [...workshop.played.map(describePlayed), ...lines]) printLine(`    ${line}`);
  return !(ending instanceof RoomFailure) && workshop.surprises.length === 0;
}

/** Resolves to the exit status. */
export async function playExperiments(options: PlayExperimentsOptions): Promise<number> {
  const { students } = options;
  const manner = parseChoiceOption('--manner', options.manner, manners);
  const seeds = seedsIn(options.seeds ?? freshSeeds(1));
  let failed = 0;
  for (const seed of seeds) {
    printLine(`seed ${seed}, ${students} students, ${manner}:`);
    const play = (room: SimulatedRoom) => playClass(room, students, manner);
    if (!(await SimulatedRoom.play(seed, play, venues.classroom))) failed++;
  }
  printLine(`${seeds.length - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}
