import { expect, test } from 'vitest';
import { SeatDisk } from '#runtime/tab/storage/disk.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { testClusterId, createTestSeat } from './seat-fixtures.ts';
import type { DiskWriterProgress } from './writer.worker.ts';

const incarnations = 25;

test(`a replica killed during its writes, ${incarnations} times, keeps every acknowledged write`, async () => {
  const { id, records } = await createTestSeat();
  records.close();
  let writes = 0;
  for (let incarnation = 0; incarnation < incarnations; incarnation++) {
    const worker = new Worker(new URL('./writer.worker.ts', import.meta.url), { type: 'module' });
    let last: DiskWriterProgress = { found: -1, acknowledged: -1 };
    await new Promise<void>((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<DiskWriterProgress | string>) => {
        if (typeof data === 'string') return reject(new Error(data));
        last = data;
        // Kill it at a random moment after its first write, however long that takes.
        if (data.acknowledged === data.found + 1) setTimeout(resolve, Math.random() * 30);
      };
      worker.postMessage({ id, cluster: testClusterId });
    });
    worker.terminate();
    const { acknowledged } = last;

    const disk = new SeatDisk(browserThreadPlatform, id, testClusterId);
    const loaded = await disk.load();
    if (!loaded.ok) throw new Error(loaded.error);
    const kept = loaded.durable.get('count') as number;
    expect(kept).toBeGreaterThanOrEqual(acknowledged);
    // Each call wrote three records. Either all or none must be there.
    expect(loaded.durable.get('twice')).toBe(2 * kept);
    expect(loaded.durable.has(`log/${String(kept).padStart(16, '0')}`)).toBe(true);
    expect(loaded.durable.size).toBe(kept + 2);
    writes = kept;
    disk.close();
  }
  expect(writes).toBeGreaterThanOrEqual(incarnations);
  expect(await deleteSeatDb(browserThreadPlatform, id)).toEqual({ ok: true });
});
