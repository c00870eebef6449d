/** Watches: the changes of some keys, in the order of the log, as the device's own replica commits them (WT1 to WT5). */
import type { StoreChange, Service } from '#protocols/shared/contract/service/service.ts';

export type WatchEvent =
  /** The entry at `index` changed `key`. `null`: it deleted the key. */
  | {
      readonly type: 'change';
      readonly index: number;
      readonly key: string;
      readonly value: string | null;
    }
  /** Replaces skipped entries with the values of all watched keys at `index` (WT4). Every watch begins with a gap. */
  | {
      readonly type: 'gap';
      readonly index: number;
      readonly values: readonly (readonly [key: string, value: string])[];
    };

/** What a replica publishes after a step. With these `events`, the watch is complete up to `index`. */
export interface WatchUpdate {
  readonly events: readonly WatchEvent[];
  readonly index: number;
}

/** The fields of a replica's effect that show how far the replica has executed. */
type ProgressEffect = { readonly type: string; readonly index?: number };

type ValuesByKey = Map<string, string>;

function applyWrite(values: ValuesByKey, key: string, value: string | null): void {
  if (value === null) values.delete(key);
  else values.set(key, value);
}

/**
 * The replica's side of watches, for one incarnation of the replica. The effect `apply` does not say whether the store changed:
 * a repeated request has the result of its first execution. And the store does not say whether a change is committed:
 * PBFT executes tentatively. So this holds each change of the store back until an effect confirms its index (WT2).
 */
export class ChangeFeed {
  readonly #service: Service;
  readonly #keyPrefixes: readonly string[];
  readonly #publish: (update: WatchUpdate) => void;
  /** The changes that are not yet committed, oldest first. A `load` holds the watched keys of a loaded checkpoint. */
  #pendingChanges: (WatchEvent | { readonly type: 'load'; readonly values: ValuesByKey })[];

  /**
   * Replaces an earlier feed of `service`. It must be made between two steps.
   *
   * @param committed the index of the replica's last `apply` or `restore`; 0 before the first
   */
  constructor(
    service: Service,
    { prefixes, committed }: { readonly prefixes: readonly string[]; readonly committed: number },
    publish: (update: WatchUpdate) => void,
  ) {
    this.#service = service;
    this.#keyPrefixes = prefixes;
    this.#publish = publish;
    const index = Math.max(committed, service.lastExecutedIndex);
    this.#pendingChanges = [{ type: 'gap', index, values: [...this.#watchedValues()] }];
    service.onChange = (change) => this.#bufferChange(change);
    if (index === committed) publish({ events: this.#takeCommitted(index), index });
  }

  /** Publishes the changes that a step has committed. Call it with the effects of each step. */
  afterStep(effects: readonly ProgressEffect[]): void {
    const index = effects.findLast(({ type }) => type === 'apply' || type === 'restore')?.index;
    if (index === undefined) return;
    const events = effects.flatMap(({ type, index: reached = 0 }) => {
      if (type === 'restore') return [this.#gapAfterRestore(reached)];
      return type === 'apply' ? this.#takeCommitted(reached) : [];
    });
    // Publish nothing while the watch's initial `gap` event still waits for a tentative batch to commit.
    if (this.#pendingChanges[0]?.type !== 'gap') this.#publish({ events, index });
  }

  #bufferChange(change: StoreChange): void {
    if (change.type === 'load')
      this.#pendingChanges.push({ type: 'load', values: this.#watchedValues() });
    else if (this.#isWatched(change.key)) this.#pendingChanges.push(change);
  }

  #takeCommitted(index: number): WatchEvent[] {
    const end = this.#pendingChanges.findIndex(
      (change) => change.type === 'load' || change.index > index,
    );
    return this.#pendingChanges.splice(
      0,
      end < 0 ? this.#pendingChanges.length : end,
    ) as WatchEvent[];
  }

  /** The gap event for a restored state. Changes before the load were never committed; those after it were executed again. */
  #gapAfterRestore(index: number): WatchEvent {
    const loadIndex = this.#pendingChanges.findIndex(({ type }) => type === 'load');
    const load = this.#pendingChanges.splice(0, loadIndex + 1).at(-1);
    const values = load?.type === 'load' ? load.values : this.#watchedValues();
    for (const event of this.#takeCommitted(index)) {
      if (event.type === 'change') applyWrite(values, event.key, event.value);
    }
    return { type: 'gap', index, values: [...values] };
  }

  #isWatched(key: string): boolean {
    return this.#keyPrefixes.some((prefix) => key.startsWith(prefix));
  }

  #watchedValues(): ValuesByKey {
    return new Map(this.#service.store.entries().filter(([key]) => this.#isWatched(key)));
  }
}

/**
 * The client's side of a watch. A replica executes old entries again after a crash, so this class drops duplicates (WT3).
 * Its values are as stale as that replica, and it cannot tell a silent replica from an unchanged key (WT5).
 */
export class KeyWatch {
  /** {@link values} are those after the entry at this index; -1 before the first update. */
  index = -1;
  readonly values: ValuesByKey = new Map();

  /** Applies an update, and returns those of its events that are new. */
  applyUpdate({ events, index }: WatchUpdate): readonly WatchEvent[] {
    // An update for an earlier watch may still be on its way.
    if (this.index < 0 && events[0]?.type !== 'gap') return [];
    const fresh: WatchEvent[] = [];
    for (const event of events) {
      // Changes may share an index, since one entry can write several keys. A gap after a rollback may be a duplicate.
      const known = event.type === 'gap' ? (fresh.at(-1)?.index ?? this.index) : this.index;
      if (event.index <= known) continue;
      fresh.push(event);
      if (event.type === 'gap') this.values.clear();
      const writes = event.type === 'gap' ? event.values : [[event.key, event.value] as const];
      for (const [key, value] of writes) applyWrite(this.values, key, value);
    }
    this.index = Math.max(this.index, index);
    return fresh;
  }
}
