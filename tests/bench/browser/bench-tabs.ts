/** The tabs of a benchmark: a real room with real replicas, in a Chromium that writes to a real disk. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import type { ProfileName } from '#protocols/shared/contract/timing.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { ClientLoadOptions } from '#runtime/tab/client/load.ts';
import type { ClientLoadReport } from '#runtime/tab/worker-messages.ts';
import type { InspectedApp } from '../../setup/inspected-app.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';

declare global {
  var synod: InspectedApp;
}

const names = ['Ana', 'Ben', 'Eva', 'Ida', 'Leo', 'Max', 'Noa'];

export interface BenchTabs {
  readonly pages: readonly Page[];
  close(): Promise<void>;
}

/** Opens a room of `n` tabs at `url` and starts its first epoch. */
export async function openBenchTabs(
  url: string,
  n: number,
  protocol: ProtocolName,
  pace: ProfileName = 'fast',
): Promise<BenchTabs> {
  const profile = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  const context = await launchChromium(profile);
  const pages: Page[] = [];
  for (let i = 0; i < n; i++)
    pages.push(await enter(context, url, { pages, name: names[i] ?? '' }));
  const [first] = pages;
  if (!first) throw new Error('a room needs a tab');
  await first.waitForFunction(
    (seats) => {
      const view = synod.screen?.view;
      return view?.members.filter(({ hasLinked }) => hasLinked).length === seats;
    },
    n,
    { timeout: 60_000 },
  );
  await first.evaluate(
    async ([protocol, pace]) => {
      await synod.screen?.facilitatorActions.chooseProtocol(protocol);
      await synod.screen?.facilitatorActions.chooseProfile(pace);
      // Otherwise bots would join a small room, and it would write by itself.
      await synod.screen?.facilitatorActions.chooseSeats(1);
      await synod.screen?.facilitatorActions.keepWriting(false);
      await synod.screen?.facilitatorActions.start();
    },
    [protocol, pace] as const,
  );
  const close = async (): Promise<void> => {
    await context.close();
    await rm(profile, { recursive: true, force: true });
  };
  return { pages, close };
}

/** A Chromium with its profile on disk, so that IndexedDB really writes. */
export async function launchChromium(profile: string): Promise<BrowserContext> {
  return chromium.launchPersistentContext(profile, {
    // The copy for use without a network is made once, and is no part of a tab's steady cost.
    serviceWorkers: 'block',
    ...chromiumLaunchOptions,
    viewport: { width: 1280, height: 720 },
    // The workers of the bare platform are created from text.
    bypassCSP: true,
  });
}

async function enter(
  context: BrowserContext,
  url: string,
  { pages, name }: { pages: readonly Page[]; name: string },
): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${url}/#/rooms`);
  await page.waitForFunction(() => 'synod' in globalThis);
  const code = await pages[0]?.evaluate(() => synod.screen?.session.code ?? '');
  await page.evaluate(([code, name]) => (code ? synod.join(code, name) : synod.startRoom(name)), [
    code ?? '',
    name,
  ] as const);
  await page.waitForFunction(() => synod.screen !== null, undefined, { timeout: 30_000 });
  return page;
}

/** The tab of the leader, once all followers acknowledge it. */
export async function leaderOf({ pages }: BenchTabs): Promise<Page> {
  for (let tries = 0; tries < 300; tries++) {
    for (const page of pages) {
      const leads = await page.evaluate(
        () => synod.screen?.view?.seats.find(({ mine }) => mine)?.summary?.role === 'leader',
      );
      if (leads) return page;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error('no leader within 30 s');
}

export function runLoad(page: Page, options: ClientLoadOptions): Promise<ClientLoadReport> {
  return page.evaluate((options) => {
    const { run } = synod.screen?.session ?? {};
    if (!run) throw new Error('no epoch runs');
    return run.load(options);
  }, options);
}
