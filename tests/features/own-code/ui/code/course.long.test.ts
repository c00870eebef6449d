import { describe, expect, test } from 'vitest';
import { judgeFiles, traceFileRun } from '#features/own-code/judge/judge.ts';
import { judgeStageSchema } from '#features/own-code/judge/run-schema.ts';
import { runsPerStage } from '#features/own-code/judge/runs-per-stage.ts';
import { exampleRunOfStage } from '#features/own-code/ui/code/course/example-runs.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import {
  skeletonSteps,
  insertStepComments,
} from '#features/own-code/ui/code/course/skeleton-steps.ts';
import { stageTexts } from '#features/own-code/ui/code/course/stage-texts.ts';
import { readSampleFile } from '../../judge/files/replacements.ts';
import { correctRaftFiles } from '../../judge/files/index.ts';
import { sandbox } from '../../../../runtime/sandbox/sandbox-fixtures.ts';
import { nonEmpty, present } from '../../../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../../../setup/suite-size.ts';
import { solutionOf, taskBreaches } from './task-demands.ts';

const stages = judgeStageSchema.options;

describe('a skeleton', () => {
  test.each(stages.slice(0, bySuiteSize({ quick: 2, full: 5 })))(
    'of stage %i passes the earlier stages, and breaks a rule of its own',
    (stage) => {
      const failure = present(judgeFiles(sandbox, [codeSkeletonOf(stage)]).failure);
      expect(failure.stage, failure.sentence).toBe(stage);
      expect(failure.rule).not.toBe('error');
    },
  );

  if (isFullSize) {
    test('of stage 5 passes after the change that the last hint names', () => {
      const verdict = judgeFiles(sandbox, [solutionOf(5)]);
      expect(verdict.failure).toBeNull();
      expect(verdict.stages).toHaveLength(5);
    });
  }

  test.each(stages)('of stage %i numbers its steps in order', (stage) => {
    const numbers = nonEmpty(skeletonSteps(stage)).map(({ number }) => number);
    expect(numbers).toEqual(numbers.map((_, i) => `${stage}.${i + 1}`));
  });
});

describe('a stage fails a file that breaks one demand of its task', () => {
  const first = taskBreaches.filter(({ stage }) => stage === 1);
  const quick = first.filter(({ name }) =>
    /^leads with|waits for all|never stands again/.test(name),
  );

  test.each(bySuiteSize({ quick, full: first, release: taskBreaches }))(
    '$stage: $name',
    ({ stage, demand, rule, source }) => {
      expect(stageTexts[stage].task).toContain(demand);
      // To save time, the earlier stages play no runs.
      const runsOf = { 1: 0, 2: 0, 3: 0, 4: 0, 5: 0, [stage]: runsPerStage[stage] };
      const { failure } = judgeFiles(sandbox, [source], { upTo: stage, runsOf });
      expect(failure).toMatchObject({ stage, rule });
    },
  );
});

describe("the steps in a student's own file", () => {
  const code = (source: string) => source.split('\n').filter((line) => !/^ *\/\//.test(line));

  test('stand in the function of the same name', () => {
    const lines = insertStepComments(codeSkeletonOf(1), 2).split('\n');
    const start = lines.findIndex((line) => line.startsWith('function onVote('));
    expect(lines[start + 1]).toContain('// 2.5 A vote can arrive twice');
  });

  test('replace the earlier steps, and leave the comments of the student', () => {
    const mine = '// 1.1 took me an hour.\n';
    const commented = insertStepComments(insertStepComments(mine + codeSkeletonOf(1), 2), 3);
    expect(commented.startsWith(`${mine}// Your Raft.`)).toBe(true);
    expect(commented.slice(mine.length)).not.toMatch(/\/\/ [12]\.\d|matchIndex 0|Nothing to do/);
    expect(commented).toContain('let votes = 0;\n// 3.1 ');
  });

  test.each(['right/class', 'right/textbook'])('change no code of %s, and come once', (name) => {
    const source = readSampleFile(name);
    const commented = insertStepComments(source, 3);
    expect(code(commented)).toEqual(code(source));
    expect(commented.match(/\/\/ 3\.\d /g)).toHaveLength(skeletonSteps(3).length);
    expect(insertStepComments(commented, 3)).toBe(commented);
  });
});

test.each(correctRaftFiles.slice(0, bySuiteSize({ quick: 1, full: Infinity })))(
  'each run to watch plays whole with the file $name',
  ({ source }) => {
    for (const stage of nonEmpty(stages)) {
      const { failure, skipped, steps } = traceFileRun(sandbox, source, exampleRunOfStage(stage));
      expect({ failure, skipped }).toEqual({ failure: null, skipped: 0 });
      expect(steps.length).toBeGreaterThan(4);
    }
  },
);
