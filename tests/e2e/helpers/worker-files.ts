/** The files of the workers in the build. Paths begin with `build/`. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parse } from 'acorn';
import { listFilesUnder } from '#cli/setup/files.mjs';
import type { MemberFiles } from '#runtime/version/member-files.ts';
import { present } from '../../setup/present.ts';

export const listWorkerFiles = (): string[] =>
  listFilesUnder('build/_app/immutable/workers').filter((file) => file.endsWith('.js'));

/** The build's list. Its paths do not begin with `build/`. */
export function readMemberFiles(): MemberFiles {
  const list = listFilesUnder('build/_app/immutable').find((file) =>
    file.includes('/member-files.'),
  );
  return JSON.parse(readFileSync(present(list), 'utf8')) as MemberFiles;
}

export function staticImportsOf(file: string): string[] {
  const code = readFileSync(file, 'utf8');
  return parse(code, { ecmaVersion: 'latest', sourceType: 'module' }).body.flatMap((node) =>
    'source' in node && node.source
      ? posix.join(posix.dirname(file), String(node.source.value))
      : [],
  );
}

/** All files that a worker needs to start. */
export function startFilesOf(worker: 'replica' | 'client'): string[] {
  const entry = listWorkerFiles().find((file) => file.includes(`/${worker}.worker`));
  const files = new Set([present(entry)]);
  for (const file of files) for (const imported of staticImportsOf(file)) files.add(imported);
  return [...files];
}
