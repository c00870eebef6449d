/**
 * The layer's records. `stable` holds the last stable checkpoint with its proof, `stable/<16 digits>` its state in
 * chunks, and `checkpoint/<16 digits>` the replica's own later checkpoints. `stopped` says why it stopped signing.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import { parseDurable, readDurable } from '#protocols/shared/kit/corruption.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { type Checkpoint, checkpointSchema } from './messages.ts';
import type { CheckpointProof, Snapshot } from './state.ts';

const zeroPadding = '0'.repeat(16);
const stablePrefix = 'stable/';
const checkpointPrefix = 'checkpoint/';

/** Always 16 digits, so that keys sort by sequence number. */
export function zeroPadded(n: number): string {
  const text = String(n);
  return zeroPadding.slice(text.length) + text;
}

export const putWrite = (key: string, value: unknown): Write => ({
  type: 'put',
  key,
  value: value as Json,
});

export function batchWrite(n: number, digest: string, batch: Batch): Write {
  return putWrite(`batch/${zeroPadded(n)}/${digest}`, batch);
}

/** Deletes the batch of slot `n` with this digest. */
export function deleteBatchWrite(n: number, digest: string): Write {
  const key = `batch/${zeroPadded(n)}/${digest}`;
  return { type: 'deleteRange', from: key, to: `${key}~` };
}

export function checkpointWrite(checkpoint: Checkpoint): Write {
  return putWrite(checkpointPrefix + zeroPadded(checkpoint.n), checkpoint);
}

/** A replica whose fault assumption was broken stays stopped after a restart. */
export function stopSigningWrite(reason: string): Write {
  return putWrite('stopped', reason);
}

/** Replaces the previous snapshot and all slots up to `n`. Must be one `persist`, so that a crash loses neither. */
export function stableCheckpointWrites(
  { n, digest, checkpoints }: CheckpointProof,
  snapshot: Snapshot,
  slotKeyPrefixes: readonly string[],
): Write[] {
  return [
    { type: 'deleteRange', from: stablePrefix, to: `${stablePrefix}~` },
    putWrite('stable', { n, digest, checkpoints, pieces: snapshot.chunks.length }),
    ...snapshot.chunks.map((chunk, i) => putWrite(stablePrefix + zeroPadded(i), chunk)),
    ...[...slotKeyPrefixes, checkpointPrefix].map((prefix): Write => ({
      type: 'deleteRange',
      from: prefix,
      to: prefix + zeroPadded(n + 1),
    })),
  ];
}

const stableCheckpointSchema = v.strictObject({
  n: integerSchema,
  digest: digestSchema,
  checkpoints: v.array(signedSchema(checkpointSchema)),
  /** The number of chunks. */
  pieces: v.pipe(integerSchema, v.maxValue(limits.stateChunksMax)),
});

export interface StoredSlotState {
  readonly stableCheckpoint: CheckpointProof | null;
  /** The chunks of the state at `stableCheckpoint`. */
  readonly chunks: readonly string[];
  readonly ownCheckpoints: readonly Checkpoint[];
  /** The reason why the replica had stopped signing before it crashed; `null` if it had not. */
  readonly stopReason: string | null;
}

/** Reads the slot layer's records from the disk. Call it within `tryRecover`. */
export function readStoredSlots(durable: DurableState): StoredSlotState {
  const header = readDurable(durable, stableCheckpointSchema, 'stable');
  const chunks = Array.from({ length: header?.pieces ?? 0 }, (_, i) =>
    parseDurable(v.string(), 'stable', durable.get(stablePrefix + zeroPadded(i))),
  );
  const own = [...durable].filter(([key]) => key.startsWith(checkpointPrefix));
  return {
    stableCheckpoint: header && {
      n: header.n,
      digest: header.digest,
      checkpoints: header.checkpoints,
    },
    chunks,
    ownCheckpoints: own.map(([key, value]) => parseDurable(checkpointSchema, key, value)),
    stopReason: readDurable(durable, v.string(), 'stopped'),
  };
}
