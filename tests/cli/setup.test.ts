/** What `npm start` and `npm test` check before they begin. `fresh-clone.system.test.ts` runs the whole way. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { satisfies, subset } from 'semver';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { compressFolder } from '#cli/setup/compress.mjs';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { nodeVersionProblem } from '#cli/setup/node-version.mjs';
import {
  npmInstallPlanFor,
  recordInstalledPackageFiles,
  type Purpose,
} from '#cli/setup/packages.mjs';
import { nonEmpty } from '../setup/present.ts';

let project: string;
beforeEach(() => void (project = mkdtempSync(join(tmpdir(), 'synod-setup-'))));
afterEach(() => rmSync(project, { recursive: true }));

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}
const remove = (path: string): void => rmSync(join(project, path), { recursive: true });

describe('the promised versions of Node', () => {
  type Entry = { dev?: boolean; optional?: boolean; os?: string[]; engines?: { node?: string } };
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as {
    engines: { node: string };
  };

  test('suit every package that npm start needs', () => {
    const lock = readFileSync('package-lock.json', 'utf8');
    const { packages } = JSON.parse(lock) as { packages: Record<string, Entry> };
    const isNeeded = ({ dev, optional, os }: Entry) => !dev && (!optional || os !== undefined);
    const needed = nonEmpty(Object.entries(packages).filter(([, entry]) => isNeeded(entry)));
    const refusing = needed.filter(([, one]) => !subset(engines.node, one.engines?.node ?? '*'));
    expect(refusing.map(([path]) => path)).toEqual([]);
  });

  test('are not narrowed by the other packages', () => {
    expect(readFileSync('.npmrc', 'utf8')).not.toContain('engine-strict');
  });

  test('are those that may start, and the others get a sentence', () => {
    for (const version of [
      '8.17.0',
      '20.19.0',
      '24.0.0',
      '25.9.0',
      '26.0.0',
      '27.1.0',
      '100.0.0',
    ]) {
      expect(nodeVersionProblem(version) === null, version).toBe(satisfies(version, engines.node));
    }
    expect(nodeVersionProblem('22.11.0')).toContain('Node 26 or later. This is 22.11.0.');
  });
});

// `npm ci` installs from a lockfile with a conflict, and does not report it.
test('the lockfile satisfies every package', () => {
  const { status, stderr } = spawnSync('npm ls --all --package-lock-only', {
    shell: true,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  expect(status, stderr).toBe(0);
});

describe('node_modules', () => {
  const linux = { os: 'linux', cpu: 'x64', libc: 'glibc' };
  const native = { version: '1.0.0', optional: true, cpu: ['x64'] };
  const packages = {
    '': {},
    'node_modules/bundler': { version: '1.0.0' },
    'node_modules/bundler-linux': { ...native, os: ['linux'], libc: ['glibc'] },
    'node_modules/bundler-alpine': { ...native, os: ['linux'], libc: ['musl'] },
    'node_modules/bundler-windows': { ...native, os: ['win32'] },
    'node_modules/linter': { version: '1.0.0', dev: true },
  };

  function install(...names: string[]): void {
    write('node_modules/.cache/result');
    write('node_modules/$app/tsconfig.json');
    for (const name of names) {
      write(`node_modules/${name}/package.json`, '{ "version": "1.0.0" }');
      write(`node_modules/${name}/dist/index.js`);
    }
    recordInstalledPackageFiles(project);
  }
  const commandFor = (purpose: Purpose, system = linux) =>
    npmInstallPlanFor(project, purpose, system)?.args.join(' ') ?? 'nothing';

  beforeEach(() => write('package-lock.json', JSON.stringify({ packages })));

  test('gets the packages for tests only when tests run, and then keeps the others', () => {
    expect([commandFor('start'), commandFor('test')]).toEqual([
      'ci --omit=dev',
      'ci --include=dev',
    ]);
    install('bundler', 'bundler-linux');
    expect(commandFor('start')).toBe('nothing');
    expect(commandFor('test')).toBe('install --no-save --include=dev');
    install('linter');
    remove('node_modules/.cache');
    remove('node_modules/$app');
    expect([commandFor('start'), commandFor('test')]).toEqual(['nothing', 'nothing']);
  });

  test.each([
    ['a package is gone', () => remove('node_modules/bundler')],
    ['the native program is gone', () => remove('node_modules/bundler-linux')],
    ['one file is gone', () => remove('node_modules/bundler/dist/index.js')],
    ['npm was interrupted', () => remove('node_modules/.synod-files.json')],
    ['a version is old', () => write('node_modules/bundler/package.json', '{"version":"0.9.0"}')],
  ])('is installed again, with the packages for tests, if %s', (_, damage) => {
    install('bundler', 'bundler-linux', 'linter');
    damage();
    expect(commandFor('start')).toBe('ci --include=dev');
  });

  test.each([{ os: 'win32' }, { libc: 'musl' }])('is installed again after a move to %o', (to) => {
    install('bundler', 'bundler-linux');
    expect(commandFor('start', { ...linux, ...to })).toBe('ci --omit=dev');
  });
});

test('Git gives every system the same line ends', () => {
  expect(readFileSync('.gitattributes', 'utf8')).toMatch(/^\* text=auto eol=lf$/m);
});

test('a listing has forward slashes, a fixed order and no hidden files', () => {
  for (const path of ['b/z.ts', 'b/.DS_Store', 'b/Y.ts', 'a.ts']) write(path);
  expect(listFilesUnder(project)).toEqual(
    ['a.ts', 'b/Y.ts', 'b/z.ts'].map((one) => `${project}/${one}`),
  );
});

test('both compressions keep the text and leave pictures alone, and a release is smaller', async () => {
  const text = readFileSync('protocols/raft/README.md', 'utf8');
  for (const path of ['index.html', 'app/a.js', 'a.png']) write(path, text);
  const read = (path: string) => readFileSync(join(project, path));
  await compressFolder(project, 'quick');
  const quick = read('app/a.js.br');
  await compressFolder(project, 'release');
  expect(read('app/a.js.br').length).toBeLessThan(quick.length);
  const unpacked = [quick, read('index.html.br')].map((bytes) => brotliDecompressSync(bytes));
  expect([...unpacked, gunzipSync(read('app/a.js.gz'))].map(String)).toEqual([text, text, text]);
  expect(listFilesUnder(project)).toHaveLength(7);
});
