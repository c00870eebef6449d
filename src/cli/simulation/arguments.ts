/** Checks the options of `simulate` and `bugs` against their protocol, and loads what they name. */
import type { AnyHarness, Bug, RuleVariant } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { switchesProblem, votersMinOf } from '#protocols/shared/contract/switches.ts';
import { defaultProtocol, protocolNamed, protocolNames } from '#protocols/registry.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { CampaignPlan } from '#runtime/simulator/campaign.ts';
import { BadArgumentsError } from '../command-support.ts';
import { parseIntegerOption, parseChoiceOption, type SeedRange } from '../options.ts';
import { tacticNames } from '#runtime/simulator/faults/tactics/strategy.ts';
import type { SimulationMode, SimulationRunOptions } from '#runtime/simulator/run.ts';
import type { ParsedScript } from '#runtime/simulator/scripts/script-check.ts';
import { readScriptFile } from './script-file.ts';

type AnyBug = Bug<unknown, unknown, unknown>;

/** The options of `simulate`, as plain data. Its `--help` explains them. */
export interface SimulateOptions {
  readonly protocol?: string;
  readonly nodes?: readonly number[];
  readonly seeds: SeedRange;
  readonly events: number;
  readonly mode?: SimulationMode;
  readonly outsiders?: CampaignPlan['outsiders'];
  readonly liars?: number;
  readonly switches?: readonly string[];
  readonly pace?: CampaignPlan['pace'];
  readonly tactics?: readonly string[];
  readonly bug?: string;
  readonly save?: string;
  readonly history?: string;
  readonly jobs: number;
  readonly script?: string;
  readonly seconds?: number;
  readonly checkers?: 'on' | 'off';
  readonly json?: boolean;
}

export interface SimulateArguments {
  readonly harness: AnyHarness;
  readonly bug: RuleVariant<unknown, unknown, unknown> | null;
  readonly plan: CampaignPlan;
  /** Whether the checkers run. `null`: they do, unless more replicas are Byzantine than the protocol tolerates. */
  readonly checkers: 'on' | 'off' | null;
  /** The script to play instead of seeds. */
  readonly played: (ParsedScript & { readonly file: string }) | null;
  /** Processor time that the script may take. */
  readonly seconds: number;
}

export const runOptionsOf = ({
  harness,
  bug,
  checkers,
}: SimulateArguments): SimulationRunOptions => ({ harness, bug, ...(checkers && { checkers }) });

/** @throws BadArgumentsError */
export async function resolveSimulateArguments(
  options: SimulateOptions,
): Promise<SimulateArguments> {
  const played = await scriptFileOf(options);
  const harness = await harnessNamed(
    played?.script.protocol ?? options.protocol ?? defaultProtocol,
  );
  const plan = planOf(harness, options);
  const { checkers = null, seconds = inputBudgets.simulation.commandMs / 1_000 } = options;
  checkHistoryOption(options, harness, played?.script);
  const bug = bugOf(harness, options, played?.script ?? null, plan);
  return { harness, bug, plan, checkers, played: played && withBug(played, bug), seconds };
}

/** Writes the bug into the script, so that the report prints and links it. The old digest is of a run without it. */
function withBug<Played extends ParsedScript>(
  played: Played,
  bug: SimulateArguments['bug'],
): Played {
  if (!bug || bug.name === played.script.bug) return played;
  return { ...played, script: { ...played.script, bug: bug.name }, endDigest: undefined };
}

function checkHistoryOption(
  options: SimulateOptions,
  { protocol }: AnyHarness,
  script: Script | undefined,
): void {
  const { history } = options;
  if (history === undefined) return;
  if (history === options.script || history === options.save) {
    throw new BadArgumentsError(`--history would overwrite the script ${history}.`);
  }
  if (protocol.instances) {
    throw new BadArgumentsError(
      `--history needs a protocol with clients, and ${protocol.name} only decides single values.`,
    );
  }
  if (script?.world.past) {
    throw new BadArgumentsError(
      '--history needs a run that begins with an empty store, and this script continues a room.',
    );
  }
}

/** A script belongs to one protocol, so `--protocol` must not contradict it. */
async function scriptFileOf(options: SimulateOptions): Promise<SimulateArguments['played']> {
  const { script: file, protocol } = options;
  if (file === undefined && options.seconds)
    throw new BadArgumentsError('--seconds goes with --script.');
  if (file === undefined) return null;
  const read = await readScriptFile(file);
  const { script } = read;
  if (protocol !== undefined && protocol !== script.protocol) {
    throw new BadArgumentsError(`${file} is a script for ${script.protocol}, not for ${protocol}.`);
  }
  return { ...read, file };
}

