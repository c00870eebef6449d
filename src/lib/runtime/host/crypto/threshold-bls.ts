/**
 * Threshold keys on BLS12-381. A dealer shares each secret by a polynomial of degree f (Shamir), and publishes its
 * coefficients as points (Feldman): so everybody can compute the public key of each seat. Shares are ordinary BLS
 * signatures (Boldyreva, 2003). The dealer forgets the secrets, but nobody can check that.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import {
  bytesToHex,
  concatBytes,
  hexToBytes,
  randomBytes,
  utf8ToBytes,
} from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  shareText,
  type Signed,
  type SigningDomain,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import {
  keyKindOf,
  sharesNeeded,
  type CiphertextLabel,
  type ThresholdKeyKind,
} from '#protocols/shared/kit/signatures/threshold.ts';
import { falseSharesAmong } from './aggregation.ts';
import { BlsScheme, hashToSharePoint } from './bls.ts';
import type { ThresholdScheme } from './threshold.ts';

const { G1, G2, fields, pairing, utils } = bls12_381;
const { Fr, Fp12 } = fields;
type Key = InstanceType<typeof G2.Point>;

/** What a genesis says about the threshold keys. All of it is public. */
export interface ThresholdKeyDeal {
  /** For each secret: the f + 1 coefficients of its polynomial as points of G2. The first is the cluster's key. */
  readonly commitments: Readonly<Record<ThresholdKeyKind, readonly string[]>>;
  /** An X25519 key that the dealer has made for this deal alone. */
  readonly dealerKey: string;
  /** For each seat: its parts of both secrets, encrypted to its own key. */
  readonly sealed: readonly string[];
}

const secrets = ['COIN', 'DECRYPT'] as const;
const bySecret = <T>(
  make: (secret: ThresholdKeyKind, i: number) => T,
): Record<ThresholdKeyKind, T> => ({
  COIN: make('COIN', 0),
  DECRYPT: make('DECRYPT', 1),
});
/** The x coordinate of a seat's secret share. It starts at 1, because the value at x = 0 is the secret. */
const xOf = (index: number): bigint => BigInt(index + 1);
type RandomBytes = (length: number) => Uint8Array;
/** Reducing 48 random bytes gives a scalar with negligible bias. */
const randomScalar = (random: RandomBytes): bigint =>
  Fr.fromBytes(utils.randomSecretKey(random(48)));
const keyDigits = 192;

/** Each key encrypts one message, so the nonce is fixed. */
function cipherOf(purpose: string, shared: Uint8Array) {
  const key = hkdf(sha256, shared, undefined, utf8ToBytes(`synod/${purpose}/1`), 32);
  return chacha20poly1305(key, new Uint8Array(12));
}

/** Turns an exception into `null`. The noble library throws on invalid points and on failed decryption. */
function orNull<T>(compute: () => T): T | null {
  try {
    return compute();
  } catch {
    return null;
  }
}

/**
 * Acts as the dealer: generates the coin and decryption secrets, and encrypts a share of each to every seat.
 * @param publicKeys the Ed25519 keys of the seats, in the order of the roster
 */
export function createThresholdKeyDeal(
  publicKeys: readonly string[],
  random: RandomBytes = randomBytes,
) {
  const length = sharesNeeded(publicKeys.length);
  const polynomials = bySecret(() => Array.from({ length }, () => randomScalar(random)));
  const dealer = x25519.keygen(random(32));
  const sealed = publicKeys.map((hex, index) => {
    const parts = secrets.map((secret) =>
      Fr.toBytes(polynomials[secret].reduceRight((y, a) => Fr.add(Fr.mul(y, xOf(index)), a))),
    );
    const key = ed25519.utils.toMontgomery(hexToBytes(hex));
    const shared = x25519.getSharedSecret(dealer.secretKey, key);
    return bytesToHex(cipherOf(`deal/${index}`, shared).encrypt(concatBytes(...parts)));
  });
  const commitments = bySecret((secret) =>
    polynomials[secret].map((a) => G2.Point.BASE.multiply(a).toHex()),
  );
  return {
    commitments,
    dealerKey: bytesToHex(dealer.publicKey),
    sealed,
  } satisfies ThresholdKeyDeal;
}

const keyAt = (points: readonly Key[], index: number): Key =>
  points.reduceRight((y, a) => y.multiplyUnsafe(xOf(index)).add(a));

/** The size of the share cache. A slow replica is asked to resend shares, and recomputing them would slow it more. */
const sharesCachedMax = 1_024;

/**
 * Returns the function that computes the shares of the seat at `index`. If the dealt secrets do not match the
 * commitments, that function throws and the host halts. Otherwise a Byzantine dealer could get an honest seat convicted
 * of invalid shares.
 * @param seed the 32-byte seed of the seat's Ed25519 key
 */
