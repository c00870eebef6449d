/** Writes as fast as its disk allows, with two calls in flight, until it is terminated. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { SeatDisk } from '#runtime/tab/storage/disk.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { logEntryKey, putWrite } from '../host/storage/storage-entries.ts';

export interface DiskWriterProgress {
  /** Count found on the disk at the start, and the last one acknowledged since. */
  readonly found: number;
  readonly acknowledged: number;
}

self.onmessage = async ({ data }: MessageEvent<{ id: MemberId; cluster: string }>) => {
  const disk = new SeatDisk(browserThreadPlatform, data.id, data.cluster);
  const loaded = await disk.load();
  if (!loaded.ok) return self.postMessage(loaded.error);
  const found = (loaded.durable.get('count') as number | undefined) ?? 0;
  let count = found;
  const next = (): void => {
    count += 1;
    const mine = count;
    const writes = [
      putWrite('count', mine),
      putWrite(logEntryKey(mine), 'x'.repeat(200)),
      putWrite('twice', 2 * mine),
    ];
    disk.persist(writes, (outcome) => {
      if (!outcome.ok) return self.postMessage(outcome.error);
      self.postMessage({ found, acknowledged: mine } satisfies DiskWriterProgress);
      next();
    });
  };
  next();
  next();
};
