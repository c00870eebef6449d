/** The judge against students' files. `synod judge` plays all runs on the files that `npm run lab -- judge-samples` writes. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { judgeFiles, traceFileRun } from '#features/own-code/judge/judge.ts';
import { judgedRunSchema, type StageNumber } from '#features/own-code/judge/run-schema.ts';
import { preparedSchedules } from '#features/own-code/judge/search/stage-schedules.ts';
import { runsPerStage } from '#features/own-code/judge/runs-per-stage.ts';
import { describeJudgeVerdict, type JudgeProgress } from '#features/own-code/judge/verdict.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { sandbox } from '../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../../setup/suite-size.ts';
import {
  partialRaftFiles,
  correctRaftFiles,
  buggyRaftFiles,
  unusualRaftFiles,
} from './files/index.ts';

const runsBy = (count: (stage: StageNumber) => number) => ({
  1: count(1),
  2: count(2),
  3: count(3),
  4: count(4),
  5: count(5),
});
const prepared = (stage: StageNumber): number => preparedSchedules[stage].length;
const wrongFile = (wanted: string) => present(buggyRaftFiles.find(({ name }) => name === wanted));

describe('a wrong file fails the stage that teaches its mistake', () => {
  const quick = ['voter-counted-twice', 'commits-at-once', 'start-clears-vote'].map(wrongFile);
  // The files are in the order of their stages, so each stage keeps a quarter of its own.
  const full = buggyRaftFiles.filter((file, i) => i % 4 === 0 || quick.includes(file));

  test.each(bySuiteSize({ quick, full, release: buggyRaftFiles }))('$name', (file) => {
    // To save time, each other stage plays one run. The benchmark plays them all.
    const runsOf = runsBy((stage) => (stage === file.stage ? runsPerStage[stage] : 1));
    const failure = present(judgeFiles(sandbox, [file.source], { runsOf }).failure);
    expect(failure.stage).toBe(file.stage);
    expect(failure.trace.steps.length).toBeLessThanOrEqual(file.isAboutVotes ? 12 : 40);
  });
});

describe('right files pass', () => {
  const runsOf = runsBy((stage) => bySuiteSize({ quick: 1, full: prepared(stage) + 2 }));
  const files = [{ name: 'the sample', source: sampleSource }, ...correctRaftFiles];

  // The next test has all the files at every size.
  const alone = bySuiteSize({ quick: files.slice(0, 1), full: files.slice(0, 3), release: files });

  test.each(alone)('$name', ({ source }) => {
    const verdict = judgeFiles(sandbox, [source], { runsOf });
    expect(describeJudgeVerdict(verdict)).toMatch(/^Nothing found in \d+ runs\.$/);
    expect(verdict.stages).toHaveLength(5);
  });

  test('all in one cluster', () => {
    const verdict = judgeFiles(
      sandbox,
      files.map(({ source }) => source),
      { runsOf },
    );
    expect(describeJudgeVerdict(verdict)).toMatch(/^Nothing found/);
    expect(verdict.stages).toHaveLength(5);
  });

  if (isFullSize) {
    test.each(unusualRaftFiles)(
      '$name, in all runs and searches',
      ({ source }) => {
        expect(describeJudgeVerdict(judgeFiles(sandbox, [source]))).toMatch(/^Nothing found/);
      },
      300_000,
    );

    test.each(partialRaftFiles)(
      '$name passes stage $passes, and fails the next',
      ({ source, passes }) => {
        expect(present(judgeFiles(sandbox, [source], { runsOf }).failure).stage).toBe(passes + 1);
      },
    );
  }
});

test('every stage plays all its prepared runs, and random ones after them', () => {
  for (const stage of [1, 2, 3, 4, 5] as const)
    expect(runsPerStage[stage]).toBeGreaterThan(prepared(stage));
});

test('one wrong file among right ones is named', () => {
  const sources = [sampleSource, sampleSource, wrongFile('vote-not-noted').source];
  const { rule, replica, trace } = present(
    judgeFiles(sandbox, sources, { runsOf: { ...runsPerStage, 1: 0 } }).failure,
  );
  expect(rule).toBe('one-vote');
  expect((trace.run.seed + present(replica)) % sources.length).toBe(2);
});

test('the verdict is the same each time, and its run shows it again', () => {
  const { source } = wrongFile('one-heartbeat');
  const verdict = judgeFiles(sandbox, [source]);
  const { trace } = present(verdict.failure);
  expect(judgeFiles(sandbox, [source])).toEqual(verdict);
  expect(traceFileRun(sandbox, source, trace.run)).toEqual(trace);
});

test('another seed plays other runs, and its failure plays again without the seed', () => {
  const { source } = wrongFile('one-heartbeat');
  const traces = [0, 1, 2 ** 31 - 1].map(
    (seed) => present(judgeFiles(sandbox, [source], { seed }).failure).trace,
  );
  expect(new Set(traces.map(({ steps }) => JSON.stringify(steps))).size).toBe(3);
  for (const trace of traces)
    expect(traceFileRun(sandbox, source, v.parse(judgedRunSchema, trace.run))).toEqual(trace);
});

test('progress counts the runs, and names a failure before it is shortened', () => {
  const received: JudgeProgress[] = [];
  const verdict = judgeFiles(sandbox, [wrongFile('equal-timeouts').source], {
    onProgress: (progress) => received.push(progress),
  });
  const { passed, runs } = present(verdict.stages[0]);
  expect(new Set(received.map((progress) => progress.passed)).size).toBe(passed + 1);
  expect(received.at(-1)).toMatchObject({
    stage: 1,
    passed,
    runs,
    failure: { rule: 'random-timeouts' },
  });
});

test('a file that does not compile fails stage 1 at its line', () => {
  const { failure } = judgeFiles(sandbox, ['let a = 1;\nlet b = ;']);
  expect(failure).toMatchObject({ stage: 1, rule: 'error', line: 2, trace: { steps: [] } });
});
