/** The code of members in a browser's cache, and its download from the server over the device's network. */
import { SimulatedConnection } from './connection.ts';
import type { SimulatedDevice } from './device.ts';

/** The compressed size of each file, in bytes. */
export interface CodeSizes {
  readonly page: readonly number[];
  readonly workers: readonly number[];
}

type Part = keyof CodeSizes;

/** Of a request, and of an answer. */
const httpHeaderBytes = 500;
/** A browser opens six connections to a host, and each gets its share of a bottleneck. */
const connectionsMax = 6;

interface CodeFile {
  readonly bytes: number;
  isCached: boolean;
  /** Two requests for one file share a download. */
  download: Promise<void> | null;
}

export class SimulatedCodeCache {
  /** Whether downloads in the background fail. */
  refusesPrefetch = false;
  readonly #device: SimulatedDevice;
  readonly #server: SimulatedDevice;
  readonly #files: Readonly<Record<Part, readonly CodeFile[]>>;

  /** Without `sizes`, the browser has all code from the start. */
  constructor(device: SimulatedDevice, server: SimulatedDevice, sizes?: CodeSizes) {
    const filesOf = (part: Part) =>
      sizes?.[part].map((bytes) => ({ bytes, isCached: false, download: null })) ?? [];
    this.#device = device;
    this.#server = server;
    this.#files = { page: filesOf('page'), workers: filesOf('workers') };
  }

  get isComplete(): boolean {
    return this.#missing('page').length + this.#missing('workers').length === 0;
  }

  /** Downloads what is missing of `part`, side by side, and then calls `done`: at once, if nothing is missing. */
  load(part: Part, done?: () => void): void {
    const missing = this.#missing(part);
    if (missing.length === 0) return done?.();
    const drain = async (): Promise<void> => {
      for (let file = missing.shift(); file; file = missing.shift()) await this.#download(file);
    };
    void Promise.all(Array.from({ length: connectionsMax }, drain)).then(done);
  }

  /** Unlike a browser, it finishes the file that is under way when `signal` aborts. */
  async prefetch(signal: AbortSignal): Promise<void> {
    for (const file of [...this.#missing('page'), ...this.#missing('workers')]) {
      signal.throwIfAborted();
      if (this.refusesPrefetch) throw new TypeError('Failed to fetch');
      await this.#download(file);
    }
  }

  #missing(part: Part): CodeFile[] {
    return this.#files[part].filter(({ isCached }) => !isCached);
  }

  #download(file: CodeFile): Promise<void> {
    return (file.download ??= new Promise((resolve) => {
      const { out, back } = new SimulatedConnection(this.#device, this.#server);
      const onAnswer = (): void => {
        file.isCached = true;
        resolve();
      };
      out.send(() => back.send(onAnswer, httpHeaderBytes + file.bytes), httpHeaderBytes);
    }));
  }
}
