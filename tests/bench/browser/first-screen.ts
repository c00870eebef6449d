/** Measures a scanned link on a slow phone with an empty cache: 1.6 Mbit/s, 150 ms, a quarter of the processor. */
import { chromium, type Browser } from '@playwright/test';
import { measurePageLoad } from '../../e2e/helpers/first-screen.ts';
import { chromiumLaunchOptions } from '../../setup/chromium.ts';
import { median, type BenchRoundOptions, type ResultRow } from './rounds.ts';

const bytesPerSecond = 1_600_000 / 8;

/** A browser with a `knownName` loads the whole room before it asks for a name. That is the figure to compare with. */
async function scan(browser: Browser, url: string, knownName: string | null) {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, isMobile: true });
  if (knownName !== null) {
    await page.addInitScript((name) => localStorage.setItem('synod-name', name), knownName);
  }
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Network.enable');
  await cdp.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: bytesPerSecond,
    uploadThroughput: bytesPerSecond,
  });
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const load = await measurePageLoad(page, `${url}/#/r/K7PQ2X?by=Mia`);
  await page.close();
  return load;
}

export async function benchFirstScreen(
  localUrl: string,
  { repeat, done }: Pick<BenchRoundOptions, 'repeat' | 'done'>,
): Promise<ResultRow> {
  // Not localhost: over plain http a phone gets gzip, not the smaller Brotli.
  const url = localUrl.replace('localhost', 'synod.test');
  const args = [
    ...(chromiumLaunchOptions.args ?? []),
    '--host-resolver-rules=MAP synod.test 127.0.0.1',
  ];
  const browser = await chromium.launch({ ...chromiumLaunchOptions, args });
  const rounds = [];
  for (let round = 1; round <= repeat; round++) {
    rounds.push({ early: await scan(browser, url, null), late: await scan(browser, url, 'Ana') });
    done(round);
  }
  await browser.close();
  return {
    kBUntilName: median(rounds.map(({ early }) => early.firstBytes / 1_000)),
    msUntilName: median(rounds.map(({ early }) => early.firstMs)),
    msUntilRoomIsLoaded: median(rounds.map(({ early }) => early.allMs)),
    kBUntilNameIfRoomLoadsFirst: median(rounds.map(({ late }) => late.firstBytes / 1_000)),
    msUntilNameIfRoomLoadsFirst: median(rounds.map(({ late }) => late.firstMs)),
  };
}
