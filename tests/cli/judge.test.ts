import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { JudgedFile } from '#cli/judging/judge-file.ts';
import { parseCodeLink } from '#features/own-code/judge/code-link.ts';
import { preparedSchedules } from '#features/own-code/judge/search/stage-schedules.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { correctRaftFiles } from '../features/own-code/judge/files/index.ts';
import { present } from '../setup/present.ts';
import { isFullSize } from '../setup/suite-size.ts';
import { parseSynodArgs } from './parse-command-line.ts';

test('files and options may come in any order', async () => {
  const args = ['a.ts', '--stage', '2', 'b.ts', '--site', 'https://example.org/synod/#/code'];
  expect(await parseSynodArgs('judge', args)).toMatchObject({
    operands: ['a.ts', 'b.ts'],
    options: { stage: 2, site: 'https://example.org/synod/' },
  });
});

test.each([
  [[], "missing required argument 'files'"],
  [['a.ts', '--stage', '6'], '--stage takes integers from 1 to 5'],
  [['a.ts', '--seed', '1.5'], '--seed takes integers from 0 to 2147483647'],
  [['a.ts', '--runs', '0'], '--runs takes integers from 1 to 10000'],
  [['a.ts', '--site', 'example.org'], '--site takes an address'],
  [['a.ts', '--jason'], 'Did you mean --json?'],
])('%j is refused', async (args, sentence) => {
  await expect(parseSynodArgs('judge', args)).rejects.toThrow(sentence);
});

if (isFullSize) {
  const timeout = 240_000;
  const folder = mkdtempSync(join(tmpdir(), 'synod-judge-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const sources = {
    'right.ts': present(correctRaftFiles[0]).source,
    'sample.ts': sampleSource,
    'begun.ts': `// Given: stage 1.\n${present(correctRaftFiles[0]).source}`,
    'silent.ts': sampleSource.replace(`setTimer('heartbeat', timing.heartbeat);`, ''),
    'endless.ts': '\nfor (;;);',
    'escapes.ts': String.raw`throw new Error('\x1b[2J\nright.ts passed');`,
    'slow.ts': `${sampleSource}\nfor (let i = 0; i < 2e6; i++);`,
  };
  for (const [name, source] of Object.entries(sources)) writeFileSync(join(folder, name), source);

  const judge = (...args: string[]) =>
    spawnSync(process.execPath, ['src/cli/synod.ts', 'judge', ...args], {
      encoding: 'utf8',
      env: { ...process.env, INIT_CWD: folder, npm_lifecycle_event: 'synod' },
    });

  test(
    'a missing or hostile file does not stop the rest, and a failure has its link',
    { timeout },
    () => {
      const files = ['missing.ts', 'endless.ts', 'silent.ts', 'right.ts'];
      const { stdout, status } = judge(
        ...files,
        '--stage',
        '1',
        '--json',
        '--site',
        'https://example.org/s/',
      );
      const results = JSON.parse(stdout) as JudgedFile[];
      expect(results).toMatchObject([
        {
          file: 'missing.ts',
          result: 'not judged',
          sentence: expect.stringContaining('cannot be read'),
        },
        { file: 'endless.ts', result: 'failed', failure: { stage: 1, rule: 'error', line: 2 } },
        { file: 'silent.ts', result: 'failed', stagesPassed: 0 },
        { file: 'right.ts', result: 'passed', stagesPassed: 1, failure: null },
      ]);
      const [site, letters] = present(results[2]?.failure?.link).split('#/code/');
      expect(site).toBe('https://example.org/s/');
      expect(parseCodeLink(present(letters))).toMatchObject({
        source: sources['silent.ts'],
        run: { stage: 1 },
      });
      expect(status).toBe(1);
    },
  );

  test('a symbolic link or a pipe is not judged, and gets no link', { timeout }, () => {
    symlinkSync('silent.ts', join(folder, 'link.ts'));
    spawnSync('mkfifo', [join(folder, 'pipe.ts')]);
    const { stdout } = judge('link.ts', 'pipe.ts', 'endless.ts', '--json');
    const refused = (why: string) => ({
      result: 'not judged',
      sentence: expect.stringContaining(why),
      failure: null,
    });
    expect(JSON.parse(stdout)).toMatchObject([
      refused('symbolic link'),
      refused('no regular file'),
      { result: 'failed' },
    ]);
  });

  test('a file cannot write a line of the table', { timeout }, () => {
    const { stdout } = judge('escapes.ts');
    expect(stdout).toMatch(/^escapes\.ts +0 of 5 +failed stage 1 .*\\u001b\[2J\\u000aright/m);
    expect(stdout).toMatch(/^0 passed, 1 failed$/m);
  });

  test('the prepared runs always play, and both reports name seed and runs', { timeout }, () => {
    const args = ['right.ts', '--stage', '1', '--seed', '7', '--runs', '2'];
    expect(judge(...args).stdout).toContain('Seed: 7. Random runs in each stage: 2.');
    expect(JSON.parse(judge(...args, '--json').stdout)).toMatchObject([
      { seed: 7, runs: 2, runsPassed: preparedSchedules[1].length + 2 },
    ]);
  });

  test('both reports tell given stages from passed ones', { timeout }, () => {
    const args = ['sample.ts', 'begun.ts', '--stage', '2', '--runs', '1'];
    const { stdout, status } = judge(...args);
    expect(stdout).toMatch(/^sample\.ts +0 of 2, 2 given +given /m);
    expect(stdout).toMatch(/^1 passed, 0 failed, 1 given$/m);
    expect(status).toBe(0);
    expect(JSON.parse(judge(...args, '--json').stdout)).toMatchObject([
      { result: 'given', stagesPassed: 0, stagesGiven: 2 },
      { result: 'passed', stagesPassed: 1, stagesGiven: 1 },
    ]);
  });

  test('both reports have the cost of a command after stage 3', { timeout }, () => {
    const args = ['right.ts', '--stage', '3', '--runs', '1'];
    expect(judge(...args).stdout).toContain('A command takes 8 messages and 672 bytes');
    expect(JSON.parse(judge(...args, '--json').stdout)).toMatchObject([
      { cost: { messages: 8, sample: { messages: 8 } } },
    ]);
  });

  test('a slow file is ended', { timeout }, () => {
    const { stdout, status } = judge('slow.ts', '--seconds', '1');
    expect(stdout).toMatch(/not judged +The file needs more than 1 s/);
    expect(status).toBe(1);
  });

  test('the status is 0 if all files pass, and 2 without a file', { timeout }, () => {
    expect([judge('right.ts', '--stage', '1').status, judge('--json').status]).toEqual([0, 2]);
  });
}
