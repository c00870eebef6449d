/** Plays the saved scripts: runs that once failed, or good examples. */
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { scriptSchema } from '#protocols/shared/checking/schedule.ts';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { harnessNamed } from '#cli/simulation/arguments.ts';
import { runScript } from '#runtime/simulator/run.ts';

const scripts = listFilesUnder('tests/runtime/simulator/scripts').map((file) =>
  v.parse(scriptSchema, JSON.parse(readFileSync(file, 'utf8'))),
);

test.each(scripts)('$title', async (script) => {
  const harness = await harnessNamed(script.protocol);
  const { violation, commits } = runScript({ harness }, script);
  expect(violation).toBeNull();
  expect(commits).toBeGreaterThan(0);
});
