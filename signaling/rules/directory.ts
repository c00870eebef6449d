/**
 * All rooms that this process takes part in. Pure like `room.ts`: no sockets, no clock, no randomness; events carry
 * what is needed of them. Where several processes share rooms, all of them step the room's events in one order, and so
 * agree about it. Nothing here checks signatures: the server has done that before it passes an event on.
 *
 * A room is named by its code and its founder. So a stranger who resumes a code under another founder only gets a room
 * of their own, and learns nothing of other rooms with that code.
 */
import { unpackIds, type SignedOrder, type RoomName } from './authority.ts';
import { signalingLimits } from './messages.ts';
import { disconnect, enter, leave, obey, refuse } from './room.ts';
import {
  createRoom,
  isFacilitator,
  type Entrant,
  type ConnectionId,
  type RoomOutput,
  type Room,
} from './room-state.ts';

/** An empty room is kept this long, so that phones that all went to sleep find it when they wake. */
export const emptyRoomMs = 30 * 60_000;
/**
 * So many unused rooms that tabs have rebuilt with one code are given up, and `resume` makes them again. Stops a script
 * with many keys from growing the message in which one process sends another all rooms of a code. Other rooms do not
 * count: the script would learn from the loss of its own rooms that the code is in use.
 */
export const roomsPerCodeMax = 8;

export interface RoomDirectory {
  /** By code and founder. */
  readonly rooms: Map<string, Room>;
  /** The same rooms by their code alone. No list is empty. */
  readonly byCode: Map<string, readonly Room[]>;
  readonly roomsMax: number;
  /** Whether its rooms have halls. Only a server can pass on a hall's frames. */
  readonly hasHalls: boolean;
}

interface Happened extends RoomName {
  readonly connection: ConnectionId;
  /** By the clock of the process that has the connection, ms since 1970. */
  readonly at: number;
}

export interface Entering extends Happened, Entrant {
  readonly type: 'create' | 'join' | 'resume';
  /** The policy that came with a `resume`, if it may be newer than the room's. */
  readonly order: SignedOrder | null;
  /** Whether a `resume` came with a policy, newer or not. */
  readonly followsOrder?: boolean;
}

export type DirectoryEvent =
  | Entering
  | (Happened & { readonly type: 'order'; readonly order: SignedOrder })
  | (Happened & {
      readonly type: 'linked';
      readonly members: readonly string[];
      readonly guests: string;
    })
  /** `disconnect`: the socket is gone, for whatever reason. */
  | (Happened & { readonly type: 'leave' | 'disconnect' });

export function createDirectory(
  roomsMax: number = signalingLimits.roomsMax,
  { hasHalls } = { hasHalls: false },
): RoomDirectory {
  return { rooms: new Map(), byCode: new Map(), roomsMax, hasHalls };
}

export const directoryKey = ({ code, founder }: RoomName): string => `${code} ${founder}`;

export const roomAt = (directory: RoomDirectory, name: RoomName): Room | undefined =>
  directory.rooms.get(directoryKey(name));

export const roomsWith = (directory: RoomDirectory, code: string): readonly Room[] =>
  directory.byCode.get(code) ?? [];

/**
 * The room that a typed code means: the one for which a server drew it. After a restart nothing tells a stranger's
 * room from the right one, so the code means none if there are several.
 */
export function roomTypedAs(
  directory: RoomDirectory,
  code: string,
): Room | 'no-such-room' | 'ambiguous-code' {
  const all = roomsWith(directory, code);
  const drawn = all.filter(({ rebuilt }) => !rebuilt);
  const [room, other] = drawn.length > 0 ? drawn : all;
  if (!room) return 'no-such-room';
  return other ? 'ambiguous-code' : room;
}

export function addRoom(directory: RoomDirectory, room: Room): Room {
  directory.rooms.set(directoryKey(room), room);
  directory.byCode.set(room.code, [...roomsWith(directory, room.code), room]);
  return room;
}

export function dropRoom(directory: RoomDirectory, room: Room): void {
  directory.rooms.delete(directoryKey(room));
  const others = roomsWith(directory, room.code).filter((other) => other !== room);
  if (others.length > 0) directory.byCode.set(room.code, others);
  else directory.byCode.delete(room.code);
}

/** Whether `entry` makes its room if there is none. That takes the founder's signature: of the entry, or of a policy. */
export function mayMakeRoom({ type, member, founder, order }: Entering): boolean {
  return type !== 'join' && (member.id === founder || order !== null);
}

/** Applies `event` to `directory`. Returns what to send because of it, in order. `now`: monotonic, in ms. */
export function step(directory: RoomDirectory, event: DirectoryEvent, now: number): RoomOutput[] {
  if ('member' in event) return stepEntry(directory, event, now);
  const { connection } = event;
  const room = roomAt(directory, event);
  if (!room) return [];
  switch (event.type) {
    case 'order':
      return obey(room, event.order, now);
    case 'linked':
      if (!isFacilitator(room, room.seats.get(connection) ?? '')) {
        return refuse(connection, 'not-allowed');
      }
      room.linked = new Set(event.members);
      room.heard = new Set(unpackIds(event.guests));
      return [];
    case 'leave':
      return leave(room, connection, now);
    case 'disconnect':
      return disconnect(room, connection, now);
  }
}

function stepEntry(directory: RoomDirectory, event: Entering, now: number): RoomOutput[] {
  const { type, member, connection, at, version, wiped, order, followsOrder = false } = event;
  const room = roomAt(directory, event) ?? makeRoom(directory, event, now);
  if (!room) return refuse(connection, 'no-such-room');
  // The policy comes first: those whom it puts out must not learn of this member.
  const obeyed = order ? obey(room, order, now) : [];
  const how = type === 'resume' ? 'returning' : 'new';
  return [
    ...obeyed,
    ...enter(room, { member, connection, at, version, wiped }, { how, followsOrder, now }),
  ];
}

function makeRoom(directory: RoomDirectory, event: Entering, now: number): Room | null {
  if (!mayMakeRoom(event)) return null;
  const { code, founder, type } = event;
  const unused = roomsWith(directory, code).filter((room) => room.rebuilt && isUnused(room));
  if (unused.length >= roomsPerCodeMax) for (const room of unused) dropRoom(directory, room);
  const rebuilt = type === 'resume';
  const hasHall = directory.hasHalls;
  return addRoom(directory, createRoom({ code, founder, rebuilt, hasHall, now }));
}

const isUnused = ({ present, hall, waiting }: Room): boolean =>
  present.size + hall.size + waiting.size === 0;

/** Forgets rooms that have been empty too long. Returns their codes. */
export function expire(directory: RoomDirectory, now: number): string[] {
  const expired = [...directory.rooms.values()].filter(
    (room) => isUnused(room) && now - (room.emptySince ?? now) >= emptyRoomMs,
  );
  for (const room of expired) dropRoom(directory, room);
  return expired.map(({ code }) => code);
}

/**
 * The empty one of `rooms` to give up; `resume` makes it again. It is the one with the fewest absent members,
 * as the rooms of a script are, and of those the one that has been empty longest.
 */
export function leastMissed(rooms: Iterable<Room>): Room | null {
  let least: Room | null = null;
  for (const room of rooms) {
    if (isUnused(room) && (least === null || isMissedLess(room, least))) least = room;
  }
  return least;
}

const isMissedLess = (a: Room, b: Room): boolean =>
  (a.known.size - b.known.size || (a.emptySince ?? 0) - (b.emptySince ?? 0)) < 0;
