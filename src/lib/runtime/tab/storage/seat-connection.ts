/**
 * A connection to a seat's database that opens itself again. A browser may close a connection without an event, as
 * iPhones do while a tab sleeps. The data is still there, but every transaction on that connection fails.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { delay } from '#runtime/platform/clock.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { deleteAllRecordings } from './recording-db.ts';
import {
  diskFullText,
  errorNameOf,
  isDiskFullError,
  openSeatDb,
  type OpenDbFailure,
  type OpenDbOutcome,
  type SeatDb,
} from './seat-db.ts';

export type SeatConnectionOutcome =
  | { readonly ok: true; readonly connection: SeatConnection }
  | OpenDbFailure;

/**
 * A closed connection throws `InvalidStateError`. Safari reports `UnknownError` when it has lost its storage process,
 * also in the middle of a transaction. The open requests of such a transaction may get `AbortError`.
 */
const lostConnectionErrors = ['InvalidStateError', 'UnknownError', 'AbortError'];

/** The pauses between attempts on a full disk. Chromium frees the space of small values only some time after their deletion. */
const spacePausesMs = [25, 50, 100, 200, 400, 800, 1_600];

export class SeatConnection {
  readonly #platform: Platform;
  #db: SeatDb;
  readonly #open: () => Promise<OpenDbOutcome>;
  readonly #gone: (why: string) => void;
  /** Whether the connection was closed on purpose, or its database is gone. */
  #isOver = false;
  #reopening: Promise<boolean> | null = null;

  private constructor(
    platform: Platform,
    db: SeatDb,
    open: () => Promise<OpenDbOutcome>,
    gone: (why: string) => void,
  ) {
    this.#platform = platform;
    this.#db = db;
    this.#open = open;
    this.#gone = gone;
  }

  /** Opens a connection to the database of `member`'s seat. {@link openSeatDb} describes the parameters. */
  static async open(
    platform: Platform,
    member: MemberId,
    purpose: 'create' | 'existing',
    gone: (why: string) => void = () => undefined,
  ): Promise<SeatConnectionOutcome> {
    let connection: SeatConnection | null = null;
    const end = (why: string): void => {
      connection?.close();
      gone(why);
    };
    let opened = await openSeatDb(platform, member, purpose, end);
    if (!opened.ok && opened.error === diskFullText) {
      await deleteAllRecordings(platform);
      opened = await openSeatDb(platform, member, purpose, end);
    }
    if (!opened.ok) return opened;
    const again = () => openSeatDb(platform, member, 'existing', end);
    connection = new SeatConnection(platform, opened.db, again, end);
    return { ok: true, connection };
  }

  get db(): SeatDb {
    return this.#db;
  }

  /**
   * Runs `work`, and repeats it while {@link recoverFrom} helps. `work` must be idempotent, because an attempt that
   * failed may have committed.
   * @param attemptsMax limits the wait for space, if the caller tries again later anyway
   */
  async use<T>(work: (db: SeatDb) => Promise<T>, attemptsMax = Infinity): Promise<T> {
    for (let failures = 1; ; failures++) {
      try {
        return await work(this.#db);
      } catch (error) {
        if (failures >= attemptsMax || !(await this.recoverFrom(error, failures))) throw error;
      }
    }
  }

  /**
   * Resolves to whether a transaction is worth another try. On a full disk the recordings give way. A lost connection
   * opens again, in one attempt for concurrent calls. If that fails, the database counts as gone.
   * @param failures how often the transaction has failed, the last time with `error`
   */
  async recoverFrom(error: unknown, failures: number): Promise<boolean> {
    if (isDiskFullError(error)) {
      if (failures === 1) await deleteAllRecordings(this.#platform);
      else if (failures - 2 >= spacePausesMs.length) return false;
      else await delay(this.#platform.clock, spacePausesMs[failures - 2] as number);
      return !this.#isOver;
    }
    if (failures > 1 || !lostConnectionErrors.includes(errorNameOf(error))) return false;
    return (this.#reopening ??= this.#reopen().finally(() => (this.#reopening = null)));
  }

  close(): void {
    this.#isOver = true;
    this.#db.close();
  }

  async #reopen(): Promise<boolean> {
    if (this.#isOver) return false;
    const opened = await this.#open();
    if (!opened.ok) {
      if (!this.#isOver) this.#gone(opened.error);
      return false;
    }
    this.#db.close();
    this.#db = opened.db;
    if (this.#isOver) this.close();
    return !this.#isOver;
  }
}
