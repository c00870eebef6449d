/**
 * Which address brought each room to this process. A room outlasts its sockets, so a script could open rooms without
 * end. Instead it loses its own empty rooms, and never those of an address that has fewer.
 */
import type { RoomIdentity } from '../rules/signed-policy.ts';
import { roomDirectoryKey, roomToEvict, findRoom, type RoomDirectory } from '../rules/directory.ts';
import type { SignalingRoom } from '../rules/room-state.ts';

/** Beyond these, an address loses an empty room for each new one. Rooms in use never keep it from opening another. */
export const roomsPerAddressMax = 512;

export class RoomQuota {
  /** By address, then by the room's key. */
  readonly #shares = new Map<string, Map<string, RoomIdentity>>();
  readonly #counted = new Set<string>();

  /** @param drop takes an empty room out of `directory` */
  constructor(
    private readonly directory: RoomDirectory,
    private readonly drop: (room: SignalingRoom) => void,
  ) {}

  /** Counts a room for `address`, unless it counts for one already. The room may not be in the directory yet. */
  add(address: string, { code, founder }: RoomIdentity): void {
    const key = roomDirectoryKey({ code, founder });
    if (this.#counted.has(key)) return;
    const share = this.#shares.get(address) ?? new Map<string, RoomIdentity>();
    if (share.size >= roomsPerAddressMax) this.#dropOneOf(share);
    this.#shares.set(address, share.set(key, { code, founder }));
    this.#counted.add(key);
  }

  /** Whether `address` may make one more room. If it has its quota, or the server is full, an empty room goes. */
  makePlace(address: string): boolean {
    const own = this.#shares.get(address) ?? new Map<string, RoomIdentity>();
    if (own.size >= roomsPerAddressMax && this.#dropOneOf(own)) return true;
    if (this.directory.rooms.size < this.directory.roomsMax) return true;
    const larger = [...this.#shares.values()].filter(({ size }) => size > own.size);
    larger.sort((a, b) => b.size - a.size);
    return [...larger, own].some((share) => this.#dropOneOf(share));
  }

  /** Forgets the rooms that are not in the directory, unless an entry that may make them is under way. */
  forgetGone(isPending: (code: string) => boolean): void {
    for (const [address, share] of this.#shares) {
      for (const name of share.values()) {
        if (!findRoom(this.directory, name) && !isPending(name.code)) this.#forget(share, name);
      }
      if (share.size === 0) this.#shares.delete(address);
    }
  }

  #dropOneOf(share: Map<string, RoomIdentity>): boolean {
    const rooms = [...share.values()].flatMap((name) => findRoom(this.directory, name) ?? []);
    const room = roomToEvict(rooms);
    if (room === null) return false;
    this.#forget(share, room);
    this.drop(room);
    return true;
  }

  #forget(share: Map<string, RoomIdentity>, name: RoomIdentity): void {
    share.delete(roomDirectoryKey(name));
    this.#counted.delete(roomDirectoryKey(name));
  }
}
