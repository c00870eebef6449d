/** Replaces the helpers in which Vite wraps each `import()` of the page: see `loading-plugin.ts`. */
import { reportMissingChunk } from './missing-chunks.ts';
import { loadPageFiles, reloadIfFailureIsRemembered } from './page-files.ts';

/** @param files all that the import needs, relative to `importer` */
export async function importWithRetry<T>(
  importing: () => Promise<T>,
  files: readonly string[] = [],
  importer?: string,
): Promise<T> {
  try {
    await loadPageFiles(files.map((file) => new URL(file, importer).href));
    return await importing();
  } catch (error) {
    reportMissingChunk();
    reloadIfFailureIsRemembered();
    throw error;
  }
}

/** For an import whose code goes on in `then`. Vite returns that code as a function, so that its errors are not reported. */
export const importThunk = <T>(...load: Parameters<typeof importWithRetry<() => T>>): Promise<T> =>
  importWithRetry(...load).then((thunk) => thunk());
