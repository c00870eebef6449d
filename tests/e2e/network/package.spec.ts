/** The package as a user gets it: made and installed by the real npm, and used in an empty folder outside the checkout. */
import { exec, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { computeBuildVersion } from '#cli/setup/build.mjs';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';
import { quoteForShell } from '#cli/shell-command.ts';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { copySourcesTo } from '../../setup/source-copy.ts';
import { saveFromRecordingSheet } from '../helpers/controls.ts';
import { runDemo, waitForFirstCommit } from '../helpers/demo.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { saveRun } from '../helpers/saved-run.ts';

/** Runs `line` in a shell. Rejects unless it ends with the status `expected`. */
async function run(line: string, cwd: string, expected = 0): Promise<string> {
  const env = {
    ...process.env,
    PATH: [join(cwd, 'node_modules/.bin'), process.env['PATH']].join(delimiter),
    // The installation for this run has filled npm's cache.
    npm_config_prefer_offline: 'true',
  };
  const result = await promisify(exec)(line, { cwd, env }).catch((error) => error);
  expect(result.code ?? 0, `${line}\n${result.stdout}${result.stderr}`).toBe(expected);
  return result.stdout;
}

async function installTarball(sources: string, folder: string): Promise<void> {
  const [{ filename }] = Object.values(JSON.parse(await run('npm pack --json', sources)));
  expect(readFileSync(join(sources, 'package.json'))).toEqual(readFileSync('package.json'));
  const tarball = quoteForShell(join(sources, filename));
  await run(`npm install --offline ${tarball}`, folder);

  const modules = join(folder, 'node_modules');
  expect(listFolder(modules)).toEqual(['synod']);
  const files = listFilesUnder(modules);
  expect(files.filter((file) => /\.(test|spec)\.|\.svelte$/.test(file))).toEqual([]);
  expect(files.reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(50e6);
}

async function installFromGit(sources: string, folder: string): Promise<void> {
  const author = '-c user.name=Ana -c user.email=ana@example.org -c commit.gpgsign=false';
  await run(`git init -q && git add . && git ${author} commit -q -m Sources`, sources);
  await run(`npm install --allow-git=all git+${pathToFileURL(sources)}`, folder);
}

/** Runs a demo until it commits, and leaves only its first tab open. */
async function commitInDemo(page: Page, url: string, protocol: 'raft' | 'pbft', save) {
  await page.goto(url);
  const [, ...others] = await runDemo(page, protocol);
  for (const tab of [page, ...others]) await waitForFirstCommit(tab);
  await save();
  for (const tab of others) await tab.close();
  await page.goto('about:blank');
}

async function expectSubcommandsWork(folder: string): Promise<void> {
  const synod = (line: string, status = 0) => run(`synod ${line}`, folder, status);
  expect(await synod('--version')).toBe(`${computeBuildVersion()}\n`);
  expect(await synod('start --help')).toContain('Usage: synod start [options]');
  expect(await synod('replay raft.run.gz')).toContain('every effect and every write is equal');
  expect(await synod('verify pbft.ndjson')).toContain('every line is valid');

  writeFileSync(join(folder, 'ana.ts'), correctRaftFiles[0].source);
  expect(await synod('judge ana.ts --stage 1 --runs 2')).toMatch(/^ana\.ts +1 of 1 +passed/m);

  const bug = '--seeds 2..3 --nodes 3 --events 4000 --bug longer-log-wins';
  await synod(`simulate ${bug} --jobs 2 --save found.json`, 1);
  const [, again] = /^Again: (synod .*)/m.exec(await synod('simulate --script found.json', 1));
  expect(await run(again, folder, 1)).toContain('0 passed, 1 failed');
  expect(await synod('bugs --only longer-log-wins')).toContain('0 survived');
}

const describeFiles = (folder: string): string[] =>
  listFilesUnder(folder).map((file) => `${file} ${statSync(file).mtimeMs}`);

for (const [source, install, tag] of [
  ['the tarball', installTarball, ['@tabs']],
  ['a git URL', installFromGit, ['@tabs']],
] as const) {
  test(
    `installed from ${source}, synod serves real tabs, and each subcommand does its job`,
    { tag: [...tag] },
    async ({ page, atEnd }) => {
      // It builds the page.
      test.setTimeout(900_000);
      const parent = realpathSync(mkdtempSync(join(tmpdir(), 'synod-package-')));
      atEnd(() => rmSync(parent, { recursive: true, maxRetries: 5 }));
      const sources = join(parent, 'sources');
      const folder = join(parent, 'für alle');
      copySourcesTo(sources);
      mkdirSync(folder);
      writeFileSync(join(folder, 'package.json'), '{}');
      await install(sources, folder);
      rmSync(sources, { recursive: true });

      const installed = join(folder, 'node_modules/synod');
      const before = describeFiles(installed);
      const licences = readFileSync(join(installed, 'dist/licences.txt'), 'utf8');
      for (const name of ['ws', 'commander', 'ioredis', '@jitl/quickjs-wasmfile-release-sync']) {
        expect(licences).toContain(`===== ${name}: LICENSE`);
      }
      expect(existsSync(join(installed, 'build/licences.txt'))).toBe(true);

      const executable = join(installed, 'src/cli/package/launcher.mjs');
      const server = spawn(process.execPath, [executable, 'start', '--port=0', '--log=json'], {
        cwd: folder,
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      atEnd(() => server.kill('SIGKILL'));
      const [line] = await once(server.stdout, 'data');
      const url = `http://localhost:${JSON.parse(String(line)).port}/`;

      await page.goto(url);
      await page.getByRole('link', { name: 'Guides' }).click();
      await page.getByRole('searchbox').fill('first workshop');
      await page.getByRole('searchbox').press('Enter');
      await expect(page.getByRole('heading', { name: 'The day before' })).toBeVisible();

      await commitInDemo(page, url, 'raft', async () => {
        copyFileSync(await saveRun(page), join(folder, 'raft.run.gz'));
      });
      await commitInDemo(page, url, 'pbft', async () => {
        const saved = await saveFromRecordingSheet(page, 'Save what was signed');
        copyFileSync(saved, join(folder, 'pbft.ndjson'));
      });
      await expectSubcommandsWork(folder);
      expect(describeFiles(installed)).toEqual(before);
    },
  );
}
