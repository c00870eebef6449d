/** Ends the faults of a run and heals a subset of the machines (the core), to test liveness (I17, F26). */
import { accurateClock } from '#protocols/shared/contract/device-clock.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { RandomFaultSource } from './random-faults.ts';
import { stretched } from './swarm.ts';
import type { TacticName } from './tactics/strategy.ts';
import { SeededRandom } from '../random.ts';

/** Produces the steps of a run. */
export interface ScriptStepSource {
  /** Time of the next step; `Infinity` for none. */
  readonly next: Ticks;
  /** Returns the next step, or `null` if it would have no effect. */
  nextStep(): ScriptStep | null;
  /** Called after the requested number of events. Returns whether the run continues with another phase. */
  endFaultPhase(now: Ticks): boolean;
}

/**
 * The state of the machines outside the healed core:
 *
 * - `away`: down or cut off.
 * - `meddling`: some can still send to the core or receive from it. Not both, because such a machine might lead the
 *   core. A protocol needs R23 to R26 to tolerate this.
 * - `crashed`: as many as tolerated are down, and all others are the core. Consecutive seeds try every combination
 *   (CI10).
 */
export type UnhealedMachineMode = 'away' | 'meddling' | 'crashed';

/**
 * For each mode, how many states an unhealed machine can be put in. The mode takes that many from the start of this
 * list: down, cut off, can only send, can only receive.
 */
const kindsOfExclusion: Readonly<Record<UnhealedMachineMode, number>> = {
  crashed: 1,
  away: 2,
  meddling: 4,
};

export interface HealingOptions {
  readonly timing: Timing;
  readonly outsiders: UnhealedMachineMode;
  /** Number of machines that may stay outside the core. */
  readonly faultsMax: number;
  /** Whether all replicas or only a quorum must follow one leader. */
  readonly convergence: AnyHarness['convergence'];
  /** The Byzantine machines. They are never in the healed core, and may go on lying. */
  readonly liars: readonly number[];
  /** Whether clients go on writing after the healing. */
  readonly isBusy: boolean;
  /** The run's tactics. With `tangle`, each link of an unhealed machine is cut at random, whatever `outsiders` says. */
  readonly tactics: readonly TacticName[];
}

/**
 * When clients write after the healing, in ticks. Several writes are needed: one may be answered while a replica is
 * still changing views alone, and then only the next brings all replicas into one view.
 */
const writesAfter = [1, 5_000, 10_000, 15_000, 20_000, 25_000];
/** Times of writes after the healing if links stay partly cut. Then only their answers show that the cluster is live. */
const tangledWritesAfter = [1, 1_000, 2_000, 3_000, 4_000, 5_000, 6_000];

/** The ticks between two writes in a busy run: 25 writes a second. */
const writeEvery = 40;

/**
 * Yields the random faults of a seed, and then heals a core of machines. The others stay down or cut off, and requests
 * soon end.
 */
export class HealingStepSource implements ScriptStepSource {
  readonly #faults: RandomFaultSource;
  readonly #random: SeededRandom;
  readonly #nodes: number;
  readonly #seed: number;
  readonly #clients: number;
  readonly #options: HealingOptions;
  #healAt: Ticks;
  #after: ScriptStep[] | null = null;

  constructor(
    faults: RandomFaultSource,
    { seed, nodes, clients }: ScriptWorld,
    options: HealingOptions,
  ) {
    this.#faults = faults;
    this.#nodes = nodes;
    this.#seed = seed;
    this.#clients = clients;
    this.#options = options;
    this.#random = new SeededRandom(seed, 'healing');
    this.#healAt = stretched(this.#random.between(2_000, 15_000), options.timing);
  }

