/**
 * One IndexedDB database per seat. So a seat's key and log can only be lost together, and the tabs of one browser never
 * wait for each other's transactions. The page writes `identity`; the replica's worker writes `journal` and
 * `statements`. Each has its own connection. In private windows, Chromium locks the whole database instead of one
 * store. So the page's transactions must be short, because the replica may be waiting for them.
 */
import { wrap, type DBSchema, type IDBPDatabase } from 'idb';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage.ts';
import type { JournalRecord } from './journal.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export interface SeatSchema extends DBSchema {
  identity: { key: string; value: Json };
  journal: { key: [cluster: string, number: number]; value: JournalRecord };
  /** The signed statements that a replica has seen: a ring of records with JSON text. */
  statements: { key: [cluster: string, place: number]; value: { number: number; body: string } };
}
export type SeatDb = IDBPDatabase<SeatSchema>;

export type OpenDbOutcome =
  | { readonly ok: true; readonly db: SeatDb }
  /** `lost`: the database does not exist (any more); otherwise it exists, but could not be opened. */
  | { readonly ok: false; readonly lost: boolean; readonly error: string };

const namePrefix = 'synod-seat-';
const schemaVersion = 2;

/** Milliseconds. Safari sometimes never answers an `open`; then a person should read why nothing happens. */
const openMsMax = 10_000;
/** Milliseconds that other tabs have to close the database when it is being deleted. */
const deleteMsMax = 2_000;

const nameOf = (member: MemberId): string => namePrefix + member;

/** Shown when this seat's database was deleted while it was open. */
const deletedText = 'This seat was deleted in another tab, with its key and its log.';
const terminatedText = 'The browser closed the disk of this seat (its data may have been cleared).';
const lostText = 'The disk of this seat is gone: its key and its log were deleted.';

/**
 * @param purpose `existing` never creates a database, because a replica with an old key and an empty log could vote
 * twice.
 * @param gone called at most once, when the database is deleted by another tab or cleared by the browser.
 */
export async function openSeatDb(
  platform: Platform,
  member: MemberId,
  purpose: 'create' | 'existing',
  gone: (why: string) => void = () => undefined,
): Promise<OpenDbOutcome> {
  let lost = false;
  try {
    const request = platform.indexedDB().open(nameOf(member), schemaVersion);
    request.onupgradeneeded = ({ oldVersion }) => {
      lost = oldVersion === 0 && purpose === 'existing';
      if (lost) request.transaction?.abort();
      else addStores(request.result, oldVersion);
    };
    const opening = (wrap(request) as Promise<unknown> as Promise<SeatDb>).then((opened) => {
      opened.onversionchange = () => {
        opened.close();
        gone(deletedText);
      };
      opened.onclose = () => gone(terminatedText);
      return opened;
    });
    const db = await within(platform, opening, openMsMax);
    if (db !== 'late') return { ok: true, db };
    void opening.then((late) => late.close()).catch(() => undefined);
    return {
      ok: false,
      lost: false,
      error: 'The browser does not open its storage.',
    };
  } catch (error) {
    return { ok: false, lost, error: lost ? lostText : storageSentence(error) };
  }
}

function addStores(db: IDBDatabase, oldVersion: number): void {
  if (oldVersion < 1) {
    db.createObjectStore('identity');
    db.createObjectStore('journal');
  }
  db.createObjectStore('statements');
}

/** Deletes key and log of `member`. Also succeeds if the seat does not exist. */
export async function deleteSeatDb(platform: Platform, member: MemberId): Promise<PersistOutcome> {
  try {
    const request = platform.indexedDB().deleteDatabase(nameOf(member));
    const outcome = await within(platform, wrap(request), deleteMsMax);
    if (outcome !== 'late') return { ok: true };
    const error = 'Another tab still uses this seat. It is deleted when that tab closes.';
    return { ok: false, error };
  } catch (error) {
    return { ok: false, error: storageSentence(error) };
  }
}

/** The seats with a database in this browser; `null` if the browser cannot list them (Firefox before 126). */
export async function reportedSeats(platform: Platform): Promise<MemberId[] | null> {
  try {
    const indexedDB = platform.indexedDB();
    if (typeof indexedDB.databases !== 'function') return null;
    const names = (await indexedDB.databases()).map((database) => database.name ?? '');
    return names
      .filter((name) => name.startsWith(namePrefix))
      .map((name) => name.slice(namePrefix.length))
      .filter(isMemberId);
  } catch {
    return null;
  }
}

/** Explains an error to a person, with the browser's own message if that may help. */
export function storageSentence(error: unknown): string {
  const name = error instanceof Error || error instanceof DOMException ? error.name : '';
  switch (name) {
    case 'QuotaExceededError':
      return 'The disk of this browser is full: free some space, then restart the replica.';
    case 'ConstraintError':
      return 'Another replica writes to the disk of this seat: close the other one.';
    case 'InvalidStateError':
      return 'The disk of this seat was closed: reload the tab.';
    default:
      return `The browser could not use the disk of this seat (${String(error)}).`;
  }
}

function within<T>(
  { clock }: Platform,
  work: Promise<T>,
  milliseconds: number,
): Promise<T | 'late'> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimeout(() => resolve('late'), milliseconds);
    work.then(resolve, reject).finally(() => clock.clear(timer));
  });
}
