/** The messages of Tendermint and their schemas. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { type Batch, batchSchema } from '#protocols/shared/kit/requests/signed-batch.ts';
import { type Signed, signedSchema } from '#protocols/shared/kit/signatures/signed.ts';
import {
  type Checkpoint,
  sequenceSchema,
  type SlotMessage,
  slotMessageSchemas,
  perVoterListSchema,
} from '#protocols/shared/slots/messages.ts';

/** ⟨PROPOSAL, h, r, v, vr⟩ by the proposer of the round. The batch travels beside it. */
export interface Proposal {
  readonly kind: 'PROPOSAL';
  /** The height, from 1. */
  readonly height: number;
  /** The round, from 0. */
  readonly round: number;
  readonly digest: string;
  /** vr: the round in which a quorum prevoted this value; `null` for a new value. */
  readonly validRound: number | null;
  /** The prevotes of `validRound`; empty for a new value. The proposer signs them, so nobody can swap them (E15). */
  readonly proof: Prevotes;
}

/** ⟨PREVOTE, h, r, id(v), vr⟩: the first vote of a round. */
export interface Prevote {
  readonly kind: 'PREVOTE';
  readonly height: number;
  readonly round: number;
  /** The digest of the value; `null` for a nil vote. */
  readonly digest: string | null;
  /** Copied from the proposal; `null` in a nil vote. Not in the paper: it makes a violated lock provable (E14). */
  readonly validRound: number | null;
}

/** ⟨PRECOMMIT, h, r, id(v)⟩: the second vote of a round. */
export interface Precommit {
  readonly kind: 'PRECOMMIT';
  readonly height: number;
  readonly round: number;
  readonly digest: string | null;
}

export type Vote = Prevote | Precommit;
export type RoundStatement = Proposal | Vote;
export type Prevotes = readonly Signed<Prevote>[];
export type Precommits = readonly Signed<Precommit>[];

/** Everything a replica of Tendermint signs. */
export type TendermintStatement = RoundStatement | Checkpoint;

/** A decided batch, with a quorum of precommits of one round. */
export interface Decision {
  readonly type: 'DECISION';
  readonly batch: Batch;
  readonly precommits: Precommits;
}

/** Says where the sender is, so that others send what it lacks. The numbers are unsigned and have no other effect. */
export interface Status {
  readonly type: 'STATUS';
  readonly height: number;
  readonly round: number;
  readonly hasProposal: boolean;
  /** The first round whose proof the sender lacks: the round of its valid value plus one, or 0 without one. */
  readonly lacksFrom: number;
  readonly stable: number;
  /** This is an answer to a STATUS, so it gets no STATUS back. */
  readonly reply: boolean;
}

export type TendermintMessage =
  | { readonly type: 'PROPOSAL'; readonly statement: Signed<Proposal>; readonly batch: Batch }
  | { readonly type: 'PREVOTE'; readonly statement: Signed<Prevote> }
  /** `proof`: the prevotes that made the sender lock (TM14); empty for nil and in round 0. */
  | { readonly type: 'PRECOMMIT'; readonly statement: Signed<Precommit>; readonly proof: Prevotes }
  /** Statements of one round, relayed to a replica that may lack them (TM14). */
  | { readonly type: 'RELAY'; readonly statements: readonly Signed<RoundStatement>[] }
  | Decision
  | Status
  | { readonly type: 'FETCH-BATCH'; readonly height: number; readonly digest: string }
  | { readonly type: 'BATCH'; readonly batch: Batch }
  | SlotMessage;

const roundFields = { height: sequenceSchema, round: integerSchema };
const validRoundSchema = v.nullable(integerSchema);
const voteFields = { ...roundFields, digest: v.nullable(digestSchema) };

export const prevoteSchema = v.strictObject({
  kind: v.literal('PREVOTE'),
  ...voteFields,
  validRound: validRoundSchema,
});
export const precommitSchema = v.strictObject({ kind: v.literal('PRECOMMIT'), ...voteFields });
export const prevotesSchema = perVoterListSchema(signedSchema(prevoteSchema));
export const precommitsSchema = perVoterListSchema(signedSchema(precommitSchema));
export const proposalSchema = v.strictObject({
  kind: v.literal('PROPOSAL'),
  ...roundFields,
  digest: digestSchema,
  validRound: validRoundSchema,
  proof: prevotesSchema,
});

/** The statements of one round: at most a prevote and a precommit of each voter. */
export const statementsSchema = v.pipe(
  v.array(
    signedSchema<RoundStatement>(
      v.variant('kind', [proposalSchema, prevoteSchema, precommitSchema]),
    ),
  ),
  v.maxLength(2 * limits.votersMax),
);

export const messageSchema: v.GenericSchema<unknown, TendermintMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('PROPOSAL'),
    statement: signedSchema(proposalSchema),
    batch: batchSchema,
  }),
  v.strictObject({ type: v.literal('PREVOTE'), statement: signedSchema(prevoteSchema) }),
  v.strictObject({
    type: v.literal('PRECOMMIT'),
    statement: signedSchema(precommitSchema),
    proof: prevotesSchema,
  }),
  v.strictObject({ type: v.literal('RELAY'), statements: statementsSchema }),
  v.strictObject({ type: v.literal('DECISION'), batch: batchSchema, precommits: precommitsSchema }),
  v.strictObject({
    type: v.literal('STATUS'),
    ...roundFields,
    hasProposal: v.boolean(),
    lacksFrom: integerSchema,
    stable: integerSchema,
    reply: v.boolean(),
  }),
  v.strictObject({ type: v.literal('FETCH-BATCH'), height: sequenceSchema, digest: digestSchema }),
  v.strictObject({ type: v.literal('BATCH'), batch: batchSchema }),
  ...slotMessageSchemas,
]);
