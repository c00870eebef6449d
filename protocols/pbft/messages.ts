/** The messages of PBFT and their schemas. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type Batch, batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import {
  type Checkpoint,
  checkpointSchema,
  digestOf,
  sequenceSchema,
  type SlotMessage,
  slotMessageSchemas,
  perVoterListSchema,
} from '#protocols/shared/slots/messages.ts';

/** d_null: the digest of the null request, which executes as a no-op (§4.4). */
export const nullDigest = digestOf([]);

// The messages of PBFT (OSDI '99, with signatures). The field `i` of the paper's messages is the signer. A batch
// travels beside the pre-prepare that names its digest, so that certificates stay small.

/** ⟨PRE-PREPARE, v, n, d⟩ by the primary of `view` (§4.2). */
export interface PrePrepare {
  readonly kind: 'PRE-PREPARE';
  readonly view: number;
  /** Sequence number, from 1. */
  readonly n: number;
  /** The digest of the batch, as 64 hex digits. The empty batch is the null request. */
  readonly digest: string;
}

/** ⟨PREPARE, v, n, d, i⟩ by a backup (§4.2). */
export interface Prepare {
  readonly kind: 'PREPARE';
  readonly view: number;
  readonly n: number;
  readonly digest: string;
}

/** ⟨COMMIT, v, n, d, i⟩ (§4.2; the OSDI text signs the digest too). */
export interface Commit {
  readonly kind: 'COMMIT';
  readonly view: number;
  readonly n: number;
  readonly digest: string;
}

/** Proves that a batch prepared: its pre-prepare and matching prepares of one view (an element of P, §4.4). */
export interface PreparedCertificate {
  readonly prePrepare: Signed<PrePrepare>;
  readonly prepares: readonly Signed<Prepare>[];
}

/** ⟨VIEW-CHANGE, v + 1, n, C, P, i⟩ (§4.4). */
export interface ViewChange {
  readonly kind: 'VIEW-CHANGE';
  /** The view the signer moves to. */
  readonly view: number;
  /** The sequence number of the signer's last stable checkpoint; 0 if it has none. */
  readonly stable: number;
  /** C: a quorum of checkpoints that proves `stable`; empty for 0. */
  readonly checkpoints: readonly Signed<Checkpoint>[];
  /** P: the prepared certificates above `stable`, at most one for each sequence number, ascending. */
  readonly prepared: readonly PreparedCertificate[];
}

/** ⟨NEW-VIEW, v + 1, V, O⟩ by the primary of `view` (§4.4). */
export interface NewView {
  readonly kind: 'NEW-VIEW';
  readonly view: number;
  /** V: a quorum of view changes to `view`, its own included. */
  readonly viewChanges: readonly Signed<ViewChange>[];
  /** O: the pre-prepares that the new view begins with, ascending and without gaps. */
  readonly prePrepares: readonly Signed<PrePrepare>[];
}

/** Says that the signer timed out in the view before `view`, but still votes there. Not in the paper (P24). */
export interface Complaint {
  readonly kind: 'COMPLAINT';
  /** The view that the signer wants, from 1. */
  readonly view: number;
}

export interface ViewChangeMessage {
  readonly type: 'VIEW-CHANGE';
  readonly statement: Signed<ViewChange>;
  /** The f + 1 complaints that made its signer leave the view (P25). Absent if it left for another reason. */
  readonly complaints?: readonly Signed<Complaint>[];
}

/** Everything a replica of PBFT signs. */
export type PbftStatement =
  | PrePrepare
  | Prepare
  | Commit
  | Checkpoint
  | ViewChange
  | NewView
  | Complaint;

/** A decision with its proof: a quorum of commits of one view. Valid in any view; helps replicas that fell behind. */
export interface DecidedMessage {
  readonly type: 'DECIDED';
  readonly batch: Batch;
  readonly commits: readonly Signed<Commit>[];
}

export type PbftMessage =
  | {
      readonly type: 'PRE-PREPARE';
      readonly statement: Signed<PrePrepare>;
      readonly batch: Batch;
    }
  | { readonly type: 'PREPARE'; readonly statement: Signed<Prepare> }
  | { readonly type: 'COMMIT'; readonly statement: Signed<Commit> }
  | { readonly type: 'COMPLAINT'; readonly statement: Signed<Complaint> }
  | ViewChangeMessage
  | { readonly type: 'NEW-VIEW'; readonly statement: Signed<NewView> }
  | DecidedMessage
  | { readonly type: 'BATCH'; readonly n: number; readonly batch: Batch }
  | Status
  | FetchBatch
  | SlotMessage;

