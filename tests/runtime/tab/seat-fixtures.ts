/** Seats with a database but without a page, for tests of the disk. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { SeatRecords } from '#runtime/tab/storage/seat-records.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { createIdentity } from '../../setup/identities.ts';

export const testClusterId = 'c'.repeat(64);

/** A new seat's id and its open records. */
export async function createTestSeat(): Promise<{ id: MemberId; records: SeatRecords }> {
  const { id, publicKey, secretKey } = createIdentity(browserThreadPlatform);
  const created = await SeatRecords.create(browserThreadPlatform, {
    id,
    secretKey: bytesToHex(secretKey),
    publicKey: bytesToHex(publicKey),
    name: 'Ana',
    room: 'TEST',
    role: 'member',
    pageIncarnation: 1,
    replicaIncarnation: 0,
    createdAt: 0,
    lastSeen: 0,
  });
  if (!created.ok) throw new Error(created.error);
  return { id, records: created.records };
}

/** Opens the seat's database directly, to inspect or damage it. */
export function openRawSeatDb(id: MemberId): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(`synod-seat-${id}`);
    request.onsuccess = () => {
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = () => reject(request.error as DOMException);
  });
}

/** Runs `work` in one transaction on the journal, and closes the database. */
export async function inJournalTransaction<T>(
  id: MemberId,
  work: (journal: IDBObjectStore) => IDBRequest<T>,
): Promise<T> {
  const db = await openRawSeatDb(id);
  try {
    return await new Promise<T>((resolve, reject) => {
      const transaction = db.transaction('journal', 'readwrite');
      const request = work(transaction.objectStore('journal'));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error as DOMException);
    });
  } finally {
    db.close();
  }
}
