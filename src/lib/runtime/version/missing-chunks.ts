/**
 * A tab loads chunks of its code only when it needs them. They may be gone by then: after an upgrade, or without a
 * network. Every such failure is reported here, for one note on the screen.
 */

const reports = new EventTarget();

interface ChunkFailure {
  /** Whether the tab gets over the failure by itself, so that only an upgrade of the site calls for a reload. */
  readonly isHandled: boolean;
}
const unhandled: ChunkFailure = { isHandled: false };

export function reportMissingChunk({ isHandled } = unhandled): void {
  reports.dispatchEvent(new Event(isHandled ? 'handled' : 'missing'));
}

/** Calls `listener` for each chunk that does not load, in the page or in a worker. Returns a function that stops this. */
export function onMissingChunk(listener: (failure: ChunkFailure) => void): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  reports.addEventListener('missing', () => listener(unhandled), { signal });
  reports.addEventListener('handled', () => listener({ isHandled: true }), { signal });
  return () => listening.abort();
}

/** The error message for a code chunk that failed to load through `fetch` rather than `import()`. */
export const chunkLoadErrorText = 'A part of Synod did not load. Reload.';

/**
 * Whether `message` is {@link chunkLoadErrorText}, or that of a failed `import()` in Chromium, Firefox or Safari. Such
 * errors have no class of their own.
 */
export const isChunkLoadFailure = (message: string): boolean =>
  message === chunkLoadErrorText ||
  /dynamically imported module|importing a module script failed/i.test(message);

/** Returns `worker`, and reports if its program does not load. The bundler needs `new Worker(new URL(…))` spelt out. */
export function watchLoading(worker: Worker, scriptFailure = unhandled): Worker {
  worker.addEventListener('error', ({ message }) => {
    // An error event without a message means that the worker's script did not load.
    if (!message) reportMissingChunk(scriptFailure);
    else if (isChunkLoadFailure(message)) reportMissingChunk();
  });
  return worker;
}
