/**
 * A replica's durable state in IndexedDB. There is one transaction with `durability: 'strict'` at a time. Calls during
 * a transaction wait, and share the next one. So an idle disk writes at once, and a busy disk flushes once for many
 * calls. No transaction can follow a failed one, so the journal never has gaps.
 */
import { unwrap } from 'idb';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import {
  loadRefusalOf,
  persistRefusalOf,
  type LoadOutcome,
  type PersistOutcome,
  type Storage,
} from '#runtime/host/storage/storage.ts';
import { compactJournalIfLong, readJournal, writeJournal } from './journal-store.ts';
import { journalBodiesOf, createJournalRecord } from './journal.ts';
import { describeStorageError, errorNameOf } from './seat-db.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { SeatConnection } from './seat-connection.ts';

interface PendingWrite {
  readonly writes: readonly Write[];
  readonly done: (outcome: PersistOutcome) => void;
}

interface Loaded {
  readonly name: 'loaded';
  readonly connection: SeatConnection;
  readonly base: number;
  /** Number of the next record. */
  next: number;
}

type State =
  | { readonly name: 'new' }
  | Loaded
  | { readonly name: 'closed' }
  | { readonly name: 'failed'; readonly error: string };

export class SeatDisk implements Storage {
  readonly #platform: Platform;
  readonly #member: MemberId;
  readonly #cluster: string;
  #state: State = { name: 'new' };
  #writing = false;
  #waiting: PendingWrite[] = [];

  /** @param cluster names the epoch; each epoch has its own journal on the seat's disk. */
  constructor(platform: Platform, member: MemberId, cluster: string) {
    this.#platform = platform;
    this.#member = member;
    this.#cluster = cluster;
  }

  async load(): Promise<LoadOutcome> {
    if (this.#state.name === 'failed')
      return { ok: false, error: this.#state.error, damaged: false };
    if (this.#state.name !== 'new') return loadRefusalOf(this.#state.name);
    const opened = await SeatConnection.open(this.#platform, this.#member, 'existing', (why) =>
      this.#fail(why),
    );
    if (!opened.ok)
      return this.#refuse(opened.error, opened.why === 'lost' ? 'damaged' : 'unreadable');
    const { connection } = opened;
    try {
      const read = await connection.use((db) => readJournal(db, this.#cluster));
      if (!read.ok) {
        connection.close();
        return this.#refuse(read.error, 'damaged');
      }
      const { durable, base, next } = await compactJournalIfLong(
        connection.db,
        this.#cluster,
        read,
      );
      // The disk was closed or deleted while it was being read.
      if (this.#state.name !== 'new') {
        connection.close();
        return this.load();
      }
      this.#state = { name: 'loaded', connection, base, next };
      return { ok: true, durable };
    } catch (error) {
      connection.close();
      return this.#refuse(describeStorageError(error), 'unreadable');
    }
  }

  persist(writes: readonly Write[], done: (outcome: PersistOutcome) => void): void {
    if (this.#state.name !== 'loaded') {
      const error = this.#refusal(this.#state);
      queueMicrotask(() => done({ ok: false, error }));
    } else if (this.#writing) {
      this.#waiting.push({ writes, done });
    } else {
      this.#write(this.#state, [{ writes, done }]);
    }
  }

  close(): void {
    if (this.#state.name === 'loaded') this.#state.connection.close();
    if (this.#state.name === 'failed') return;
    this.#state = { name: 'closed' };
  }

  /** @param errors why the earlier attempts failed */
  #write(state: Loaded, batch: readonly PendingWrite[], errors: readonly unknown[] = []): void {
    this.#writing = true;
    let number = state.next;
    const append = (journal: IDBObjectStore): void => {
      for (const body of journalBodiesOf(writesOf(batch))) {
        const place = { cluster: this.#cluster, base: state.base, number };
        // `add`, not `put`: it fails if a second replica has already written this record, and stops this one.
        journal.add(createJournalRecord(place, body), [this.#cluster, number]);
        number += 1;
      }
    };
    const fail = (problem: unknown): void => {
      const error = describeStorageError(problem);
      this.#fail(error);
      this.#settle(batch, { ok: false, error });
    };
    writeJournal(unwrap(state.connection.db) as IDBDatabase, append, (problem) => {
      if (!problem) {
        state.next = number;
        return this.#settle(batch, { ok: true });
      }
      const all = [...errors, problem.error];
      // An earlier attempt may have committed after all, so a key conflict does not prove that a second replica writes.
      const cause = errorNameOf(problem.error) === 'ConstraintError' ? all[0] : problem.error;
      // The records keep their numbers in each attempt, so none is stored twice.
      void state.connection
        .recoverFrom(problem.error, all.length)
        .then((mayRetry) => (mayRetry ? this.#write(state, batch, all) : fail(cause)));
    });
  }

  /** After success, starts the next transaction before the callbacks. After a failure, refuses all waiting writes. */
  #settle(batch: readonly PendingWrite[], outcome: PersistOutcome): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#writing = false;
    if (waiting.length > 0 && this.#state.name === 'loaded') this.#write(this.#state, waiting);
    for (const { done } of batch) done(outcome);
    if (this.#state.name === 'loaded') return;
    const error = this.#refusal(this.#state);
    for (const { done } of waiting) done({ ok: false, error });
  }

  #refusal(state: Exclude<State, Loaded>): string {
    return state.name === 'failed' ? state.error : persistRefusalOf(state.name);
  }

  #fail(error: string): void {
    if (this.#state.name === 'failed' || this.#state.name === 'closed') return;
    if (this.#state.name === 'loaded') this.#state.connection.close();
    this.#state = { name: 'failed', error };
  }

  #refuse(error: string, why: 'damaged' | 'unreadable'): LoadOutcome {
    this.#fail(error);
    return { ok: false, error, damaged: why === 'damaged' };
  }
}

/** Reads a seat's durable state of an epoch, while a replica may be writing to it; empty if it cannot be read. */
export async function readDurableState(
  platform: Platform,
  member: MemberId,
  cluster: string,
): Promise<DurableState> {
  const opened = await SeatConnection.open(platform, member, 'existing');
  if (!opened.ok) return new Map();
  const { connection } = opened;
  const read = await connection.use((db) => readJournal(db, cluster)).catch(() => null);
  connection.close();
  return read?.ok ? read.durable : new Map();
}

function writesOf(batch: readonly PendingWrite[]): readonly Write[] {
  const [first] = batch;
  if (batch.length === 1 && first) return first.writes;
  return batch.flatMap(({ writes }) => writes);
}
