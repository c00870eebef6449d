/**
 * People's work in a seat's database, such as a workshop's votes. Only one tab holds a seat, so no other writes here.
 * A write never destroys a stored value that this page could not read.
 */
import * as v from 'valibot';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { UnsavedWork, WorkDescription } from '#runtime/platform/unsaved-work.ts';
import type { Seat } from './seat.ts';

interface SeatWorkOptions<T> {
  readonly seat: Pick<Seat, 'get' | 'put'>;
  readonly key: string;
  readonly schema: v.GenericSchema<unknown, T>;
  readonly work: WorkDescription;
  readonly unsavedWork: UnsavedWork;
}

export class SeatWork<T> {
  readonly #options: SeatWorkOptions<T>;
  /** Whether {@link load} has returned all that is stored, so that a write destroys nothing unseen. */
  #isRead = false;
  /** The running {@link #keepUnread}. Writes wait for it in their order. */
  #keeping: Promise<PersistOutcome> | null = null;
  /** Counts the writes. Only the last one is tried again. */
  #writes = 0;

  constructor(options: SeatWorkOptions<T>) {
    this.#options = options;
  }

  /** Resolves to `null` if nothing readable is stored. */
  async load(): Promise<T | null> {
    const { seat, key, schema } = this.#options;
    const stored = await seat.get(key);
    if (!stored.ok) return null;
    const parsed = v.safeParse(schema, stored.value);
    this.#isRead ||= parsed.success || (stored.value ?? null) === null;
    return parsed.success ? parsed.output : null;
  }

  async save(value: T): Promise<PersistOutcome> {
    const { seat, key, work, unsavedWork } = this.#options;
    const write = ++this.#writes;
    if (!this.#isRead) this.#keeping ??= this.#keepUnread();
    const kept = this.#keeping && (await this.#keeping);
    this.#keeping = null;
    const isBlocked = kept !== null && !kept.ok;
    // The seat repeats a write that it was given. It never gets a blocked one.
    const retry = (): void => void (write === this.#writes && this.save(value));
    unsavedWork.report(key, isBlocked ? { ...work, retry } : null);
    return isBlocked ? kept : seat.put(key, value as Json, work);
  }

  /** Copies a damaged or newer value, or one whose read has failed, to a key of its own. */
  async #keepUnread(): Promise<PersistOutcome> {
    const { seat, key } = this.#options;
    const stored = await seat.get(key);
    if (!stored.ok) return stored;
    const value = (stored.value ?? null) as Json;
    const outcome: PersistOutcome =
      value === null ? { ok: true } : await seat.put(`${key}/unreadable`, value);
    this.#isRead ||= outcome.ok;
    return outcome;
  }
}
