/** Reports changes of watched keys in the replica's store to the page. The watch code is loaded on first use. */
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { ChangeFeed, WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { TracedEffect } from '#runtime/host/trace/trace.ts';
import type { Platform } from '#runtime/platform/platform.ts';

export class StoreWatcher {
  /**
   * Resolves when loading the watch code has ended. The replica waits for it before it starts; otherwise watches would
   * miss the commands that it replays from disk.
   */
  loaded: Promise<void> = Promise.resolve();
  readonly #platform: Platform;
  readonly #emit: (update: WatchUpdate) => void;
  #service: Service | null = null;
  #createFeed: ((service: Service) => ChangeFeed) | null = null;
  #feed: ChangeFeed | null = null;
  #committed = 0;

  constructor(platform: Platform, emit: (update: WatchUpdate) => void) {
    this.#platform = platform;
    this.#emit = emit;
  }

  /** Replaces the watched prefixes. If the code does not load, the watch is silent, and the replica goes on. */
  set(prefixes: readonly string[]): void {
    this.loaded = this.#platform
      .load(() => import('#protocols/shared/programs/watch.ts'))
      .then(
        ({ ChangeFeed }) => {
          const create = (service: Service): ChangeFeed =>
            new ChangeFeed(service, { prefixes, committed: this.#committed }, this.#emit);
          this.#createFeed = prefixes.length > 0 ? create : null;
          if (this.#service) this.begin(this.#service);
        },
        () => this.#platform.warn('The code of watches did not load.'),
      );
  }

  begin(service: Service): void {
    this.#service = service;
    service.onChange = null;
    this.#feed = this.#createFeed?.(service) ?? null;
  }

  afterStep(effects: readonly TracedEffect<unknown, unknown>[]): void {
    for (const effect of effects) {
      if (effect.type === 'apply' || effect.type === 'restore') this.#committed = effect.index;
    }
    this.#feed?.afterStep(effects);
  }
}
