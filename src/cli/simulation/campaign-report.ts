/** Reports the results of a campaign (the runs of many seeds) as text or as JSON. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { SimulateArguments } from './arguments.ts';
import { modeOfSeed, countDeepStates } from '#runtime/simulator/campaign.ts';
import { faultTitles, type FaultId } from '#runtime/simulator/faults/counts.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { shortenSimulatedIds } from '#runtime/simulator/trace-text.ts';
import type { SeedFailure, RunSummary } from '#runtime/simulator/summary.ts';
import { startCommand, synodCommand } from '#signaling/invocation.ts';
import { quoteForShell, withNpmPrefix } from '../shell-command.ts';

/** Elapsed time in seconds. `cpu` includes all threads of the process, also garbage collector and compiler. */
export interface ElapsedTime {
  readonly cpu: number;
  readonly wall: number;
}

export function campaignStatisticsOf(
  { harness, bug, plan, checkers, played }: SimulateArguments,
  summaries: readonly RunSummary[],
  { cpu, wall }: ElapsedTime,
) {
  const sum = (of: (summary: RunSummary) => number): number =>
    summaries.reduce((total, summary) => total + of(summary), 0);
  const events = sum((summary) => summary.events);
  const simulatedSeconds = sum(({ ticks }) => ticks) / 1_000;
  const failed = sum(({ failures }) => failures.length);
  const runs = sum((summary) => summary.runs);
  const switches = played?.script.world.switches ?? plan.switches;
  const reached = countDeepStates(harness, switches, summaries);
  // Enforce the coverage goals (deep states) only for a range of seeds. One seed or script cannot reach them all.
  const isCampaign = !played && plan.seeds[0] < plan.seeds[1];
  const unreached = isCampaign ? Object.keys(reached).filter((title) => reached[title] === 0) : [];
  return {
    protocol: harness.protocol.name,
    bug: bug?.name ?? null,
    ...(played ? { script: played.file } : plan),
    checkers,
    models: summaries.map(({ nodes }) => modelOf(harness, nodes, switches)),
    events,
    eventsPerSecond: Math.round(events / wall),
    eventsPerProcessorSecond: Math.round(events / cpu),
    simulatedSeconds,
    timesRealTime: Math.round(simulatedSeconds / wall),
    wallSeconds: wall,
    processorSeconds: cpu,
    runs,
    reached,
    unreached,
    passed: runs - failed,
    failed: failed + unreached.length,
    summaries,
  };
}

/** The lines of the report. */
export function formatCampaignReport(
  args: SimulateArguments,
  summaries: readonly RunSummary[],
  elapsed: ElapsedTime,
): readonly string[] {
  const statistics = campaignStatisticsOf(args, summaries, elapsed);
  const { protocol } = args.harness;
  const what = args.bug ? `${protocol.title} with the bug ${args.bug.name}` : protocol.title;
  const { seeds, mode, eventsMax } = args.plan;
  const how =
    args.played?.file ??
    `seeds ${seeds.join('..')}, ${mode ?? 'all modes in turn'}, up to ${eventsMax} events each`;
  return [
    `${what}: ${how}, checkers ${args.checkers ?? 'on'}`,
    `${statistics.events} events in ${statistics.wallSeconds.toFixed(1)} s: ` +
      `${statistics.eventsPerSecond} a second, ${statistics.eventsPerProcessorSecond} a second of processor time`,
    `${statistics.simulatedSeconds.toFixed(0)} s simulated: ${statistics.timesRealTime} times real time`,
    ...statistics.models.map((model) => `  model: ${model}`),
    ...summaries.map(
      protocol.instances ? instancesLine : protocol.isUnordered ? takenLine : sizeLine,
    ),
    ...summaries.flatMap(waitLines),
    `  Deep states, and how many of ${statistics.runs} runs reached each:`,
    ...Object.entries(statistics.reached).map(
      ([title, runs]) => `${String(runs).padStart(16)} ${title}`,
    ),
    '  Faults that happened:',
    ...faultLines(summaries),
    ...summaries.flatMap((summary) => forensicLines(args.harness, summary)),
    ...summaries
      .flatMap(({ failures }) => failures)
      .flatMap((failure) => failureLines(args, failure)),
    ...statistics.unreached.map(
      (title) => `FAILED: no run reached "${title}", so these runs say nothing about it.`,
    ),
    `${statistics.passed} passed, ${statistics.failed} failed`,
  ];
}

const timingLabels: Readonly<Record<AnyHarness['timing'], string>> = {
  'partially synchronous': 'safe under any delay and loss, live once delays are short',
  asynchronous: 'safe and live under any delay; lost messages are repeated',
  synchronous: 'no message between correct replicas is lost or late; a crash counts for good',
};

/** Describes the protocol's fault model and timing assumptions. */
function modelOf(harness: AnyHarness, n: number, on: readonly string[]): string {
  const { timing } = harness;
  const faults = harness.faultsTolerated(n, on);
  const liars = harness.liarsTolerated(n, on);
  const how = liars > 0 ? 'crash or lie' : 'crash, none may lie';
  const disk = harness.crashLosesState(on) ? 'a crash erases the state' : 'disks survive crashes';
  const phases = harness.phasesMax?.(n, on);
  const luck = phases ? `; ends with probability 1, judged after ${phases} phases` : '';
  return `${faults} of ${n} may ${how}; ${disk}; ${timing} (${timingLabels[timing]})${luck}`;
}

