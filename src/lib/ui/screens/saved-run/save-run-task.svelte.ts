/** What a screen shows while recordings are saved, and afterwards. */
import {
  describeMissingRecording,
  type SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import type { SaveRunOptions, SaveRunProgress } from '#runtime/room/recording/saved-run.ts';

export type RunSaver = (
  progress: Pick<SaveRunOptions, 'onProgress' | 'signal'>,
) => Promise<SavedRunHeader['missing']>;

const describeProgress = ({ step, done, all }: SaveRunProgress): string =>
  step === 'asking'
    ? `${done} of ${all} tabs have answered.`
    : `Checking recording ${done + 1} of ${all}.`;

export class SaveRunTask {
  /** The status message: the progress of the running save, or the result of the last one. */
  text = $state('');
  #work = $state.raw<AbortController | null>(null);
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
    const { signal } = this.#work;
    this.text = 'Collecting the recordings.';
    try {
      const missing = await save({
        signal,
        onProgress: (now) => (this.text = describeProgress(now)),
      });
      const gaps = missing.filter(({ why }) => why !== 'unasked').map(describeMissingRecording);
      this.text = [this.#saved, ...gaps].join(' ');
    } catch (error) {
      this.text = signal.aborted
        ? 'Cancelled. Nothing was saved.'
        : `It could not be saved: ${String(error)}`;
    }
    this.#work = null;
  }

  cancel(): void {
    this.#work?.abort();
  }
}
