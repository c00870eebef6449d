/** The view of the cluster and the helpers that all tactics share. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { SentPacket } from '../../packets.ts';
import { SeededRandom } from '../../random.ts';
import type { Simulation } from '../../simulation.ts';
import type { FaultStepPlanner } from '../step-planner.ts';

/** A tactic's access to the simulation, with its own random generator. */
export class TacticContext {
  readonly simulation: Simulation;
  readonly planner: FaultStepPlanner;
  readonly random: SeededRandom;
  readonly machines: readonly number[];
  /** The longest election timeout. */
  readonly timeout: Ticks;

  constructor(simulation: Simulation, planner: FaultStepPlanner, tactic: string) {
    this.simulation = simulation;
    this.planner = planner;
    this.random = new SeededRandom(simulation.options.world.seed, `tactics/${tactic}`);
    this.machines = simulation.machines.map((_, i) => i);
    this.timeout = simulation.timing.electionTicksMax;
  }

  /** Calls `act` repeatedly. Each random pause averages `mean` ticks, and begins at the tick that `act` returns. */
  repeat(mean: Ticks, act: (at: Ticks) => Ticks, from: Ticks = 0): void {
    const at = from + 1 + this.random.exponential(mean);
    this.planner.plan(at, () => {
      this.repeat(mean, act, act(at));
      return null;
    });
  }

  /** Calls `react` for each message between machines, when it is sent. */
  onSend(react: (message: MessageSummary, from: number) => void): void {
    const { network, options } = this.simulation;
    network.listen((from, { messages }) => {
      for (const message of messages)
        react(options.harness.protocol.summarizeMessage(message), from);
    });
  }

  /** Calls `react` when a machine sends a kind of message for the first time in a term, and rarely for later ones. */
  onFirstSend(react: (name: string, from: number) => void): void {
    const terms = new Map<string, number | null>();
    this.onSend(({ name, term, heavy }, from) => {
      const kind = `${from} ${name} ${heavy}`;
      const isFirst = terms.get(kind) !== term;
      terms.set(kind, term);
      if (isFirst || this.random.chance(heavy ? 30 : 3)) react(name, from);
    });
  }

  /** The summary of the first message in a packet between machines. */
  summaryOf({ packet }: SentPacket): MessageSummary {
    if (packet.type !== 'envelope') throw new Error('only clients send other packets');
    return this.simulation.options.harness.protocol.summarizeMessage(packet.envelope.messages[0]);
  }

  /** The number of the client that tactics use to probe `machine`. When new, that client contacts `machine` first. */
  probeClientAt(machine: number): number {
    const { clients, nodes } = this.simulation.options.world;
    return clients - 1 - ((clients - 1 - machine) % nodes);
  }

  /** The machines that claim to lead, the newest term first. */
  leaders(): number[] {
    const claims = this.machines.flatMap((machine) => {
      const summary = this.simulation.summary(machine);
      return summary?.role === 'leader' ? { machine, term: summary.term } : [];
    });
    return claims.sort((a, b) => b.term - a.term).map(({ machine }) => machine);
  }

  /** The longest prefix of `candidates` that can fail while a quorum remains. */
  dispensable(candidates: readonly number[]): number[] {
    const { harness, world } = this.simulation.options;
    return candidates.slice(0, world.nodes - harness.protocol.quorum(world.nodes, world.switches));
  }

  /** All other machines, in random order. */
  othersThan(machine: number): number[] {
    return this.random.shuffle(this.machines.filter((other) => other !== machine));
  }

  /** From `at` until `end`, nothing passes between `machine` and `others`. */
  separate(machine: number, others: readonly number[], at: Ticks, end: Ticks): void {
    const sides = { from: [machine], to: [...others] };
    this.planner.add({ type: 'cut', at, ...sides, bothWays: true });
    this.planner.add({ type: 'mend', at: end, ...sides });
  }
}
