/**
 * All rooms of this process, as a deterministic state machine without sockets, clock or randomness. Processes that
 * share a room apply its events in the same order. The caller must have verified all signatures.
 *
 * A room is identified by its code and its founder. An attacker who resumes a code under another founder gets a
 * separate room, and learns nothing about other rooms with that code.
 */
import { unpackShortIds, type SignedPolicy, type RoomIdentity } from './signed-policy.ts';
import {
  disconnectFromRoom,
  enterSignalingRoom,
  leaveSignalingRoom,
  applyPolicy,
  errorOutput,
} from './room.ts';
import {
  createRoom,
  isFacilitator,
  type RoomEntrant,
  type ConnectionId,
  type RoomOutput,
  type SignalingRoom,
} from './room-state.ts';

/** An empty room is kept this long, so that phones that all went to sleep find it when they wake. */
export const emptyRoomKeptMs = 30 * 60_000;
/**
 * When a code has this many empty rebuilt rooms, they are all dropped; `resume` can rebuild them. This stops Sybil
 * identities from inflating the bus message that lists a code's rooms. Other rooms do not count, or an early eviction
 * would tell the attacker that the code is in use.
 */
export const roomsPerCodeMax = 8;

export interface RoomDirectory {
  /** All rooms, keyed by code and founder. */
  readonly rooms: Map<string, SignalingRoom>;
  /** The same rooms by their code alone. No list is empty. */
  readonly byCode: Map<string, readonly SignalingRoom[]>;
  /** Whether rooms may have halls. Only a server can relay a hall's frames. */
  readonly hasHalls: boolean;
}

interface EventBase extends RoomIdentity {
  readonly connection: ConnectionId;
  /** The time of the event in ms since 1970, by the clock of the process that has the connection. */
  readonly at: number;
}

export interface RoomEntryEvent extends EventBase, RoomEntrant {
  readonly type: 'create' | 'join' | 'resume';
  /** The policy that came with a `resume`, if it may be newer than the room's. */
  readonly policy: SignedPolicy | null;
  /** Whether the `resume` request included a room policy at all, even one that is not newer than the room's. */
  readonly followsPolicy?: boolean;
}

/** A tab's request to enter, before the server has found its room. A typed code comes without a `founder`. */
export interface EntryRequest extends Omit<RoomEntryEvent, 'founder' | 'connection' | 'at'> {
  readonly founder: string | undefined;
}

/** What a tab does in its room. `disconnect`: its socket is gone, for whatever reason. */
export type RoomAction =
  | { readonly type: 'policy'; readonly policy: SignedPolicy }
  | { readonly type: 'linked'; readonly members: readonly string[]; readonly guests: string }
  | { readonly type: 'leave' | 'disconnect' };

export type DirectoryEvent = RoomEntryEvent | (EventBase & RoomAction);

export function createRoomDirectory({ hasHalls } = { hasHalls: false }): RoomDirectory {
  return { rooms: new Map(), byCode: new Map(), hasHalls };
}

export const roomDirectoryKey = ({ code, founder }: RoomIdentity): string => `${code} ${founder}`;

export const findRoom = (
  directory: RoomDirectory,
  identity: RoomIdentity,
): SignalingRoom | undefined => directory.rooms.get(roomDirectoryKey(identity));

export const roomsWithCode = (directory: RoomDirectory, code: string): readonly SignalingRoom[] =>
  directory.byCode.get(code) ?? [];

/**
 * Resolves a typed code, and prefers the room for which a server generated it. After a restart all rooms are rebuilt,
 * and an attacker's room looks like the real one. Several of them make the code ambiguous.
 */
export function roomForTypedCode(
  directory: RoomDirectory,
  code: string,
): SignalingRoom | 'no-such-room' | 'ambiguous-code' {
  const all = roomsWithCode(directory, code);
  const generated = all.filter(({ rebuilt }) => !rebuilt);
  const [room, other] = generated.length > 0 ? generated : all;
  if (!room) return 'no-such-room';
  return other ? 'ambiguous-code' : room;
}

