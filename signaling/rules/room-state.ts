/** What is known of one room, and the questions that its rules (room.ts) and the server ask about it. */
import {
  admissionOf,
  facilitatorsOf,
  isOnDoorList,
  shortIdOf,
  type Admission,
  type SignedPolicy,
  type RoomIdentity,
} from './signed-policy.ts';
import { KnownNames } from './known-names.ts';
import { signalingLimits, type PresentMember, type MessageToTab } from './messages.ts';
import { signalingRates, type TokenBucket } from './token-bucket.ts';

/** Names one open socket: the process that has it, a dot, and a number never used twice there. */
export type ConnectionId = string;

export const serverProcessOf = (connection: ConnectionId): string =>
  connection.split('.', 1)[0] ?? '';

/** Why the server ends a connection. */
export type DisconnectReason = 'replaced' | 'putOut';

export type RoomOutput =
  | { readonly to: ConnectionId; readonly message: MessageToTab }
  | { readonly to: ConnectionId; readonly close: DisconnectReason };

export interface RoomPresence {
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
export type RoomVersion = Pick<RoomPresence, 'version' | 'at'>;

/** Somebody at the door. */
export interface RoomEntrant extends RoomPresence {
  /** By its own word: it was a member, and has wiped its disk. */
  readonly wiped: boolean;
}

export interface SignalingRoom extends RoomIdentity {
  /** Made from a `resume`, so its code is a tab's choice. `false`: a server drew the code for this room. */
  rebuilt: boolean;
  /** The newest policy that a tab has brought. `null`: none yet, and the door is open. */
  policy: SignedPolicy | null;
  /** All of `present` and `hall` have this version. `null`: no facilitator has entered since the room was rebuilt. */
  roomVersion: RoomVersion | null;
  /** Members whose connection is open, by member id, earliest first. `policy` admits all of them. */
  readonly present: Map<string, RoomPresence>;
  /** By connection: the id of its member. */
  readonly membersByConnection: Map<ConnectionId, string>;
  /** `false` at a PeerServer, where a tab runs these rules. Then `hall` stays empty, whatever a policy says. */
  readonly hasHall: boolean;
  /** Guests in the hall, by member id, earliest first. `policy` admits all of them. Disjoint from `present`. */
  readonly hall: Map<string, RoomPresence>;
  /** By connection: the id of its guest in the hall. */
  readonly guestsByConnection: Map<ConnectionId, string>;
  /** Guests who wait for approval, by member id, earliest first. Disjoint from `present` and `hall`. */
  readonly waiting: Map<string, RoomEntrant>;
  /** All who were in. Holds everybody of `present` and `hall`. */
  readonly known: KnownNames;
  /** Ids of those who have made a link, as a facilitator last reported. */
  linked: ReadonlySet<string>;
  /** Short ids of those who have sent a message from the hall, as a facilitator last reported. */
  activeGuests: ReadonlySet<string>;
  /** Entries of people whom no facilitator knows. It runs by the events' own times, so all processes agree. */
  newcomers: TokenBucket;
  /** Time in ms at which the last person left; `null` while somebody is in. */
  emptySince: number | null;
}

/** New keys cost nothing: without a limit, one person could fill a room's memory with former members. */
export const knownNamesMax = 4 * signalingLimits.membersPerRoomMax;

/** A hall adds a name for each guest, and one for somebody who has left. */
export const knownNamesMaxFor = (guests: number): number => knownNamesMax + 2 * guests;

export function createRoom(
  options: RoomIdentity & { rebuilt: boolean; hasHall: boolean; now: number },
): SignalingRoom {
  return {
    code: options.code,
    founder: options.founder,
    rebuilt: options.rebuilt,
    policy: null,
    roomVersion: null,
    present: new Map(),
    membersByConnection: new Map(),
    hasHall: options.hasHall,
    hall: new Map(),
    guestsByConnection: new Map(),
    waiting: new Map(),
    known: new KnownNames(),
    linked: new Set(),
    activeGuests: new Set(),
    newcomers: { tokens: signalingRates.newcomersPerRoom.burst, at: 0 },
    emptySince: options.now,
  };
}

export const facilitatorsIn = ({ policy, founder }: SignalingRoom): readonly string[] =>
  policy ? facilitatorsOf(policy) : [founder];

export const isFacilitator = (room: SignalingRoom, id: string): boolean =>
  facilitatorsIn(room).includes(id);

export const facilitatorConnections = (room: SignalingRoom): readonly ConnectionId[] =>
  facilitatorsIn(room).flatMap((id) => room.present.get(id)?.connection ?? []);

/** The facilitators who are present have equal parts of the hall. 0 for the connection of anybody else. */
export function guestsServedAt(room: SignalingRoom, connection: ConnectionId): number {
  const facilitators = facilitatorConnections(room);
  return facilitators.includes(connection) ? room.hall.size / facilitators.length : 0;
}

/** Whether a facilitator knows this person as more than a socket. */
export function isKnownToFacilitator(room: SignalingRoom, id: string): boolean {
  const door = room.policy?.door;
  if (room.linked.has(id) || room.activeGuests.has(shortIdOf(id)) || isFacilitator(room, id))
    return true;
  if (!door) return false;
  return isOnDoorList(door, id) || (door.hall?.members.some((member) => member === id) ?? false);
}

/** The id of the member, or of the guest in the hall, who has this connection. */
export const personIdAt = (room: SignalingRoom, connection: ConnectionId): string | undefined =>
  room.membersByConnection.get(connection) ?? room.guestsByConnection.get(connection);

/** The member, or the guest in the hall, who has this id. */
export const roomPresenceOf = (room: SignalingRoom, id: string): RoomPresence | undefined =>
  room.present.get(id) ?? room.hall.get(id);

export const waitingEntrantAt = (
  { waiting }: SignalingRoom,
  connection: ConnectionId,
): RoomEntrant | undefined => [...waiting.values()].find((one) => one.connection === connection);

/** Whom `from` may send something to: members each other, and the facilitators and the hall each other. */
export function allowedReceiverOf(
  room: SignalingRoom,
  from: string,
  to: string,
): RoomPresence | undefined {
  if (room.hall.has(from)) return isFacilitator(room, to) ? room.present.get(to) : undefined;
  return isFacilitator(room, from) ? roomPresenceOf(room, to) : room.present.get(to);
}

/** The connections of members, of the hall, and of waiting guests. */
export const connectionsOf = ({
  membersByConnection,
  guestsByConnection,
  waiting,
}: SignalingRoom): readonly ConnectionId[] => [
  ...membersByConnection.keys(),
  ...guestsByConnection.keys(),
  ...[...waiting.values()].map(({ connection }) => connection),
];

export const matchesRoomVersion = (
  { roomVersion }: SignalingRoom,
  { version }: RoomPresence,
): boolean => roomVersion === null || roomVersion.version === version;

/** The door's decision about `arrival`. A member that wiped its disk has a new key, so it may ask even at a locked door. */
export function admissionAt({ policy }: SignalingRoom, { member, wiped }: RoomEntrant): Admission {
  const admission = admissionOf(policy, member.id);
  return admission === 'locked' && wiped ? 'waiting' : admission;
}
