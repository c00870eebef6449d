/** The lying machines and their behaviours, which survive restarts. */
import { signedProbe } from '#protocols/shared/byzantine/attempts.ts';
import {
  withLie,
  countChanges,
  isSend,
  type LieSetup,
  type Tampering,
} from '#protocols/shared/byzantine/liar.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import type { Behaviour, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { drawAt } from '../random.ts';
import type { WorkMeter } from '../scripts/work-meter.ts';

type AnyReplica = Replica<unknown, unknown, unknown>;
type Tools = Omit<LiarContext<unknown, unknown, unknown>, 'state'>;

/** Gets each lie of `self`, with the id of its kind. */
export type LieListener = (self: ReplicaId, what: string, lie: Tampering<unknown, unknown>) => void;

interface LiarOptions {
  readonly harness: AnyHarness;
  readonly world: { readonly seed: number };
  readonly lied?: LieListener;
}

interface Incarnation {
  readonly honest: AnyReplica;
  readonly tools: Tools;
  /** The honest replica, wrapped once for each lie. */
  current: AnyReplica;
}

export class SimulatedLiars {
  /** For each behaviour that had an effect: how many messages it changed, added or withheld, counted per receiver. */
  readonly lies: Record<string, number> = {};
  readonly #harness: AnyHarness;
  readonly #seed: number;
  readonly #behaviours = new Map<ReplicaId, Behaviour[]>();
  readonly #incarnations = new Map<ReplicaId, Incarnation>();
  readonly #lied: LieListener | undefined;
  readonly #meter: WorkMeter | null;

  constructor({ harness, world, lied }: LiarOptions, meter: WorkMeter | null) {
    this.#seed = world.seed;
    this.#meter = meter;
    this.#lied = lied;
    this.#harness = harness;
  }

  /** Whether the replica was ever made Byzantine. If so, its messages and its state cannot be trusted. */
  has(id: ReplicaId): boolean {
    return this.#behaviours.has(id);
  }

  /** The replica's current Byzantine behaviours. */
  of(id: ReplicaId): readonly Behaviour[] {
    return [...(this.#behaviours.get(id) ?? [])];
  }

  get size(): number {
    return this.#behaviours.size;
  }

  /** Adds a lie to a replica; `null` ends all its lies. A lie that the protocol does not offer has no effect. */
  turn(id: ReplicaId, behaviour: Behaviour | null): void {
    const behaviours = this.#behaviours.get(id) ?? [];
    this.#behaviours.set(id, behaviours);
    if (behaviour) behaviours.push(behaviour);
    else behaviours.length = 0;
    const incarnation = this.#incarnations.get(id);
    if (!incarnation) return;
    if (behaviour) this.#wrap(incarnation, behaviour);
    else incarnation.current = incarnation.honest;
  }

  /** Wraps a replica so that it can start to lie while it runs. */
  over(honest: AnyReplica, tools: Tools): AnyReplica {
    const incarnation: Incarnation = { honest, tools, current: honest };
    this.#incarnations.set(tools.self, incarnation);
    for (const behaviour of this.#behaviours.get(tools.self) ?? [])
      this.#wrap(incarnation, behaviour);
    return {
      state: honest.state,
      step: (event: Event<unknown>): readonly Effect<unknown, unknown>[] =>
        incarnation.current.step(event),
    };
  }

  /** Counts one lie of the kind `what`, and tells the listener. */
  report(self: ReplicaId, what: string, lie: Tampering<unknown, unknown>): void {
    this.#lied?.(self, what, lie);
    // A probe only asks whether the lie can be told.
    const addedEffects = lie.addedEffects.filter(
      (one) => !isSend(one) || one.message !== signedProbe,
    );
    const changes = countChanges({ ...lie, addedEffects });
    if (changes > 0) this.lies[what] = (this.lies[what] ?? 0) + changes;
  }

  #kindOf(what: string): LieSetup<unknown, unknown, unknown>['kind'] | undefined {
    const { behaviours, hoardingLie } = this.#harness;
    if (what !== genericLie.hoard || !hoardingLie) return behaviours.find(({ id }) => id === what);
    const draw = (question: string): number => drawAt(this.#seed, `hoard/${question}`);
    return { begin: (behaviour, liar) => hoardingLie(behaviour, liar, draw) };
  }

  #wrap(incarnation: Incarnation, behaviour: Behaviour): void {
    const { protocol } = this.#harness;
    const { what } = behaviour;
    const kind = this.#kindOf(what);
    if (!kind) return;
    const liar = withLie(incarnation.current, {
      kind,
      behaviour,
      context: incarnation.tools,
      viewOf: (state) => protocol.summarize(state).term,
      onTamper: (lie) => this.report(incarnation.tools.self, what, lie),
    });
    incarnation.current = this.#meter?.overLie(liar) ?? liar;
  }
}
