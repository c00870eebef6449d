import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runSimulateCommand } from '#cli/simulate.ts';
import type { SimulateOptions } from '#cli/simulation/arguments.ts';
import { noDigestNote, otherEndWarning } from '#runtime/simulator/scripts/end-digest.ts';
import type { StoredScript } from '#runtime/simulator/scripts/script-check.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { parseSynodArgs } from './parse-command-line.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-digest-'));
const file = join(folder, 'script.json');
afterAll(() => rmSync(folder, { recursive: true }));

async function simulate(...args: string[]) {
  const { options } = await parseSynodArgs('simulate', args);
  const printed = { output: '', warnings: '' };
  const log = vi.spyOn(console, 'log').mockImplementation((line) => (printed.output += line));
  const error = vi.spyOn(console, 'error').mockImplementation((line) => (printed.warnings += line));
  const status = await runSimulateCommand(options as SimulateOptions).finally(() => {
    log.mockRestore();
    error.mockRestore();
  });
  return { ...printed, status };
}

function play(script: StoredScript, ...args: string[]) {
  writeFileSync(file, JSON.stringify(script));
  return simulate('--script', file, ...args);
}

test('a found script has a digest, and warns only if it ends otherwise', async () => {
  const search = '--bug vote-quorum-off-by-one --nodes 3 --seeds 1 --events 500 --jobs 1';
  const { output } = await simulate(...search.split(' '), '--save', file);
  const found = JSON.parse(readFileSync(file, 'utf8')) as StoredScript;
  expect(found.endDigest).toMatch(/^[0-9a-f]{16}$/);
  expect(output).toContain(scriptLinkOf(found));
  expect(await play(found)).toMatchObject({ warnings: '', status: 1 });
  expect(await play(found, '--checkers', 'off')).toMatchObject({ warnings: '', status: 0 });
  expect(await play({ ...found, steps: [] })).toMatchObject({
    warnings: otherEndWarning,
    status: 0,
  });
});

test('a failing script of 0.6.0 says that it has no digest, and is printed with one', async () => {
  const { output, warnings } = await simulate(
    '--script',
    'tests/formats/0.6.0-scripts/raft-bug.script',
  );
  expect(warnings).toBe(noDigestNote);
  expect(output).toMatch(/"endDigest":"[0-9a-f]{16}"/);
});

test('a bug that --bug plants in a script is in the printed script and in its link', async () => {
  const { bug, ...found } = JSON.parse(
    readFileSync('tests/formats/0.6.0-scripts/raft-bug.script', 'utf8'),
  ) as StoredScript;
  const harmless = { ...found, bug: null, endDigest: '0'.repeat(16) };
  const { output, warnings } = await play(harmless, '--bug', `${bug}`);
  const planted = JSON.parse(/steps:(\{.*\})What happens/.exec(output)?.[1] ?? '') as StoredScript;
  expect([planted.bug, warnings]).toEqual([bug, '']);
  expect(output).toContain(scriptLinkOf(planted));
  expect(await play(planted)).toMatchObject({ warnings: '', status: 1 });
});

test('the digest gets no time beyond the budget of the script', async () => {
  const failsEarly = JSON.parse(
    readFileSync('tests/formats/0.6.0-scripts/raft-bug.script', 'utf8'),
  ) as StoredScript;
  const endless = { ...failsEarly, until: 86_400_000, endDigest: '0'.repeat(16) };
  const { warnings, status } = await play(endless, '--seconds', '1');
  expect([warnings, status]).toEqual([expect.stringContaining('was not compared'), 1]);
});
