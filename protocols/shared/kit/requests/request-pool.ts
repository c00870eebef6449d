/**
 * The pool of pending requests, with fair queuing (K11). Each member with a grant has its own quota, and all other keys
 * have one in common (`contract/service/rights.ts`). The quotas are served round-robin, so Sybil identities gain nothing.
 */
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type QuotaId, commonQuota } from '#protocols/shared/contract/service/rights.ts';
import type { Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { NumberTable } from '../collections/number-table.ts';

/** Identifies a request among those of all clients. */
type RequestId = Pick<ClientRequest, 'client' | 'seq'>;
type Batches = readonly (readonly RequestId[])[];

type OutcomeLookup = Pick<Service, 'outcomeOf'>;
export type QuotaLookup = Pick<Service, 'quotaOf'>;

interface UnansweredOptions<R> {
  /** Batches whose requests are left out. */
  readonly excluded?: Batches;
  /** Called with each request that was removed because it has an outcome. */
  readonly onAnswered?: (request: R, outcome: RequestOutcome) => void;
}

/**
 * Whether a pool of `total` requests admits another one for `quota`, which has `pending` of them. A member may use a
 * fixed fraction of the space that the others leave free, and may always have one request.
 */
export function hasRoomInPool(quota: QuotaId, pending: number, total: number): boolean {
  if (quota === commonQuota) return pending < limits.commonQuota.requestsWaitingMax;
  const freeCapacity = limits.requestsWaitingMax - (total - pending);
  return pending === 0 || pending < freeCapacity * limits.poolFractionMax;
}

/** A request in the list of its quota. A deleted one keeps `next`, so that an iteration can go on from it. */
interface QueueNode<R> {
  readonly request: R;
  previous: QueueNode<R> | null;
  next: QueueNode<R> | null;
  isDeleted: boolean;
}

/** The requests of one quota, oldest first. A linked list, because a `Set` takes several times as long. */
interface QuotaQueue<R> {
  readonly quota: QuotaId;
  first: QueueNode<R> | null;
  last: QueueNode<R> | null;
  size: number;
}

interface ClientRequests<R> {
  /** The client's queue. It is chosen only while nothing is pending, so a new grant never moves requests. */
  queue: QuotaQueue<R>;
  readonly pending: NumberTable<QueueNode<R>>;
}

export class RequestPool<R extends RequestId = SignedRequest> {
  /** The queues that are not empty. The one whose turn is next comes first. */
  readonly #queues = new Map<QuotaId, QuotaQueue<R>>();
  /** The pending requests by client, then by `seq`. A combined string key would be slow to build and hash. */
  readonly #requestsByClient = new Map<ClientId, ClientRequests<R>>();
  /** The client that most recently ran out of pending requests. Its table is kept, to be reused by its next batch. */
  #idleClient: ClientId | null = null;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get({ client, seq }: RequestId): R | undefined {
    return this.#requestsByClient.get(client)?.pending.get(seq)?.request;
  }

  has(id: RequestId): boolean {
    return this.get(id) !== undefined;
  }

  hasRoomFor({ client }: RequestId, quotas: QuotaLookup): boolean {
    const known = this.#requestsByClient.get(client);
    const { quota, size } = known?.pending.size ? known.queue : this.#queueOf(client, quotas);
    return hasRoomInPool(quota, size, this.#size);
  }

  /** Adds `request` unless it is already pending. The caller must check {@link hasRoomFor} first. */
  add(request: R, quotas: QuotaLookup): void {
    const { queue, pending } = this.#ensureClient(request.client, quotas);
    if (pending.has(request.seq)) return;
    const entry: QueueNode<R> = { request, previous: queue.last, next: null, isDeleted: false };
    pending.set(request.seq, entry);
    if (queue.last) queue.last.next = entry;
    else queue.first = entry;
    queue.last = entry;
    if (queue.size++ === 0) this.#queues.set(queue.quota, queue);
    this.#size++;
  }

  /** Removes the request, and returns it if it was pending. Its quota moves to the end of the round-robin order. */
  delete(id: RequestId): R | undefined {
    const request = this.#remove(id);
    if (request) this.endTurnOf(id);
    return request;
  }

  /**
   * The oldest request of each quota, then the second of each, and so on. The caller may delete requests meanwhile.
   *
   * @param excluded batches whose requests are left out
   */
  roundRobin(excluded: Batches = []): Generator<R> {
    return this.#inTurns(excluded, () => true);
  }

  /**
   * {@link roundRobin}, but removes the requests that have an outcome: they executed, or they never will. They cost no
   * turn, or a member with many of them would wait one round for each.
   */
  unanswered(
    service: OutcomeLookup,
    { excluded = [], onAnswered }: UnansweredOptions<R> = {},
  ): Generator<R> {
    return this.#inTurns(excluded, (request) => {
      const outcome = service.outcomeOf(request);
      if (outcome === null) return true;
      this.#remove(request);
      onAnswered?.(request, outcome);
      return false;
    });
  }

  /** Deletes all requests that have an outcome. */
  deleteAnswered(service: OutcomeLookup): void {
    for (const request of this.roundRobin()) {
      if (service.outcomeOf(request) !== null) this.delete(request);
    }
  }

  /** Moves the quota of a request that is pending, or was just removed, to the end of the round-robin order. */
  endTurnOf({ client }: RequestId): void {
    if (this.#queues.size === 1) return;
    const queue = this.#requestsByClient.get(client)?.queue;
    if (queue?.size && this.#queues.delete(queue.quota)) this.#queues.set(queue.quota, queue);
  }

  holdsAnyOf(quota: QuotaId): boolean {
    return this.#queues.has(quota);
  }

  deleteAllOf(quota: QuotaId): void {
    for (let entry = this.#queues.get(quota)?.first; entry; entry = entry.next) {
      this.delete(entry.request);
    }
  }

  /** If a request is left out or not wanted, the next one of the same quota gets its turn. */
  *#inTurns(excluded: Batches, isWanted: (request: R) => boolean): Generator<R> {
    const leftOut = excluded.length > 0 && new Set(excluded.flat().map((id) => this.get(id)));
    const isSkipped = ({ request, isDeleted }: QueueNode<R>): boolean =>
      isDeleted || (leftOut && leftOut.has(request)) || !isWanted(request);
    // The next entry of each quota. One that has had its turn goes to the end.
    const cursors = [...this.#queues.values()].map(({ first }) => first);
    for (let i = 0; i < cursors.length; i++) {
      let entry = cursors[i] ?? null;
      while (entry && isSkipped(entry)) entry = entry.next;
      if (!entry) continue;
      yield entry.request;
      cursors.push(entry.next);
    }
  }

  /** Like {@link delete}, but the quota keeps its place. */
  #remove({ client, seq }: RequestId): R | undefined {
    const session = this.#requestsByClient.get(client);
    const entry = session?.pending.get(seq);
    if (!session || !entry) return undefined;
    const { queue, pending } = session;
    pending.delete(seq);
    if (pending.size === 0) this.#markClientIdle(client);
    unlink(queue, entry);
    this.#size--;
    if (queue.size === 0) this.#queues.delete(queue.quota);
    return entry.request;
  }

  #queueOf(client: ClientId, quotas: QuotaLookup): QuotaQueue<R> {
    const quota = quotas.quotaOf(client);
    return this.#queues.get(quota) ?? { quota, first: null, last: null, size: 0 };
  }

  #ensureClient(client: ClientId, quotas: QuotaLookup): ClientRequests<R> {
    const known = this.#requestsByClient.get(client);
    if (known) {
      if (known.pending.size === 0) known.queue = this.#queueOf(client, quotas);
      return known;
    }
    const requests = {
      queue: this.#queueOf(client, quotas),
      pending: new NumberTable<QueueNode<R>>(),
    };
    this.#requestsByClient.set(client, requests);
    return requests;
  }

  #markClientIdle(client: ClientId): void {
    const before = this.#idleClient;
    this.#idleClient = client;
    if (before === null || before === client) return;
    if (this.#requestsByClient.get(before)?.pending.size === 0)
      this.#requestsByClient.delete(before);
  }
}

function unlink<R>(queue: QuotaQueue<R>, entry: QueueNode<R>): void {
  const { previous, next } = entry;
  if (previous) previous.next = next;
  else queue.first = next;
  if (next) next.previous = previous;
  else queue.last = previous;
  entry.isDeleted = true;
  queue.size--;
}
