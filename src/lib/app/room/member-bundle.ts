/** The bundle that a member loads in a browser: the members' modules, the platform and the room's page. */
export * from './member-modules.ts';
export { browserMemberPlatform as platform } from '#runtime/tab/browser-member.ts';
export { prestartWorkers } from '#runtime/tab/browser-workers.ts';
export { default as RoomPage } from './RoomPage.svelte';
