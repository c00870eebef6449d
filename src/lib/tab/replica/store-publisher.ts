/** Selects what screens get of a replica's store: the number of keys, and the keys that were written last. */
import type { ClientId } from '#protocols/contract/ids.ts';
import type { Service } from '#protocols/contract/service.ts';
import type { TraceEvent } from '../../host/trace.ts';
import type { FromReplica } from '../worker-messages.ts';

/** Entries sent to a screen. */
export const storeShownMax = 200;
/** Shortest interval between two collections for a live screen, in ms. */
const storeMs = 250;

type Shown = Extract<FromReplica, { type: 'store' }>;

export class StorePublisher {
  readonly #service: Service;
  readonly #everyMs: number;
  /** Clients of earlier epochs. */
  readonly #before: ReadonlySet<ClientId>;
  /** Keys in the order of their last write. Keys from a snapshot come first. */
  readonly #written = new Set<string>();
  #isNew = true;
  #takenAt = -Infinity;

  constructor(service: Service, everyMs = storeMs) {
    this.#service = service;
    this.#everyMs = everyMs;
    this.#before = new Set(service.clients);
  }

  add({ effects }: TraceEvent<unknown, unknown>): void {
    for (const effect of effects) {
      if (effect.type !== 'apply' && effect.type !== 'restore') continue;
      this.#isNew = true;
      if (effect.type === 'restore' || !effect.result.ok) continue;
      const { command } = effect;
      if (command?.op === 'put' || command?.op === 'cas') this.#noteWrite(command.key);
    }
  }

  /** `null` if there is nothing new, or if it is too early. */
  take(now: number): Shown | null {
    if (!this.#isNew || now - this.#takenAt < this.#everyMs) return null;
    this.#takenAt = now;
    this.#isNew = false;
    const state = new Map(this.#service.store.snapshot());
    const newest = [...this.#written].reverse().filter((key) => state.has(key));
    const keys = new Set([...newest, ...state.keys()]);
    const shown = [...keys].slice(0, storeShownMax);
    return {
      type: 'store',
      entries: shown.map((key) => [key, state.get(key) ?? '']),
      total: state.size,
      clients: this.#service.clients.filter((client) => !this.#before.has(client)),
    };
  }

  #noteWrite(key: string): void {
    this.#written.delete(key);
    this.#written.add(key);
    const [oldest] = this.#written;
    if (this.#written.size > storeShownMax && oldest !== undefined) this.#written.delete(oldest);
  }
}
