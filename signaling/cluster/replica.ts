/** Turns a room into what is sent to another process, and back, and merges two copies of a room. Pure. */
import type { RoomState } from './bus-messages.ts';
import { greaterOf } from '../directory.ts';
import { signalingLimits } from '../messages.ts';
import {
  createRoom,
  removeMember,
  knownMax,
  processOf,
  seat,
  tellOthers,
  type Outgoing,
  type Room,
} from '../room.ts';

export function stateOf(room: Room): RoomState {
  return {
    facilitator: room.facilitator,
    succession: room.succession,
    locked: room.locked,
    madeAnew: room.madeAnew,
    present: [...room.present.values()],
    known: [...room.known],
    removed: [...room.removed],
  };
}

export function roomOf(code: string, state: RoomState, now: number): Room {
  const room = createRoom({ code, facilitator: state.facilitator, now });
  room.succession = state.succession;
  room.locked = state.locked;
  room.madeAnew = state.madeAnew;
  for (const [id, name] of state.known) room.known.set(id, name);
  for (const id of state.removed) room.removed.add(id);
  for (const present of state.present) seat(room, present);
  return room;
}

/**
 * Merges into `room` the copy of the process `from`, which went on without us: its members, and what was decided there.
 * A lock or a removal on either side holds. If a member has two connections, the later one counts. The result is the
 * same whichever copy is merged into the other.
 */
export function merge(room: Room, state: RoomState, { from, now }: { from: string; now: number }) {
  const outgoing: Outgoing[] = [];
  if (state.facilitator !== room.facilitator) {
    const [ours, theirs] = [trustOf(room), trustOf(state)];
    if (theirs > ours) [room.facilitator, room.succession] = [state.facilitator, []];
  }
  if (state.facilitator === room.facilitator) room.succession = greaterOf(room, state.succession);
  room.madeAnew &&= state.madeAnew;
  if (state.locked && !room.locked) {
    room.locked = true;
    outgoing.push(...tellOthers(room, null, { type: 'locked', locked: true }));
  }
  for (const [id, name] of state.known) {
    if (room.known.size < knownMax && !room.known.has(id)) room.known.set(id, name);
  }
  for (const present of state.present) {
    if (processOf(present.connection) !== from || room.removed.has(present.member.id)) continue;
    outgoing.push(...mergeMember(room, present));
  }
  for (const id of state.removed) {
    if (!room.removed.has(id)) outgoing.push(...removeMember(room, id, now));
  }
  return outgoing;
}

/**
 * A room made again after a restart has its facilitator from one tab's word, so it counts less. Otherwise the higher id
 * wins: any rule will do that is the same for all.
 */
const trustOf = ({ madeAnew, facilitator }: Pick<Room, 'madeAnew' | 'facilitator'>): string =>
  `${madeAnew ? 0 : 1} ${facilitator}`;

function mergeMember(room: Room, theirs: RoomState['present'][number]): Outgoing[] {
  const { member, connection } = theirs;
  const ours = room.present.get(member.id);
  if (ours?.connection === connection) return [];
  if (ours && (ours.at > theirs.at || (ours.at === theirs.at && ours.connection > connection))) {
    return [{ to: connection, close: 'replaced' }];
  }
  // Each side may have filled up on its own. A member that no longer fits has to reconnect.
  if (!ours && room.present.size >= signalingLimits.membersPerRoomMax) return [];
  return [...seat(room, theirs), ...tellOthers(room, member.id, { type: 'arrived', member })];
}
