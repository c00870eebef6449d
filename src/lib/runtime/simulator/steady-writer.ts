/**
 * A client that keeps writing, slowly enough for people to follow: one command at a time, and a pause after each answer.
 * In a protocol without a log, it gives inputs instead. One step of a script starts it, so a link stays short however
 * long the run is.
 */
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { sampleMenu, type SampleItem } from '#runtime/controls/sample-commands.ts';
import { injectScriptStep } from './faults/inject.ts';
import { SeededRandom } from './random.ts';
import type { Simulation } from './simulation.ts';

/** How often the writer checks whether its pause is over. */
const pollTicks = 250;

export class SteadyWriter {
  /** The client that writes; `null` until a step has named one. */
  client: number | null = null;
  /** The pause after each answer; `null` while the writer is stopped. */
  #pauseTicks: Ticks | null = null;
  /** How long the writer has been idle. Time during a freeze does not count. */
  #restedTicks: Ticks = 0;
  #isPollScheduled = false;
  #writes = 0;
  readonly #simulation: Simulation;
  readonly #random: SeededRandom;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#random = new SeededRandom(simulation.options.world.seed, 'writer');
  }

  get isOn(): boolean {
    return this.#pauseTicks !== null;
  }

  /** Starts the writer, without a pause before its first write. If `pauseTicks` is `null`, stops it. */
  set({ client, pauseTicks }: Extract<ScriptStep, { type: 'writer' }>): void {
    this.client = client;
    this.#pauseTicks = pauseTicks;
    this.#restedTicks = pauseTicks ?? 0;
    this.#schedulePoll();
  }

  /** Stops writing. A command that is already in flight still gets its answer. */
  stop(): void {
    this.#pauseTicks = null;
  }

  #schedulePoll(): void {
    if (this.#isPollScheduled || !this.isOn) return;
    this.#isPollScheduled = true;
    this.#simulation.queue.after(pollTicks, () => {
      this.#isPollScheduled = false;
      this.#schedulePoll();
      return this.#poll();
    });
  }

  /** Writes if the pause is over, and returns whether it did. */
  #poll(): boolean {
    const { network, clients, options } = this.#simulation;
    if (this.client === null || this.#pauseTicks === null || network.frozenAt !== null)
      return false;
    const { instances } = options.harness.protocol;
    const asking = instances ? this.#machinesWithoutInput() : [];
    const isFree = instances ? asking.length > 0 : !clients.isWaiting(this.client);
    this.#restedTicks = isFree ? this.#restedTicks + pollTicks : 0;
    if (this.#restedTicks <= this.#pauseTicks) return false;
    this.#restedTicks = 0;
    if (instances) for (const machine of asking) this.#proposeInput(machine);
    else clients.ask(this.client, this.#nextCommand());
    return true;
  }

  #machinesWithoutInput(): number[] {
    const simulation = this.#simulation;
    return simulation.machines.flatMap(({ paused }, i) =>
      !paused && simulation.summary(i)?.instances?.open.wantsInput ? i : [],
    );
  }

  #proposeInput(machine: number): void {
    const value = this.#random.chance(500) ? 1 : 0;
    injectScriptStep(this.#simulation, {
      type: 'propose',
      at: this.#simulation.queue.now,
      machine,
      value,
    });
  }

  #nextCommand(): Command {
    const number = this.#writes++;
    const { key, values } = sampleMenu[number % sampleMenu.length] as SampleItem;
    const value = values[Math.floor(number / sampleMenu.length) % values.length] as string;
    return { op: 'put', key, value };
  }
}
