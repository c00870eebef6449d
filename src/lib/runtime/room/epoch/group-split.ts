/**
 * The split of a big room into groups, as part of its room config. A facilitator signs it like every order, so no other
 * member can send people away. Every seat stores it, so people find their group after a reload or an absence.
 *
 * A group is an ordinary room on the same signaling server. The signed split delegates it to the group's first member:
 * it names the room's code and that member's id, and every tab enters with that id as the room's founder. So nobody
 * gets a group's room by being there first. The delegation gives no right in the big room, and ends with the split.
 * The facilitators do not run the groups themselves: a tab shows one room, and a group must go on without them.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { roomCodeSchema, signalingLimits } from '#signaling/rules/messages.ts';
import { nameSchema } from '#signaling/rules/names.ts';

const membersMax = signalingLimits.membersPerRoomMax;

const drawnSchema = v.strictObject({ id: replicaIdSchema, name: nameSchema });
/** A member in the draw. The name is for those who come while this member is away. */
export type GroupMember = v.InferOutput<typeof drawnSchema>;

const groupSchema = v.strictObject({
  code: roomCodeSchema,
  /** The first member runs the group's room. */
  members: v.pipe(v.array(drawnSchema), v.minLength(1), v.maxLength(membersMax)),
});
export type BreakoutGroup = v.InferOutput<typeof groupSchema>;

export const groupSplitSchema = v.strictObject({
  groups: v.pipe(v.array(groupSchema), v.minLength(1), v.maxLength(membersMax)),
});
export type GroupSplit = v.InferOutput<typeof groupSplitSchema>;

/** The place of a member in a split. */
export interface GroupPlacement {
  /** Code of the big room. */
  readonly home: string;
  /** From 1. */
  readonly number: number;
  readonly groups: number;
  readonly group: BreakoutGroup;
}

/** The place of `member`: as drawn, otherwise in the group whose code it chose itself. */
export function groupPlacementOf(
  { groups }: GroupSplit,
  who: { readonly home: string; readonly member: MemberId; readonly chosen: string | null },
): GroupPlacement | null {
  const drawn = groups.findIndex(({ members }) => members.some(({ id }) => id === who.member));
  const index = drawn >= 0 ? drawn : groups.findIndex(({ code }) => code === who.chosen);
  const group = groups[index];
  return group ? { home: who.home, number: index + 1, groups: groups.length, group } : null;
}

/** The member who runs the group's room. */
export function groupFounderOf({ members }: BreakoutGroup): GroupMember {
  const [first] = members;
  if (!first) throw new Error('a group has a first member');
  return first;
}
