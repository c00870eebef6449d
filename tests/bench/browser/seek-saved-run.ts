/** Measures the stage of a saved run: a jump to another moment, and scrolling the space–time diagram. */
import type { Page } from '@playwright/test';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { savedRunFileOf, recordLikeTabs } from '../../runtime/replay/saved-run-fixtures.ts';
import { median, type ResultRow } from './commit-benchmark.ts';
import { launchChromium } from './bench-tabs.ts';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface PastOptions {
  readonly repeat: number;
  readonly done: (round: number) => void;
}

const events = 100_000;

/** Time from pressing a place of the time bar to the frame that shows that moment, in ms. */
const jump = (page: Page, share: number): Promise<number> =>
  page.getByRole('slider', { name: 'Time' }).evaluate(async (slider, share) => {
    const { left, top, width } = slider.getBoundingClientRect();
    const place = { clientX: left + share * width, clientY: top + 5 };
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    await frame();
    const startedAt = performance.now();
    const press = { ...place, buttons: 1, bubbles: true, pointerId: 1 };
    slider.dispatchEvent(new PointerEvent('pointermove', press));
    await frame();
    // The frame after the next begins once this one is painted.
    await frame();
    return performance.now() - startedAt;
  }, share);

/** Frames a second while `box` scrolls from its start. */
const scrolled = (page: Page, box: string): Promise<number> =>
  page.locator(box).evaluate(async (box) => {
    box.scrollTop = 0;
    const startedAt = performance.now();
    let frames = 0;
    while (performance.now() - startedAt < 2_000) {
      await new Promise((resolve) => requestAnimationFrame(resolve));
      box.scrollTop += 40;
      frames++;
    }
    return (frames * 1_000) / (performance.now() - startedAt);
  });

/** A saved run of `n` replicas of Raft with {@link events} events. */
export async function benchSeekSavedRun(
  url: string,
  n: number,
  { repeat, done }: PastOptions,
): Promise<ResultRow> {
  const raft = harnessOf('raft');
  // Without membership changes, so that all replicas stay.
  const fixed = { ...raft, protocol: { ...raft.protocol, operations: [] } };
  const file = await savedRunFileOf(
    'raft',
    recordLikeTabs('raft', { nodes: n, eventsMax: events }, fixed),
  );
  const profile = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const context = await launchChromium(profile);
  const page = await context.newPage();
  await page.goto(`${url}/#/rooms`);
  await page.getByLabel('Play a saved run again').setInputFiles({
    name: 'saved.run.gz',
    mimeType: 'application/gzip',
    buffer: Buffer.from(file),
  });
  const watch = page.getByRole('button', { name: 'Watch this room' });
  await watch.click({ timeout: 300_000 });
  const startedAt = performance.now();
  const slider = page.getByRole('slider', { name: 'Time' });
  await slider.waitFor({ timeout: 300_000 });
  const drawnMs = performance.now() - startedAt;
  const jumps: number[] = [];
  const rates = { diagram: [] as number[], empty: [] as number[] };
  for (let round = 1; round <= repeat; round++) {
    for (const share of [0.9, 0.1, 0.5, 0.3, 0.7]) jumps.push(await jump(page, share));
    await page.keyboard.press('w');
    await page.getByRole('button', { name: 'Fill the screen' }).click();
    rates.diagram.push(await scrolled(page, 'section[aria-label^="Steps"]'));
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Close the details' }).click();
    const empty = await context.newPage();
    await empty.setContent(
      '<div id="box" style="height:90vh;overflow:auto"><p style="height:1e6px">',
    );
    rates.empty.push(await scrolled(empty, '#box'));
    await empty.close();
    done(round);
  }
  await context.close();
  await rm(profile, { recursive: true, force: true });
  return {
    secondsToDrawTheRun: drawnMs / 1_000,
    jumpMs: median(jumps),
    slowestJumpMs: Math.max(...jumps),
    framesASecondInTheDiagram: median(rates.diagram),
    framesASecondInAnEmptyPage: median(rates.empty),
  };
}
