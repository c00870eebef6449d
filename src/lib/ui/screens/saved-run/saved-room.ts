/**
 * Plays a saved run again in a page; loaded only for that. saved-run.ts steps its replicas, stage.ts keeps their
 * pictures, and PlayedRoom.svelte shows them. export.ts writes the files.
 */
import { budgets, mebibytes, OverBudget } from '#runtime/budget/limits.ts';
import { pauses } from '#runtime/budget/time.ts';
import { replay } from '#runtime/replay/replay.ts';
import { playing } from '#runtime/replay/tapes.ts';
import type { ReplayWords } from '#runtime/replay/words.ts';
import { stepInWorker, tryInWorker } from '#runtime/replay/workers.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { runIn } from './workshop-file.ts';
import type { FindStep } from '#ui/cluster/diagram/recorded-steps.ts';
import type { Opening } from '#ui/screens/alone/world.svelte.ts';
import { carriedOn } from './carry-on.ts';
import { playSavedRun } from './saved-run.ts';
import type { PlayedRun } from './stage.ts';

/** Long work. */
export interface LoadingProgress {
  /** Gets the share that is done, from 0 to 1. */
  readonly told: (share: number) => void;
  /** Cancels the work, which then rejects. */
  readonly signal: AbortSignal;
}

/** A saved room, ready to be shown on a stage. */
export interface SavedRoom {
  /** Empty if the file is anonymous. */
  readonly code: string;
  readonly run: PlayedRun;
  readonly findStep: FindStep;
  /** A simulated cluster that continues from `moment`, in ms since 1970. Rejects with the reason if none can. */
  readonly carryOn: (moment: number) => Promise<Opening>;
}

export interface PlayedFile {
  readonly words: ReplayWords;
  /** Plays the file again with the foreign code in it; `null` if it has none, or if that has run. Only a press may call it. */
  readonly runCode: ((progress: LoadingProgress) => Promise<PlayedFile>) | null;
  readonly show: (progress: LoadingProgress) => Promise<SavedRoom>;
}

/** The share of showing a run that comes before the first picture. */
const readingShare = 0.25;

/** Throws an error that says why `file` is no saved run, or is too much to play. */
export async function playFile(file: Blob, progress: LoadingProgress): Promise<PlayedFile> {
  if (file.size > budgets.run.bytesMax) {
    throw new OverBudget(`The file is larger than ${mebibytes(budgets.run.bytesMax)}.`);
  }
  const bytes = await runIn(new Uint8Array(await file.arrayBuffer()), pauses(progress.signal));
  return tried(bytes, 'skip', progress);
}

async function tried(
  bytes: Bytes,
  foreignCode: 'skip' | 'tape',
  progress: LoadingProgress,
): Promise<PlayedFile> {
  const { words, skipped, hasForeignCode, tapes } = await tryInWorker(bytes, foreignCode, progress);
  const sandboxFor = (life: number) => Promise.resolve(playing(tapes.get(life) ?? []));
  // A step runs code only if the person has allowed that.
  const codeOfSteps = foreignCode === 'skip' ? 'skip' : 'run';
  async function show({ told, signal }: LoadingProgress): Promise<SavedRoom> {
    const pause = pauses(signal);
    const part = (from: number, to: number) => async (share: number) => {
      if (await pause()) told(from + share * (to - from));
    };
    const outcome = await replay(bytes, part(0, readingShare), { skipped, sandboxFor });
    signal.throwIfAborted();
    if (!outcome.ok) throw new Error(outcome.error);
    return {
      code: outcome.run.room,
      run: await playSavedRun(bytes, outcome, part(readingShare, 1)),
      carryOn: (moment) => carriedOn(bytes, outcome, moment),
      findStep: async ({ seat: member, event, incarnation }) =>
        event && stepInWorker(bytes, { member, incarnation, number: event.number }, codeOfSteps),
    };
  }
  const isWaiting = hasForeignCode && foreignCode === 'skip';
  return { words, show, runCode: isWaiting ? (next) => tried(bytes, 'tape', next) : null };
}
