/**
 * Limits the rooms per address. A room outlives its sockets, so an attacker could otherwise fill the memory with rooms.
 * An address evicts its own empty rooms, and never those of an address that has fewer.
 */
import type { Hub, Middleware, Tab } from '../hub.ts';
import type { RoomIdentity } from '../rules/signed-policy.ts';
import {
  roomDirectoryKey,
  roomToEvict,
  findRoom,
  mayCreateRoom,
  roomsWithCode,
} from '../rules/directory.ts';

/** Beyond this number, each new room evicts an empty room of the same address. If none is empty, it opens anyway. */
export const roomsPerAddressMax = 512;

/** @param roomsMax the limit for all addresses together */
export function limitRooms(roomsMax: number, addressOf: (tab: Tab) => string): Middleware {
  return (next, hub) => {
    const quota = new RoomQuota(hub, roomsMax);
    return {
      enter(tab, entry) {
        const { code, founder } = entry;
        const address = addressOf(tab);
        // Rooms that this entry has fetched from other processes use memory here, so they count too.
        for (const room of roomsWithCode(hub.directory, code)) quota.add(address, room);
        if (founder && mayCreateRoom(entry) && !findRoom(hub.directory, { code, founder })) {
          if (!quota.makeSpace(address)) return hub.refuse(tab, 'server-full');
          quota.add(address, { code, founder });
        }
        next.enter(tab, entry);
      },
      heartbeat() {
        next.heartbeat();
        quota.pruneDropped();
      },
    };
  };
}

class RoomQuota {
  /** The rooms that count against each address's quota, keyed by address and then by room key. */
  readonly #roomsByAddress = new Map<string, Map<string, RoomIdentity>>();
  readonly #counted = new Set<string>();
  /** The rooms added since the last pruning. The entry that creates one may still wait for another process. */
  readonly #recent = new Set<string>();
  readonly #hub: Hub;
  readonly #roomsMax: number;

  constructor(hub: Hub, roomsMax: number) {
    this.#hub = hub;
    this.#roomsMax = roomsMax;
  }

  /** Charges a room to `address`, unless some address is charged for it already. It need not be in the directory yet. */
  add(address: string, { code, founder }: RoomIdentity): void {
    const key = roomDirectoryKey({ code, founder });
    if (this.#counted.has(key)) return;
    const share = this.#roomsByAddress.get(address) ?? new Map<string, RoomIdentity>();
    if (share.size >= roomsPerAddressMax) this.#dropOneOf(share);
    this.#roomsByAddress.set(address, share.set(key, { code, founder }));
    this.#counted.add(key);
    this.#recent.add(key);
  }

  /** Evicts an empty room if `address` or the server is at its limit. Returns whether a new room fits. */
  makeSpace(address: string): boolean {
    const own = this.#roomsByAddress.get(address) ?? new Map<string, RoomIdentity>();
    if (own.size >= roomsPerAddressMax && this.#dropOneOf(own)) return true;
    if (this.#hub.directory.rooms.size < this.#roomsMax) return true;
    const larger = [...this.#roomsByAddress.values()].filter(({ size }) => size > own.size);
    larger.sort((a, b) => b.size - a.size);
    return [...larger, own].some((share) => this.#dropOneOf(share));
  }

  /** Stops counting rooms that have left the directory, unless they are recent. */
  pruneDropped(): void {
    for (const [address, share] of this.#roomsByAddress) {
      for (const [key, identity] of share) {
        if (!findRoom(this.#hub.directory, identity) && !this.#recent.has(key))
          this.#forget(share, identity);
      }
      if (share.size === 0) this.#roomsByAddress.delete(address);
    }
    this.#recent.clear();
  }

  #dropOneOf(share: Map<string, RoomIdentity>): boolean {
    const rooms = [...share.values()].flatMap(
      (identity) => findRoom(this.#hub.directory, identity) ?? [],
    );
    const room = roomToEvict(rooms);
    if (room === null) return false;
    this.#forget(share, room);
    this.#hub.steps.forget(room);
    return true;
  }

  #forget(share: Map<string, RoomIdentity>, identity: RoomIdentity): void {
    share.delete(roomDirectoryKey(identity));
    this.#counted.delete(roomDirectoryKey(identity));
  }
}
