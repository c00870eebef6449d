/** `api.d.ts` in a student's own folder, with the `tsconfig.json` of the guide. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { raftRuntime } from '#protocols/own/runtime.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const api = 'protocols/own/api.d.ts';

test('the API declares exactly the names that the runtime gives', () => {
  const declared = readFileSync(api, 'utf8').matchAll(/^declare \w+ (\w+)/gm);
  expect([...declared].map(([, name]) => name).sort()).toEqual(raftRuntime.globals.toSorted());
});

if (isFullSize) {
  test('tsc accepts the sample, and finds a misspelt field', ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-api-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const guide = readFileSync('src/docs/judging-a-course.md', 'utf8');
    writeFileSync(
      join(folder, 'tsconfig.json'),
      present(/```json\n([^`]*compilerOptions[^`]*)```/.exec(guide)?.[1]),
    );
    copyFileSync(api, join(folder, 'synod.d.ts'));
    writeFileSync(join(folder, 'raft.ts'), sampleSource);
    writeFileSync(join(folder, 'wrong.ts'), sampleSource.replace('m.granted', 'm.voteGranted'));
    const args = ['node_modules/typescript/bin/tsc', '--project', folder];
    const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(stdout.trim().split('\n')).toEqual([
      expect.stringMatching(/wrong\.ts.*'voteGranted' does not exist/),
    ]);
  });
}
