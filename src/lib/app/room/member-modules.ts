/**
 * The modules that only members need, without components. A hall guest loads them when it raises a hand or gets a seat,
 * or when the room splits.
 */
export { GroupEntry, roomEntryOf } from '#runtime/groups/group-entry.ts';
export { groupChannelOverLink } from '#runtime/groups/link-channel.ts';
export { activities } from './activities.ts';
export { RoomMember } from './room-member.svelte.ts';
