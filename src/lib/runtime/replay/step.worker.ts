/** A worker that plays a recording up to one step. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import { recordedStepJob } from './jobs.ts';

serveJobInWorker(recordedStepJob);
