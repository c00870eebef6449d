/** A worker that tries a stranger's script before the page plays it. */
import { serveInWorker } from '../../budget/supervisor.ts';
import { tryScript } from '../../simulator/trial.ts';

serveInWorker(tryScript);
