/** The judge against students' files. `npm run lab -- bench judge` plays all runs for every file. */
import { describe, expect, test } from 'vitest';
import { judgeFiles, filmFile } from '#features/own-code/judge/judge.ts';
import type { StageNumber } from '#features/own-code/judge/run.ts';
import { preparedPlots } from '#features/own-code/judge/search/plots.ts';
import { stageRuns } from '#features/own-code/judge/stages.ts';
import { verdictSentence, type JudgeProgress } from '#features/own-code/judge/verdict.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { sandbox } from '../../../runtime/sandbox/files.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize, size } from '../../../setup/size.ts';
import { partialFiles, rightFiles, wrongFiles } from './files/index.ts';

const runsBy = (count: (stage: StageNumber) => number) => ({
  1: count(1),
  2: count(2),
  3: count(3),
  4: count(4),
  5: count(5),
});
const prepared = (stage: StageNumber): number => preparedPlots[stage].length;
const wrongFile = (wanted: string) => present(wrongFiles.find(({ name }) => name === wanted));

describe('a wrong file fails the stage that teaches its mistake', () => {
  const quick = ['voter-counted-twice', 'commits-at-once', 'start-clears-vote'];
  test.each(size({ quick: quick.map(wrongFile), full: wrongFiles }))('$name', (file) => {
    // To save time, each other stage plays one run. The benchmark plays them all.
    const runsOf = runsBy((stage) => (stage === file.stage ? stageRuns[stage] : 1));
    const failure = present(judgeFiles(sandbox, [file.source], { runsOf }).failure);
    expect(failure.stage).toBe(file.stage);
    expect(failure.film.steps.length).toBeLessThanOrEqual(file.isAboutVotes ? 12 : 40);
  });
});

describe('right files pass', () => {
  const runsOf = runsBy((stage) => size({ quick: 1, full: prepared(stage) + 2 }));
  const files = [{ name: 'the sample', source: sampleSource }, ...rightFiles];

  test.each(size({ quick: files.slice(0, 1), full: files }))('$name', ({ source }) => {
    const verdict = judgeFiles(sandbox, [source], { runsOf });
    expect(verdictSentence(verdict)).toMatch(/^Nothing found in \d+ runs\.$/);
    expect(verdict.stages).toHaveLength(5);
  });

  test('all in one cluster', () => {
    const verdict = judgeFiles(
      sandbox,
      files.map(({ source }) => source),
      { runsOf },
    );
    expect(verdictSentence(verdict)).toMatch(/^Nothing found/);
    expect(verdict.stages).toHaveLength(5);
  });

  if (isFullSize) {
    test.each(partialFiles)(
      '$name passes stage $passes, and fails the next',
      ({ source, passes }) => {
        expect(present(judgeFiles(sandbox, [source], { runsOf }).failure).stage).toBe(passes + 1);
      },
    );
  }
});

test('every stage plays all its prepared runs, and random ones after them', () => {
  for (const stage of [1, 2, 3, 4, 5] as const)
    expect(stageRuns[stage]).toBeGreaterThan(prepared(stage));
});

test('one wrong file among right ones is named', () => {
  const sources = [sampleSource, sampleSource, wrongFile('vote-not-noted').source];
  const { rule, replica, film } = present(
    judgeFiles(sandbox, sources, { runsOf: { ...stageRuns, 1: 0 } }).failure,
  );
  expect(rule).toBe('one-vote');
  expect((film.run.seed + present(replica)) % sources.length).toBe(2);
});

test('the verdict is the same each time, and its run shows it again', () => {
  const { source } = wrongFile('one-heartbeat');
  const verdict = judgeFiles(sandbox, [source]);
  const { film } = present(verdict.failure);
  expect(judgeFiles(sandbox, [source])).toEqual(verdict);
  expect(filmFile(sandbox, source, film.run)).toEqual(film);
});

test('progress counts the runs, and names a failure before it is shortened', () => {
  const heard: JudgeProgress[] = [];
  const verdict = judgeFiles(sandbox, [wrongFile('equal-timeouts').source], {
    told: (progress) => heard.push(progress),
  });
  const { passed, runs } = present(verdict.stages[0]);
  expect(new Set(heard.map((progress) => progress.passed)).size).toBe(passed + 1);
  expect(heard.at(-1)).toMatchObject({
    stage: 1,
    passed,
    runs,
    failure: { rule: 'random-timeouts' },
  });
});

test('a file that does not compile fails stage 1 at its line', () => {
  const { failure } = judgeFiles(sandbox, ['let a = 1;\nlet b = ;']);
  expect(failure).toMatchObject({ stage: 1, rule: 'error', line: 2, film: { steps: [] } });
});
