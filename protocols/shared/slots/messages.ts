/** The layer's messages and their schemas. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { taggedHasher, digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import {
  type Batch,
  batchSchema,
  writeBatch,
} from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { type Probe, probeSchema } from '#protocols/shared/kit/probes.ts';
import type { ProposalContents } from '#protocols/shared/kit/evidence/proposal-contents.ts';

/** The digest of a batch. It does not cover the clients' signatures. */
export const digestOf: (batch: Batch) => string = taggedHasher('synod/pbft/batch/5', writeBatch);

export const batchContents: ProposalContents<Batch> = {
  schema: batchSchema,
  contentIn: (message: { readonly batch?: Batch }) => message.batch ?? null,
  digestOf,
  batchOf: (batch) => batch,
};

/** ⟨CHECKPOINT, n, d, i⟩: the state after slot `n`, client table included (§4.3). */
export interface Checkpoint {
  readonly kind: 'CHECKPOINT';
  readonly n: number;
  readonly digest: string;
}

export type SlotMessage =
  | { readonly type: 'CHECKPOINT'; readonly statement: Signed<Checkpoint> }
  /** A replica forwards requests of clients (P3). */
  | { readonly type: 'REQUEST'; readonly requests: Batch }
  /** A stable checkpoint with its proof. */
  | { readonly type: 'STABLE'; readonly checkpoints: readonly Signed<Checkpoint>[] }
  /** Offers a state in place of decisions: a stable checkpoint, and the digests of all chunks of its state. */
  | {
      readonly type: 'STATE';
      readonly checkpoints: readonly Signed<Checkpoint>[];
      /** The digest of each chunk. */
      readonly pieces: readonly string[];
    }
  /** The sender can give the decisions up to `executed`. It also ends each answer to a FETCH-DECIDED (K24). */
  | { readonly type: 'AHEAD'; readonly executed: number }
  | FetchDecided
  | Probe
  | FetchChunks
  | StateChunk;

/**
 * Asks for the decisions after `executed`, with the proofs of the checkpoints above `stable`; or for a
 * state if they are deleted.
 */
export interface FetchDecided {
  readonly type: 'FETCH-DECIDED';
  readonly stable: number;
  readonly executed: number;
  /** The requested size of the reply (K24). A reply has at least one decision. */
  readonly size: number;
  /** Whether the peer may offer a state in place of decisions that it still has, if the state is smaller. */
  readonly takesState: boolean;
}

/** Asks for chunks of the state at checkpoint `n`, by their index. */
export interface FetchChunks {
  readonly type: 'FETCH';
  readonly n: number;
  /** The indices of the chunks. */
  readonly pieces: readonly number[];
}

/** One chunk of the state at checkpoint `n`. */
export interface StateChunk {
  readonly type: 'DATA';
  readonly n: number;
  /** The index of the chunk. */
  readonly piece: number;
  readonly data: string;
}

/** A sequence number: from 1. */
export const sequenceSchema = v.pipe(integerSchema, v.minValue(1));

/** A list with at most one item for each voter. */
export const perVoterListSchema = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(limits.votersMax));

export const checkpointSchema = v.strictObject({
  kind: v.literal('CHECKPOINT'),
  n: sequenceSchema,
  digest: digestSchema,
});

export const slotMessageSchemas = [
  v.strictObject({ type: v.literal('CHECKPOINT'), statement: signedSchema(checkpointSchema) }),
  v.strictObject({ type: v.literal('REQUEST'), requests: batchSchema }),
  v.strictObject({
    type: v.literal('STABLE'),
    checkpoints: perVoterListSchema(signedSchema(checkpointSchema)),
  }),
  v.strictObject({
    type: v.literal('FETCH-DECIDED'),
    stable: integerSchema,
    executed: integerSchema,
    size: integerSchema,
    takesState: v.boolean(),
  }),
  v.strictObject({
    type: v.literal('FETCH'),
    n: sequenceSchema,
    pieces: v.pipe(v.array(integerSchema), v.maxLength(limits.chunksInFlightMax)),
  }),
  v.strictObject({
    type: v.literal('STATE'),
    checkpoints: perVoterListSchema(signedSchema(checkpointSchema)),
    pieces: v.pipe(v.array(digestSchema), v.maxLength(limits.stateChunksMax)),
  }),
  v.strictObject({
    type: v.literal('DATA'),
    n: sequenceSchema,
    piece: integerSchema,
    data: v.pipe(v.string(), v.maxLength(limits.chunkCharactersMax)),
  }),
  v.strictObject({ type: v.literal('AHEAD'), executed: integerSchema }),
  probeSchema,
] as const;
