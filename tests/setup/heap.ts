/** The heaps of a tab in Chromium. Playwright's `requestGC` leaves out the workers, so this asks each of them itself. */
import type { CDPSession, Page } from '@playwright/test';

interface HeapUsage {
  readonly usedSize: number;
  /** Array buffers and external strings. */
  readonly backingStorageSize: number;
  /** The DOM, and other objects of the browser. */
  readonly embedderHeapUsedSize: number;
}

const bytesOf = (usage: HeapUsage): number =>
  usage.usedSize + usage.backingStorageSize + usage.embedderHeapUsedSize;

/** Collects the garbage of the page and of all its workers. Resolves to the bytes that they still use. */
export async function collectGarbage(page: Page): Promise<{ page: number; workers: number }> {
  await page.requestGC();
  const session = await page.context().newCDPSession(page);
  const used = { page: bytesOf(await session.send('Runtime.getHeapUsage')), workers: 0 };
  const workers: string[] = [];
  session.on('Target.attachedToTarget', ({ sessionId }) => workers.push(sessionId));
  await session.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false });
  for (const worker of workers) {
    await askWorker(session, worker, 'HeapProfiler.collectGarbage');
    used.workers += bytesOf(await askWorker<HeapUsage>(session, worker, 'Runtime.getHeapUsage'));
  }
  await session.detach();
  return used;
}

function askWorker<T>(session: CDPSession, sessionId: string, method: string): Promise<T> {
  return new Promise((resolve, reject) => {
    session.on('Target.receivedMessageFromTarget', function onMessage({ message }) {
      // Events have no id.
      const { id, result } = JSON.parse(message) as { id?: number; result?: T };
      if (id === undefined) return;
      session.off('Target.receivedMessageFromTarget', onMessage);
      if (result) resolve(result);
      else reject(new Error(message));
    });
    const message = JSON.stringify({ id: 1, method });
    session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
  });
}