  get next(): Ticks {
    if (this.#after) return this.#after[0]?.at ?? Infinity;
    return Math.min(this.#faults.next, this.#healAt);
  }

  nextStep(): ScriptStep | null {
    if (this.#after) return this.#after.shift() ?? null;
    if (this.#faults.next < this.#healAt) return this.#faults.nextStep();
    this.#after = this.#draw();
    return null;
  }

  endFaultPhase(now: Ticks): boolean {
    // Heal at the next tick: this tick's events have already run, and a replayed script would put its steps before
    // them.
    if (!this.#after) this.#healAt = Math.min(this.#healAt, now + 1);
    return true;
  }

  #draw(): ScriptStep[] {
    const at = this.#healAt;
    const { liars, isBusy, tactics, convergence, timing } = this.#options;
    const isTangled = tactics.includes('tangle');
    const all = Array.from({ length: this.#nodes }, (_, i) => i);
    const core = this.#drawCore(all);
    const outside = all.filter((i) => !core.includes(i) && !liars.includes(i));
    // Reset all clocks, also outside the core: a client shares its machine's clock, and would rarely retry with a slow
    // one.
    const clocks = (tactics.includes('clocks') ? all : []).map((machine): ScriptStep => ({
      type: 'clock',
      at,
      machine,
      clock: accurateClock,
    }));
    if (isTangled) {
      const cuts = outside.flatMap((machine) => this.#tangle(machine, all));
      return [
        ...clocks,
        ...cuts,
        { type: 'heal', at, core, isTangled },
        ...this.#writes(tangledWritesAfter),
      ];
    }
    const steps = [...clocks, ...outside.map((machine) => this.#exclude(machine, core))];
    for (const machine of tactics.includes('babble') ? outside : []) {
      steps.push({
        type: 'drift',
        at,
        machine,
        millionths: this.#random.between(1, 4) * 1_000_000,
      });
    }
    for (let client = 0; client < this.#clients && tactics.includes('desert'); client++) {
      steps.push({ type: 'vanish', at, client });
    }
    if (isBusy)
      return [...steps, { type: 'heal', at, core, writeEvery: stretched(writeEvery, timing) }];
    const writes = convergence === 'quorum' ? this.#writes(writesAfter) : [];
    const silence = tactics.includes('hoard') && { silencesLiars: true };
    return [...steps, { type: 'heal', at, core, ...silence }, ...writes];
  }

  #drawCore(all: readonly number[]): number[] {
    const { outsiders, faultsMax, liars, isBusy, tactics } = this.#options;
    const isSmallest = tactics.includes('tangle') || tactics.includes('babble');
    const random = this.#random;
    const { lost } = this.#faults;
    const whole = random.shuffle(all.filter((i) => !lost.has(i) && !liars.includes(i)));
    const least = Math.min(whole.length, this.#nodes - (isBusy ? 0 : faultsMax));
    const core =
      outsiders === 'crashed'
        ? without(whole, faultsMax - liars.length, this.#seed)
        : whole.slice(0, isSmallest ? least : random.between(least, whole.length));
    for (const voters of this.#faults.voterSets) completeMajority(core, voters, whole);
    return core.sort((a, b) => a - b);
  }

  /** One write for each delay in `after`, counted from the healing. The clients take turns. */
  #writes(after: readonly Ticks[]): ScriptStep[] {
    const command = { op: 'put', key: 'healed', value: 'yes' } as const;
    return after.map((ticks, i) => {
      const at = this.#healAt + stretched(ticks, this.#options.timing);
      return { type: 'request', at, client: i % this.#clients, command };
    });
  }

  /** Steps that leave `machine` running, with each of its links whole, cut, or cut in one direction. */
  #tangle(machine: number, all: readonly number[]): ScriptStep[] {
    const at = this.#healAt;
    const random = this.#random;
    const others = all.filter((other) => other !== machine);
    const cuts = others.flatMap((other): ScriptStep[] => {
      if (random.chance(450)) return [];
      const [from, to] = random.shuffle([machine, other]) as [number, number];
      return [{ type: 'cut', at, from: [from], to: [to], bothWays: random.chance(600) }];
    });
    return [
      { type: 'restart', at, machine },
      { type: 'mend', at, from: [machine], to: others },
      ...cuts,
    ];
  }

  /** The step that keeps `machine` out of the core for good. */
  #exclude(machine: number, core: readonly number[]): ScriptStep {
    const random = this.#random;
    const at = this.#healAt;
    const kind = random.between(0, kindsOfExclusion[this.#options.outsiders] - 1);
    const [from, to] = kind === 3 ? [[...core], [machine]] : [[machine], [...core]];
    if (kind === 0) return { type: 'crash', at, machine, write: 'lost' };
    return { type: 'cut', at, from, to, bothWays: kind === 1 };
  }
}

/** Removes `count` machines. `turn` selects the combination, independently of the order of `machines`. */
function without(machines: readonly number[], count: number, turn: number): number[] {
  const choices = subsetsOf(
    [...machines].sort((a, b) => a - b),
    count,
  );
  const gone = choices[turn % choices.length] ?? [];
  return machines.filter((i) => !gone.includes(i));
}

/** All subsets of `machines` of size `count`. */
export function subsetsOf(machines: readonly number[], count: number): number[][] {
  if (count <= 0) return [[]];
  return machines.flatMap((first, i) =>
    subsetsOf(machines.slice(i + 1), count - 1).map((rest) => [first, ...rest]),
  );
}

/** Adds `voters` to `core`, in the order of `whole`, until it has a majority of them. */
function completeMajority(
  core: number[],
  voters: readonly number[],
  whole: readonly number[],
): void {
  let missing = majority(voters.length) - voters.filter((i) => core.includes(i)).length;
  for (const machine of whole) {
    if (missing <= 0) return;
    if (core.includes(machine) || !voters.includes(machine)) continue;
    core.push(machine);
    missing--;
  }
}
