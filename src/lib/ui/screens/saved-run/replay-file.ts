/**
 * Opens a saved run in a page; loaded only for that. play-saved-run.ts builds its pictures, and SavedRunPlayer.svelte
 * shows them. save-files.ts writes the files.
 */
import { openBlob } from '#runtime/budget/input-file.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import type { ReplayJobResult } from '#runtime/replay/jobs.ts';
import { readRunHeader } from '#runtime/replay/read-run.ts';
import { replaySavedRun, type ReplayedRun } from '#runtime/replay/replay.ts';
import { replayingSandbox } from '#runtime/replay/recorded-sandbox.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { findStepInWorker, replayInWorker } from '#runtime/replay/workers.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import {
  describeChronicleGaps,
  hasChronicle,
  type SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import { setupFromSavedRun } from './continue-run.ts';
import { playSavedRun } from './play-saved-run.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { SavedRoom, type SavedRoomSource } from './saved-room.svelte.ts';

/** Progress reporting and cancellation for a long task. */
export interface LoadingProgress {
  /** Called with the fraction of the work that is done, from 0 to 1. */
  readonly onProgress: (share: number) => void;
  /** Cancels the work, which then rejects. */
  readonly signal: AbortSignal;
}

/** The player gets new pictures when the run has grown by this factor, so that its redraws take linear time. */
const growthMin = 1.5;

export class RunFile {
  readonly #bytes: Bytes;
  readonly #header: SavedRunHeader;
  /** The result of the last supervised replay, and whether the user has allowed it to run the file's code. */
  #checked: ReplayJobResult | null = null;
  #mayRunCode = false;

  private constructor(bytes: Bytes) {
    this.#bytes = bytes;
    this.#header = readRunHeader(bytes);
  }

  /** @throws an error that says why `file` is not a saved run, or is too large to play */
  static async open(file: Blob, signal: AbortSignal): Promise<RunFile> {
    const bytes = await readRunFile(await openBlob(file, signal));
    signal.throwIfAborted();
    return new RunFile(bytes);
  }

  /** Whether the run can be shown without a replay. */
  get hasChronicle(): boolean {
    return hasChronicle(this.#header);
  }

  /**
   * Replays the recordings in a worker that can be killed.
   * @param foreignCode `record` runs the untrusted code in the file. Pass it only on a user's click
   */
  async replay(
    foreignCode: 'skip' | 'record',
    progress: LoadingProgress,
  ): Promise<ReplayJobResult> {
    this.#checked = await replayInWorker(this.#bytes, foreignCode, progress);
    this.#mayRunCode = foreignCode === 'record';
    return this.#checked;
  }

  /** Resolves as soon as the moment `at` can be shown, in ms since 1970. The later pictures follow. */
  show({ onProgress, signal }: LoadingProgress, at = 0): Promise<SavedRoom> {
    const work = new AbortController();
    const pause = createEventLoopYielder(work.signal);
    let room: SavedRoom | null = null;
    signal.addEventListener('abort', () => room ?? work.abort());
    return new Promise((resolve, reject) => {
      const publish = (run: StageHistory): SavedRoom => {
        room ??= new SavedRoom(this.#sourceUntil(work), run);
        room.run = run;
        resolve(room);
        return room;
      };
      let shownShare = 0;
      const done = async (share: number, soFar: () => StageHistory): Promise<void> => {
        if (!(await pause())) return;
        if (room) room.share = share;
        else onProgress(share);
        if (share < growthMin * shownShare) return;
        const run = soFar();
        const last = run.moments.at(-1);
        if (!last || last.at + (run.zeroAt ?? 0) < at) return;
        shownShare = share;
        publish(run);
      };
      const play = async (): Promise<void> => {
        const replayed = this.hasChronicle ? null : await this.#replayInPage(work.signal);
        publish(await playSavedRun(this.#bytes, replayed, done)).share = null;
      };
      play().catch((error: Error) => {
        if (!room) return reject(error);
        room.problem = error.message;
        room.share = null;
      });
    });
  }

  #sourceUntil(work: AbortController): SavedRoomSource {
    const bytes = this.#bytes;
    return {
      code: this.#header.room,
      gaps: describeChronicleGaps(this.#header),
      continueFrom: async (moment) =>
        setupFromSavedRun(bytes, await this.#replayInPage(work.signal), moment),
      findStep: async ({ seat: member, event, incarnation }) => {
        const foreignCode = this.#mayRunCode ? 'run' : 'skip';
        return (
          event &&
          findStepInWorker(bytes, { member, incarnation, number: event.number }, foreignCode)
        );
      },
      close: () => work.abort(),
    };
  }

  /** Runs the cores in the page, but only on the recordings that have passed a supervised replay (T9). */
  async #replayInPage(signal: AbortSignal): Promise<ReplayedRun> {
    const { skipped, sandboxLogs } =
      this.#checked ?? (await this.replay('skip', { signal, onProgress: () => undefined }));
    const sandboxFor = (incarnation: number) =>
      Promise.resolve(replayingSandbox(sandboxLogs.get(incarnation) ?? []));
    const options = { skipped, sandboxFor: this.#mayRunCode ? sandboxFor : undefined };
    const outcome = await replaySavedRun(this.#bytes, createEventLoopYielder(signal), options);
    signal.throwIfAborted();
    if (!outcome.ok) throw new Error(outcome.error);
    return outcome;
  }
}
