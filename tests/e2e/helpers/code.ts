/** The page *Write code*. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { changed, readFile } from '../../features/own-code/judge/files/change.ts';
import { lever, press } from './room.ts';

/** It passes the stages 1 and 2. */
export const election = readFile('partial/election');

export const nextHeartbeat = `setTimer('heartbeat', timing.heartbeat);`;
export const missingLine = '// Something is missing here.';
/** It fails stage 1. */
export const withoutHeartbeats = changed(election, [[nextHeartbeat, missingLine]]);

export const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Your Raft' });

export const outcomeOf = (page: Page): Locator =>
  page.getByRole('region', { name: 'Result' }).getByRole('status').first();

/** Selects all, and enters `text` in one piece. */
export async function setText(page: Page, text: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

export async function fileMenu(page: Page, item: string): Promise<void> {
  await press(lever(page, 'File'));
  await press(lever(page, item));
}

/** The files of the build that the browser's copy gets only when they are used. */
export const onDemandFiles = (): string[] =>
  JSON.parse(readFileSync('build/_app/on-demand.json', 'utf8')) as string[];
