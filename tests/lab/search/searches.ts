/** What a seed means to each search. Each has a command of its own, which repeats one run and tells more. */
import { lessons as allLessons } from '#features/workshop/lessons/content/index.ts';
import { type ProtocolName, protocolNames } from '#protocols/registry.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { runBanksFuzz } from '#features/banks/simulation/fuzz-run.ts';
import { runPrinterFuzz } from '#features/printer/simulation/fuzz-run.ts';
import { withNpmPrefix } from '#cli/shell-command.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { drawFileMutants } from '../../room-simulation/file-trials/file-mutants.ts';
import { mutantOutcomeOf } from '../../room-simulation/file-trials/mutant-outcome.ts';
import { verdictAfterFaults } from '../../room-simulation/fuzzer/campaign.ts';
import { playFuzzSeed } from '../../room-simulation/fuzzer/play-plan.ts';
import { lectureCommandOf, lecturePlanOf } from '../../room-simulation/lectures/lecture-plan.ts';
import { playLecture } from '../../room-simulation/lectures/lecture.ts';
import { present } from '../../setup/present.ts';
import { commandOfCoreRun, drawCoreRun, drawLiarsRun, goalsOfCoreRun } from './core-runs.ts';
import {
  mainProtocols,
  type SearchJob,
  type SearchName,
  type SearchOutcome,
  type SearchResult,
} from './schedule.ts';

interface SearchRun {
  readonly command: string;
  play(): SearchOutcome | Promise<SearchOutcome>;
}

/** Consecutive seeds take all items in turn. */
const inTurn = <T>(items: readonly T[], seed: number): T => present(items[seed % items.length]);

const describe = (violation: Violation | null | undefined): string | null =>
  violation ? `${violation.id}: ${violation.text}` : null;

function cores(name: ProtocolName, seed: number): SearchRun {
  const harness = harnessOf(name);
  const isMain = isMainProtocol(name);
  const run = drawCoreRun(harness, seed, isMain);
  return {
    command: commandOfCoreRun(harness, run),
    play() {
      const outcome = runSeed({ harness }, run);
      const { violation, events, commits } = outcome;
      const goals = isMain ? goalsOfCoreRun(harness, run, outcome) : {};
      return { counts: { events, commits }, goals, failure: describe(violation) };
    },
  };
}

function liars(name: ProtocolName, seed: number, tactic: 'hoard' | 'desk'): SearchRun {
  const harness = harnessOf(name);
  const run = drawLiarsRun(harness, seed, tactic);
  return {
    command: commandOfCoreRun(harness, run),
    play() {
      const { violation, events, commits } = runSeed({ harness }, run);
      return { counts: { events, commits }, failure: describe(violation) };
    },
  };
}

const isMainProtocol = (name: ProtocolName): boolean => mainProtocols.some((main) => main === name);
const hotStuffs = ['hotstuff', 'basichotstuff', 'jolteon'] as const;
const otherProtocols = protocolNames.filter((name) => !isMainProtocol(name));

function rooms(seed: number): SearchRun {
  const acts = 16;
  return {
    command: withNpmPrefix(`npm run lab -- fuzz-rooms --seeds ${seed} --acts ${acts}`),
    async play() {
      const { failure, happened, plan, recovered, excusedBy } = await playFuzzSeed(seed, { acts });
      const verdict = verdictAfterFaults({ recovered, excusedBy });
      const counts = {
        acts: happened.length,
        'with a script': Number(plan.script !== null),
        'found linearizable': Number(verdict === 'ok'),
        undecided: Number(verdict === 'unknown'),
        'excused after a lesson or lies': Number(excusedBy !== null),
      };
      return { counts, failure: failure?.message ?? null };
    },
  };
}

function lessons(seed: number): SearchRun {
  const plan = lecturePlanOf({ lesson: inTurn(allLessons, seed).id, seed });
  return {
    command: lectureCommandOf(plan),
    async play() {
      const { failure, seconds } = await playLecture(plan);
      return { counts: { people: plan.people, 'virtual minutes': seconds / 60 }, failure };
    },
  };
}

function printer(seed: number): SearchRun {
  const name = inTurn(logProtocols, seed);
  const options = { harness: harnessOf(name), nodes: 4, seed, eventsMax: 10_000 };
  return {
    command: withNpmPrefix(
      `npm run lab -- fuzz-printer --protocol ${name} --nodes ${options.nodes} --seeds ${seed} --events ${options.eventsMax}`,
    ),
    play() {
      const { violation, events, counts } = runPrinterFuzz(options);
      return {
        counts: { events, 'takes of the lock': counts.takes },
        failure: describe(violation),
      };
    },
  };
}

function banks(seed: number): SearchRun {
  const first = inTurn(logProtocols, seed);
  const second = new SeededRandom(seed, 'search').pick(logProtocols);
  const harnesses = [harnessOf(first), harnessOf(second)] as const;
  const options = { harnesses, nodes: 4, seed, eventsMax: 20_000 };
  return {
    command: withNpmPrefix(
      `npm run lab -- fuzz-banks --first ${first} --second ${second} --nodes ${options.nodes} --seeds ${seed} --events ${options.eventsMax}`,
    ),
    play() {
      const { violations, events, counts } = runBanksFuzz(options);
      return { counts: { events, transfers: counts.transfers }, failure: describe(violations[0]) };
    },
  };
}

function judge(seed: number): SearchRun {
  return {
    command: withNpmPrefix(`npm run lab -- judge-mutants --seed ${seed} --count 1`),
    async play() {
      const [mutant] = await drawFileMutants(1, seed);
      const { name, change, brokenRule, rooms } = await mutantOutcomeOf(present(mutant), seed);
      const [failure] = rooms.flatMap((room) => room.failure ?? []);
      const counts = {
        'changed files refused': Number(brokenRule !== null),
        'passed and tried in three rooms': Number(brokenRule === null),
      };
      return { counts, failure: failure ? `${name}, ${change}: ${failure.message}` : null };
    },
  };
}

const searches: Readonly<Record<SearchName, (seed: number) => SearchRun>> = {
  raft: (seed) => cores('raft', seed),
  pbft: (seed) => cores('pbft', seed),
  hotstuff: (seed) => cores('hotstuff', seed),
  'other-cores': (seed) => cores(inTurn(otherProtocols, seed), seed),
  'pbft-hoard': (seed) => liars('pbft', seed, 'hoard'),
  'hotstuff-hoard': (seed) => liars(inTurn(hotStuffs, seed), seed, 'hoard'),
  'pbft-desk': (seed) => liars('pbft', seed, 'desk'),
  'hotstuff-desk': (seed) => liars(inTurn(hotStuffs, seed), seed, 'desk'),
  rooms,
  lessons,
  printer,
  banks,
  judge,
};

/** A run that throws has failed. */
export async function runSearchJob(job: SearchJob): Promise<SearchResult> {
  const { command, play } = searches[job.name](job.seed);
  const begun = performance.now();
  let outcome: SearchOutcome;
  try {
    outcome = await play();
  } catch (error) {
    outcome = { counts: {}, failure: String((error as Error).stack) };
  }
  return { ...job, ...outcome, command, seconds: (performance.now() - begun) / 1_000 };
}
