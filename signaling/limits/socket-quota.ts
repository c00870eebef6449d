/**
 * Limits the open WebSockets per address. At the limit, a new socket evicts one of the same address that is in no room,
 * or is refused. A socket in a room is never evicted, because the server cannot tell an attacker's room from a lecture.
 */
import {
  createTokenBucket,
  signalingRates,
  spendTokens,
  type TokenBucket,
} from '../rules/token-bucket.ts';

export const socketQuotaLimits = {
  /** Enough sockets for a full room with a full hall, and some smaller rooms. */
  perAddressMax: 2_048,
  /**
   * An address gets another socket only while it holds less than this fraction of the server's free capacity. So it
   * takes about forty addresses to fill the server.
   */
  freeShareMax: 1 / 4,
  /** Limits idle sockets that are in no room. An honest tab enters a room immediately. */
  outsidePerAddressMax: 1_024,
  /** The limit on WebSockets from all addresses together. It bounds the server's memory. */
  allMax: 20_000,
} as const;

interface AddressSockets<T> {
  /** The owners of this address's open sockets, oldest first. */
  readonly holders: Set<T>;
  readonly evictions: TokenBucket;
  refusedLast: boolean;
}

export interface SocketQuotaOptions<T> {
  readonly isInRoom: (holder: T) => boolean;
  /** Closes the socket of `holder`, which is in no room, at once. */
  readonly evict: (holder: T) => void;
  /** Reads a monotonic clock, in ms. */
  readonly now: () => number;
}

export class SocketQuota<T extends { readonly address: string }> {
  readonly #addresses = new Map<string, AddressSockets<T>>();
  #socketCount = 0;
  readonly #options: SocketQuotaOptions<T>;

  constructor(options: SocketQuotaOptions<T>) {
    this.#options = options;
  }

  /** Makes space for one more socket from `address`. Returns `false` if it must be refused; the tab will retry. */
  makeSpace(address: string): boolean {
    const own = this.#addresses.get(address);
    const holders = [...(own?.holders ?? [])];
    const outside = holders.filter((holder) => !this.#options.isInRoom(holder));
    const { perAddressMax, freeShareMax, outsidePerAddressMax, allMax } = socketQuotaLimits;
    const allowed = Math.min(perAddressMax, freeShareMax * (allMax - this.#socketCount));
    if (holders.length < allowed && outside.length < outsidePerAddressMax) return true;
    const [victim] = outside;
    if (!own || !victim) return false;
    // In a flood, refuse every second new socket. Open sockets then have twice as long to join a room before eviction.
    const isFlood = !spendTokens(
      own.evictions,
      signalingRates.evictionsPerAddress,
      this.#options.now(),
    );
    own.refusedLast = isFlood && !own.refusedLast;
    if (own.refusedLast) return false;
    this.remove(victim);
    this.#options.evict(victim);
    return true;
  }

  add(holder: T): void {
    const own = this.#addresses.get(holder.address) ?? {
      holders: new Set(),
      evictions: createTokenBucket(signalingRates.evictionsPerAddress, this.#options.now()),
      refusedLast: false,
    };
    this.#addresses.set(holder.address, own);
    own.holders.add(holder);
    this.#socketCount++;
  }

  remove(holder: T): void {
    const own = this.#addresses.get(holder.address);
    if (!own?.holders.delete(holder)) return;
    this.#socketCount--;
    if (own.holders.size === 0) this.#addresses.delete(holder.address);
  }
}
