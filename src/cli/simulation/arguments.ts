/** Parses the command lines of `npm run simulate` and `npm run bugs`. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { AnyHarness, Bug, Variant } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { switchesProblem, votersMinOf } from '#protocols/shared/contract/switches.ts';
import { defaultProtocol, protocolNamed, protocolNames } from '#protocols/registry.ts';
import { budgets } from '#runtime/budget/limits.ts';
import type { CampaignPlan } from '#runtime/simulator/campaign.ts';
import { BadArguments } from '../command.ts';
import { integer, oneOf, parsed, range, type GivenOptions } from '../command-line.ts';
import { tacticNames } from '#runtime/simulator/faults/tactics/strategy.ts';
import { modes } from '#runtime/simulator/run.ts';
import { readScript } from './script-file.ts';

type AnyBug = Bug<unknown, unknown, unknown>;

export interface SimulateArguments {
  readonly harness: AnyHarness;
  readonly bug: Variant<unknown, unknown, unknown> | null;
  readonly plan: CampaignPlan;
  /** `null`: on, unless there are more liars than the protocol tolerates. */
  readonly checkers: 'on' | 'off' | null;
  /** The script to play instead of seeds. */
  readonly played: { readonly file: string; readonly script: Script } | null;
  /** Processor time that the script may take. */
  readonly seconds: number;
  /** Where to write the script of the first failure. */
  readonly save: string | null;
  readonly json: boolean;
  /** Processes. */
  readonly jobs: number;
}

/** Options that only apply to seeds; a script has its own values. */
const ofSeeds = [
  'nodes',
  'seeds',
  'events',
  'mode',
  'outsiders',
  'liars',
  'switches',
  'tactics',
  'save',
  'jobs',
] as const;
const names = ['protocol', 'bug', 'checkers', 'script', 'seconds', ...ofSeeds] as const;
type SimulateOptions = GivenOptions<(typeof names)[number] | 'json'>;

export async function simulateArguments(args: readonly string[]): Promise<SimulateArguments> {
  const told: SimulateOptions = parsed(args, [...names, 'json'], ['json']);
  const played = playedBy(told);
  const harness = await harnessNamed(played?.script.protocol ?? told.protocol ?? defaultProtocol);
  const plan = planOf(harness, told);
  const { save = null, checkers } = told;
  if (save !== null && !existsSync(dirname(save))) {
    throw new BadArguments(`--save ${save}: there is no folder ${dirname(save)}.`);
  }
  return {
    harness,
    bug: bugOf(harness, told, played?.script ?? null, plan),
    plan,
    checkers: checkers === undefined ? null : oneOf('--checkers', checkers, ['on', 'off'] as const),
    played,
    seconds: integer(
      '--seconds',
      told.seconds ?? `${budgets.simulation.commandMs / 1_000}`,
      1,
      1e9,
    ),
    save,
    json: told.json !== undefined,
    jobs: integer('--jobs', told.jobs ?? '1', 1, 64),
  };
}

/** A script belongs to one protocol and has its own world, so these options must not contradict it. */
function playedBy(told: SimulateOptions): SimulateArguments['played'] {
  const { script: file, protocol } = told;
  if (file === undefined && told.seconds) throw new BadArguments('--seconds goes with --script.');
  if (file === undefined) return null;
  const idle = ofSeeds.find((name) => told[name] !== undefined);
  if (idle) throw new BadArguments(`--${idle} is for seeds; a script has its own value.`);
  const script = readScript(file);
  if (protocol !== undefined && protocol !== script.protocol) {
    throw new BadArguments(`${file} is a script for ${script.protocol}, not for ${protocol}.`);
  }
  return { file, script };
}

