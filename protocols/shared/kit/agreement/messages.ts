/** The messages of the binary agreement. Each is one signed statement, which names its instance and its round. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { bitSchema as bit, type Bit } from '#protocols/shared/contract/instances.ts';
import { toBeSignedWithShare } from '../signatures/aggregate.ts';
import { toBeSigned, signedSchema, type Signed } from '../signatures/signed.ts';
import { coinShareSchema, roundSchema, type CoinName } from '../signatures/threshold.ts';

interface RoundStatement<Kind> {
  readonly kind: Kind;
  readonly instance: number;
  /** The round number, counted from 1. */
  readonly round: number;
}

/** The signer's estimate, or a value that it passes on (CC1, CC2). */
export interface Bval extends RoundStatement<'BVAL'> {
  readonly value: Bit;
}

/** The first value that the signer accepted (CC4). */
export interface Aux extends RoundStatement<'AUX'> {
  readonly value: Bit;
}

/** The values of the n − f AUX that the signer has counted, ascending (CC6). */
export interface Conf extends RoundStatement<'CONF'> {
  readonly values: readonly Bit[];
}

/** Stands for the signer's BVAL, AUX and CONF in all rounds after `round` (CC9). */
export interface Decided extends RoundStatement<'DECIDED'> {
  readonly value: Bit;
}

export type AgreementStatement = Bval | Aux | Conf | CoinName | Decided;

export type AgreementMessage =
  | { readonly type: 'BVAL'; readonly statement: Signed<Bval> }
  | { readonly type: 'AUX'; readonly statement: Signed<Aux> }
  | { readonly type: 'CONF'; readonly statement: Signed<Conf> }
  | { readonly type: 'COIN'; readonly statement: Signed<CoinName> }
  | { readonly type: 'DECIDED'; readonly statement: Signed<Decided> };

/** Wraps `body` in an unsigned message. The host adds the signature, and for a COIN also the coin share. */
export function messageOf(self: ReplicaId, body: AgreementStatement): AgreementMessage {
  const statement = body.kind === 'COIN' ? toBeSignedWithShare(self, body) : toBeSigned(self, body);
  return { type: body.kind, statement } as AgreementMessage;
}

const bitSetSchema = v.pipe(
  v.array(bit),
  v.maxLength(2),
  v.check((bits) => ['0', '1', '01'].includes(bits.join('')), 'no set of values'),
);
const roundFields = <const Kind extends string>(kind: Kind) => ({
  kind: v.literal(kind),
  instance: integerSchema,
  round: roundSchema,
});
const bvalSchema = v.strictObject({ ...roundFields('BVAL'), value: bit });
const auxSchema = v.strictObject({ ...roundFields('AUX'), value: bit });
const confSchema = v.strictObject({ ...roundFields('CONF'), values: bitSetSchema });
const decidedSchema = v.strictObject({ ...roundFields('DECIDED'), value: bit });

/** The body of any statement, as a disk keeps it. */
export const bodySchema: v.GenericSchema<unknown, AgreementStatement> = v.variant('kind', [
  bvalSchema,
  auxSchema,
  confSchema,
  v.strictObject(roundFields('COIN')),
  decidedSchema,
]);

export const statementSchema: v.GenericSchema<unknown, Signed<AgreementStatement>> = v.union([
  signedSchema(v.variant('kind', [bvalSchema, auxSchema, confSchema, decidedSchema])),
  coinShareSchema,
]);

/** The schemas of the agreement's messages. A protocol adds them to its own message `variant`. */
export const agreementMessageSchemas = [
  v.strictObject({ type: v.literal('BVAL'), statement: signedSchema(bvalSchema) }),
  v.strictObject({ type: v.literal('AUX'), statement: signedSchema(auxSchema) }),
  v.strictObject({ type: v.literal('CONF'), statement: signedSchema(confSchema) }),
  v.strictObject({ type: v.literal('COIN'), statement: coinShareSchema }),
  v.strictObject({ type: v.literal('DECIDED'), statement: signedSchema(decidedSchema) }),
] as const;
