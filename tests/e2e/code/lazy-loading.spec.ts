/** The editor, TypeScript and the sandbox are large, so only somebody who opens them gets them. */
import { readFileSync } from 'node:fs';
import { listFilesUnder } from '#cli/setup/files.mjs';
import {
  electionOnlySource,
  onDemandFiles,
  checkOutcomeOf,
  setEditorText,
} from '../helpers/code-page.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { followLink } from '../helpers/navigation.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { builtVersion, expectCachedVersion } from '../helpers/upgrade.ts';

test.use({ serviceWorkers: 'allow' });

/** A text that only the code of each has. */
const traits = {
  CodeMirror: 'cm-scroller',
  TypeScript: 'getQuickInfoAtPosition',
  QuickJS: 'QTS_NewRuntime',
  Sucrase: 'disableESTransforms',
};

test('no file of the browser’s first copy has one of the large libraries', () => {
  const scripts = listFilesUnder('build/_app/immutable').filter((file) => file.endsWith('.js'));
  const texts = scripts.map((file) => ({
    path: file.slice('build/'.length),
    text: readFileSync(file, 'utf8'),
  }));
  const copied = readFileSync('build/_app/files.json', 'utf8');
  for (const [library, trait] of Object.entries(traits)) {
    const paths = texts.filter(({ text }) => text.includes(trait)).map(({ path }) => path);
    expect(paths, library).not.toEqual([]);
    expect(paths.filter((path) => copied.includes(path))).toEqual([]);
  }
  expect(copied).not.toContain('.wasm');
});

test('a visitor gets none of it, and a student who has used it keeps it without a network', async ({
  context,
  page,
  consoleErrors,
}) => {
  consoleErrors.expect(/\/addresses/);
  const asked: string[] = [];
  context.on('request', (request) => asked.push(new URL(request.url()).pathname.slice(1)));
  await page.goto('/');
  await expectCachedVersion(page, builtVersion());
  await followLink(page, '#/learn');
  await expect(page.getByRole('link', { name: 'Write a Raft' })).toBeVisible();
  expect(asked.length).toBeGreaterThan(100);
  expect(onDemandFiles().filter((path) => asked.includes(path))).toEqual([]);

  async function check(): Promise<void> {
    await expect(page.getByText('No type errors')).toBeVisible();
    await press(buttonNamed(page, 'Check'));
    await expect(checkOutcomeOf(page)).toContainText('passed');
  }
  await followLink(page, '#/code');
  await setEditorText(page, electionOnlySource);
  await check();
  await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
  await context.setOffline(true);
  await page.reload();
  await check();
});
