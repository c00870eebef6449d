/** How a page learns that its replica has lost writes (DK3), also if it was the page that ended. */
import { expect, test, vi } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { LostWriteTracker } from '#runtime/room/seats/lost-writes.ts';

const kept = { writes: 1, storedIndex: 0 };

/** Each call of the result is another page on one seat. */
function pages() {
  const records = new Map<string, Json>();
  const seat = {
    get: (key: string) => Promise.resolve({ ok: true, value: records.get(key) } as const),
    put: (key: string, value: Json) => (
      records.set(key, value),
      Promise.resolve({ ok: true } as const)
    ),
  };
  return async (cluster = 'first') => {
    const onLost = vi.fn();
    const writes = new LostWriteTracker(seat, cluster, onLost);
    await writes.load();
    writes.started();
    return { writes, onLost };
  };
}

test('[DK3] a lying disk counts only once a crash has lost a write, and then for the whole epoch', async () => {
  const open = pages();
  const { writes, onLost } = await open();
  writes.crashed();
  writes.started();
  writes.report(kept);
  expect(onLost).not.toHaveBeenCalled();
  writes.crashed();
  expect(writes.unstored).toEqual(kept);
  writes.started();
  writes.report(kept);
  writes.report(null);
  expect(onLost).toHaveBeenCalledTimes(1);
  expect((await open()).writes.hasLost).toBe(true);
  expect((await open('second')).writes.hasLost).toBe(false);
});

test('[DK3] a reload loses the kept writes, unless the disk was repaired', async () => {
  const open = pages();
  const first = await open();
  first.writes.report(kept);
  first.writes.report(null);
  const second = await open();
  expect(second.onLost).not.toHaveBeenCalled();
  second.writes.report(kept);
  expect((await open()).onLost).toHaveBeenCalledTimes(1);
});

test('[DK3] the last report of a terminated worker still counts', async () => {
  const { writes } = await pages()();
  writes.crashed();
  writes.report(kept);
  expect(writes.hasLost).toBe(true);
});
