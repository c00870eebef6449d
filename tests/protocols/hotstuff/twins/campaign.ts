/** Many scenarios of Twins, each drawn from a seed of its own. */
import { withPaperPacemaker } from '#protocols/hotstuff/faults/bugs.ts';
import * as basic from '#protocols/hotstuff/basic.ts';
import * as chained from '#protocols/hotstuff/chained.ts';
import * as jolteon from '#protocols/hotstuff/jolteon.ts';
import type { Rules } from '#protocols/hotstuff/rules.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { TwinsRun } from './lockstep.ts';
import { randomTwinsScenario, type Pacemaker } from './scenario.ts';

/** A rule set, and the pacemaker that it is played with. */
export interface TwinsVariant {
  readonly rules: Rules;
  readonly pacemaker: Pacemaker;
}

const certified = (rules: Rules): TwinsVariant => ({ rules, pacemaker: 'certified' });
/** A rule set with timeouts that prove nothing. */
export const withBarePacemaker = (rules: Rules): TwinsVariant => ({
  rules: withPaperPacemaker(rules),
  pacemaker: 'bare',
});

/** By the registry's name; the seeds take turns. Jolteon is unsafe with a bare pacemaker: its timeouts are its lock. */
export const twinsVariants = {
  hotstuff: [certified(chained), withBarePacemaker(chained)],
  basichotstuff: [certified(basic), withBarePacemaker(basic)],
  jolteon: [certified(jolteon)],
} as const satisfies Record<string, readonly TwinsVariant[]>;

/** The results of some seeds. */
export interface TwinsTally {
  scenarios: number;
  /** Of these, how many committed anything. */
  commits: number;
  /** The seeds in which honest replicas committed different blocks. */
  readonly divergences: number[];
}

export const emptyTwinsTally = (): TwinsTally => ({ scenarios: 0, commits: 0, divergences: [] });

/** Plays seeds `first` to `last`. */
export function playTwins(
  among: readonly TwinsVariant[],
  [first, last]: readonly [first: number, last: number],
): TwinsTally {
  const tally = emptyTwinsTally();
  for (let seed = first; seed <= last; seed++) {
    const { rules, pacemaker } = among[seed % among.length] as TwinsVariant;
    const scenario = randomTwinsScenario(new SeededRandom(seed, 'twins'), pacemaker);
    const { conflict, committed } = new TwinsRun(rules, scenario).run();
    tally.scenarios++;
    if (committed > 0) tally.commits++;
    if (conflict) tally.divergences.push(seed);
  }
  return tally;
}