function planOf(harness: AnyHarness, told: SimulateOptions): CampaignPlan {
  const { protocol, liarsTolerated } = harness;
  const switches = told.switches === undefined ? [] : switchesNamed(harness, told.switches);
  const votersMin = votersMinOf(protocol, switches);
  const votersMax = protocol.votersMax;
  const nodes = (told.nodes ?? `${Math.max(5, votersMin)}`)
    .split(',')
    .map((part) => integer('--nodes', part, votersMin, votersMax));
  if (new Set(nodes).size < nodes.length) throw new BadArguments('--nodes names a size twice.');
  const smallest = Math.min(...nodes);
  const liars =
    told.liars === undefined ? 'tolerated' : integer('--liars', told.liars, 0, votersMax);
  if (liars !== 'tolerated' && liars >= smallest) {
    throw new BadArguments(
      `--liars ${liars}: at least one of ${smallest} machines must be honest.`,
    );
  }
  const tolerated = liarsTolerated(smallest, switches);
  const isBeyond = liars !== 'tolerated' && liars > tolerated;
  const mode = told.mode === undefined ? null : oneOf('--mode', told.mode, modes);
  if (isBeyond && mode !== null && mode !== 'safety') {
    throw new BadArguments(
      `--mode ${mode} needs at most ${tolerated} liars of ${smallest}: beyond that ${protocol.title} promises nothing.`,
    );
  }
  if (told.outsiders !== undefined && mode !== 'liveness') {
    throw new BadArguments('--outsiders goes with --mode liveness.');
  }
  return {
    mode: isBeyond ? 'safety' : mode,
    outsiders: oneOf('--outsiders', told.outsiders ?? 'meddling', ['away', 'meddling', 'crashed']),
    nodes,
    seeds: range('--seeds', told.seeds ?? '1..100'),
    eventsMax: integer('--events', told.events ?? '20000', 1, 1e9),
    liars,
    switches,
    tactics: tacticsNamed(told.tactics ?? 'drawn'),
  };
}

/** @param list `drawn`, `none`, or names with commas between them */
function tacticsNamed(list: string): CampaignPlan['tactics'] {
  if (list === 'drawn') return list;
  return list === 'none'
    ? []
    : list.split(',').map((name) => oneOf('--tactics', name, tacticNames));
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
    throw new BadArguments(`The script is for the bug ${recorded}, not for ${name}.`);
  }
  const planted = name ?? recorded;
  if (planted === null) return null;
  const variant = harness.variants.find((one) => one.name === planted);
  if (variant) return variant;
  const bug = bugNamed(harness, planted);
  const on = script?.world.switches ?? plan.switches;
  const missing = (bug.switches ?? []).filter((needed) => !on.includes(needed));
  if (missing.length === 0) return bug;
  throw new BadArguments(`${planted} has an effect only with --switches ${missing.join(',')}.`);
}

export interface BugsArguments {
  /** The bugs to plant, each with the harness of its protocol. */
  readonly planted: readonly { readonly harness: AnyHarness; readonly bug: AnyBug }[];
  readonly eventsMax: number;
  readonly firstSeed: number;
  readonly jobs: number;
  readonly json: boolean;
}

export async function bugsArguments(args: readonly string[]): Promise<BugsArguments> {
  const told = parsed(args, ['protocol', 'only', 'events', 'seed', 'jobs', 'json'], ['json']);
  const { protocol, only } = told;
  const chosen = protocol?.split(',') ?? (only === undefined ? protocolNames : [defaultProtocol]);
  const harnesses = await Promise.all(chosen.map(harnessNamed));
  const planted = harnesses.flatMap((harness) => {
    const bugs = only?.split(',').map((name) => bugNamed(harness, name)) ?? harness.bugs;
    return bugs.map((bug) => ({ harness, bug }));
  });
  if (planted.length === 0) {
    throw new BadArguments(`${harnesses[0]?.protocol.title} has no planted bugs.`);
  }
  return {
    planted,
    eventsMax: integer('--events', told.events ?? '1000000', 0, 1e9),
    firstSeed: integer('--seed', told.seed ?? '1', 0, 1e9),
    jobs: integer('--jobs', told.jobs ?? '1', 1, 64),
    json: told.json !== undefined,
  };
}

export function harnessNamed(name: string): Promise<AnyHarness> {
  return protocolNamed(oneOf('--protocol', name, protocolNames)).harness();
}

export function bugNamed({ bugs, protocol }: AnyHarness, name: string): AnyBug {
  const bug = bugs.find((candidate) => candidate.name === name);
  if (bug) return bug;
  const known = bugs.map((candidate) => candidate.name).join(', ') || 'none';
  throw new BadArguments(`${protocol.title} has no planted bug "${name}". There are: ${known}.`);
}

/** @param list names with commas between them */
function switchesNamed({ protocol }: AnyHarness, list: string): string[] {
  const known = protocol.switches.map(({ name }) => name);
  if (known.length === 0) throw new BadArguments(`${protocol.title} has no switches.`);
  const on = list.split(',').map((name) => oneOf('--switches', name, known));
  const problem = switchesProblem(on, protocol.switches);
  if (problem) throw new BadArguments(problem);
  return on;
}
