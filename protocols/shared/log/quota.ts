/**
 * K11: a replica gets each entry and each piece of a snapshot once, as fast as it can take them. All that it gets again
 * counts against a quota. The content of the answer counts, so a question in other words brings nothing more.
 *
 * A *position* is an index of the log, or a slot in Paxos.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import { bytesOfText } from '#protocols/shared/kit/requests/batches.ts';
import type { Piece } from './pieces.ts';

/** What one other replica was given. */
export interface Given {
  /** The position of the highest entry and of the newest snapshot, and how far into that. They never fall. */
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

/** The same for a piece of the snapshot at `position`, which is no older than one that it was given before. */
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
