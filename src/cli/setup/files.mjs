/** Lists the project's files, with the same paths and in the same order on every system. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const projectRoot = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * The names in a folder, sorted. Hidden ones are left out, such as the `.DS_Store` of macOS.
 * @param {string} folder absolute, or relative to the project's folder
 */
export const listFolder = (folder) =>
  readdirSync(resolve(projectRoot, folder))
    .filter((name) => !name.startsWith('.'))
    .sort();

/**
 * Lists the files under `path` recursively, except hidden ones. Each result starts with `path` and uses `/` as its
 * separator. The list is empty if `path` does not exist.
 * @param {string} path absolute, or relative to the project's folder
 * @returns {string[]}
 */
export function listFilesUnder(path) {
  if (!existsSync(resolve(projectRoot, path))) return [];
  if (!statSync(resolve(projectRoot, path)).isDirectory()) return [path];
  return listFolder(path).flatMap((name) => listFilesUnder(`${path}/${name}`));
}
