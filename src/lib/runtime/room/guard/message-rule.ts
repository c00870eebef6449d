/** What a row of the guard's table says about a message (message-table.ts). */
import type { RoomMessage } from '../messages.ts';

/**
 * - `facilitator`: the founder or a deputy
 * - `seat`: a voter or learner of the running cluster
 * - `watcher`: a member without a seat
 *
 * A facilitator is also a seat or a watcher. A removed member has no role.
 */
export type SenderRole = 'facilitator' | 'seat' | 'watcher';

/**
 * How a message travels in a room with more people than links.
 *
 * - `server`: through the signaling server
 * - `link`: only over a link
 * - `onward`: only over a link; it proves itself, and each receiver who finds it new sends or announces it to its own links
 * - `to one`: by relay if there is no link
 * - `to all`: by relay to everybody, or to one member
 * - `newest`: the same, but only the author's newest counts, and latecomers get it
 */
export type MessageRouting = 'server' | 'link' | 'onward' | 'to one' | 'to all' | 'newest';

export interface MessageRule {
  readonly from: readonly SenderRole[];
  /** The largest message in kB (1,000 bytes), as it arrives and after unpacking. Packed, it has at most 16 KiB. */
  readonly kB: number;
  /** The rate limit for one sender: messages and unpacked kB per second. */
  readonly rate: readonly [messages: number, kB: number];
  readonly travels: MessageRouting;
  /** The request that this message answers. The message is accepted only if this tab has sent that request. */
  readonly answers?: RoomMessage['type'];
  /** How many answers one request allows; 1 if absent. */
  readonly answersMax?: number;
}

/** The usual values of {@link MessageRule.from}. */
export const allowedSenders = {
  all: ['facilitator', 'seat', 'watcher'],
  seats: ['seat'],
  facilitators: ['facilitator'],
} as const satisfies Record<string, readonly SenderRole[]>;