export function addRoom(directory: RoomDirectory, room: SignalingRoom): SignalingRoom {
  directory.rooms.set(roomDirectoryKey(room), room);
  directory.byCode.set(room.code, [...roomsWithCode(directory, room.code), room]);
  return room;
}

export function dropRoom(directory: RoomDirectory, room: SignalingRoom): void {
  directory.rooms.delete(roomDirectoryKey(room));
  const others = roomsWithCode(directory, room.code).filter((other) => other !== room);
  if (others.length > 0) directory.byCode.set(room.code, others);
  else directory.byCode.delete(room.code);
}

/** Whether this event may create its room: a `create` or `resume` from the founder or with a signed policy. */
export function mayCreateRoom({ type, member, founder, policy }: EntryRequest): boolean {
  return type !== 'join' && (member.id === founder || policy !== null);
}

/** Applies `event` to `directory`. Returns what to send because of it, in order. `now`: monotonic, in ms. */
export function stepRoomDirectory(
  directory: RoomDirectory,
  event: DirectoryEvent,
  now: number,
): RoomOutput[] {
  if ('member' in event) return stepEntry(directory, event, now);
  const { connection } = event;
  const room = findRoom(directory, event);
  if (!room) return [];
  switch (event.type) {
    case 'policy':
      return applyPolicy(room, event.policy, now);
    case 'linked':
      if (!isFacilitator(room, room.membersByConnection.get(connection) ?? '')) {
        return errorOutput(connection, 'not-allowed');
      }
      room.linked = new Set(event.members);
      room.activeGuests = new Set(unpackShortIds(event.guests));
      return [];
    case 'leave':
      return leaveSignalingRoom(room, connection, now);
    case 'disconnect':
      return disconnectFromRoom(room, connection, now);
  }
}

function stepEntry(directory: RoomDirectory, event: RoomEntryEvent, now: number): RoomOutput[] {
  const { type, member, connection, at, version, wiped, policy, followsPolicy = false } = event;
  const room = findRoom(directory, event) ?? makeRoom(directory, event, now);
  if (!room) return errorOutput(connection, 'no-such-room');
  // Apply the policy first, so that the people whom it expels do not learn of this member.
  const applied = policy ? applyPolicy(room, policy, now) : [];
  const how = type === 'resume' ? 'returning' : 'new';
  return [
    ...applied,
    ...enterSignalingRoom(
      room,
      { member, connection, at, version, wiped },
      { how, followsPolicy, now },
    ),
  ];
}

function makeRoom(
  directory: RoomDirectory,
  event: RoomEntryEvent,
  now: number,
): SignalingRoom | null {
  if (!mayCreateRoom(event)) return null;
  const { code, founder, type } = event;
  const unused = roomsWithCode(directory, code).filter((room) => room.rebuilt && isUnused(room));
  if (unused.length >= roomsPerCodeMax) for (const room of unused) dropRoom(directory, room);
  const rebuilt = type === 'resume';
  const hasHall = directory.hasHalls;
  return addRoom(directory, createRoom({ code, founder, rebuilt, hasHall, now }));
}

const isUnused = ({ present, hall, waiting }: SignalingRoom): boolean =>
  present.size + hall.size + waiting.size === 0;

/** The rooms that have been empty too long. */
export function expiredRooms(directory: RoomDirectory, now: number): SignalingRoom[] {
  return [...directory.rooms.values()].filter(
    (room) => isUnused(room) && now - (room.emptySince ?? now) >= emptyRoomKeptMs,
  );
}

/**
 * Picks an empty room to evict; `resume` can rebuild it. It prefers the fewest former members, which is typical of an
 * attacker's rooms, and then the room that has been empty longest.
 */
export function roomToEvict(rooms: Iterable<SignalingRoom>): SignalingRoom | null {
  let victim: SignalingRoom | null = null;
  for (const room of rooms) {
    if (isUnused(room) && (victim === null || isEvictedBefore(room, victim))) victim = room;
  }
  return victim;
}

const isEvictedBefore = (a: SignalingRoom, b: SignalingRoom): boolean =>
  (a.known.size - b.known.size || (a.emptySince ?? 0) - (b.emptySince ?? 0)) < 0;
