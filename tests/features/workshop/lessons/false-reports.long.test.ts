/** One player with a console against every step of a lesson. It reports any numbers, and new ones all the time. */
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { lessonNamed, lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson, LessonStep } from '#features/workshop/lessons/lesson.ts';
import {
  hasSecretCards,
  lessonStepOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import {
  emptyLessonProgress,
  lessonTimeoutsMs,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  lessonPageSchema,
  type LessonRun,
  type ReplicaReport,
} from '#features/workshop/lessons/messages.ts';
import {
  observeCluster,
  type CollectedLessonReports,
  type LastReplicaReport,
} from '#features/workshop/lessons/reports/observed-cluster.ts';
import { publicLessonViewSchema } from '#features/workshop/lessons/public-view.ts';
import { LessonStringTable } from '#features/workshop/lessons/reports/replica-report.ts';
import { areRolesSecret, publicLessonRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { buildLessonScene } from '#features/workshop/lessons/scenes/build-scene.ts';
import { barsPanel, tallyPanel } from '#features/workshop/lessons/scenes/charts.ts';
import { ReportHistory } from '#features/workshop/lessons/scenes/report-history.ts';
import { textCell } from '#features/workshop/lessons/scenes/step-picture.ts';
import {
  reviewsAfter,
  senselessOutcome,
  stepOutcomeOf,
} from '#features/workshop/lessons/runner/step-outcome.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sceneLimits, type ClusterScene } from '#runtime/hall/cluster-scene.ts';
import { hostMessageRules } from '#runtime/hall/message-table.ts';
import { bytesOfJson, decodeJson, encodeJson } from '#runtime/host/wire/wire.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { nameLimits } from '#signaling/rules/names.ts';
import { lessonRows } from './lesson-rows.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { falseReportSeries } from './false-reports.ts';
import { playLessonUntil } from './play-lesson.ts';

/** A scene that has fallen back to the ring says so on the console. */
const logged = vi.fn();
beforeEach(() => void vi.spyOn(console, 'error').mockImplementation(logged.mockClear()));
afterEach(() => void vi.restoreAllMocks());

/** The end of a step in an honest play. */
interface StepEnd extends Pick<
  CollectedLessonReports,
  'run' | 'strings' | 'convicted' | 'isForked' | 'board'
> {
  readonly replicas: ReadonlyMap<MemberId, ReplicaReport>;
}

async function stepEndsOf(lesson: Lesson): Promise<readonly StepEnd[]> {
  const simulation = await SimulatedLesson.open(lesson, 1);
  const { runner, participants } = simulation;
  const ends: StepEnd[] = [];
  const next = runner.next.bind(runner);
  runner.next = () => {
    const { convictions, fork } = simulation.timeline.last.cluster;
    if (runner.run.phase === 'watch') {
      ends.push({
        run: runner.run,
        strings: new LessonStringTable(lesson),
        replicas: new Map(
          participants.flatMap(({ id, report: { replica } }) => (replica ? [[id, replica]] : [])),
        ),
        convicted: convictions.map(({ accused }) => accused as MemberId),
        isForked: fork !== null,
        board: simulation.application?.board?.(),
      });
    }
    next();
  };
  playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
  return ends;
}

/** The same step, after `liar` has sent `series` over as long as a step can last. */
function withLies(
  lesson: Lesson,
  { replicas, ...end }: StepEnd,
  liar: MemberId,
  series: readonly ReplicaReport[],
): CollectedLessonReports {
  const history = new ReportHistory();
  for (const [id, replica] of replicas) history.add(id, replica);
  for (const lie of series) {
    history.stepMs += lessonTimeoutsMs.total / series.length;
    history.add(liar, lie);
  }
  const elapsedMs = lessonTimeoutsMs.total;
  const reports = new Map<MemberId, LastReplicaReport>();
  for (const [id, replica] of replicas) reports.set(id, { replica, stillMs: elapsedMs });
  reports.set(liar, { replica: series.at(-1) ?? null, stillMs: elapsedMs });
  return { ...end, lesson, reports, history, elapsedMs, wiped: [] };
}

/** The step's own functions must cope: what the engine puts in their place tells a class nothing. */
function checkedSceneOf(collected: CollectedLessonReports, leftOut: MemberId | null): ClusterScene {
  const { until, result, title } = lessonStepOf(collected.lesson, collected.run);
  const observed = observeCluster(collected, leftOut);
  const outcome = until(observed) ? stepOutcomeOf(collected, leftOut) : null;
  if (outcome === senselessOutcome)
    expect.unreachable(`${title}: ${JSON.stringify(result?.(observed))}`);
  const scene = buildLessonScene(
    collected,
    outcome ? { sentence: outcome.text, leftOut } : undefined,
  );
  if (logged.mock.lastCall) expect.unreachable(logged.mock.lastCall.join(' '));
  return scene;
}

/** It has the most bytes that a name can have, and no two are alike. */
const longestNameOf = (id: MemberId): string => {
  const random = new SeededRandom(1, id);
  const letters = Array.from({ length: nameLimits.lettersMax }, () =>
    random.between(0x2_0000, 0x2_a000),
  );
  return String.fromCodePoint(...letters);
};

/** Members and the hall accept the result of `run` with the largest of `scenes`, and with a replay of the next ones. */
function expectResultToArrive(lesson: Lesson, run: LessonRun, scenes: readonly ClusterScene[]) {
  const [scene, ...others] = scenes
    .map((one) => ({ one, bytes: bytesOfJson(one).length }))
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ one }) => one);
  const result = { ...senselessOutcome, step: run.step, source: '', at: 0, scene: present(scene) };
  const earlier = others
    .slice(0, sceneLimits.earlierMax)
    .map((one) => ({ seconds: 1, scene: one }));
  const held: LessonRun = {
    ...run,
    phase: 'result',
    results: [result],
    replay: { earlier, shown: 0 },
  };
  const view = withMentionsResolved(
    publicLessonView(lesson, held, emptyLessonProgress, null),
    longestNameOf,
  );
  const frame = encodeJson(view);
  expect(frame.length).toBeLessThan(signalingLimits.messageBytesMax / 2);
  expect(decodeJson(publicLessonViewSchema, frame, 1_000 * hostMessageRules.state.kB).ok).toBe(
    true,
  );
}

