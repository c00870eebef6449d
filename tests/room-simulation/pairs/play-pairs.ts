/** `npm run lab -- play-pairs`: lets the fuzzer play the listed plans. */
import { BadArgumentsError, printLine, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { runInProcessPool } from '#cli/simulation/process-pool.ts';
import { protocolNames, seatsForOneFault } from '#protocols/registry.ts';
import { excusedLines, excusesText, failureLines } from '../fuzzer/campaign.ts';
import { formatFuzzPlan, type FuzzPlan } from '../fuzzer/plan.ts';
import type { PairResult } from './job.ts';
import { faultPairPlans, formerLiarPlans } from './pair-plans.ts';

interface PlayPairsOptions {
  readonly formerLiars?: boolean;
  readonly protocol?: string;
  readonly seats?: number;
  readonly seed: number;
  readonly pause: number;
  readonly part: string;
  readonly jobs: number;
}

const sources = {
  pairs: { plansOf: faultPairPlans, protocols: ['raft', 'pbft', 'hotstuff'] },
  formerLiars: { plansOf: formerLiarPlans, protocols: ['pbft', 'hotstuff', 'tendermint'] },
} as const;

function listPlans(options: PlayPairsOptions): readonly FuzzPlan[] {
  const [part = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(options.part)?.slice(1).map(Number) ?? [];
  if (part < 1 || part > parts)
    throw new BadArgumentsError(`--part is like 2/5, not "${options.part}".`);
  const { plansOf, protocols } = sources[options.formerLiars ? 'formerLiars' : 'pairs'];
  const chosen =
    options.protocol === undefined
      ? protocols
      : [parseChoiceOption('--protocol', options.protocol, protocolNames)];
  const plans = chosen.flatMap((protocol) => {
    const { seed, pause: pauseMs, seats = seatsForOneFault(protocol) } = options;
    if (seats < seatsForOneFault(protocol))
      throw new BadArgumentsError(`With ${seats} seats, ${protocol} tolerates no fault.`);
    return plansOf({ protocol, seats, seed, pauseMs });
  });
  return plans.filter((_, i) => i % parts === part - 1);
}

/** Resolves to the exit status. */
export async function playPairs(options: PlayPairsOptions): Promise<number> {
  const plans = listPlans(options);
  const runs: PairResult[] = [];
  const worker = new URL('./job.ts', import.meta.url);
  const count = (): string => `${runs.length} of ${plans.length}`;
  showProgress(`${count()} plans`);
  await runInProcessPool(
    { jobs: options.jobs, worker, config: {} },
    plans.values(),
    (run: PairResult) => {
      runs.push(run);
      showProgress(`${count()} plans`);
      const verdict = run.failure ? 'FAILED' : 'passed';
      printLine(`${count()} ${verdict}${excusesText(run)}: ${formatFuzzPlan(run.listed)}`);
      if (run.failure) for (const line of failureLines(run)) printLine(`    ${line}`);
    },
  );
  const passed = runs.filter(({ failure }) => !failure);
  const refused = passed.filter(({ plan, listed }) => plan.steps.length < listed.steps.length);
  excusedLines(runs).forEach(printLine);
  printLine(
    `In ${refused.length} plans a screen refused a press, such as a lie of a crashed replica.`,
  );
  printLine(`${passed.length} passed, ${runs.length - passed.length} failed`);
  return passed.length === runs.length ? 0 : 1;
}
