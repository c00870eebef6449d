/** Makes and reads the database of a seat as another version of Synod would. */
import { wrap, type IDBPDatabase } from 'idb';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

export interface DiskDump {
  readonly version: number;
  /** The records of each store, by its name. */
  readonly stores: Readonly<
    Record<string, readonly (readonly [key: IDBValidKey, value: unknown])[]>
  >;
}

/** All that one person's browser holds of a room. */
export interface StoredBrowser {
  readonly name: string;
  /** The address of the person's tab, from `#` on. */
  readonly address: string;
  readonly sessionStorage: Readonly<Record<string, string>>;
  readonly localStorage: Readonly<Record<string, string>>;
  /** The person's seat, and those of the tab's bots. */
  readonly disks: Readonly<Record<MemberId, DiskDump>>;
  /** The entries of the database of recordings, with their bytes in base64. */
  readonly recordings?: readonly (readonly [key: IDBValidKey, piece: { bytes: string }])[];
}

// Not imported, because this name must stay the same in all versions.
const nameOf = (id: MemberId): string => `synod-seat-${id}`;

const opened = (request: IDBOpenDBRequest) =>
  wrap(request) as Promise<unknown> as Promise<IDBPDatabase>;

export async function dumpDisk(factory: IDBFactory, id: MemberId): Promise<DiskDump> {
  const db = await opened(factory.open(nameOf(id)));
  const stores: Record<string, [IDBValidKey, unknown][]> = {};
  for (const store of db.objectStoreNames) {
    const [keys, values] = await Promise.all([db.getAllKeys(store), db.getAll(store)]);
    stores[store] = keys.map((key, i) => [key, values[i]]);
  }
  db.close();
  return { version: db.version, stores };
}

/** Replaces the seat's database. Resolves to an open connection, which the caller closes. */
export async function restoreDisk(
  factory: IDBFactory,
  id: MemberId,
  { version, stores }: DiskDump,
): Promise<IDBPDatabase> {
  await wrap(factory.deleteDatabase(nameOf(id)));
  const request = factory.open(nameOf(id), version);
  request.onupgradeneeded = () => {
    for (const [name, records] of Object.entries(stores)) {
      const store = request.result.createObjectStore(name);
      for (const [key, value] of records) store.put(value, key);
    }
  };
  return opened(request);
}

export async function restoreRecordings(
  factory: IDBFactory,
  recordings: NonNullable<StoredBrowser['recordings']>,
): Promise<void> {
  const request = factory.open('synod-recordings', 1);
  request.onupgradeneeded = () => {
    const store = request.result.createObjectStore('pieces');
    for (const [key, piece] of recordings)
      store.put({ ...piece, bytes: new Uint8Array(Buffer.from(piece.bytes, 'base64')) }, key);
  };
  (await opened(request)).close();
}
