/** The messages of HotStuff: what each says, and its form on the wire. */
import * as v from 'valibot';
import {
  type Aggregate,
  aggregateSchema,
  optionalShareSchema,
} from '#protocols/shared/kit/signatures/aggregate.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type Batch, batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import { type Probe, probeSchema } from '#protocols/shared/kit/probes.ts';

// The messages of HotStuff. Votes and timeouts are signed by replicas, and so is the digest of a proposed block; a
// certificate holds the votes that make it. Unsigned messages carry their own proof.

/** A leader's signed statement for one block of `view`. The block is sent with it. */
export interface Proposal {
  readonly kind: 'PROPOSAL';
  readonly view: number;
  /** Digest of the block: 64 hex digits. */
  readonly block: string;
  /** View of `block.justify`. */
  readonly justifyView: number;
  /** The view of the highest certificate that the accompanying TC names; 0 without a TC. */
  readonly highView: number;
  /** Set if the signer leads in place of this replica, whose turn it is by round robin (C35). */
  readonly standsInFor?: ReplicaId;
}

/**
 * What a vote is for. Chained HotStuff has one kind of vote, each of which serves as prepare, pre-commit and commit for
 * different blocks; basic HotStuff has three, one after the other.
 */
export type Phase = 'generic' | 'prepare' | 'pre-commit' | 'commit';

/** ⟨VOTE, v, b⟩. It also names the views of b's certificate and of the lock, so two votes can prove a violation (H9). */
export interface Vote {
  readonly kind: 'VOTE';
  readonly phase: Phase;
  readonly view: number;
  readonly block: string;
  /** View of `block.justify`. */
  readonly justifyView: number;
  /** The voter is locked on a block of this view or a later one; 0 for genesis, or if the vote locks nothing. */
  readonly lockView: number;
}

/** The signer gives up on `view`; the highest certificate it knew is of `highView` (C21). */
export interface Timeout {
  readonly kind: 'TIMEOUT';
  readonly view: number;
  readonly highView: number;
}

/** Everything a replica of HotStuff signs. */
export type HotStuffStatement = Proposal | Vote | Timeout;

/** QC: a quorum voted for `block` in `view`. Genesis, view 0, has one without votes. */
export interface Certificate {
  readonly phase: Phase;
  readonly view: number;
  readonly block: string;
  readonly votes: CertifyingVotes;
}

/** The votes of a certificate: a list or a BLS aggregate, as the epoch has chosen. */
export type CertifyingVotes = readonly Signed<Vote>[] | Aggregate<Vote>;

/**
 * TC: the timeouts of a quorum for one view. It is always a list, because the timeouts differ in `highView`, and
 * verifying an aggregate would take one pairing for each value.
 */
export type TimeoutCertificate = readonly Signed<Timeout>[];

/** A node of the tree (C1). Its parent is the block that `justify` certifies. */
export interface Block {
  readonly view: number;
  /** The block's distance from the genesis block. */
  readonly height: number;
  readonly proposer: ReplicaId;
  readonly justify: Certificate;
  /** The checkpoint that the block's voters vouch for; `null` before the first. */
  readonly checkpoint: Checkpoint | null;
  readonly batch: Batch;
  /** The leaders that the views on this block skip, the oldest failure first (C35). Absent if there are none. */
  readonly skipped?: readonly FailedTurn[];
}

/** A view without a block in the chain, and the replica that should have proposed it. */
export interface FailedTurn {
  readonly view: number;
  readonly leader: ReplicaId;
}

/** The certificates that let a lagging replica jump to the sender's view (C23). */
export interface SyncInfo {
  /** The highest certificate of the first phase: new blocks extend its block. */
  readonly highQC: Certificate;
  /** The highest commit certificate, in basic HotStuff only; `null` before the first. */
  readonly decided: Certificate | null;
  /** The highest timeout certificate; `null` if a QC ended the same view or a later one. */
  readonly highTC: TimeoutCertificate | null;
}

