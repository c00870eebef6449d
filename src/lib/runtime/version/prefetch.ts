/**
 * Puts the code of members into the browser's cache. It uses `fetch`, because an `import()` would also parse and run the
 * code, and because a browser remembers a failed import until the page reloads.
 */
import { browserSubtleCrypto, hasEd25519 } from '#runtime/host/crypto/ed25519.ts';
import { isSodiumFile, memberFilesPathOf, type MemberFiles } from './member-files.ts';
import { download } from './retry.ts';
import { buildVersion } from './version.ts';

type Parts = readonly (keyof MemberFiles)[];

/** The downloads of this page that have succeeded or are under way, by path. */
const downloads = new Map<string, Promise<void>>();
let list: Promise<MemberFiles> | null = null;

/** Downloads the files of these parts side by side. Rejects if one fails. */
export async function fetchCode(parts: Parts): Promise<void> {
  await Promise.all((await filesOf(parts)).map(downloadOnce));
}

/** Downloads the files of these parts in the background, one at a time. Finished files stay cached on abort. */
export async function prefetchCode(parts: Parts, signal: AbortSignal): Promise<void> {
  for (const path of await filesOf(parts)) {
    // Nobody else waits for this download, because it may be aborted.
    await (downloads.get(path) ?? bytesOf(path, { signal, priority: 'low' }));
    downloads.set(path, Promise.resolve());
  }
}

async function filesOf(parts: Parts): Promise<readonly string[]> {
  // Only the build writes the list of files, so the dev server has none.
  if (import.meta.env.DEV) return [];
  const [files, isNative] = await Promise.all([
    (list ??= readList()),
    hasEd25519(browserSubtleCrypto()),
  ]);
  // The names may come from a facilitator, so some may be unknown.
  const paths = parts.flatMap((part) => (Object.hasOwn(files, part) ? files[part] : []));
  return isNative ? paths.filter((path) => !isSodiumFile(path)) : paths;
}

async function readList(): Promise<MemberFiles> {
  try {
    const bytes = await bytesOf(memberFilesPathOf(buildVersion));
    return JSON.parse(new TextDecoder().decode(bytes)) as MemberFiles;
  } catch (error) {
    list = null;
    throw error;
  }
}

function downloadOnce(path: string): Promise<void> {
  const known = downloads.get(path);
  if (known) return known;
  // The map must not keep the file's bytes.
  const started = bytesOf(path).then(() => undefined);
  downloads.set(path, started);
  started.catch(() => downloads.delete(path));
  return started;
}

async function bytesOf(path: string, options?: RequestInit): Promise<ArrayBuffer> {
  const answer = await download(path, options);
  if (typeof answer === 'number') throw new Error(`${path} is missing.`);
  return answer;
}
