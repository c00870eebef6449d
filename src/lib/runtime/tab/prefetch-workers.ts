/** Fetches the workers' programs before the first epoch, because the server may be gone by then. */
import client from './client/client.worker.ts?worker&url';
import replica from './replica/replica.worker.ts?worker&url';

/** A static import in a file of the build. */
const staticImport = /\bfrom"(\.\/[^"]+\.js)"/g;

/**
 * Puts all that these workers need to start into the browser's cache. `tests/e2e/network/server.spec.ts` fails if a
 * file is missing.
 */
export function prefetchWorkers(): void {
  // If this fails, the replica itself reports that its program failed to load.
  for (const url of [client, replica]) void downloadWithImports(url).catch(() => undefined);
}

async function downloadWithImports(url: string | URL): Promise<void> {
  const response = await fetch(url);
  const imports = [...(await response.text()).matchAll(staticImport)];
  await Promise.all(
    imports.map(([, path = '']) => downloadWithImports(new URL(path, response.url))),
  );
}
