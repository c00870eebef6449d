/** The replicated key-value store: deterministic, bounded in size, with a digest of its content. */
import type { Result } from './client.ts';
import { executionOf, type StoreCommand, type StoreWrite } from './commands.ts';
import { DigestedMap } from '#protocols/shared/kit/encoding/digest.ts';
import { limits } from './limits.ts';

/** Sorted pairs of key and value. */
export type StoreSnapshot = [key: string, value: string][];

export class KeyValueStore {
  #map = new DigestedMap();
  #bytes = 0;

  /** The value of `key`; `null` if it is absent. */
  readonly read = (key: string): string | null => this.#map.get(key) ?? null;

  /** Executes one command. A refused command changes nothing. `changed` gets each write that makes a difference. */
  apply(command: StoreCommand, changed?: (write: StoreWrite) => void): Result {
    const { result, writes } = executionOf(command, this.read);
    let bytes = this.#bytes;
    // With `for … of`, a put takes half as long again.
    for (let i = 0; i < writes.length; i++) {
      const { key, value } = writes[i] as StoreWrite;
      bytes += sizeOf(key, value) - sizeOf(key, this.read(key));
    }
    if (writes[0] && bytes > limits.stateBytesMax) {
      return { ok: false, error: 'state-full', value: this.read(writes[0].key) };
    }
    this.#bytes = bytes;
    for (let i = 0; i < writes.length; i++) {
      const { key, value } = writes[i] as StoreWrite;
      if (changed && value !== this.read(key)) changed({ key, value });
      if (value === null) this.#map.delete(key);
      else this.#map.set(key, value);
    }
    return result;
  }

  /** Performs a write that another replica has accepted. The limit of the store does not apply to it (NC8). */
  overwrite({ key, value }: StoreWrite): void {
    this.#bytes += sizeOf(key, value) - sizeOf(key, this.read(key));
    if (value === null) this.#map.delete(key);
    else this.#map.set(key, value);
  }

  /** The content, sorted by key. */
  snapshot(): StoreSnapshot {
    return this.#map.sorted();
  }

  restore(snapshot: StoreSnapshot): void {
    this.#map = new DigestedMap();
    this.#bytes = 0;
    for (const [key, value] of snapshot) {
      this.#map.set(key, value);
      this.#bytes += sizeOf(key, value);
    }
  }

  digest(): string {
    return this.#map.digest();
  }
}

/** Two bytes per UTF-16 code unit: the same on every replica, and never less than the UTF-8 size in a JSON text. */
function sizeOf(key: string, value: string | null): number {
  return value === null ? 0 : 2 * (key.length + value.length);
}
