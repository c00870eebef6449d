/** What a screen shows while recordings are saved, and afterwards. */
import { missingWords, type RunLine } from '#runtime/room/recording/lines.ts';
import type { SaveOptions, SaveProgress } from '#runtime/room/recording/saved-run.ts';

export type Save = (progress: Pick<SaveOptions, 'told' | 'signal'>) => Promise<RunLine['missing']>;

const progressWords = ({ step, done, all }: SaveProgress): string =>
  step === 'asking'
    ? `${done} of ${all} tabs have answered.`
    : `Checking recording ${done + 1} of ${all}.`;

export class Saving {
  /** What the last press did, or does now. */
  text = $state('');
  #work = $state.raw<AbortController | null>(null);
  readonly #saved: string;

  /** @param saved the sentence for a success */
  constructor(saved: string) {
    this.#saved = saved;
  }

  get isBusy(): boolean {
    return this.#work !== null;
  }

  async run(save: Save): Promise<void> {
    this.#work = new AbortController();
    const { signal } = this.#work;
    this.text = 'Collecting the recordings.';
    try {
      const missing = await save({ signal, told: (now) => (this.text = progressWords(now)) });
      const gaps = missing.filter(({ why }) => why !== 'unasked').map(missingWords);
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
