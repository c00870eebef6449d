/** What another page loads to have a platform of its own. */
export { browserMember } from '#runtime/platform/browser-member.ts';
