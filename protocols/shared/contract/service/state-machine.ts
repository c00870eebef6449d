/**
 * The replicated key-value store: deterministic, bounded in size, with a digest of its content. Each key counts against
 * the quota (`rights.ts`) of the last writer that made it larger, so nobody can fill the store for the others.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema, type Result } from './client.ts';
import { evaluateCommand, type StoreCommand, type StoreWrite } from './commands.ts';
import { DigestedMap } from '#protocols/shared/kit/encoding/digest.ts';
import { limits } from '../limits.ts';
import { type QuotaId, commonQuota } from './rights.ts';
import { lunchKey } from './lunch.ts';
import { entryBytesOf } from './quota-bytes.ts';

/** The most entries that fit into the store, since each is charged at least two bytes. */
const entriesMax = limits.stateBytesMax / 2;

/** The schema of a store's snapshot. It limits counts; the size in bytes is limited before parsing. */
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
    v.array(v.union([v.literal(commonQuota), replicaIdSchema])),
    v.maxLength(entriesMax),
  ),
  /** For each pair of `store`, the index of its quota in `shares`. */
  holders: v.pipe(v.array(integerSchema), v.maxLength(entriesMax)),
});
/** The content of the store as plain data. Equal stores serialise to the same text. */
export type StoreSnapshot = v.InferOutput<typeof storeSnapshotSchema>;

/** The bytes that members compete for. The rest is reserved for the common quota and for each grant's minimum. */
const unreservedBytes =
  limits.stateBytesMax -
  limits.commonQuota.storeBytesMax -
  limits.grantsMax * limits.storeBytesReserved;

/** The bytes that a member may hold, while all other members hold `usedByOthers`. */
export const memberBytesMax = (usedByOthers: number): number =>
  Math.max(limits.storeBytesReserved, (unreservedBytes - usedByOthers) * limits.storeFractionMax);

interface QuotaUsage {
  readonly quota: QuotaId;
  bytes: number;
}

/** The size of one entry, and the quota that it is charged to. */
interface EntryUsage {
  usage: QuotaUsage;
  bytes: number;
}

export class KeyValueStore {
  #valuesByKey = new DigestedMap();
  #totalBytes = 0;
  readonly #usageByQuota = new Map<QuotaId, QuotaUsage>();
  /** The charge of each key in the store. */
  readonly #usageByKey = new Map<string, EntryUsage>();
  #lastWrittenKey: string = lunchKey;

  /** The value of `key`; `null` if it is absent. */
  readonly read = (key: string): string | null => this.#valuesByKey.get(key) ?? null;

