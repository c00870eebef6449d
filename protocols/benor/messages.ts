/** The messages of Ben-Or. The protocol needs no signatures; Synod adds them so that equivocation leaves evidence. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import { signedSchema, type Signed } from '#protocols/shared/kit/signatures/signed.ts';

/** With more replicas, the flips agree so rarely that an instance takes hours. Eleven tolerate two Byzantine replicas. */
export const votersMax = 11;

const phaseFields = { instance: integerSchema, phase: integerSchema };
const reportSchema = v.strictObject({
  kind: v.literal('REPORT'),
  ...phaseFields,
  value: bitSchema,
});
const proposalSchema = v.strictObject({
  kind: v.literal('PROPOSAL'),
  ...phaseFields,
  value: v.nullable(bitSchema),
});
const decidedSchema = v.strictObject({
  kind: v.literal('DECIDED'),
  instance: integerSchema,
  value: bitSchema,
});

export type Vote = v.InferOutput<typeof reportSchema | typeof proposalSchema>;
export type BenOrStatement = Vote | v.InferOutput<typeof decidedSchema>;

export const statementSchema = signedSchema(
  v.variant('kind', [reportSchema, proposalSchema, decidedSchema]),
);

/** The votes of others that led to this message (BO10). They are not tallied, and serve only as evidence of equivocation. */
const justificationSchema = v.pipe(v.array(statementSchema), v.maxLength(votersMax));

export interface SignedMessage {
  readonly type: BenOrStatement['kind'];
  readonly statement: Signed<BenOrStatement>;
  /** The justification: the votes of others that led to this message. */
  readonly saw: readonly Signed<BenOrStatement>[];
}

/** Reports the sender's instance and phase (0 without an input), and asks for any missed messages (BO8). */
export interface Status {
  readonly type: 'STATUS';
  readonly instance: number;
  readonly phase: number;
}

export type BenOrMessage = SignedMessage | Status;

export const messageSchema: v.GenericSchema<unknown, BenOrMessage> = v.variant('type', [
  v.strictObject({
    type: v.literal('REPORT'),
    statement: signedSchema(reportSchema),
    saw: justificationSchema,
  }),
  v.strictObject({
    type: v.literal('PROPOSAL'),
    statement: signedSchema(proposalSchema),
    saw: justificationSchema,
  }),
  v.strictObject({
    type: v.literal('DECIDED'),
    statement: signedSchema(decidedSchema),
    saw: justificationSchema,
  }),
  v.strictObject({ type: v.literal('STATUS'), ...phaseFields }),
]);
