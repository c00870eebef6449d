/** Plays the saved scripts: runs that once failed, runs that reach rare states, or good examples. */
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { harnessNamed } from '#cli/simulation/arguments.ts';
import { readScriptFile } from '#cli/simulation/script-file.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const scripts = await Promise.all(
  listFilesUnder('tests/runtime/simulator/scripts').map(
    async (file) => (await readScriptFile(file)).script,
  ),
);

const brief = scripts.filter(({ steps }) => steps.length <= 60);

test.each(bySuiteSize({ quick: brief, full: scripts }))('$title', async (script) => {
  const harness = await harnessNamed(script.protocol);
  const { violation, commits } = runScript({ harness }, script);
  expect(violation).toBeNull();
  expect(commits).toBeGreaterThan(0);
});
