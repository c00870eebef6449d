/** Signs and verifies the statements and requests of one epoch with Ed25519, in a tab. */
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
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

/** Verifies signatures with the roster's keys. It assumes that all `keys` are acceptable and match their members' ids. */
export class EpochVerifier implements Verifier {
  declare readonly aggregates?: AggregateVerifier;
  declare readonly threshold?: ThresholdJobRunner;
  readonly #domain: SigningDomain;
  readonly #keys: ReadonlyMap<MemberId, string>;
  readonly #crypto: Pick<Cryptography, 'verify' | 'isAcceptableKey'>;
  readonly #statements = new SignatureCache(limits.recentStatements);
  readonly #requests = new SignatureCache(limits.recentRequests);
  /** Verifications in progress, by signature, to avoid duplicates: many senders forward the same signature at once. */
  readonly #checking = new Map<
    string,
    { readonly claim: Claim; readonly isGood: Promise<boolean> }
  >();

  /** @param keys each member's public key, as 64 hex digits. */
  constructor(
    domain: SigningDomain,
    keys: ReadonlyMap<MemberId, string>,
    crypto: Pick<Cryptography, 'verify' | 'isAcceptableKey'>,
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
    const owner = ownerOf(request.client);
    const claim = { key, signature, text };
    if (this.#keys.get(owner) === key) return this.#check(claim, this.#requests);
    return memberIdOf(hexToBytes(key)) === owner && this.#checkWithKey(claim);
  }

  /** Checks the request of a client outside the roster. A forwarded request can bring a key that the page has not seen. */
  async #checkWithKey(claim: Claim): Promise<boolean> {
    const isAcceptable = await this.#crypto.isAcceptableKey(hexToBytes(claim.key));
    return isAcceptable && this.#check(claim, this.#requests);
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
