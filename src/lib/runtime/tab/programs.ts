/** Fetches the workers' programs before the first epoch, because the server may be gone by then. */
import client from './client/client.worker.ts?worker&url';
import replica from './replica/replica.worker.ts?worker&url';

/** Puts them into the browser's cache for the workers. */
export function fetchPrograms(): void {
  const fetched = new Set<string>();
  // If this fails, the replica itself reports that its program failed to load.
  for (const url of [client, replica]) void fetchModule(url, fetched).catch(() => undefined);
}

/** Fetches a module and, as the build splits programs into files, those that it imports by relative paths. */
async function fetchModule(url: string, fetched: Set<string>): Promise<void> {
  if (fetched.has(url)) return;
  fetched.add(url);
  const response = await fetch(url);
  const imports = (await response.text()).matchAll(/\bfrom\s*["'](\.[^"']+)["']/g);
  for (const [, path] of imports)
    await fetchModule(new URL(path ?? '', response.url).href, fetched);
}
