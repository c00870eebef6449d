/** The Web Lock by which any tab pauses the download of the offline copy. The browser frees it when that tab closes. */

/** Tabs hold this lock in shared mode while something more urgent waits. */
export const copyPauseLock = 'synod-pause-offline-copy';

/** Resolves when no tab holds the lock. */
export const untilCopyMayRun = (signal?: AbortSignal): Promise<void> =>
  navigator.locks.request(copyPauseLock, signal ? { signal } : {}, () => undefined);
