/** The page *Write code*. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import {
  applyReplacements,
  readSampleFile,
} from '../../features/own-code/judge/files/replacements.ts';
import { buttonNamed, press } from './room.ts';

/** It passes the stages 1 and 2. */
export const electionOnlySource = readSampleFile('partial/election');

export const heartbeatTimerLine = `setTimer('heartbeat', timing.heartbeat);`;
export const placeholderLine = '// Something is missing here.';
/** It fails stage 1. */
export const sourceWithoutHeartbeats = applyReplacements(electionOnlySource, [
  [heartbeatTimerLine, placeholderLine],
]);

export const codeEditorOf = (page: Page): Locator =>
  page.getByRole('textbox', { name: 'Your Raft' });

export const checkOutcomeOf = (page: Page): Locator =>
  page.getByRole('region', { name: 'Result' }).getByRole('status').first();

/** Selects all, and enters `text` in one piece. */
export async function setEditorText(page: Page, text: string): Promise<void> {
  await codeEditorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

export async function pressInFileMenu(page: Page, item: string): Promise<void> {
  await press(buttonNamed(page, 'File'));
  await press(buttonNamed(page, item));
}

/** The files of the build that the browser's copy gets only when they are used. */
export const onDemandFiles = (): string[] =>
  JSON.parse(readFileSync('build/_app/on-demand.json', 'utf8')) as string[];
