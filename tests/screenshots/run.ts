/** `npm run lab -- screenshots`: photographs every screen. */
import { mkdirSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { print, showProgress, warn } from '#cli/command.ts';
import { oneOf } from '#cli/options.ts';
import { withBrowser, type NewVisitor } from './browser.ts';
import { Camera, type Tour } from './camera.ts';
import { toursOfLectures } from './lectures.ts';
import { toursOfRooms } from './rooms.ts';
import { toursWithoutRoom } from './without-room.ts';

const tours: Readonly<Record<string, Tour>> = {
  ...toursWithoutRoom,
  ...toursOfRooms,
  ...toursOfLectures,
};

interface ScreenshotOptions {
  readonly out: string;
  readonly url?: string;
  readonly only?: readonly string[];
}

/** Resolves to the number of tours that failed. The others go on, so one broken screen does not hide the rest. */
async function photograph(
  chosen: [string, Tour][],
  newVisitor: NewVisitor,
  folder: string,
): Promise<number> {
  mkdirSync(folder, { recursive: true });
  let failed = 0;
  for (const [done, [name, tour]] of chosen.entries()) {
    showProgress(`${name}: tour ${done + 1} of ${chosen.length}`);
    const context = await newVisitor({ reducedMotion: 'reduce' });
    const camera = new Camera(folder);
    try {
      await tour(context, camera);
      print(`${name}: ${camera.pictures} pictures`);
    } catch (error) {
      failed++;
      warn(`${name} failed after ${camera.pictures} pictures:`);
      stripVTControlCharacters((error as Error).message)
        .split('\n')
        .forEach(warn);
    }
    await context.close();
  }
  return failed;
}

/** Resolves to the exit status. */
export async function takeScreenshots({ out, url, only }: ScreenshotOptions): Promise<number> {
  const names = only?.map((name) => oneOf('--only', name, Object.keys(tours)));
  const chosen = Object.entries(tours).filter(([name]) => names?.includes(name) ?? true);
  const failed = await withBrowser(url, (newVisitor) => photograph(chosen, newVisitor, out));
  return failed > 0 ? 1 : 0;
}
