/** All that a member loads in a browser. */
export * from './member-code.ts';
export { browserMember as platform } from '#runtime/platform/browser-member.ts';
export { default as RoomPage } from './RoomPage.svelte';
