/**
 * The records that HotStuff keeps on the disk:
 *
 * - `safety`: everything that a vote or a timeout depends on, in one record (C3)
 * - `proposal`: the replica's last proposal
 * - `stable`: the last stable checkpoint with its proof; `stable/<16 digits>`: its state in pieces
 * - `block/<16 digits of the height>/<digest>`: each accepted block above it. These blocks show what is committed.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { parseDurable, readDurable, tryRecover } from '#protocols/shared/kit/corruption.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import {
  blockSchema,
  certificateSchema,
  proposalSchema,
  timeoutCertificateSchema,
  timeoutSchema,
  voteSchema,
  type Block,
  type Proposal,
} from './messages.ts';
import { snapshotFromChunks } from './setting.ts';
import type { HotStuffState, StableCheckpoint } from './state.ts';

const zeroPadding = '0'.repeat(16);
const blockPrefix = 'block/';
const chunkPrefix = 'stable/';

/** Every height fits into 16 digits. With leading zeros, the keys sort by height. */
function zeroPadded(n: number): string {
  const text = String(n);
  return zeroPadding.slice(text.length) + text;
}

const putWrite = (key: string, value: unknown): Write => ({
  type: 'put',
  key,
  value: value as Json,
});

/** Writes the vote, the lock and the highest certificates as one record, so that they change atomically (C3). */
export function safetyWrite(state: HotStuffState): Write {
  const {
    lastVotedView: lastVoted,
    lastVote: vote,
    lock,
    lastTimeout: timeout,
    highQC,
    decided,
    highTC,
  } = state;
  return putWrite('safety', { lastVoted, vote, lock, timeout, highQC, decided, highTC });
}

export function proposalWrite(proposal: Proposal): Write {
  return putWrite('proposal', proposal);
}

export function blockWrite(block: Block, digest: string): Write {
  return putWrite(`${blockPrefix}${zeroPadded(block.height)}/${digest}`, block);
}

/**
 * Replaces the last checkpoint and all blocks up to the new one. Use one `persist`, so that the disk always has a
 * checkpoint.
 */
export function newCheckpointWrites({
  height,
  block,
  certificate,
  snapshot,
}: StableCheckpoint): Write[] {
  const { chunks } = snapshot;
  return [
    { type: 'deleteRange', from: chunkPrefix, to: `${chunkPrefix}~` },
    putWrite('stable', { block, certificate, pieces: chunks.length }),
    ...chunks.map((chunk, i) => putWrite(chunkPrefix + zeroPadded(i), chunk)),
    { type: 'deleteRange', from: blockPrefix, to: blockPrefix + zeroPadded(height + 1) },
  ];
}

/** A replica that saw the fault model violated must stay stopped after a restart. */
export function stoppedWrite(reason: string): Write {
  return putWrite('stopped', reason);
}

const safetyRecordSchema = v.strictObject({
  lastVoted: integerSchema,
  vote: v.nullable(voteSchema),
  lock: v.strictObject({ view: integerSchema, block: digestSchema }),
  timeout: v.nullable(timeoutSchema),
  highQC: certificateSchema,
  decided: v.nullable(certificateSchema),
  highTC: v.nullable(timeoutCertificateSchema),
});

export type SafetyRecord = v.InferOutput<typeof safetyRecordSchema>;

const checkpointHeaderSchema = v.strictObject({
  block: blockSchema,
  certificate: certificateSchema,
  /** The number of chunks. */
  pieces: v.pipe(integerSchema, v.maxValue(limits.stateChunksMax)),
});

export interface RecoveredState {
  readonly ok: true;
  readonly stableCheckpoint: StableCheckpoint | null;
  /** The stored vote, lock and highest certificates; `null` if the replica has never voted or timed out. */
  readonly safetyRecord: SafetyRecord | null;
  readonly proposal: Proposal | null;
  /** The stored blocks with their digests, by ascending height. */
  readonly blocks: readonly { readonly block: Block; readonly digest: string }[];
  /** The reason why the replica stopped signing before its crash; `null` if it did not stop. */
  readonly stopReason: string | null;
}

/** Reads the replica's records from its disk after a restart. Returns an error if they are corrupt. */
export function recover(durable: DurableState): RecoveredState | { ok: false; error: string } {
  return tryRecover(() => readDurableState(durable));
}

function readDurableState(durable: DurableState): RecoveredState {
  const keys = [...durable.keys()].filter((key) => key.startsWith(blockPrefix)).sort();
  return {
    ok: true,
    stableCheckpoint: readCheckpoint(durable),
    safetyRecord: readDurable(durable, safetyRecordSchema, 'safety'),
    proposal: readDurable(durable, proposalSchema, 'proposal'),
    blocks: keys.map((key) => ({
      block: parseDurable(blockSchema, key, durable.get(key)),
      digest: key.slice(key.lastIndexOf('/') + 1),
    })),
    stopReason: readDurable(durable, v.string(), 'stopped'),
  };
}

function readCheckpoint(durable: DurableState): StableCheckpoint | null {
  const header = readDurable(durable, checkpointHeaderSchema, 'stable');
  if (!header?.block.checkpoint) return null;
  const { block, certificate } = header;
  const { height, digest } = header.block.checkpoint;
  const chunks = Array.from({ length: header.pieces }, (_, i) =>
    parseDurable(v.string(), 'stable', durable.get(chunkPrefix + zeroPadded(i))),
  );
  return { height, digest, block, certificate, snapshot: snapshotFromChunks(height, chunks) };
}
