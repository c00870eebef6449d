/** Tests whether this browser's disk supports the writes that a replica needs, and how long they take. */
import { deleteDB, openDB, wrap } from 'idb';
import type { Platform } from '#runtime/platform/platform.ts';

const probeName = 'synod-trial';

/** Whether the browser refuses storage to this page, because of a setting for site data or a private window. */
export async function isStorageRefused(platform: Platform): Promise<boolean> {
  try {
    (await wrap(platform.indexedDB().open(probeName)))?.close();
    await wrap(platform.indexedDB().deleteDatabase(probeName));
    return false;
  } catch {
    return true;
  }
}

/** The latency of a durable 256-byte write in ms, as the best of five; `null` if writing fails. Leaves no data behind. */
export async function measureDiskWrite(): Promise<number | null> {
  try {
    const db = await openDB(probeName, 1, {
      upgrade: (fresh) => void fresh.createObjectStore(probeName),
    });
    try {
      let best = Infinity;
      for (let i = 0; i < 5; i++) {
        const startedAt = performance.now();
        const transaction = db.transaction(probeName, 'readwrite', { durability: 'strict' });
        await transaction.store.put(new Uint8Array(256), i);
        await transaction.done;
        best = Math.min(best, performance.now() - startedAt);
      }
      return best;
    } finally {
      db.close();
      await deleteDB(probeName);
    }
  } catch {
    return null;
  }
}
