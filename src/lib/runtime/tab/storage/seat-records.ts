/**
 * The page's access to the `identity` store of a seat's database. One record holds the seat's metadata, so that its fields
 * change together. Beside it are small records of the room, such as the genesis chain. Every write is strict: once
 * acknowledged, it survives a crash of the machine. A record that the browser refuses stays in memory, and is tried again.
 * The page lists it as unsaved meanwhile.
 */
import * as v from 'valibot';
import { isMemberId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import { describeStorageError, type OpenDbFailure, type SeatDb } from './seat-db.ts';
import { delay } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { WorkDescription } from '#runtime/platform/unsaved-work.ts';
import { SeatConnection } from './seat-connection.ts';

const counter = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const hexKey = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));

const metadataSchema = v.object({
  id: v.custom<MemberId>((value) => typeof value === 'string' && isMemberId(value)),
  /** Hex of the 32-byte seed and of the 32-byte public key. */
  secretKey: hexKey,
  publicKey: hexKey,
  name: v.string(),
  /** Code of the room. */
  room: v.string(),
  /** The seat's role in the room. `removed` means that the facilitator removed the seat, and its key is refused. */
  role: v.picklist(['member', 'facilitator', 'bot', 'removed']),
  /** Number of page loads with this seat so far. */
  pageIncarnation: counter,
  /** Number of starts of this seat's replicas so far, in all epochs. */
  replicaIncarnation: counter,
  /** When the seat was created, and when a page last took it (`lastSeen`), in Unix ms by this machine's clock. */
  createdAt: counter,
  lastSeen: counter,
});

/** The stored metadata of a seat. */
export type SeatMetadata = Readonly<v.InferOutput<typeof metadataSchema>>;

export type SeatRecordsOutcome =
  | { readonly ok: true; readonly records: SeatRecords; readonly facts: SeatMetadata }
  | OpenDbFailure;
export type SeatUpdateOutcome =
  | { readonly ok: true; readonly facts: SeatMetadata }
  | { readonly ok: false; readonly error: string };
export type SeatRecordReadOutcome =
  /** `value` is `undefined` if the record was never written. */
  | { readonly ok: true; readonly value: Json | undefined }
  | { readonly ok: false; readonly error: string };

const metadataKey = 'seat';
const recordKey = (key: string): string => `record/${key}`;
const strict = { durability: 'strict' } as const;

/** How long a refused record waits for its next try, in ms. */
const retryMs = 3_000;
const supersededText = 'Another tab has used this seat meanwhile.';
const roomState: WorkDescription = { label: 'the state of this room' };

export class SeatRecords {
  readonly #platform: PagePlatform;
  readonly #member: MemberId;
  readonly #gone: (why: string) => void;
  /** The newest value of each record whose write has not succeeded yet. */
  readonly #unwritten = new Map<string, { readonly value: Json; readonly work: WorkDescription }>();
  /** The keys of those that the browser has refused, in the order of their next tries. */
  readonly #refused = new Set<string>();
  #isRetrying = false;
  #isClosed = false;
  /** The `pageIncarnation` that this page has stored; `null` if it has not taken the seat. */
  #pageIncarnation: number | null = null;
  readonly #connection: SeatConnection;

  private constructor(
    platform: PagePlatform,
    member: MemberId,
    connection: SeatConnection,
    gone: (why: string) => void = () => undefined,
  ) {
    this.#platform = platform;
    this.#member = member;
    this.#gone = gone;
    this.#connection = connection;
  }

  /** Creates the database of a new seat. A seat with that id must not exist. */
  static async create(
    platform: PagePlatform,
    facts: SeatMetadata,
    gone?: (why: string) => void,
  ): Promise<SeatRecordsOutcome> {
    const opened = await SeatConnection.open(platform, facts.id, 'create', gone);
    if (!opened.ok) return opened;
    const records = new SeatRecords(platform, facts.id, opened.connection, gone);
    try {
      await opened.connection.use(async (db) => {
        const transaction = db.transaction('identity', 'readwrite', strict);
        await Promise.all([transaction.store.add(facts, metadataKey), transaction.done]);
      });
      records.#pageIncarnation = facts.pageIncarnation;
      return { ok: true, records, facts };
    } catch (error) {
      records.close();
      return { ok: false, why: 'failed', error: describeStorageError(error) };
    }
  }

  /** @param gone called once if the database is deleted or cleared while open here. */
  static async open(
    platform: PagePlatform,
    member: MemberId,
    gone?: (why: string) => void,
  ): Promise<SeatRecordsOutcome> {
    const opened = await SeatConnection.open(platform, member, 'existing', gone);
    if (!opened.ok) return opened;
    const records = new SeatRecords(platform, member, opened.connection, gone);
    try {
      const record = await opened.connection.use((db) => db.get('identity', metadataKey));
      const facts = metadataOf(member, record);
      if (facts) return { ok: true, records, facts };
      records.close();
      return { ok: false, why: 'lost', error: 'The key of this replica cannot be read any more.' };
    } catch (error) {
      records.close();
      return { ok: false, why: 'failed', error: describeStorageError(error) };
    }
  }

