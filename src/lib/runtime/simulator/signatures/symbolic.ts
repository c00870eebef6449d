/**
 * Signatures of a simulated world: a keyed hash of the body. It is cheap and always the same for the same seed. Without
 * the key, a forgery succeeds once in 2^32 guesses. An object that comes unchanged from its signer needs no check. An
 * object that was decoded from bytes, copied or changed is hashed again.
 */
import { aggregateOf } from '#protocols/shared/kit/signatures/aggregate.ts';
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { ownerOf, type ClientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import {
  domainText,
  notYetSigned,
  type Signed,
  type SigningDomain,
  type Statement,
} from '#protocols/shared/kit/signatures/signed.ts';
import type { Signer, Verifier } from '#runtime/host/crypto/signer.ts';
import type { RecordedSignatures } from '../scripts/continuation.ts';
import { SeededRandom } from '../random.ts';
import { symbolicShareOf, isSignerOfAggregate, SymbolicAggregates } from './symbolic-aggregates.ts';
import { SymbolicThreshold } from './symbolic-threshold.ts';

/** A signed statement that remembers which keys made it, so that verification can skip the hash. */
class SymbolicStatement<B extends Statement> implements Signed<B> {
  readonly body: B;
  readonly signer: MemberId;
  readonly signature: string;
  declare readonly share?: string;
  readonly #madeBy: SymbolicKeys;

  constructor(made: Signed<B>, madeBy: SymbolicKeys) {
    this.body = made.body;
    this.signer = made.signer;
    this.signature = made.signature;
    if (made.share !== undefined) this.share = made.share;
    this.#madeBy = madeBy;
  }

  static isOf(keys: SymbolicKeys, statement: object): boolean {
    return #madeBy in statement && statement.#madeBy === keys;
  }
}

class SymbolicRequest implements SignedRequest {
  readonly client: ClientId;
  readonly seq: number;
  readonly ackedBelow: number;
  readonly command: Command;
  readonly proof: SignedRequest['proof'];
  readonly #madeBy: SymbolicKeys;

  constructor(request: ClientRequest, proof: SignedRequest['proof'], madeBy: SymbolicKeys) {
    this.client = request.client;
    this.seq = request.seq;
    this.ackedBelow = request.ackedBelow;
    this.command = request.command;
    this.proof = proof;
    this.#madeBy = madeBy;
  }

  static isOf(keys: SymbolicKeys, request: object): boolean {
    return #madeBy in request && request.#madeBy === keys;
  }
}

/** The id of the trusted dealer, which holds the threshold keys. No member has this id. */
const dealer = 'dealer' as MemberId;

/** All keys of one simulated cluster. Each signer has one of them. */
export class SymbolicKeys implements Verifier {
  readonly #seed: number;
  readonly #domain: string;
  readonly #voters: ReadonlySet<MemberId>;
  readonly aggregates: SymbolicAggregates;
  readonly threshold: SymbolicThreshold;
  /** The 32-bit secret key of each member. */
  readonly #keys = new Map<MemberId, number>();
  readonly #real: RecordedSignatures | undefined;

  /** @param real the signatures recorded in a real room that this simulation continues; they stay valid */
  constructor(
    seed: number,
    domain: SigningDomain,
    voters: readonly MemberId[],
    real?: RecordedSignatures,
  ) {
    this.#real = real;
    this.#seed = seed;
    this.#domain = domainText(domain);
    this.#voters = new Set(voters);
    this.aggregates = new SymbolicAggregates(voters, this.#share.bind(this), real);
    const signatureOf = (body: Statement) => this.#signature(dealer, body as unknown as Json);
    const secrets = { shareOf: this.#share.bind(this), signatureOf };
    this.threshold = new SymbolicThreshold(voters, secrets, real);
  }

  signerOf(self: MemberId): Signer {
    return {
      self,
      sign: (body, share) => {
        const whole = share === notYetSigned ? this.#share(self, body) : share;
        const signature = this.#signature(self, signedJson(body, whole));
        const made = { body, signer: self, signature };
        return new SymbolicStatement(whole === undefined ? made : { ...made, share: whole }, this);
      },
      signRequest: (request) => {
        const proof = { key: keyNamed(self), signature: this.#signature(self, asText(request)) };
        return new SymbolicRequest(request, proof, this);
      },
    };
  }

  /** Returns the signer of a Sybil identity, which is neither a replica nor a client. Only lies use it. */
  readonly sybilSigner = (key: number): Signer =>
    this.signerOf(`f${key.toString(16).padStart(31, '0')}` as MemberId);

  verify(statement: Signed): boolean {
    const { body, signer, signature, share } = statement;
    if (!this.#voters.has(signer)) return false;
    if (SymbolicStatement.isOf(this, statement) || this.#real?.has(statement)) return true;
    const aggregate = aggregateOf(statement);
    if (aggregate) return isSignerOfAggregate(aggregate, signer, this.aggregates);
    return signature === this.#signature(signer, signedJson(body, share));
  }

  verifyRequest(request: SignedRequest): boolean {
    if (SymbolicRequest.isOf(this, request) || this.#real?.has(request)) return true;
    const { client, proof } = request;
    const owner = ownerOf(client);
    return (
      proof.key === keyNamed(owner) && proof.signature === this.#signature(owner, asText(request))
    );
  }

  #share(signer: MemberId, body: Statement): string {
    const real = this.#real?.shareOf(signer, body);
    return real ?? symbolicShareOf(this.#signature(signer, ['share', body as unknown as Json]));
  }

  #signature(signer: MemberId, body: Json): string {
    let key = this.#keys.get(signer);
    if (key === undefined) {
      key = new SeededRandom(this.#seed, `key/${this.#domain}/${signer}`).next();
      this.#keys.set(signer, key);
    }
    return signatureOf(hashOf(body, key));
  }
}

/** The signature of a vote also covers its share. */
function signedJson(body: Statement, share: string | undefined): Json {
  const json = body as unknown as Json;
  return share === undefined ? json : [json, share];
}

/** A placeholder for the member's public key, with the right length of 64 hex digits. */
const keyNamed = (member: MemberId): string => member + member;

/** Encodes a request as text, so that it can never equal a statement's body. */
function asText({ client, seq, ackedBelow, command }: ClientRequest): Json {
  return ['request', client, seq, ackedBelow, { ...command }];
}

const zeros = '0'.repeat(120);
/** Two hex digits for each byte, because `toString(16)` is slow for large numbers. */
const byteDigits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** 32 bits as 128 hex digits. */
function signatureOf(hash: number): string {
  let digits = '';
  for (const shift of [24, 16, 8, 0]) digits += byteDigits[(hash >>> shift) & 0xff] as string;
  return zeros + digits;
}

/** The 32-bit hash of a value. The order of an object's keys does not matter. */
function hashOf(value: Json, key: number): number {
  if (typeof value === 'string') return hashText(value, key);
  if (typeof value === 'number') return mix(mix(key, value | 0), Math.floor(value / 2 ** 32));
  if (typeof value !== 'object' || value === null) return hashText(String(value), ~key);
  if (isList(value)) {
    return value.reduce<number>((h, item) => mix(h, hashOf(item, key)), mix(key, value.length));
  }
  let sum = 0;
  // Signed values have no inherited fields, so `for … in` is safe and makes no list.
  for (const name in value) {
    sum = (sum + mix(hashText(name, key), hashOf(value[name] as Json, key))) | 0;
  }
  return mix(~key, sum);
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** FNV-1a, which starts from the key. */
function hashText(text: string, key: number): number {
  let h = 0x811c9dc5 ^ key;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return mix(h, text.length);
}

/** The finalizer of MurmurHash3 for both numbers. */
function mix(a: number, b: number): number {
  let h = Math.imul(a ^ b, 0x85ebca6b) + b;
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}
