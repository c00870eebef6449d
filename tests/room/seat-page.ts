/** What another page loads to hold seats, with the platform of that page. */
export { browserPage } from '#lib/platform/browser.ts';
export { claimSeat, isHeld } from '#lib/room/entry/claim.ts';
export { createSeat, resumeSeat } from '#lib/room/seats/seats.ts';
