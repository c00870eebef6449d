/** Turns a room into a snapshot for another process, and back, and merges a snapshot into a room. Pure. */
import { serverProcessOf, type RoomSnapshot } from './bus-messages.ts';
import {
  admissionOf,
  policyLimits,
  isInHall,
  packShortIds,
  unpackShortIds,
} from '../rules/signed-policy.ts';
import { signalingLimits } from '../rules/messages.ts';
import {
  applyPolicy,
  addToWaitingList,
  addRoomMember,
  addHallGuest,
  setRoomVersion,
  broadcastToMembers,
} from '../rules/room.ts';
import {
  admissionAt,
  createRoom,
  matchesRoomVersion,
  knownNamesMaxFor,
  roomPresenceOf,
  type RoomOutput,
  type RoomPresence,
  type SignalingRoom,
  type RoomVersion,
} from '../rules/room-state.ts';

export function roomSnapshotOf(room: SignalingRoom): RoomSnapshot {
  return {
    founder: room.founder,
    rebuilt: room.rebuilt,
    policy: room.policy,
    roomVersion: room.roomVersion,
    present: [...room.present.values()],
    hall: [...room.hall.values()],
    waiting: [...room.waiting.values()],
    known: [...room.known],
    linked: [...room.linked],
    activeGuests: packShortIds([...room.activeGuests]),
    newcomers: { ...room.newcomers },
  };
}

export function roomFromSnapshot(code: string, state: RoomSnapshot, now: number): SignalingRoom {
  const { founder, rebuilt } = state;
  const room = createRoom({ code, founder, rebuilt, hasHall: true, now });
  room.policy = state.policy;
  room.roomVersion = state.roomVersion;
  room.linked = new Set(state.linked);
  room.activeGuests = new Set(unpackShortIds(state.activeGuests));
  room.newcomers = { ...state.newcomers };
  for (const present of state.present) addRoomMember(room, present);
  for (const guest of state.hall) addHallGuest(room, guest);
  // Reinsert the names in the snapshot's order, so that all processes evict the same name next.
  for (const [id, known] of state.known) {
    room.known.delete(id);
    room.known.set(id, known);
  }
  for (const arrival of state.waiting) room.waiting.set(arrival.member.id, arrival);
  return room;
}

/**
 * Merges the snapshot of process `from` into `room` after a partition. The newer policy and version win, and so does
 * the later of a person's two connections. The merge is commutative. Each process admits its own waiting guests, so
 * those appear only in its next snapshot.
 */
export function mergeRoomSnapshot(
  room: SignalingRoom,
  state: RoomSnapshot,
  { from, now }: { from: string; now: number },
) {
  const outgoing: RoomOutput[] = state.policy ? applyPolicy(room, state.policy, now) : [];
  if (state.roomVersion && isNewer(state.roomVersion, room.roomVersion))
    outgoing.push(...setRoomVersion(room, state.roomVersion, now));
  const isAdmitted = (id: string): boolean => admissionOf(room.policy, id) === 'admitted';
  const isTheirs = ({ connection }: RoomPresence): boolean => serverProcessOf(connection) === from;
  room.rebuilt &&= state.rebuilt;
  room.linked = new Set([...room.linked, ...state.linked].slice(-policyLimits.admittedMax));
  room.activeGuests = new Set(
    unpackShortIds(packShortIds([...room.activeGuests, ...unpackShortIds(state.activeGuests)])),
  );
  room.newcomers = {
    tokens: Math.min(room.newcomers.tokens, state.newcomers.tokens),
    at: Math.max(room.newcomers.at, state.newcomers.at),
  };
  const knownMax = knownNamesMaxFor(Math.max(room.hall.size, state.hall.length));
  for (const [id, known] of state.known) {
    if (room.known.size < knownMax && !room.known.has(id) && isAdmitted(id)) {
      room.known.set(id, known);
    }
  }
  const fits = (person: RoomPresence): boolean =>
    isTheirs(person) && isAdmitted(person.member.id) && matchesRoomVersion(room, person);
  for (const person of state.present.filter(fits)) {
    // Skip a member whom the newer policy moves to the hall. Its own process reports the move in its next snapshot.
    if (!isInHall(room.policy, person.member.id))
      outgoing.push(...mergePerson(room, person, 'present'));
  }
  for (const person of state.hall.filter(fits)) outgoing.push(...mergePerson(room, person, 'hall'));
  for (const arrival of state.waiting.filter(isTheirs)) {
    const ours = room.waiting.get(arrival.member.id);
    if (admissionAt(room, arrival) !== 'waiting' || (ours && !isLater(arrival, ours))) continue;
    outgoing.push(...addToWaitingList(room, arrival));
  }
  return outgoing;
}

const isNewer = (a: RoomVersion, b: RoomVersion | null): boolean =>
  b === null || (a.at === b.at ? a.version > b.version : a.at > b.at);

const isLater = (a: RoomPresence, b: RoomPresence): boolean =>
  a.at === b.at ? a.connection > b.connection : a.at > b.at;

const placesMax = {
  present: signalingLimits.membersPerRoomMax,
  hall: signalingLimits.hallGuestsMax,
} as const;

function mergePerson(
  room: SignalingRoom,
  theirs: RoomPresence,
  where: 'present' | 'hall',
): RoomOutput[] {
  const { member, connection } = theirs;
  const places = room[where];
  if (places.get(member.id)?.connection === connection) return [];
  const ours = roomPresenceOf(room, member.id);
  if (ours && isLater(ours, theirs)) return [{ to: connection, close: 'replaced' }];
  // The merged room can exceed its capacity. A person who no longer fits is left out, and has to reconnect.
  if (!places.has(member.id) && places.size >= placesMax[where]) return [];
  if (where === 'hall') return addHallGuest(room, theirs);
  return [
    ...addRoomMember(room, theirs),
    ...broadcastToMembers(room, member.id, { type: 'arrived', member }),
  ];
}
