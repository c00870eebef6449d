/** Verifies the statements of one epoch with nothing but its genesis. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { aggregateOf, signersInBitmap } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import {
  signedText,
  type Signed,
  type SigningDomain,
} from '#protocols/shared/kit/signatures/signed.ts';
import { falseSharesAmong } from '#runtime/host/crypto/aggregation.ts';
import { BlsScheme } from '#runtime/host/crypto/bls.ts';
import { ThresholdBls } from '#runtime/host/crypto/threshold-bls.ts';
import { genesisDigest, epochSettingOf, type Genesis } from '#runtime/membership/genesis.ts';

/** Whether a signature, in hex digits, is valid for `text` under ZIP215. */
export type SignatureCheck = (signature: string, text: string, publicKey: Uint8Array) => boolean;

/** What is needed to verify an epoch. Each signature is checked once. */
export function verificationContextOf(
  genesis: Genesis,
  isValid: SignatureCheck = isValidEd25519Signature,
): VerificationContext {
  const { protocol, protocolVersion: version, epoch, roster, switches } = genesis;
  const domain = { protocol, version, cluster: genesisDigest(genesis), epoch };
  const keys = new Map(roster.map(({ id, publicKey }) => [id, hexToBytes(publicKey)]));
  const voters = roster.map(({ id }) => id);
  const scheme = schemeOf(genesis, domain);
  const dealt = genesis.deal && new ThresholdBls(domain, voters, genesis.deal);
  const known = new Map<string, boolean>();
  return {
    domain,
    voters,
    switches,
    findFalseShares: (statements) =>
      dealt?.falseShares(statements) ?? falseSharesAmong(scheme, statements),
    hasValidSignature(statement: Signed) {
      const { body, signer, signature, share } = statement;
      const key = keys.get(signer);
      if (!key) return false;
      const aggregate = aggregateOf(statement);
      if (aggregate) {
        return (
          signersInBitmap(aggregate.signers, voters).includes(signer) && scheme.isGood(aggregate)
        );
      }
      const text = signedText(domain, body, share);
      const name = `${signer} ${signature} ${text}`;
      const good = known.get(name) ?? isValid(signature, text, key);
      known.set(name, good);
      return good;
    },
  };
}

/** Caches one BLS scheme per genesis: its keys are slow to decode, and it remembers verification results. */
const schemes = new WeakMap<Genesis, BlsScheme>();

function schemeOf(genesis: Genesis, domain: SigningDomain): BlsScheme {
  const known = schemes.get(genesis);
  if (known) return known;
  const { voters, shareKeys } = epochSettingOf(genesis);
  const scheme = new BlsScheme(domain, voters, shareKeys);
  schemes.set(genesis, scheme);
  return scheme;
}

/** Verifies an Ed25519 signature synchronously, with the noble library. Returns `false` if it is malformed. */
export function isValidEd25519Signature(
  signature: string,
  text: string,
  publicKey: Uint8Array,
): boolean {
  try {
    return ed25519.verify(hexToBytes(signature), utf8ToBytes(text), publicKey);
  } catch {
    // The noble library throws if the bytes do not encode a curve point.
    return false;
  }
}
