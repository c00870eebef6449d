/** What another page loads to hold seats, with the platform of that page. */
export { browserPagePlatform } from '#runtime/platform/browser.ts';
export { claimSeat, isSeatHeld } from '#runtime/room/entry/seat-claim.ts';
export { createSeat, resumeSeat } from '#runtime/room/seats/seats.ts';
