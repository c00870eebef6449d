/**
 * A client that keeps writing, slowly enough for people to follow: one command at a time, and a pause after each answer.
 * In a protocol without a log, it gives inputs instead. One step of a script starts it, so a link stays short however
 * long the run is.
 */
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { commandSpecOf, isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { automaticWrite, restMsAfter } from '#runtime/controls/sample-commands.ts';
import { injectScriptStep } from './faults/inject.ts';
import { SeededRandom } from './random.ts';
import type { Simulation } from './simulation.ts';

/** How often the writer checks whether its pause is over. */
const pollTicks = 250;

/** The steps of a person's faults and repairs. A fault often shows only with the next write, so they end a rest. */
const faultSteps: readonly ScriptStep['type'][] = [
  'turn',
  'crash',
  'restart',
  'lose',
  'pause',
  'wake',
  'link',
  'cut',
  'clock',
  'disk',
];

export class SteadyWriter {
  /** The client that writes; `null` until a step has named one. */
  client: number | null = null;
  /** The pause after each answer; `null` while the writer is stopped. */
  #pauseTicks: Ticks | null = null;
  /** How long the writer has been idle. Time during a freeze does not count. */
  #idleTicks: Ticks = 0;
  /** What is left of the rest after a person's write or lie. It also stands still during a freeze. */
  #restTicks: Ticks = 0;
  /** The value that was last sent for `lunch`, by anybody. */
  #lunch: string | null = null;
  #wroteAt: Ticks = -Infinity;
  #isNumbered = false;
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
  set({ client, pauseTicks, isNumbered }: Extract<ScriptStep, { type: 'writer' }>): void {
    this.client = client;
    this.#pauseTicks = pauseTicks;
    this.#isNumbered = isNumbered ?? false;
    this.#idleTicks = pauseTicks ?? 0;
    this.#restTicks = 0;
    this.#schedulePoll();
  }

  /** Rests after a person's write or a lie with two words, so that its result stays in sight. */
  onStep(step: ScriptStep): void {
    const { timing } = this.#simulation;
    if (step.type === 'request') {
      const { command } = step;
      if (isAdminCommand(command) || commandSpecOf(command.op).isReadOnly) return;
      if (command.op === 'put' && command.key === lunchKey) this.#lunch = command.value;
      this.#restTicks = restMsAfter('write', timing);
    } else if (
      (step.type === 'turn' && step.behaviour?.words) ||
      (step.type === 'desk' && step.act.type === 'send')
    ) {
      this.#restTicks = restMsAfter('lie', timing);
    } else if (faultSteps.includes(step.type)) this.#restTicks = 0;
  }

  /**
   * Calls `send` for a person's command, but only once the last automatic write has had time to reach the leader.
   * Otherwise the leader's own client could overtake it, and the automatic word would stay on the faces.
   */
  afterLastWrite(send: () => void): void {
    const { queue, network, timing } = this.#simulation;
    const waitTicks = this.#wroteAt + 2 * timing.flightTicks - queue.now;
    if (waitTicks <= 0 || network.frozenAt !== null) return send();
    queue.after(waitTicks, () => {
      send();
      return true;
    });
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
    const { network, desks, clients, options } = this.#simulation;
    const isTimeStopped = network.frozenAt !== null || desks.holders.length > 0;
    if (this.client === null || this.#pauseTicks === null || isTimeStopped) return false;
    const { instances } = options.harness.protocol;
    const asking = instances ? this.#machinesWithoutInput() : [];
    const isFree = instances ? asking.length > 0 : !clients.isWaiting(this.client);
    this.#idleTicks = isFree ? this.#idleTicks + pollTicks : 0;
    this.#restTicks = Math.max(0, this.#restTicks - pollTicks);
    if (this.#idleTicks <= this.#pauseTicks || this.#restTicks > 0) return false;
    this.#idleTicks = 0;
    if (instances) for (const machine of asking) this.#proposeInput(machine);
    else this.#write(this.client);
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

  #write(client: number): void {
    const command = automaticWrite(this.#writes++, this.#lunch);
    this.#lunch = command.value;
    this.#wroteAt = this.#simulation.queue.now;
    const value = this.#isNumbered ? `${command.value} ${this.#writes}` : command.value;
    this.#simulation.clients.ask(client, { ...command, value });
  }
}
