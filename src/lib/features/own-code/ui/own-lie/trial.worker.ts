/** The worker that runs a lie for the page. */
import { serveInWorker } from '#runtime/budget/supervisor.ts';
import { loadSandbox } from '#runtime/sandbox/sandbox.ts';
import type { LieFilm, LieTrial } from './outcome.ts';
import { tryLie } from './trial.ts';

/** The page gets progress this often, in ms. Its watchdog waits for that. */
const tellMs = 100;

serveInWorker<LieTrial, number, LieFilm>(async (trial, told) => {
  let toldAt = 0;
  return tryLie(trial, await loadSandbox(), (share) => {
    if (performance.now() - toldAt < tellMs) return;
    toldAt = performance.now();
    told(share);
  });
});
