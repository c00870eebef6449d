/**
 * The requests that a replica knows and has not executed. K11: every member has a share of the pool, and the
 * members take turns. All client sessions of a member use the same share, so further sessions bring it nothing.
 */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/client.ts';
import { type ClientId, type MemberId, ownerOf } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Service } from '#protocols/shared/contract/service.ts';
import { NumberTable } from '../collections/number-table.ts';

/** Identifies a request among those of all clients. */
type Name = Pick<ClientRequest, 'client' | 'seq'>;

type Outcomes = Pick<Service, 'outcomeOf'>;

interface ClientRequests<R> {
  readonly owner: MemberId;
  readonly held: NumberTable<R>;
}

export class RequestPool<R extends Name = SignedRequest> {
  /** The requests of each member, oldest first. The member whose turn is next comes first. */
  readonly #shares = new Map<MemberId, Set<R>>();
  /** By client and number: a combined string would be built and hashed several times for each request. */
  readonly #clients = new Map<ClientId, ClientRequests<R>>();
  /** The client whose last request left most recently. It keeps its table, which its next batch would grow again. */
  #idle: ClientId | null = null;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get({ client, seq }: Name): R | undefined {
    return this.#clients.get(client)?.held.get(seq);
  }

  has(name: Name): boolean {
    return this.get(name) !== undefined;
  }

  /** A member may fill a fixed part of the places that the others leave free. So no member takes the last places. */
  hasRoomFor({ client }: Name): boolean {
    const owner = this.#clients.get(client)?.owner ?? ownerOf(client);
    const held = this.#shares.get(owner)?.size ?? 0;
    const leftByOthers = limits.requestsWaitingMax - (this.#size - held);
    return held < leftByOthers * limits.requestsShareMax;
  }

  /** Does nothing if the request waits already. The caller asks {@link hasRoomFor} first. */
  add(request: R): void {
    const { owner, held } = this.#clients.get(request.client) ?? this.#open(request.client);
    if (held.has(request.seq)) return;
    held.set(request.seq, request);
    const share = this.#shares.get(owner);
    if (share) share.add(request);
    else this.#shares.set(owner, new Set([request]));
    this.#size++;
  }

  /** The member of the request has had its turn, so it goes behind the others. */
  delete({ client, seq }: Name): void {
    const session = this.#clients.get(client);
    const request = session?.held.get(seq);
    if (!session || !request) return;
    const { owner, held } = session;
    held.delete(seq);
    if (held.size === 0) this.#becomeIdle(client);
    const share = this.#shares.get(owner) as Set<R>;
    share.delete(request);
    this.#size--;
    // A member that is alone is the last already.
    if (share.size > 0 && this.#shares.size === 1) return;
    this.#shares.delete(owner);
    if (share.size > 0) this.#shares.set(owner, share);
  }

  /**
   * The oldest request of each member, then the second of each, and so on. The caller may delete requests meanwhile.
   *
   * @param without batches whose requests are left out
   */
  *inTurn(without: readonly (readonly Name[])[] = []): Generator<R> {
    const leftOut = new Set(without.flat().map((name) => this.get(name)));
    const turns = new Set([...this.#shares.values()].map((share) => share.values()));
    while (turns.size > 0) {
      for (const rest of turns) {
        let next = rest.next();
        while (!next.done && leftOut.has(next.value)) next = rest.next();
        if (next.done) turns.delete(rest);
        else yield next.value;
      }
    }
  }

  /** {@link inTurn}, but deletes the requests that have an outcome: they executed, or their client gave them up. */
  *unanswered(service: Outcomes, without: readonly (readonly Name[])[] = []): Generator<R> {
    for (const request of this.inTurn(without)) {
      if (service.outcomeOf(request) === null) yield request;
      else this.delete(request);
    }
  }

  /** Deletes all requests that have an outcome. */
  deleteAnswered(service: Outcomes): void {
    for (const request of this.inTurn()) {
      if (service.outcomeOf(request) !== null) this.delete(request);
    }
  }

  #open(client: ClientId): ClientRequests<R> {
    const requests = { owner: ownerOf(client), held: new NumberTable<R>() };
    this.#clients.set(client, requests);
    return requests;
  }

  #becomeIdle(client: ClientId): void {
    const before = this.#idle;
    this.#idle = client;
    if (before === null || before === client) return;
    if (this.#clients.get(before)?.held.size === 0) this.#clients.delete(before);
  }
}
