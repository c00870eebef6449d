/** Parses an untrusted script, and checks its static limits (T9). `work-meter.ts` checks the rest while it plays. */
import * as v from 'valibot';
import { mapPeers } from '#protocols/shared/checking/desk-act.ts';
import {
  pastVersion,
  scriptSchema,
  type Script,
  type ScriptStep,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { switchesProblem, votersMinOf } from '#protocols/shared/contract/switches.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets, formatThousands, formatBytes } from '#runtime/budget/limits.ts';
import { describeSchemaIssue } from '#runtime/budget/schema-issue.ts';
import { formatVersionProblem } from '#runtime/version/formats.ts';

const budget = inputBudgets.script;
/** The maximum length of untrusted text that an error message quotes. */
const quotedCharactersMax = 80;

const short = (text: string, charactersMax = quotedCharactersMax): string =>
  text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text;

/** The views in which a link can open its run: a tab of the inspector, or the check of the clients' answers. */
const scriptViews = ['log', 'events', 'steps', 'answers'] as const;
export type ScriptView = (typeof scriptViews)[number];

/** A script as a link or a file holds it. */
const storedScriptSchema = v.strictObject({
  ...scriptSchema.entries,
  /** The digest of the cluster at tick `until`, from `end-digest.ts`. Scripts of 0.6.0 and handwritten ones have none. */
  endDigest: v.optional(v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/))),
  view: v.optional(v.picklist(scriptViews)),
});
export type StoredScript = v.InferOutput<typeof storedScriptSchema>;

/** The script is kept apart from its digest, so that no changed copy of it inherits the digest. */
export interface ParsedScript {
  readonly script: Script;
  readonly endDigest: string | undefined;
  readonly view: ScriptView | undefined;
}

export type ScriptParseResult =
  | ({ readonly ok: true } & ParsedScript)
  /** `error` is a clause, meant to follow a colon in a message. `isScript`: whether the text looks like a script. */
  | { readonly ok: false; readonly isScript: boolean; readonly error: string };

const tooManySteps = `it has more than ${formatThousands(budget.stepsMax)} steps.`;

/** Matches any script that continues a saved run, whatever the version of its past. */
const withPastSchema = v.object({
  world: v.object({ past: v.object({ version: v.number() }) }),
});

export function parseScript(text: string): ScriptParseResult {
  let value: unknown;
  try {
    value = parseBoundedJson(text);
  } catch (error) {
    return { ok: false, isScript: false, error: `${(error as Error).message}.` };
  }
  // Check the number of steps first: the schema would validate every step before it counts them.
  const { steps } = Object(value) as { readonly steps?: unknown };
  if (Array.isArray(steps) && steps.length > budget.stepsMax) {
    return { ok: false, isScript: true, error: tooManySteps };
  }
  const mismatch =
    v.is(withPastSchema, value) &&
    formatVersionProblem({ name: 'script', version: pastVersion }, value.world.past.version);
  if (mismatch)
    return { ok: false, isScript: true, error: `it continues a saved run. ${mismatch}` };
  const checked = v.safeParse(storedScriptSchema, value, { abortEarly: true });
  if (!checked.success) {
    return { ok: false, isScript: false, error: `${describeSchemaIssue(checked.issues[0])}.` };
  }
  const { endDigest, view, ...script } = checked.output;
  const error = scriptProblem(script);
  if (error !== null) return { ok: false, isScript: true, error };
  const title = short(script.title, budget.titleCharactersMax);
  return { ok: true, script: { ...script, title }, endDigest, view };
}

/** Why `script` cannot be played, as a sentence; `null` if it can. */
export const scriptProblem = (script: Script): string | null =>
  worldProblem(script) ?? stepsProblem(script) ?? sizeProblem(script);

function worldProblem({ protocol: name, bug, world }: Script): string | null {
  const known = protocolNames.find((protocol) => protocol === name);
  if (known === undefined) return `there is no protocol "${short(name)}".`;
  if (bug !== null && bug.length > quotedCharactersMax) return `there is no bug "${short(bug)}".`;
  const { title, votersMax, operations, switches } = protocolNamed(known);
  const votersMin = votersMinOf(protocolNamed(known), world.switches);
  const { nodes, newcomers, past } = world;
  if (nodes < votersMin || nodes > votersMax) {
    return `a cluster of ${title} has ${votersMin} to ${votersMax} replicas, not ${nodes}.`;
  }
  if (newcomers >= nodes) return 'all replicas are newcomers, so nobody can vote.';
  if (newcomers > 0 && !operations.includes('changeMembership')) {
    return `${title} does not support newcomers.`;
  }
  const foreign = world.switches.find((on) => switches.every((offered) => offered.name !== on));
  if (foreign !== undefined) return `${title} has no switch "${short(foreign)}".`;
  if (new Set(world.switches).size < world.switches.length) return 'it names a switch twice.';
  const ids = past?.lives.map(({ id }) => id);
  if (ids && (ids.length !== nodes || new Set(ids).size !== nodes)) {
    return 'it continues a room, but does not have one past for each replica.';
  }
  return switchesProblem(world.switches, switches);
}

