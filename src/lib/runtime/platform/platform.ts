/**
 * All that a room gets from outside: time, randomness, keys, storage, workers and the network. A browser implements it
 * (browser.ts), and so does the simulation of whole rooms (tests/room-simulation). tab/member-platform.ts adds what only
 * members need. The code of a room uses no global for any of this. Only the nonces and session keys of connections come
 * straight from the system: nothing depends on their values.
 */
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';
import type { CodePart } from '#runtime/version/member-files.ts';
import type { Clock } from './clock.ts';
import type { UnsavedWork } from './unsaved-work.ts';

/** The services that every thread has, whether it is a page or a worker. */
export interface Platform {
  /** The thread's own timers. A browser slows those of a hidden page. */
  readonly clock: Clock;
  /** Returns a uniform random number in [0, 1). Do not use it for secrets. */
  readonly random: () => number;
  /** Unpredictable bytes, at most 65,536. */
  readonly randomBytes: (length: number) => Uint8Array<ArrayBuffer>;
  readonly crypto: Cryptography;
  /** The largest command that clients send and replicas accept: `limits.roomCommandBytesMax`, unless a test lifts it. */
  readonly commandBytesMax: number;
  /** Returns the IndexedDB API. Throws if the browser blocks storage. */
  indexedDB(): IDBFactory;
  /** Runs an `import()`. Loading takes time, and may fail. */
  readonly load: <T>(importing: () => Promise<T>) => Promise<T>;
  /** Writes a sentence to the console. */
  warn(text: string): void;
  /** Reports an error as if nobody had caught it. In a worker, it reaches the page as an `error` event. */
  readonly reportError: (error: unknown) => void;
}

/** Stores small strings by key. If the browser refuses a value, it is kept in memory until the page closes. */
export interface KeyValueStorage {
  get(key: string): string | null;
  /** Returns whether the browser has stored the value. */
  set(key: string, value: string): boolean;
  drop(key: string): void;
  keys(): string[];
}

export type WebLocks = Pick<LockManager, 'request' | 'query'>;
export type TabChannel = Pick<BroadcastChannel, 'postMessage' | 'onmessage' | 'close'>;

export interface Socket {
  /** Sends a message. Call it only after the server's first message, or it may throw. A closed socket drops it. */
  send(message: string | Uint8Array<ArrayBuffer>): void;
  /** Closes the socket after what was sent before. No event follows. */
  close(): void;
}

export interface SocketEvents {
  /** Called with each received message, which is a string or an ArrayBuffer. */
  message(data: unknown): void;
  /** The last event, with the close code of RFC 6455 §7.4. It does not fire if the network fails silently. */
  close(code: number): void;
}

export type TabEvent =
  | {
      readonly type: 'visible' | 'hidden' | 'freeze' | 'resume' | 'pagehide' | 'offline' | 'online';
    }
  /** `kept`: the page was left and is restored from the browser's cache, not loaded again. */
  | { readonly type: 'pageshow'; readonly kept: boolean }
  /** The device moved to another kind of network, without a pause. */
  | { readonly type: 'network' }
  /** The tab's clock shows that it did not run for `ms`, without an event: a closed lid, or a sleeping phone. */
  | { readonly type: 'slept'; readonly ms: number };

/** The services that a page adds to {@link Platform}. A guest in the hall needs no others. */
export interface PagePlatform extends Platform {
  /** Key-value storage that all tabs of this browser share. */
  readonly browserStorage: KeyValueStorage;
  /** Storage for this tab only. It survives a reload, and a duplicated tab starts with a copy. */
  readonly tabStorage: KeyValueStorage;
  readonly unsavedWork: UnsavedWork;
  /** Web Locks; `null` without a secure context. */
  locks(): WebLocks | null;
  /** A channel between this browser's tabs; `null` if the browser refuses it. */
  openChannel(name: string): TabChannel | null;
  /** Opens a WebSocket. Never calls back before it returns. */
  openSocket(url: string, events: SocketEvents): Socket;
  /** Rejects if no answer comes within `timeoutMs`. */
  fetch(url: URL, timeoutMs: number): Promise<Pick<Response, 'status' | 'headers' | 'json'>>;
  /** Whether a Synod server has served this page, or the page of which this is the offline copy. */
  isFromSynodServer(): boolean;
  /** Downloads the files of these parts into the browser's cache, without running them. Rejects on failure. */
  fetchCode(parts: readonly CodePart[]): Promise<void>;
  /** Like {@link fetchCode}, but in the background, and in the order of `parts`. Also rejects if `signal` aborts. */
  prefetchCode(parts: readonly (CodePart | 'all')[], signal: AbortSignal): Promise<void>;
  /** The address of the page. */
  href(): string;
  /** Whether this page was loaded by a reload of its tab. */
  isReloaded(): boolean;
  /** Reloads the page. The next one gets the values of {@link tabStorage}, even if the browser has lost them. */
  reload(): void;
  readonly userAgent: () => string;
  isHidden(): boolean;
  /** `false` only if the device knows that it has no network. */
  isOnline(): boolean;
  /** Calls `listener` with the tab's lifecycle events. Returns a function that stops listening. */
  onTabEvent(listener: (event: TabEvent) => void): () => void;
  /** Asks the browser not to clear the storage when it runs short of space. Resolves to whether it agrees. */
  persistStorage(): Promise<boolean>;
  /** Compresses the pieces of a text into one gzip file. */
  gzip(text: Uint8Array<ArrayBuffer>[]): Promise<Uint8Array<ArrayBuffer>>;
}

export type WorkerHandle = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;
