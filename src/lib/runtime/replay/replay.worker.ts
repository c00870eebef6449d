/** A worker that replays an untrusted saved run first, to check that the page can play it safely. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import { replayJob } from './jobs.ts';

serveJobInWorker(replayJob);
