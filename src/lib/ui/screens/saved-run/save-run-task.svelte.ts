/** What a screen shows while recordings are saved, and afterwards. */
import { describeMissingRecording } from '#runtime/room/recording/saved-run-format.ts';
import type {
  SavedRun,
  SaveRunOptions,
  SaveRunProgress,
} from '#runtime/room/recording/saved-run.ts';

/** Resolves to `null` if the file has no run. */
export type RunSaver = (progress: Omit<SaveRunOptions, 'anonymous'>) => Promise<SavedRun | null>;

function describeProgress({ step, done, all }: SaveRunProgress): string {
  if (step === 'writing') return `Writing the record: ${Math.floor(100 * done)} %`;
  return step === 'asking'
    ? `${done} of ${all} tabs have answered.`
    : `Checking recording ${done + 1} of ${all}.`;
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
      const missing = run?.missing.filter(({ why }) => why !== 'unasked') ?? [];
      this.text = [
        this.#saved,
        ...(run?.gaps ?? []),
        ...missing.map(describeMissingRecording),
      ].join(' ');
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
