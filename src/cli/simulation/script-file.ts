/** Reads a script from a file, and plays it within a budget of time. */
import {
  BadArgumentsError,
  processorTimeMs,
  printWarning,
  showPercent,
  createThreadStarter,
} from '../command-support.ts';
import { readDataFile } from '../read-file.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import { exceedsTimeBudget } from '#runtime/budget/time-budget.ts';
import { summarizeScript } from '#runtime/simulator/campaign.ts';
import type { SimulationRunOptions } from '#runtime/simulator/run.ts';
import { otherEndWarning, withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { parseScript, type ParsedScript } from '#runtime/simulator/scripts/script-check.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';
import { checkContinuedScript } from '#runtime/simulator/scripts/dry-run.ts';

/**
 * Reads and validates a simulator script.
 * @throws BadArgumentsError if the file is not a valid script
 */
export async function readScriptFile(file: string): Promise<ParsedScript> {
  const read = parseScript(await readDataFile(file, inputBudgets.json.charactersMax));
  if (read.ok) return read;
  const verdict = read.isScript ? 'cannot be played' : 'is no script';
  throw new BadArgumentsError(`${file} ${verdict}: ${read.error}`);
}

/** The total time is extrapolated only after this many events, because the JIT compiler must warm up first. */
const sampleEvents = 5_000;
const eventsPerProgress = 100;

/**
 * Plays the script, and warns if it does not end as its digest says.
 * @throws OverBudgetError if the script takes, or is projected to take, more than `seconds` of processor time
 */
export async function runScriptWithinBudget(
  options: SimulationRunOptions,
  { script, endDigest }: ParsedScript,
  seconds: number,
): Promise<RunSummary> {
  const budgetMs = 1_000 * seconds;
  const progress = (share: number): void => showPercent('Simulating', share);
  const tooLong = new OverBudgetError(
    `The script probably needs more than ${seconds} s. To allow more, add --seconds ${100 * seconds}.`,
  );
  const abort = new AbortController();
  let begun = processorTimeMs();
  await checkContinuedScript(
    script,
    createThreadStarter(
      new URL('../../lib/runtime/simulator/scripts/dry-run.ts', import.meta.url),
      'scriptDryRunJob',
    ),
    {
      signal: abort.signal,
      stallMs: (inputBudgets.stallMsMax * budgetMs) / inputBudgets.simulation.commandMs,
      onProgress: (share) =>
        processorTimeMs() - begun > 2 * budgetMs ? abort.abort(tooLong) : progress(share),
    },
  );
  begun = processorTimeMs();
  let events = 0;
  let reached = 0;
  function spend(now: number): void {
    // Keep the maximum, because after a violation the script restarts to collect its trace.
    reached = Math.max(reached, Math.min(1, now / Math.max(1, script.until)));
    const share = ++events < sampleEvents ? 1 : reached;
    if (exceedsTimeBudget(processorTimeMs() - begun, share, budgetMs)) throw tooLong;
    if (events % eventsPerProgress === 0) progress(reached);
  }
  const summary = summarizeScript({ ...options, spend }, script);
  const [failure] = summary.failures;
  if (!endDigest && !failure) return summary;
  try {
    // The digest needs a run of its own, because the one above ends at a violation and obeys the command's options.
    const stored = await withEndDigest(script, options.harness, { spend });
    if (endDigest && endDigest !== stored.endDigest) printWarning(otherEndWarning);
    if (failure) summary.failures[0] = { ...failure, script: stored };
  } catch (error) {
    if (!(error instanceof OverBudgetError)) throw error;
    if (endDigest)
      printWarning(`The script’s end was not compared with its digest. ${error.message}`);
  }
  return summary;
}
