/** Runs a simulated cluster event by event, and injects each step of a schedule at its time. */
import { variantNamed, type AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { AnswerLatencyCheck } from '../checks/answer-latency.ts';
import { ConvergenceCheck } from '../checks/convergence.ts';
import { EqualStoresCheck } from '../checks/equal-stores.ts';
import { SimulatedForensics } from '../checks/forensics.ts';
import { TerminationCheck } from '../checks/termination.ts';
import type { ScriptStepSource } from '../faults/healing.ts';
import { Simulation, type SimulationOptions } from '../simulation.ts';

export interface ScriptPlaybackOptions extends SimulationOptions {
  /** Whether to look for evidence in signed statements. That takes time, and finds nothing without liars. */
  readonly hasForensics: boolean;
}

/** Gives `steps` one by one, including those that are appended later. */
export function stepSourceOf(steps: readonly ScriptStep[]): ScriptStepSource {
  let index = 0;
  return {
    get next() {
      return steps[index]?.at ?? Infinity;
    },
    nextStep: () => steps[index++] ?? null,
    endFaultPhase: () => false,
  };
}

export const hasDeskSteps = (steps: readonly ScriptStep[]): boolean =>
  steps.some(({ type }) => type === 'desk');

/**
 * Prepares a playback of `script`, with the planted bug that it names, but does not start it.
 * @throws if `harness` does not have that bug
 */
export function playbackOf(
  script: Script,
  harness: AnyHarness,
  more: Partial<ScriptPlaybackOptions> = {},
): ScriptPlayback {
  const bug = variantNamed(harness, script.bug) ?? null;
  if (script.bug !== null && !bug) throw new Error(`This version has no bug “${script.bug}”.`);
  const hasDesks = hasDeskSteps(script.steps);
  const options = { harness, world: script.world, bug, hasForensics: false, hasDesks, ...more };
  return new ScriptPlayback(options, () => stepSourceOf(script.steps));
}

export class ScriptPlayback {
  readonly simulation: Simulation;
  readonly forensics: SimulatedForensics | null = null;
  readonly source: ScriptStepSource;
  /** The running liveness check: set from a `heal` step until the healed machines converge or the check fails. */
  convergence: ConvergenceCheck | EqualStoresCheck | TerminationCheck | null = null;
  /** The check of client latency: set from a `heal` step on, in runs that have one. */
  answers: AnswerLatencyCheck | null = null;

  constructor(
    options: ScriptPlaybackOptions,
    sourceFor: (simulation: Simulation) => ScriptStepSource,
  ) {
    const rules = options.hasForensics ? options.harness.protocol.accountability : null;
    const onStatement: SimulationOptions['onStatement'] = (self, statement, status) => {
      if (status === 'verified') this.forensics?.addVerified(self, statement);
      else if (status === 'unverified') this.forensics?.addUnverified(self, statement);
      else this.forensics?.refuseShare(self, statement);
    };
    this.simulation = new Simulation(rules ? { ...options, onStatement } : options);
    const { verification, isFaulty } = this.simulation;
    if (rules && verification) {
      this.forensics = new SimulatedForensics(rules, verification, isFaulty);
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
    const rest = simulation.monitor.violation ? null : this.convergence?.check();
    if (rest !== 'waiting') this.convergence = null;
    if (rest && typeof rest === 'object') simulation.monitor.found([rest]);
    return step;
  }

  #judgeAfter(heal: Extract<ScriptStep, { type: 'heal' }>): void {
    const { simulation } = this;
    const { instances, isUnordered } = simulation.options.harness.protocol;
    if (instances) {
      this.convergence = new TerminationCheck(simulation, heal.core);
      return;
    }
    const convergence = new (isUnordered ? EqualStoresCheck : ConvergenceCheck)(simulation, heal);
    this.convergence = convergence;
    this.answers = convergence.answers;
  }
}
