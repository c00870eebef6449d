/** The options of `npm test`, and what it prints at its end. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { projectRoot } from '#cli/setup/files.mjs';
import { testNameOptionFor, parseOptions } from './options.mjs';
import { formatRunSummary, formatStage } from './report.mjs';
import { playwrightResult, resultsOfEmptyChoices, vitestResult } from './results.mjs';
import { stageOf } from './stages.mjs';

test.each([
  ['tests/protocols/raft/a.test.ts', 'unit'],
  ['tests/room-simulation/stories/basics/a.test.ts', 'unit'],
  ['tests/protocols/raft/a.long.test.ts', 'long'],
  ['tests/room-simulation/stories/a.test.ts', 'long'],
  ['tests/room-simulation/contract/a.browser.test.ts', 'browser'],
  ['tests/setup/a.system.test.ts', 'system'],
  ['tests/new-folder/a.test.ts', 'tools'],
  ['tests/protocols/raft/a.ts', null],
])('the stage of %s is %s', (file, stage) => {
  expect(stageOf(file)).toBe(stage);
});

describe('the options', () => {
  test('npm test and test:all have the same seed, unless an option names another', () => {
    const seedsOf = (...args: string[]) => new Set([1, 2, 3].map(() => parseOptions(args).seed));
    expect(seedsOf()).toEqual(new Set([1]));
    expect(seedsOf('--all')).toEqual(new Set([1]));
    expect(seedsOf('--all', '--seed', '7')).toEqual(new Set([7]));
  });

  test('paths choose their stages, also with backslashes', () => {
    const options = parseOptions(['tests\\e2e\\main-path.spec.ts', './tests/runtime/mesh']);
    expect(options.stages).toEqual(['unit', 'browser', 'e2e']);
    expect(options.paths).toEqual(['tests/e2e/main-path.spec.ts', 'tests/runtime/mesh']);
  });

  test.each([
    ['tests/room-simulation/stories/', 'tests/room-simulation/stories'],
    [join(projectRoot, 'tests', 'app'), 'tests/app'],
    ['.', 'tests'],
  ])('the path %s keeps its unit tests', (typed, path) => {
    const { paths, stages } = parseOptions([typed]);
    expect(paths).toEqual([path]);
    expect(stages).toContain('unit');
  });

  test('only a larger size has the tests that need other servers', () => {
    expect(parseOptions(['tests/setup']).stages).toEqual(['tools', 'browser']);
    expect(parseOptions(['--release', 'tests/setup']).stages).toContain('system');
  });

  test('a wrong path, stage or seed is refused', () => {
    expect(() => parseOptions(['tests/gone'])).toThrow('no tests at "tests/gone"');
    expect(() => parseOptions(['--only', 'unit,all'])).toThrow('no stage "all"');
    expect(() => parseOptions(['--seed', '1e3'])).toThrow('whole number');
  });

  test.each(['[R17] a “vote” (n = 3) costs $1 `x` "y" 50%! 🎉', 'a\nb'])(
    'the pattern for %j matches it, and has nothing that a shell would change',
    (title) => {
      const [, pattern = '$^'] = /^--name="([\w ,:.-]+)"$/.exec(testNameOptionFor(title)) ?? [];
      expect(title).toMatch(new RegExp(pattern));
    },
  );
});

describe('the end of a run', () => {
  const file = (name: string, state: string, tests: Record<string, string>) => ({
    path: `tests/${name}`,
    state,
    ms: 0,
    tests: Object.entries(tests).map(([name, state]) => ({ name, state, ms: 0 })),
  });
  const files = [
    file('a.test.ts', 'failed', { good: 'passed', '[R1] bad': 'failed', aside: 'skipped' }),
    file('broken.test.ts', 'failed', {}),
  ];
  const spec = (title: string, status: string) => ({
    title,
    tests: [{ projectName: 'built', status, results: [{ duration: 1_200 }] }],
  });
  const group = { file: 'b.spec.ts', specs: [spec('a crash', 'unexpected')] };
  const suites = [{ file: 'b.spec.ts', specs: [spec('a cut', 'expected')], suites: [group] }];

  test('names each failed or skipped test and its command, and then the count', () => {
    const options = parseOptions(['--all', '--seed', '7']);
    const results = [vitestResult({ files }, options), playwrightResult({ suites }, options)];
    expect(formatRunSummary(results).split('\n').filter(Boolean)).toEqual([
      'Failed: tests/a.test.ts: [R1] bad',
      '    npm test -- --full --seed 7 tests/a.test.ts --name=".R1. bad"',
      'Failed: tests/a.test.ts: aside (skipped)',
      '    npm test -- --full --seed 7 tests/a.test.ts --name="aside"',
      'Failed: tests/broken.test.ts',
      '    npm test -- --full --seed 7 tests/broken.test.ts',
      'Failed: tests/e2e/b.spec.ts: a crash',
      '    npm test -- --full --seed 7 tests/e2e/b.spec.ts --project built --name="a crash"',
      '2 passed, 4 failed',
    ]);
  });

  test('a path without a test that ran is a failure, also beside another path', () => {
    const options = parseOptions(['tests/app', 'tests/e2e/room']);
    const passed = vitestResult(
      { files: [file('app/a.test.ts', 'passed', { good: 'passed' })] },
      options,
    );
    expect(resultsOfEmptyChoices([passed], options)).toMatchObject([
      { failures: [{ name: expect.stringContaining('no test ran for "tests/e2e/room"') }] },
    ]);
  });

  test('a stage has its time, and its ten slowest files', () => {
    const result = playwrightResult({ suites }, parseOptions([]));
    const others = Array.from({ length: 11 }, (_, i) => ({ path: `${i}`, ms: i * 100, tests: [] }));
    const stage = { ...result, title: 'e2e', ms: 7_000, files: [...others, ...result.files] };
    const lines = formatStage(stage).split('\n');
    expect(lines.slice(0, 3)).toEqual([
      'e2e: 1 passed, 1 failed (7 s)',
      '      2.4 s  tests/e2e/b.spec.ts',
      '      1.0 s  10',
    ]);
    expect(lines).toHaveLength(11);
  });

  const smallFile = 'tests/runtime/room/random.test.ts';
  const runWithoutBrowser = (...args: string[]) =>
    spawnSync(process.execPath, ['tests/setup/test.mjs', smallFile, ...args], {
      encoding: 'utf8',
      env: { ...process.env, SYNOD_CHROMIUM: join(projectRoot, 'no-browser') },
    });

  test('a name that no test has is a failure, and the run leaves its report', () => {
    const { stdout, status } = runWithoutBrowser('--only=unit,long', '--name=no such test');
    expect(stdout).toMatch(/Failed: no test ran.*\n0 passed, 1 failed\n$/s);
    expect(status).toBe(1);
    const [path = ''] = /test-results\S+\.json/.exec(stdout) ?? [];
    expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({
      stages: [
        { title: 'unit', files: [{ path: smallFile, ms: expect.any(Number) }] },
        { title: 'long', files: [] },
      ],
    });
  });

  test('without a browser, the other tests run, and the failure has the line that installs one', () => {
    const { stdout, status } = runWithoutBrowser('--only=unit,browser', '--name=can be typed');
    expect(stdout).toMatch(/No browser runs at .*\n {4}.*chrom.*\n\n1 passed, 1 failed\n$/i);
    expect(status).toBe(1);
  });
});
