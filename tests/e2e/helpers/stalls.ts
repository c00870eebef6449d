/** Stops the processes of a browser without notice, as a locked phone or a busy machine does. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from '@playwright/test';

/** The stall that every test must outlast; see tests/README.md. */
const stallMs = 2_000;

/** A process that has ended since it was listed needs no signal. */
function signalAll(pids: ReadonlySet<number>, signal: 'SIGSTOP' | 'SIGCONT'): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

/**
 * Stops every process of `browser`: pages, workers and network. Resolves to a function that wakes them.
 * `Page.setWebLifecycleState` would not do: it has no effect on a page of Playwright, which always counts as visible.
 */
export async function stopBrowser(browser: Browser): Promise<() => void> {
  const system = await browser.newBrowserCDPSession();
  const { processInfo } = await system.send('SystemInfo.getProcessInfo');
  await system.detach();
  const pids = new Set(processInfo.map(({ id }) => id));
  signalAll(pids, 'SIGSTOP');
  return () => signalAll(pids, 'SIGCONT');
}

/**
 * Stalls `browser` again and again. Returns a function that ends this.
 * @param everyMs the mean time between two stalls; each is between a half and one and a half of it
 */
export function stallRepeatedly(browser: Browser, everyMs: number): () => Promise<void> {
  const ended = new AbortController();
  const { signal } = ended;
  const pause = (): Promise<boolean> =>
    sleep(everyMs * (0.5 + Math.random()), true, { signal }).catch(() => false);
  const stalling = (async () => {
    while (await pause()) {
      const wake = await stopBrowser(browser);
      await sleep(stallMs);
      wake();
    }
  })();
  return () => {
    ended.abort();
    return stalling;
  };
}
