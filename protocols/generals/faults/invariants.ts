/** The generals' invariants, checked from outside. A general who has ever lied, crashed or slept is not loyal. */
import type { Checker, DiskLookup, Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { instanceKeyOf } from '../durable.ts';
import { orderName, type GeneralsNote } from '../events.ts';
import type { OrderMessage } from '../messages.ts';
import { commander, majorityValueOf, type Order, type General } from '../rules.ts';
import type { GeneralsState, Instance } from '../state.ts';
import { TerminationChecker } from './termination.ts';

type Effects = readonly Effect<OrderMessage, GeneralsNote>[];

interface DecisionRecord {
  readonly decider: ReplicaId;
  readonly instance: Instance;
}

export class GeneralsInvariants implements Checker<OrderMessage, GeneralsState, GeneralsNote> {
  readonly #diskOf: DiskLookup;
  readonly #faultyIds = new Set<ReplicaId>();
  /** By instance: the commander's order, and the decisions of lieutenants. */
  readonly #commanderOrders = new Map<number, Order>();
  readonly #decisions = new Map<number, DecisionRecord[]>();
  /** One key for each sent order: its sender, its instance, and its path or value. */
  readonly #sentOrderKeys = new Set<string>();
  readonly #terminationChecker = new TerminationChecker(this.#faultyIds);

  constructor(diskOf: DiskLookup) {
    this.#diskOf = diskOf;
  }

  *check(state: Readonly<GeneralsState>, effects: Effects, event: Event<OrderMessage>) {
    const { self, instances } = state;
    if (event.type === 'wake') this.#faultyIds.add(self);
    if (this.#faultyIds.has(self)) return;
    for (const effect of effects) {
      if (effect.type === 'send') yield* this.#checkRelayedOnce(state, effect.message);
      if (effect.type !== 'note') continue;
      const { note } = effect;
      if (note.note === 'inputTaken') this.#commanderOrders.set(note.instance, note.value);
      if (note.note !== 'instanceDecided' || state.general.self === commander) continue;
      const instance = instances.find(({ number }) => number === note.instance) as Instance;
      yield* this.#checkDecision(state, instance);
    }
    yield* this.#terminationChecker.check(state, effects, event);
  }

  /** Checks that an order is on the disk before it is relayed (K2). */
  *checkSent(self: ReplicaId, effect: Effects[number]): Iterable<Violation> {
    if (effect.type !== 'send') return;
    const { instance, path } = effect.message;
    const disk = this.#diskOf(self);
    // The write that stored this order may also have pruned its instance.
    if (instance <= ((disk.get('forgotten') as number | undefined) ?? 0)) return;
    const stored = disk.get(instanceKeyOf(instance)) as Instance | undefined;
    if (stored?.heard.some((entry) => entry.path === path.slice(0, -1).join(''))) return;
    yield { id: 'K2', text: `${self} passes on an order that is not on its disk` };
  }

  markCrashed(self: ReplicaId): void {
    this.#faultyIds.add(self);
  }

  markByzantine(self: ReplicaId): void {
    this.#faultyIds.add(self);
  }

  /** Checks that a lieutenant relays at most once for each oral path, or for each signed order (BGI4). */
  *#checkRelayedOnce({ self, isSigned }: GeneralsState, { instance, path, order }: OrderMessage) {
    const key = `${self} ${instance} ${isSigned ? order : path.join('')}`;
    if (this.#sentOrderKeys.has(key))
      yield { id: 'BGI4', text: `${self} passes on an order twice` };
    this.#sentOrderKeys.add(key);
  }

  *#checkDecision(state: GeneralsState, instance: Instance): Iterable<Violation> {
    const { self, voters, isSigned } = state;
    const { number } = instance;
    const describe = (general: ReplicaId, { decision }: Instance) =>
      `${general} decided ${orderName(decision as Order)}`;
    const others = (this.#decisions.get(number) ?? []).filter(
      ({ decider }) => !this.#faultyIds.has(decider),
    );
    this.#decisions.set(number, [...others, { decider: self, instance }]);
    const commanderId = voters[commander] as ReplicaId;
    const ordered = this.#commanderOrders.get(number);
    if (!this.#faultyIds.has(commanderId) && ordered !== instance.decision) {
      const order = ordered === undefined ? 'nothing' : orderName(ordered);
      yield {
        id: 'BGI2',
        text: `${describe(self, instance)}, but the honest ${commanderId} ordered ${order}`,
      };
    }
    for (const other of others) {
      if (other.instance.decision !== instance.decision) {
        yield {
          id: 'BGI1',
          text: `${describe(self, instance)}, but ${describe(other.decider, other.instance)}`,
        };
      } else if (isSigned && orderSetKey(other.instance) !== orderSetKey(instance)) {
        yield { id: 'BGI5', text: `${self} and ${other.decider} know different signed orders` };
      } else if (!isSigned) yield* this.#checkInferredOrder(state, instance, other);
    }
  }

  /** The other lieutenants must infer correctly which order a loyal lieutenant got from the commander (BGI3). */
  *#checkInferredOrder(
    { self, voters, general }: GeneralsState,
    instance: Instance,
    other: DecisionRecord,
  ) {
    const peer: General = { ...general, self: voters.indexOf(other.decider) };
    const ownOrder = instance.heard.find(({ path }) => path === `${commander}`)?.order ?? 0;
    const isWithinBound = this.#faultyIds.size <= general.m && general.n > 3 * general.m;
    if (!isWithinBound || general.m === 0) return;
    if (majorityValueOf(`${commander}${general.self}`, other.instance.heard, peer) === ownOrder)
      return;
    yield { id: 'BGI3', text: `${other.decider} is wrong about what ${self} heard` };
  }
}

const orderSetKey = ({ heard }: Instance): string =>
  [...new Set(heard.map(({ order }) => order))].sort().join();
