/**
 * How many WebSockets an address may have open. A hall shares one address: if a newcomer were refused whenever the
 * address is full, one guest could keep everybody else out. So another socket of that address gives up its place.
 */
import { randomInt } from 'node:crypto';
import {
  createTokenBucket,
  signalingRates,
  spendTokens,
  type TokenBucket,
} from '../rules/token-bucket.ts';

export const socketQuotaLimits = {
  /** A full room with a full hall, and some smaller rooms. */
  perAddressMax: 2_048,
  /** The oldest so many of an address are safe, so a flood cannot push out a hall that was there before it. */
  safeMax: 1_600,
  /** A full server takes the sockets beyond these for other addresses. So it takes forty addresses to fill it. */
  share: 512,
  /** Sockets of one address that are in no room: a tab enters at once. Stops sockets that are only held open. */
  outsidePerAddressMax: 1_024,
  /** Of all addresses. More are refused, before memory runs out. */
  allMax: 20_000,
} as const;

interface Address<T> {
  /** Oldest first. */
  readonly holders: Set<T>;
  readonly evictions: TokenBucket;
  refusedLast: boolean;
}

export interface SocketQuotaOptions<T> {
  readonly isInRoom: (holder: T) => boolean;
  /** Closes the socket of `holder` at once. */
  readonly evict: (holder: T) => void;
  /** Monotonic, in ms. */
  readonly now: () => number;
}

export class SocketQuota<T extends { readonly address: string }> {
  readonly #addresses = new Map<string, Address<T>>();
  #taken = 0;

  constructor(private readonly options: SocketQuotaOptions<T>) {}

  /** Makes space for one more socket of `address`. `false`: refuse it; its tab will try again. */
  makeSpace(address: string): boolean {
    const own = this.#addresses.get(address);
    const victim = own && this.#victimAmong([...own.holders]);
    if (!own || !victim)
      return this.#taken < socketQuotaLimits.allMax || this.#takeFromLargest(own);
    // In a flood, every second newcomer is refused: the others then have twice the time to enter a room.
    const isFlood = !spendTokens(
      own.evictions,
      signalingRates.evictionsPerAddress,
      this.options.now(),
    );
    own.refusedLast = isFlood && !own.refusedLast;
    if (own.refusedLast) return false;
    this.remove(victim);
    this.options.evict(victim);
    return true;
  }

  add(holder: T): void {
    const own = this.#addresses.get(holder.address) ?? {
      holders: new Set(),
      evictions: createTokenBucket(signalingRates.evictionsPerAddress, this.options.now()),
      refusedLast: false,
    };
    this.#addresses.set(holder.address, own);
    own.holders.add(holder);
    this.#taken++;
  }

  remove(holder: T): void {
    const own = this.#addresses.get(holder.address);
    if (!own?.holders.delete(holder)) return;
    this.#taken--;
    if (own.holders.size === 0) this.#addresses.delete(holder.address);
  }

  /** Who has to go for a newcomer of the same address; `undefined`: nobody. */
  #victimAmong(holders: readonly T[]): T | undefined {
    const outside = holders.filter((holder) => !this.options.isInRoom(holder));
    if (outside.length >= socketQuotaLimits.outsidePerAddressMax) return outside[0];
    if (holders.length < socketQuotaLimits.perAddressMax) return undefined;
    return holders[randomInt(socketQuotaLimits.safeMax, holders.length)];
  }

  /** Closes the newest socket of the address that is furthest beyond its share, for one that is within its own. */
  #takeFromLargest(own: Address<T> | undefined): boolean {
    if (own && own.holders.size >= socketQuotaLimits.share) return false;
    let largest = new Set<T>();
    for (const { holders } of this.#addresses.values()) {
      if (holders.size > largest.size) largest = holders;
    }
    const victim = [...largest].slice(socketQuotaLimits.share).at(-1);
    if (!victim) return false;
    this.remove(victim);
    this.options.evict(victim);
    return true;
  }
}
