/** A worker that tries a saved run before the page plays it. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import { replayJob } from './jobs.ts';

serveJobInWorker(replayJob);
