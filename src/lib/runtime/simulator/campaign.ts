/** Runs many seeds in order and sums up the results. The first failure is reduced to a short script and explained. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { notLinearizable } from './checks/history.ts';
import type { Outsiders } from './faults/healing.ts';
import type { Tactic } from './faults/tactics/strategy.ts';
import { modes, runScript, runSeed, type Mode, type RunOptions } from './run.ts';
import { shrink } from './shrink.ts';
import { storyLine, shortIds } from './story.ts';
import { add, emptySummary, type Failure, type RunSummary } from './summary.ts';

export interface CampaignPlan {
  /** `null`: the seeds alternate between all modes. */
  readonly mode: Mode | null;
  readonly outsiders: Outsiders;
  readonly nodes: readonly number[];
  readonly seeds: readonly [first: number, last: number];
  readonly eventsMax: number;
  readonly liars: number | 'tolerated';
  readonly switches: readonly string[];
  readonly tactics: readonly Tactic[] | 'drawn';
}

export function modeOf({ mode }: Pick<CampaignPlan, 'mode'>, seed: number): Mode {
  return mode ?? (modes[seed % modes.length] as Mode);
}

const shrinkEventsMax = 1_000_000;
const traceLinesMax = 80;

/** Returns one summary for each cluster size. `onRun` is called after every run. */
export function campaign(
  options: RunOptions,
  plan: CampaignPlan,
  onRun: (summary: RunSummary) => void,
): RunSummary[] {
  return plan.nodes.map((nodes) => {
    const summary = emptySummary(nodes);
    for (let seed = plan.seeds[0]; seed <= plan.seeds[1]; seed++) {
      const outcome = runSeed(options, { ...plan, mode: modeOf(plan, seed), seed, nodes });
      add(summary, outcome);
      const { violation } = outcome;
      if (violation) summary.failures.push({ nodes, seed, violation, script: null, trace: [] });
      onRun(summary);
    }
    return summary;
  });
}

/** How many runs of `summaries` reached each deep state that exists with the switches `on`, by its title. */
export function reachedIn(
  { deepStates, protocol }: AnyHarness,
  on: readonly string[],
  summaries: readonly RunSummary[],
): Record<string, number> {
  const titles = deepStates
    .filter((deep) => deep.existsWith?.(on) ?? true)
    .map(({ title }) => title);
  if (protocol.isUnordered) titles.push(notLinearizable);
  const runsOf = (title: string) =>
    summaries.reduce((sum, { reached }) => sum + (reached[title] ?? 0), 0);
  return Object.fromEntries(titles.map((title) => [title, runsOf(title)]));
}

/** Plays one script, and sums it up like a campaign. */
export function summarizeScript(options: RunOptions, script: Script): RunSummary {
  const { nodes, seed } = script.world;
  const summary = emptySummary(nodes);
  const outcome = runScript(options, script);
  add(summary, outcome);
  const { violation } = outcome;
  if (violation) {
    summary.failures.push({ nodes, seed, violation, script, trace: tell(options, script) });
  }
  return summary;
}

/** The last events of a run of `script`, one line each. */
export function tell(options: RunOptions, script: Script): string[] {
  const lines: string[] = [];
  runScript({ ...options, trace: (event) => void lines.push(storyLine(event)) }, script);
  return lines.slice(-traceLinesMax);
}

/** Repeats the first failure of a summary, and shrinks its script. */
export function explainFirst(
  options: RunOptions,
  plan: CampaignPlan,
  { failures }: RunSummary,
): void {
  const [first] = failures;
  if (first) failures[0] = cutDown(options, plan, first);
}

function cutDown(
  options: RunOptions,
  plan: CampaignPlan,
  { nodes, seed, violation }: Failure,
): Failure {
  const { world, steps, ticks } = runSeed(options, {
    ...plan,
    mode: modeOf(plan, seed),
    seed,
    nodes,
  });
  const script: Script = {
    title: shortIds(`${violation.id}: ${violation.text}`),
    protocol: options.harness.protocol.name,
    bug: options.bug?.name ?? null,
    world,
    steps: [...steps],
    until: ticks,
  };
  const shrunk = shrink(options, script, { eventsMax: shrinkEventsMax });
  const trace = tell(options, shrunk.script);
  return { nodes, seed, violation, script: shrunk.script, trace };
}
