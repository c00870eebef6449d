/**
 * Puts the code of members into the browser's cache. It uses `fetch`, because an `import()` would also parse and run the
 * code, and because a browser remembers a failed import until the page reloads.
 */
import { browserSubtleCrypto, hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import { memberFilesPathOf, type MemberFiles } from './member-files.ts';
import { buildVersion } from './version.ts';

/**
 * Prefetches the workers' code before the first epoch, because the server may be gone by then. libsodium, where needed,
 * is fetched for every protocol: people join one by one, but all their workers start at the same moment.
 */
export function prefetchWorkers(): void {
  // If this fails, the replica itself reports that its program failed to load.
  void listFiles(['workers'])
    .then((paths) => Promise.all(paths.map((path) => download(path))))
    .catch(() => undefined);
}

/** Prefetches the code of members for a guest in the hall, one file at a time. Finished files stay cached on abort. */
export async function prefetchMemberCode(signal: AbortSignal): Promise<void> {
  const options = { signal, priority: 'low' } as const;
  for (const path of await listFiles(['page', 'workers'], options)) await download(path, options);
}

async function listFiles(
  parts: readonly ('page' | 'workers')[],
  options?: RequestInit,
): Promise<readonly string[]> {
  // Only the build writes the list of files, so the dev server has none.
  if (import.meta.env.DEV) return [];
  const list = await download(memberFilesPathOf(buildVersion), options);
  const files = JSON.parse(new TextDecoder().decode(list)) as MemberFiles;
  const sodium = (await hasEd25519(browserSubtleCrypto())) ? [] : files.sodium;
  return [...parts.flatMap((part) => files[part]), ...sodium];
}

async function download(path: string, options?: RequestInit): Promise<ArrayBuffer> {
  const response = await fetch(path, options);
  if (!response.ok) throw new Error(`${path} is missing.`);
  return response.arrayBuffer();
}
