/** The bundle that a member loads in a browser: the members' modules, the platform and the room's page. */
export * from './member-code.ts';
export { browserMember as platform } from '#runtime/platform/browser-member.ts';
export { default as RoomPage } from './RoomPage.svelte';
