/** Ends the faults of a run and heals a core, to test liveness (I17, F26). */
import { majority } from '#protocols/contract/quorum.ts';
import type { Ticks } from '#protocols/contract/replica.ts';
import type { Step, World } from '#protocols/checking/schedule.ts';
import type { AnyHarness } from '#protocols/checking/harness.ts';
import type { Chaos } from './chaos.ts';
import { Random } from '../random.ts';

/** Produces the steps of a run. */
export interface Source {
  /** Time of the next step; `Infinity` for none. */
  readonly next: Ticks;
  /** `null`: the step would have no effect. */
  take(): Step | null;
  /** Called after the requested number of events. Returns whether the run continues with another phase. */
  endStorm(now: Ticks): boolean;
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
export type Outsiders = 'away' | 'meddling' | 'crashed';

/** Number of possible states: down, cut off, can only send, can only receive. */
const kindsOfExclusion: Readonly<Record<Outsiders, number>> = { crashed: 1, away: 2, meddling: 4 };

export interface HealingOptions {
  readonly outsiders: Outsiders;
  /** Number of machines that may stay outside the core. */
  readonly faultsMax: number;
  /** Whether all replicas or only a quorum must follow one leader. */
  readonly convergence: AnyHarness['convergence'];
  /** They are never in the core, and may go on lying. */
  readonly liars: readonly number[];
  /** Whether clients go on writing after the healing. */
  readonly isBusy: boolean;
}

/**
 * Times of requests after the healing. A request may be answered while one replica is still changing views alone; then
 * only the next request brings the cluster together.
 */
const requestsAfter = [1, 5_000, 10_000, 15_000, 20_000, 25_000];

/** A busy room writes 25 times a second. */
const writeEvery = 40;

/** First the faults of a seed, then a healed core. The other machines stay down or cut off, and requests soon end. */
export class Healing implements Source {
  readonly #storm: Chaos;
  readonly #random: Random;
  readonly #nodes: number;
  readonly #seed: number;
  readonly #outsiders: Outsiders;
  readonly #faultsMax: number;
  readonly #convergence: HealingOptions['convergence'];
  readonly #liars: readonly number[];
  readonly #isBusy: boolean;
  #healAt: Ticks;
  #after: Step[] | null = null;

  constructor(
    storm: Chaos,
    { seed, nodes }: World,
    { outsiders, faultsMax, convergence, liars, isBusy }: HealingOptions,
  ) {
    this.#storm = storm;
    this.#nodes = nodes;
    this.#seed = seed;
    this.#outsiders = outsiders;
    this.#faultsMax = faultsMax;
    this.#convergence = convergence;
    this.#liars = liars;
    this.#isBusy = isBusy;
    this.#random = new Random(seed, 'healing');
    this.#healAt = this.#random.between(2_000, 15_000);
  }

  get next(): Ticks {
    if (this.#after) return this.#after[0]?.at ?? Infinity;
    return Math.min(this.#storm.next, this.#healAt);
  }

  take(): Step | null {
    if (this.#after) return this.#after.shift() ?? null;
    if (this.#storm.next < this.#healAt) return this.#storm.take();
    this.#after = this.#draw();
    return null;
  }

  endStorm(now: Ticks): boolean {
    // Events of this tick have run already. In a script, its steps would come before them.
    if (!this.#after) this.#healAt = Math.min(this.#healAt, now + 1);
    return true;
  }

  #draw(): Step[] {
    const at = this.#healAt;
    const random = this.#random;
    const all = Array.from({ length: this.#nodes }, (_, i) => i);
    const { lost } = this.#storm;
    const whole = random.shuffle(all.filter((i) => !lost.has(i) && !this.#liars.includes(i)));
    const least = Math.min(whole.length, this.#nodes - (this.#isBusy ? 0 : this.#faultsMax));
    const core =
      this.#outsiders === 'crashed'
        ? without(whole, this.#faultsMax - this.#liars.length, this.#seed)
        : whole.slice(0, random.between(least, whole.length));
    for (const voters of this.#storm.voterSets) completeMajority(core, voters, whole);
    core.sort((a, b) => a - b);
    const outside = all.filter((i) => !core.includes(i) && !this.#liars.includes(i));
    const steps = outside.map((machine) => this.#exclude(machine, core));
    if (this.#isBusy) return [...steps, { type: 'heal', at, core, writeEvery }];
    const heal = { type: 'heal', at, core } as const;
    if (this.#convergence !== 'quorum') return [...steps, heal];
    const command = { op: 'put', key: 'healed', value: 'yes' } as const;
    const asked = requestsAfter.map((ticks): Step => {
      return { type: 'request', at: at + ticks, client: 0, command };
    });
    return [...steps, heal, ...asked];
  }

  /** The step that keeps `machine` out of the core for good. */
  #exclude(machine: number, core: readonly number[]): Step {
    const random = this.#random;
    const at = this.#healAt;
    const kind = random.between(0, kindsOfExclusion[this.#outsiders] - 1);
    const [from, to] = kind === 3 ? [[...core], [machine]] : [[machine], [...core]];
    if (kind === 0) return { type: 'crash', at, machine, write: 'lost' };
    return { type: 'cut', at, from, to, bothWays: kind === 1 };
  }
}

/** `machines` without `count` of them: the `turn`-th choice, whatever the order of `machines`. */
function without(machines: readonly number[], count: number, turn: number): number[] {
  const choices = choicesOf(
    [...machines].sort((a, b) => a - b),
    count,
  );
  const gone = choices[turn % choices.length] ?? [];
  return machines.filter((i) => !gone.includes(i));
}

/** Every set of `count` of `machines`. */
export function choicesOf(machines: readonly number[], count: number): number[][] {
  if (count <= 0) return [[]];
  return machines.flatMap((first, i) =>
    choicesOf(machines.slice(i + 1), count - 1).map((rest) => [first, ...rest]),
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
