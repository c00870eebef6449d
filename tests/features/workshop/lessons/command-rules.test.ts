/** A lecturer's presses against the real lesson runner: what a second press, a late one and *Back* can do. */
import { describe, expect, test } from 'vitest';
import { lessonFromItem } from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import type { ExperimentName } from '#runtime/hall/experiment-messages.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { StepCommand } from '#features/workshop/lessons/runner/commands.ts';
import {
  LessonRunner,
  emptyLessonProgress,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import {
  lessonPhases,
  type LessonPage,
  type LessonRun,
} from '#features/workshop/lessons/messages.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import {
  countdownMsMin,
  commandRefusalOf,
  pageDisplayMsMin,
  type LecturerCommandContext,
} from '#features/workshop/lessons/runner/command-rules.ts';
import {
  adjacentLessonPages,
  appendLessonPage,
} from '#features/workshop/lessons/runner/page-history.ts';
import { StepDurations } from '#features/workshop/lessons/runner/step-durations.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { formatAgendaClock } from '#features/workshop/ui/remote/agenda-clock.ts';

const asking = initialLessonRun(twoAreLeftLesson, [], 0);
const version = { commands: 7, page: 'a page' };
const inPhase = (phase: LessonRun['phase'], turn = 1): LessonRun => ({ ...asking, phase, turn });

const runnerOf = (lesson: Lesson, run: LessonRun) =>
  new LessonRunner(
    lesson,
    run,
    () => ({
      voters: new Set([replicaIdOfNumber(0), replicaIdOfNumber(1)]),
      areVotersKnown: true,
      present: [],
      convicted: [],
      wiped: [],
      isForked: false,
      now: 0,
    }),
    { ballots: new Ballots(), isByName: () => false },
  );

function press(
  type: StepCommand,
  change: Partial<LecturerCommandContext>,
  senderVersion = version,
) {
  const usual = {
    isOn: true,
    isBusy: false,
    isSplit: false,
    isGathering: false,
    isUnderWay: false,
    isPrepared: false,
    earlier: null,
    hasPageBefore: true,
  };
  const context = {
    ...usual,
    version,
    pageAgeMs: 60_000,
    run: asking,
    progress: emptyLessonProgress,
    ...change,
  };
  return commandRefusalOf({ type }, senderVersion, context);
}

describe('a press', () => {
  test.each(lessonPhases)('one second after the phase %s began ends nothing', (phase) => {
    const steps = ['next', 'closeVote', 'askAgain', 'skip', 'playAgain'] as const;
    const refusals = steps.map((type) => press(type, { run: inPhase(phase), pageAgeMs: 1_000 }));
    expect(refusals).not.toContain(null);
  });

  test.each(lessonPhases)('during a split in the phase %s can only end the split', (phase) => {
    const split = { run: inPhase(phase), isSplit: true, hasPageBefore: false };
    const steps = ['next', 'back', 'closeVote', 'askAgain', 'skip', 'playAgain'] as const;
    expect(steps.filter((type) => press(type, split) === null)).toEqual(['next', 'back']);
    expect(press('next', { ...split, isBusy: true })).toBeNull();
    expect(press('next', { ...split, pageAgeMs: 1_000 })).toBe('early');
  });

  test('ends a result that was shown long enough', () => {
    expect(press('next', { run: inPhase('result'), pageAgeMs: pageDisplayMsMin })).toBeNull();
  });

  test('does nothing if another command or the lesson itself was faster', () => {
    const run = inPhase('result');
    expect(press('next', { run }, { ...version, commands: 6 })).toBe('stale');
    expect(press('next', { run }, { ...version, page: 'the page before' })).toBe('stale');
  });

  test('closes a vote only after a while, and not an empty one', () => {
    const runner = runnerOf(twoAreLeftLesson, asking);
    runner.startCountdown();
    expect(press('next', { progress: runner.progress })).toBe('unanswered');
    runner.onVote(replicaIdOfNumber(0), { turn: asking.turn, answer: 0 });
    const { progress } = runner;
    expect(press('next', { progress, pageAgeMs: countdownMsMin - 1 })).toBe('counting');
    expect(press('next', { progress, pageAgeMs: countdownMsMin })).toBeNull();
  });

  test('skips a running step only by its own button, or if the step is slow', () => {
    const run = inPhase('watch');
    expect(press('next', { run })).toBe('running');
    expect(press('skip', { run })).toBeNull();
    expect(press('next', { run, progress: { ...emptyLessonProgress, isSlow: true } })).toBeNull();
  });
});

