/** Splits a room, and reads its groups. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { Person } from '../../person.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import { expectWithin } from './story.ts';

/** Time for a group to start, also if it must first be formed anew, in ms. */
export const groupWaitMsMax = 45_000;

export const groupPicturesOn = (viewer: Person) => viewer.groups?.board?.groups ?? [];

/** The people who are told that they are in this group, its first member first. */
export function peopleInGroup(room: SimulatedRoom, number: number): Person[] {
  const isFirst = (one: Person) => one.groups?.place?.founder === one.memberId;
  return room.people
    .filter((one) => one.groups?.place?.number === number)
    .sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
}

/** Waits until `viewer` shows groups that all commit, with so many people's replicas running in each. */
export function expectCommittingGroups(
  room: SimulatedRoom,
  sizes: readonly number[],
  viewer = room.founder,
): Promise<void> {
  const shown = () =>
    groupPicturesOn(viewer).map(({ state, seats }) => ({
      state,
      size: seats.filter(({ name, condition }) => name !== null && condition === 'running').length,
    }));
  return expectWithin(
    room,
    groupWaitMsMax,
    shown,
    sizes.map((size) => ({ state: 'commits' as const, size })),
  );
}

/** The founder splits the room, and gets groups of these sizes. */
export function splitIntoGroups(
  room: SimulatedRoom,
  protocol: RoomProtocolName,
  sizes: readonly number[],
): Promise<void> {
  void room.facilitatorActions.split({ protocol, instruction: '' });
  return expectCommittingGroups(room, sizes);
}
