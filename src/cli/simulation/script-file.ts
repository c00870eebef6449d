/** Reads a script from a file, and plays it within a budget of time. */
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { BadArguments, processorNow, readFile, showPercent, threadsFor } from '../command.ts';
import { budgets, OverBudget } from '#runtime/budget/limits.ts';
import { isTooLong } from '#runtime/budget/time.ts';
import { summarizeScript } from '#runtime/simulator/campaign.ts';
import type { RunOptions } from '#runtime/simulator/run.ts';
import { scriptFrom } from '#runtime/simulator/scripts/script-check.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';
import { checkPast } from '#runtime/simulator/scripts/trial.ts';

/** @throws BadArguments if the file is no valid script */
export function readScript(file: string): Script {
  const read = scriptFrom(readFile(file, budgets.json.charactersMax).toString());
  if (read.ok) return read.script;
  const verdict = read.isScript ? 'cannot be played' : 'is no script';
  throw new BadArguments(`${file} ${verdict}: ${read.error}`);
}

/** Events before the progress says anything about the rest: the first ones run in code that is not compiled yet. */
const sampleEvents = 5_000;
const eventsPerProgress = 100;

/** @throws OverBudget if the script needs more than `seconds` of processor time, or if its beginning suggests so */
export async function playScript(
  options: RunOptions,
  script: Script,
  seconds: number,
): Promise<RunSummary> {
  const budgetMs = 1_000 * seconds;
  const progress = (share: number): void => showPercent('Simulating', share);
  const tooLong = new OverBudget(
    `The script probably needs more than ${seconds} s. To allow more, add --seconds ${100 * seconds}.`,
  );
  const trial = new AbortController();
  let begun = processorNow();
  await checkPast(
    script,
    threadsFor(
      new URL('../../lib/runtime/simulator/scripts/trial.ts', import.meta.url),
      'tryScript',
    ),
    {
      signal: trial.signal,
      stallMs: (budgets.stallMsMax * budgetMs) / budgets.simulation.commandMs,
      told: (share) =>
        processorNow() - begun > 2 * budgetMs ? trial.abort(tooLong) : progress(share),
    },
  );
  begun = processorNow();
  let events = 0;
  let reached = 0;
  function spend(now: number): void {
    // After a violation, the script plays once more to collect its trace.
    reached = Math.max(reached, Math.min(1, now / Math.max(1, script.until)));
    const share = ++events < sampleEvents ? 1 : reached;
    if (isTooLong(processorNow() - begun, share, budgetMs)) throw tooLong;
    if (events % eventsPerProgress === 0) progress(reached);
  }
  return summarizeScript({ ...options, spend }, script);
}
