/** What a screen shows while recordings are saved, and afterwards. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { describeMissingRecordings } from '#runtime/room/recording/saved-run-format.ts';
import type { SavedRun, SaveRunOptions, SaveRunProgress } from '#runtime/saved-run/saved-run.ts';

/** Resolves to `null` if the file has no run. */
export type RunSaver = (progress: Omit<SaveRunOptions, 'anonymous'>) => Promise<SavedRun | null>;

const awaitedNamesMax = 4;

function describeProgress({ step, done, all, awaited = [] }: SaveRunProgress): string {
  if (step === 'writing') return `Writing the chronicle: ${Math.floor(100 * done)} %`;
  if (step === 'checking') return `Checking recording ${done + 1} of ${all}.`;
  const isFew = awaited.length > 0 && awaited.length <= awaitedNamesMax;
  return `${done} of ${all} tabs have answered.${isFew ? ` Waiting for ${joinNames(awaited)}.` : ''}`;
}

export class SaveRunTask {
  /** The status message: the progress of the running save, or the result of the last one. */
  text = $state('');
  /** Whether the save waits for other tabs. */
  isWaiting = $state(false);
  #work = $state.raw<AbortController | null>(null);
  #hurry = new AbortController();
  readonly #saved: string;

  /** @param saved the message to show after a successful save */
  constructor(saved: string) {
    this.#saved = saved;
  }

  get isBusy(): boolean {
    return this.#work !== null;
  }

  async run(save: RunSaver): Promise<void> {
    this.#work = new AbortController();
    this.#hurry = new AbortController();
    const { signal } = this.#work;
    this.text = 'Collecting the recordings.';
    try {
      const run = await save({
        signal,
        hurry: this.#hurry.signal,
        onProgress: (now) => {
          this.text = describeProgress(now);
          this.isWaiting = now.step === 'asking' && now.done < now.all;
        },
      });
      const missing = describeMissingRecordings(run?.missing ?? []);
      this.text = [this.#saved, ...(run?.gaps ?? []), ...missing].join(' ');
    } catch (error) {
      this.text = signal.aborted
        ? 'Cancelled. Nothing was saved.'
        : `It could not be saved: ${String(error)}`;
    }
    this.#work = null;
    this.isWaiting = false;
  }

  /** Saves without the recordings that have not arrived. */
  hurry(): void {
    this.#hurry.abort();
  }

  cancel(): void {
    this.#work?.abort();
  }
}
