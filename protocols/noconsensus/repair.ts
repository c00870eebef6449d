/** Repair: two replicas compare digests, and exchange the versions of a bucket that differs. Dynamo: anti-entropy. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { bytesOfText, cutIntoBatches } from '#protocols/shared/kit/requests/batches.ts';
import { mergeVersion } from './merging.ts';
import { bucketCount, type MessageOf, type Version } from './messages.ts';
import { heartbeatTimer, send, type StoreStep } from './state.ts';
import { versionsInBucket } from './versions.ts';

/** Bytes of a version as JSON without its texts, with a share of the keys that a `Repair` names. */
const versionOverheadBytes = 1_536;

/** The longest prefix of `versions` that fits into one message. */
function firstBatch(versions: readonly Version[]): readonly Version[] {
  const bytesOf = ({ key, value }: Version) =>
    versionOverheadBytes + bytesOfText([key, key, value ?? '']);
  return cutIntoBatches(versions, bytesOf, limits.entriesPerAppendMax)[0] ?? [];
}

export function setRepairTimer({ effects, timing: { heartbeatTicks: ticks } }: StoreStep): void {
  effects.push({ type: 'setTimer', timer: heartbeatTimer, ticksMin: ticks, ticksMax: ticks });
}

/** Starts anti-entropy: sends this replica's bucket digests to the next peer, round robin (Dynamo §4.7; NC7). */
export function onHeartbeat(step: StoreStep): void {
  const { state } = step;
  const { self, voters, others } = state;
  setRepairTimer(step);
  state.sentRepairs.clear();
  // Each replica begins with the seat after its own, so that they do not all ask the same one.
  const next = others[(voters.indexOf(self) + state.heartbeatCount++) % others.length];
  if (!next) return;
  state.awaitedRepairs.add(next);
  send(step, [next], { type: 'Digests', digests: [...state.versions.bucketDigests] });
}

/** Sends a part of the next bucket that differs, at most once in a heartbeat to each replica (Dynamo §4.7; NC7, K11). */
export function onDigests(step: StoreStep, from: ReplicaId, message: MessageOf<'Digests'>): void {
  const { versions, repairCursors, sentRepairs } = step.state;
  if (sentRepairs.has(from)) return;
  // The search continues where the last one ended, so a bucket that always differs holds up no other.
  const cursor = repairCursors.get(from) ?? { bucket: 0, lastSentKey: '' };
  const bucketOrder = message.digests.map((_, i) => (cursor.bucket + i) % bucketCount);
  const bucket = bucketOrder.find(
    (index) => message.digests[index] !== versions.bucketDigests[index],
  );
  if (bucket === undefined) return;
  const after = bucket === cursor.bucket ? cursor.lastSentKey : '';
  const remaining = versionsInBucket(versions, bucket, after);
  const part = firstBatch(remaining);
  const upTo = part.length < remaining.length ? (part.at(-1)?.key ?? null) : null;
  const next = { bucket: (bucket + 1) % bucketCount, lastSentKey: '' };
  repairCursors.set(from, upTo === null ? next : { bucket, lastSentKey: upTo });
  sentRepairs.add(from);
  send(step, [from], { type: 'Repair', bucket, after, upTo, versions: part });
}

/** Merges a peer's versions of a key range, and replies with those that the peer lacks (Dynamo §4.7; NC7). */
export function onRepair(step: StoreStep, from: ReplicaId, repair: MessageOf<'Repair'>): void {
  const { state, rules } = step;
  const { bucket, after, upTo, versions } = repair;
  // Reply only to a Repair that this replica's digests asked for, so that a peer cannot amplify traffic (K11).
  if (state.awaitedRepairs.delete(from)) {
    const peerVersions = new Map(versions.map((version) => [version.key, version]));
    const missing = versionsInBucket(state.versions, bucket, after).filter(
      (own) => (upTo === null || own.key <= upTo) && rules.replaces(own, peerVersions.get(own.key)),
    );
    if (missing[0]) send(step, [from], { type: 'RepairReply', versions: firstBatch(missing) });
  }
  onRepairReply(step, from, repair);
}

/** Merges the received versions. The size limit on client writes does not apply (Dynamo §4.7; NC7, NC8). */
export function onRepairReply(
  step: StoreStep,
  from: ReplicaId,
  { versions }: Pick<MessageOf<'RepairReply'>, 'versions'>,
): void {
  const countBefore = step.state.mergedCount;
  for (const version of versions) mergeVersion(step, version);
  const count = step.state.mergedCount - countBefore;
  if (count > 0) step.effects.push({ type: 'note', note: { note: 'repaired', from, count } });
}
