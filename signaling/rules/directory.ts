/**
 * All rooms that this process takes part in. Pure like `room.ts`: no sockets, no clock, no randomness; events carry
 * what is needed of them. Where several processes share rooms, all of them step the room's events in one order, and so
 * agree about it. Nothing here checks signatures: the server has done that before it passes an event on.
 *
 * A room is named by its code and its founder. So a stranger who resumes a code under another founder only gets a room
 * of their own, and learns nothing of other rooms with that code.
 */
import { unpackShortIds, type SignedPolicy, type RoomIdentity } from './signed-policy.ts';
import { signalingLimits } from './messages.ts';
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
 * So many unused rooms that tabs have rebuilt with one code are given up, and `resume` makes them again. Stops a script
 * with many keys from growing the message in which one process sends another all rooms of a code. Other rooms do not
 * count: the script would learn from the loss of its own rooms that the code is in use.
 */
export const roomsPerCodeMax = 8;

export interface RoomDirectory {
  /** By code and founder. */
  readonly rooms: Map<string, SignalingRoom>;
  /** The same rooms by their code alone. No list is empty. */
  readonly byCode: Map<string, readonly SignalingRoom[]>;
  readonly roomsMax: number;
  /** Whether its rooms have halls. Only a server can pass on a hall's frames. */
  readonly hasHalls: boolean;
}

interface EventBase extends RoomIdentity {
  readonly connection: ConnectionId;
  /** By the clock of the process that has the connection, ms since 1970. */
  readonly at: number;
}

export interface RoomEntryEvent extends EventBase, RoomEntrant {
  readonly type: 'create' | 'join' | 'resume';
  /** The policy that came with a `resume`, if it may be newer than the room's. */
  readonly policy: SignedPolicy | null;
  /** Whether a `resume` came with a policy, newer or not. */
  readonly followsPolicy?: boolean;
}

export type DirectoryEvent =
  | RoomEntryEvent
  | (EventBase & { readonly type: 'policy'; readonly policy: SignedPolicy })
  | (EventBase & {
      readonly type: 'linked';
      readonly members: readonly string[];
      readonly guests: string;
    })
  /** `disconnect`: the socket is gone, for whatever reason. */
  | (EventBase & { readonly type: 'leave' | 'disconnect' });

export function createRoomDirectory(
  roomsMax: number = signalingLimits.roomsMax,
  { hasHalls } = { hasHalls: false },
): RoomDirectory {
  return { rooms: new Map(), byCode: new Map(), roomsMax, hasHalls };
}

export const roomDirectoryKey = ({ code, founder }: RoomIdentity): string => `${code} ${founder}`;

export const findRoom = (directory: RoomDirectory, name: RoomIdentity): SignalingRoom | undefined =>
  directory.rooms.get(roomDirectoryKey(name));

export const roomsWithCode = (directory: RoomDirectory, code: string): readonly SignalingRoom[] =>
  directory.byCode.get(code) ?? [];

/**
 * The room that a typed code means: the one for which a server drew it. After a restart nothing tells a stranger's
 * room from the right one, so the code means none if there are several.
 */
export function roomForTypedCode(
  directory: RoomDirectory,
  code: string,
): SignalingRoom | 'no-such-room' | 'ambiguous-code' {
  const all = roomsWithCode(directory, code);
  const drawn = all.filter(({ rebuilt }) => !rebuilt);
  const [room, other] = drawn.length > 0 ? drawn : all;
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

/** Whether `entry` makes its room if there is none. That takes the founder's signature: of the entry, or of a policy. */
export function mayCreateRoom({ type, member, founder, policy }: RoomEntryEvent): boolean {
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
  // The policy comes first: those whom it puts out must not learn of this member.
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

/** Forgets rooms that have been empty too long. Returns their codes. */
export function expireRooms(directory: RoomDirectory, now: number): string[] {
  const expired = [...directory.rooms.values()].filter(
    (room) => isUnused(room) && now - (room.emptySince ?? now) >= emptyRoomKeptMs,
  );
  for (const room of expired) dropRoom(directory, room);
  return expired.map(({ code }) => code);
}

/**
 * The empty one of `rooms` to give up; `resume` makes it again. It is the one with the fewest absent members,
 * as the rooms of a script are, and of those the one that has been empty longest.
 */
export function roomToEvict(rooms: Iterable<SignalingRoom>): SignalingRoom | null {
  let least: SignalingRoom | null = null;
  for (const room of rooms) {
    if (isUnused(room) && (least === null || isEvictedBefore(room, least))) least = room;
  }
  return least;
}

const isEvictedBefore = (a: SignalingRoom, b: SignalingRoom): boolean =>
  (a.known.size - b.known.size || (a.emptySince ?? 0) - (b.emptySince ?? 0)) < 0;
