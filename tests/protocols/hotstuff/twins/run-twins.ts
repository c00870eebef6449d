/** `npm run lab -- hotstuff-twins`: searches for forks of HotStuff with the method Twins. */
import { printLine, showProgress } from '#cli/command-support.ts';
import type { SeedRange } from '#cli/options.ts';
import { runInProcessPool } from '#cli/simulation/process-pool.ts';
import { emptyTwinsTally, type twinsVariants, type TwinsTally } from './campaign.ts';

export interface TwinsOptions {
  readonly protocol: keyof typeof twinsVariants;
  readonly seeds: SeedRange;
  readonly jobs: number;
}

const portionSeeds = 500;
const worker = new URL('job.ts', import.meta.url);

function* portionsOf([first, last]: SeedRange): Generator<SeedRange, void> {
  for (let seed = first; seed <= last; seed += portionSeeds) {
    yield [seed, Math.min(last, seed + portionSeeds - 1)];
  }
}

/** Resolves to the exit status. */
export async function runTwins(options: TwinsOptions): Promise<number> {
  const { protocol, seeds, jobs } = options;
  const begun = performance.now();
  const sum = emptyTwinsTally();
  const showSum = (): void => {
    const diverged = sum.divergences.length === 0 ? '' : `, ${sum.divergences.length} diverged`;
    showProgress(`${sum.scenarios} of ${seeds[1] - seeds[0] + 1} scenarios${diverged}`);
  };
  showSum();
  await runInProcessPool(
    { jobs, worker, config: options },
    portionsOf(seeds),
    (more: TwinsTally) => {
      sum.scenarios += more.scenarios;
      sum.commits += more.commits;
      sum.divergences.push(...more.divergences);
      showSum();
    },
  );
  const seconds = (performance.now() - begun) / 1_000;
  const { scenarios, commits, divergences } = sum;
  printLine(
    `${protocol}: ${scenarios} scenarios, ${commits} with a commit, ${divergences.length} divergences; ` +
      `${seconds.toFixed(1)} s, ${Math.round(scenarios / seconds)} a second`,
  );
  const firsts = divergences.sort((a, b) => a - b).slice(0, 10);
  if (firsts.length > 0) printLine(`diverged with seeds ${firsts.join(', ')}`);
  return firsts.length > 0 ? 1 : 0;
}
