/** What another page loads to hold seats, with the platform of that page. */
export { browserPage } from '#runtime/platform/browser.ts';
export { claimSeat, isHeld } from '#runtime/room/entry/claim.ts';
export { createSeat, resumeSeat } from '#runtime/room/seats/seats.ts';
