/** Draws the faults and requests of a run, one step at a time. The same inputs always give the same steps. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { SeededRandom } from '../random.ts';
import { FaultStepPlanner } from './step-planner.ts';
import { faultKinds, type SwarmConfig, type FaultKind } from './swarm.ts';
import { Workload } from '../workload.ts';

/** The parts of the cluster's state that may influence the draw, so that some faults hit the leader. */
export interface FaultTargetView {
  /** The leader's machine number; -1 for none. */
  leader(): number;
  mayAsk(client: number): boolean;
  /** Whether a machine waits for an input value. Absent in a protocol with a log, whose clients send commands. */
  readonly wantsInput?: (machine: number) => boolean;
  /** Whether the protocol's fault model allows this crash. */
  mayCrash?(machine: number): boolean;
}

/** Settings that depend on the protocol. */
export interface ProtocolFaultOptions {
  /** Names of the messages that a filter may stop. */
  readonly names: readonly string[];
  /** The maximum number of machines that may lose their disks. */
  readonly faultsMax: number;
  /** The steps that turn machines into liars. */
  readonly turns: readonly ScriptStep[];
}

/** The most maximum-length writes in one flood. With more in flight, a client could fill the table of stored results. */
const textsAtOnceMax = 64;

export class RandomFaultSource {
  /** Tactics add their own steps here. */
  readonly planner = new FaultStepPlanner();
  readonly #swarm: SwarmConfig;
  readonly #view: FaultTargetView;
  readonly #options: ProtocolFaultOptions;
  readonly #random: SeededRandom;
  readonly #workload: Workload;
  readonly #lost = new Set<number>();
  /** When the current `absence` fault ends, and its crashed or isolated machine returns. */
  #backAt: Ticks = 0;
  readonly #voterSets: (readonly number[])[];

  constructor(swarm: SwarmConfig, view: FaultTargetView, options: ProtocolFaultOptions) {
    this.#swarm = swarm;
    this.#view = view;
    this.#options = options;
    const { seed, nodes, newcomers, clients } = swarm.world;
    this.#random = new SeededRandom(seed, 'chaos');
    this.#workload = new Workload(new SeededRandom(seed, 'workload'), clients);
    this.#voterSets = [Array.from({ length: nodes - newcomers }, (_, i) => i)];
    for (const kind of faultKinds) this.#planNext(kind, 0);
    for (const step of options.turns) this.planner.add(step);
    this.#planRequest(0);
  }

  /** The machines that have lost their disks. They cannot be healed. */
  get lost(): ReadonlySet<number> {
    return this.#lost;
  }

  /** All sets of voters: the first one, and every one requested since. */
  get voterSets(): readonly (readonly number[])[] {
    return this.#voterSets;
  }

  /** Time of the next step. */
  get next(): Ticks {
    return this.planner.next;
  }

  nextStep(): ScriptStep | null {
    const step = this.planner.drawNext();
    return step?.type === 'crash' && this.#view.mayCrash?.(step.machine) === false ? null : step;
  }

  endFaultPhase(): boolean {
    return false;
  }

