/** A student writes a Raft in the page. One test has two tabs, because only another tab causes a storage event. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { codeLink } from '#features/own-code/judge/code-link.ts';
import { expectAccessible } from '../helpers/axe.ts';
import {
  codeEditorOf,
  electionOnlySource,
  pressInFileMenu,
  placeholderLine,
  heartbeatTimerLine,
  checkOutcomeOf,
  setEditorText,
  sourceWithoutHeartbeats,
} from '../helpers/code-page.ts';
import { asPowerShellSaves } from '../../setup/saved-forms.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { followLink, loadFresh, readSharedLink } from '../helpers/navigation.ts';
import { buttonNamed, press } from '../helpers/room.ts';
import { expectEnglishText, pressByEnglishText, translatePage } from '../helpers/translator.ts';

const stageButton = (page: Page, stage: number) =>
  page
    .getByRole('list', { name: 'Stages' })
    .getByRole('button')
    .nth(stage - 1);

async function downloaded(page: Page, item: string): Promise<string> {
  const saved = page.waitForEvent('download');
  await pressInFileMenu(page, item);
  return readFileSync(await (await saved).path(), 'utf8');
}

/** The workers that `page` starts from now on, apart from TypeScript's. Only they can run a file. */
function watchRunners(page: Page): string[] {
  const started: string[] = [];
  page.on('worker', (worker) => {
    if (!worker.url().includes('types.worker')) started.push(worker.url());
  });
  return started;
}

test('stage 1 is typed, fails, is mended and passes, and the pass belongs to that text', async ({
  page,
}) => {
  await page.goto('/#/about');
  await press(page.getByRole('link', { name: 'Write code' }));
  await setEditorText(page, sourceWithoutHeartbeats);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(checkOutcomeOf(page)).toContainText('Stage 1 fails');
  await expect(stageButton(page, 1)).toContainText('fails');
  await expectAccessible(page);

  await codeEditorOf(page).press('ControlOrMeta+f');
  await page.keyboard.type(placeholderLine);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await page.keyboard.type('oops(;');
  await expect(checkOutcomeOf(page)).toContainText(/fails at its start.*Line \d+/);
  await expect(page.locator('.cm-line.cm-error')).toContainText('oops(');
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.type(heartbeatTimerLine);
  // Nobody has pressed anything.
  await expect(checkOutcomeOf(page)).toContainText('Nothing found in this run');

  await press(buttonNamed(page, 'Check'));
  await expect(checkOutcomeOf(page)).toContainText('Stage 1 passed');
  await page.reload();
  await expect(stageButton(page, 1)).toContainText(/runs passed/);
  await expect(stageButton(page, 2)).toHaveAttribute('aria-current', 'step');
  expect(await downloaded(page, 'Download the file')).toBe(electionOnlySource);
  await codeEditorOf(page).press('Enter');
  await expect(stageButton(page, 1)).toContainText('Passed before an edit');

  await press(stageButton(page, 1));
  await setEditorText(page, electionOnlySource.replace('.size < majority', '.size < 2'));
  await press(buttonNamed(page, 'Check'));
  await expect(checkOutcomeOf(page)).toContainText(/Stage 1 fails.*with only 2 of 4 votes/);
});

test('a check can be cancelled, also while the judge loads', async ({ page }) => {
  await page.goto('/#/code');
  await expect(page.getByText('No type errors')).toBeVisible();
  await page.route('**/workers/*', () => undefined);
  await press(buttonNamed(page, 'Check'));
  await press(buttonNamed(page, 'Cancel'));
  await expect(checkOutcomeOf(page)).toContainText('Cancelled');
});

test('TypeScript completes, explains and finds a misspelt field', async ({ page }) => {
  await page.goto('/#/code');
  await expect(page.getByText('No type errors')).toBeVisible();
  await setEditorText(page, 'function onTimer(name) {}\n');
  await page.keyboard.type('timing.hea');
  await expect(page.getByRole('option', { name: 'heartbeat', selected: true })).toBeVisible();
  await expect(page.getByText('(property) heartbeat: number')).toBeVisible();
  await press(page.getByRole('option', { name: 'heartbeat' }));
  await expect(codeEditorOf(page)).toContainText('timing.heartbeat');
  await page.keyboard.type('s;');
  await expect(page.getByRole('button', { name: /^Line 2: Property 'heartbeats'/ })).toBeVisible();
  await page.locator('.cm-line', { hasText: 'timing' }).hover({ position: { x: 25, y: 8 } });
  await expect(page.locator('.cm-meaning')).toContainText('const timing');
  await page.mouse.move(0, 0);
  expect(await downloaded(page, 'Download types for your own editor')).toContain('function send');
});

