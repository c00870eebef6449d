/**
 * Catching up (HBR14). A lagging replica cannot rerun missed slots faster than the others run new ones. So they report
 * what they have executed, many slots at a time. A slot has no certificate, so it takes f + 1 equal reports.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type Batch, firstBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { sendDecision } from '#protocols/shared/slots/serving.ts';
import type { ExecutedReport } from './messages.ts';
import type { Badger, BadgerState, ReportedPart } from './state.ts';

/**
 * How many rate-limit periods a subscription lasts. A lagging replica asks once per period, and the first may be nearly
 * over.
 */
const subscriptionPeriods = 2;

/**
 * Subscribes a lagging replica to newly executed slots, after it was sent all earlier ones. It has dropped the messages
 * of the running slots, so it needs their results until it is close enough to take part (HBR10).
 */
export function addSubscriber({ catchUpSubscribers }: BadgerState, id: ReplicaId): void {
  catchUpSubscribers.set(id, subscriptionPeriods);
}

/** Sends the slot that was just executed to the replicas that are catching up. */
export function sendToSubscribers(badger: Badger): void {
  const { catchUpSubscribers, executed } = badger.state;
  for (const id of catchUpSubscribers.keys()) sendDecision(badger, id, executed);
}

/** Resets the rate limit on responses, and expires subscribers that no longer ask for slots. Our addition (K11, HBR14). */
export function onRateLimitReset(state: BadgerState): void {
  state.answered.clear();
  for (const [id, periods] of state.catchUpSubscribers) {
    if (periods > 1) state.catchUpSubscribers.set(id, periods - 1);
    else state.catchUpSubscribers.delete(id);
  }
}

/** Splits a slot's requests into parts that each fit one message. All replicas split a slot in the same way. */
export function splitIntoParts(n: number, batch: Batch): ExecutedReport[] {
  const parts: ExecutedReport[] = [];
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
export function onExecutedReport(badger: Badger, from: ReplicaId, message: ExecutedReport): void {
  const { state, rules } = badger;
  const { n, part, isLast, requests } = message;
  if (n <= state.executed || n > state.executed + limits.slotsPerAnswerMax) return;
  const parts = state.slotReports.get(n) ?? [];
  state.slotReports.set(n, parts);
  const report = parts[part] ?? { digests: new Map(), confirmedReport: null };
  parts[part] = report;
  if (report.digests.has(from)) return;

  const digest = `${digestOf(requests)} ${isLast}`;
  report.digests.set(from, digest);
  if (digest !== rules.confirmedDigest(report, state.setting.voters.length)) return;

  report.confirmedReport = message;
  const batch = joinParts(parts);
  if (batch) state.learnedBatches.set(n, batch);
}

/** The requests of a slot, once all its parts are confirmed. */
function joinParts(parts: readonly (ReportedPart | undefined)[]): Batch | null {
  const batches: Batch[] = [];
  for (const part of parts) {
    if (!part?.confirmedReport) return null;
    batches.push(part.confirmedReport.requests);
    if (part.confirmedReport.isLast) return batches.flat();
  }
  return null;
}

/** Deletes the peers' reports about slots that have executed by now. */
export function pruneReports({ slotReports, learnedBatches, executed }: BadgerState): void {
  for (const bySlot of [slotReports, learnedBatches]) {
    for (const n of bySlot.keys()) if (n <= executed) bySlot.delete(n);
  }
}
