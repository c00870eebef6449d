/**
 * Plays a saved run again in a page; loaded only for that. play-saved-run.ts steps its replicas, playback-builder.ts keeps their
 * pictures, and SavedRunPlayer.svelte shows them. save-files.ts writes the files.
 */
import { inputBudgets, formatMebibytes, OverBudgetError } from '#runtime/budget/limits.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { replayingSandbox } from '#runtime/replay/recorded-sandbox.ts';
import type { ReplayReport } from '#runtime/replay/report.ts';
import { findStepInWorker, replayInWorker } from '#runtime/replay/workers.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { extractSavedRun } from './workshop-file.ts';
import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { setupFromSavedRun } from './continue-run.ts';
import { playSavedRun } from './play-saved-run.ts';
import type { RunPlayback } from './playback-builder.ts';

/** Progress reporting and cancellation for a long task. */
export interface LoadingProgress {
  /** Called with the fraction of the work that is done, from 0 to 1. */
  readonly onProgress: (share: number) => void;
  /** Cancels the work, which then rejects. */
  readonly signal: AbortSignal;
}

/** A saved room, ready to be shown on a stage. */
export interface SavedRoom {
  /** The room's code; empty if the file is anonymous. */
  readonly code: string;
  readonly run: RunPlayback;
  readonly findStep: RecordedStepFinder;
  /** A simulated cluster that continues from `moment`, in ms since 1970. Rejects with the reason if none can. */
  readonly continueFrom: (moment: number) => Promise<SimulationSetup>;
}

export interface ReplayedRunFile {
  readonly report: ReplayReport;
  /**
   * Replays the file and runs the untrusted code in it. Call it only on a user's click. `null` if there is no such
   * code, or it has already run.
   */
  readonly runCode: ((progress: LoadingProgress) => Promise<ReplayedRunFile>) | null;
  readonly show: (progress: LoadingProgress) => Promise<SavedRoom>;
}

/** The fraction of the progress bar for reading the run, before any picture is built. */
const readingShare = 0.25;

/**
 * Reads a saved run and replays it in a worker, skipping untrusted code.
 * @throws an error that says why `file` is not a saved run, or is too large to play
 */
export async function replayRunFile(
  file: Blob,
  progress: LoadingProgress,
): Promise<ReplayedRunFile> {
  if (file.size > inputBudgets.run.bytesMax) {
    throw new OverBudgetError(
      `The file is larger than ${formatMebibytes(inputBudgets.run.bytesMax)}.`,
    );
  }
  const bytes = await extractSavedRun(
    new Uint8Array(await file.arrayBuffer()),
    createEventLoopYielder(progress.signal),
  );
  return replayBytes(bytes, 'skip', progress);
}

async function replayBytes(
  bytes: Bytes,
  foreignCode: 'skip' | 'record',
  progress: LoadingProgress,
): Promise<ReplayedRunFile> {
  const { report, skipped, hasForeignCode, sandboxLogs } = await replayInWorker(
    bytes,
    foreignCode,
    progress,
  );
  const sandboxFor = (incarnation: number) =>
    Promise.resolve(replayingSandbox(sandboxLogs.get(incarnation) ?? []));
  // Inspecting a step runs the file's untrusted code only if the user has allowed that.
  const codeOfSteps = foreignCode === 'skip' ? 'skip' : 'run';
  async function show({ onProgress, signal }: LoadingProgress): Promise<SavedRoom> {
    const pause = createEventLoopYielder(signal);
    const part = (from: number, to: number) => async (share: number) => {
      if (await pause()) onProgress(from + share * (to - from));
    };
    const outcome = await replaySavedRun(bytes, part(0, readingShare), { skipped, sandboxFor });
    signal.throwIfAborted();
    if (!outcome.ok) throw new Error(outcome.error);
    return {
      code: outcome.run.room,
      run: await playSavedRun(bytes, outcome, part(readingShare, 1)),
      continueFrom: (moment) => setupFromSavedRun(bytes, outcome, moment),
      findStep: async ({ seat: member, event, incarnation }) =>
        event &&
        findStepInWorker(bytes, { member, incarnation, number: event.number }, codeOfSteps),
    };
  }
  const isWaiting = hasForeignCode && foreignCode === 'skip';
  return { report, show, runCode: isWaiting ? (next) => replayBytes(bytes, 'record', next) : null };
}
