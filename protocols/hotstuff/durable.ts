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
import { readAs, readAt, tryRecover } from '#protocols/shared/kit/corruption.ts';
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
import { snapshotFrom } from './setting.ts';
import type { HotStuffState, StableCheckpoint } from './state.ts';

const zeros = '0'.repeat(16);
const blockPrefix = 'block/';
const stablePrefix = 'stable/';

/** Every height fits into 16 digits. With leading zeros, the keys sort by height. */
function digits(n: number): string {
  const text = String(n);
  return zeros.slice(text.length) + text;
}

const put = (key: string, value: unknown): Write => ({ type: 'put', key, value: value as Json });

/** Writes the vote, the lock and the highest certificates as one record, so that they change atomically (C3). */
export function safetyWrite(state: HotStuffState): Write {
  const { lastVoted, vote, lock, timeout, highQC, decided, highTC } = state;
  return put('safety', { lastVoted, vote, lock, timeout, highQC, decided, highTC });
}

export function proposalWrite(proposal: Proposal): Write {
  return put('proposal', proposal);
}

export function blockWrite(block: Block, digest: string): Write {
  return put(`${blockPrefix}${digits(block.height)}/${digest}`, block);
}

/**
 * Replaces the last checkpoint and all blocks up to the new one. Use one `persist`, so that the disk always has a
 * checkpoint.
 */
export function stableWrites(stable: StableCheckpoint): Write[] {
  return checkpointWrites(stable, digits(stable.height + 1));
}

/** The writes that install a transferred state. They delete all blocks: those above the state are fetched again. */
export function installWrites(stable: StableCheckpoint): Write[] {
  return checkpointWrites(stable, '~');
}

function checkpointWrites(
  { block, certificate, snapshot }: StableCheckpoint,
  from: string,
): Write[] {
  const { chunks } = snapshot;
  return [
    { type: 'deleteRange', from: stablePrefix, to: `${stablePrefix}~` },
    put('stable', { block, certificate, pieces: chunks.length }),
    ...chunks.map((chunk, i) => put(stablePrefix + digits(i), chunk)),
    { type: 'deleteRange', from: blockPrefix, to: blockPrefix + from },
  ];
}

/** A replica that saw the fault model violated must stay stopped after a restart. */
export function stoppedWrite(reason: string): Write {
  return put('stopped', reason);
}

const safetySchema = v.strictObject({
  lastVoted: integerSchema,
  vote: v.nullable(voteSchema),
  lock: v.strictObject({ view: integerSchema, block: digestSchema }),
  timeout: v.nullable(timeoutSchema),
  highQC: certificateSchema,
  decided: v.nullable(certificateSchema),
  highTC: v.nullable(timeoutCertificateSchema),
});

export type SafetyRecord = v.InferOutput<typeof safetySchema>;

const stableSchema = v.strictObject({
  block: blockSchema,
  certificate: certificateSchema,
  /** The number of chunks. */
  pieces: v.pipe(integerSchema, v.maxValue(limits.stateChunksMax)),
});

export interface RecoveredState {
  readonly ok: true;
  readonly stable: StableCheckpoint | null;
  /** The stored vote, lock and highest certificates; `null` if the replica has never voted or timed out. */
  readonly safety: SafetyRecord | null;
  readonly proposal: Proposal | null;
  /** The stored blocks with their digests, by ascending height. */
  readonly blocks: readonly { readonly block: Block; readonly digest: string }[];
  /** The reason why the replica stopped signing before its crash; `null` if it did not stop. */
  readonly stopped: string | null;
}

/** Reads the replica's records from its disk after a restart. Returns an error if they are corrupt. */
export function recover(durable: DurableState): RecoveredState | { ok: false; error: string } {
  return tryRecover(() => readAll(durable));
}

function readAll(durable: DurableState): RecoveredState {
  const keys = [...durable.keys()].filter((key) => key.startsWith(blockPrefix)).sort();
  return {
    ok: true,
    stable: readStable(durable),
    safety: readAt(durable, safetySchema, 'safety'),
    proposal: readAt(durable, proposalSchema, 'proposal'),
    blocks: keys.map((key) => ({
      block: readAs(blockSchema, key, durable.get(key)),
      digest: key.slice(key.lastIndexOf('/') + 1),
    })),
    stopped: readAt(durable, v.string(), 'stopped'),
  };
}

function readStable(durable: DurableState): StableCheckpoint | null {
  const header = readAt(durable, stableSchema, 'stable');
  if (!header?.block.checkpoint) return null;
  const { block, certificate } = header;
  const { height, digest } = header.block.checkpoint;
  const chunks = Array.from({ length: header.pieces }, (_, i) =>
    readAs(v.string(), 'stable', durable.get(stablePrefix + digits(i))),
  );
  return { height, digest, block, certificate, snapshot: snapshotFrom(height, chunks) };
}
