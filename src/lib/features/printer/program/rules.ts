/** The rules on which the safety of the lock and of the printer depends. `faults/bugs.ts` replaces them one by one. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { encodeFreeLock, encodeHeldLock, type HeldLock } from './lock-encoding.ts';

/** The lock key's observed value, and the local time since which it has been unchanged. */
export interface LockObservation {
  readonly text: string | null;
  readonly since: Ticks;
}

export interface LockRules {
  takeCommand(key: string, observed: string | null, held: HeldLock): ProgramCommand;
  renewed(held: HeldLock): HeldLock;
  releaseCommand(key: string, held: HeldLock): ProgramCommand;
  /** The end of the lease that a successful take or renewal gives, by the holder's clock. */
  leaseEnd(command: { readonly sentAt: Ticks; readonly answeredAt: Ticks }, ttl: Ticks): Ticks;
  observe(before: LockObservation | null, text: string | null, now: Ticks): LockObservation;
  /** Whether the printer accepts a line with `token`, if `highest` is the highest token that it knows. */
  passesFence(token: number, highest: number): boolean;
}

export const lockRules: LockRules = {
  // A `cas`, so that only one of the waiters that saw the same value gets the lock (LK1, LK2).
  takeCommand: (key, observed, held) => ({
    op: 'cas',
    key,
    expected: observed,
    value: encodeHeldLock(held),
  }),

  // Each renewal changes the value, since only a change tells waiters that the holder is alive (LK3).
  renewed: (held) => ({ ...held, beat: held.beat + 1 }),

  // A released lock keeps its token, so that the next holder gets a higher one (LK6).
  releaseCommand: (key, held) => ({
    op: 'cas',
    key,
    expected: encodeHeldLock(held),
    value: encodeFreeLock(held.token),
  }),

  // The lease counts from the send time, because no waiter can start its timeout earlier (LK4). It lasts 80 % of the
  // time to live; the rest is a margin for clock drift.
  leaseEnd: ({ sentAt }, ttl) => sentAt + 0.8 * ttl,

  // Any change of the value restarts the waiter's timeout (LK5).
  observe: (before, text, now) => (before?.text === text ? before : { text, since: now }),

  // An equal token passes too, because all lines of one page carry the same token (LK10).
  passesFence: (token, highest) => token >= highest,
};