export function createThresholdShareSigner(
  { commitments, dealerKey, sealed }: ThresholdKeyDeal,
  index: number,
  seed: Uint8Array,
) {
  const checked = orNull(() => {
    const own = ed25519.utils.toMontgomerySecret(seed);
    const shared = x25519.getSharedSecret(own, hexToBytes(dealerKey));
    const bytes = cipherOf(`deal/${index}`, shared).decrypt(hexToBytes(sealed[index] ?? ''));
    const parts = bySecret((_, i) => Fr.fromBytes(bytes.slice(i * Fr.BYTES, (i + 1) * Fr.BYTES)));
    for (const secret of secrets) {
      const key = keyAt(
        commitments[secret].map((hex) => G2.Point.fromHex(hex)),
        index,
      );
      if (!G2.Point.BASE.multiply(parts[secret]).equals(key)) return null;
    }
    return parts;
  });
  const made = new BoundedMap<string, string>(sharesCachedMax);
  return (text: string, body: Statement): string => {
    if (!checked) throw new Error('the tab that started this cluster has dealt it a false key');
    const share =
      made.get(text) ?? hashToSharePoint(text).multiply(checked[keyKindOf(body)]).toHex();
    made.set(text, share);
    return share;
  };
}

/** The threshold keys of one epoch. */
export class ThresholdBls implements ThresholdScheme {
  readonly #domain: SigningDomain;
  readonly #voters: readonly MemberId[];
  readonly #commitments: ThresholdKeyDeal['commitments'];
  /** Verifies combined signatures. Its only public key is the cluster's. */
  readonly #cluster: Record<ThresholdKeyKind, BlsScheme>;
  /** Verifies single shares with the seats' public keys. Created lazily, because only an invalid share needs it. */
  readonly #seats: Partial<Record<ThresholdKeyKind, BlsScheme>> = {};
  readonly #random: RandomBytes;
  #encryptionKey: Key | undefined;

  constructor(
    domain: SigningDomain,
    voters: readonly MemberId[],
    { commitments }: ThresholdKeyDeal,
    random: RandomBytes = randomBytes,
  ) {
    this.#random = random;
    this.#domain = domain;
    this.#voters = voters;
    this.#commitments = commitments;
    this.#cluster = bySecret((secret) => {
      return new BlsScheme(domain, voters, commitments[secret].slice(0, 1));
    });
  }

  /** Interpolates the polynomial at 0 (Lagrange), in the exponent. */
  combine(body: Statement, shares: readonly Signed[]): string | null {
    const xs = shares.map(({ signer }) => xOf(this.#voters.indexOf(signer)));
    return orNull(() => {
      const weighted = shares.map(({ share = '' }, i) => {
        const others = xs.filter((_, j) => j !== i);
        const factors = others.map((x) => Fr.div(x, Fr.sub(x, xs[i] as bigint)));
        return G1.Point.fromHex(share).multiplyUnsafe(factors.reduce((a, b) => Fr.mul(a, b), 1n));
      });
      const aggregate = weighted.reduce((sum, point) => sum.add(point)).toHex();
      const isGood = this.#cluster[keyKindOf(body)].isGood({ body, signers: 1, aggregate });
      return isGood ? aggregate : null;
    });
  }

  falseShares(statements: readonly Signed[]): readonly Signed[] {
    return secrets.flatMap((secret) => {
      const own = statements.filter(({ body, share }) => share && keyKindOf(body) === secret);
      // If the commitments are not valid points, blame nobody: no honest seat has made a share then.
      return orNull(() => (own[0] ? falseSharesAmong(this.#seatsOf(secret), own) : [])) ?? [];
    });
  }

  /** Encrypts with the key e(r·H(label), cluster key). The label's signature recovers it as e(signature, r·G). */
  encrypt(label: CiphertextLabel, text: string): string {
    const ciphertext = orNull(() => {
      this.#encryptionKey ??= G2.Point.fromHex(this.#commitments.DECRYPT[0] ?? '');
      const r = randomScalar(this.#random);
      const point = hashToSharePoint(shareText(this.#domain, label)).multiply(r);
      const shared = Fp12.toBytes(pairing(point, this.#encryptionKey));
      const sealed = cipherOf('batch', shared).encrypt(utf8ToBytes(text));
      return G2.Point.BASE.multiply(r).toHex() + bytesToHex(sealed);
    });
    return ciphertext ?? '';
  }

  decrypt(signature: string, ciphertext: string): string | null {
    return orNull(() => {
      const header = G2.Point.fromHex(ciphertext.slice(0, keyDigits));
      const shared = Fp12.toBytes(pairing(G1.Point.fromHex(signature), header));
      const bytes = cipherOf('batch', shared).decrypt(hexToBytes(ciphertext.slice(keyDigits)));
      return new TextDecoder().decode(bytes);
    });
  }

  #seatsOf(secret: ThresholdKeyKind): BlsScheme {
    const known = this.#seats[secret];
    if (known) return known;
    const points = this.#commitments[secret].map((hex) => G2.Point.fromHex(hex));
    const keys = this.#voters.map((_, index) => keyAt(points, index).toHex());
    return (this.#seats[secret] = new BlsScheme(this.#domain, this.#voters, keys));
  }
}
