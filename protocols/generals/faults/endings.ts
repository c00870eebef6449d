/**
 * Checks termination: if the commander is loyal, or one loyal lieutenant decides, all loyal lieutenants decide (BGI6). A
 * checker has no clock, so it waits until an instance is quiescent: no loyal general has a timer running or a message in
 * flight for it. A lieutenant that has not decided by then would depend on a traitor.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import type { GeneralsNote } from '../events.ts';
import type { OrderMessage } from '../messages.ts';
import { commander } from '../rules.ts';
import type { GeneralsState } from '../state.ts';

type Effects = readonly Effect<OrderMessage, GeneralsNote>[];

interface Ending {
  /** The generals that have decided. */
  readonly decided: Set<ReplicaId>;
  /** The messages on their way, each with its sender and its receiver. */
  readonly travelling: Map<string, readonly ReplicaId[]>;
}

const keyOf = ({ path, order }: OrderMessage, to: ReplicaId): string => `${path} ${order} ${to}`;

export class Endings {
  readonly #faulty: ReadonlySet<ReplicaId>;
  readonly #instances = new Map<number, Ending>();
  /** The instances that some general has decided, and some loyal lieutenant has not. */
  readonly #owed = new Set<number>();
  /** By general and timer: the instance for which the timer runs. */
  readonly #timers = new Map<ReplicaId, Map<string, number | undefined>>();

  /** @param faulty the generals that are not loyal, so far */
  constructor(faulty: ReadonlySet<ReplicaId>) {
    this.#faulty = faulty;
  }

  /** Checks termination after a step of a loyal general. */
  *check(state: Readonly<GeneralsState>, effects: Effects, event: Event<OrderMessage>) {
    this.#follow(state, effects, event);
    const { place, isSigned, voters } = state;
    const isWithinBound = this.#faulty.size <= place.m && (isSigned || place.n > 3 * place.m);
    if (!isWithinBound) return;
    for (const number of this.#owed) yield* this.#judge(number, voters);
  }

  #follow(state: Readonly<GeneralsState>, effects: Effects, event: Event<OrderMessage>): void {
    const { self, instances } = state;
    const timers = this.#timers.get(self) ?? new Map<string, number | undefined>();
    this.#timers.set(self, timers);
    if (event.type === 'timeout') timers.delete(event.timer);
    if (event.type === 'receive') {
      this.#instances.get(event.message.instance)?.travelling.delete(keyOf(event.message, self));
    }
    for (const effect of effects) {
      if (effect.type === 'cancelTimer') timers.delete(effect.timer);
      else if (effect.type === 'setTimer') {
        timers.set(effect.timer, instances.find(({ timer }) => timer === effect.timer)?.number);
      } else if (effect.type === 'send') {
        const { travelling } = this.#ending(effect.message.instance);
        for (const to of effect.to) travelling.set(keyOf(effect.message, to), [self, to]);
      } else if (effect.type === 'note' && effect.note.note === 'instanceDecided') {
        this.#ending(effect.note.instance).decided.add(self);
        this.#owed.add(effect.note.instance);
      }
    }
  }

  *#judge(number: number, voters: readonly ReplicaId[]): Iterable<Violation> {
    const isLoyal = (id: ReplicaId): boolean => !this.#faulty.has(id);
    const { decided, travelling } = this.#ending(number);
    const done = [...decided].findLast(isLoyal);
    const left = voters.find((id, i) => i !== commander && isLoyal(id) && !decided.has(id));
    if (done === undefined || left === undefined) {
      this.#owed.delete(number);
      return;
    }
    const isTiming = (id: ReplicaId) =>
      [...(this.#timers.get(id)?.values() ?? [])].includes(number);
    if (voters.filter(isLoyal).some(isTiming)) return;
    if ([...travelling.values()].some((ends) => ends.every(isLoyal))) return;
    yield { id: 'BGI6', text: `${done} decided instance ${number}, but ${left} never will` };
  }

  #ending(number: number): Ending {
    const ending = this.#instances.get(number) ?? { decided: new Set(), travelling: new Map() };
    this.#instances.set(number, ending);
    return ending;
  }
}
