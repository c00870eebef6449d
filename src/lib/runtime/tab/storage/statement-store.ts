/**
 * Stores the signed statements that a replica has seen, on the disk of its seat. So a crash loses at most the last
 * second. The protocol does not depend on them. So writes are relaxed, and a failure stops nothing. Statements that are
 * read back are checked like those of other replicas.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { SeatConnection } from './seat-connection.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The size of the ring buffer of records: a new record replaces the oldest. */
export const statementRecordsMax = 16;
/** The maximum number of statements in one record. All records together hold as many as a replica keeps in memory. */
export const statementsPerRecordMax = limits.statementsArchivedMax / statementRecordsMax;
/** The maximum length of one record, in characters. Only a record with a single statement may be longer. */
const recordCharactersMax = 524_288;

const recordSchema = v.object({ number: v.pipe(v.number(), v.safeInteger()), body: v.string() });

export class StatementStore {
  readonly #platform: Platform;
  readonly #member: MemberId;
  readonly #cluster: string;
  readonly #statement: v.GenericSchema<unknown, Signed>;
  #connection: SeatConnection | null = null;
  /** Number of the next record. */
  #next = 0;
  /** The statements that wait to be written in the next record, keyed by signature. */
  readonly #pending = new BoundedMap<string, Signed>(statementsPerRecordMax);
  /** The signatures in the last written record, for deduplication: most duplicates arrive within a second. */
  #written: ReadonlySet<string> = new Set();

  /** @param statement schema of the protocol's signed statements */
  constructor(
    platform: Platform,
    member: MemberId,
    cluster: string,
    statement: v.GenericSchema<unknown, Signed>,
  ) {
    this.#platform = platform;
    this.#member = member;
    this.#cluster = cluster;
    this.#statement = statement;
  }

  /**
   * Statements of earlier incarnations in this epoch, oldest first; empty if unreadable. Deletes those of other epochs.
   */
  async load(): Promise<Signed[]> {
    const opened = await SeatConnection.open(this.#platform, this.#member, 'existing');
    if (!opened.ok) return [];
    this.#connection = opened.connection;
    try {
      const stored = await opened.connection.use(async (db) => {
        const { store, done } = db.transaction('statements', 'readwrite');
        for (const key of await store.getAllKeys()) {
          if (key[0] !== this.#cluster) void store.delete(key);
        }
        const [kept] = await Promise.all([store.getAll(), done]);
        return kept;
      });
      const records = stored.flatMap((record) => {
        const parsed = v.safeParse(recordSchema, record);
        return parsed.success ? [parsed.output] : [];
      });
      records.sort((a, b) => a.number - b.number);
      this.#next = (records.at(-1)?.number ?? -1) + 1;
      return records.flatMap(({ body }) => this.#read(body));
    } catch {
      return [];
    }
  }

  /** Adds a statement to the next record. */
  readonly add = (statement: Signed): void => {
    const { signature } = statement;
    if (this.#pending.has(signature) || this.#written.has(signature)) return;
    this.#pending.set(signature, statement);
  };

  /** Writes the new statements. Resolves to `false` if the disk has refused them. They then wait for the next call. */
  async flush(): Promise<boolean> {
    const connection = this.#connection;
    if (this.#pending.size === 0) return true;
    if (!connection) return false;
    const pending = [...this.#pending.values()];
    this.#written = new Set(this.#pending.keys());
    this.#pending.clear();
    const number = this.#next++;
    const record = { number, body: bodyOf(pending) };
    try {
      await connection.use(async (db) => {
        const options = { durability: 'relaxed' } as const;
        const transaction = db.transaction('statements', 'readwrite', options);
        const put = transaction.store.put(record, [this.#cluster, number % statementRecordsMax]);
        transaction.commit();
        await Promise.all([put, transaction.done]);
      }, 2);
      return true;
    } catch {
      const newer = [...this.#pending.values()];
      this.#pending.clear();
      this.#written = new Set();
      for (const statement of [...pending, ...newer]) this.add(statement);
      // Each further number would replace another of the stored records.
      if (this.#next === number + 1) this.#next = number;
      return false;
    }
  }

  #read(body: string): Signed[] {
    let value: unknown;
    try {
      value = JSON.parse(body);
    } catch {
      return [];
    }
    if (!Array.isArray(value)) return [];
    return value.flatMap((one: unknown) => {
      const parsed = v.safeParse(this.#statement, one);
      return parsed.success ? [parsed.output] : [];
    });
  }
}

/** The newest of `statements` that fit one record, oldest first. */
function bodyOf(statements: readonly Signed[]): string {
  const pieces: string[] = [];
  let characters = 0;
  for (const statement of [...statements].reverse()) {
    const piece = JSON.stringify(statement);
    characters += piece.length + 1;
    if (pieces.length > 0 && characters > recordCharactersMax) break;
    pieces.unshift(piece);
  }
  return `[${pieces.join(',')}]`;
}
