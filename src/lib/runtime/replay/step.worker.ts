/** A worker that plays a recording up to one step. */
import { serveInWorker } from '#runtime/budget/supervisor.ts';
import { stepJob } from './jobs.ts';

serveInWorker(stepJob);
