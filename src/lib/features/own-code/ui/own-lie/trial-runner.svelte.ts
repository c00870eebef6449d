/** Runs each trial of a lie in a new worker, stops a worker that hangs, and keeps the last result. */
import {
  workerSilenceMsMax,
  hungWorkerFailure,
  type FileFailure,
} from '#protocols/shared/contract/sandbox.ts';
import { JobStalledError, superviseJob, jobThreadOf } from '#runtime/budget/supervisor.ts';
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import type { LieTrialTrace, LieTrialInput } from './trial-types.ts';

const trialWorker = (): Worker =>
  watchLoading(new Worker(new URL('./trial.worker.ts', import.meta.url), { type: 'module' }));

export interface LieTrialResult {
  readonly trial: LieTrialInput;
  /** The trial's trace, or `null` if the worker failed or hung. */
  readonly trace: LieTrialTrace | null;
  readonly failure: FileFailure | null;
}

export class LieTrialRunner {
  last = $state.raw<LieTrialResult | null>(null);
  /** The progress of the running trial, from 0 to 1; `null` while no trial runs. */
  progress = $state<number | null>(null);
  #running: AbortController | null = null;

  /** Runs `trial`, after cancelling any running one. Resolves to `null` if this trial is cancelled in turn. */
  async run(trial: LieTrialInput): Promise<LieTrialResult | null> {
    this.cancel();
    this.#running = new AbortController();
    const { signal } = this.#running;
    this.progress = 0;
    const trialResult = await this.#play(trial, signal);
    if (signal.aborted) return null;
    this.progress = null;
    return (this.last = trialResult);
  }

  cancel(): void {
    this.#running?.abort();
    this.progress = null;
  }

  async #play(trial: LieTrialInput, signal: AbortSignal): Promise<LieTrialResult> {
    try {
      const trace = await superviseJob<LieTrialInput, number, LieTrialTrace>(
        (input, onMessage) => jobThreadOf(trialWorker(), input, onMessage),
        trial,
        { signal, stallMs: workerSilenceMsMax, onProgress: (share) => (this.progress = share) },
      );
      return { trial, trace, failure: trace.outcome.failure };
    } catch (error) {
      const text = `The lie could not be tried. ${(error as Error).message}`;
      const failure = error instanceof JobStalledError ? hungWorkerFailure : { text, line: null };
      return { trial, trace: null, failure };
    }
  }
}
