/** The rules on which the safety of the lock and of the printer depends. `faults/bugs.ts` replaces them one by one. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { encodeFreeLock, encodeHeldLock, type HeldLock } from './lock-encoding.ts';

/** A text of the key, and since when this program has seen it without a change, by its own clock. */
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
  /** `highest`: the highest token that the printer knows. */
  passesFence(token: number, highest: number): boolean;
}

export const lockRules: LockRules = {
  // LK1, LK2: of all who have seen the same text, only one can replace it.
  takeCommand: (key, observed, held) => ({
    op: 'cas',
    key,
    expected: observed,
    value: encodeHeldLock(held),
  }),

  // LK3: a waiter has no other sign of life than a new text.
  renewed: (held) => ({ ...held, beat: held.beat + 1 }),

  // LK6: the key keeps the token, so that the next one is higher.
  releaseCommand: (key, held) => ({
    op: 'cas',
    key,
    expected: encodeHeldLock(held),
    value: encodeFreeLock(held.token),
  }),

  // LK4: nobody can see the text before it was sent, so no waiter starts its T earlier. The fifth that is left over allows
  // for clocks that differ a little.
  leaseEnd: ({ sentAt }, ttl) => sentAt + 0.8 * ttl,

  // LK5: another text restarts the wait.
  observe: (before, text, now) => (before?.text === text ? before : { text, since: now }),

  // LK10: all lines of one page have the same token.
  passesFence: (token, highest) => token >= highest,
};
