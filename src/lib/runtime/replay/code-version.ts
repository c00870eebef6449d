/** Computes the version of the protocols' code from its files, for the build and for commands. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';

const folder = new URL('../../../../protocols/', import.meta.url);

/** Hashes the TypeScript files in `protocols/`, except hidden ones, to 16 hex digits: the same on every system. */
export function computeCodeVersion(): string {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /(^|\/)[^./][^/]*\.ts$/.test(path));
  const hash = createHash('sha256');
  for (const file of files.sort()) {
    hash.update(`${file}\n`).update(readFileSync(new URL(file, folder)));
  }
  return hash.digest('hex').slice(0, 16);
}
