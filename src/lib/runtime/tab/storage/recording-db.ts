/**
 * The recordings of all seats of this browser. They have a database of their own, so that no replica waits for their
 * transactions, and so that any thread can free their space at once. No connection stays open, because a frozen tab
 * would then block that. Requests take effect in the order of their calls.
 */
import { wrap, type IDBPDatabase } from 'idb';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { deleteMsMax, isDiskFullError, openMsMax, within } from './seat-db.ts';

const databaseName = 'synod-recordings';
const storeName = 'pieces';

/** A part of the recording of one incarnation. Fields are only added, as optional ones. */
export const storedPieceSchema = v.object({
  member: replicaIdSchema,
  incarnation: integerSchema,
  /** How many characters of the recording come before the piece. */
  offset: integerSchema,
  room: v.string(),
  /** The room's `runDeletions` when the recording began. */
  deletions: integerSchema,
  /** When the recording began, in ms since 1970. */
  begunAt: v.number(),
  /** Whole lines of the recording, as a gzip file, and the length of their text. */
  bytes: v.custom<Uint8Array<ArrayBuffer>>((value) => ArrayBuffer.isView(value)),
  characters: integerSchema,
  /** Whether the piece has the recording's end. */
  isLast: v.boolean(),
});
export type StoredPiece = v.InferOutput<typeof storedPieceSchema>;

/** `short`: the disk is full, or the recordings have given way to another write. None is stored now. */
export type PieceWriteOutcome = 'stored' | 'short' | 'failed';

const keyOf = ({ member, incarnation, offset }: StoredPiece): IDBValidKey => [
  member,
  incarnation,
  offset,
];

/** All keys that begin with `prefix`. An array sorts after every number. */
const keysUnder = (...prefix: IDBValidKey[]): IDBKeyRange =>
  IDBKeyRange.bound(prefix, [...prefix, []]);

/** Runs `work` on a new connection. Rejects if the database does not open, or if an `existing` one is missing. */
async function withDatabase<T>(
  platform: Platform,
  purpose: 'create' | 'existing',
  work: (db: IDBPDatabase) => Promise<T>,
): Promise<T> {
  const request = platform.indexedDB().open(databaseName);
  request.onupgradeneeded = () => {
    if (purpose === 'create') request.result.createObjectStore(storeName);
    else request.transaction?.abort();
  };
  const db = await (wrap(request) as Promise<unknown> as Promise<IDBPDatabase>);
  // The work has made its transaction when this closes, and the connection lasts until that ends.
  const result = work(db);
  db.close();
  return result;
}

/** The pieces of a seat, ordered by incarnation and offset; empty if they cannot be read. */
export async function readPieces(platform: Platform, member: MemberId): Promise<StoredPiece[]> {
  const reading = withDatabase(platform, 'existing', (db) =>
    db.getAll(storeName, keysUnder(member)),
  );
  const stored = await within(platform, reading, openMsMax).catch(() => []);
  return stored === 'late' ? [] : stored.filter((piece) => v.is(storedPieceSchema, piece));
}

/**
 * Stores all of `pieces` or none. Each replaces the pieces that begin within it.
 * @param earlier a piece that was stored before. If it is gone, its space was needed, and nothing is written.
 */
export async function writePieces(
  platform: Platform,
  pieces: readonly StoredPiece[],
  earlier: StoredPiece | undefined,
): Promise<PieceWriteOutcome> {
  const write = async (db: IDBPDatabase): Promise<PieceWriteOutcome> => {
    const { store, done } = db.transaction(storeName, 'readwrite', { durability: 'relaxed' });
    const put = async (): Promise<PieceWriteOutcome> => {
      if (earlier && (await store.count(keyOf(earlier))) === 0) return 'short';
      const replace = async (piece: StoredPiece): Promise<unknown> => {
        const end = keyOf({ ...piece, offset: piece.offset + piece.characters });
        const covered = IDBKeyRange.bound(keyOf(piece), end, true, true);
        return Promise.all([store.put(piece, keyOf(piece)), store.delete(covered)]);
      };
      await Promise.all(pieces.map(replace));
      return 'stored';
    };
    const [outcome] = await Promise.all([put(), done]);
    return outcome;
  };
  try {
    const outcome = await within(platform, withDatabase(platform, 'create', write), openMsMax);
    return outcome === 'late' ? 'failed' : outcome;
  } catch (error) {
    if (!isDiskFullError(error)) return 'failed';
    await deleteAllRecordings(platform);
    return 'short';
  }
}

/** Deletes the recordings of a seat, or that of one of its incarnations. */
export async function deleteRecordings(
  platform: Platform,
  ...which: [member: MemberId, incarnation?: number]
): Promise<void> {
  const deleting = withDatabase(platform, 'existing', (db) =>
    db.delete(storeName, keysUnder(...(which as IDBValidKey[]))),
  );
  await within(platform, deleting, deleteMsMax).catch(() => undefined);
}

export async function deleteAllRecordings(platform: Platform): Promise<void> {
  try {
    await within(platform, wrap(platform.indexedDB().deleteDatabase(databaseName)), deleteMsMax);
  } catch {
    // A browser that refuses this has no database to use.
  }
}
