/** The modules that only members need, without components. A hall guest imports them on a raised hand, a seat or a split. */
export { GroupEntry } from '#runtime/groups/group-entry.ts';
export { groupChannelOverLink } from '#runtime/groups/link-channel.ts';
export { RoomEntry } from '#runtime/room/entry/room-entry.ts';
export { activities } from './activities.ts';
export { RoomScreen } from './room-screen.svelte.ts';
