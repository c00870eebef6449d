/** What another page loads to have a platform of its own. */
export { browserMemberPlatform } from '#runtime/platform/browser-member.ts';
