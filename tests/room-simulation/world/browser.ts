/** What the tabs of one browser share: IndexedDB, notes, Web Locks and broadcast channels. */
import * as fakeIndexedDb from 'fake-indexeddb';
import type { WebLocks, KeyValueStorage, TabChannel } from '#runtime/platform/platform.ts';
import type { SimulatedCodeCache } from './code-cache.ts';
import type { SimulatedDevice } from './device.ts';
import type { SimulatedThread } from './thread.ts';

// The package `idb` finds IndexedDB's classes by their global names. They have no state: each browser has its own factory.
for (const [name, value] of Object.entries(fakeIndexedDb)) {
  if (name.startsWith('IDB')) Object.assign(globalThis, { [name]: value });
}

/** Time for a message from a tab to its browser, or to another tab, in ms. */
const hopMs = 1;

function failAsWebKit(): never {
  throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
}

/** A page that has ended writes nothing. */
export const keyValueStorageOf = (
  texts: Map<string, string>,
  page: SimulatedThread,
): KeyValueStorage => ({
  get: (key) => texts.get(key) ?? null,
  set: (key, value) => page.isAlive && Boolean(texts.set(key, value)),
  drop: (key) => void (page.isAlive && texts.delete(key)),
  keys: () => [...texts.keys()],
});

interface LockRequest {
  readonly name: string;
  readonly grant: () => void;
  isGranted: boolean;
}

interface OpenChannel extends TabChannel {
  readonly name: string;
  readonly page: SimulatedThread;
}

/** The private parts of fake-indexeddb that {@link abortUncommitted} needs. */
interface RawDatabase {
  readonly transactions: (IDBTransaction & { _state: string; _requests: unknown[] })[];
  /** Starts the transactions that need not wait any longer. */
  processTransactions(): void;
}

/** Aborts the writes of `db` that have not asked for their commit. Its thread has ended, and so gets no event. */
function abortUncommitted(db: IDBDatabase): void {
  const raw = (db as unknown as { _rawDatabase: RawDatabase })._rawDatabase;
  for (const transaction of raw.transactions) {
    if (transaction.db !== db || transaction.mode !== 'readwrite') continue;
    if (transaction._state === 'committing' || transaction._state === 'finished') continue;
    transaction._requests = [];
    transaction.dispatchEvent = () => true;
    transaction.abort();
    raw.processTransactions();
  }
}

export class SimulatedBrowser {
  readonly device: SimulatedDevice;
  readonly code: SimulatedCodeCache;
  readonly notes = new Map<string, string>();
  userAgent = 'Simulated';
  /** While this is set, every page fails to open a database, also a new one. */
  isStorageDown = false;
  readonly #threadsWithoutStorage = new WeakSet<SimulatedThread>();
  #factory = new fakeIndexedDb.IDBFactory();
  /** The open connections to its databases, with their threads. */
  readonly #connections = new Map<IDBDatabase, SimulatedThread>();
  /** Earliest first. The first request for each name holds that lock. */
  #locks: LockRequest[] = [];
  readonly #channels = new Set<OpenChannel>();

  constructor(device: SimulatedDevice, code: SimulatedCodeCache) {
    this.device = device;
    this.code = code;
  }

