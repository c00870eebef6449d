/**
 * Keeps the file that a tab plays, so that the player outlasts a reload. The tab's storage names it, and a database has
 * it. A closed tab cannot delete its file, so only the newest few are kept.
 */
import { deleteDB, openDB, type IDBPDatabase } from 'idb';
import { tabStorage } from '#runtime/platform/site-data.ts';

const playedFileKey = 'synod-played-run';
const databaseName = 'synod-played-runs';
const storeName = 'files';
const filesMax = 4;

/** A browser without a database, or with a full one, plays the file all the same. */
async function withFiles<T>(work: (db: IDBPDatabase) => Promise<T>): Promise<T | undefined> {
  let db: IDBPDatabase | undefined;
  try {
    db = await openDB(databaseName, 1, { upgrade: (one) => void one.createObjectStore(storeName) });
    return await work(db);
  } catch {
    return undefined;
  } finally {
    db?.close();
  }
}

export async function keepPlayedFile(file: File): Promise<void> {
  const key = Number(tabStorage.get(playedFileKey)) || Date.now();
  tabStorage.set(playedFileKey, `${key}`);
  const bytes = await file.arrayBuffer();
  await withFiles(async (db) => {
    if (tabStorage.get(playedFileKey) === `${key}`)
      await db.put(storeName, { name: file.name, bytes }, key);
    const keys = await db.getAllKeys(storeName);
    await Promise.all(keys.slice(0, -filesMax).map((old) => db.delete(storeName, old)));
  });
}

/** The file that this tab played before it was reloaded; `null` if there is none. */
export async function playedFile(): Promise<File | null> {
  const key = Number(tabStorage.get(playedFileKey));
  if (!key) return null;
  const kept = await withFiles<{ name: string; bytes: ArrayBuffer }>((db) =>
    db.get(storeName, key),
  );
  return kept ? new File([kept.bytes], kept.name) : null;
}

export async function dropPlayedFile(): Promise<void> {
  const key = Number(tabStorage.get(playedFileKey));
  tabStorage.drop(playedFileKey);
  if (key) await withFiles((db) => db.delete(storeName, key));
}

export async function forgetPlayedFiles(): Promise<void> {
  await withFiles(async (db) => {
    db.close();
    await deleteDB(databaseName);
  });
}
