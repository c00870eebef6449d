import { afterEach, describe, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { SeatDisk } from '#runtime/tab/storage/disk.ts';
import type { JournalRecord } from '#runtime/tab/storage/journal.ts';
import { deleteSeatDb } from '#runtime/tab/storage/seat-db.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { faultyStorageContract } from '../host/storage/faulty-storage-contract.ts';
import { persistAsync, startOnDisk, storageContract } from '../host/storage/storage-contract.ts';
import { deleteRangeWrite, logEntryKey, putWrite } from '../host/storage/storage-entries.ts';
import {
  testClusterId,
  inJournalTransaction,
  createTestSeat,
  openRawSeatDb,
} from './seat-fixtures.ts';

const made: MemberId[] = [];
afterEach(async () => {
  for (const id of made.splice(0))
    expect(await deleteSeatDb(browserThreadPlatform, id)).toEqual({ ok: true });
});

/** A seat whose page has closed its records; `open` starts its replica. */
async function seat(): Promise<{ id: MemberId; open: () => SeatDisk }> {
  const { id, records } = await createTestSeat();
  records.close();
  made.push(id);
  return { id, open: () => new SeatDisk(browserThreadPlatform, id, testClusterId) };
}

storageContract(
  'storage in IndexedDB',
  async () => {
    const { open } = await seat();
    return { open, dispose: () => Promise.resolve() };
  },
  10,
);

faultyStorageContract('a faulty disk in IndexedDB', seat, 5);

const load = (disk: SeatDisk): ReturnType<SeatDisk['load']> =>
  disk.load().finally(() => disk.close());
const journalKeys = (id: MemberId): Promise<IDBValidKey[]> =>
  inJournalTransaction(id, (journal) => journal.getAllKeys());

/** Writes `count` records, one call each. */
async function write(open: () => SeatDisk, count: number): Promise<void> {
  const { storage } = await startOnDisk({ open });
  for (let index = 0; index < count; index++)
    await persistAsync(storage, [putWrite(logEntryKey(index), index), putWrite('term', index)]);
  storage.close();
}

describe('speed', () => {
  test('a call reaches the database before it returns, as one record, however many writes it has', async () => {
    const { id, open } = await seat();
    const { storage } = await startOnDisk({ open });
    const add = vi.spyOn(IDBObjectStore.prototype, 'add');
    const done = persistAsync(
      storage,
      Array.from({ length: 64 }, (_, i) => putWrite(logEntryKey(i), 'x')),
    );
    expect(add).toHaveBeenCalledTimes(1);
    add.mockRestore();
    await done;
    storage.close();
    expect(await journalKeys(id)).toEqual([[testClusterId, 0]]);
  });

  test('every transaction requests strict durability', async () => {
    const { open } = await seat();
    const { storage } = await startOnDisk({ open });
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    await persistAsync(storage, [putWrite('vote', 'ana')]);
    const asked = transaction.mock.calls;
    transaction.mockRestore();
    expect(asked).toEqual([['journal', 'readwrite', { durability: 'strict' }]]);
    storage.close();
  });

  test('a write of one seat does not wait for a transaction of another', async () => {
    const mine = await seat();
    const other = await seat();
    const slow = await openRawSeatDb(other.id);
    const busy = keepBusy(slow.transaction('journal', 'readwrite'));
    const { storage } = await startOnDisk(mine);
    expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual({ ok: true });
    expect(busy.over).toBe(false);
    busy.stop();
    slow.close();
    storage.close();
  });
});

/** Keeps a transaction open with endless requests. */
function keepBusy(transaction: IDBTransaction): { over: boolean; stop(): void } {
  let stopped = false;
  const busy = { over: false, stop: () => void (stopped = true) };
  const again = (): void => {
    if (!stopped) transaction.objectStore('journal').get('nothing').onsuccess = again;
  };
  transaction.oncomplete = () => (busy.over = true);
  again();
  return busy;
}

describe('a long journal', () => {
  test('is compacted when it is read, keeps its state, and can be continued', async () => {
    const { id, open } = await seat();
    await write(open, 1_001);
    const { storage: cut } = await startOnDisk({ open });
    const folded = await journalKeys(id);
    expect(folded.length).toBeLessThan(10);
    expect(folded[0]).toEqual([testClusterId, 1_001]);
    await persistAsync(cut, [
      deleteRangeWrite(logEntryKey(500), logEntryKey(2_000)),
      putWrite('term', 'after'),
    ]);
    cut.close();
    const { storage, found } = await startOnDisk({ open });
    storage.close();
    expect(found).toHaveLength(501);
    expect(found.at(-1)).toEqual(['term', 'after']);
    expect(found[499]).toEqual([logEntryKey(499), 499]);
  });

  test('loses nothing if the compaction is interrupted', async () => {
    const { id, open } = await seat();
    await write(open, 1_001);
    const add = vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementation(function (
      this: IDBObjectStore,
    ) {
      this.transaction.abort();
      throw new DOMException('power cut', 'AbortError');
    });
    const { storage, found } = await startOnDisk({ open });
    add.mockRestore();
    expect(found).toHaveLength(1_002);
    // It was not compacted, and continues at the same record.
    expect(await persistAsync(storage, [putWrite('term', 'on')])).toEqual({ ok: true });
    storage.close();
    expect(await journalKeys(id)).toHaveLength(1_002);
    const again = await startOnDisk({ open });
    again.storage.close();
    expect(again.found.at(-1)).toEqual(['term', 'on']);
  });

  test('of one epoch is not changed by the compaction of another', async () => {
    const { id, open } = await seat();
    const earlier = new SeatDisk(browserThreadPlatform, id, 'b'.repeat(64));
    await earlier.load();
    await persistAsync(earlier, [putWrite('term', 'earlier')]);
    earlier.close();
    await write(open, 1_001);
    await load(open());
    const read = await load(new SeatDisk(browserThreadPlatform, id, 'b'.repeat(64)));
    expect(read.ok && [...read.durable]).toEqual([['term', 'earlier']]);
  });
});

describe('damage', () => {
  test('a changed record is detected, and the disk is not used', async () => {
    const { id, open } = await seat();
    await write(open, 3);
    const record = (await inJournalTransaction(id, (journal) =>
      journal.get([testClusterId, 1]),
    )) as JournalRecord;
    const body = record.body.replace('1', '2');
    await inJournalTransaction(id, (journal) =>
      journal.put({ ...record, body }, [testClusterId, 1]),
    );
    const disk = open();
    expect(await disk.load()).toMatchObject({ ok: false, damaged: true });
    expect(await persistAsync(disk, [putWrite('term', 9)])).toMatchObject({ ok: false });
  });

  test('a missing record at the start or in the middle is detected', async () => {
    for (const number of [0, 1]) {
      const { id, open } = await seat();
      await write(open, 3);
      await inJournalTransaction(id, (journal) => journal.delete([testClusterId, number]));
      expect(await load(open())).toMatchObject({ ok: false, damaged: true });
    }
  });

  test('a seat without its database is lost; it never gets an empty disk with the old key', async () => {
    const { id, open } = await seat();
    await write(open, 3);
    await deleteSeatDb(browserThreadPlatform, id);
    expect(await load(open())).toMatchObject({ ok: false, damaged: true });
    const names = (await indexedDB.databases()).map(({ name }) => name);
    expect(names).not.toContain(`synod-seat-${id}`);
  });
});

/** Chromium's storage buckets, which TypeScript does not know yet. */
interface StorageBuckets {
  open(name: string, options: { quota: number }): Promise<{ indexedDB: IDBFactory }>;
  delete(name: string): Promise<void>;
}

/** Text that a database cannot compress. */
function noise(characters: number): string {
  let text = '';
  while (text.length < characters) text += Math.random().toString(36).slice(2);
  return text.slice(0, characters);
}

describe('a disk that fails', () => {
  test('reports that it is full, and accepts nothing more until it is opened again', async () => {
    // A storage bucket of Chromium has its own quota, and so real errors.
    const buckets = (navigator as unknown as { storageBuckets: StorageBuckets }).storageBuckets;
    const bucket = await buckets.open('small', { quota: 200_000 });
    vi.stubGlobal('indexedDB', bucket.indexedDB);
    try {
      const { id, open } = await seat();
      const { storage } = await startOnDisk({ open });
      expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual({ ok: true });
      const full = persistAsync(storage, [putWrite('vote', noise(1_000_000))]);
      const behind = persistAsync(storage, [putWrite('term', 3)]);
      const refused = { ok: false, error: expect.stringContaining('full') };
      expect([await full, await behind]).toEqual([refused, refused]);
      expect(await persistAsync(storage, [putWrite('term', 4)])).toEqual(refused);
      const again = await startOnDisk({ open });
      expect(again.found).toEqual([['term', 1]]);
      again.storage.close();
      await deleteSeatDb(browserThreadPlatform, id);
    } finally {
      vi.unstubAllGlobals();
      await buckets.delete('small');
    }
  });

  test('a seat that is deleted while its replica runs refuses the next write with a reason', async () => {
    const { id, open } = await seat();
    const { storage } = await startOnDisk({ open });
    expect(await deleteSeatDb(browserThreadPlatform, id)).toEqual({ ok: true });
    expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual({
      ok: false,
      error: expect.stringContaining('deleted in another tab'),
    });
  });

  test('a second replica on the same disk is stopped by its first write', async () => {
    const { open } = await seat();
    const first = await startOnDisk({ open });
    const second = await startOnDisk({ open });
    expect(await persistAsync(first.storage, [putWrite('vote', 'ana')])).toEqual({ ok: true });
    expect(await persistAsync(second.storage, [putWrite('vote', 'ben')])).toEqual({
      ok: false,
      error: expect.stringContaining('Another replica'),
    });
    for (const { storage } of [first, second]) storage.close();
    expect((await startOnDisk({ open })).found).toEqual([['vote', 'ana']]);
  });

  test('if the browser aborts a transaction, it and all waiting writes are refused', async () => {
    const { open } = await seat();
    const { storage } = await startOnDisk({ open });
    const commit = vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (
      this: IDBTransaction,
    ) {
      this.abort();
    });
    const outcomes = await Promise.all(
      [1, 2, 3].map((term) => persistAsync(storage, [putWrite('term', term)])),
    );
    commit.mockRestore();
    expect(outcomes.map(({ ok }) => ok)).toEqual([false, false, false]);
    storage.close();
    expect((await startOnDisk({ open })).found).toEqual([]);
  });
});

describe("Safari's UnknownError", () => {
  const loseConnection = (): never => {
    throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
  };
  const advisesReload = { ok: false, error: expect.stringContaining('reload the tab') };
  afterEach(() => void vi.restoreAllMocks());

  test('does not stop a start, or a transaction that has begun', async () => {
    const { id, open } = await seat();
    vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementationOnce(loseConnection);
    const { storage } = await startOnDisk({ open });
    vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementationOnce(loseConnection);
    expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual({ ok: true });
    storage.close();
    expect(await journalKeys(id)).toHaveLength(1);
  });

  test('after a commit stores nothing twice, and blames no second replica', async () => {
    const { id, open } = await seat();
    const { storage } = await startOnDisk({ open });
    vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementationOnce(function (
      this: IDBTransaction,
    ) {
      this.commit();
      this.oncomplete = this.onabort;
      loseConnection();
    });
    expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual(advisesReload);
    expect(await journalKeys(id)).toHaveLength(1);
  });

  test('on the new connection too ends with the advice to reload', async () => {
    const { storage } = await startOnDisk(await seat());
    vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(loseConnection);
    expect(await persistAsync(storage, [putWrite('term', 1)])).toEqual(advisesReload);
  });
});
