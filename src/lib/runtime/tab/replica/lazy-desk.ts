/** Loads a worker's message desk when a person first opens it. */
import type { Desk } from '#runtime/desk/desk.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { isChunkLoadFailure } from '#runtime/version/missing-chunks.ts';
import type { WorkerDesk, WorkerDeskContext } from './worker-desk.ts';

export class LazyDesk {
  /** `null` until the desk has loaded. */
  loaded: WorkerDesk | null = null;
  readonly #platform: Platform;
  readonly #context: WorkerDeskContext;
  #loading: Promise<WorkerDesk> | null = null;

  constructor(platform: Platform, context: WorkerDeskContext) {
    this.#platform = platform;
    this.#context = context;
  }

  /** The desk, while messages must pass it. */
  get inUse(): Desk | null {
    return this.loaded?.isInUse ? this.loaded.desk : null;
  }

  /** Calls `use` once the desk has loaded. Calls keep their order. */
  use(use: (desk: WorkerDesk) => void): void {
    const { onChange, post } = this.#context;
    this.#loading ??= this.#load();
    this.#loading.then(
      // Continue in a separate microtask, because the promise would swallow the core's exceptions.
      (desk) =>
        queueMicrotask(() => {
          use(desk);
          onChange();
        }),
      (error: unknown) => {
        this.#loading = null;
        if (isChunkLoadFailure(String(error))) post({ type: 'deskMissing' });
        else this.#platform.reportError(error);
      },
    );
  }

  async #load(): Promise<WorkerDesk> {
    const { WorkerDesk } = await this.#platform.load(() => import('./worker-desk.ts'));
    this.loaded = new WorkerDesk(this.#context);
    return this.loaded;
  }
}