const instancesLine = ({ nodes, runs, events, replicaSteps, commits }: RunSummary): string =>
  `  ${nodes} nodes: ${runs} runs, ${events} events, ${replicaSteps} steps of replicas, ${commits} instances decided`;

const takenLine = ({ nodes, runs, events, requests, commits, historiesOpen }: RunSummary): string =>
  `  ${nodes} nodes: ${runs} runs, ${events} events, ${requests} requests, ${commits} versions taken, ` +
  `${historiesOpen} histories not judged to the end`;

function sizeLine(summary: RunSummary): string {
  const { nodes, runs, events, replicaSteps, leaders, commits, requests } = summary;
  const { snapshotsTaken, snapshotsInstalled, memberships, staleReads, historiesOpen } = summary;
  return (
    `  ${nodes} nodes: ${runs} runs, ${events} events, ${replicaSteps} steps of replicas, ` +
    `${leaders} leaders, ${commits} commits, ${memberships} changes of membership, ` +
    `${snapshotsTaken} snapshots taken and ${snapshotsInstalled} installed, ` +
    `${requests} requests, ${staleReads} stale local reads, ${historiesOpen} histories not judged to the end`
  );
}

function waitLines({ nodes, longestWait }: RunSummary): string[] {
  if (longestWait === 0) return [];
  const timeouts = `${longestWait.toFixed(1)} election timeouts`;
  return [`  ${nodes} nodes: after a healing, the longest wait for an answer was ${timeouts}`];
}

function faultLines(summaries: readonly RunSummary[]): string[] {
  const ids = Object.keys(faultTitles) as FaultId[];
  return ids.flatMap((id) => {
    const count = summaries.reduce((total, { faults }) => total + faults[id], 0);
    return count === 0 ? [] : [`  ${id.padEnd(7)}${String(count).padStart(7)} ${faultTitles[id]}`];
  });
}

function forensicLines({ behaviours }: AnyHarness, summary: RunSummary): string[] {
  const { nodes, liars, lies, evidence, convicted, framed, forks, forksAcross } = summary;
  if (liars === 0) return [];
  const listed = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .map(([name, count]) => `${name} ${count}`)
      .sort()
      .join(', ') || 'none';
  return [
    `  ${nodes} nodes: ${liars} runs with liars; lies: ${listed(lies)}`,
    ...behaviours
      .filter(({ tellsWords }) => tellsWords)
      .map(({ id }) => `    the two-word lie (${id}): ${lies[id] ?? 0} messages`),
    `    evidence: ${listed(evidence)}; convicted: ${convicted}, honest convicted: ${framed}`,
    `    forks: ${forks.liars + forks['cannot tell']}, ${forksAcross} of them across two views; ` +
      `the evidence named the liars in ${forks.liars}`,
  ];
}

function failureLines(
  args: SimulateArguments,
  { nodes, seed, violation, script, trace }: SeedFailure,
): string[] {
  const [first, ...more] = shortenSimulatedIds(violation.text).split('\n');
  const lines = [
    '',
    `FAILED: seed ${seed}, ${nodes} nodes: ${violation.id}: ${first}`,
    // Indent continuation lines, so that a line break in a script's value cannot forge a line of the report.
    ...more.map((line) => `  ${line}`),
  ];
  if (!script) return lines;
  const hasLyingDisk = script.steps.some((step) => 'disk' in step && step.disk?.type === 'lying');
  if (hasLyingDisk || script.world.disk.lieTicks > 0) {
    lines.push('The disk lied: an assumption was broken, not the protocol.');
  }
  lines.push(`The shortest script found, ${script.steps.length} steps:`, JSON.stringify(script));
  lines.push(`What happens in it, the last ${trace.length} events:`, ...trace.map((l) => `  ${l}`));
  const link = scriptLinkOf(script);
  lines.push(`Again: ${withNpmPrefix(replayCommand(args, nodes, seed))}`);
  if (link) lines.push(`To watch it, run "${startCommand}" and add this to the address: ${link}`);
  return [...lines, ''];
}

function replayCommand(
  { harness, bug, plan, checkers, played }: SimulateArguments,
  nodes: number,
  seed: number,
): string {
  const planted = bug ? ` --bug ${bug.name}` : '';
  const checked = checkers ? ` --checkers ${checkers}` : '';
  const command = `${synodCommand} simulate --protocol ${harness.protocol.name}${planted}${checked}`;
  if (played) return `${command} --script ${quoteForShell(played.file)}`;
  const { eventsMax, outsiders, liars, switches, tactics, pace } = plan;
  const tacticsOption = tactics === 'drawn' ? '' : ` --tactics ${tactics.join(',') || 'none'}`;
  const lying = liars === 'tolerated' ? '' : ` --liars ${liars}`;
  const excluded = outsiders === 'meddling' ? '' : ` --outsiders ${outsiders}`;
  const on = switches.length === 0 ? '' : ` --switches ${switches.join(',')}`;
  const run = `--nodes ${nodes} --seeds ${seed} --events ${eventsMax} --mode ${modeOfSeed(plan, seed)}`;
  const paced = pace ? ` --pace ${pace}` : '';
  return `${command} ${run}${excluded}${lying}${on}${paced}${tacticsOption}`;
}
