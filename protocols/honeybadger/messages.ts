/** The messages of HoneyBadger and their schemas. The paper's epoch is a slot here, and `n` is its number. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  agreementMessageSchemas,
  type AgreementMessage,
  type AgreementStatement,
} from '#protocols/shared/kit/agreement/messages.ts';
import { digestSchema, sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { type Batch, batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import {
  ciphertextSchema,
  decryptionShareSchema,
  type CiphertextLabel,
} from '#protocols/shared/kit/signatures/threshold.ts';
import {
  digestOf,
  sequenceSchema,
  slotMessageSchemas,
  perVoterListSchema,
  type Checkpoint,
  type SlotMessage,
} from '#protocols/shared/slots/messages.ts';

/** A batch on the wire: its ciphertext, or the batch itself if it is empty or encryption is off. */
export type Payload = string | Batch;

export const isEncrypted = (payload: Payload): payload is string => typeof payload === 'string';

export const digestOfPayload = (payload: Payload): string =>
  isEncrypted(payload) ? sha256Hex(payload) : digestOf(payload);

/** Names one reliable broadcast, and the agreement about it. */
export interface ProposalId {
  readonly n: number;
  /** The proposer's index in the roster. */
  readonly proposer: number;
}

/** Agreements are numbered by slot and proposer: 302 is about the batch of proposer 2 in slot 3. */
const instancesPerSlot = 100;
export const instanceOf = ({ n, proposer }: ProposalId): number => n * instancesPerSlot + proposer;
export const proposalIdOf = (instance: number): ProposalId => ({
  n: Math.floor(instance / instancesPerSlot),
  proposer: instance % instancesPerSlot,
});

/** A step of the broadcast. VAL proposes a batch, ECHO confirms its receipt, and READY votes to deliver it (HBR2). */
export interface BroadcastStatement extends ProposalId {
  readonly kind: 'VAL' | 'ECHO' | 'READY';
  readonly digest: string;
}

/** Everything that a replica signs. */
export type BadgerStatement =
  | BroadcastStatement
  | AgreementStatement
  | CiphertextLabel
  | Checkpoint;

export type BroadcastMessage =
  | {
      readonly type: 'VAL';
      readonly statement: Signed<BroadcastStatement>;
      readonly payload: Payload;
    }
  | { readonly type: 'ECHO' | 'READY'; readonly statement: Signed<BroadcastStatement> };

/** Requests a missing batch. The response is the VAL with this digest, as its proposer signed it (HBR3). */
export type FetchBatch = ProposalId & { readonly type: 'FETCH-BATCH'; readonly digest: string };

/** Reports a part of the requests that the sender executed in slot `n`. It is never relayed, so it is unsigned (HBR14). */
export interface ExecutedReport {
  readonly type: 'EXECUTED';
  readonly n: number;
  /** The index of this part, from 0. A slot has at most as many parts as batches. */
  readonly part: number;
  readonly isLast: boolean;
  readonly requests: Batch;
}

/** Lists what the sender waits for, so that its peers retransmit it. It is unsigned, and is no vote (HBR12). */
export interface Status {
  readonly type: 'STATUS';
  readonly stable: number;
  readonly executed: number;
  /** The broadcasts up to slot `executed + 1` that the sender still waits for, by the numbers of their agreements. */
  readonly undelivered: readonly number[];
  /** The agreements up to slot `executed + 1` in which the sender has not halted. */
  readonly running: readonly number[];
  /** Whether the sender has pending requests. It may have proposed an empty batch before they arrived (HBR10). */
  readonly hasRequests: boolean;
  /** Whether the receiver should answer with its own STATUS. */
  readonly asksBack: boolean;
}

export type BadgerMessage =
  | BroadcastMessage
  | AgreementMessage
  /** A share for each encrypted batch of the common subset (HBR7). */
  | { readonly type: 'SHARES'; readonly shares: readonly Signed<CiphertextLabel>[] }
  | FetchBatch
  | ExecutedReport
  | Status
  | SlotMessage;

export const payloadSchema: v.GenericSchema<unknown, Payload> = v.union([
  ciphertextSchema,
  batchSchema,
]);
const proposalIdFields = { n: sequenceSchema, proposer: integerSchema };
const instancesSchema = v.pipe(
  v.array(integerSchema),
  v.maxLength(limits.slotsInWindowMax * limits.votersMax),
);

export const broadcastSchema = (...kinds: readonly BroadcastStatement['kind'][]) =>
  signedSchema<BroadcastStatement>(
    v.strictObject({ kind: v.picklist(kinds), ...proposalIdFields, digest: digestSchema }),
  );

export const messageSchema: v.GenericSchema<unknown, BadgerMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('VAL'),
    statement: broadcastSchema('VAL'),
    payload: payloadSchema,
  }),
  v.strictObject({ type: v.literal('ECHO'), statement: broadcastSchema('ECHO') }),
  v.strictObject({ type: v.literal('READY'), statement: broadcastSchema('READY') }),
  ...agreementMessageSchemas,
  v.strictObject({ type: v.literal('SHARES'), shares: perVoterListSchema(decryptionShareSchema) }),
  v.strictObject({ type: v.literal('FETCH-BATCH'), ...proposalIdFields, digest: digestSchema }),
  v.strictObject({
    type: v.literal('EXECUTED'),
    n: sequenceSchema,
    part: v.pipe(integerSchema, v.ltValue(limits.votersMax)),
    isLast: v.boolean(),
    requests: batchSchema,
  }),
  v.strictObject({
    type: v.literal('STATUS'),
    stable: integerSchema,
    executed: integerSchema,
    undelivered: instancesSchema,
    running: instancesSchema,
    hasRequests: v.boolean(),
    asksBack: v.boolean(),
  }),
  ...slotMessageSchemas,
]);
