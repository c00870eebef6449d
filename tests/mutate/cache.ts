/** What one run leaves for the next: its survivors, and how long each test took. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { repositoryRoot } from './subjects.ts';

const fileOf = (key: string): string =>
  join(repositoryRoot, 'node_modules/.cache/mutate', `${key}.json`);

export function readCache<T>(key: string): T | undefined {
  const file = fileOf(key);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as T) : undefined;
}

export function writeCache(key: string, value: unknown): void {
  const file = fileOf(key);
  mkdirSync(dirname(file), { recursive: true });
  // Another run may read the file at the same time.
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(value));
  renameSync(`${file}.${process.pid}`, file);
}
