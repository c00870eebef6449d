/** The modules that only members need, without components. A hall guest loads them on a raised hand or a new seat. */
export { GroupEntry } from '#runtime/groups/group-entry.ts';
export { groupChannelOverLink } from '#runtime/groups/link-channel.ts';
export { RoomEntry } from '#runtime/room/entry/room-entry.ts';
export { activities } from './activities.ts';
export { RoomScreen } from './room-screen.svelte.ts';
