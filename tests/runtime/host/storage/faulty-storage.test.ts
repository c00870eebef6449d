/** A slow or lying disk over a storage in memory, and what it keeps. tests/runtime/tab/disk.browser.test.ts has IndexedDB. */
import { expect, test } from 'vitest';
import { DiskCache, storedLogIndexOf, type LogSummary } from '#runtime/host/storage/disk-cache.ts';
import { MemoryStorage, type MemoryDisk } from '#runtime/host/storage/storage.ts';
import { faultyStorageContract } from './faulty-storage-contract.ts';
import { deleteRangeWrite, logEntryKey, putWrite } from './storage-entries.ts';

function inMemory() {
  const disk: MemoryDisk = new Map();
  return Promise.resolve({ open: () => new MemoryStorage(disk) });
}

faultyStorageContract('a faulty disk in memory', inMemory, 40);

test('[DK2] a lying disk keeps no more than the state, however long it lies', () => {
  const cache = new DiskCache();
  for (let index = 1; index <= 2_000; index++) {
    cache.add([putWrite('term', index), putWrite(logEntryKey(index), 'x')]);
    if (index % 10 === 0)
      cache.add([deleteRangeWrite(logEntryKey(index - 10), logEntryKey(index))]);
  }
  expect(cache.writes).toEqual([
    deleteRangeWrite(logEntryKey(0), logEntryKey(2_000)),
    putWrite('term', 2_000),
    putWrite(logEntryKey(2_000), 'x'),
  ]);
});

/** The terms of the entries from index `first` on. */
function log(first: number, ...terms: number[]): LogSummary {
  const entries = terms.map(
    (term, i) => ({ index: first + i, term, kind: 'noop', batch: {} }) as const,
  );
  return { log: entries, lastIndex: first + terms.length - 1 };
}

test.each([
  ['was empty', log(1), log(1, 1, 1), 0],
  ['has grown', log(1, 1, 1), log(1, 1, 1, 1), 2],
  ['has a replaced entry', log(1, 1, 1, 1), log(1, 1, 2, 2), 1],
  ['has grown out of sight', log(1, 1, 1), log(30, 1, 1), 2],
])('[DK6] the really stored part of a log that %s', (_, stored, now, index) => {
  expect(storedLogIndexOf(stored, now)).toBe(index);
});
