/** The rules on which the safety of the lock and of the printer depends. `testing/bugs.ts` replaces them one by one. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { freeText, heldText, type Held } from './text.ts';

/** A text of the key, and since when this program has seen it without a change, by its own clock. */
export interface Sighting {
  readonly text: string | null;
  readonly since: Ticks;
}

export interface LockRules {
  takeCommand(key: string, seen: string | null, held: Held): ProgramCommand;
  renewed(held: Held): Held;
  releaseCommand(key: string, held: Held): ProgramCommand;
  /** The end of the lease that a successful take or renewal gives, by the holder's clock. */
  leaseEnd(command: { readonly sentAt: Ticks; readonly answeredAt: Ticks }, ttl: Ticks): Ticks;
  sighted(before: Sighting | null, text: string | null, now: Ticks): Sighting;
  /** `highest`: the highest token that the printer knows. */
  passesFence(token: number, highest: number): boolean;
}

export const lockRules: LockRules = {
  // LK1, LK2: of all who have seen the same text, only one can replace it.
  takeCommand: (key, seen, held) => ({ op: 'cas', key, expected: seen, value: heldText(held) }),

  // LK3: a waiter has no other sign of life than a new text.
  renewed: (held) => ({ ...held, beat: held.beat + 1 }),

  // LK6: the key keeps the token, so that the next one is higher.
  releaseCommand: (key, held) => ({
    op: 'cas',
    key,
    expected: heldText(held),
    value: freeText(held.token),
  }),

  // LK4: nobody can see the text before it was sent, so no waiter starts its T earlier. The fifth that is left over allows
  // for clocks that differ a little.
  leaseEnd: ({ sentAt }, ttl) => sentAt + 0.8 * ttl,

  // LK5: another text restarts the wait.
  sighted: (before, text, now) => (before?.text === text ? before : { text, since: now }),

  // LK10: all lines of one page have the same token.
  passesFence: (token, highest) => token >= highest,
};
