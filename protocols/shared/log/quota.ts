/**
 * A rate limit on retransmissions (K11). A peer gets each entry and each snapshot chunk once, at full speed. Everything
 * that is sent again counts against a quota, however the peer words its request.
 *
 * A *position* is an index of the log, or a slot in Paxos.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import { bytesOfText } from '#protocols/shared/kit/requests/batches.ts';
import type { Piece } from './pieces.ts';

/** What was sent to one peer so far. */
export interface Given {
  /** High-water marks: the last entry sent, the newest snapshot sent, and the offset reached in that snapshot. */
  entry: number;
  snapshot: number;
  offset: number;
  /** An upper bound for the bytes that it was given again. The owner lowers it by one quota in each period. */
  repeatedBytes: number;
}

/** The entries after one position, up to another. */
export interface LogSpan {
  readonly after: number;
  readonly last: number;
  /** An upper bound for their size. Only entries that are given again are measured. */
  bytes(): number;
}

export function nothingGiven(): Given {
  return { entry: 0, snapshot: 0, offset: 0, repeatedBytes: 0 };
}

/** Whether the replica may get these entries. If so, they count as given. */
export function mayGiveEntries(given: Given, span: LogSpan): boolean {
  if (span.after < given.entry && !mayRepeat(given, span.bytes())) return false;
  given.entry = Math.max(given.entry, span.last);
  return true;
}

/** Whether the peer may get this chunk of the snapshot at `position`, which is no older than any sent before. */
export function mayGivePiece(given: Given, position: number, { offset, data }: Piece): boolean {
  if (position === given.snapshot && offset < given.offset) {
    return mayRepeat(given, bytesOfText([data]));
  }
  given.snapshot = position;
  given.offset = offset + data.length;
  return true;
}

function mayRepeat(given: Given, bytes: number): boolean {
  if (given.repeatedBytes + bytes > limits.repeatedBytesAnsweredMax) return false;
  given.repeatedBytes += bytes;
  return true;
}
