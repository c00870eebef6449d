/** What another page loads to have a platform of its own. */
export { browserMember } from '#lib/platform/browser-member.ts';
