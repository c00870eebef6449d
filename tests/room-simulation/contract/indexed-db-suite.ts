/** The contract of IndexedDB, as seats use it. */
import { expect } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { SeatConnection } from '#runtime/tab/storage/seat-connection.ts';
import { deleteSeatDb, openSeatDb, listSeatDatabases } from '#runtime/tab/storage/seat-db.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { dumpDisk, restoreDisk } from '../../formats/seat-disk.ts';
import { waitUntil, type ContractTest } from './platform-test-rig.ts';
import { createIdentity } from '../../setup/identities.ts';

export interface TestSeat {
  readonly id: MemberId;
  readonly connection: SeatConnection;
  /** The reasons that the connection has given for the loss of its database. */
  readonly losses: string[];
}

export async function createSeat(platform: Platform): Promise<TestSeat> {
  const { id } = createIdentity(platform);
  const losses: string[] = [];
  const opened = await SeatConnection.open(platform, id, 'create', (why) => losses.push(why));
  if (!opened.ok) throw new Error(opened.error);
  return { id, connection: opened.connection, losses };
}

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));

export function indexedDbSuite(test: ContractTest): void {
  transactionTests(test);
  connectionTests(test);
  versionTests(test);
}

function transactionTests(test: ContractTest): void {
  test('a committed write is a copy, and a new connection reads it', async ({ platform }) => {
    const { id, connection } = await createSeat(platform);
    const value = { term: 1 };
    const transaction = connection.db.transaction('identity', 'readwrite', {
      durability: 'strict',
    });
    void transaction.store.put(value, 'key');
    value.term = 2;
    transaction.commit();
    await transaction.done;
    connection.close();
    const opened = await openSeatDb(platform, id, 'existing');
    expect(opened.ok && (await opened.db.get('identity', 'key'))).toEqual({ term: 1 });
  });

  test('an abort undoes the writes of its transaction', async ({ platform }) => {
    const { db } = (await createSeat(platform)).connection;
    await db.put('identity', 'old', 'key');
    const transaction = db.transaction('identity', 'readwrite');
    await transaction.store.put('new', 'key');
    transaction.abort();
    await expect(transaction.done).rejects.toMatchObject({ name: 'AbortError' });
    expect(await db.get('identity', 'key')).toBe('old');
  });

  test('`add` refuses a key that exists, and its whole transaction fails', async ({ platform }) => {
    const { db } = (await createSeat(platform)).connection;
    await db.add('identity', 'old', 'taken');
    const { store, done } = db.transaction('identity', 'readwrite');
    const steps = [store.add('new', 'free'), store.add('new', 'taken'), done];
    expect(await Promise.allSettled(steps)).toMatchObject([
      { value: 'free' },
      { reason: { name: 'ConstraintError' } },
      { reason: { name: 'AbortError' } },
    ]);
    expect(await db.getAll('identity')).toEqual(['old']);
  });

  test('transactions run in order, and a range of keys is read in order', async ({ platform }) => {
    const { db } = (await createSeat(platform)).connection;
    const write = (cluster: string, number: number) =>
      db.put('statements', { number, body: cluster }, [cluster, number]);
    const writes = [write('a', 10), write('b', 1), write('a', 9)];
    const keys = db.getAllKeys('statements', IDBKeyRange.bound(['a', 0], ['a', Infinity]));
    await Promise.all(writes);
    expect((await keys).map(([, number]) => number)).toEqual([9, 10]);
  });

  test('a page that ends loses its unfinished transaction', async (rig) => {
    const { db } = (await createSeat(rig.platform)).connection;
    const other = await rig.openPage();
    const otherDb = await resultOf(other.platform.indexedDB().open(db.name));
    const store = otherDb.transaction('identity', 'readwrite').objectStore('identity');
    await resultOf(store.put('first half', 'a'));
    const events: string[] = [];
    store.put('second half', 'b').onerror = () => events.push('error');
    store.transaction.onabort = () => events.push('abort');
    const reading = db.getAll('identity');
    other.end();
    expect([await reading, events]).toEqual([[], []]);
  });
}

function connectionTests(test: ContractTest): void {
  test('a deletion tells open connections, and the seat does not come back', async (rig) => {
    const { platform } = rig;
    const { id, losses } = await createSeat(platform);
    expect(await listSeatDatabases(platform)).toContain(id);
    await waitUntil(rig, async () => (await deleteSeatDb(platform, id)).ok);
    expect(losses).toEqual([expect.stringContaining('deleted in another tab')]);
    expect(await openSeatDb(platform, id, 'existing')).toMatchObject({ ok: false, why: 'lost' });
    expect(await listSeatDatabases(platform)).not.toContain(id);
  });

  test('a closed connection throws InvalidStateError, and a seat opens it again', async (rig) => {
    const { connection, losses } = await createSeat(rig.platform);
    const closed = connection.db;
    const writing = closed.put('identity', 'kept', 'key');
    closed.close();
    await writing;
    await expect(closed.get('identity', 'key')).rejects.toMatchObject({
      name: 'InvalidStateError',
    });
    expect(await connection.use((db) => db.get('identity', 'key'))).toBe('kept');
    expect(losses).toEqual([]);
  });

  test('a connection blocks a deletion until its page ends', async (rig) => {
    const other = await rig.openPage();
    const db = await resultOf(other.platform.indexedDB().open('blocking'));
    const events: string[] = [];
    db.onversionchange = () => events.push('versionchange');
    const deletion = rig.platform.indexedDB().deleteDatabase(db.name);
    for (const type of ['blocked', 'success']) {
      deletion.addEventListener(type, () => events.push(type));
    }
    await waitUntil(rig, () => events.length >= 2);
    expect(events).toEqual(['versionchange', 'blocked']);
    other.end();
    await waitUntil(rig, () => events.includes('success'));
  });
}

function versionTests(test: ContractTest): void {
  test('a disk of another version stays as it is, and open in the tab that uses it', async (rig) => {
    const { platform } = rig;
    const factory = platform.indexedDB();
    const { id } = createIdentity(platform);
    for (const version of [storedFormats.seatDisk.oldest - 1, storedFormats.seatDisk.version + 1]) {
      const disk = { version, stores: { identity: [['seat', 'its key']] } } as const;
      const inUse = await restoreDisk(factory, id, disk);
      const events: string[] = [];
      inUse.onversionchange = () => {
        events.push('versionchange');
        inUse.close();
      };
      const opened = await openSeatDb(platform, id, 'existing');
      expect(opened).toMatchObject({ ok: false, why: 'otherVersion' });
      expect(events).toEqual([]);
      inUse.close();
      expect(await dumpDisk(factory, id)).toEqual(disk);
    }
  });
}
