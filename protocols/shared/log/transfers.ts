/**
 * State transfer, the sender's part: a replica serves its history to others that ask for it, within their quotas. A
 * transfer that was begun can be finished while people write: the requester gets all chunks of one snapshot, even if there
 * is a newer one, and the log keeps the entries that follow it.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { type Chunk, chunkOf } from './chunks.ts';
import {
  type SendQuota,
  maySendEntries,
  maySendChunk,
  initialSendQuota,
  type LogSpan,
} from './quota.ts';
import { armTimer, type LogCore, type LogState, type Snapshot, quotaPeriodTimer } from './state.ts';

/** The part that a replica needs next. */
export interface PartRequest {
  /** The requester already has all entries up to this position. */
  readonly after: number;
  /** The position of a partly received snapshot, or 0 for none. `offset` counts the characters received so far. */
  readonly snapshot: number;
  readonly offset: number;
  /** The requested size of the reply (K24). A reply has at least one entry, and fills at most one message. */
  readonly size: number;
}

/** A snapshot, and the last position that it replaces. */
export interface IndexedSnapshot {
  readonly position: number;
  readonly snapshot: Snapshot;
}

interface Transfer {
  /** The requester still needs the entries after this position. */
  readonly position: number;
  /** The snapshot at `position`, while the requester fetches it. */
  readonly snapshot: Snapshot | null;
  /** The quota periods that have ended since the receiver's last request. */
  idlePeriods: number;
}

/** The sender's record of a peer that has requested history since the sender started. */
interface ReceiverRecord {
  readonly quota: SendQuota;
  /** `null` once the receiver has stopped asking. The timer runs as long as any receiver has a transfer. */
  transfer: Transfer | null;
}

export type Receivers = Map<ReplicaId, ReceiverRecord>;

/** A replica that serves state transfers. */
export interface TransferSource extends LogCore {
  readonly state: LogState & { readonly receivers: Receivers };
}

/** A transfer is dropped after this many periods without a request. An active requester asks in every period. */
export const idlePeriodsMax = 4;

/** Whether the quota of `requester` allows sending these entries. If so, records them as sent. */
export function mayServeEntries(
  source: TransferSource,
  requester: ReplicaId,
  span: LogSpan,
): boolean {
  const transfer = { position: span.after, snapshot: null, idlePeriods: 0 };
  const { quota } = recordRequest(source, requester, transfer);
  return maySendEntries(quota, span);
}

/** The snapshot chunk for a requester that needs compacted entries; `null` if it has used up its quota. */
export function serveChunk(
  source: TransferSource,
  requester: ReplicaId,
  request: PartRequest,
  newest: IndexedSnapshot,
): (IndexedSnapshot & { readonly piece: Chunk }) | null {
  const { position, snapshot } = snapshotInTransfer(source, requester, request) ?? newest;
  const { quota } = recordRequest(source, requester, { position, snapshot, idlePeriods: 0 });
  const offset = request.snapshot === position ? request.offset : 0;
  const chunk = chunkOf(snapshot.data, offset, Math.min(request.size, limits.fetchCharactersMax));
  return maySendChunk(quota, position, chunk) ? { position, snapshot, piece: chunk } : null;
}

/**
 * The snapshot that `requester` has begun to fetch, if it still needs it. The snapshot named in the request is ignored:
 * otherwise delayed retries could restart the transfer again and again.
 */
function snapshotInTransfer(
  source: TransferSource,
  requester: ReplicaId,
  request: PartRequest,
): IndexedSnapshot | null {
  const transfer = source.state.receivers.get(requester)?.transfer;
  if (!transfer?.snapshot || transfer.position <= request.after) return null;
  return { position: transfer.position, snapshot: transfer.snapshot };
}

/** `requester` has asked again, so its transfer goes on from the given position. */
function recordRequest(
  source: TransferSource,
  requester: ReplicaId,
  transfer: Transfer,
): ReceiverRecord {
  const { receivers } = source.state;
  if (!hasTransfers(receivers)) beginQuotaPeriod(source);
  const receiver = receivers.get(requester) ?? { quota: initialSendQuota(), transfer };
  receiver.transfer = transfer;
  receivers.set(requester, receiver);
  return receiver;
}

function beginQuotaPeriod(source: TransferSource): void {
  armTimer(source, quotaPeriodTimer, retryPeriodOf(source.context.timing));
}

function hasTransfers(receivers: Receivers): boolean {
  return [...receivers.values()].some(({ transfer }) => transfer !== null);
}

/**
 * Renews all quotas, and forgets idle transfers. Call it when `quotaPeriodTimer` ends, and after a sleep, which cancels
 * all timers (K13).
 */
export function endQuotaPeriod(source: TransferSource): void {
  const { receivers } = source.state;
  for (const receiver of receivers.values()) {
    receiver.quota.resentBytes = 0;
    if (!receiver.transfer) continue;
    receiver.transfer.idlePeriods++;
    if (receiver.transfer.idlePeriods > idlePeriodsMax) receiver.transfer = null;
  }
  if (hasTransfers(receivers)) beginQuotaPeriod(source);
}

/**
 * How far the log may be compacted after a snapshot at `executed`: up to `base`, unless a transfer needs earlier entries.
 * The retained entries are bounded, so a peer that falls too far behind needs another snapshot (K11).
 */
export function compactionLimit(receivers: Receivers, base: number, executed: number): number {
  const needed = [...receivers.values()].map(({ transfer }) => transfer?.position ?? base);
  return Math.max(Math.min(base, ...needed), executed - limits.entriesForFollowersMax);
}
