/** Plays a saved run again in a page. Loaded only for that. */
import { codeVersion } from '../../room/recording/lines.ts';
import { pauses } from '../../room/recording/text.ts';
import { runIn } from '../lesson/workshop-file.ts';
import type { FindStep } from '../space-time/recorded-steps.ts';
import type { Opening } from '../world/world.svelte.ts';
import { carriedOn } from './carry-on.ts';
import { savedRun } from './saved-run.ts';
import type { PlayedRun } from './stage.ts';
import { recordedStep } from '../../replay/recorded-step.ts';
import { replay } from '../../replay/replay.ts';
import { replayWords, type ReplayWords } from '../../replay/words.ts';

/** Gets the share that is done, from 0 to 1. */
type Told = (share: number) => void;

/** A saved room, ready to be shown on a stage. */
export interface SavedRoom {
  readonly code: string;
  readonly run: PlayedRun;
  readonly findStep: FindStep;
  /** A simulated cluster that continues from `moment`, in ms since 1970. Rejects with the reason if none can. */
  readonly carryOn: (moment: number) => Promise<Opening>;
}

export interface PlayedFile {
  readonly words: ReplayWords;
  readonly show: (told: Told) => Promise<SavedRoom>;
}

/** Throws an error that says why `file` is no saved run. */
export async function playFile(file: Blob, told: Told): Promise<PlayedFile> {
  const bytes = runIn(new Uint8Array(await file.arrayBuffer()));
  const outcome = await replay(bytes, inSteps(told));
  if (!outcome.ok) throw new Error(outcome.error);
  return {
    words: replayWords(outcome, codeVersion),
    show: async (told) => ({
      code: outcome.run.room,
      run: await savedRun(bytes, outcome, inSteps(told)),
      carryOn: async (moment) => carriedOn(bytes, outcome, moment),
      findStep: async ({ seat: member, event, incarnation }) =>
        event && recordedStep(bytes, { member, incarnation, number: event.number }),
    }),
  };
}

/** Lets the page draw between the steps. */
function inSteps(told: Told): (share: number) => Promise<void> {
  const pause = pauses();
  return (share) => {
    told(share);
    return pause();
  };
}
