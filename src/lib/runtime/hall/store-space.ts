/**
 * The hall's part of the replicated store. The hall writes through the host's client, so its keys count against the
 * host's own quota (protocols/shared/contract/service/rights.ts). The host lets it use a third of that, and keeps the rest.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { entryBytesOf } from '#protocols/shared/contract/service/quota-bytes.ts';
import type { HallStore } from './connection.ts';
import { hallLimits, type HallPut } from './messages.ts';

/** The hall's storage quotas, in bytes as the store counts them. */
const hallSpaceLimits = {
  /** The pool that all guests share. An attacker's script can use it up. */
  commonBytes: 32_768,
  /**
   * How many of the earliest guests have a private reserve for when the shared pool is full. A reserve (`ownBytes`)
   * holds one write of the maximum length in Latin letters.
   */
  ownersMax: 400,
  ownBytes: 2 * (hallLimits.keyCharactersMax + hallLimits.valueCharactersMax),
  /** Each key is charged at least this many bytes, which limits the number of keys to track. */
  keyBytesMin: 32,
} as const;

const bytesByGuestSchema = v.array(v.strictTuple([replicaIdSchema, integerSchema]));
const storedSchema = v.strictObject({
  epoch: v.nullable(integerSchema),
  common: bytesByGuestSchema,
  keys: v.array(v.strictTuple([v.string(), integerSchema])),
  owners: bytesByGuestSchema,
});

export interface SpaceUser {
  readonly id: MemberId;
  /** The number of guests who arrived before this one. */
  readonly place: number;
}

/** Tracks the hall's use of its quota. Each key counts with its longest value so far; deletions are not seen. */
export class HallStoreSpace {
  readonly #disk: HallStore;
  readonly #recordKey: string;
  /** The last epoch that started with an empty store. */
  #epoch: number | null = null;
  /** The bytes used by each key, by each guest in the shared pool, and by each guest in its reserve. */
  #keys = new Map<string, number>();
  #common = new Map<MemberId, number>();
  #owners = new Map<MemberId, number>();
  #isSaved = true;

  /** @param code the room's code */
  constructor(disk: HallStore, code: string) {
    this.#disk = disk;
    this.#recordKey = `hall-space/${code}`;
  }

  async load(): Promise<void> {
    const stored = v.safeParse(storedSchema, (await this.#disk.get(this.#recordKey)).value);
    if (!stored.success) return;
    const { epoch, common, keys, owners } = stored.output;
    this.#epoch = epoch;
    this.#common = new Map(common);
    this.#keys = new Map(keys);
    this.#owners = new Map(owners);
  }

  /** Writes the usage to disk, if it has changed. */
  save(): void {
    if (this.#isSaved) return;
    this.#isSaved = true;
    void this.#disk.put(this.#recordKey, {
      epoch: this.#epoch,
      common: [...this.#common],
      keys: [...this.#keys],
      owners: [...this.#owners],
    });
  }

  /** Resets the usage, once per epoch. Call it if the running `epoch` started with an empty store. */
  noteEmptyEpoch(epoch: number): void {
    if (epoch === this.#epoch) return;
    if (this.#keys.size > 0) this.#isSaved = false;
    this.#epoch = epoch;
    this.#common.clear();
    this.#keys.clear();
    this.#owners.clear();
  }

  /**
   * Frees the quota that removed guests have used, so that other guests can still write. The removed guests' values
   * stay in the store, and from now on count against the rest of the host's quota.
   */
  release(isRemoved: (id: MemberId) => boolean): void {
    for (const used of [this.#common, this.#owners]) {
      const removed = [...used.keys()].filter(isRemoved);
      for (const id of removed) used.delete(id);
      if (removed.length > 0) this.#isSaved = false;
    }
  }

  hasRoom(guest: SpaceUser, put: HallPut): boolean {
    const growth = this.#growthOf(put);
    return this.#fitsCommon(growth) || this.#fitsOwn(guest, growth);
  }

  /** Charges `put` to the quota. The caller must have checked {@link hasRoom}. */
  take({ id }: SpaceUser, put: HallPut): void {
    const growth = this.#growthOf(put);
    if (growth === 0) return;
    const used = this.#fitsCommon(growth) ? this.#common : this.#owners;
    used.set(id, (used.get(id) ?? 0) + growth);
    this.#keys.set(put.key, (this.#keys.get(put.key) ?? 0) + growth);
    this.#isSaved = false;
  }

  #growthOf({ key, value }: HallPut): number {
    const bytes = Math.max(hallSpaceLimits.keyBytesMin, entryBytesOf(key, value));
    return Math.max(0, bytes - (this.#keys.get(key) ?? 0));
  }

  #fitsCommon(growth: number): boolean {
    const used = [...this.#common.values()].reduce((sum, bytes) => sum + bytes, 0);
    return used + growth <= hallSpaceLimits.commonBytes;
  }

  #fitsOwn({ id, place }: SpaceUser, growth: number): boolean {
    const { ownersMax, ownBytes } = hallSpaceLimits;
    const isOwner = this.#owners.has(id) || (place < ownersMax && this.#owners.size < ownersMax);
    return isOwner && (this.#owners.get(id) ?? 0) + growth <= ownBytes;
  }
}
