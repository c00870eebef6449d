/** What a facilitator's screen needs to split its room, and to lead the groups. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomConfig } from '#runtime/room/config/room-config.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { SignalingView } from '#ui/cluster/status/signaling-view.ts';

export interface RoomSplitView {
  /** How many people would be assigned to groups if the room were split now. */
  readonly people: number;
  /** Whether the room has had groups, which the next split keeps. */
  readonly hadGroups: boolean;
  /** Why the room cannot be split now; `null` if it can. */
  readonly disabledBecause: string | null;
  /** The plan of the current split; `null` if the room is not split. */
  readonly plan: RoomConfig['split'];
  /** The members of each group. Group 1 is at index 0. */
  readonly groups: readonly (readonly MemberId[])[];
}

const needsServer =
  'The signaling server does not answer, so the members of a group could not find each other. Wait until it is back.';

export function roomSplitViewOf(
  { session, coordinator }: JoinedRoom,
  signaling: SignalingView,
): RoomSplitView {
  return {
    people: session.isFacilitator ? coordinator.drawable.length : 0,
    hadGroups: coordinator.hadGroups,
    disabledBecause: signaling.state === 'connected' ? null : needsServer,
    plan: session.roomConfig?.split ?? null,
    groups: coordinator.groups.map(({ members }) => members.map(({ id }) => id)),
  };
}
