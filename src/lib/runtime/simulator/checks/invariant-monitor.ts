/** Runs the protocol's checker, and the checks that all protocols share, on every step of every replica. */
import type { Checker, Violation } from '#protocols/shared/checking/checker.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { AnyHarness, DeepState, Milestone } from '#protocols/shared/checking/harness.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import type { OutgoingMessages } from '#runtime/host/environment.ts';
import type { StepCheck } from './step-check.ts';

export interface AppliedEntry {
  readonly command: Command | null;
  readonly result: Result;
}

export class InvariantMonitor {
  /** The command and result at each log index, from the first replica that executed it. Item 0 is index 1. */
  readonly applied: AppliedEntry[] = [];
  /** The words that liars have written. No simulated client has them in its history. */
  readonly liarWrites: Command[] = [];
  /** The first violation. Later ones are ignored, because they may only be its consequences. */
  violation: Violation | null = null;
  /** The decided instances, in a protocol without a log. */
  readonly decided = new Set<number>();
  /** The titles of the deep states reached so far. */
  readonly reached: string[] = [];
  steps = 0;
  /** The number of writes that replicas accepted (`take` effects), in a protocol with clients and no log. */
  taken = 0;
  leaders = 0;
  snapshotsTaken = 0;
  snapshotsInstalled = 0;
  readonly #liars = new Set<ReplicaId>();
  readonly #checker: Checker<unknown, unknown, unknown> | null;
  readonly #milestoneOf: (note: unknown) => Milestone | null;
  readonly #stepChecks: readonly StepCheck[];
  #unreached: readonly DeepState<unknown, unknown>[];
  /** Log indices of committed membership changes. */
  readonly #memberships = new Set<number>();

  constructor(
    checker: Checker<unknown, unknown, unknown> | null,
    { milestoneOf, deepStates }: AnyHarness,
    stepChecks: readonly StepCheck[],
  ) {
    this.#checker = checker;
    this.#milestoneOf = milestoneOf;
    this.#stepChecks = stepChecks;
    this.#unreached = deepStates;
  }

  /** Number of committed membership changes. */
  get memberships(): number {
    return this.#memberships.size;
  }

  /** Records the first violation. */
  found(violations: Iterable<Violation>): void {
    for (const violation of violations) this.violation ??= violation;
  }

  /** Wraps a replica so that the checker sees its steps. */
  over(
    self: ReplicaId,
    replica: Replica<unknown, unknown, unknown>,
  ): Replica<unknown, unknown, unknown> {
    const { state } = replica;
    return {
      state,
      step: (event: Event<unknown>) => {
        const effects = replica.step(event);
        this.steps++;
        if (this.#liars.has(self)) return effects;
        for (const effect of effects) this.#note(effect, state);
        if (!this.#checker || this.violation) return effects;
        this.found(this.#checker.check(state, effects, event));
        const step = { self, event, effects, state };
        for (const stepCheck of this.#stepChecks) this.violation ??= stepCheck.check(step);
        return effects;
      },
    };
  }

  beforeScriptStep(step: ScriptStep): void {
    for (const stepCheck of this.#stepChecks) stepCheck.beforeScriptStep?.(step);
  }

  /** Checks messages before they leave a machine. */
  released(self: ReplicaId, { messages }: OutgoingMessages<unknown>): void {
    if (!this.#checker || this.violation || this.#liars.has(self)) return;
    for (const { to, envelope } of messages) {
      for (const message of envelope.messages) {
        this.found(this.#checker.checkSent(self, { type: 'send', to, message }));
      }
    }
  }

  crashed(self: ReplicaId): void {
    this.#checker?.markCrashed(self);
  }

  /** Stops checking a liar. Its effects on others are still checked. */
  distrust(self: ReplicaId): void {
    if (this.#liars.has(self)) return;
    this.#liars.add(self);
    this.#checker?.markByzantine(self);
  }

  #note(effect: Effect<unknown, unknown>, state: Readonly<unknown>): void {
    if (effect.type === 'apply') {
      const { index, command, result, writer } = effect;
      if (index > this.applied.length) {
        this.applied[index - 1] = { command, result };
        const isWord = command?.op === 'put' && command.key === lunchKey;
        if (isWord && writer && this.#liars.has(writer)) this.liarWrites.push(command);
      }
    }
    if (effect.type === 'take') this.taken++;
    if (effect.type !== 'note') return;
    this.#count(this.#milestoneOf(effect.note));
    for (const deep of this.#unreached) {
      if (!deep.isReachedBy(effect.note, state)) continue;
      this.reached.push(deep.title);
      this.#unreached = this.#unreached.filter((other) => other !== deep);
    }
  }

  #count(milestone: Milestone | null): void {
    if (milestone === null) return;
    switch (milestone.type) {
      case 'leader':
        this.leaders++;
        return;
      case 'snapshotTaken':
        this.snapshotsTaken++;
        return;
      case 'snapshotInstalled':
        this.snapshotsInstalled++;
        return;
      case 'decision':
        this.decided.add(milestone.index);
        return;
      case 'membership':
        this.#memberships.add(milestone.index);
    }
  }
}
