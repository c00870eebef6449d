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

interface InstanceRecord {
  /** The generals that have decided. */
  readonly deciders: Set<ReplicaId>;
  /** The messages on their way, each with its sender and its receiver. */
  readonly messagesInFlight: Map<string, readonly ReplicaId[]>;
}

const messageKey = ({ path, order }: OrderMessage, to: ReplicaId): string =>
  `${path} ${order} ${to}`;

export class TerminationChecker {
  readonly #faultyIds: ReadonlySet<ReplicaId>;
  readonly #instances = new Map<number, InstanceRecord>();
  /** The instances that some general has decided, and some loyal lieutenant has not. */
  readonly #openInstances = new Set<number>();
  /** By general and timer: the instance for which the timer runs. */
  readonly #timerInstances = new Map<ReplicaId, Map<string, number | undefined>>();

  /** @param faulty the generals that are not loyal, so far */
  constructor(faulty: ReadonlySet<ReplicaId>) {
    this.#faultyIds = faulty;
  }

  /** Checks termination after a step of a loyal general. */
  *check(state: Readonly<GeneralsState>, effects: Effects, event: Event<OrderMessage>) {
    this.#recordStep(state, effects, event);
    const { general, isSigned, voters } = state;
    const isWithinBound =
      this.#faultyIds.size <= general.m && (isSigned || general.n > 3 * general.m);
    if (!isWithinBound) return;
    for (const number of this.#openInstances) yield* this.#checkInstance(number, voters);
  }

  #recordStep(state: Readonly<GeneralsState>, effects: Effects, event: Event<OrderMessage>): void {
    const { self, instances } = state;
    const timers = this.#timerInstances.get(self) ?? new Map<string, number | undefined>();
    this.#timerInstances.set(self, timers);
    if (event.type === 'timeout') timers.delete(event.timer);
    if (event.type === 'receive') {
      this.#instances
        .get(event.message.instance)
        ?.messagesInFlight.delete(messageKey(event.message, self));
    }
    for (const effect of effects) {
      if (effect.type === 'cancelTimer') timers.delete(effect.timer);
      else if (effect.type === 'setTimer') {
        timers.set(effect.timer, instances.find(({ timer }) => timer === effect.timer)?.number);
      } else if (effect.type === 'send') {
        const { messagesInFlight } = this.#recordOf(effect.message.instance);
        for (const to of effect.to)
          messagesInFlight.set(messageKey(effect.message, to), [self, to]);
      } else if (effect.type === 'note' && effect.note.note === 'instanceDecided') {
        this.#recordOf(effect.note.instance).deciders.add(self);
        this.#openInstances.add(effect.note.instance);
      }
    }
  }

  *#checkInstance(number: number, voters: readonly ReplicaId[]): Iterable<Violation> {
    const isLoyal = (id: ReplicaId): boolean => !this.#faultyIds.has(id);
    const { deciders, messagesInFlight } = this.#recordOf(number);
    const decider = [...deciders].findLast(isLoyal);
    const undecided = voters.find((id, i) => i !== commander && isLoyal(id) && !deciders.has(id));
    if (decider === undefined || undecided === undefined) {
      this.#openInstances.delete(number);
      return;
    }
    const hasTimer = (id: ReplicaId) =>
      [...(this.#timerInstances.get(id)?.values() ?? [])].includes(number);
    if (voters.filter(isLoyal).some(hasTimer)) return;
    if ([...messagesInFlight.values()].some((endpoints) => endpoints.every(isLoyal))) return;
    yield {
      id: 'BGI6',
      text: `${decider} decided instance ${number}, but ${undecided} never will`,
    };
  }

  #recordOf(number: number): InstanceRecord {
    const record = this.#instances.get(number) ?? {
      deciders: new Set(),
      messagesInFlight: new Map(),
    };
    this.#instances.set(number, record);
    return record;
  }
}
