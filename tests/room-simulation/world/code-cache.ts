/** The code of members in a browser's cache, and its download from the server over the device's network. */
import type { MemberFiles } from '#runtime/version/member-files.ts';
import { SimulatedConnection } from './connection.ts';
import type { SimulatedDevice } from './device.ts';

type Part = keyof MemberFiles;

/** The files of a build. A part that is not listed has none, except `all`, which then has every file. */
export interface CodeFiles {
  readonly parts: Partial<MemberFiles>;
  /** The compressed size of each file, by its path. */
  readonly bytes: Readonly<Record<string, number>>;
}

/** Of a request, and of an answer. */
const httpHeaderBytes = 500;
/** A browser opens six connections to a host, and each gets its share of a bottleneck. */
const connectionsMax = 6;

export class SimulatedCodeCache {
  /** Whether downloads in the background fail. */
  refusesPrefetch = false;
  /** Whether all downloads fail. */
  isUnreachable = false;
  /** The files in the cache, in the order of their arrival. */
  readonly cached = new Set<string>();
  readonly #device: SimulatedDevice;
  readonly #server: SimulatedDevice;
  readonly #files: CodeFiles;
  /** Two requests for one file share a download. */
  readonly #downloads = new Map<string, Promise<void>>();
  /** Starts the downloads that wait for a connection. */
  readonly #queue: (() => void)[] = [];

  /** Without `files`, the browser has all code from the start. */
  constructor(
    device: SimulatedDevice,
    server: SimulatedDevice,
    files: CodeFiles = { parts: {}, bytes: {} },
  ) {
    this.#device = device;
    this.#server = server;
    this.#files = files;
  }

  has(...parts: Part[]): boolean {
    return this.#missing(parts).length === 0;
  }

  /** Downloads what is missing of `parts`, side by side, and then calls `done`: at once, if nothing is missing. */
  load(parts: readonly Part[], done: () => void, failed: (error: Error) => void): void {
    const missing = this.#missing(parts);
    if (missing.length === 0) done();
    else if (this.isUnreachable)
      failed(new TypeError('Failed to fetch dynamically imported module'));
    else void Promise.all(missing.map((path) => this.#download(path))).then(done);
  }

  /** Unlike a browser, it finishes the file that is under way when `signal` aborts. */
  async prefetch(parts: readonly Part[], signal: AbortSignal): Promise<void> {
    for (const path of this.#missing(parts)) {
      signal.throwIfAborted();
      if (this.refusesPrefetch || this.isUnreachable) throw new TypeError('Failed to fetch');
      await this.#download(path);
    }
  }

  #missing(wanted: readonly Part[]): string[] {
    const { parts, bytes } = this.#files;
    const paths = wanted.flatMap(
      (part) => parts[part] ?? (part === 'all' ? Object.keys(bytes) : []),
    );
    return [...new Set(paths)].filter((path) => !this.cached.has(path));
  }

  #download(path: string): Promise<void> {
    const download =
      this.#downloads.get(path) ??
      new Promise<void>((resolve) => {
        const onAnswer = (): void => {
          this.cached.add(path);
          this.#queue.shift()?.();
          resolve();
        };
        const start = (): void => {
          const { out, back } = new SimulatedConnection(this.#device, this.#server);
          const answerBytes = httpHeaderBytes + (this.#files.bytes[path] ?? 0);
          out.send(() => back.send(onAnswer, answerBytes), httpHeaderBytes);
        };
        if (this.#downloads.size - this.cached.size < connectionsMax) start();
        else this.#queue.push(start);
      });
    this.#downloads.set(path, download);
    return download;
  }
}
