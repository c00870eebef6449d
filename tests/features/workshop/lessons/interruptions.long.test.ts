/** What the runner does when a player's tab has reloaded, is silent or lacks links. Whole rooms are in room-simulation/stories/every-lesson.test.ts. */
import { expect, test } from 'vitest';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { unexpectedOutcome, type Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  LessonRunner,
  lessonTimeoutsMs,
  type LessonRunnerInput,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  lessonLimits,
  type LessonReport,
  type LessonRun,
} from '#features/workshop/lessons/messages.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { present } from '../../../setup/present.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';

const firstStep = { ...twoAreLeftLesson.steps[0], until: () => true };
const asExpected: Lesson = { ...twoAreLeftLesson, steps: [{ ...firstStep, result: () => 'Yes.' }] };
const surprising: Lesson = {
  ...twoAreLeftLesson,
  steps: [{ ...firstStep, result: () => unexpectedOutcome('No.') }],
};

async function untilActs(lesson: Lesson): Promise<SimulatedLesson> {
  const simulation = await SimulatedLesson.open(lesson, 1);
  playLessonUntil(simulation, ({ phase }) => phase === 'act');
  return simulation;
}

/** One player reports `reload`, and then all act. Returns the results, or that the step must begin again. */
function outcomeAfter(simulation: SimulatedLesson, reload: LessonReport['reload']) {
  const { runner, participants } = simulation;
  const { id, report } = present(participants[0]);
  if (reload) runner.onReport(id, { ...report, reload });
  for (const one of participants) one.press('person');
  advanceLesson(simulation, 1_000);
  return runner.isSpoiled ? 'again' : runner.run.results.map(({ text }) => text).join();
}

test.each([
  ['with loss', 'again', asExpected],
  ['without loss', 'Yes.', asExpected],
  ['without loss', 'again', surprising],
  [undefined, 'No.', surprising],
] as const)('after a reload %s, a step ends with “%s”', async (reload, outcome, lesson) => {
  expect(outcomeAfter(await untilActs(lesson), reload)).toBe(outcome);
});

test('[T5] a player that always claims a reload cannot stop a lesson', async () => {
  const simulation = await untilActs(asExpected);
  const interrupted = Array.from({ length: lessonLimits.interruptionsMax }, () => 0);
  simulation.runner.run = { ...simulation.run, interrupted };
  expect(outcomeAfter(simulation, 'with loss')).toBe('Yes.');
});

test('[T5] a claimed loss does not take back the vote on secret cards', async () => {
  const simulation = await SimulatedLesson.open(deadOrSlowLesson, 1);
  playLessonUntil(simulation, ({ step, phase }) => step === 1 && phase === 'act');
  expect(outcomeAfter(simulation, 'with loss')).toContain('has crashed');
});

/** Five seconds after a surprise, on which one player has not reported. `take` is the runner's own `onReport`. */
async function withSilentPlayer() {
  const simulation = await untilActs(surprising);
  const { runner, participants } = simulation;
  const take = runner.onReport.bind(runner);
  playLessonUntil(simulation, ({ phase }) => phase === 'watch');
  runner.onReport = (from, report) => void (from !== participants[0]?.id && take(from, report));
  advanceLesson(simulation, 5_000);
  return { simulation, take };
}

test('a surprise waits for a player that has fallen silent, since it may have vanished', async () => {
  const { simulation, take } = await withSilentPlayer();
  expect(simulation.run.phase).toBe('watch');
  simulation.runner.onReport = take;
  advanceLesson(simulation, 200);
  expect(simulation.run.phase).toBe('result');
});

test('[T5] a player that stays, and says nothing, holds a surprise back only for seconds', async () => {
  const { simulation } = await withSilentPlayer();
  advanceLesson(simulation, 11_000);
  expect(simulation.run.results.map(({ text }) => text)).toEqual(['No.']);
});

/** Gives a function that ticks a runner with the reports of a ready cluster, and returns its phase. */
async function runnerInRoom(phase: LessonRun['phase']) {
  const { run, participants } = await untilActs(asExpected);
  const ids = run.cast.map(({ id }) => id);
  const usual: LessonRunnerInput = {
    voters: new Set(),
    areVotersKnown: true,
    present: ids,
    convicted: [],
    wiped: [],
    isForked: false,
    now: 0,
  };
  let input = usual;
  const box = { ballots: new Ballots(), isByName: () => false };
  const runner = new LessonRunner(asExpected, { ...run, phase }, () => input, box);
  for (const { id, report } of participants) runner.onReport(id, report);
  const phaseAfter = (ms: number, change: Partial<LessonRunnerInput> = {}) => {
    input = { ...usual, ...change };
    runner.tick(ms);
    return runner.run.phase;
  };
  return { ids, phaseAfter };
}

test('no step ends while a player is overdue', async () => {
  const { ids, phaseAfter } = await runnerInRoom('watch');
  expect(phaseAfter(1_000, { overdue: ids.slice(0, 1) })).toBe('watch');
  expect(phaseAfter(0)).toBe('result');
});

test('a new cluster waits for the links between its players', async () => {
  const { phaseAfter } = await runnerInRoom('setup');
  expect(phaseAfter(1_000, { lacksLinks: true })).toBe('setup');
  expect(phaseAfter(0)).toBe('act');
});

test('[T5] players that never report their links cannot stop a lesson', async () => {
  const { phaseAfter } = await runnerInRoom('setup');
  expect(phaseAfter(lessonTimeoutsMs.links, { lacksLinks: true })).toBe('act');
});
