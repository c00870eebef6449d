/** Saves the run of a simulated room, and plays it again. */
import { gunzipSync } from 'node:zlib';
import { vi } from 'vitest';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { replayJob, type ForeignCode } from '#runtime/replay/jobs.ts';
import { replay, type Replayed } from '#runtime/replay/replay.ts';
import type { ReplayWords } from '#runtime/replay/words.ts';
import { savedRun, type SavedRun } from '#runtime/room/recording/saved-run.ts';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import { sessionOf } from './screen.ts';
import { screensMsMax, waitFor } from './story.ts';

/**
 * Node compresses and joins bytes in real time. Virtual time must stand still meanwhile, so that equal runs stay equal.
 * Returns a function that ends this.
 */
function waitForRealBytes({ world: { scheduler } }: Classroom): () => void {
  const spies = [Response.prototype, Blob.prototype].map((body: Pick<Blob, 'arrayBuffer'>) => {
    const { arrayBuffer } = body;
    return vi.spyOn(body, 'arrayBuffer').mockImplementation(function (this: unknown) {
      return new Promise((resolve, reject) => {
        scheduler.after(0, () => scheduler.waitFor(arrayBuffer.call(this).then(resolve, reject)));
      });
    });
  });
  return () => spies.forEach((spy) => spy.mockRestore());
}

/** Presses *Save this run*. */
export async function saveRun(
  room: Classroom,
  saver: Person,
  { anonymous = false } = {},
): Promise<SavedRun> {
  const stopWaiting = waitForRealBytes(room);
  let hasAnswers = false;
  const saving = savedRun(sessionOf(saver), {
    anonymous,
    signal: new AbortController().signal,
    told({ step }) {
      // The rest of the work needs nothing from the room.
      hasAnswers = step === 'checking';
      if (hasAnswers) stopWaiting();
    },
  });
  await waitFor(room, screensMsMax, () => hasAnswers).finally(stopWaiting);
  return saving;
}

export const textIn = (file: Bytes): string => gunzipSync(file).toString();

/** What the page *Rooms* says of a file. The clock for its budgets stands still, so a busy machine uses up none. */
export async function replayWordsOf(
  file: Bytes,
  foreignCode: ForeignCode = 'skip',
): Promise<ReplayWords> {
  const job = { file, code: '', skipped: [], foreignCode };
  const { words } = await replayJob(
    job,
    () => undefined,
    () => 0,
  );
  return words;
}

export async function replayed(file: Bytes): Promise<Replayed> {
  const outcome = await replay(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome;
}
