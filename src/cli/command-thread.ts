/** A thread of a command: see `threadsFor`. */
import { parentPort, workerData } from 'node:worker_threads';
import { processorNow } from './command.ts';
import { serve, type SupervisedJob } from '#runtime/budget/supervisor.ts';

type AnyJob = SupervisedJob<unknown, unknown, unknown>;

const { module, name, input } = workerData as { module: string; name: string; input: unknown };
const jobs = (await import(module)) as Record<string, AnyJob>;
await serve(jobs[name] as AnyJob, input, (said) => parentPort?.postMessage(said), processorNow);