  #planRequest(now: Ticks): void {
    const at = now + 1 + this.#workload.random.exponential(this.#swarm.requestEvery);
    this.planner.plan(at, () => {
      this.#planRequest(at);
      const { wantsInput } = this.#view;
      if (!wantsInput) {
        const step = this.#workload.draw(at);
        return this.#view.mayAsk(step.client) ? step : null;
      }
      for (const step of this.#workload.drawInputs(at, this.#swarm.world.nodes)) {
        this.planner.plan(step.at, () => (wantsInput(step.machine) ? step : null));
      }
      return null;
    });
  }

  #planNext(kind: FaultKind, now: Ticks): void {
    const { every } = this.#swarm.rates[kind];
    if (every === 0) return;
    const at = now + 1 + this.#random.exponential(every);
    this.planner.plan(at, () => {
      this.#planNext(kind, at);
      return this.#begin(kind, at);
    });
  }

  /** Returns the step that starts `kind`, and plans its end. */
  #begin(kind: FaultKind, at: Ticks): ScriptStep | null {
    const { nodes, clients } = this.#swarm.world;
    const random = this.#random;
    const machine = this.#victim();
    const end = at + 1 + random.exponential(this.#swarm.rates[kind].lasts);
    switch (kind) {
      case 'crash': {
        this.planner.add({ type: 'restart', at: end, machine });
        const write = random.pick(['lost', 'lost', 'torn', 'kept'] as const);
        return { type: 'crash', at, machine, write };
      }
      case 'pause':
        this.planner.add({ type: 'wake', at: end, machine });
        return { type: 'pause', at, machine };
      case 'slow':
        this.planner.add({ type: 'slow', at: end, machine, ticks: 0 });
        return { type: 'slow', at, machine, ticks: random.between(5, 250) };
      case 'jump':
        return { type: 'jump', at, machine, ticks: random.between(1, 5_000) };
      case 'drift': {
        this.planner.add({ type: 'drift', at: end, machine, millionths: 0 });
        const millionths = random.between(-500_000, 1_000_000);
        return { type: 'drift', at, machine, millionths };
      }
      case 'partition':
        return this.#partition(at, end);
      case 'clog':
        return this.#clog(at, end - at);
      case 'swizzle':
        return this.#swizzle(at, end - at);
      case 'filter':
        return this.#filter(at, end);
      case 'lose':
        // A quorum must keep its disks, or the cluster could never continue.
        if (this.#lost.has(machine) || this.#lost.size >= this.#options.faultsMax) return null;
        this.#lost.add(machine);
        return { type: 'lose', at, machine };
      case 'vanish':
        return { type: 'vanish', at, client: random.between(0, clients - 1) };
      case 'transfer':
        return { type: 'transfer', at, machine, to: random.between(0, nodes - 1) };
      case 'membership':
        return this.#membership(at, machine);
      case 'absence':
        return this.#absence(at, end);
      case 'flood':
        return this.#flood(at, end);
    }
  }

  /** Makes one machine at a time absent (crashed or cut off) while the others go on. */
  #absence(at: Ticks, end: Ticks): ScriptStep | null {
    if (at < this.#backAt) return null;
    this.#backAt = end;
    const random = this.#random;
    const machine = this.#victim();
    if (random.chance(500)) {
      this.planner.add({ type: 'restart', at: end, machine });
      return { type: 'crash', at, machine, write: 'lost' };
    }
    const others = Array.from({ length: this.#swarm.world.nodes }, (_, i) => i);
    others.splice(machine, 1);
    this.planner.add({ type: 'mend', at: end, from: [machine], to: others });
    return { type: 'cut', at, from: [machine], to: others, bothWays: true };
  }

  /** A client writes many long texts at once. In half of the cases it disappears soon after. */
  #flood(at: Ticks, end: Ticks): ScriptStep {
    const random = this.#random;
    const client = random.between(0, this.#swarm.world.clients - 1);
    const texts = random.between(textsAtOnceMax / 4, textsAtOnceMax);
    if (random.chance(500)) this.planner.add({ type: 'vanish', at: end, client });
    return { type: 'flood', at, client, texts };
  }

  /** Picks the machine that a fault hits. Half of the time it is the leader, because its faults matter more. */
  #victim(): number {
    const machine = this.#random.between(0, this.#swarm.world.nodes - 1);
    const leader = this.#random.chance(500) ? this.#view.leader() : -1;
    return leader < 0 ? machine : leader;
  }

  /** Draws a random membership change: each machine becomes a voter, a learner or a non-member. */
  #membership(at: Ticks, machine: number): ScriptStep | null {
    const random = this.#random;
    const voters: number[] = [];
    const learners: number[] = [];
    for (let i = 0; i < this.#swarm.world.nodes; i++) {
      const kind = random.between(0, 5);
      if (kind < 4) voters.push(i);
      else if (kind === 4) learners.push(i);
    }
    if (voters.length === 0) return null;
    this.#voterSets.push(voters);
    return { type: 'membership', at, machine, voters, learners };
  }

  /** Splits the cluster in half, at random, or isolates one machine; in both directions or in one. */
  #partition(at: Ticks, end: Ticks): ScriptStep {
    const random = this.#random;
    const all = Array.from({ length: this.#swarm.world.nodes }, (_, i) => i);
    const mode = random.between(0, 2);
    let from: number[];
    if (mode === 0) from = random.shuffle(all).slice(0, random.between(1, all.length));
    else if (mode === 1) from = all.filter(() => random.chance(500));
    else from = [this.#victim()];
    const to = all.filter((i) => !from.includes(i));
    const bothWays = random.chance(600);
    this.planner.add({ type: 'mend', at: end, from, to });
    return random.chance(500)
      ? { type: 'cut', at, from, to, bothWays }
      : { type: 'cut', at, from: to, to: from, bothWays };
  }

  #clog(at: Ticks, ticks: Ticks): ScriptStep {
    const [from, to] = this.#link();
    return { type: 'clog', at, from, to, ticks };
  }

  /** Clogs every link of one machine in turn, and frees them in another order (FoundationDB's "swizzle"). */
  #swizzle(at: Ticks, ticks: Ticks): null {
    const random = this.#random;
    const machine = this.#victim();
    const all = Array.from({ length: this.#swarm.world.nodes }, (_, i) => i);
    for (const other of random.shuffle(all.filter((i) => i !== machine))) {
      const begins = at + random.between(0, ticks);
      const lasts = at + ticks + random.between(1, ticks + 1) - begins;
      const [from, to] = random.chance(500) ? [machine, other] : [other, machine];
      this.planner.add({ type: 'clog', at: begins, from, to, ticks: lasts });
    }
    return null;
  }

  #filter(at: Ticks, end: Ticks): ScriptStep | null {
    const { names } = this.#options;
    if (names.length === 0) return null;
    const random = this.#random;
    const [from, to] = this.#link();
    const everywhere = random.chance(500);
    this.planner.add({ type: 'unfilter', at: end });
    const message = random.pick(names);
    return {
      type: 'filter',
      at,
      from: everywhere ? null : from,
      to: everywhere ? null : to,
      message,
    };
  }

  #link(): [from: number, to: number] {
    const { nodes } = this.#swarm.world;
    const from = this.#random.between(0, nodes - 1);
    return [from, (from + this.#random.between(1, Math.max(1, nodes - 1))) % nodes];
  }
}
