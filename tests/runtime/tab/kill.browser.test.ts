import { expect, test } from 'vitest';
import { SeatDisk } from '#runtime/tab/storage/disk.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { cluster, newSeat } from './seats-for-tests.ts';
import type { Progress } from './writer.worker.ts';

const lives = 25;

test(`a replica killed during its writes, ${lives} times, keeps every acknowledged write`, async () => {
  const { id, records } = await newSeat();
  records.close();
  let writes = 0;
  for (let life = 0; life < lives; life++) {
    const worker = new Worker(new URL('./writer.worker.ts', import.meta.url), { type: 'module' });
    let last: Progress = { found: -1, acknowledged: -1 };
    await new Promise<void>((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<Progress | string>) => {
        if (typeof data === 'string') return reject(new Error(data));
        last = data;
        // Kill it at a random moment after its first write, however long that takes.
        if (data.acknowledged === data.found + 1) setTimeout(resolve, Math.random() * 30);
      };
      worker.postMessage({ id, cluster });
    });
    worker.terminate();
    const { acknowledged } = last;

    const disk = new SeatDisk(browserThread, id, cluster);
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
  expect(writes).toBeGreaterThanOrEqual(lives);
  expect(await deleteSeatDb(browserThread, id)).toEqual({ ok: true });
});
