/** Turns a room into a snapshot for another process, and back, and merges a snapshot into a room. Pure. */
import type { RoomState } from './bus-messages.ts';
import { admissionOf, authorityLimits, isInHall, packIds, unpackIds } from '../rules/authority.ts';
import { signalingLimits } from '../rules/messages.ts';
import { obey, queue, seat, seatInHall, setVersion, tellOthers } from '../rules/room.ts';
import {
  admissionAt,
  createRoom,
  hasRoomsVersion,
  knownMaxWith,
  personWith,
  processOf,
  type RoomOutput,
  type Present,
  type Room,
  type RoomVersion,
} from '../rules/room-state.ts';

export function stateOf(room: Room): RoomState {
  return {
    founder: room.founder,
    rebuilt: room.rebuilt,
    order: room.order,
    runs: room.runs,
    present: [...room.present.values()],
    hall: [...room.hall.values()],
    waiting: [...room.waiting.values()],
    known: [...room.known],
    linked: [...room.linked],
    heard: packIds([...room.heard]),
    newcomers: { ...room.newcomers },
  };
}

export function roomOf(code: string, state: RoomState, now: number): Room {
  const { founder, rebuilt } = state;
  const room = createRoom({ code, founder, rebuilt, hasHall: true, now });
  room.order = state.order;
  room.runs = state.runs;
  room.linked = new Set(state.linked);
  room.heard = new Set(unpackIds(state.heard));
  room.newcomers = { ...state.newcomers };
  for (const present of state.present) seat(room, present);
  for (const guest of state.hall) seatInHall(room, guest);
  // In the sender's order, so that all processes forget the same name next.
  for (const [id, known] of state.known) {
    room.known.delete(id);
    room.known.set(id, known);
  }
  for (const arrival of state.waiting) room.waiting.set(arrival.member.id, arrival);
  return room;
}

/**
 * Merges into `room` the snapshot of the process `from`, which went on without us. The newer policy and version hold,
 * for the people of both sides. If somebody has two connections, the later one counts. The result is the same whichever
 * side is merged into the other. A guest who waited there and is admitted now comes with the next snapshot: each
 * process answers its own.
 */
export function merge(room: Room, state: RoomState, { from, now }: { from: string; now: number }) {
  const outgoing: RoomOutput[] = state.order ? obey(room, state.order, now) : [];
  if (state.runs && isNewer(state.runs, room.runs))
    outgoing.push(...setVersion(room, state.runs, now));
  const isAdmitted = (id: string): boolean => admissionOf(room.order, id) === 'admitted';
  const isTheirs = ({ connection }: Present): boolean => processOf(connection) === from;
  room.rebuilt &&= state.rebuilt;
  room.linked = new Set([...room.linked, ...state.linked].slice(-authorityLimits.admittedMax));
  room.heard = new Set(unpackIds(packIds([...room.heard, ...unpackIds(state.heard)])));
  room.newcomers = {
    tokens: Math.min(room.newcomers.tokens, state.newcomers.tokens),
    at: Math.max(room.newcomers.at, state.newcomers.at),
  };
  const knownMax = knownMaxWith(Math.max(room.hall.size, state.hall.length));
  for (const [id, known] of state.known) {
    if (room.known.size < knownMax && !room.known.has(id) && isAdmitted(id)) {
      room.known.set(id, known);
    }
  }
  const fits = (person: Present): boolean =>
    isTheirs(person) && isAdmitted(person.member.id) && hasRoomsVersion(room, person);
  for (const person of state.present.filter(fits)) {
    // If the newer policy moves a member, its own process does that, and reports it in its next snapshot.
    if (!isInHall(room.order, person.member.id))
      outgoing.push(...mergePerson(room, person, 'present'));
  }
  for (const person of state.hall.filter(fits)) outgoing.push(...mergePerson(room, person, 'hall'));
  for (const arrival of state.waiting.filter(isTheirs)) {
    const ours = room.waiting.get(arrival.member.id);
    if (admissionAt(room, arrival) !== 'waiting' || (ours && !isLater(arrival, ours))) continue;
    outgoing.push(...queue(room, arrival));
  }
  return outgoing;
}

const isNewer = (a: RoomVersion, b: RoomVersion | null): boolean =>
  b === null || (a.at === b.at ? a.version > b.version : a.at > b.at);

const isLater = (a: Present, b: Present): boolean =>
  a.at === b.at ? a.connection > b.connection : a.at > b.at;

const placesMax = {
  present: signalingLimits.membersPerRoomMax,
  hall: signalingLimits.hallGuestsMax,
} as const;

function mergePerson(room: Room, theirs: Present, where: 'present' | 'hall'): RoomOutput[] {
  const { member, connection } = theirs;
  const places = room[where];
  if (places.get(member.id)?.connection === connection) return [];
  const ours = personWith(room, member.id);
  if (ours && isLater(ours, theirs)) return [{ to: connection, close: 'replaced' }];
  // Each side may have filled up on its own. A person who no longer fits has to reconnect.
  if (!places.has(member.id) && places.size >= placesMax[where]) return [];
  if (where === 'hall') return seatInHall(room, theirs);
  return [...seat(room, theirs), ...tellOthers(room, member.id, { type: 'arrived', member })];
}
