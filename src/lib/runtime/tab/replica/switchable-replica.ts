/** A replica that its owner can switch between honest and lying while it runs. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { Effect, Event, Replica } from '#protocols/shared/contract/replica.ts';

export type AnyReplica = Replica<unknown, unknown, unknown>;

export class SwitchableReplica implements AnyReplica {
  readonly state: AnyReplica['state'];
  readonly #honest: AnyReplica;
  readonly #onSwitch: (behaviours: readonly Behaviour[]) => void;
  #current: AnyReplica;
  /** Counts the calls of `behave`. A call that is still loading its lies is dropped if a newer call was made. */
  #order = 0;

  /** @param onSwitch called when the lies change, before the first step that uses the new ones */
  constructor(honest: AnyReplica, onSwitch: (behaviours: readonly Behaviour[]) => void) {
    this.state = honest.state;
    this.#honest = honest;
    this.#onSwitch = onSwitch;
    this.#current = honest;
  }

  step(event: Event<unknown>): readonly Effect<unknown, unknown>[] {
    return this.#current.step(event);
  }

  /**
   * Uses all lies in `behaviours` from the next step on. Without any, the replica is honest, and keeps its state.
   *
   * @param makeLiar wraps the honest replica in lies; loaded only when needed
   */
  async behave(
    behaviours: readonly Behaviour[],
    makeLiar: (honest: AnyReplica) => Promise<AnyReplica>,
  ): Promise<void> {
    const order = ++this.#order;
    const replica = behaviours.length > 0 ? await makeLiar(this.#honest) : this.#honest;
    if (order !== this.#order) return;
    this.#current = replica;
    this.#onSwitch(behaviours);
  }
}
