/**
 * Signs the statements of a replica's core. The core's own objects stay unchanged, because it may keep them or have
 * written them to disk. The signed message is a copy along the path to each statement.
 */
import {
  isSignedRequest,
  isSigned,
  notYetSigned,
  type Signed,
} from '#protocols/shared/kit/signatures/signed.ts';
import { isPromise, type MaybePromise, type Signer } from './signer.ts';

/** A message or statement of the core, and its signed copy. */
interface SignedEntry {
  readonly original: object;
  readonly signed: MaybePromise<object>;
  readonly before: SignedEntry | null;
}

export class MessageSigner {
  readonly #signer: Signer;
  /**
   * A linked list of everything signed in this turn, newest first, so that a repeated message is signed only once. The
   * list is short, and so faster than a `Map`.
   */
  #lastSigned: SignedEntry | null = null;

  constructor(signer: Signer) {
    this.#signer = signer;
  }

  /** `message` with all its statements signed, inner ones first; the same object if there is nothing to sign. */
  sign<M>(message: M): MaybePromise<M> {
    if (typeof message !== 'object' || message === null) return message;
    const known = this.#signedBefore(message);
    if (known !== null) return known as MaybePromise<M>;
    const signed = this.#signIn(message);
    if (signed !== message) this.#remember(message, signed as MaybePromise<object>);
    return signed;
  }

  /** Clears the cache of signed messages at the end of the replica's turn. */
  endTurn(): void {
    this.#lastSigned = null;
  }

  #signedBefore(original: object): MaybePromise<object> | null {
    for (let at = this.#lastSigned; at; at = at.before)
      if (at.original === original) return at.signed;
    return null;
  }

  #remember(original: object, signed: MaybePromise<object>): void {
    this.#lastSigned = { original, signed, before: this.#lastSigned };
  }

  #signIn<T>(value: T): MaybePromise<T> {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return this.#signList(value) as MaybePromise<T>;
    if (isSignedRequest(value)) return value;
    if (!isSigned(value)) return this.#signParts(value);
    // If a statement is already signed, so are all statements nested in it.
    if (value.signature !== notYetSigned) return value;
    return this.#signStatement(value) as MaybePromise<T>;
  }

  #signStatement(statement: Signed): MaybePromise<Signed> {
    const known = this.#signedBefore(statement);
    if (known !== null) return known as MaybePromise<Signed>;
    const { body, signer, share } = statement;
    if (signer !== this.#signer.self) throw new Error(`a core made a statement of ${signer}`);
    const whole = this.#signParts(body);
    const signed = isPromise(whole)
      ? whole.then((later) => this.#signer.sign(later, share))
      : this.#signer.sign(whole, share);
    this.#remember(statement, signed);
    return signed;
  }

  /** Signs the statements in `list`. Returns a copy, or `list` itself if nothing needed signing. */
  #signList(list: readonly unknown[]): MaybePromise<readonly unknown[]> {
    const signed = list.map((part) => this.#signIn(part));
    if (signed.every((part, i) => part === list[i])) return list;
    return signed.some(isPromise) ? Promise.all(signed) : signed;
  }

  /** Signs the statements in the fields of `whole`. Returns a copy, or `whole` itself if nothing needed signing. */
  #signParts<T extends object>(whole: T): MaybePromise<T> {
    let copy: T | null = null;
    let later: Promise<void>[] | null = null;
    // `for … in` avoids allocating an array of keys. It is safe, because messages have no inherited fields.
    for (const key in whole) {
      const part = whole[key];
      if (typeof part !== 'object') continue;
      const signed = this.#signIn(part);
      if (signed === part) continue;
      copy ??= { ...whole };
      if (isPromise(signed)) (later ??= []).push(putLater(copy, key, signed));
      else copy[key] = signed;
    }
    const signed = copy ?? whole;
    return later ? afterAll(later, signed) : signed;
  }
}

// This helper is a separate function, because a closure inside the signing loops would slow every iteration.
async function putLater<T, K extends keyof T>(
  into: T,
  key: K,
  signed: Promise<T[K]>,
): Promise<void> {
  into[key] = await signed;
}

async function afterAll<T>(parts: readonly Promise<void>[], whole: T): Promise<T> {
  await Promise.all(parts);
  return whole;
}
