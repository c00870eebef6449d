import { expect, test } from 'vitest';
import { MemoryStorage, type MemoryDisk } from '#runtime/host/storage/storage.ts';
import { persistAsync, startOnDisk, storageContract } from './storage-contract.ts';
import { putWrite } from './storage-entries.ts';

storageContract(
  'storage in memory',
  () => {
    const disk: MemoryDisk = new Map();
    return Promise.resolve({
      open: () => new MemoryStorage(disk),
      dispose: () => Promise.resolve(),
    });
  },
  200,
);

test('a write in memory takes the configured time, and a crash before that loses it', async () => {
  const disk: MemoryDisk = new Map();
  const later: (() => void)[] = [];
  const storage = new MemoryStorage(disk, (run) => later.push(run));
  await storage.load();
  const done = persistAsync(storage, [putWrite('term', 1)]);
  expect((await startOnDisk({ open: () => new MemoryStorage(new Map(disk)) })).found).toEqual([]);
  for (const run of later) run();
  expect(await done).toEqual({ ok: true });
  expect((await startOnDisk({ open: () => new MemoryStorage(disk) })).found).toEqual([['term', 1]]);
});
