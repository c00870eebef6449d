/**
 * Puts the code of members into the browser's cache. It uses `fetch`, because an `import()` would also parse and run the
 * code, and because a browser remembers a failed import until the page reloads.
 */
import { browserSubtleCrypto, hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import { memberFilesPathOf, type MemberFiles } from './member-files.ts';
import { buildVersion } from './version.ts';

/**
 * For a member, before the first epoch: the server may be gone by then. libsodium comes under any protocol: people enter
 * a room one after the other, but all their workers start at the same moment.
 */
export function prefetchWorkers(): void {
  // If this fails, the replica itself reports that its program failed to load.
  void listFiles(['workers'])
    .then((paths) => Promise.all(paths.map((path) => download(path))))
    .catch(() => undefined);
}

/** For a guest in the hall: one file at a time. A later call finds the finished files in the cache. */
export async function prefetchMemberCode(signal: AbortSignal): Promise<void> {
  const options = { signal, priority: 'low' } as const;
  for (const path of await listFiles(['page', 'workers'], options)) await download(path, options);
}

async function listFiles(
  parts: readonly ('page' | 'workers')[],
  options?: RequestInit,
): Promise<readonly string[]> {
  // The dev server has no list.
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
