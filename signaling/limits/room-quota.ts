/**
 * Limits the rooms per address. A room outlives its sockets, so an attacker could otherwise fill the memory with rooms.
 * An address evicts its own empty rooms, and never those of an address that has fewer.
 */
import type { RoomIdentity } from '../rules/signed-policy.ts';
import { roomDirectoryKey, roomToEvict, findRoom, type RoomDirectory } from '../rules/directory.ts';
import type { SignalingRoom } from '../rules/room-state.ts';

/** Beyond this number, each new room evicts an empty room of the same address. If none is empty, it opens anyway. */
export const roomsPerAddressMax = 512;

export class RoomQuota {
  /** The rooms that count against each address's quota, keyed by address and then by room key. */
  readonly #roomsByAddress = new Map<string, Map<string, RoomIdentity>>();
  readonly #counted = new Set<string>();

  /** @param drop takes an empty room out of `directory` */
  constructor(
    private readonly directory: RoomDirectory,
    private readonly drop: (room: SignalingRoom) => void,
  ) {}

  /** Charges a room to `address`, unless some address is charged for it already. It need not be in the directory yet. */
  add(address: string, { code, founder }: RoomIdentity): void {
    const key = roomDirectoryKey({ code, founder });
    if (this.#counted.has(key)) return;
    const share = this.#roomsByAddress.get(address) ?? new Map<string, RoomIdentity>();
    if (share.size >= roomsPerAddressMax) this.#dropOneOf(share);
    this.#roomsByAddress.set(address, share.set(key, { code, founder }));
    this.#counted.add(key);
  }

  /** Evicts an empty room if `address` or the server is at its limit. Returns whether a new room fits. */
  makeSpace(address: string): boolean {
    const own = this.#roomsByAddress.get(address) ?? new Map<string, RoomIdentity>();
    if (own.size >= roomsPerAddressMax && this.#dropOneOf(own)) return true;
    if (this.directory.rooms.size < this.directory.roomsMax) return true;
    const larger = [...this.#roomsByAddress.values()].filter(({ size }) => size > own.size);
    larger.sort((a, b) => b.size - a.size);
    return [...larger, own].some((share) => this.#dropOneOf(share));
  }

  /** Stops counting rooms that have left the directory, unless a pending entry may create them. */
  pruneDropped(isPending: (code: string) => boolean): void {
    for (const [address, share] of this.#roomsByAddress) {
      for (const identity of share.values()) {
        if (!findRoom(this.directory, identity) && !isPending(identity.code))
          this.#forget(share, identity);
      }
      if (share.size === 0) this.#roomsByAddress.delete(address);
    }
  }

  #dropOneOf(share: Map<string, RoomIdentity>): boolean {
    const rooms = [...share.values()].flatMap(
      (identity) => findRoom(this.directory, identity) ?? [],
    );
    const room = roomToEvict(rooms);
    if (room === null) return false;
    this.#forget(share, room);
    this.drop(room);
    return true;
  }

  #forget(share: Map<string, RoomIdentity>, identity: RoomIdentity): void {
    share.delete(roomDirectoryKey(identity));
    this.#counted.delete(roomDirectoryKey(identity));
  }
}