function stepsProblem({ world, steps }: Script): string | null {
  const lies = new Map<number, number>();
  for (const [i, step] of steps.entries()) {
    if (step.at < (steps[i - 1]?.at ?? 0)) return 'its steps are not in order of time.';
    const absent = absentIn(step, world);
    if (absent !== null) return `step ${i + 1} names ${absent}, which does not exist.`;
    if (step.type === 'drift' && step.millionths > budget.driftMillionthsMax) {
      const times = budget.driftMillionthsMax / 1_000_000;
      return `step ${i + 1} makes a clock more than ${times} times too fast.`;
    }
    if (step.type === 'query' && step.key.length > limits.keyCharactersMax) {
      return `step ${i + 1} has a key of more than ${limits.keyCharactersMax} characters.`;
    }
    // The schema bounds these two, and an edit with many changes needs more characters.
    const isBounded = step.type === 'request' || step.type === 'desk';
    if (!isBounded && JSON.stringify(step).length > budget.stepCharactersMax) {
      return `step ${i + 1} has more than ${formatThousands(budget.stepCharactersMax)} characters.`;
    }
    if (step.type !== 'turn') continue;
    const count = step.behaviour ? (lies.get(step.machine) ?? 0) + 1 : 0;
    if (count > budget.liesMax) return `a replica tells more than ${budget.liesMax} lies at once.`;
    lies.set(step.machine, count);
  }
  return null;
}

/** The first machine or client of `step` that `world` does not have, as `machine 60`; `null` if there is none. */
function absentIn(step: ScriptStep, { nodes, clients }: ScriptWorld): string | null {
  if ('client' in step && step.client >= clients) return `client ${step.client}`;
  const machine = machinesIn(step).find((one) => one >= nodes);
  if (machine !== undefined) return `machine ${machine}`;
  const endpoint = endpointsIn(step).find((one) => one >= nodes + clients);
  return endpoint === undefined ? null : `machine or client ${endpoint}`;
}

function machinesIn(step: ScriptStep): readonly number[] {
  if (step.type === 'transfer') return [step.machine, step.to];
  if (step.type === 'membership') return [step.machine, ...step.voters, ...step.learners];
  if (step.type === 'link') return [step.machine, ...step.peers];
  if (step.type === 'heal') return step.core;
  if (step.type === 'desk') {
    const named = [step.machine];
    mapPeers(step.act, (peer) => named.push(peer));
    return named;
  }
  return 'machine' in step ? [step.machine] : [];
}

const endpointsIn = (step: ScriptStep): readonly number[] =>
  'from' in step ? [step.from ?? [], step.to ?? []].flat() : [];

/** Adapts `steps` to a world with fewer clients, by removing all references to the missing ones. */
export function stepsValidIn(world: ScriptWorld, steps: readonly ScriptStep[]): ScriptStep[] {
  const exists = (endpoint: number): boolean => endpoint < world.nodes + world.clients;
  const narrowed = (step: ScriptStep): ScriptStep =>
    step.type === 'cut' || step.type === 'mend' || step.type === 'block'
      ? { ...step, from: step.from.filter(exists), to: step.to.filter(exists) }
      : step;
  return steps.map(narrowed).filter((step) => absentIn(step, world) === null);
}

function sizeProblem({ world, steps, until }: Script): string | null {
  if (steps.length > budget.stepsMax) return tooManySteps;
  if (Math.max(until, steps.at(-1)?.at ?? 0) > budget.ticksMax) {
    return `it lasts longer than ${budget.ticksMax / 3_600_000} simulated hours.`;
  }
  const texts = steps.reduce((sum, step) => sum + (step.type === 'flood' ? step.texts : 0), 0);
  if (texts > budget.commandsMax) {
    return `its clients send more than ${formatThousands(budget.commandsMax)} commands.`;
  }
  if (texts * world.charactersMax > budget.valueCharactersMax) {
    return `its clients write more than ${formatBytes(budget.valueCharactersMax)}.`;
  }
  return null;
}