// These have a table of logs and a timeline.
const sampleIds = ['both-sides', 'no-answer-yet'];
const samples = sampleIds.map((id) => present(lessonNamed(id)));

test.each(bySuiteSize({ quick: samples, full: lessonRows(lessons, sampleIds) }))(
  '[T4, T5] whatever one player reports, $title has pictures and sentences that fit a frame',
  async (lesson) => {
    const random = new SeededRandom(1, lesson.id);
    for (const end of nonEmpty(await stepEndsOf(lesson))) {
      const scenes = [...end.replicas].flatMap(([liar, honest]) =>
        falseReportSeries(honest, random).flatMap((series) => {
          const collected = withLies(lesson, end, liar, series);
          const leftOut = random.pick([null, liar]);
          return [collected, ...reviewsAfter(collected)].map((one) => checkedSceneOf(one, leftOut));
        }),
      );
      expectResultToArrive(lesson, end.run, scenes);
    }
  },
);

describe('[T5] a step that cannot handle its reports stops neither the lesson nor the presenter’s messages', () => {
  const fail = (): never => {
    throw new TypeError('no such entry');
  };
  const cells = Array.from({ length: sceneLimits.countedMax }, () => textCell('long '.repeat(100)));

  async function resultWith(change: Partial<LessonStep>) {
    const step = {
      ...twoAreLeftLesson.steps[0],
      until: () => true,
      result: () => 'Yes.',
      ...change,
    };
    const simulation = await SimulatedLesson.open({ ...twoAreLeftLesson, steps: [step] }, 1);
    playLessonUntil(simulation, ({ phase }) => phase === 'watch');
    simulation.next();
    const { run } = v.parse(lessonPageSchema, { run: simulation.run, answered: 0, voters: 0 });
    return present(run.results[0]);
  }

  test.each<[string, NonNullable<LessonStep['show']>]>([
    ['throws', fail],
    [
      'has a bar without a length',
      () => ({ panels: [barsPanel('', () => '', [{ label: '', amount: NaN }])] }),
    ],
    ['has a broken text', () => ({ panels: [tallyPanel(String(0 / 0), [])] })],
    ['is too large', () => ({ panels: [tallyPanel('', [{ label: '', cells }])] })],
  ])('a picture that %s leaves the ring', async (_, show) => {
    const { text, scene } = await resultWith({ show });
    expect([text, scene?.panels, logged.mock.calls.length > 0]).toEqual(['Yes.', [], true]);
    expect(present(scene).seats).not.toEqual([]);
  });

  test.each<[string, NonNullable<LessonStep['result']>]>([
    ['throws', fail],
    ['names nobody', ({ convicted }) => `${convicted[0]?.name} has lied.`],
    ['has a negative figure', () => ({ text: 'Yes.', isExpected: true, figure: -1 })],
    ['is too long for a verdict', () => 'Yes. '.repeat(195)],
  ])('a result that %s is an unexpected one', async (_, result) => {
    expect(await resultWith({ result })).toMatchObject(senselessOutcome);
    expect(logged.mock.calls).toEqual([[expect.stringContaining('“result”'), expect.any(Error)]]);
  });

  test('a condition that throws has not come true', async () => {
    expect((await resultWith({ until: () => fail() })).text).toMatch(/^The step was skipped/);
    expect(logged.mock.calls).toEqual([
      [expect.stringContaining('“until”'), expect.any(TypeError)],
    ]);
  });
});

test.each(nonEmpty(lessons.filter(hasSecretCards)))(
  '[T6] no picture and no sentence of $title names a player while the cards are secret',
  async (lesson) => {
    const simulation = await SimulatedLesson.open(lesson, 1);
    const shown = new Set<string>();
    playLessonUntil(simulation, (run) => {
      if (!areRolesSecret(lesson, run)) return true;
      const { results, replay } = publicLessonRun(lesson, run);
      shown.add(JSON.stringify([results, replay, simulation.runner.liveScene]));
      return false;
    });
    expect([...shown].join()).not.toMatch(/[\da-f]{32}/);
  },
);
