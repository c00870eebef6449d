/** Tracks the clients that report that they are waiting for the lock. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PrinterStatusBoard } from './messages.ts';

/** A waiter is dropped after this many ms without a report. It normally reports every two seconds. */
const silentMsMax = 5_000;

export class LockWaiterTracker {
  /** The members who wait for the lock, in the order in which they began to wait. */
  readonly #waiters = new Map<
    MemberId,
    { readonly receivedAt: number; readonly takesAt: number }
  >();

  /** Records that `member` will take over the lock in `waitsMs`, or with `undefined` that it does not wait. */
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
