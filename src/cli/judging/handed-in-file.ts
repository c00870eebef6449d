/**
 * Reads a file that a student has handed in. git and tar keep symbolic links, and the link to a failure contains the
 * file. So a symbolic link could bring its student any file of the teacher, or of another student.
 */
import { lstatSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { BadArgumentsError, readFileBounded, unreadableFileError } from '../command-support.ts';

/** `path`, and all folders above it. It must be absolute. */
const pathsUpFrom = (path: string): string[] =>
  dirname(path) === path ? [path] : [path, ...pathsUpFrom(dirname(path))];

/**
 * The folders on the way to `path` that a student may have made. Nothing says where the handed-in folder begins, so
 * these are all but the system's, such as /tmp on macOS, and those on the way to the teacher's own.
 */
function foreignFoldersOf(path: string, currentFolder: string): string[] {
  const own = [currentFolder, homedir(), tmpdir()].flatMap((folder) =>
    pathsUpFrom(resolve(folder)),
  );
  const belowTopLevel = pathsUpFrom(path).slice(1, -2);
  return belowTopLevel.filter((folder) => !own.includes(folder));
}

/** A sentence; `null` if the file may be read. */
function whyRefused(path: string, currentFolder: string): string | null {
  const link = foreignFoldersOf(path, currentFolder).find((folder) =>
    lstatSync(folder).isSymbolicLink(),
  );
  if (link) {
    return `The folder ${link} is a symbolic link: if you made it yourself, name the folder that it leads to.`;
  }
  const stats = lstatSync(path);
  if (stats.isSymbolicLink())
    return 'The file is a symbolic link, which the judge does not follow.';
  // A named pipe would keep the judge waiting for ever.
  return stats.isFile() ? null : 'This is no regular file, so the judge does not read it.';
}

/**
 * @param file absolute, or relative to `currentFolder`
 * @throws BadArgumentsError if it is refused or cannot be read, OverBudgetError if it is too large
 */
export function readHandedInFile(file: string, currentFolder: string): string {
  const path = resolve(currentFolder, file);
  let refusal: string | null;
  try {
    refusal = whyRefused(path, currentFolder);
  } catch (error) {
    throw unreadableFileError(path, error);
  }
  if (refusal) throw new BadArgumentsError(refusal);
  return new TextDecoder().decode(readFileBounded(path, inputBudgets.sourceFile.bytesMax));
}
