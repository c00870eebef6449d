/** The `journal` store of a seat's database: reads, writes and compacts the journal of an epoch. */
import { unwrap } from 'idb';
import {
  compactedJournalBodies,
  recordsBeforeCompaction,
  parseJournal,
  createJournalRecord,
  type JournalContents,
} from './journal.ts';
import type { SeatDb } from './seat-db.ts';

/** The maximum number of records in one read request. At 30,000 characters each, that is at most 60 MB. */
const recordsPerRead = 1_000;

type ValidJournal = Extract<JournalContents, { ok: true }>;

const wholeJournal = (cluster: string): IDBKeyRange =>
  IDBKeyRange.bound([cluster, -Infinity], [cluster, Infinity]);

/**
 * Runs `work` in one transaction, completely or not at all. Its requests are made before this function returns.
 * `onDone` is called once, later: with `null` when they are durable, else with the error.
 */
export function writeJournal(
  db: IDBDatabase,
  work: (journal: IDBObjectStore) => void,
  onDone: (problem: { readonly error: unknown } | null) => void,
): void {
  let transaction: IDBTransaction;
  try {
    transaction = db.transaction('journal', 'readwrite', { durability: 'strict' });
  } catch (error) {
    queueMicrotask(() => onDone({ error }));
    return;
  }
  let thrown: unknown = null;
  transaction.oncomplete = () => onDone(null);
  transaction.onabort = () => onDone({ error: thrown ?? transaction.error ?? 'interrupted' });
  try {
    work(transaction.objectStore('journal'));
    // Commit explicitly to cut latency: auto-commit first waits for this thread, in case it makes more requests.
    transaction.commit();
  } catch (error) {
    thrown = error;
    abort(transaction);
  }
}

/** Rolls back a transaction whose code threw, so that the browser does not commit the requests made so far. */
function abort(transaction: IDBTransaction): void {
  try {
    transaction.abort();
  } catch {
    // The transaction has already ended, and reports that itself.
  }
}

export async function readJournal(db: SeatDb, cluster: string): Promise<JournalContents> {
  const transaction = db.transaction('journal', 'readonly');
  const numbers: number[] = [];
  const records: unknown[] = [];
  let range = wholeJournal(cluster);
  for (;;) {
    const [keys, values] = await Promise.all([
      transaction.store.getAllKeys(range, recordsPerRead),
      transaction.store.getAll(range, recordsPerRead),
    ]);
    for (const [, number] of keys) numbers.push(number);
    for (const value of values) records.push(value);
    const last = keys.at(-1);
    if (last === undefined || keys.length < recordsPerRead) break;
    range = IDBKeyRange.bound(last, [cluster, Infinity], true);
  }
  await transaction.done;
  return parseJournal(cluster, numbers, records);
}

/**
 * Replaces a long journal with a short one for the same state, in one transaction. A crash leaves one of the two. If
 * the disk is too full for this, the replica starts all the same.
 */
export function compactJournalIfLong(
  db: SeatDb,
  cluster: string,
  read: ValidJournal,
): Promise<ValidJournal> {
  const records = read.next - read.base;
  if (records <= recordsBeforeCompaction) return Promise.resolve(read);
  const bodies = compactedJournalBodies(read.durable);
  // Compact only if that halves the journal. Otherwise a large state would be rewritten at every start.
  if (bodies.length > records / 2) return Promise.resolve(read);
  const base = read.next;
  const refill = (journal: IDBObjectStore): void => {
    journal.delete(wholeJournal(cluster));
    for (const [position, body] of bodies.entries()) {
      const number = base + position;
      journal.add(createJournalRecord({ cluster, base, number }, body), [cluster, number]);
    }
  };
  return new Promise((resolve) => {
    writeJournal(unwrap(db) as IDBDatabase, refill, (problem) =>
      resolve(problem ? read : { ...read, base, next: base + bodies.length }),
    );
  });
}