// Retransmission. These messages are unsigned, because the receiver can verify the statements and batches that it gets.

/** Reports the sender's progress, so that peers retransmit what it lacks. It is unsigned and has no other effect. */
export interface Status {
  readonly type: 'STATUS';
  readonly view: number;
  /** `false` while the sender is in a view change. */
  readonly active: boolean;
  readonly stable: number;
  readonly executed: number;
  /** The slots above `executed` that the sender has pre-prepared in `view`, and those that it has also prepared. */
  readonly prePrepared: readonly number[];
  readonly prepared: readonly number[];
  /** Only during a view change: the roster indices of the replicas whose VIEW-CHANGE for `view` the sender holds. */
  readonly viewChanges?: readonly number[];
  /** This is an answer to a STATUS, so it gets no STATUS back. */
  readonly reply: boolean;
  /** Set while the sender complains. A STATUS without it withdraws the sender's complaint (P26). */
  readonly complains?: true;
}

/** Asks for the batch of slot `n` with this digest. */
export interface FetchBatch {
  readonly type: 'FETCH-BATCH';
  readonly n: number;
  readonly digest: string;
}

const slotNumbersSchema = v.pipe(v.array(sequenceSchema), v.maxLength(limits.slotsInWindowMax));

const slotFields = { view: integerSchema, n: sequenceSchema, digest: digestSchema };
export const prePrepareSchema = v.strictObject({ kind: v.literal('PRE-PREPARE'), ...slotFields });
export const prepareSchema = v.strictObject({ kind: v.literal('PREPARE'), ...slotFields });
export const commitSchema = v.strictObject({ kind: v.literal('COMMIT'), ...slotFields });

export const preparedCertificateSchema: v.GenericSchema<unknown, PreparedCertificate> =
  v.strictObject({
    prePrepare: signedSchema(prePrepareSchema),
    prepares: perVoterListSchema(signedSchema(prepareSchema)),
  });

export const viewChangeSchema: v.GenericSchema<unknown, ViewChange> = v.strictObject({
  kind: v.literal('VIEW-CHANGE'),
  view: v.pipe(integerSchema, v.minValue(1)),
  stable: integerSchema,
  checkpoints: perVoterListSchema(signedSchema(checkpointSchema)),
  prepared: v.pipe(v.array(preparedCertificateSchema), v.maxLength(limits.slotsInWindowMax)),
});

export const newViewSchema: v.GenericSchema<unknown, NewView> = v.strictObject({
  kind: v.literal('NEW-VIEW'),
  view: v.pipe(integerSchema, v.minValue(1)),
  viewChanges: perVoterListSchema(signedSchema(viewChangeSchema)),
  prePrepares: v.pipe(
    v.array(signedSchema(prePrepareSchema)),
    v.maxLength(limits.slotsInWindowMax),
  ),
});

export const complaintSchema = v.strictObject({
  kind: v.literal('COMPLAINT'),
  view: v.pipe(integerSchema, v.minValue(1)),
});

export const complaintsSchema = perVoterListSchema(signedSchema(complaintSchema));

export const messageSchema: v.GenericSchema<unknown, PbftMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('PRE-PREPARE'),
    statement: signedSchema(prePrepareSchema),
    batch: batchSchema,
  }),
  v.strictObject({ type: v.literal('PREPARE'), statement: signedSchema(prepareSchema) }),
  v.strictObject({ type: v.literal('COMMIT'), statement: signedSchema(commitSchema) }),
  v.strictObject({
    type: v.literal('VIEW-CHANGE'),
    statement: signedSchema(viewChangeSchema),
    complaints: v.exactOptional(complaintsSchema),
  }),
  v.strictObject({ type: v.literal('NEW-VIEW'), statement: signedSchema(newViewSchema) }),
  v.strictObject({
    type: v.literal('DECIDED'),
    batch: batchSchema,
    commits: perVoterListSchema(signedSchema(commitSchema)),
  }),
  v.strictObject({ type: v.literal('BATCH'), n: sequenceSchema, batch: batchSchema }),
  v.strictObject({
    type: v.literal('STATUS'),
    view: integerSchema,
    active: v.boolean(),
    stable: integerSchema,
    executed: integerSchema,
    prePrepared: slotNumbersSchema,
    prepared: slotNumbersSchema,
    viewChanges: v.exactOptional(perVoterListSchema(integerSchema)),
    reply: v.boolean(),
    complains: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({ type: v.literal('FETCH-BATCH'), n: sequenceSchema, digest: digestSchema }),
  v.strictObject({ type: v.literal('COMPLAINT'), statement: signedSchema(complaintSchema) }),
  ...slotMessageSchemas,
]);
