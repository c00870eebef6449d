/** The state of one room, and read-only queries on it. room.ts has the transitions. */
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
import {
  hallBroadcastId,
  signalingLimits,
  type PresentMember,
  type MessageToTab,
} from './messages.ts';
import { signalingRates, type TokenBucket } from './token-bucket.ts';

/** Identifies a socket as `<process>.<number>`. A process never reuses a number. */
export type ConnectionId = string;

/** Why the server ends a connection. */
export type DisconnectReason = 'replaced' | 'putOut';

export type RoomOutput =
  | { readonly to: ConnectionId; readonly message: MessageToTab }
  | { readonly to: ConnectionId; readonly close: DisconnectReason };

export interface RoomPresence {
  readonly member: PresentMember;
  readonly connection: ConnectionId;
  /** The time of entry by its process's clock, in ms since 1970. If a member has two connections, the later one wins. */
  readonly at: number;
  /** The build version that the tab claims. */
  readonly version: string;
}

/** The build version that a facilitator's entry has set for the room, and when. */
export type RoomVersion = Pick<RoomPresence, 'version' | 'at'>;

/** A person who asks to enter the room. */
export interface RoomEntrant extends RoomPresence {
  /** The tab's unverified claim that it was a member, and has wiped its disk. */
  readonly wiped: boolean;
}

export interface SignalingRoom extends RoomIdentity {
  /** Whether a `resume` created the room, so that a tab chose its code. Otherwise a server generated the code. */
  rebuilt: boolean;
  /** The newest signed policy that any tab has sent. While it is `null`, anybody may enter. */
  policy: SignedPolicy | null;
  /** The build version that all members and hall guests run; `null` until a facilitator enters a rebuilt room. */
  roomVersion: RoomVersion | null;
  /** Members whose connection is open, by member id, earliest first. `policy` admits all of them. */
  readonly present: Map<string, RoomPresence>;
  /** Maps each member's connection to its member id. */
  readonly membersByConnection: Map<ConnectionId, string>;
  /** Whether the room supports a hall. At a PeerServer it does not, and `hall` stays empty under any policy. */
  readonly hasHall: boolean;
  /** Guests in the hall, by member id, earliest first. `policy` admits all of them. Disjoint from `present`. */
  readonly hall: Map<string, RoomPresence>;
  /** Maps each hall guest's connection to its member id. */
  readonly guestsByConnection: Map<ConnectionId, string>;
  /** Guests who wait for approval, by member id, earliest first. Disjoint from `present` and `hall`. */
  readonly waiting: Map<string, RoomEntrant>;
  /** The names of current and former participants. It includes everybody in `present` and `hall`. */
  readonly known: KnownNames;
  /** The ids of the members who have set up a peer link, according to a facilitator's latest report. */
  linked: ReadonlySet<string>;
  /** Short ids of those who have sent a message from the hall, as a facilitator last reported. */
  activeGuests: ReadonlySet<string>;
  /** Rate-limits entries of people unknown to the facilitators. It uses the events' timestamps, so all processes agree. */
  newcomers: TokenBucket;
  /** Time in ms at which the last person left; `null` while somebody is in. */
  emptySince: number | null;
}

/** Stops Sybil identities from filling the memory with the names of former members. */
export const knownNamesMax = 4 * signalingLimits.membersPerRoomMax;

/** The limit on remembered names. Each hall guest raises it by two: its own name, and that of a former guest. */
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

/** The hall's size divided by the connected facilitators; 0 if `connection` is not a facilitator's. */
export function guestsServedAt(room: SignalingRoom, connection: ConnectionId): number {
  const facilitators = facilitatorConnections(room);
  return facilitators.includes(connection) ? room.hall.size / facilitators.length : 0;
}

/** Whether this person is a facilitator, is listed in the policy, or was reported as linked or active. */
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

/** The receiver, if `from` may send to it. Members reach each other; hall guests talk only with facilitators. */
export function allowedReceiverOf(
  room: SignalingRoom,
  from: string,
  to: string,
): RoomPresence | undefined {
  if (room.hall.has(from)) return isFacilitator(room, to) ? room.present.get(to) : undefined;
  return isFacilitator(room, from) ? roomPresenceOf(room, to) : room.present.get(to);
}

/** The people who get a message for `to`, which is a person's id or `hallBroadcastId`. */
export function receiversOf(room: SignalingRoom, to: string): RoomPresence[] {
  if (to === hallBroadcastId) return [...room.hall.values()];
  const person = roomPresenceOf(room, to);
  return person ? [person] : [];
}

/** Whether a member, a hall guest or a waiting guest has this connection. */
export const hasConnection = (room: SignalingRoom, connection: ConnectionId): boolean =>
  (personIdAt(room, connection) ?? waitingEntrantAt(room, connection)) !== undefined;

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
  return admission === 'locked' && wiped && !policy?.door.isPrivate ? 'waiting' : admission;
}
