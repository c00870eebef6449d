/** Fetches the workers' programs before the first epoch, because the server may be gone by then. */
import { browserSubtleCrypto, hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import client from './client/client.worker.ts?worker&url';
import replica from './replica/replica.worker.ts?worker&url';

/** A static import in a file of the build. */
const staticImport = /\bfrom"(\.\/[^"]+\.js)"/g;
/** The lazy import of libsodium. Both workers name the same file. */
const sodiumImport = /\bimport\(["`](\.\/libsodium-[\w-]+\.js)/g;

/**
 * Puts all that these workers need to start into the browser's cache. `tests/e2e/network/server.spec.ts` fails if a
 * file is missing. Where they will need libsodium, it comes too, under any protocol: people enter a room one after the
 * other, but all their workers start at the same moment.
 */
export function prefetchWorkers(): void {
  // If this fails, the replica itself reports that its program failed to load.
  void downloadWithImports(client, [staticImport]).catch(() => undefined);
  void hasEd25519(browserSubtleCrypto())
    .then((has) =>
      downloadWithImports(replica, has ? [staticImport] : [staticImport, sodiumImport]),
    )
    .catch(() => undefined);
}

async function downloadWithImports(url: string | URL, patterns: readonly RegExp[]): Promise<void> {
  const response = await fetch(url);
  const code = await response.text();
  const imports = patterns.flatMap((pattern) => [...code.matchAll(pattern)]);
  await Promise.all(
    imports.map(([, path = '']) => downloadWithImports(new URL(path, response.url), patterns)),
  );
}
