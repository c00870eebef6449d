/**
 * The liveness check for protocols without a log (I17): the healed machines get inputs, and all must decide a new
 * instance. A randomized protocol terminates only with probability 1, so no finite run can prove that it is stuck.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { InstancesSummary } from '#protocols/shared/contract/display/summary.ts';
import { injectScriptStep } from '../faults/inject.ts';
import { SeededRandom } from '../random.ts';
import type { Simulation } from '../simulation.ts';

/** How long the healed replicas may go without entering a new phase, in longest election timeouts. */
const boundTimeouts = 60;
const pollEvery = 20;

export class TerminationCheck {
  readonly #simulation: Simulation;
  readonly #core: readonly number[];
  readonly #random: SeededRandom;
  /** The instance that all healed replicas must decide. No replica had begun it when the faults ended. */
  readonly #target: number;
  /** The highest phase when the faults ended. The limit on phases counts from here, as faults can cause any number. */
  readonly #phasesBefore: number;
  #moved = { to: '', at: 0 };
  #nextPollAt: Ticks = 0;

  constructor(simulation: Simulation, core: readonly number[]) {
    this.#simulation = simulation;
    this.#core = core;
    this.#random = new SeededRandom(simulation.options.world.seed, 'inputs');
    const open = this.#open();
    this.#target = Math.max(0, ...open.map(({ instance }) => instance)) + 1;
    this.#phasesBefore = Math.max(0, ...open.map(({ phase }) => phase));
    this.#schedulePoll();
  }

  /** `'reached'`, `'waiting'`, or the reason why the core has not decided. */
  check(): 'reached' | 'waiting' | Violation {
    const simulation = this.#simulation;
    const { queue, timing, options } = simulation;
    if (queue.now < this.#nextPollAt) return 'waiting';
    this.#nextPollAt = queue.now + pollEvery;
    const { harness, world } = options;
    // If the only replica that takes inputs is faulty, no instance needs to begin.
    if (harness.protocol.instances?.inputs === 'first' && !this.#core.includes(0)) return 'reached';
    const isDone = (i: number) => (simulation.summary(i)?.commitIndex ?? 0) >= this.#target;
    if (this.#core.every(isDone)) return 'reached';
    this.#proposeInputs();
    const open = this.#open();
    const phasesMax = harness.phasesMax?.(world.nodes, world.switches) ?? Infinity;
    if (open.some(({ phase }) => phase > this.#phasesBefore + phasesMax)) {
      const text = `unlucky or stuck: no decision in ${phasesMax} phases, which chance explains once in 10^9 runs`;
      return { id: 'I17', text };
    }
    const to = open.map(({ instance, phase }) => `instance ${instance} phase ${phase}`).join(', ');
    if (to !== this.#moved.to) this.#moved = { to, at: queue.now };
    const isStuck = queue.now >= this.#moved.at + boundTimeouts * timing.electionTicksMax;
    return isStuck ? { id: 'I17', text: `stuck: the healthy replicas stay in ${to}` } : 'waiting';
  }

  #open(): InstancesSummary['open'][] {
    return this.#core.flatMap((i) => this.#simulation.summary(i)?.instances?.open ?? []);
  }

  /** Gives a random input to each machine that needs one. Unhealed machines get one too, so they can interfere. */
  #proposeInputs(): void {
    const simulation = this.#simulation;
    simulation.machines.forEach(({ paused }, machine) => {
      const open = simulation.summary(machine)?.instances?.open;
      if (open?.wantsToss)
        injectScriptStep(simulation, { type: 'toss', at: simulation.queue.now, machine });
      if (paused || !open?.wantsInput || open.instance > this.#target) return;
      const value = this.#random.between(0, 1) as Bit;
      injectScriptStep(simulation, { type: 'propose', at: simulation.queue.now, machine, value });
    });
  }

  /** Schedules regular polls, so that time passes even if nothing else happens. */
  #schedulePoll(): void {
    this.#simulation.queue.after(pollEvery, () => {
      this.#schedulePoll();
      return false;
    });
  }
}
