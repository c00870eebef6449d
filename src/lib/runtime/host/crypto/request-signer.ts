/** Signs a client's requests, each only once: a retry has the same bytes. */
import {
  isQuery,
  type ClientMessage,
  type ClientRequest,
} from '#protocols/shared/contract/service/client.ts';
import { isPromise, type MaybePromise, type Signer } from './signer.ts';

export class RequestSigner {
  readonly #signer: Signer;
  /** The cache of signed requests. Its key is the request object, which the client's core keeps until the answer. */
  readonly #signed = new WeakMap<ClientRequest, MaybePromise<ClientMessage>>();

  constructor(signer: Signer) {
    this.#signer = signer;
  }

  /** The same messages in the same order, with signed requests. */
  sign(messages: readonly ClientMessage[]): MaybePromise<readonly ClientMessage[]> {
    const signed = messages.map((message) => (isQuery(message) ? message : this.#sign(message)));
    return signed.some(isPromise) ? Promise.all(signed) : (signed as ClientMessage[]);
  }

  #sign(request: ClientRequest): MaybePromise<ClientMessage> {
    let signed = this.#signed.get(request);
    if (!signed) {
      signed = this.#signer.signRequest(request);
      this.#signed.set(request, signed);
    }
    return signed;
  }
}
