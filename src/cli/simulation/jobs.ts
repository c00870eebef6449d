/** Runs a campaign in several processes. Each takes a few seeds at a time, and the results are added up. */
import { fork, type Serializable } from 'node:child_process';
import { once } from 'node:events';
import type { CampaignPlan } from '#runtime/simulator/campaign.ts';
import { addSummary, emptySummary, type RunSummary } from '#runtime/simulator/summary.ts';
import type { SimulateOptions } from './arguments.ts';

/** Seeds `first` to `last` for a cluster of `nodes`. */
export interface Portion {
  readonly nodes: number;
  readonly seeds: readonly [first: number, last: number];
}

/** The result of a batch. */
export interface Share {
  readonly summary: RunSummary;
  /** Processor time since the last result, in seconds. */
  readonly cpu: number;
}

const portionSeeds = 20;
const worker = new URL('./job.ts', import.meta.url);

/**
 * Runs `plan` in `options.jobs` processes. Returns the same results as one process, and the
 * processor time of all processes in seconds.
 *
 * @throws Error if one of them dies.
 */
export async function campaignOver(
  options: SimulateOptions,
  plan: CampaignPlan,
  onPortion: (summary: RunSummary) => void,
): Promise<{ readonly summaries: RunSummary[]; readonly cpu: number }> {
  const summaries = plan.nodes.map(emptySummary);
  const portions = portionsOf(plan);
  let cpu = 0;
  const onShare = (share: Share): void => {
    const sum = summaries.find(({ nodes }) => nodes === share.summary.nodes) as RunSummary;
    addSummary(sum, share.summary);
    cpu += share.cpu;
    onPortion(sum);
  };
  await workOver({ jobs: options.jobs, worker, config: options }, portions, onShare);
  return { summaries, cpu };
}

function* portionsOf({ nodes, seeds: [first, last] }: CampaignPlan): Generator<Portion, void> {
  for (const size of nodes) {
    for (let seed = first; seed <= last; seed += portionSeeds) {
      yield { nodes: size, seeds: [seed, Math.min(last, seed + portionSeeds - 1)] };
    }
  }
}

export interface Workforce {
  readonly jobs: number;
  /** A module that answers each batch with its result. */
  readonly worker: URL;
  /** Each process gets it as JSON, and reads it with {@link jobConfig}. */
  readonly config: object;
}

/** In a process of {@link workOver}: its `config`. */
export const jobConfig = <Config>(): Config => JSON.parse(process.argv[2] ?? '') as Config;

/**
 * Distributes `batches` over several processes. Each takes the next one when it is free.
 *
 * @throws Error if one of them dies.
 */
export async function workOver<P extends Serializable, S>(
  { jobs, ...work }: Workforce,
  portions: Iterator<P, void>,
  onShare: (share: S) => void,
): Promise<void> {
  await Promise.all(Array.from({ length: jobs }, () => workOff(work, portions, onShare)));
}

/** Feeds one process until no batches are left. */
async function workOff<P extends Serializable, S>(
  { worker, config }: Omit<Workforce, 'jobs'>,
  portions: Iterator<P, void>,
  onShare: (share: S) => void,
): Promise<void> {
  const child = fork(worker, [JSON.stringify(config)]);
  const died = once(child, 'exit').then(([code]) => {
    throw new Error(`a process of the campaign ended with ${String(code)}`);
  });
  died.catch(() => undefined);
  for (let next = portions.next(); !next.done; next = portions.next()) {
    child.send(next.value);
    const [share] = (await Promise.race([once(child, 'message'), died])) as [S];
    onShare(share);
  }
  child.disconnect();
}
