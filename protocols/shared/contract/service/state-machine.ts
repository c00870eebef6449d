/**
 * The replicated key-value store: deterministic, bounded in size, with a digest of its content. Each key counts against
 * the quota (`rights.ts`) of the last writer that made it larger, so nobody can fill the store for the others.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema, type Result } from './client.ts';
import { executionOf, type StoreCommand, type StoreWrite } from './commands.ts';
import { DigestedMap } from '#protocols/shared/kit/encoding/digest.ts';
import { limits } from '../limits.ts';
import { type Share, strangers } from './rights.ts';
import { entryBytesOf } from './share-bytes.ts';

/** An entry counts at least two bytes. */
const entriesMax = limits.stateBytesMax / 2;

/** Counts are limited here; the bytes are limited before parsing. */
export const storeSnapshotSchema = v.strictObject({
  /** Pairs of key and value, sorted by key. */
  store: v.pipe(
    v.array(
      v.strictTuple([
        v.pipe(v.string(), v.maxLength(limits.keyCharactersMax)),
        v.pipe(v.string(), v.maxLength(limits.valueCharactersMax)),
      ]),
    ),
    v.maxLength(entriesMax),
  ),
  /** The ids of the quotas that are in use, each once. */
  shares: v.pipe(
    v.array(v.union([v.literal(strangers), replicaIdSchema])),
    v.maxLength(entriesMax),
  ),
  /** For each pair of `store`, the index of its quota in `shares`. */
  holders: v.pipe(v.array(integerSchema), v.maxLength(entriesMax)),
});
/** Equal stores serialise to equal texts. */
export type StoreSnapshot = v.InferOutput<typeof storeSnapshotSchema>;

/** The bytes that members compete for. The rest is reserved for the common quota and for each grant's minimum. */
const contestedBytes =
  limits.stateBytesMax - limits.strangers.storeBytesMax - limits.grantsMax * limits.storeBytesKept;

/** The bytes that a member may hold, while all other members hold `ofOthers`. */
export const memberBytesMax = (ofOthers: number): number =>
  Math.max(limits.storeBytesKept, (contestedBytes - ofOthers) * limits.storeShareMax);

interface Holding {
  readonly share: Share;
  bytes: number;
}

/** The size of one entry, and the quota that it is charged to. */
interface Charge {
  holding: Holding;
  bytes: number;
}

export class KeyValueStore {
  #map = new DigestedMap();
  #bytes = 0;
  readonly #holdings = new Map<Share, Holding>();
  /** The charge of each key in the store. */
  readonly #charges = new Map<string, Charge>();

  /** The value of `key`; `null` if it is absent. */
  readonly read = (key: string): string | null => this.#map.get(key) ?? null;

  /**
   * Executes one command of a client with this `share`. A refused command changes nothing. A command that does not make
   * the store larger always finds room.
   *
   * @param changed gets each write that makes a difference
   */
  apply(command: StoreCommand, share: Share, changed?: (write: StoreWrite) => void): Result {
    const { result, writes } = executionOf(command, this.read);
    if (writes[0] && !this.#hasRoomFor(writes, share)) {
      return { ok: false, error: 'state-full', value: this.read(writes[0].key) };
    }
    // With `for … of`, a put takes half as long again.
    for (let i = 0; i < writes.length; i++) {
      const write = writes[i] as StoreWrite;
      if (changed && write.value !== this.read(write.key)) changed(write);
      this.#write(write, share);
    }
    return result;
  }

  /** Performs a write that another replica has accepted. The limits of the store do not apply to it (NC8). */
  overwrite(write: StoreWrite): void {
    this.#write(write, strangers);
  }

  /** The content, sorted by key. */
  entries(): [key: string, value: string][] {
    return this.#map.sorted();
  }

  snapshot(): StoreSnapshot {
    const store = this.entries();
    const places = new Map<Share, number>();
    const holders = store.map(([key]) => {
      const { share } = (this.#charges.get(key) as Charge).holding;
      if (!places.has(share)) places.set(share, places.size);
      return places.get(share) as number;
    });
    return { store, shares: [...places.keys()], holders };
  }

  restore({ store, shares, holders }: StoreSnapshot): void {
    this.#map = new DigestedMap();
    this.#bytes = 0;
    this.#holdings.clear();
    this.#charges.clear();
    for (const [i, [key, value]] of store.entries()) {
      this.#write({ key, value }, shares[holders[i] ?? -1] ?? strangers);
    }
  }

  /** The digest of the keys and values. It does not cover who wrote them. */
  digest(): string {
    return this.#map.digest();
  }

  #hasRoomFor(writes: readonly StoreWrite[], share: Share): boolean {
    let growth = 0;
    for (let i = 0; i < writes.length; i++) {
      const { key, value } = writes[i] as StoreWrite;
      growth += entryBytesOf(key, value) - (this.#charges.get(key)?.bytes ?? 0);
    }
    if (growth <= 0) return true;
    if (this.#bytes + growth > limits.stateBytesMax) return false;
    const before = this.#heldBy(share);
    let held = before;
    for (const { key, value } of writes) {
      const charge = this.#charges.get(key);
      held += entryBytesOf(key, value) - (charge?.holding.share === share ? charge.bytes : 0);
    }
    if (share === strangers) return held <= limits.strangers.storeBytesMax;
    return held <= memberBytesMax(this.#bytes - before - this.#heldBy(strangers));
  }

  #heldBy(share: Share): number {
    return this.#holdings.get(share)?.bytes ?? 0;
  }

  #write({ key, value }: StoreWrite, share: Share): void {
    const charge = this.#charges.get(key) ?? this.#addCharge(key, share);
    const bytes = entryBytesOf(key, value);
    this.#count(charge.holding, -charge.bytes);
    // Only a write that grows is checked against a quota. If others moved the charge too, two members could evade theirs.
    if (bytes > charge.bytes) charge.holding = this.#holdingOf(share);
    charge.bytes = bytes;
    this.#count(charge.holding, bytes);
    if (value !== null) return this.#map.set(key, value);
    this.#map.delete(key);
    this.#charges.delete(key);
  }

  #addCharge(key: string, share: Share): Charge {
    const charge = { holding: this.#holdingOf(share), bytes: 0 };
    this.#charges.set(key, charge);
    return charge;
  }

  #holdingOf(share: Share): Holding {
    const known = this.#holdings.get(share);
    if (known) return known;
    const holding = { share, bytes: 0 };
    this.#holdings.set(share, holding);
    return holding;
  }

  #count(holding: Holding, bytes: number): void {
    holding.bytes += bytes;
    this.#bytes += bytes;
  }
}
