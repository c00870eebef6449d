/** Saves a run from the screen, and plays it again. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { saveFromRecordingSheet } from './controls.ts';
import { expect } from './expect.ts';
import { replaySavedRun, type ReplayedRun } from '#runtime/replay/replay.ts';
import { loadFresh } from './navigation.ts';
import { buttonNamed, press } from './room.ts';
import { chaptersOn, closeTimeline } from './timeline.ts';

/** Presses *Save this run*. Resolves to the path of the file. */
export const saveRun = (page: Page): Promise<string> =>
  saveFromRecordingSheet(page, 'Save this run');

export async function replayFile(file: string): Promise<ReplayedRun> {
  const outcome = await replaySavedRun(new Uint8Array(readFileSync(file)), () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome;
}

/** Gives `file` to the page *Rooms*, where all its steps must be equal. */
export async function replayInPage(page: Page, file: string): Promise<void> {
  await loadFresh(page, '/#/rooms');
  await page.getByLabel('Play a saved run again').setInputFiles(file);
  await expect(page.getByText(/every effect and every write is equal/)).toBeVisible();
}

/** Opens the player, and goes from its timeline to the stage. */
export async function watchRoom(page: Page): Promise<void> {
  await press(buttonNamed(page, 'Watch this room'));
  await expect(chaptersOn(page)).toBeVisible();
  await closeTimeline(page);
  await expect(page.getByText('A saved run', { exact: true })).toBeVisible();
  await expect(page.getByRole('progressbar', { name: 'Reading the run' })).toHaveCount(0);
}
