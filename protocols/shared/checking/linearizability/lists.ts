/** The moves (operations) that a search has not linearized yet: linked lists with undo, and the unanswered moves. */
import type { StepBudget } from './budget.ts';
import { anyValue, type ModelStep } from './model.ts';

/** A linked list of the items 0 to n - 1; n marks the end. Restore items in the reverse order of their removal. */
export interface LinkedList {
  readonly first: number;
  nextOf(item: number): number;
  remove(item: number): void;
  restore(item: number): void;
}

/** Builds a linked list of the items in `order`, which must contain each of 0 to n - 1 once. */
export function linkedList(order: readonly number[]): LinkedList {
  const end = order.length;
  const next = new Int32Array(end + 1);
  const previous = new Int32Array(end + 1);
  let last = end;
  for (const item of [...order, end]) {
    next[last] = item;
    previous[item] = last;
    last = item;
  }
  return {
    get first() {
      return next[end] as number;
    },
    nextOf: (item) => next[item] as number,
    remove(item) {
      next[previous[item] as number] = next[item] as number;
      previous[next[item] as number] = previous[item] as number;
    },
    restore(item) {
      next[previous[item] as number] = item;
      previous[next[item] as number] = item;
    },
  };
}

/** A group of identical unanswered operations. The earliest is used first, since it fits wherever the others fit. */
interface MoveGroup {
  readonly readValue: number;
  readonly writtenValue: number;
  readonly callTimes: number[];
  usedCount: number;
}

export class UnansweredMoves {
  readonly #moveGroups: MoveGroup[] = [];
  /** For each value: the groups of moves that write it. */
  readonly #writersByValue = new Map<number, number[]>();
  /** For each value: how many unused moves read it, and how many write it. */
  readonly #readerCounts: Int32Array;
  readonly #writerCounts: Int32Array;
  readonly #usedSetIds = new Map<string, number>([['', 0]]);
  #usedSetId: number | null = 0;

  readonly #budget: StepBudget;

  constructor(optional: readonly ModelStep[], values: number, budget: StepBudget) {
    this.#budget = budget;
    this.#readerCounts = new Int32Array(values);
    this.#writerCounts = new Int32Array(values);
    const numbers = new Map<string, number>();
    for (const { readValue: reads, writtenValue: writes, calledAt } of optional) {
      const name = `${reads} ${writes}`;
      let number = numbers.get(name);
      if (number === undefined) {
        number =
          this.#moveGroups.push({
            readValue: reads,
            writtenValue: writes,
            callTimes: [],
            usedCount: 0,
          }) - 1;
        numbers.set(name, number);
        const list = this.#writersByValue.get(writes);
        if (list) list.push(number);
        else this.#writersByValue.set(writes, [number]);
      }
      const kind = this.#groupAt(number);
      kind.callTimes.push(calledAt);
      this.#adjustCounts(kind, 1);
    }
  }

  /** Identifies the set of used moves: equal sets have equal keys. */
  get usedSetKey(): number {
    if (this.#usedSetId !== null) return this.#usedSetId;
    const text = this.#moveGroups
      .map(({ usedCount }, kind) => (usedCount > 0 ? `${kind}:${usedCount} ` : ''))
      .join('');
    const key = this.#usedSetIds.get(text) ?? this.#usedSetIds.size;
    this.#usedSetIds.set(text, key);
    this.#usedSetId = key;
    return key;
  }

  /** Whether an unused move needs `value`. */
  isNeeded(value: number): boolean {
    return Boolean(this.#readerCounts[value]);
  }

  /** Whether an unused move writes `value`. */
  isWritten(value: number): boolean {
    return Boolean(this.#writerCounts[value]);
  }

  markUsed(number: number): void {
    const kind = this.#groupAt(number);
    kind.usedCount++;
    this.#adjustCounts(kind, -1);
    this.#usedSetId = null;
  }

  markUnused(number: number): void {
    const kind = this.#groupAt(number);
    kind.usedCount--;
    this.#adjustCounts(kind, 1);
    this.#usedSetId = null;
  }

  /** Whether `chain` begins with a move that does not depend on the current value. */
  startsWithBlindWrite(chain: readonly number[]): boolean {
    const first = chain[0];
    return first !== undefined && this.#groupAt(first).readValue === anyValue;
  }

  valuesWrittenBy(chain: readonly number[]): number[] {
    return chain.map((kind) => this.#groupAt(kind).writtenValue);
  }

  /** The shortest chains of unused moves that lead from value `from` to `to`, all invoked no later than `horizon`. */
  chainsBetween(
    from: number,
    to: number,
    horizon: number,
    visited: readonly number[] = [to],
  ): number[][] {
    const chains: number[][] = [];
    this.#budget.spend(1);
    // Chains are rare, but a liar could cause many. Running out of budget here ends the whole search.
    if (this.#budget.isSpent) return chains;
    for (const number of this.#writersByValue.get(to) ?? []) {
      const { readValue, callTimes, usedCount } = this.#groupAt(number);
      if ((callTimes[usedCount] ?? Infinity) > horizon) continue;
      if (readValue === anyValue || readValue === from) {
        chains.push([number]);
      } else if (!visited.includes(readValue)) {
        const before = this.chainsBetween(from, readValue, horizon, [...visited, readValue]);
        chains.push(...before.map((chain) => [...chain, number]));
      }
    }
    return chains;
  }

  #groupAt(number: number): MoveGroup {
    return this.#moveGroups[number] as MoveGroup;
  }

  #adjustCounts({ readValue, writtenValue }: MoveGroup, delta: 1 | -1): void {
    if (readValue >= 0)
      this.#readerCounts[readValue] = (this.#readerCounts[readValue] ?? 0) + delta;
    this.#writerCounts[writtenValue] = (this.#writerCounts[writtenValue] ?? 0) + delta;
  }
}
