/** What another page loads to have a platform of its own. */
export { browserMemberPlatform } from '#runtime/tab/browser-member.ts';
