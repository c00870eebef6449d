/** The page's side of trials: starts a worker for each, watches it, and keeps the last result. */
import {
  fileSilenceMsMax,
  silentFailure,
  type FileFailure,
} from '#protocols/shared/contract/sandbox.ts';
import { Stalled, supervise, threadOf } from '#runtime/budget/supervisor.ts';
import { watchLoading } from '#runtime/version/missing-parts.ts';
import type { LieFilm, LieTrial } from './outcome.ts';

const trialWorker = (): Worker =>
  watchLoading(new Worker(new URL('./trial.worker.ts', import.meta.url), { type: 'module' }));

export interface TriedLie {
  readonly trial: LieTrial;
  /** `null` if the worker gave no answer. */
  readonly film: LieFilm | null;
  readonly failure: FileFailure | null;
}

export class LieTrials {
  last = $state.raw<TriedLie | null>(null);
  /** From 0 to 1; `null` while no trial runs. */
  progress = $state<number | null>(null);
  #running: AbortController | null = null;

  /** Ends a trial that still runs. Resolves to `null` if this one is cancelled. */
  async run(trial: LieTrial): Promise<TriedLie | null> {
    this.cancel();
    this.#running = new AbortController();
    const { signal } = this.#running;
    this.progress = 0;
    const tried = await this.#play(trial, signal);
    if (signal.aborted) return null;
    this.progress = null;
    return (this.last = tried);
  }

  cancel(): void {
    this.#running?.abort();
    this.progress = null;
  }

  async #play(trial: LieTrial, signal: AbortSignal): Promise<TriedLie> {
    try {
      const film = await supervise<LieTrial, number, LieFilm>(
        (input, hear) => threadOf(trialWorker(), input, hear),
        trial,
        { signal, stallMs: fileSilenceMsMax, told: (share) => (this.progress = share) },
      );
      return { trial, film, failure: film.outcome.failure };
    } catch (error) {
      const text = `The lie could not be tried. ${(error as Error).message}`;
      const failure = error instanceof Stalled ? silentFailure : { text, line: null };
      return { trial, film: null, failure };
    }
  }
}
