/** The server and the browser that the commands for pictures share. */
import { chromium, type BrowserContext, type BrowserContextOptions } from '@playwright/test';
import { ensureBuild } from '#cli/setup/build.mjs';
import { waitTimeoutMs } from '../e2e/helpers/timeout.ts';
import { ensureChromium } from '../setup/programs.mjs';
import { ServerProcess } from '../setup/server-process.ts';

/** Opens a browser profile that has never seen Synod. */
export type ContextFactory = (options: BrowserContextOptions) => Promise<BrowserContext>;

/** Runs `work` with a browser for the Synod at `url`. Without `url`, it builds and starts this one. */
export async function withBrowser<Result>(
  url: string | undefined,
  work: (newContext: ContextFactory) => Promise<Result>,
): Promise<Result> {
  if (url === undefined) {
    await ensureBuild();
    const server = await ServerProcess.start();
    return withBrowser(server.url, work).finally(() => server.kill());
  }
  ensureChromium();
  // Not imported earlier, because that module looks for the browser when it is loaded.
  const { lightLaunchOptions } = await import('../setup/chromium.ts');
  const browser = await chromium.launch(lightLaunchOptions);
  const newContext: ContextFactory = async (options) => {
    const context = await browser.newContext({ baseURL: url, serviceWorkers: 'block', ...options });
    context.setDefaultTimeout(waitTimeoutMs);
    return context;
  };
  return work(newContext).finally(() => browser.close());
}
