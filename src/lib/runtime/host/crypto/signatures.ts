/** Signs and verifies the statements and requests of one epoch with Ed25519, in a tab. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { isAcceptableKey, memberIdOf } from '#protocols/shared/contract/keys.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import {
  notYetSigned,
  requestText,
  shareText,
  signedText,
  type Signed,
  type SigningDomain,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import type { Cryptography } from './cryptography.ts';
import type { Ed25519Sign } from './ed25519.ts';
import { SignatureCache } from './signature-cache.ts';
import type {
  AggregateVerifier,
  MaybePromise,
  Signer,
  ThresholdJobRunner,
  Verifier,
} from './signer.ts';

export interface SigningKey {
  readonly self: MemberId;
  readonly publicKey: Uint8Array;
  readonly sign: Ed25519Sign;
  /** Creates this member's signature share of `text`. Present only in protocols with signature shares. */
  readonly share?: (text: string, body: Statement) => string;
}

/** @param secretKey the 32-byte seed of the Ed25519 key of `self` */
export async function createSigningKey(
  self: MemberId,
  secretKey: Uint8Array,
  crypto: Pick<Cryptography, 'createSign'>,
): Promise<SigningKey> {
  const sign = await crypto.createSign(secretKey);
  return { self, publicKey: ed25519.getPublicKey(secretKey), sign };
}

/**
 * Creates the signer of one member for one epoch.
 * @param verifier this replica's verifier. It caches our signatures, and skips them when other messages quote them.
 */
export function createEpochSigner(
  holder: SigningKey,
  domain: SigningDomain,
  verifier: EpochVerifier | null = null,
): Signer {
  const { self, publicKey, sign, share: shareOf } = holder;
  const key = bytesToHex(publicKey);
  const signatureOf = async (text: string) => bytesToHex(await sign(utf8ToBytes(text)));
  return {
    self,
    sign: async (body, asked) => {
      const share = asked === notYetSigned ? shareOf?.(shareText(domain, body), body) : asked;
      const text = signedText(domain, body, share);
      const signature = await signatureOf(text);
      verifier?.remember({ key, signature, text });
      const signed = { body, signer: self, signature };
      return share === undefined ? signed : { ...signed, share };
    },
    signRequest: async (request) => {
      return {
        ...request,
        proof: { key, signature: await signatureOf(requestText(domain, request)) },
      };
    },
  };
}

interface Claim {
  /** The signer's public key, as 64 hex digits. */
  readonly key: string;
  readonly signature: string;
  readonly text: string;
}

/** The cached check of a client's public key. The roster may lack the key, and a forwarded request can bring a new one. */
interface ClientKey {
  readonly owner: MemberId;
  /** Whether the key passes `isAcceptableKey`, as every member's key must. */
  readonly acceptable: MaybePromise<boolean>;
}

/** Verifies signatures with the roster's keys. It assumes that all `keys` are acceptable and match their members' ids. */
export class EpochVerifier implements Verifier {
  declare readonly aggregates?: AggregateVerifier;
  declare readonly threshold?: ThresholdJobRunner;
  readonly #domain: SigningDomain;
  readonly #keys: ReadonlyMap<MemberId, string>;
  readonly #crypto: Pick<Cryptography, 'verify' | 'runInTimeSlice'>;
  readonly #statements = new SignatureCache(limits.recentStatements);
  readonly #requests = new SignatureCache(limits.recentRequests);
  /** Verifications in progress, by signature, to avoid duplicates: many senders forward the same signature at once. */
  readonly #checking = new Map<
    string,
    { readonly claim: Claim; readonly isGood: Promise<boolean> }
  >();
  /** The cache of checked client keys, by public key in hex. */
  readonly #clientKeys = new BoundedMap<string, ClientKey>(limits.clientKeysMax);

  /** @param keys each member's public key, as 64 hex digits. */
  constructor(
    domain: SigningDomain,
    keys: ReadonlyMap<MemberId, string>,
    crypto: Pick<Cryptography, 'verify' | 'runInTimeSlice'>,
    shares: Pick<Verifier, 'aggregates' | 'threshold'> = {},
  ) {
    Object.assign(this, shares);
    this.#domain = domain;
    this.#keys = keys;
    this.#crypto = crypto;
  }

  verify({ body, signer, signature, share }: Signed): MaybePromise<boolean> {
    const key = this.#keys.get(signer);
    const text = key === undefined ? null : textOrNull(() => signedText(this.#domain, body, share));
    if (key === undefined || text === null) return false;
    if (this.#statements.has(key, signature, text)) return true;
    return this.#check({ key, signature, text }, this.#statements);
  }

  /** Caches a statement that is known to be good. */
  remember({ key, signature, text }: Claim): void {
    this.#statements.add(key, signature, text);
  }

  verifyRequest(request: SignedRequest): MaybePromise<boolean> {
    const { key, signature } = request.proof;
    const text = textOrNull(() => requestText(this.#domain, request));
    if (text === null || !isHex(key, 64)) return false;
    if (this.#requests.has(key, signature, text)) return true;
    const clientKey = this.#clientKeyOf(key, ownerOf(request.client));
    return clientKey !== null && this.#checkRequest({ key, signature, text }, clientKey);
  }

  async #checkRequest(claim: Claim, { acceptable }: ClientKey): Promise<boolean> {
    return (await acceptable) && this.#check(claim, this.#requests);
  }

  #check(claim: Claim, recent: SignatureCache): Promise<boolean> {
    const { key, signature, text } = claim;
    const running = this.#checking.get(signature);
    if (running?.claim.key === key && running.claim.text === text) return running.isGood;
    const isGood = this.#verify(claim, recent).finally(() => this.#checking.delete(signature));
    this.#checking.set(signature, { claim, isGood });
    return isGood;
  }

  async #verify(claim: Claim, recent: SignatureCache): Promise<boolean> {
    const { key, signature, text } = claim;
    if (!isHex(signature, 128)) return false;
    const good = await this.#crypto.verify(
      hexToBytes(key),
      utf8ToBytes(text),
      hexToBytes(signature),
    );
    if (good) recent.add(key, signature, text);
    return good;
  }

  /** Checks a client's key, and caches the result. Returns `null` if the id `owner` does not derive from `key`. */
  #clientKeyOf(key: string, owner: MemberId): ClientKey | null {
    const known = this.#clientKeys.get(key);
    if (known) return known.owner === owner ? known : null;
    if (memberIdOf(hexToBytes(key)) !== owner) return null;
    const acceptable =
      this.#keys.get(owner) === key ||
      this.#crypto.runInTimeSlice(() => isAcceptableKey(hexToBytes(key)));
    const clientKey = { owner, acceptable };
    this.#clientKeys.set(key, clientKey);
    return clientKey;
  }
}

/** Returns `text()`, or `null` if it throws: nobody can have signed a value that has no canonical text. */
function textOrNull(text: () => string): string | null {
  try {
    return text();
  } catch {
    return null;
  }
}

function isHex(text: string, digits: number): boolean {
  return text.length === digits && /^[0-9a-f]*$/.test(text);
}