  /**
   * The last write, for screens; no core reads it. A snapshot does not say which write was the last. So until the next
   * write, this is the entry of {@link lunchKey}.
   */
  get lastWrite(): StoreWrite {
    return { key: this.#lastWrittenKey, value: this.read(this.#lastWrittenKey) };
  }

  /**
   * Executes one command of a client with this `quota`. A refused command changes nothing. A command that does not make
   * the store larger always finds room.
   *
   * @param onChange gets each write that makes a difference
   */
  apply(command: StoreCommand, quota: QuotaId, onChange?: (write: StoreWrite) => void): Result {
    const { result, writes } = evaluateCommand(command, this.read);
    if (writes[0] && !this.#hasRoomFor(writes, quota)) {
      return { ok: false, error: 'state-full', value: this.read(writes[0].key) };
    }
    // Hot path: an indexed loop, because `for … of` would make a put 50% slower.
    for (let i = 0; i < writes.length; i++) {
      const write = writes[i] as StoreWrite;
      if (onChange && write.value !== this.read(write.key)) onChange(write);
      this.#write(write, quota);
      this.#lastWrittenKey = write.key;
    }
    return result;
  }

  /** Performs a write that another replica has accepted. The limits of the store do not apply to it (NC8). */
  overwrite(write: StoreWrite): void {
    this.load(write);
    this.#lastWrittenKey = write.key;
  }

  /** Like {@link overwrite}, for an entry from the replica's own disk. It does not count as the last write. */
  load(entry: StoreWrite): void {
    this.#write(entry, commonQuota);
  }

  /** The content, sorted by key. */
  entries(): [key: string, value: string][] {
    return this.#valuesByKey.sortedEntries();
  }

  snapshot(): StoreSnapshot {
    const store = this.entries();
    const quotaIndices = new Map<QuotaId, number>();
    const holders = store.map(([key]) => {
      const { quota } = (this.#usageByKey.get(key) as EntryUsage).usage;
      if (!quotaIndices.has(quota)) quotaIndices.set(quota, quotaIndices.size);
      return quotaIndices.get(quota) as number;
    });
    return { store, shares: [...quotaIndices.keys()], holders };
  }

  restore({ store, shares, holders }: StoreSnapshot): void {
    this.#valuesByKey = new DigestedMap();
    this.#totalBytes = 0;
    this.#usageByQuota.clear();
    this.#usageByKey.clear();
    this.#lastWrittenKey = lunchKey;
    for (const [i, [key, value]] of store.entries()) {
      this.#write({ key, value }, shares[holders[i] ?? -1] ?? commonQuota);
    }
  }

  /** The digest of the keys and values. It does not cover who wrote them. */
  digest(): string {
    return this.#valuesByKey.digest();
  }

  #hasRoomFor(writes: readonly StoreWrite[], quota: QuotaId): boolean {
    let growth = 0;
    for (let i = 0; i < writes.length; i++) {
      const { key, value } = writes[i] as StoreWrite;
      growth += entryBytesOf(key, value) - (this.#usageByKey.get(key)?.bytes ?? 0);
    }
    if (growth <= 0) return true;
    if (this.#totalBytes + growth > limits.stateBytesMax) return false;
    const usedBefore = this.#bytesUsedBy(quota);
    let usedAfter = usedBefore;
    for (const { key, value } of writes) {
      const charge = this.#usageByKey.get(key);
      usedAfter += entryBytesOf(key, value) - (charge?.usage.quota === quota ? charge.bytes : 0);
    }
    if (quota === commonQuota) return usedAfter <= limits.commonQuota.storeBytesMax;
    return (
      usedAfter <= memberBytesMax(this.#totalBytes - usedBefore - this.#bytesUsedBy(commonQuota))
    );
  }

  #bytesUsedBy(quota: QuotaId): number {
    return this.#usageByQuota.get(quota)?.bytes ?? 0;
  }

  #write({ key, value }: StoreWrite, quota: QuotaId): void {
    const charge = this.#usageByKey.get(key) ?? this.#initKeyUsage(key, quota);
    const bytes = entryBytesOf(key, value);
    this.#addBytes(charge.usage, -charge.bytes);
    // Move the charge only if the entry grows. Other writes skip the quota check, so two members could abuse them.
    if (bytes > charge.bytes) charge.usage = this.#usageOf(quota);
    charge.bytes = bytes;
    this.#addBytes(charge.usage, bytes);
    if (value !== null) return this.#valuesByKey.set(key, value);
    this.#valuesByKey.delete(key);
    this.#usageByKey.delete(key);
  }

  #initKeyUsage(key: string, quota: QuotaId): EntryUsage {
    const charge = { usage: this.#usageOf(quota), bytes: 0 };
    this.#usageByKey.set(key, charge);
    return charge;
  }

  #usageOf(quota: QuotaId): QuotaUsage {
    const known = this.#usageByQuota.get(quota);
    if (known) return known;
    const usage = { quota, bytes: 0 };
    this.#usageByQuota.set(quota, usage);
    return usage;
  }

  #addBytes(usage: QuotaUsage, bytes: number): void {
    usage.bytes += bytes;
    this.#totalBytes += bytes;
  }
}