test('the editor works before TypeScript is there, and Tab is no trap', async ({ page }) => {
  await page.route('**/types.worker*', () => undefined);
  await page.goto('/#/code');
  await codeEditorOf(page).press('Tab');
  await expect(buttonNamed(page, 'Check')).toBeFocused();
  await setEditorText(page, 'a;');
  await page.keyboard.press('Tab');
  await expect(codeEditorOf(page)).toHaveJSProperty('textContent', '  a;');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(checkOutcomeOf(page)).toContainText('The file fails at its start');
  await expect(page.getByText('Types are loading…')).toBeVisible();
});

test('a link loses no text, and runs only after a press, also after an edit and a reload', async ({
  page,
}) => {
  await page.clock.install();
  await page.goto('/#/code');
  await setEditorText(page, '// Shared');
  await pressInFileMenu(page, 'Share a link');
  const shared = await readSharedLink(page, 'Link to this file');
  await press(buttonNamed(page, 'Close'));
  await setEditorText(page, '// Mine');
  await loadFresh(page, shared);
  await expect(codeEditorOf(page)).toHaveText('// Shared');
  await press(buttonNamed(page, 'Back to my text'));
  await expect(codeEditorOf(page)).toHaveText('// Mine');
  await expect(page).toHaveURL(/#\/code$/);

  const runners = watchRunners(page);
  const steps = [{ type: 'wait', replica: 1 } as const];
  const run = { stage: 1, replicas: 3, seed: 1, steps } as const;
  const link = String(codeLink({ source: electionOnlySource, stage: 2, run }));
  await followLink(page, link);
  await expect(checkOutcomeOf(page)).toContainText('A run is ready');
  await expectAccessible(page);
  await codeEditorOf(page).press('Enter');
  await expect(page).toHaveURL(/#\/code$/);
  await page.clock.runFor(5_000);
  await expect(checkOutcomeOf(page)).toContainText('A run is ready');
  await page.reload();
  await expect(page.getByText('It runs only when you press a button.')).toBeVisible();
  await pressInFileMenu(page, 'Earlier texts');
  await expect(page.getByRole('dialog')).toContainText('// Mine');
  expect(runners).toEqual([]);

  await loadFresh(page, `/${link}`);
  await press(buttonNamed(page, 'Play this run'));
  await expect(checkOutcomeOf(page)).toContainText('Nothing found in this run');
  await press(buttonNamed(page, 'Next'));
  await expect(page.locator('.cm-line.cm-changed').first()).toBeVisible();
  expect(runners).not.toEqual([]);
});

test('a file loses no text, and does not run in the run that is open', async ({ page }) => {
  await page.clock.install();
  await page.goto('/#/code');
  await setEditorText(page, sourceWithoutHeartbeats);
  await press(buttonNamed(page, 'Check'));
  await expect(checkOutcomeOf(page)).toContainText('Stage 1 fails');
  const runners = watchRunners(page);
  const open = (text: string) =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name: 'a.ts', mimeType: 'text/plain', buffer: asPowerShellSaves(text) });

  await open('a'.repeat(300_000));
  await expect(page.getByRole('alert')).toContainText('This file cannot be opened');
  await open('// Theirs');
  await expect(codeEditorOf(page)).toHaveText('// Theirs');
  await codeEditorOf(page).press('Enter');
  await page.clock.runFor(5_000);
  await pressInFileMenu(page, 'Earlier texts');
  await expectAccessible(page);
  expect(runners).toEqual([]);
  await press(buttonNamed(page, 'Bring it back'));
  expect(await downloaded(page, 'Download the file')).toBe(sourceWithoutHeartbeats);
});

test('full storage loses nothing, and “Forget me” deletes it all', async ({ page }) => {
  await page.goto('/#/code');
  await setEditorText(page, '// Short');
  await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('// Short');
  await page.evaluate(() => {
    for (let size = 2 ** 23, key = 0; size >= 1;) {
      try {
        localStorage.setItem(`filler${key++}`, 'a'.repeat(size));
      } catch {
        size = Math.floor(size / 2);
      }
    }
  });
  const long = `// ${'More than fits. '.repeat(10)}`;
  await setEditorText(page, long);
  await expect(page.getByRole('alert')).toContainText('does not save your text');
  page.once('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await expect(codeEditorOf(page)).toHaveText(long);

  await followLink(page, '#/about');
  await press(buttonNamed(page, 'Forget me'));
  await press(buttonNamed(page, 'Delete all of it?'));
  await expect(page.getByText('are deleted from this browser')).toBeVisible();
  const kept = await page.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage }));
  expect(kept.filter((key) => key.startsWith('synod-code'))).toEqual([]);
});

test('under a translator, the page is translated and the code is not', async ({ page }) => {
  await page.goto('/#/code');
  const editor = page.locator('.cm-content');
  await editor.press('ControlOrMeta+a');
  await translatePage(page, 'Chrome');
  await page.keyboard.insertText(electionOnlySource);
  await pressByEnglishText(page, /^Check$/);
  await expectEnglishText(page.locator('main'), /Stage 1 passed/);
  await expect(page.getByRole('heading', { level: 1 })).not.toHaveText('Write a Raft');
  await expect(editor).toContainText('function onMessage(from');
});