describe('an experiment', () => {
  function runOf(
    experiment: ExperimentName | null,
    phase: LessonRun['phase'] = 'verdict',
  ): LessonRun {
    const free = { type: 'groups', protocol: 'raft', instruction: '', title: 'Groups' } as const;
    const item = experiment ? { ...free, experiment } : free;
    const lesson = lessonFromItem('groups/1', item);
    const { run } = runnerOf(lesson, initialLessonRun(lesson, [], 0));
    return { ...run, item, phase };
  }
  const acceptedIn = (context: Partial<LecturerCommandContext>) =>
    (['next', 'skip', 'tryAgain'] as const).filter((type) => press(type, context) === null);
  const running = [runOf('leader-crash'), runOf('raft-liar', 'voted')];

  test.each(running)('$item.experiment makes Next wait for the groups, but not Skip', (run) => {
    const underWay = { run, isSplit: true, isUnderWay: true };
    expect(press('next', underWay)).toBe('underWay');
    expect(acceptedIn(underWay)).toEqual(['skip', 'tryAgain']);
    expect(press('back', underWay)).toBeNull();
  });

  test.each(running)('$item.experiment can be tried again once its clusters run', (run) => {
    expect(acceptedIn({ run, isSplit: true })).toEqual(['next', 'tryAgain']);
    expect(acceptedIn({ run, isSplit: true, isGathering: true })).toEqual(['next']);
    expect(acceptedIn({ run })).toEqual(['next', 'skip']);
  });

  test.each(['result', 'verdict'] as const)(
    'with a lie can be tried again from its %s',
    (phase) => {
      expect(acceptedIn({ run: runOf('pbft-liar', phase) })).toEqual(['next', 'tryAgain']);
    },
  );

  test('is not tried again by a second press, and free play has no tries', () => {
    const again = { run: runOf('leader-crash'), isSplit: true };
    expect(press('tryAgain', { ...again, pageAgeMs: 1_000 })).toBe('early');
    expect(acceptedIn({ run: runOf(null), isSplit: true })).toEqual(['next']);
  });
});

describe('Back', () => {
  const page = (run: LessonRun): LessonPage => ({ run, answered: 0, voters: 0 });
  const voted = page(inPhase('voted'));
  const result = page(inPhase('result'));
  const other = page({ ...inPhase('verdict', 9), lesson: 'another-lesson' });
  const pages = [page(asking), voted, voted, page(inPhase('watch')), result, other].reduce(
    appendLessonPage,
    [],
  );

  test('goes through closed votes, results and verdicts, across lessons', () => {
    expect(pages).toEqual([voted, result, other]);
    expect(adjacentLessonPages(pages, other.run, undefined).before).toEqual(result);
    expect(adjacentLessonPages(pages, null, undefined).before).toEqual(other);
    expect(adjacentLessonPages(pages, null, result)).toEqual({ before: voted, after: other });
    expect(adjacentLessonPages(pages, other.run, result).after).toBeUndefined();
    expect(adjacentLessonPages(pages, other.run, voted).before).toBeUndefined();
  });

  test('says how long a replay takes, from what the steps took last', () => {
    const times = new StepDurations();
    times.tick(inPhase('setup'), 6_000);
    times.tick(inPhase('watch'), 20_000);
    expect(times.secondsTo(twoAreLeftLesson, 0)).toBe(6);
    expect(times.secondsTo(twoAreLeftLesson, 1)).toBe(27);
    times.tick(inPhase('watch', 2), 3_000);
    expect(times.secondsTo(twoAreLeftLesson, 1)).toBe(10);
  });
});

test('the clock compares the time used with the running item', () => {
  const item = { type: 'sentence', text: 'Hello', minutes: 10 } as const;
  const agenda = { version: 1, title: '', items: [item, item, item] } as const;
  expect([7, 15, 24].map((minutes) => formatAgendaClock(minutes, agenda, 1))).toEqual([
    '7 of 30 min, 3 min ahead',
    '15 of 30 min, on time',
    '24 of 30 min, 4 min behind',
  ]);
});
