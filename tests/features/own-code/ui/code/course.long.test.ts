import { describe, expect, test } from 'vitest';
import { judgeFiles, traceFileRun } from '#features/own-code/judge/judge.ts';
import { judgeStageSchema } from '#features/own-code/judge/run-schema.ts';
import { exampleRunOfStage } from '#features/own-code/ui/code/course/example-runs.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import {
  skeletonSteps,
  insertStepComments,
} from '#features/own-code/ui/code/course/skeleton-steps.ts';
import { applyReplacements, readSampleFile } from '../../judge/files/replacements.ts';
import { correctRaftFiles } from '../../judge/files/index.ts';
import { sandbox } from '../../../../runtime/sandbox/sandbox-fixtures.ts';
import { nonEmpty, present } from '../../../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../../../setup/suite-size.ts';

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
      const source = applyReplacements(codeSkeletonOf(5), [
        ['let votedFor: Id | null = null;', ''],
        ['disk({ term: 0,', 'disk({ term: 0, votedFor: null as Id | null,'],
      ]).replaceAll(/votedFor(?= =)/g, 'saved.votedFor');
      const verdict = judgeFiles(sandbox, [source]);
      expect(verdict.failure).toBeNull();
      expect(verdict.stages).toHaveLength(5);
    });
  }

  test.each(stages)('of stage %i numbers its steps in order', (stage) => {
    const numbers = nonEmpty(skeletonSteps(stage)).map(({ number }) => number);
    expect(numbers).toEqual(numbers.map((_, i) => `${stage}.${i + 1}`));
  });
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
