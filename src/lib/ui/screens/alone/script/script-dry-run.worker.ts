/** A worker that dry-runs an untrusted script before the page plays it. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import { scriptDryRunJob } from '#runtime/simulator/scripts/dry-run.ts';

serveJobInWorker(scriptDryRunJob);
