/**
 * Threshold signatures: any f + 1 shares of one body give the same signature, and f shares tell nothing about it. A
 * share travels like the share of an aggregate (`toBeSignedWithShare`), and a core asks its host to combine shares.
 *
 * The hash of such a signature is a common coin (CC10). Under a second key (HBR9), the signature of a label is the key
 * that opens what was encrypted for this label (Boneh and Franklin, 2001). So a copy of a ciphertext under another label
 * does not open, and because the signature is unique, a bad ciphertext is empty for all replicas alike.
 */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { shareSchema } from './aggregate.ts';
import type { Batch } from '../requests/signed-batch.ts';
import { signatureSchema, type Signed, type Statement } from './signed.ts';

/** The name of a coin (CC10). Like every signature, its shares also cover the cluster and the epoch (K8). */
export interface CoinName {
  readonly kind: 'COIN';
  readonly instance: number;
  readonly round: number;
}

/** The label under which a batch is encrypted. A share for this label helps to decrypt only that ciphertext. */
export interface CiphertextLabel {
  readonly kind: 'DECRYPT';
  readonly instance: number;
  /** The proposer's index in the roster. */
  readonly proposer: number;
}

/** A job that needs threshold keys. `shares` must have equal bodies, from at least {@link sharesNeeded} distinct voters. */
export type ThresholdJob =
  | { readonly type: 'coin'; readonly shares: readonly Signed<CoinName>[] }
  | { readonly type: 'encrypt'; readonly body: CiphertextLabel; readonly batch: Batch }
  | {
      readonly type: 'decrypt';
      readonly shares: readonly Signed<CiphertextLabel>[];
      readonly ciphertext: string;
    };

/** If the shares of a job do not give the signature, the answer is `falseShares`, as for an aggregate. */
export type ThresholdAnswer =
  | { readonly type: 'coin'; readonly body: CoinName; readonly coin: Bit }
  | { readonly type: 'encrypted'; readonly body: CiphertextLabel; readonly ciphertext: string }
  /** The decrypted batch, with verified client signatures. It is empty if decryption, parsing or verification fails. */
  | { readonly type: 'decrypted'; readonly body: CiphertextLabel; readonly batch: Batch };

/** The threshold f + 1: the Byzantine replicas alone have too few shares. */
export const sharesNeeded = (n: number): number => faultsTolerated(n) + 1;

/** Which of the two dealt keys signs a body. */
export type ThresholdKeyKind = (CoinName | CiphertextLabel)['kind'];
export const keyKindOf = ({ kind }: Statement): ThresholdKeyKind =>
  kind === 'DECRYPT' ? kind : 'COIN';

/** The schema of a statement with this body and a share. */
function signedShareSchema<B extends Statement>(
  body: v.GenericSchema<unknown, B>,
): v.GenericSchema<unknown, Signed<B>> {
  const signed = { body, signer: replicaIdSchema, signature: signatureSchema };
  return v.strictObject({ ...signed, share: shareSchema });
}

export const roundSchema = v.pipe(integerSchema, v.minValue(1));

export const coinShareSchema = signedShareSchema<CoinName>(
  v.strictObject({ kind: v.literal('COIN'), instance: integerSchema, round: roundSchema }),
);

export const decryptionShareSchema = signedShareSchema<CiphertextLabel>(
  v.strictObject({ kind: v.literal('DECRYPT'), instance: integerSchema, proposer: integerSchema }),
);

/** An encrypted batch in hex: two digits for each byte of its JSON, plus at most 224. */
export const ciphertextSchema = v.pipe(
  v.string(),
  v.maxLength(limits.messageBytesMax),
  v.regex(/^[0-9a-f]*$/),
);
