/**
 * The one way to ask another tab and to wait for its answer. Any tab may be gone, slow or hostile, so each request
 * has a limit, and takes one answer. The guard refuses answers to no request before they are unpacked (guard/message-table.ts).
 */
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

/** A request to another tab. Set at least one of `waitMs`, `until` and `signal`; the earliest ends the request. */
export interface PeerRequest<Answer> {
  /** Sends the request. It is called once. */
  readonly send: () => void;
  /** Whether an answer belongs to this request, and not to an earlier one. If absent, every answer is accepted. */
  readonly accepts?: (answer: Answer) => boolean;
  /** How long to wait for this answer, in ms. */
  readonly waitMs?: number;
  /** An absolute deadline on the clock, which a series of requests can share. After it, nothing is sent. */
  readonly until?: number;
  readonly signal?: AbortSignal | undefined;
}

interface PendingRequest<Key, Answer> extends PeerRequest<Answer> {
  readonly key: Key;
  readonly end: (answer: Answer | null) => void;
  limitTimer: TimerHandle | null;
}

/** The pending requests of one kind. A key says who or what is asked for: a member, or a digest. */
export class PeerRequests<Key, Answer> {
  readonly #clock: Clock;
  readonly #open = new Set<PendingRequest<Key, Answer>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves to the first accepted answer under `key`; to `null` if a limit comes first. Never rejects. */
  ask(key: Key, request: PeerRequest<Answer>): Promise<Answer | null> {
    const { signal, until = Infinity } = request;
    if (signal?.aborted || until <= this.#clock.now()) return Promise.resolve(null);
    return new Promise((resolve) => {
      const giveUp = (): void => open.end(null);
      const open: PendingRequest<Key, Answer> = {
        ...request,
        key,
        limitTimer: null,
        end: (answer) => {
          this.#open.delete(open);
          this.#clear(open.limitTimer);
          signal?.removeEventListener('abort', giveUp);
          resolve(answer);
        },
      };
      this.#open.add(open);
      signal?.addEventListener('abort', giveUp);
      this.#startLimit(open);
      request.send();
    });
  }

  /** Ends the pending requests under `key` that accept `answer`. Without one, it does nothing. */
  answer(key: Key, answer: Answer): void {
    for (const open of this.#open) {
      if (open.key === key && (open.accepts?.(answer) ?? true)) open.end(answer);
    }
  }

  /** Whether a request is pending under `key`. A receiver can skip the costly check of an unsolicited answer. */
  isOpen(key: Key): boolean {
    return [...this.#open].some((open) => open.key === key);
  }

  /** Gives each pending request its whole `waitMs` again, but no time after its `until`. */
  prolong(): void {
    for (const open of this.#open) this.#startLimit(open);
  }

  #startLimit(open: PendingRequest<Key, Answer>): void {
    const { waitMs = Infinity, until = Infinity } = open;
    const ms = Math.min(waitMs, until - this.#clock.now());
    this.#clear(open.limitTimer);
    if (ms < Infinity) open.limitTimer = this.#clock.setTimeout(() => open.end(null), ms);
  }

  #clear(timer: TimerHandle | null): void {
    if (timer !== null) this.#clock.clear(timer);
  }
}
