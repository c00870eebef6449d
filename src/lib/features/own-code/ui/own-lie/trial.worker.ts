/** The worker that runs a lie for the page. */
import { serveJobInWorker } from '#runtime/budget/supervisor.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { LieTrialTrace, LieTrialInput } from './trial-types.ts';
import { runLieTrial } from './run-trial.ts';

/** The least time between two progress reports, in ms. The page's watchdog takes them as heartbeats. */
const progressMs = 100;

serveJobInWorker<LieTrialInput, number, LieTrialTrace>(async (trial, onProgress) => {
  let reportedAt = 0;
  return runLieTrial(trial, await loadSandbox(), (share) => {
    if (performance.now() - reportedAt < progressMs) return;
    reportedAt = performance.now();
    onProgress(share);
  });
});
