/**
 * One IndexedDB database per seat. So a seat's key and log can only be lost together, and the tabs of one browser never
 * wait for each other's transactions. The page writes `identity`; the replica's worker writes `journal` and
 * `statements`. Each has its own connection. In private windows, Chromium locks the whole database instead of one
 * store. So the page's transactions must be short, because the replica may be waiting for them.
 */
import { wrap, type DBSchema, type IDBPDatabase, type StoreNames } from 'idb';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { JournalRecord } from './journal.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { formatVersionProblem, storedFormats } from '#runtime/version/formats.ts';

export interface SeatSchema extends DBSchema {
  identity: { key: string; value: Json };
  journal: { key: [cluster: string, number: number]; value: JournalRecord };
  /** The signed statements that a replica has seen: a ring of records with JSON text. */
  statements: { key: [cluster: string, place: number]; value: { number: number; body: string } };
}
export type SeatDb = IDBPDatabase<SeatSchema>;
const stores = ['identity', 'journal', 'statements'] satisfies StoreNames<SeatSchema>[];

export interface OpenDbFailure {
  readonly ok: false;
  /**
   * `lost`: the database does not exist (any more). `otherVersion`: another version of Synod wrote it, and it stays as
   * it is. `failed`: it may open later.
   */
  readonly why: 'lost' | 'otherVersion' | 'failed';
  /** The reason as a sentence for the user. */
  readonly error: string;
}
export type OpenDbOutcome = { readonly ok: true; readonly db: SeatDb } | OpenDbFailure;

/** This prefix must never change, so that each version of Synod finds the seats of other versions. */
const namePrefix = 'synod-seat-';

/**
 * The timeout for opening a database: Safari sometimes never answers, and the user should see an error then. It is
 * long, so that a busy machine does not reach it.
 */
export const openMsMax = 30_000;
/** Milliseconds that other tabs have to close the database when it is being deleted. */
export const deleteMsMax = 2_000;

const nameOf = (member: MemberId): string => namePrefix + member;

/** Shown when this seat's database was deleted while it was open. */
const deletedText = 'This replica was deleted in another tab, with its key and its log.';
const terminatedText =
  'The browser closed the disk of this replica (its data may have been cleared).';
const lostText = 'The disk of this replica is gone: its key and its log were deleted.';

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
  let isLost = false;
  try {
    // Pass a version only on creation. It would upgrade an older database, and close it in the tabs that still use it.
    const version = purpose === 'create' ? storedFormats.seatDisk.version : undefined;
    const request = platform.indexedDB().open(nameOf(member), version);
    request.onupgradeneeded = () => {
      isLost = purpose === 'existing';
      if (isLost) request.transaction?.abort();
      else for (const store of stores) request.result.createObjectStore(store);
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
    if (db === 'late') {
      void opening.then((late) => late.close()).catch(() => undefined);
      return { ok: false, why: 'failed', error: 'The browser does not open its storage.' };
    }
    const problem = formatVersionProblem(storedFormats.seatDisk, db.version);
    if (problem === null) return { ok: true, db };
    db.close();
    return { ok: false, why: 'otherVersion', error: problem };
  } catch (error) {
    if (isLost) return { ok: false, why: 'lost', error: lostText };
    return { ok: false, why: 'failed', error: describeStorageError(error) };
  }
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
    return { ok: false, error: describeStorageError(error) };
  }
}

/** The seats with a database in this browser; `null` if the browser cannot list them (Firefox before 126). */
export async function listSeatDatabases(platform: Platform): Promise<MemberId[] | null> {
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

export const errorNameOf = (error: unknown): string =>
  error instanceof Error || error instanceof DOMException ? error.name : '';

export const isDiskFullError = (error: unknown): boolean =>
  errorNameOf(error) === 'QuotaExceededError';

export const diskFullText =
  'The disk of this browser is full: free some space, then restart the replica.';

/** Explains an error to a person, with the browser's own message if that may help. */
export function describeStorageError(error: unknown): string {
  if (isDiskFullError(error)) return diskFullText;
  switch (errorNameOf(error)) {
    case 'ConstraintError':
      return 'Another replica writes to this disk: close the other one.';
    case 'InvalidStateError':
      return 'The disk of this replica was closed: reload the tab.';
    case 'UnknownError':
      return 'The browser lost its connection to the disk of this replica: reload the tab.';
    default:
      return `The browser could not use the disk of this replica (${String(error)}).`;
  }
}

/** Resolves to `late` if `work` takes longer than `milliseconds`. */
export function within<T>(
  { clock }: Platform,
  work: Promise<T>,
  milliseconds: number,
): Promise<T | 'late'> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimeout(() => resolve('late'), milliseconds);
    work.then(resolve, reject).finally(() => clock.clear(timer));
  });
}
