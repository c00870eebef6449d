/**
 * A rate limit on empty slots (HBR15). One replica can make all others run a slot, and nobody can check beforehand that
 * it has a command. So if its slots stay empty, the others pause before they begin another one at its request.
 */
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { requestKey } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Badger, isBatch, proposerOf, type Slot, pauseTimer } from './state.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

/**
 * Updates the rate limit on empty slots after `slot` has executed. A proposer whose command executed is no longer
 * limited. If the slot was empty, each peer that requested it gets a longer pause before it may start another.
 */
export function updatePauses(badger: Badger, slot: Slot): void {
  const { state, rules } = badger;
  const executed = new Set(slot.executedBatch?.map(requestKey));
  for (const proposal of slot.proposals) {
    const id = proposerOf(state, proposal);
    const requests = isBatch(proposal.decryptedBatch) ? proposal.decryptedBatch : [];
    if (requests.some((request) => executed.has(requestKey(request)))) {
      state.emptySlotCounts.delete(id);
      state.pausedPeers.delete(id);
    }
    if (executed.size > 0) continue;
    if (id !== state.self && rules.wantsSlot(proposal)) countEmptySlot(badger, id);
  }
}

function countEmptySlot(badger: Badger, id: ReplicaId): void {
  const { emptySlotCounts, pausedPeers } = badger.state;
  const count = (emptySlotCounts.get(id) ?? 0) + 1;
  emptySlotCounts.set(id, count);
  const periods = badger.rules.pauseAfter(count);
  if (periods === 0) return;
  if (pausedPeers.size === 0) setPauseTimer(badger);
  pausedPeers.set(id, periods);
}

/** Counts down the periods for which each rate-limited peer may not start a slot. Our addition (HBR15). */
export function onPauseTimeout(badger: Badger): void {
  const { pausedPeers } = badger.state;
  for (const [id, periods] of pausedPeers) {
    if (periods > 1) pausedPeers.set(id, periods - 1);
    else pausedPeers.delete(id);
  }
  if (pausedPeers.size > 0) setPauseTimer(badger);
}

function setPauseTimer({ context, effects }: Badger): void {
  const ticks = retryPeriodOf(context.timing);
  effects.push({ type: 'setTimer', timer: pauseTimer, ticksMin: ticks, ticksMax: ticks });
}