function planOf(harness: AnyHarness, options: SimulateOptions): CampaignPlan {
  const { protocol, liarsTolerated } = harness;
  const switches = options.switches === undefined ? [] : switchesNamed(harness, options.switches);
  const votersMin = votersMinOf(protocol, switches);
  const votersMax = protocol.votersMax;
  const nodes = (options.nodes ?? [Math.max(5, votersMin)]).map((size) =>
    parseIntegerOption('--nodes', `${size}`, votersMin, votersMax),
  );
  if (new Set(nodes).size < nodes.length)
    throw new BadArgumentsError('--nodes names a size twice.');
  const smallest = Math.min(...nodes);
  const { liars = 'tolerated', mode = null } = options;
  if (liars !== 'tolerated' && liars >= smallest) {
    throw new BadArgumentsError(
      `--liars ${liars}: at least one of ${smallest} machines must be honest.`,
    );
  }
  const tolerated = liarsTolerated(smallest, switches);
  const isBeyond = liars !== 'tolerated' && liars > tolerated;
  if (isBeyond && mode !== null && mode !== 'safety') {
    throw new BadArgumentsError(
      `--mode ${mode} needs at most ${tolerated} liars of ${smallest}: beyond that ${protocol.title} promises nothing.`,
    );
  }
  if (options.outsiders !== undefined && mode !== 'liveness') {
    throw new BadArgumentsError('--outsiders goes with --mode liveness.');
  }
  return {
    mode: isBeyond ? 'safety' : mode,
    outsiders: options.outsiders ?? 'meddling',
    nodes,
    seeds: options.seeds,
    eventsMax: options.events,
    liars,
    switches,
    ...(options.pace && { pace: options.pace }),
    tactics: tacticsNamed(options.tactics),
  };
}

function tacticsNamed(names: readonly string[] = ['drawn']): CampaignPlan['tactics'] {
  if (names.join() === 'drawn') return 'drawn';
  if (names.join() === 'none') return [];
  return names.map((name) => parseChoiceOption('--tactics', name, tacticNames));
}

/** The requested bug, or the bug with which the script was found. */
function bugOf(
  harness: AnyHarness,
  { bug: name }: SimulateOptions,
  script: Script | null,
  plan: CampaignPlan,
): SimulateArguments['bug'] {
  const recorded = script?.bug ?? null;
  if (name !== undefined && recorded !== null && name !== recorded) {
    throw new BadArgumentsError(`The script is for the bug ${recorded}, not for ${name}.`);
  }
  const planted = name ?? recorded;
  if (planted === null) return null;
  const variant = harness.variants.find((one) => one.name === planted);
  if (variant) return variant;
  const bug = bugNamed(harness, planted);
  const on = script?.world.switches ?? plan.switches;
  const missing = (bug.switches ?? []).filter((needed) => !on.includes(needed));
  if (missing.length === 0) return bug;
  throw new BadArgumentsError(
    `${planted} has an effect only with --switches ${missing.join(',')}.`,
  );
}

/** The options of `bugs`, as plain data. Its `--help` explains them. */
export interface BugsCommandOptions {
  readonly protocol?: readonly string[];
  readonly only?: readonly string[];
  readonly events: number;
  readonly seed: number;
  readonly jobs: number;
  readonly json?: boolean;
}

/**
 * The chosen bugs, each with the harness of its protocol.
 *
 * @throws BadArgumentsError
 */
export async function bugsToPlant({
  protocol,
  only,
}: Pick<BugsCommandOptions, 'protocol' | 'only'>): Promise<{ harness: AnyHarness; bug: AnyBug }[]> {
  const chosen = protocol ?? (only === undefined ? protocolNames : [defaultProtocol]);
  const harnesses = await Promise.all(chosen.map(harnessNamed));
  const planted = harnesses.flatMap((harness) => {
    const bugs = only?.map((name) => bugNamed(harness, name)) ?? harness.bugs;
    return bugs.map((bug) => ({ harness, bug }));
  });
  if (planted.length === 0) {
    throw new BadArgumentsError(`${harnesses[0]?.protocol.title} has no planted bugs.`);
  }
  return planted;
}

export function harnessNamed(name: string): Promise<AnyHarness> {
  return protocolNamed(parseChoiceOption('--protocol', name, protocolNames)).harness();
}

function bugNamed({ bugs, protocol }: AnyHarness, name: string): AnyBug {
  const bug = bugs.find((candidate) => candidate.name === name);
  if (bug) return bug;
  const known = bugs.map((candidate) => candidate.name).join(', ') || 'none';
  throw new BadArgumentsError(
    `${protocol.title} has no planted bug "${name}". There are: ${known}.`,
  );
}

function switchesNamed({ protocol }: AnyHarness, names: readonly string[]): string[] {
  const known = protocol.switches.map(({ name }) => name);
  if (known.length === 0) throw new BadArgumentsError(`${protocol.title} has no switches.`);
  const on = names.map((name) => parseChoiceOption('--switches', name, known));
  const problem = switchesProblem(on, protocol.switches);
  if (problem) throw new BadArgumentsError(problem);
  return on;
}
