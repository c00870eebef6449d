/**
 * A rate limit on retransmissions (K11). A peer gets each entry and each snapshot chunk once, at full speed. Everything
 * that is sent again counts against a quota, however the peer words its request.
 *
 * A *position* is an index of the log, or a slot in Paxos.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import { bytesOfText } from '#protocols/shared/kit/requests/batches.ts';
import type { Chunk } from './chunks.ts';

/** What was sent to one peer so far. */
export interface SendQuota {
  /** High-water marks: the last entry sent, the newest snapshot sent, and the offset reached in that snapshot. */
  lastSentIndex: number;
  snapshotIndex: number;
  snapshotOffset: number;
  /** An upper bound for the bytes resent to the peer. The sender lowers it by one quota in each period. */
  resentBytes: number;
}

/** A range of log entries: from position `after` (exclusive) to `last` (inclusive). */
export interface LogSpan {
  readonly after: number;
  readonly last: number;
  /** An upper bound for the size of the entries. It is computed only for retransmissions. */
  bytes(): number;
}

export function initialSendQuota(): SendQuota {
  return { lastSentIndex: 0, snapshotIndex: 0, snapshotOffset: 0, resentBytes: 0 };
}

/** Whether the peer's quota allows sending these entries. If so, records them as sent. */
export function maySendEntries(quota: SendQuota, span: LogSpan): boolean {
  if (span.after < quota.lastSentIndex && !mayResend(quota, span.bytes())) return false;
  quota.lastSentIndex = Math.max(quota.lastSentIndex, span.last);
  return true;
}

/** Whether the peer may get this chunk of the snapshot at `position`, which is no older than any sent before. */
export function maySendChunk(quota: SendQuota, position: number, { offset, data }: Chunk): boolean {
  if (position === quota.snapshotIndex && offset < quota.snapshotOffset) {
    return mayResend(quota, bytesOfText([data]));
  }
  quota.snapshotIndex = position;
  quota.snapshotOffset = offset + data.length;
  return true;
}

function mayResend(quota: SendQuota, bytes: number): boolean {
  if (quota.resentBytes + bytes > limits.resentBytesMax) return false;
  quota.resentBytes += bytes;
  return true;
}
