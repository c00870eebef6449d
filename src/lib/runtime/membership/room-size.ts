import { signalingLimits } from '#signaling/rules/messages.ts';

/** Maximum of bots in a room: each costs its tab two workers and a disk, and everybody else a link. */
export const botsMax = 15;

/** The most members of a room: its people and its bots. */
export const membersMax = signalingLimits.membersPerRoomMax + botsMax;
