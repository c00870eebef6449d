/** The entry point of the worker threads that `createThreadStarter` starts. Each runs one job. */
import { parentPort, workerData } from 'node:worker_threads';
import { processorTimeMs } from './command-support.ts';
import { serveJob, type SupervisedJob } from '#runtime/budget/supervisor.ts';

type AnyJob = SupervisedJob<unknown, unknown, unknown>;

const { module, name, input } = workerData as { module: string; name: string; input: unknown };
const jobs = (await import(module)) as Record<string, AnyJob>;
await serveJob(
  jobs[name] as AnyJob,
  input,
  (message) => parentPort?.postMessage(message),
  processorTimeMs,
);
