/** `npm run lab -- screenshots`: photographs every screen. */
import { mkdirSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { printLine, showProgress, printWarning } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { withBrowser, type ContextFactory } from './browser.ts';
import { Screenshotter, type ScreenshotTour } from './screenshotter.ts';
import { lectureTours } from './lecture-tours.ts';
import { roomTours } from './room-tours.ts';
import { toursWithoutRoom } from './tours-without-room.ts';

const tours: Readonly<Record<string, ScreenshotTour>> = {
  ...toursWithoutRoom,
  ...roomTours,
  ...lectureTours,
};

interface ScreenshotOptions {
  readonly out: string;
  readonly url?: string;
  readonly only?: readonly string[];
}

/** Resolves to the number of tours that failed. The others go on, so one broken screen does not hide the rest. */
async function photograph(
  chosen: [string, ScreenshotTour][],
  newContext: ContextFactory,
  folder: string,
): Promise<number> {
  mkdirSync(folder, { recursive: true });
  let failed = 0;
  for (const [done, [name, tour]] of chosen.entries()) {
    showProgress(`${name}: tour ${done + 1} of ${chosen.length}`);
    const context = await newContext({ reducedMotion: 'reduce' });
    const screenshotter = new Screenshotter(folder);
    try {
      await tour(context, screenshotter);
      printLine(`${name}: ${screenshotter.pictures} pictures`);
    } catch (error) {
      failed++;
      printWarning(`${name} failed after ${screenshotter.pictures} pictures:`);
      stripVTControlCharacters((error as Error).message)
        .split('\n')
        .forEach(printWarning);
    }
    await context.close();
  }
  return failed;
}

/** Resolves to the exit status. */
export async function takeScreenshots({ out, url, only }: ScreenshotOptions): Promise<number> {
  const names = only?.map((name) => parseChoiceOption('--only', name, Object.keys(tours)));
  const chosen = Object.entries(tours).filter(([name]) => names?.includes(name) ?? true);
  const failed = await withBrowser(url, (newContext) => photograph(chosen, newContext, out));
  return failed > 0 ? 1 : 0;
}