export type HotStuffMessage =
  | StateTransferMessage
  | {
      readonly type: 'PROPOSAL';
      readonly statement: Signed<Proposal>;
      readonly block: Block;
      /** Proves that the previous view has ended, unless `decided` or the block's own certificate does (C8). */
      readonly tc: TimeoutCertificate | null;
      /** The highest commit certificate, in basic HotStuff only. */
      readonly decided: Certificate | null;
    }
  /** Basic HotStuff: the leader shows the certificate of the phase before, and asks for the votes of the next. */
  | { readonly type: 'PRE-COMMIT' | 'COMMIT' | 'DECIDE'; readonly certificate: Certificate }
  /** Basic HotStuff: a replica sends its highest certificates to the leader of the view that it has entered. */
  | { readonly type: 'NEW-VIEW'; readonly view: number; readonly sync: SyncInfo }
  | { readonly type: 'VOTE'; readonly statement: Signed<Vote> }
  | {
      readonly type: 'TIMEOUT';
      readonly statement: Signed<Timeout>;
      readonly sync: SyncInfo;
      /** The sender's last vote, repeated here because the leader that received it may have crashed (C27). */
      readonly vote: Signed<Vote> | null;
    }
  | {
      readonly type: 'SYNC';
      readonly sync: SyncInfo;
      /** If set, the receiver always responds with its sync info. Otherwise it responds only if the sender is behind. */
      readonly asks: boolean;
    }
  /** The proposal that the sender received, sent because somebody voted for another block of that view. */
  | { readonly type: 'HEARD'; readonly statement: Signed<Proposal> }
  | { readonly type: 'REQUEST'; readonly requests: Batch }
  /**
   * Asks for `block` and its ancestors above height `above`, up to `size`. With `takesState`, the peer may offer a
   * snapshot instead if that is cheaper (K24).
   */
  | {
      readonly type: 'FETCH';
      readonly block: string;
      readonly above: number;
      readonly size: number;
      readonly takesState: boolean;
    }
  | Probe
  /** Fetched blocks, each the parent of the next. Each block certifies its parent, and `lastQC` the last one (C13). */
  | {
      readonly type: 'BLOCKS';
      readonly blocks: readonly Block[];
      /** The certificate of the last block; `null` if that is the requested block, whose certificate the receiver has. */
      readonly lastQC: Certificate | null;
    }
  /** Offers a state instead of pruned blocks: the checkpoint in `block`, which `certificate` vouches for (C15). */
  | { readonly type: 'STABLE'; readonly block: Block; readonly certificate: Certificate };

// State transfer. These messages are unsigned, because the receiver checks their content against certified digests.

/** The state after everything up to `height`, as a block names it. A vote for the block vouches for the state. */
export interface Checkpoint {
  /** A multiple of the checkpoint interval. */
  readonly height: number;
  /** The hash of the digests of the state's chunks. */
  readonly digest: string;
}

/** Requests chunks of the state at `height` by index. An empty list requests the digests of all chunks. */
export interface FetchState {
  readonly type: 'FETCH-STATE';
  readonly height: number;
  /** The indices of the chunks. */
  readonly pieces: readonly number[];
}

/** The digests of all chunks of a state. Their hash is the checkpoint's digest. */
export interface ChunkDigests {
  readonly type: 'STATE';
  readonly height: number;
  /** The digest of each chunk. */
  readonly pieces: readonly string[];
}

export interface StateData {
  readonly type: 'DATA';
  readonly height: number;
  /** The index of the chunk. */
  readonly piece: number;
  readonly data: string;
}

type StateTransferMessage = FetchState | ChunkDigests | StateData;

/** Heights of checkpoints start at 1, because the genesis block needs none. */
const heightSchema = v.pipe(integerSchema, v.minValue(1));

const checkpointSchema: v.GenericSchema<unknown, Checkpoint> = v.strictObject({
  height: heightSchema,
  digest: digestSchema,
});

const stateTransferSchemas = [
  v.strictObject({
    type: v.literal('FETCH-STATE'),
    height: heightSchema,
    pieces: v.pipe(v.array(integerSchema), v.maxLength(limits.chunksInFlightMax)),
  }),
  v.strictObject({
    type: v.literal('STATE'),
    height: heightSchema,
    pieces: v.pipe(v.array(digestSchema), v.maxLength(limits.stateChunksMax)),
  }),
  v.strictObject({
    type: v.literal('DATA'),
    height: heightSchema,
    piece: integerSchema,
    data: v.pipe(v.string(), v.maxLength(limits.chunkCharactersMax)),
  }),
] as const;

// The wire schemas of the consensus messages.

/** Views start at 1. View 0 belongs to the genesis block, and has no votes. */
const viewSchema = v.pipe(integerSchema, v.minValue(1));

const perVoterSchema = <T>(schema: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(schema), v.maxLength(limits.votersMax));

