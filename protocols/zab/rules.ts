/** The safety rules of Zab, to be read beside the paper (Junqueira, Reed and Serafini, DSN 2011, section IV). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { majority, majorityIndex } from '#protocols/shared/contract/quorum.ts';
import type { Write } from '#protocols/shared/contract/replica.ts';
import type { History } from './messages.ts';
import type { ZabEffect, ZabState } from './state.ts';
export * from '#protocols/shared/log/rules.ts';
/** ZB7: a proposal gets the next zxid: the epoch of its leader, and the next index. */
export { appendTo as propose } from '#protocols/shared/log/log.ts';

export type Rules = typeof import('./rules.ts');

/** ZB3: the label decides first, and the last zxid only between equal labels. Positive if `a` is better. */
export function compareHistories(a: History, b: History): number {
  if (a.currentEpoch !== b.currentEpoch) return a.currentEpoch - b.currentEpoch;
  if (a.lastZxid.term !== b.lastZxid.term) return a.lastZxid.term - b.lastZxid.term;
  return a.lastZxid.index - b.lastZxid.index;
}

/** ZB1, step ℓ.1.1: above every epoch that a majority has accepted. Only a liar names the largest integer. */
export function newEpoch(accepted: Iterable<number>): number {
  return Math.min(limits.integerMax, 1 + Math.max(...accepted));
}

/** ZB2: a replica promises each epoch to one leader. It may repeat that promise, since messages get lost. */
export function hasPromised({ promisedTo }: ZabState, leader: ReplicaId): boolean {
  return promisedTo === leader;
}

/** ZB3: a better history may hold a committed transaction that the prospective leader lacks. */
export function mustGiveUp(comparison: number): boolean {
  return comparison > 0;
}

/** ZB4: history and label reach the disk in one write, and the acknowledgement leaves after it. */
export function adoption(history: Write[], label: Write, acknowledgement: ZabEffect): ZabEffect[] {
  return [{ type: 'persist', writes: [...history, label] }, acknowledgement];
}

/** ZB5: the leader's history is committed once a majority holds it under the new label. */
export function isEstablished(acknowledged: number, n: number): boolean {
  return acknowledged >= majority(n);
}

/** ZB7: only an acknowledgement of the leader's epoch speaks of the leader's history. */
export function countsAck(epoch: number, { currentTerm }: ZabState): boolean {
  return epoch === currentTerm;
}

/** ZB7: what a majority has acknowledged is committed, in whichever epoch it was proposed. */
export const committedBy = majorityIndex;
