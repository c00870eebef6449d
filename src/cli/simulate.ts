/** `synod simulate`: runs the simulator over many seeds, or plays one script. */
import {
  ensureWritable,
  printLine,
  printWarning,
  showProgress,
  writeOutputFile,
} from './command-support.ts';
import {
  resolveSimulateArguments,
  runOptionsOf,
  type SimulateArguments,
  type SimulateOptions,
} from './simulation/arguments.ts';
import { runCampaign, shrinkFirstFailure } from '#runtime/simulator/campaign.ts';
import { isOneBatch, runCampaignInProcesses } from './simulation/process-pool.ts';
import {
  campaignStatisticsOf,
  formatCampaignReport,
  type ElapsedTime,
} from './simulation/campaign-report.ts';
import { describeWrittenHistory, writeHistoryFile } from './simulation/history-file.ts';
import { runScriptWithinBudget } from './simulation/script-file.ts';
import { noDigestNote, withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';

/** Runs the simulation, writes the requested files, prints the report, and returns the exit status. */
export async function runSimulateCommand(given: SimulateOptions): Promise<number> {
  const args = await resolveSimulateArguments(given);
  for (const file of [given.save, given.history]) if (file) ensureWritable(file);
  const begun = timeSince({ cpu: 0, wall: 0 });
  const result = await simulate(args, given);
  const { summaries } = result;
  const { cpu, wall } = timeSince(begun);
  const elapsed = { cpu: cpu + result.cpu, wall };
  const failure = summaries.flatMap(({ failures }) => failures)[0];
  if (given.save && failure?.script) {
    await writeOutputFile(given.save, `${JSON.stringify(failure.script, null, 2)}\n`);
  }
  const history = given.history && (await writeHistoryFile(given.history, args, failure));
  if (history && !given.json) printLine(describeWrittenHistory(history));
  const figures = campaignStatisticsOf(args, summaries, elapsed);
  const lines = given.json
    ? [JSON.stringify({ ...figures, history })]
    : formatCampaignReport(args, summaries, elapsed);
  lines.forEach(printLine);
  return figures.failed > 0 ? 1 : 0;
}

/** Returns the summaries, and the processor time of other processes in seconds. */
async function simulate(
  args: SimulateArguments,
  given: SimulateOptions,
): Promise<{ readonly summaries: readonly RunSummary[]; readonly cpu: number }> {
  const { plan, played, seconds } = args;
  const options = runOptionsOf(args);
  if (played) {
    const summary = await runScriptWithinBudget(options, played, seconds);
    // With `--bug`, nobody expects the run to be as before.
    if (!played.endDigest && !given.bug) printWarning(noDigestNote);
    return { summaries: [summary], cpu: 0 };
  }
  showProgress(`seeds ${plan.seeds.join('..')}`);
  const result =
    given.jobs === 1 || isOneBatch(plan)
      ? { summaries: runCampaign(options, plan, reporter(args)), cpu: 0 }
      : await runCampaignInProcesses(given, plan, reporter(args));
  for (const summary of result.summaries.filter(({ failures }) => failures.length > 0)) {
    showProgress(`${summary.nodes} nodes: shrinking the first failure`);
    shrinkFirstFailure(options, plan, summary);
    const [first] = summary.failures;
    if (!first?.script) continue;
    summary.failures[0] = { ...first, script: await withEndDigest(first.script, args.harness) };
  }
  return result;
}

function reporter({ plan }: SimulateArguments): (summary: RunSummary) => void {
  const total = plan.seeds[1] - plan.seeds[0] + 1;
  return ({ nodes, runs, events, failures }) => {
    const failed = failures.length > 0 ? `, ${failures.length} failed` : '';
    showProgress(`${nodes} nodes: ${runs} of ${total} seeds, ${events} events${failed}`);
  };
}

/** Processor time and real time since `begun`, in seconds. */
function timeSince(begun: ElapsedTime): ElapsedTime {
  const { user, system } = process.cpuUsage();
  return { cpu: (user + system) / 1e6 - begun.cpu, wall: performance.now() / 1e3 - begun.wall };
}
