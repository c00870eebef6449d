/** Who waits for the lock, by its own report. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PrinterStatusBoard } from './messages.ts';

/** A waiter says so every two seconds. After this many ms of silence, it no longer counts. */
const silentMsMax = 5_000;

export class LockWaiterTracker {
  /** In the order in which they began to wait. */
  readonly #waiters = new Map<
    MemberId,
    { readonly receivedAt: number; readonly takesAt: number }
  >();

  /** @param waitsMs see `PrintRequest` */
  record(member: MemberId, waitsMs: number | undefined, now: number): void {
    if (waitsMs === undefined) this.#waiters.delete(member);
    else this.#waiters.set(member, { receivedAt: now, takesAt: now + waitsMs });
  }

  at(now: number): PrinterStatusBoard['waiting'] {
    for (const [member, { receivedAt }] of this.#waiters) {
      if (now - receivedAt > silentMsMax) this.#waiters.delete(member);
    }
    const [oldest] = this.#waiters;
    if (!oldest) return null;
    const [first, { takesAt }] = oldest;
    return { first, count: this.#waiters.size, leftMs: Math.round(Math.max(0, takesAt - now)) };
  }
}
