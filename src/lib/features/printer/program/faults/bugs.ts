/** Classic mistakes in a lock. Each replaces one rule. */
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { lockRules, type LockRules } from '../rules.ts';
import { encodeFreeLock, encodeHeldLock } from '../lock-encoding.ts';

export interface LockBug {
  readonly name: string;
  /** The id of the invariant that this bug violates. */
  readonly breaks: string;
  readonly rules: LockRules;
}

const bug = (name: string, breaks: string, wrong: Partial<LockRules>): LockBug => ({
  name,
  breaks,
  rules: { ...lockRules, ...wrong },
});

/** Casts a `put` or a `delete` to a `ProgramCommand`. A take or a release may use neither, and two bugs show why. */
const forbidden = (command: object): ProgramCommand => command as ProgramCommand;

export const lockBugs: readonly LockBug[] = [
  bug('lease-from-answer', 'LKI2', { leaseEnd: ({ answeredAt }, ttl) => answeredAt + 0.8 * ttl }),
  bug('lease-without-margin', 'LKI2', { leaseEnd: ({ sentAt }, ttl) => sentAt + ttl }),
  bug('take-by-put', 'LKI1', {
    takeCommand: (key, _, held) => forbidden({ op: 'put', key, value: encodeHeldLock(held) }),
  }),
  bug('release-deletes', 'LKI1', { releaseCommand: (key) => forbidden({ op: 'delete', key }) }),
  bug('release-shrinks-text', 'LKI8', {
    releaseCommand: (key, held) => ({
      op: 'cas',
      key,
      expected: encodeHeldLock(held),
      value: encodeFreeLock(held.token).trim(),
    }),
  }),
  bug('same-beat', 'LKI2', { renewed: (held) => held }),
  bug('wait-never-restarts', 'LKI2', {
    observe: (before, text, now) =>
      before?.text === text ? before : { text, since: before?.since ?? now },
  }),
  bug('fence-refuses-equal', 'LK10', { passesFence: (token, highest) => token > highest }),
];