export const proposalSchema: v.GenericSchema<unknown, Proposal> = v.strictObject({
  kind: v.literal('PROPOSAL'),
  view: viewSchema,
  block: digestSchema,
  justifyView: integerSchema,
  highView: integerSchema,
  standsInFor: v.exactOptional(replicaIdSchema),
});

const phaseSchema = v.picklist(['generic', 'prepare', 'pre-commit', 'commit']);

export const voteSchema: v.GenericSchema<unknown, Vote> = v.strictObject({
  kind: v.literal('VOTE'),
  phase: phaseSchema,
  view: viewSchema,
  block: digestSchema,
  justifyView: integerSchema,
  lockView: integerSchema,
});

export const timeoutSchema: v.GenericSchema<unknown, Timeout> = v.strictObject({
  kind: v.literal('TIMEOUT'),
  view: viewSchema,
  highView: integerSchema,
});

const signedVoteSchema = optionalShareSchema(voteSchema);

export const certificateSchema: v.GenericSchema<unknown, Certificate> = v.strictObject({
  phase: phaseSchema,
  view: integerSchema,
  block: digestSchema,
  votes: v.union([perVoterSchema(signedVoteSchema), aggregateSchema(voteSchema)]),
});

export const timeoutCertificateSchema: v.GenericSchema<unknown, TimeoutCertificate> =
  perVoterSchema(signedSchema(timeoutSchema));

const failedTurnSchema = v.strictObject({ view: viewSchema, leader: replicaIdSchema });

export const blockSchema: v.GenericSchema<unknown, Block> = v.strictObject({
  view: viewSchema,
  height: viewSchema,
  proposer: replicaIdSchema,
  justify: certificateSchema,
  checkpoint: v.nullable(checkpointSchema),
  batch: batchSchema,
  skipped: v.exactOptional(v.pipe(perVoterSchema(failedTurnSchema), v.minLength(1))),
});

const syncInfoSchema: v.GenericSchema<unknown, SyncInfo> = v.strictObject({
  highQC: certificateSchema,
  decided: v.nullable(certificateSchema),
  highTC: v.nullable(timeoutCertificateSchema),
});

export const messageSchema: v.GenericSchema<unknown, HotStuffMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('PROPOSAL'),
    statement: signedSchema(proposalSchema),
    block: blockSchema,
    tc: v.nullable(timeoutCertificateSchema),
    decided: v.nullable(certificateSchema),
  }),
  v.strictObject({
    type: v.picklist(['PRE-COMMIT', 'COMMIT', 'DECIDE']),
    certificate: certificateSchema,
  }),
  v.strictObject({ type: v.literal('NEW-VIEW'), view: viewSchema, sync: syncInfoSchema }),
  v.strictObject({ type: v.literal('VOTE'), statement: signedVoteSchema }),
  v.strictObject({
    type: v.literal('TIMEOUT'),
    statement: signedSchema(timeoutSchema),
    sync: syncInfoSchema,
    vote: v.nullable(signedVoteSchema),
  }),
  v.strictObject({ type: v.literal('SYNC'), sync: syncInfoSchema, asks: v.boolean() }),
  v.strictObject({ type: v.literal('HEARD'), statement: signedSchema(proposalSchema) }),
  v.strictObject({ type: v.literal('REQUEST'), requests: batchSchema }),
  v.strictObject({
    type: v.literal('FETCH'),
    block: digestSchema,
    above: integerSchema,
    size: integerSchema,
    takesState: v.boolean(),
  }),
  probeSchema,
  v.strictObject({
    type: v.literal('BLOCKS'),
    blocks: v.pipe(v.array(blockSchema), v.maxLength(limits.blocksPerMessageMax)),
    lastQC: v.nullable(certificateSchema),
  }),
  v.strictObject({
    type: v.literal('STABLE'),
    block: blockSchema,
    certificate: certificateSchema,
  }),
  ...stateTransferSchemas,
]);

/**
 * The part of a proposal that its leader signs. If the block ignores the TC's highest QC, `justifyView < highView` is
 * evidence (E12).
 */
export function proposalFor(
  { view, justify }: Block,
  block: string,
  tc: TimeoutCertificate | null,
): Proposal {
  return {
    kind: 'PROPOSAL',
    view,
    block,
    justifyView: justify.view,
    highView: highQCViewOf(tc),
  };
}

/** The highest view of a certificate that these timeouts name; 0 if there are none. */
export function highQCViewOf(tc: TimeoutCertificate | null): number {
  let highest = 0;
  for (const { body } of tc ?? []) highest = Math.max(highest, body.highView);
  return highest;
}
