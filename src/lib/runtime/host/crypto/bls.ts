/**
 * BLS12-381 with signatures in G1 and public keys in G2 ("short signatures"), because a genesis has each key once, but
 * every block has signatures. Ciphersuite and proof of possession of draft-irtf-cfrg-bls-signature §3.3 and §4.2.3.
 * These functions block their thread: a check takes milliseconds.
 */
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { isValidBitmap, type Aggregate } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { shareText, type SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import { aggregateShares, type AggregateScheme } from './aggregation.ts';
import { SignatureCache } from './signature-cache.ts';
import type { AggregateVerifier } from './signer.ts';
import type { RunInTimeSlice } from '../time/time-slices.ts';

const { shortSignatures: bls, G1, G2 } = bls12_381;
const KeyPoint = G2.Point;
const SharePoint = G1.Point;
type Key = InstanceType<typeof KeyPoint>;
type Share = InstanceType<typeof SharePoint>;

const shareTag = 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_POP_';
const possessionTag = 'BLS_POP_BLS12381G1_XMD:SHA-256_SSWU_RO_POP_';

/** Length of the seed from which noble derives a secret. */
const seedBytes = 48;

/** The size of the cache of summed public keys, which has one entry for each set of signers. */
const sumsMax = 256;
/** The size of the cache of decoded shares. Each share is needed twice: to check it, and then to add it. */
const decodedMax = 64;

/** Hashes `text` to a point of G1. Each signature share of `text` is this point times a secret key. */
export const hashToSharePoint = (text: string): Share => bls.hash(utf8ToBytes(text), shareTag);

/** Creates the BLS signature shares of one member. */
export interface BlsShareSigner {
  /** The member's BLS public key, as 192 lowercase hex digits. */
  readonly publicKey: string;
  /** Proves that `owner` has the secret of this key: 96 lowercase hex digits. */
  possession(owner: string): string;
  /** A share of the aggregate signature of `text`: 96 lowercase hex digits. */
  share(text: string): string;
}

/**
 * Derives a member's BLS key from its Ed25519 seed, so that neither key can be lost without the other.
 * @param seed the 32-byte seed of the member's Ed25519 key
 */
export function createBlsShareSigner(seed: Uint8Array): BlsShareSigner {
  const made = hkdf(sha256, seed, undefined, utf8ToBytes('synod/share-key/1'), seedBytes);
  const { secretKey, publicKey: point } = bls.keygen(made);
  const publicKey = point.toHex();
  const sign = (text: string, tag: string): string =>
    bls.sign(bls.hash(utf8ToBytes(text), tag), secretKey).toHex();
  return {
    publicKey,
    possession: (owner) => sign(possessionText(owner, publicKey), possessionTag),
    share: (text) => sign(text, shareTag),
  };
}

/**
 * The text that a proof of possession signs.
 * @param owner the Ed25519 key that `key` belongs to. It is included so that nobody else can reuse the proof.
 */
function possessionText(owner: string, key: string): string {
  return `synod/possession/1 ${owner} ${key}`;
}

/** Whether the holder of the Ed25519 key `owner` has the secret of `key`, a point of the right group. Never throws. */
export function isValidPossessionProof(key: string, owner: string, possession: string): boolean {
  const text = possessionText(owner, key);
  return orFalse(() => {
    const message = bls.hash(utf8ToBytes(text), possessionTag);
    return bls.verify(SharePoint.fromHex(possession), message, keyFrom(key));
  });
}

function keyFrom(hex: string): Key {
  const key = KeyPoint.fromHex(hex);
  key.assertValidity();
  return key;
}

/** Turns an exception of `check` into `false`. The noble library throws on invalid curve points. */
function orFalse(check: () => boolean): boolean {
  try {
    return check();
  } catch {
    return false;
  }
}

/** Aggregates and verifies BLS signatures with the public keys of one epoch. */
export class BlsScheme implements AggregateScheme {
  readonly voters: readonly MemberId[];
  readonly #domain: SigningDomain;
  /** The voters' public keys in hex, in the order of `voters`. */
  readonly #hexKeys: readonly string[];
  #keys: readonly Key[] | null = null;
  /** Cached aggregate public keys, by the bitmap of their signers. */
  readonly #sums = new BoundedMap<number, Key>(sumsMax);
  readonly #decoded = new BoundedMap<string, Share | null>(decodedMax);
  readonly #good = new SignatureCache(limits.recentAggregates);

  /** @param keys public keys with a verified proof of possession. Otherwise a rogue key could forge aggregates. */
  constructor(domain: SigningDomain, voters: readonly MemberId[], keys: readonly string[]) {
    this.#domain = domain;
    this.voters = voters;
    this.#hexKeys = keys;
  }

  isShare(share: string): boolean {
    return this.#decode(share) !== null;
  }

  add(shares: readonly string[]): string {
    let sum = SharePoint.ZERO;
    for (const share of shares) sum = sum.add(this.#decode(share) ?? SharePoint.ZERO);
    return sum.toHex();
  }

  isGood({ body, signers, aggregate }: Aggregate): boolean {
    return orFalse(() => {
      if (!isValidBitmap(signers, this.voters)) return false;
      const text = shareText(this.#domain, body);
      if (this.#good.has(String(signers), aggregate, text)) return true;
      const message = hashToSharePoint(text);
      const isGood = bls.verify(SharePoint.fromHex(aggregate), message, this.#sumOf(signers));
      if (isGood) this.#good.add(String(signers), aggregate, text);
      return isGood;
    });
  }

  #sumOf(signers: number): Key {
    const known = this.#sums.get(signers);
    if (known) return known;
    this.#keys ??= this.#hexKeys.map(keyFrom);
    let sum = KeyPoint.ZERO;
    for (const [index, key] of this.#keys.entries()) {
      if ((signers >>> index) & 1) sum = sum.add(key);
    }
    this.#sums.set(signers, sum);
    return sum;
  }

  #decode(share: string): Share | null {
    const known = this.#decoded.get(share);
    if (known !== undefined) return known;
    let point: Share | null = null;
    orFalse(() => (point = SharePoint.fromHex(share)).equals(point));
    this.#decoded.set(share, point);
    return point;
  }
}

/** Runs a replica's slow checks one at a time, so that the event loop can run other work in between. */
export function createAggregateVerifier(
  scheme: BlsScheme,
  runInTimeSlice: RunInTimeSlice,
): AggregateVerifier {
  return {
    voters: scheme.voters,
    verify: (aggregate) => runInTimeSlice(() => scheme.isGood(aggregate)),
    answer: ({ shares }) => runInTimeSlice(() => aggregateShares(scheme, shares)),
  };
}
