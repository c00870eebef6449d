/** CS30 and longer: Twins in lock step. `npm run lab -- hotstuff-twins` plays more of them. */
import { describe, expect, test } from 'vitest';
import { genesisDigest } from '#protocols/hotstuff/certificates.ts';
import * as chained from '#protocols/hotstuff/chained.ts';
import { committedBy as committedByTwo } from '#protocols/hotstuff/jolteon.ts';
import type { Rules } from '#protocols/hotstuff/rules.ts';
import { withBarePacemaker, twinsVariants, playTwins } from './campaign.ts';
import { TwinsRun } from './lockstep.ts';
import { everySplitSequence } from './scenario.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { nonEmpty } from '../../../setup/present.ts';

const minutes = 60_000;

/** A view has 15 splits. At the quick size, each split lasts for two views. */
const { viewsPerSplit, sequences, commitsMin } = bySuiteSize({
  quick: { viewsPerSplit: 2, sequences: 225, commitsMin: 10 },
  full: { viewsPerSplit: 1, sequences: 50_625, commitsMin: 1_000 },
});

/** The split with instances 1 and 4 exchanged. */
const exchanged = (split: number): number =>
  (split & 0b01101) | ((split & 0b00010) << 3) | ((split & 0b10000) >> 3);

test(
  `[CS30] four replicas, one of them twice and leading first, two sides, four views: all ${sequences} are safe`,
  { timeout: 15 * minutes },
  () => {
    let count = 0;
    let conflicts = 0;
    let commits = 0;
    const leading = { order: [0, 1, 2, 3], keeps: 1, twinned: 1, pacemaker: 'certified' } as const;
    // Each replica copies its rules, and copying a module is slow.
    const rules = { ...chained };
    for (const sequence of everySplitSequence(4 / viewsPerSplit)) {
      const splits = sequence.flatMap((split) => Array<number>(viewsPerSplit).fill(split));
      // If the two twins change places, everything else stays the same. So half of the pairs are enough.
      const one = splits.join();
      const other = splits.map(exchanged).join();
      if (other < one) continue;
      const ending = new TwinsRun(rules, { ...leading, splits }).run();
      count += one === other ? 1 : 2;
      if (ending.conflict) conflicts++;
      if (ending.committed > 0) commits++;
    }
    expect({ count, conflicts }).toEqual({ count: sequences, conflicts: 0 });
    expect(commits).toBeGreaterThan(commitsMin);
  },
);

describe('8 to 12 views, sampled', () => {
  test.each(['hotstuff', 'basichotstuff', 'jolteon'] as const)(
    '[CI1] [HI1] %s: safe under each of its pacemakers, and blocks are committed',
    (name) => {
      for (const variant of nonEmpty(twinsVariants[name])) {
        const seeds = bySuiteSize({ quick: 50, full: 400 });
        const { divergences, commits } = playTwins([variant], [1, seeds]);
        expect(divergences).toEqual([]);
        expect(commits).toBeGreaterThan(seeds / 5);
      }
    },
  );

  test.each<[string, Partial<Rules>]>([
    ['[C3] no lock is asked for', { mayVote: () => true }],
    ['[C5] no lock is ever set', { lockedBy: () => ({ view: 0, block: genesisDigest }) }],
    ['[C6] gaps do not matter', { committedBy: (certified) => certified.parent?.parent ?? null }],
    ['[C6] two chains commit under the lock of three', { committedBy: committedByTwo }],
  ])('where timeouts prove nothing and %s, two commits conflict', (_name, wrong) => {
    const among = [withBarePacemaker({ ...chained, ...wrong })];
    const seeds = Array.from({ length: 2_000 }, (_, i) => i + 1);
    expect(seeds.some((seed) => playTwins(among, [seed, seed]).divergences.length > 0)).toBe(true);
  });
});
