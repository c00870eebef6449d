/** A worker that tries a stranger's script before the page plays it. */
import { serveInWorker } from '#runtime/budget/supervisor.ts';
import { tryScript } from '#runtime/simulator/scripts/trial.ts';

serveInWorker(tryScript);
