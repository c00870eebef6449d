/** Measures a long simulated run in the page: a step back, and a branch. */
import { chromium, type Page } from '@playwright/test';
import { stepsAt } from '#protocols/shared/checking/schedule.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { clusterSetup } from '#ui/screens/alone/scenarios.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { median, type ResultRow } from './commit-benchmark.ts';

/** Five replicas at Wi-Fi pace have a little more than one event in this many ticks. */
const ticksPerEvent = 31;

/** Time from the key to the frame after the one that shows the earlier event, in ms. */
const back = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const startedAt = performance.now();
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true }));
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    return performance.now() - startedAt;
  });

async function secondsFor(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return (performance.now() - startedAt) / 1_000;
}

/** Raft with a write every five seconds, for about so many `events`. */
export async function benchLongSimulation(url: string, events: number): Promise<ResultRow> {
  const until = events * ticksPerEvent;
  const steps = Array.from({ length: until / 5_000 }, (_, i) =>
    stepsAt(5_000 * i, {
      type: 'request',
      client: 0,
      command: { op: 'put', key: 'x', value: `${i}` },
    }),
  ).flat();
  const browser = await chromium.launch(chromiumLaunchOptions);
  // The copy for use without a network is made once, and is no part of a tab's steady cost.
  const page = await browser.newPage({ serviceWorkers: 'block' });
  page.setDefaultTimeout(300_000);
  const event = async () => Number((await page.getByText(/^Event \d+$/).innerText()).slice(6));
  await page.goto(
    `${url}/${scriptLinkOf({ ...clusterSetup('raft').scenario.script, steps, until })}`,
  );
  const secondsToOpenTheLink = await secondsFor(async () => {
    await page.getByRole('button', { name: 'Look back' }).click();
    await event();
  });
  const last = await event();
  const times: number[] = [];
  for (let i = 0; i < 20; i++) times.push(await back(page));
  if ((await event()) !== last - times.length) throw new Error('a step back did not happen');
  const secondsToBranch = await secondsFor(async () => {
    await page.getByRole('button', { name: 'Crash', exact: true }).click();
    await page.getByRole('button', { name: 'Branches' }).waitFor();
  });
  await browser.close();
  return {
    events: last,
    stepBackMs: median(times),
    slowestStepBackMs: Math.max(...times),
    secondsToOpenTheLink,
    secondsToBranch,
  };
}
