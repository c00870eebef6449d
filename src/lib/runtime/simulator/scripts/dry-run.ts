/**
 * A script that continues a real room gives recorded events to its cores, and forged ones can hang a core. So such a
 * script first plays in a thread that can be ended (T9).
 */
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { OverBudgetError } from '#runtime/budget/limits.ts';
import {
  JobStalledError,
  superviseJob,
  type StartJobThread,
  type SuperviseOptions,
} from '#runtime/budget/supervisor.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import { playbackOf } from './playback.ts';

/** How long the dry run continues after the script ends, in longest election timeouts, so that every timer fires. */
const timeoutsAfter = 2;

/** Plays `script` once, in the thread of the dry run. `onProgress` gets the fraction that is done, from 0 to 1. */
export async function scriptDryRunJob(
  script: Script,
  onProgress: (share: number) => void,
): Promise<void> {
  const harness = await protocolNamed(script.protocol as ProtocolName).harness();
  const playback = playbackOf(script, harness, { hasForensics: true, spend: () => undefined });
  const { simulation } = playback;
  const last = Math.max(script.until, script.steps.at(-1)?.at ?? 0);
  const end = last + timeoutsAfter * simulation.timing.electionTicksMax;
  const pause = createEventLoopYielder();
  simulation.start();
  while (playback.next <= end) {
    playback.runNext();
    if (!(await pause())) continue;
    simulation.leader();
    onProgress(simulation.queue.now / end);
  }
}

/**
 * Runs the dry run under supervision, if `script` continues a real room.
 * @throws OverBudgetError if the dry run hangs or fails
 */
export async function checkContinuedScript(
  script: Script,
  start: StartJobThread<typeof scriptDryRunJob>,
  supervision: SuperviseOptions<number>,
): Promise<void> {
  if (!script.world.past) return;
  try {
    await superviseJob(start, script, supervision);
  } catch (error) {
    const stalled = 'The run continues a room, and a recorded step of that room does not end.';
    throw new OverBudgetError(
      error instanceof JobStalledError ? stalled : (error as Error).message,
    );
  }
}
