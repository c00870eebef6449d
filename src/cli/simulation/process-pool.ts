/** Runs a campaign in several processes. Each takes a few seeds at a time, and the results are added up. */
import { fork, type Serializable } from 'node:child_process';
import { once } from 'node:events';
import type { CampaignPlan } from '#runtime/simulator/campaign.ts';
import { mergeRunSummary, emptyRunSummary, type RunSummary } from '#runtime/simulator/summary.ts';
import type { SimulateOptions } from './arguments.ts';

/** Seeds `first` to `last` for a cluster of `nodes`. */
export interface SeedBatch {
  readonly nodes: number;
  readonly seeds: readonly [first: number, last: number];
}

/** The result of a batch. */
export interface SeedBatchResult {
  readonly firstSeed: number;
  readonly summary: RunSummary;
  /** Processor time since the last result, in seconds. */
  readonly cpu: number;
}

const seedsPerBatch = 5;
const worker = new URL('./campaign-worker.ts', import.meta.url);

/**
 * Runs `plan` in `options.jobs` processes. Returns the same results as one process, and the
 * processor time of all processes in seconds.
 *
 * @throws Error if one of them dies.
 */
export async function runCampaignInProcesses(
  options: SimulateOptions,
  plan: CampaignPlan,
  onProgress: (summary: RunSummary) => void,
): Promise<{ readonly summaries: RunSummary[]; readonly cpu: number }> {
  const results: SeedBatchResult[] = [];
  const soFar = plan.nodes.map(emptyRunSummary);
  const pool = { jobs: options.jobs, worker, config: options };
  await runInProcessPool(pool, batchesOf(plan), (result: SeedBatchResult) => {
    results.push(result);
    onProgress(addResult(soFar, result));
  });
  // Add them up again in the order of the seeds, because a report lists its counts in the order of their first use.
  const summaries = plan.nodes.map(emptyRunSummary);
  for (const result of results.toSorted((a, b) => a.firstSeed - b.firstSeed))
    addResult(summaries, result);
  return { summaries, cpu: results.reduce((sum, { cpu }) => sum + cpu, 0) };
}

/** Adds a result to the summary for its size of cluster, and returns that summary. */
function addResult(summaries: readonly RunSummary[], { summary }: SeedBatchResult): RunSummary {
  const sum = summaries.find(({ nodes }) => nodes === summary.nodes) as RunSummary;
  mergeRunSummary(sum, summary);
  return sum;
}

/** Whether `plan` is too small to share among processes. */
export const isOneBatch = ({ nodes, seeds: [first, last] }: CampaignPlan): boolean =>
  nodes.length === 1 && last - first < seedsPerBatch;

function* batchesOf({ nodes, seeds: [first, last] }: CampaignPlan): Generator<SeedBatch, void> {
  for (const size of nodes) {
    for (let seed = first; seed <= last; seed += seedsPerBatch) {
      yield { nodes: size, seeds: [seed, Math.min(last, seed + seedsPerBatch - 1)] };
    }
  }
}

export interface ProcessPoolOptions {
  readonly jobs: number;
  /** A module that answers each batch with its result. */
  readonly worker: URL;
  /** The configuration that each worker process gets as JSON, and reads with {@link readWorkerConfig}. */
  readonly config: object;
  /** Aborting it kills all processes, even one that hangs. */
  readonly signal?: AbortSignal;
}

/** Returns the `config` that {@link runInProcessPool} has passed to this worker process. */
export const readWorkerConfig = <Config>(): Config => JSON.parse(process.argv[2] ?? '') as Config;

/**
 * Distributes `batches` over several processes. Each takes the next one when it is free.
 *
 * @throws Error if one of them dies, or when `signal` aborts.
 */
export async function runInProcessPool<P extends Serializable, S>(
  { jobs, ...work }: ProcessPoolOptions,
  batches: Iterator<P, void>,
  onResult: (result: S) => void,
): Promise<void> {
  await Promise.all(Array.from({ length: jobs }, () => runWorker(work, batches, onResult)));
}

/** Starts one process if a batch is left, and sends it batches until none is. */
async function runWorker<P extends Serializable, S>(
  { worker, config, signal }: Omit<ProcessPoolOptions, 'jobs'>,
  batches: Iterator<P, void>,
  onResult: (result: S) => void,
): Promise<void> {
  let next = batches.next();
  if (next.done) return;
  const child = fork(worker, [JSON.stringify(config)], { signal });
  const died = once(child, 'exit').then(([code, killedBy]) => {
    throw new Error(`a process of the campaign ended with ${String(code ?? killedBy)}`);
  });
  died.catch(() => undefined);
  for (; !next.done; next = batches.next()) {
    child.send(next.value);
    const [result] = (await Promise.race([once(child, 'message'), died])) as [S];
    onResult(result);
  }
  child.disconnect();
}
