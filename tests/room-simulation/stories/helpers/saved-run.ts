/** Saves the run of a simulated room, and plays it again. */
import { gunzipSync } from 'node:zlib';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { replayJob, type ForeignCodeMode } from '#runtime/replay/jobs.ts';
import { replaySavedRun, type ReplayedRun } from '#runtime/replay/replay.ts';
import type { ReplayReport } from '#runtime/replay/report.ts';
import type { SavedRun, SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { savedRunOf } from '#ui/screens/saved-run/save-files.ts';

const savingMsMax = 150_000;

/**
 * Node compresses and joins bytes in real time. Virtual time must stand still meanwhile, so that equal runs stay equal.
 * Returns a function that ends this.
 */
function waitForRealBytes({ world: { scheduler } }: SimulatedRoom): () => void {
  const undo = [Response.prototype, Blob.prototype].map((body: Pick<Blob, 'arrayBuffer'>) => {
    const { arrayBuffer } = body;
    body.arrayBuffer = function (this: unknown) {
      return new Promise((resolve, reject) => {
        scheduler.after(0, () => scheduler.waitFor(arrayBuffer.call(this).then(resolve, reject)));
      });
    };
    return () => (body.arrayBuffer = arrayBuffer);
  });
  return () => undo.forEach((one) => one());
}

/** Presses *Save this run*. */
export async function saveRun(
  room: SimulatedRoom,
  saver: Person,
  options: Partial<SaveRunOptions> = {},
): Promise<SavedRun> {
  const stopWaiting = waitForRealBytes(room);
  let hasAnswers = false;
  const saving = savedRunOf(saver.screen, {
    anonymous: false,
    ...options,
    signal: new AbortController().signal,
    onProgress(progress) {
      options.onProgress?.(progress);
      // The rest of the work needs nothing from the room.
      hasAnswers = progress.step === 'checking';
      if (hasAnswers) stopWaiting();
    },
  });
  await room.until(savingMsMax, () => hasAnswers).finally(stopWaiting);
  if (!hasAnswers) await Promise.race([saving, Promise.reject(new Error('Saving does not end.'))]);
  return saving;
}

export const gunzipText = (file: Bytes): string => gunzipSync(file).toString();

/** What the page *Rooms* says of a file. The clock for its budgets stands still, so a busy machine uses up none. */
export async function replaySummaryOf(
  file: Bytes,
  foreignCode: ForeignCodeMode = 'skip',
): Promise<ReplayReport> {
  const job = { file, code: '', skipped: [], foreignCode };
  const { report } = await replayJob(
    job,
    () => undefined,
    () => 0,
  );
  return report;
}

export async function replayFile(file: Bytes): Promise<ReplayedRun> {
  const outcome = await replaySavedRun(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome;
}
