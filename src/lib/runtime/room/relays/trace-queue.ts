/**
 * Batches of trace on their way to other screens. A batch leaves when its link is idle: when it would send a trace at
 * once. Until then it waits here, so that no screen misses an election because of a moment's traffic. A link that stays
 * busy gets only the newest batch of each author, now and then: nobody should seem silent because others write.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { MeshTransport, FrameSection } from '#runtime/mesh/transport.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

/** At most this many batches of one author wait for one link. When one more comes, only that one is kept. */
export const queuedTraceBatchesMax = 4;
/** After this long, in ms, even a busy link gets the newest batch of each author. */
export const traceWaitMsMax = 1_000;
/** How often to check whether a link is idle, in ms. */
const pollMs = 50;

interface Batch {
  readonly section: FrameSection;
  /** The member whose replica produced this batch of trace. */
  readonly of: MemberId;
  readonly at: number;
}

export class TraceQueue {
  readonly #mesh: Pick<MeshTransport, 'idle' | 'send'>;
  readonly #clock: Clock;
  readonly #waiting = new Map<MemberId, readonly Batch[]>();
  #timer: TimerHandle | null = null;

  constructor(mesh: Pick<MeshTransport, 'idle' | 'send'>, clock: Clock) {
    this.#mesh = mesh;
    this.#clock = clock;
  }

  /** Sends `section`, a trace of `of`, to each of `to` as soon as its link is idle. */
  add(to: readonly MemberId[], section: FrameSection, of: MemberId): void {
    const batch = { section, of, at: this.#clock.now() };
    for (const peer of to) {
      const waiting = this.#waiting.get(peer) ?? [];
      const isFull = waiting.filter((one) => one.of === of).length >= queuedTraceBatchesMax;
      const kept = isFull ? waiting.filter((one) => one.of !== of) : waiting;
      this.#waiting.set(peer, [...kept, batch]);
    }
    this.#deliver();
  }

  #deliver(): void {
    const oldest = this.#clock.now() - traceWaitMsMax;
    for (const [peer, waiting] of this.#waiting) {
      const isFree = this.#mesh.idle(peer);
      if (!isFree && waiting.every(({ at }) => at > oldest)) continue;
      this.#waiting.delete(peer);
      const newest = new Map(waiting.map((batch) => [batch.of, batch]));
      const leaving = isFree ? waiting : [...newest.values()];
      this.#mesh.send(
        peer,
        leaving.map(({ section }) => section),
      );
    }
    if (this.#waiting.size === 0 || this.#timer !== null) return;
    this.#timer = this.#clock.setTimeout(() => this.#poll(), pollMs);
  }

  #poll(): void {
    this.#timer = null;
    this.#deliver();
  }
}
