/** The part of the page's inline start script that loads its first files. `start-script.mjs` bundles it. */
import { showLoadNote } from './load-note.ts';
import { loadPageFiles, reloadIfFailureIsRemembered } from './page-files.ts';

/** Loads `files`, and then calls `start`. Says so if either fails, because nothing else could. */
export async function startPage(
  files: readonly string[],
  start: () => Promise<void>,
): Promise<void> {
  try {
    await loadPageFiles(files.map((file) => new URL(file, location.href).href));
    await start();
  } catch (error) {
    showLoadNote('Synod did not load.', 'Check your network, and reload this page.');
    reloadIfFailureIsRemembered();
    throw error;
  }
}
