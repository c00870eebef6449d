/**
 * Puts the code of members into the browser's cache. It uses `fetch`, because an `import()` would also parse and run the
 * code, and because a browser remembers a failed import until the page reloads.
 */
import { browserSubtleCrypto, hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import { isSodiumFile, memberFilesPathOf, type MemberFiles } from './member-files.ts';
import { buildVersion } from './version.ts';

type Parts = readonly (keyof MemberFiles)[];

/** The files that this page has downloaded. */
const cached = new Set<string>();

/** Downloads the files of these parts side by side. Rejects if one fails. */
export async function fetchCode(parts: Parts): Promise<void> {
  await Promise.all((await missingFilesOf(parts)).map((path) => download(path)));
}

/** Downloads the files of these parts in the background, one at a time. Finished files stay cached on abort. */
export async function prefetchCode(parts: Parts, signal: AbortSignal): Promise<void> {
  const options = { signal, priority: 'low' } as const;
  for (const path of await missingFilesOf(parts, options)) await download(path, options);
}

let list: MemberFiles | null = null;

async function missingFilesOf(parts: Parts, options?: RequestInit): Promise<readonly string[]> {
  // Only the build writes the list of files, so the dev server has none.
  if (import.meta.env.DEV) return [];
  const path = memberFilesPathOf(buildVersion);
  const files = (list ??= JSON.parse(
    new TextDecoder().decode(await download(path, options)),
  ) as MemberFiles);
  const needsSodium = !(await hasEd25519(browserSubtleCrypto()));
  // The names may come from a facilitator, so some may be unknown.
  const paths = parts.flatMap((part) => (Object.hasOwn(files, part) ? files[part] : []));
  return [...new Set(paths)].filter(
    (one) => !cached.has(one) && (needsSodium || !isSodiumFile(one)),
  );
}

async function download(path: string, options?: RequestInit): Promise<ArrayBuffer> {
  const response = await fetch(path, options);
  if (!response.ok) throw new Error(`${path} is missing.`);
  const bytes = await response.arrayBuffer();
  cached.add(path);
  return bytes;
}
