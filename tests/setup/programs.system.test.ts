/** When the tests use sudo, on a Linux without a browser. Stubs replace the installers, and `script` provides a real terminal. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

interface Machine {
  readonly uid?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** The user's input. Without it, there is no terminal. */
  readonly typed?: string;
  readonly canDownload?: boolean;
  readonly installsAll?: boolean;
}

/** Returns the output of `provideChromium`, and the installers that it has called. */
function provideOn({ uid = 1000, env, typed, canDownload, installsAll }: Machine) {
  const folder = mkdtempSync(join(tmpdir(), 'synod-programs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const stubs = {
    'apt-get': '',
    sh: 'echo sh >> ~/calls',
    sudo: 'echo sudo $1 $2 >> ~/calls',
    download: 'echo download >> ~/calls',
    chromium: canDownload ? '/bin/grep -q download ~/calls' : 'exit 1',
  };
  for (const [name, script] of Object.entries(stubs)) {
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  writeFileSync(
    join(folder, 'main.mjs'),
    `import { provideChromium } from "${new URL('programs.mjs', import.meta.url)}";
    process.getuid = () => ${uid};
    process.execPath = "${folder}/download";
    provideChromium({ installsAll: ${installsAll} });`,
  );
  const command = `"${process.execPath}" ~/main.mjs`;
  const options = { env: { PATH: folder, HOME: folder, ...env }, encoding: 'utf8' } as const;
  const output =
    typed === undefined
      ? execFileSync('/bin/sh', ['-c', command], options)
      : execFileSync('/usr/bin/script', ['-qec', command, '/dev/null'], {
          ...options,
          input: typed,
        });
  return { output, calls: readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n') };
}

test('root tries the package manager first', () => {
  expect(provideOn({ uid: 0 }).calls).toEqual(['sh', 'download']);
});

test.each(['CI', 'SYNOD_UNATTENDED'])('with %s, sudo runs without a question', (name) => {
  const { calls } = provideOn({ env: { [name]: 'true' } });
  expect(calls).toEqual(['sudo -n true', 'sudo -n sh', 'download']);
});

test("Playwright's browser makes sudo unnecessary", () => {
  const { output, calls } = provideOn({ typed: 'y\n', canDownload: true });
  expect(calls).toEqual(['download']);
  expect(output).toContain('Browser: ');
});

test('after a failed download, sudo runs if the user agrees', () => {
  const { output, calls } = provideOn({ typed: 'y\n' });
  expect(output).toContain('"sudo apt-get install chromium chromium-headless-shell"? [y/N]');
  expect(calls).toEqual(['download', 'sudo sh -c']);
});

test.each<[string, Machine]>([
  ['after a no', { typed: 'n\n' }],
  ['after an empty answer', { typed: '\n' }],
  ['without a terminal', {}],
  ['with CI=false', { env: { CI: 'false' } }],
  ['for all tests without a terminal', { installsAll: true }],
])('%s, the command is only printed', (_, machine) => {
  const { output, calls } = provideOn(machine);
  expect(calls).toEqual(['download']);
  expect(output).toContain('run: sudo apt-get install chromium');
});
