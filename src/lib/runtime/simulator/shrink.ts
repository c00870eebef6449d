/**
 * Shrinks a failing script. A change is kept if the script still violates the same invariant.
 *
 * Removing a step changes when later messages leave, and so which random delays they get. A failure that needs exact
 * timing is then lost. So the search first tries large changes that need only one lucky run each: a simpler world,
 * no steps of one kind, no early steps. Delta debugging (Zeller and Hildebrandt 2002) then removes what is left.
 */
import type { Script, ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { runScript, type RunOutcome, type SimulationRunOptions } from './run.ts';
import { stepsValidIn } from './scripts/script-check.ts';

export interface ShrinkResult {
  readonly script: Script;
  readonly outcome: RunOutcome;
  /** Number of tested scripts. */
  readonly runs: number;
}

export interface ShrinkOptions {
  /** The limit on the events of all attempts together, because a single run may be long. */
  readonly eventsMax: number;
}

/** When the shrinker moves steps to the start of a run, it leaves this much time for the first election. */
const warmUpTicks = 800;

/** Simpler worlds with one change each, the largest change first. */
const simplifications: readonly ((world: ScriptWorld) => ScriptWorld)[] = [
  (world) => ({ ...world, charactersMax: 0 }),
  (world) => ({ ...world, clientRepeatPerMille: 0 }),
  (world) => ({ ...world, snapshots: { every: 0, kept: 0 } }),
  (world) => ({ ...world, network: { ...world.network, repeatPerMille: 0 } }),
  (world) => ({ ...world, network: { ...world.network, lossPerMille: 0 } }),
  (world) => ({ ...world, network: { ...world.network, pathCapacity: 0 } }),
  (world) => ({ ...world, network: { ...world.network, delayMin: 1, delayMean: 0 } }),
  (world) => ({ ...world, network: { ...world.network, delayMean: 0 } }),
  (world) => ({ ...world, disk: { ...world.disk, delayMin: 1, delayMean: 0 } }),
  (world) => ({ ...world, clients: 1 }),
];

/** @param script a script whose run violates an invariant */
export function shrinkScript(
  options: SimulationRunOptions,
  script: Script,
  limits: ShrinkOptions,
): ShrinkResult {
  const search = new Search(options, script, limits);
  search.dropEnd();
  let before = Infinity;
  while (search.steps < before) {
    before = search.steps;
    for (const change of simplifications) search.tryWorld(change);
    search.dropKinds();
    search.dropBeginning();
    search.dropSteps();
  }
  return search.result();
}

class Search {
  readonly #options: SimulationRunOptions;
  readonly #limits: ShrinkOptions;
  readonly #id: string;
  #script: Script;
  #outcome: RunOutcome;
  #runs = 1;
  #events: number;

  constructor(options: SimulationRunOptions, script: Script, limits: ShrinkOptions) {
    this.#options = options;
    this.#limits = limits;
    this.#outcome = runScript(options, script);
    if (!this.#outcome.violation) throw new Error('only a failing script can be shrunk');
    this.#id = this.#outcome.violation.id;
    this.#events = this.#outcome.events;
    this.#script = untilViolation(script, this.#outcome);
  }

  result(): ShrinkResult {
    return { script: this.#script, outcome: this.#outcome, runs: this.#runs };
  }

  get steps(): number {
    return this.#script.steps.length;
  }

  /** Binary-searches for the earliest end at which the run still fails. Client histories are checked only at the end. */
  dropEnd(): void {
    for (let ticks = this.#script.until >> 1; ticks > 0; ticks >>= 1) {
      const until = this.#script.until - ticks;
      const steps = this.#script.steps.filter((step) => step.at <= until || this.#mustStay(step));
      this.#try({ ...this.#script, steps, until });
    }
  }

  /** Tries to remove all steps of one kind, the most frequent kind first; then the older half of them, and so on. */
  dropKinds(): void {
    const ofKind = (kind: ScriptStep['type']) =>
      this.#script.steps.filter(({ type }) => type === kind);
    const kinds = [...new Set(this.#script.steps.map(({ type }) => type))];
    for (const kind of kinds.sort((a, b) => ofKind(b).length - ofKind(a).length)) {
      for (let kept = 0; kept < ofKind(kind).length; kept = 2 * kept + 1) {
        const all = ofKind(kind);
        if (this.#tryWithout(all.slice(0, all.length - kept))) break;
      }
    }
  }

  /** Tries to keep only the last few steps, and to begin with them soon after the start. */
  dropBeginning(): void {
    for (let kept = 4; kept < this.steps; kept = Math.ceil(1.5 * kept)) {
      const { steps, until } = this.#script;
      const last = steps.slice(-kept);
      const saved = (last[0] as ScriptStep).at - warmUpTicks;
      if (saved <= 0 || steps.slice(0, -kept).some((step) => this.#mustStay(step))) continue;
      const moved = last.map((step) => earlier(step, saved));
      if (this.#try({ ...this.#script, steps: moved, until: until - saved })) return;
    }
  }

  /**
   * Tries to remove ranges of steps, from halves down to single steps. It starts at the end, where a removal changes
   * the run least.
   */
  dropSteps(): void {
    for (
      let size = Math.ceil(this.steps / 2);
      size > 0;
      size = size > 1 ? Math.ceil(size / 2) : 0
    ) {
      for (let end = this.steps; end > 0; end = Math.min(end - size, this.steps)) {
        this.#tryWithout(this.#script.steps.slice(Math.max(0, end - size), end));
      }
    }
  }

  tryWorld(change: (world: ScriptWorld) => ScriptWorld): void {
    const world = change(this.#script.world);
    if (JSON.stringify(world) === JSON.stringify(this.#script.world)) return;
    this.#try({ ...this.#script, world, steps: stepsValidIn(world, this.#script.steps) });
  }

  /** The healing and all later steps stay: without them, the cluster need not converge. */
  #mustStay({ at }: ScriptStep): boolean {
    return at >= (this.#script.steps.findLast(({ type }) => type === 'heal')?.at ?? Infinity);
  }

  #tryWithout(some: readonly ScriptStep[]): boolean {
    const dropped = new Set(some.filter((step) => !this.#mustStay(step)));
    const steps = this.#script.steps.filter((step) => !dropped.has(step));
    return dropped.size > 0 && this.#try({ ...this.#script, steps });
  }

  #try(script: Script): boolean {
    if (this.#events >= this.#limits.eventsMax) return false;
    this.#runs++;
    const outcome = runScript(this.#options, script);
    this.#events += outcome.events;
    if (outcome.violation?.id !== this.#id) return false;
    this.#script = untilViolation(script, outcome);
    this.#outcome = outcome;
    return true;
  }
}

/** Removes everything after the violation. */
function untilViolation(script: Script, { ticks, steps }: RunOutcome): Script {
  return { ...script, steps: [...steps], until: ticks };
}

function earlier(step: ScriptStep, ticks: Ticks): ScriptStep {
  const moved = (at: Ticks): Ticks => Math.max(0, at - ticks);
  if (step.type !== 'echo') return { ...step, at: moved(step.at) };
  return { ...step, at: moved(step.at), since: moved(step.since), until: moved(step.until) };
}
