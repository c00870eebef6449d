/** The safety rules of Zab, to be read beside the paper (Junqueira, Reed and Serafini, DSN 2011, section IV). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { majority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import type { Write } from '#protocols/shared/contract/replica.ts';
import type { HistorySummary } from './messages.ts';
import type { ZabEffect, ZabState } from './state.ts';
export * from '#protocols/shared/log/rules.ts';
/** A proposal gets the next zxid: the epoch of its leader, and the next index (ZB7). */
export { appendTo as propose } from '#protocols/shared/log/log.ts';

export type Rules = typeof import('./rules.ts');

/** Compares by `currentEpoch`, and on a tie by last zxid (ZB3). Positive if `a` is better. */
export function compareHistories(a: HistorySummary, b: HistorySummary): number {
  if (a.currentEpoch !== b.currentEpoch) return a.currentEpoch - b.currentEpoch;
  if (a.lastZxid.term !== b.lastZxid.term) return a.lastZxid.term - b.lastZxid.term;
  return a.lastZxid.index - b.lastZxid.index;
}

/** Step ℓ.1.1: the new epoch exceeds all that a majority has accepted (ZB1). Only a Byzantine peer can hit the cap. */
export function newEpoch(accepted: Iterable<number>): number {
  return Math.min(limits.integerMax, 1 + Math.max(...accepted));
}

/** A replica promises each epoch to one leader (ZB2). It may repeat that promise, since messages get lost. */
export function hasPromised({ promisedTo }: ZabState, leader: ReplicaId): boolean {
  return promisedTo === leader;
}

/** A better history may hold a committed transaction that the prospective leader lacks (ZB3). */
export function mustStepDown(comparison: number): boolean {
  return comparison > 0;
}

/** History and `currentEpoch` reach the disk in one write, and the acknowledgement leaves after it (ZB4). */
export function persistThenAck(
  history: Write[],
  epochWrite: Write,
  acknowledgement: ZabEffect,
): ZabEffect[] {
  return [{ type: 'persist', writes: [...history, epochWrite] }, acknowledgement];
}

/** The leader's history is committed once a majority holds it under the new `currentEpoch` (ZB5). */
export function isEstablished(ackCount: number, n: number): boolean {
  return ackCount >= majority(n);
}

/** Only an acknowledgement of the leader's epoch refers to the leader's history (ZB7). */
export function mayCountAck(epoch: number, { currentTerm }: ZabState): boolean {
  return epoch === currentTerm;
}

/** What a majority has acknowledged is committed, in whichever epoch it was proposed (ZB7). */
export const quorumIndex = majorityIndex;
