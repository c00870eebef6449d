/** What happens in a run of Twins: which replica has a twin, who leads when, and how each view is split. */
import type { SeededRandom } from '#runtime/simulator/random.ts';

export interface TwinsScenario {
  /** The order in which they lead: a permutation of 0 to 3. */
  readonly order: readonly number[];
  /** Views in a row that each leads. */
  readonly keeps: number;
  /** The replica that has a twin: a number of `order`. */
  readonly twinned: number;
  /** For view 1, 2 …: bit i is the side of instance i. Instance 4 is the twin. */
  readonly splits: readonly number[];
  readonly pacemaker: Pacemaker;
}

/**
 * - `certified`: the protocol's own, in which timeouts come with the certificates that they name
 * - `bare`: as in the paper, where a pacemaker proves nothing: all enter each view at once, and only the lock keeps
 *   them together
 */
export type Pacemaker = 'certified' | 'bare';

/** All ways to split five in two: instance 0 is on side 0, and at least one is on side 1. */
const allSplits: readonly number[] = Array.from({ length: 15 }, (_, i) => 2 * (i + 1));

/** Every sequence of `views` splits. */
export function* everySplitSequence(views: number): Generator<readonly number[], void> {
  if (views === 0) return yield [];
  for (const first of allSplits) {
    for (const rest of everySplitSequence(views - 1)) yield [first, ...rest];
  }
}

/**
 * A scenario of 8 to 12 views with any order of leaders and any replica twinned. At most four splits repeat, so that
 * each side can continue where it was.
 */
export function randomTwinsScenario(random: SeededRandom, pacemaker: Pacemaker): TwinsScenario {
  const drawn = Array.from({ length: random.between(2, 4) }, () => random.pick(allSplits));
  const order = random.shuffle([0, 1, 2, 3]);
  const keeps = random.chance(250) ? 2 : 1;
  const twinned = random.between(0, 3);
  const views = random.between(8, 12);
  const splits = Array.from({ length: views }, () => random.pick(drawn));
  return { order, keeps, twinned, splits, pacemaker };
}