  /** IndexedDB for `thread`. Its connections close when it ends. */
  indexedDbFor(thread: SimulatedThread): IDBFactory {
    // Promises of a thread that has ended still settle here. What they do must not reach the disk.
    const factory = thread.isAlive ? this.#factory : new fakeIndexedDb.IDBFactory();
    const open = (name: string, version?: number): IDBOpenDBRequest => {
      if (this.isStorageDown || this.#threadsWithoutStorage.has(thread)) failAsWebKit();
      const request = factory.open(name, version);
      request.addEventListener('success', () => this.#noteConnection(request.result, thread));
      return request;
    };
    return Object.assign(Object.create(factory) as IDBFactory, { open });
  }

  /** Closes the connections of the threads that `isMeant` without an event, as an iPhone does to a tab that slept. */
  dropConnections(isMeant: (thread: SimulatedThread) => boolean): void {
    for (const [db, thread] of this.#connections) if (isMeant(thread)) db.close();
  }

  /** The open connections refuse all further transactions, as in a Safari that has lost its storage process. */
  breakConnections(): void {
    for (const db of this.#connections.keys()) db.transaction = failAsWebKit;
  }

  /** As {@link breakConnections}, and their threads never open a database again. */
  loseStorageProcess(): void {
    for (const thread of this.#connections.values()) this.#threadsWithoutStorage.add(thread);
    this.breakConnections();
  }

  /** Clears the site's data, as a person does in the browser's settings. Open connections get a `close` event. */
  clearData(): void {
    this.notes.clear();
    this.#factory = new fakeIndexedDb.IDBFactory();
    this.closeConnections();
  }

  /** Closes all connections to its databases with a `close` event, and keeps the data. */
  closeConnections(): void {
    for (const [db, thread] of this.#connections) {
      thread.post(hopMs, () => fakeIndexedDb.forceCloseDatabase(db as never));
    }
  }

  #noteConnection(db: IDBDatabase, thread: SimulatedThread): void {
    if (!thread.isAlive) return db.close();
    this.#connections.set(db, thread);
    thread.onEnd(() => {
      this.#connections.delete(db);
      abortUncommitted(db);
      db.close();
    });
  }

  /** Exclusive Web Locks for `page`. They are released when it ends. */
  locksFor(page: SimulatedThread): WebLocks {
    const request = (name: string, { signal }: LockOptions, use: () => Promise<unknown>) =>
      new Promise((resolve, reject) => {
        const release = (): void => this.#release(asked);
        let isInUse = false;
        const onGranted = (): void => {
          isInUse = !signal?.aborted;
          if (isInUse) void use().then(resolve, reject).then(release);
        };
        const grant = (): void => page.post(hopMs, onGranted);
        const asked = { name, grant, isGranted: false };
        signal?.addEventListener('abort', () => {
          if (isInUse) return;
          release();
          reject(signal.reason as Error);
        });
        if (!page.isAlive) return;
        page.onEnd(release);
        this.#locks.push(asked);
        this.#grantLocks();
      });
    const query = (): Promise<LockManagerSnapshot> =>
      new Promise((resolve) => {
        const listed = (granted: boolean) =>
          this.#locks
            .filter(({ isGranted }) => isGranted === granted)
            .map(({ name }) => ({ name }));
        page.post(hopMs, () => resolve({ held: listed(true), pending: listed(false) }));
      });
    return { request, query } as WebLocks;
  }

  #release(request: LockRequest): void {
    this.#locks = this.#locks.filter((other) => other !== request);
    this.#grantLocks();
  }

  #grantLocks(): void {
    for (const request of this.#locks) {
      const first = this.#locks.find(({ name }) => name === request.name);
      if (request !== first || request.isGranted) continue;
      request.isGranted = true;
      request.grant();
    }
  }

  openChannel(page: SimulatedThread, name: string): TabChannel {
    const channel: OpenChannel = {
      name,
      page,
      onmessage: null,
      postMessage: (message: unknown) => {
        if (!this.#channels.has(channel)) {
          throw new DOMException('Channel is closed', 'InvalidStateError');
        }
        for (const other of this.#channels) {
          if (page.isAlive && other !== channel && other.name === name) this.#post(other, message);
        }
      },
      close: () => void this.#channels.delete(channel),
    };
    this.#channels.add(channel);
    return channel;
  }

  #post(channel: OpenChannel, message: unknown): void {
    const event = { data: structuredClone(message) } as MessageEvent;
    channel.page.post(hopMs, () => {
      if (this.#channels.has(channel)) channel.onmessage?.call(channel as never, event);
    });
  }
}
