/**
 * Catching up (HBR14). A lagging replica cannot rerun missed slots faster than the others run new ones. So they report
 * what they have executed, many slots at a time. A slot has no certificate, so it takes f + 1 equal reports.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type Batch, firstBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { sendDecision } from '#protocols/shared/slots/helping.ts';
import type { Executed } from './messages.ts';
import type { Badger, BadgerState, ToldPart } from './state.ts';

/** A lagging replica asks once in each period of the rate limit. It is served for two, as the first may be nearly over. */
const periodsFollowed = 2;

/**
 * A replica that was behind has been sent all executed slots. It has dropped the messages of the slots that run now. So it
 * also gets each new slot for a while, until it is near enough to keep their messages (HBR10).
 */
export function addFollower({ followers }: BadgerState, id: ReplicaId): void {
  followers.set(id, periodsFollowed);
}

/** Sends the slot that was just executed to the replicas that are catching up. */
export function sendToFollowers(badger: Badger): void {
  const { followers, executed } = badger.state;
  for (const id of followers.keys()) sendDecision(badger, id, executed);
}

/** Renews the quota of answers, and stops sending slots to replicas that no longer ask. Our addition (K11, HBR14). */
export function onPeriodEnd(state: BadgerState): void {
  state.answered.clear();
  for (const [id, periods] of state.followers) {
    if (periods > 1) state.followers.set(id, periods - 1);
    else state.followers.delete(id);
  }
}

/** Splits a slot's requests into parts that each fit one message. All replicas split a slot in the same way. */
export function inParts(n: number, batch: Batch): Executed[] {
  const parts: Executed[] = [];
  let rest = batch;
  do {
    const requests = firstBatch(rest);
    rest = rest.slice(requests.length);
    parts.push({ type: 'EXECUTED', n, part: parts.length, isLast: rest.length === 0, requests });
  } while (rest.length > 0);
  return parts;
}

/**
 * Learns a part of a missed slot once f + 1 replicas have sent the same one. Our addition (HBR14). Until then it keeps
 * only one digest for each sender (K11).
 */
export function onExecuted(badger: Badger, from: ReplicaId, message: Executed): void {
  const { state, rules } = badger;
  const { n, part, isLast, requests } = message;
  if (n <= state.executed || n > state.executed + limits.slotsPerAnswerMax) return;
  const parts = state.told.get(n) ?? [];
  state.told.set(n, parts);
  const told = parts[part] ?? { digests: new Map(), confirmed: null };
  parts[part] = told;
  if (told.digests.has(from)) return;

  const digest = `${digestOf(requests)} ${isLast}`;
  told.digests.set(from, digest);
  if (digest !== rules.confirmed(told, state.setting.voters.length)) return;

  told.confirmed = message;
  const batch = joinParts(parts);
  if (batch) state.learned.set(n, batch);
}

/** The requests of a slot, once all its parts are confirmed. */
function joinParts(parts: readonly (ToldPart | undefined)[]): Batch | null {
  const batches: Batch[] = [];
  for (const part of parts) {
    if (!part?.confirmed) return null;
    batches.push(part.confirmed.requests);
    if (part.confirmed.isLast) return batches.flat();
  }
  return null;
}

/** Deletes the peers' reports about slots that have executed by now. */
export function forgetExecuted({ told, learned, executed }: BadgerState): void {
  for (const bySlot of [told, learned]) {
    for (const n of bySlot.keys()) if (n <= executed) bySlot.delete(n);
  }
}
