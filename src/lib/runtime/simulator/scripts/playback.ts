/** Runs a simulated cluster event by event, and injects each step of a schedule at its time. */
import { variantNamed, type AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { AnswerCheck } from '../checks/answers.ts';
import { Convergence } from '../checks/convergence.ts';
import { EqualStores } from '../checks/equal-stores.ts';
import { Forensics } from '../checks/forensics.ts';
import { Termination } from '../checks/termination.ts';
import type { Source } from '../faults/healing.ts';
import { Simulation, type SimulationOptions } from '../simulation.ts';

export interface PlaybackOptions extends SimulationOptions {
  /** Whether to look for evidence in signed statements. That takes time, and finds nothing without liars. */
  readonly hasForensics: boolean;
}

/** Gives `steps` one by one, including those that are appended later. */
export function sourceOf(steps: readonly ScriptStep[]): Source {
  let place = 0;
  return {
    get next() {
      return steps[place]?.at ?? Infinity;
    },
    nextStep: () => steps[place++] ?? null,
    endStorm: () => false,
  };
}

/**
 * `script` with its own planted bug, not yet started.
 *
 * @throws if `harness` does not have that bug
 */
export function playbackOf(
  script: Script,
  harness: AnyHarness,
  more: Partial<PlaybackOptions> = {},
): Playback {
  const bug = variantNamed(harness, script.bug) ?? null;
  if (script.bug !== null && !bug) throw new Error(`This version has no bug “${script.bug}”.`);
  const options = { harness, world: script.world, bug, hasForensics: false, ...more };
  return new Playback(options, () => sourceOf(script.steps));
}

export class Playback {
  readonly simulation: Simulation;
  readonly forensics: Forensics | null = null;
  readonly source: Source;
  /** Set from a `heal` until the core has come to rest, or has failed to. */
  convergence: Convergence | EqualStores | Termination | null = null;
  /** Set from a `heal` on, if the waits of clients are judged. */
  answers: AnswerCheck | null = null;

  constructor(options: PlaybackOptions, sourceFor: (simulation: Simulation) => Source) {
    const rules = options.hasForensics ? options.harness.protocol.accountability : null;
    const hears: SimulationOptions['hears'] = (self, statement, standing) => {
      if (standing === 'verified') this.forensics?.hear(self, statement);
      else if (standing === 'unverified') this.forensics?.hold(self, statement);
      else this.forensics?.refuseShare(self, statement);
    };
    this.simulation = new Simulation(rules ? { ...options, hears } : options);
    const { verification, isFaulty } = this.simulation;
    if (rules && verification) {
      this.forensics = new Forensics(rules, verification, isFaulty);
    }
    this.source = sourceFor(this.simulation);
  }

  /** When the next step or event is due; `Infinity`: never. */
  get next(): Ticks {
    return Math.min(this.source.next, this.simulation.queue.next);
  }

  /** Runs what is due next: at one tick, steps come first. Returns the step, if it was one. */
  runNext(): ScriptStep | null {
    const { simulation, source } = this;
    let step: ScriptStep | null = null;
    if (source.next <= simulation.queue.next) {
      step = source.nextStep();
      if (!step) return null;
      simulation.inject(step);
      if (step.type === 'heal') this.#judgeAfter(step);
    } else simulation.runNext();
    const rest = simulation.watch.violation ? null : this.convergence?.look();
    if (rest !== 'waiting') this.convergence = null;
    if (rest && typeof rest === 'object') simulation.watch.found([rest]);
    return step;
  }

  #judgeAfter(heal: Extract<ScriptStep, { type: 'heal' }>): void {
    const { simulation } = this;
    const { instances, isUnordered } = simulation.options.harness.protocol;
    if (instances) {
      this.convergence = new Termination(simulation, heal.core);
      return;
    }
    const convergence = new (isUnordered ? EqualStores : Convergence)(simulation, heal);
    this.convergence = convergence;
    this.answers = convergence.answers;
  }
}
