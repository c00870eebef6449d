/** Fetches the workers' programs before the first epoch, because the server may be gone by then. */
import client from './client/client.worker.ts?worker&url';
import replica from './replica/replica.worker.ts?worker&url';

/**
 * Puts them into the browser's cache for the workers. The build makes one file of all that a worker needs to start;
 * `tests/e2e/network/server.spec.ts` fails if it makes more.
 */
export function prefetchWorkers(): void {
  // If this fails, the replica itself reports that its program failed to load.
  for (const url of [client, replica]) void download(url).catch(() => undefined);
}

/** A browser may stop a download whose body nobody reads. */
async function download(url: string): Promise<void> {
  const response = await fetch(url);
  await response.arrayBuffer();
}
