/** What is known of one room, and the questions that its rules (room.ts) and the server ask about it. */
import {
  admissionOf,
  facilitatorsOf,
  isOnList,
  shortIdOf,
  type Admission,
  type SignedOrder,
  type RoomName,
} from './authority.ts';
import { KnownNames } from './known-names.ts';
import { signalingLimits, type PresentMember, type ToTab } from './messages.ts';
import { rates, type Bucket } from './rate.ts';

/** Names one open socket: the process that has it, a dot, and a number never used twice there. */
export type ConnectionId = string;

export const processOf = (connection: ConnectionId): string => connection.split('.', 1)[0] ?? '';

/** Why the server ends a connection. */
export type FarewellReason = 'replaced' | 'putOut';

export type RoomOutput =
  | { readonly to: ConnectionId; readonly message: ToTab }
  | { readonly to: ConnectionId; readonly close: FarewellReason };

export interface Present {
  readonly member: PresentMember;
  readonly connection: ConnectionId;
  /**
   * When it came in, by the clock of its process, ms since 1970. Of two connections of a member, the later one counts.
   */
  readonly at: number;
  /** The version of its tab, by its own word. */
  readonly version: string;
}

/** The version that a facilitator has brought, and when. */
export type RoomVersion = Pick<Present, 'version' | 'at'>;

/** Somebody at the door. */
export interface Entrant extends Present {
  /** By its own word: it was a member, and has wiped its disk. */
  readonly wiped: boolean;
}

export interface Room extends RoomName {
  /** Made from a `resume`, so its code is a tab's choice. `false`: a server drew the code for this room. */
  rebuilt: boolean;
  /** The newest policy that a tab has brought. `null`: none yet, and the door is open. */
  order: SignedOrder | null;
  /** All of `present` and `hall` have this version. `null`: no facilitator has entered since the room was rebuilt. */
  runs: RoomVersion | null;
  /** Members whose connection is open, by member id, earliest first. `order` admits all of them. */
  readonly present: Map<string, Present>;
  /** By connection: the id of its member. */
  readonly seats: Map<ConnectionId, string>;
  /** `false` at a PeerServer, where a tab runs these rules. Then `hall` stays empty, whatever a policy says. */
  readonly hasHall: boolean;
  /** Guests in the hall, by member id, earliest first. `order` admits all of them. Disjoint from `present`. */
  readonly hall: Map<string, Present>;
  /** By connection: the id of its guest in the hall. */
  readonly hallSeats: Map<ConnectionId, string>;
  /** Guests who wait for approval, by member id, earliest first. Disjoint from `present` and `hall`. */
  readonly waiting: Map<string, Entrant>;
  /** All who were in. Holds everybody of `present` and `hall`. */
  readonly known: KnownNames;
  /** Ids of those who have made a link, as a facilitator last reported. */
  linked: ReadonlySet<string>;
  /** Short ids of those who have sent a message from the hall, as a facilitator last reported. */
  heard: ReadonlySet<string>;
  /** Entries of people whom no facilitator knows. It runs by the events' own times, so all processes agree. */
  newcomers: Bucket;
  /** Time in ms at which the last person left; `null` while somebody is in. */
  emptySince: number | null;
}

/** New keys cost nothing: without a limit, one person could fill a room's memory with former members. */
export const knownMax = 4 * signalingLimits.membersPerRoomMax;

/** A hall adds a name for each guest, and one for somebody who has left. */
export const knownMaxWith = (guests: number): number => knownMax + 2 * guests;

export function createRoom(
  options: RoomName & { rebuilt: boolean; hasHall: boolean; now: number },
): Room {
  return {
    code: options.code,
    founder: options.founder,
    rebuilt: options.rebuilt,
    order: null,
    runs: null,
    present: new Map(),
    seats: new Map(),
    hasHall: options.hasHall,
    hall: new Map(),
    hallSeats: new Map(),
    waiting: new Map(),
    known: new KnownNames(),
    linked: new Set(),
    heard: new Set(),
    newcomers: { tokens: rates.newcomersPerRoom.burst, at: 0 },
    emptySince: options.now,
  };
}

export const facilitatorsIn = ({ order, founder }: Room): readonly string[] =>
  order ? facilitatorsOf(order) : [founder];

export const isFacilitator = (room: Room, id: string): boolean => facilitatorsIn(room).includes(id);

export const facilitatorConnections = (room: Room): readonly ConnectionId[] =>
  facilitatorsIn(room).flatMap((id) => room.present.get(id)?.connection ?? []);

/** Whether a facilitator knows this person as more than a socket. */
export function isSettled(room: Room, id: string): boolean {
  const door = room.order?.door;
  if (room.linked.has(id) || room.heard.has(shortIdOf(id)) || isFacilitator(room, id)) return true;
  if (!door) return false;
  return isOnList(door, id) || (door.hall?.members.some((member) => member === id) ?? false);
}

/** The id of the member, or of the guest in the hall, who has this connection. */
export const personAt = (room: Room, connection: ConnectionId): string | undefined =>
  room.seats.get(connection) ?? room.hallSeats.get(connection);

/** The member, or the guest in the hall, who has this id. */
export const personWith = (room: Room, id: string): Present | undefined =>
  room.present.get(id) ?? room.hall.get(id);

export const waitingAt = ({ waiting }: Room, connection: ConnectionId): Entrant | undefined =>
  [...waiting.values()].find((one) => one.connection === connection);

/** Whom `from` may send something to: members each other, and the facilitators and the hall each other. */
export function receiverOf(room: Room, from: string, to: string): Present | undefined {
  if (room.hall.has(from)) return isFacilitator(room, to) ? room.present.get(to) : undefined;
  return isFacilitator(room, from) ? personWith(room, to) : room.present.get(to);
}

/** The connections of members, of the hall, and of waiting guests. */
export const connectionsOf = ({ seats, hallSeats, waiting }: Room): readonly ConnectionId[] => [
  ...seats.keys(),
  ...hallSeats.keys(),
  ...[...waiting.values()].map(({ connection }) => connection),
];

export const hasRoomsVersion = ({ runs }: Room, { version }: Present): boolean =>
  runs === null || runs.version === version;

/** The door's decision about `arrival`. A member that wiped its disk has a new key, so it may ask even at a locked door. */
export function admissionAt({ order }: Room, { member, wiped }: Entrant): Admission {
  const admission = admissionOf(order, member.id);
  return admission === 'locked' && wiped ? 'waiting' : admission;
}
