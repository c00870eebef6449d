/**
 * Reads a student's file, and refuses symbolic and hard links, which can survive in git and tar. The URL of a failed run
 * contains the judged source. A link could therefore leak any file of the teacher or of another student.
 */
import { constants, lstatSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { readSourceText } from '#runtime/budget/input-file.ts';
import { BadArgumentsError } from '../command-support.ts';
import { unreadableFileError, withFile } from '../read-file.ts';

/** `path`, and all folders above it. It must be absolute. */
const pathsUpFrom = (path: string): string[] =>
  dirname(path) === path ? [path] : [path, ...pathsUpFrom(dirname(path))];

/**
 * The ancestors of `path` that a student may have created. We trust only the current, home and temporary folders with
 * their ancestors, and the system's top-level folders (on macOS, /tmp is a symbolic link).
 */
function untrustedFoldersOf(path: string, currentFolder: string): string[] {
  const own = [currentFolder, homedir(), tmpdir()].flatMap((folder) =>
    pathsUpFrom(resolve(folder)),
  );
  const current = resolve(currentFolder);
  // On Windows, or if the current folder is the root, a top-level folder may also come from a student.
  const isTopLevelOfSystem = process.platform !== 'win32' && dirname(current) !== current;
  const folders = pathsUpFrom(path).slice(1, isTopLevelOfSystem ? -2 : -1);
  return folders.filter((folder) => !own.includes(folder));
}

/** Returns the reason to refuse the file, or `null` if it may be read. */
function whyRefused(path: string, currentFolder: string): string | null {
  const link = untrustedFoldersOf(path, currentFolder).find((folder) =>
    lstatSync(folder).isSymbolicLink(),
  );
  if (link) {
    return `The folder ${link} is a symbolic link: if you made it yourself, name the folder that it leads to.`;
  }
  const stats = lstatSync(path);
  if (stats.isSymbolicLink())
    return 'The file is a symbolic link, which the judge does not follow.';
  // A named pipe would keep the judge waiting for ever.
  if (!stats.isFile()) return 'This is no regular file, so the judge does not read it.';
  return stats.nlink > 1
    ? 'The file has a second name (a hard link), so it may be the file of somebody else. If you trust it, judge a copy.'
    : null;
}

/**
 * @param file absolute, or relative to `currentFolder`
 * @throws BadArgumentsError if it is refused or cannot be read, OverBudgetError if it is too large,
 * FileContentError if it is no text
 */
export async function readHandedInFile(file: string, currentFolder: string): Promise<string> {
  const path = resolve(currentFolder, file);
  let refusal: string | null;
  try {
    refusal = whyRefused(path, currentFolder);
  } catch (error) {
    throw unreadableFileError(path, error);
  }
  if (refusal) throw new BadArgumentsError(refusal);
  // A link or a pipe may have replaced the file after the check above. Windows ignores these flags.
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  return withFile(path, readSourceText, flags);
}
