/**
 * Resolves the paths on the command lines of `npm start`, `npm run synod` and `npm run lab`. This file is in `signaling`
 * because the Docker image has no `src`.
 */
import { resolve } from 'node:path';

const scriptsWithPaths = ['start', 'synod', 'lab'];

/**
 * The folder in which the user typed the command. npm runs a script in the project's folder, and passes the original one
 * as INIT_CWD. We ignore an INIT_CWD that this process has only inherited from another script, such as `npm test`.
 */
export function typedFolder(): string {
  const { INIT_CWD: folder, npm_lifecycle_event: script = '' } = process.env;
  return folder && scriptsWithPaths.includes(script) ? folder : process.cwd();
}

/** Makes a path from the command line absolute. Use it as the parser of every option or argument that takes a path. */
export const resolveTypedPath = (path: string): string => resolve(typedFolder(), path);