  /** Reads, changes and writes the metadata in one transaction. After a lost connection, a counter may skip a number. */
  update(change: (facts: SeatMetadata) => SeatMetadata): Promise<SeatUpdateOutcome> {
    return this.#use(async (db): Promise<SeatUpdateOutcome> => {
      const transaction = db.transaction('identity', 'readwrite', strict);
      const parsed = v.safeParse(metadataSchema, await transaction.store.get(metadataKey));
      if (!parsed.success) return { ok: false, error: 'The key of this replica cannot be read.' };
      if (this.#isSuperseded(parsed.output)) return this.#giveUp();
      const facts = change(parsed.output);
      await Promise.all([transaction.store.put(facts, metadataKey), transaction.done]);
      this.#pageIncarnation = facts.pageIncarnation;
      return { ok: true, facts };
    });
  }

  get(key: string): Promise<SeatRecordReadOutcome> {
    const unwritten = this.#unwritten.get(key);
    if (unwritten) return Promise.resolve({ ok: true, value: structuredClone(unwritten.value) });
    return this.#use(
      async (db) => ({ ok: true, value: await db.get('identity', recordKey(key)) }) as const,
    );
  }

  /** @param work what the page says and offers while the browser refuses the value */
  put(key: string, value: Json, work = roomState): Promise<PersistOutcome> {
    this.#unwritten.set(key, { value, work });
    return this.#write(key);
  }

  /** Deletes the records from key `first` up to, but without, `end`. */
  deleteRange(first: string, end: string): Promise<PersistOutcome> {
    for (const key of this.#unwritten.keys())
      if (first <= key && key < end) this.#unwritten.delete(key);
    return this.#use(async (db) => {
      await db.delete('identity', IDBKeyRange.bound(recordKey(first), recordKey(end), false, true));
      return { ok: true } as const;
    });
  }

  /** Each attempt writes the newest value, so that a repeated one cannot undo a later {@link put}. */
  async #write(key: string): Promise<PersistOutcome> {
    const outcome = await this.#use(async (db): Promise<PersistOutcome> => {
      const newest = this.#unwritten.get(key);
      if (!newest) return { ok: true };
      const transaction = db.transaction('identity', 'readwrite', strict);
      const write = async (): Promise<PersistOutcome> => {
        // With Web Locks no second tab gets the seat, so the write need not wait for this answer.
        const facts = this.#platform.locks() ? null : await transaction.store.get(metadataKey);
        if (v.is(metadataSchema, facts) && this.#isSuperseded(facts)) return this.#giveUp();
        const written = transaction.store.put(newest.value, recordKey(key));
        transaction.commit();
        await written;
        return { ok: true };
      };
      const [result] = await Promise.all([write(), transaction.done]);
      if (result.ok && this.#unwritten.get(key) === newest) this.#unwritten.delete(key);
      return result;
    }, 2);
    const refused = outcome.ok || this.#isClosed ? undefined : this.#unwritten.get(key);
    this.#setRefused(key, refused?.work ?? null);
    if (refused && !this.#isRetrying) void this.#retryRefused();
    return outcome;
  }

  #setRefused(key: string, work: WorkDescription | null): void {
    const wasRefused = this.#refused.delete(key);
    if (work) this.#refused.add(key);
    if (work || wasRefused) this.#platform.unsavedWork.report(`${this.#member}/${key}`, work);
  }

  async #retryRefused(): Promise<void> {
    this.#isRetrying = true;
    while (this.#refused.size > 0 && !this.#isClosed) {
      await delay(this.#platform.clock, retryMs);
      for (const key of this.#refused) if (!(await this.#write(key)).ok) break;
    }
    this.#isRetrying = false;
  }

  /** Without Web Locks, another tab can take the seat of a frozen one. What the frozen one has in memory is then stale. */
  #isSuperseded({ pageIncarnation }: SeatMetadata): boolean {
    return this.#pageIncarnation !== null && pageIncarnation !== this.#pageIncarnation;
  }

  #giveUp(): { readonly ok: false; readonly error: string } {
    this.#gone(supersededText);
    return { ok: false, error: supersededText };
  }

  #use<T>(
    work: (db: SeatDb) => Promise<T>,
    attemptsMax?: number,
  ): Promise<T | { ok: false; error: string }> {
    return this.#connection
      .use(work, attemptsMax)
      .catch((error: unknown) => ({ ok: false, error: describeStorageError(error) }));
  }

  close(): void {
    this.#isClosed = true;
    for (const key of this.#refused) this.#setRefused(key, null);
    this.#connection.close();
  }
}

function metadataOf(member: MemberId, record: unknown): SeatMetadata | null {
  const parsed = v.safeParse(metadataSchema, record);
  return parsed.success && parsed.output.id === member ? parsed.output : null;
}
