/**
 * Wing and Gong's search with Lowe's memory of configurations: take any move that was called before the earliest answer
 * not yet explained; backtrack if none fits. Five rules keep real histories nearly linear without losing any possible
 * order:
 *
 * - a read that finds the value it needs is taken at once: waiting can only make it harder;
 * - a put whose value nobody needs later is placed right before the next put, where nobody can notice it;
 * - a move without an answer is taken only right before a move that needs its value: otherwise it could be left out;
 * - a value that is still needed and that no move can restore is not overwritten;
 * - of two equal writes, the one that was called and answered first is taken first.
 */
import type { Budget } from './budget.ts';
import {
  anyValue,
  expandSteps,
  initialValue,
  isRequired,
  pruneUnanswered,
  type AnsweredStep,
  type ModelStep,
} from './model.ts';
import { linkedList, OptionalMoves, type LinkedList } from './lists.ts';

export interface OrderSearchResult {
  /** Whether some order explains every answer; `open`: the budget ran out first. */
  readonly order: 'some' | 'none' | 'open';
  /** Values that were needed but absent. For each, the time up to which all answers could be explained without it. */
  readonly missing: ReadonlyMap<number, number>;
}

/** Searches an order for the `steps` of one key, given in order of calls. */
export function search(steps: readonly ModelStep[], budget: Budget): OrderSearchResult {
  return new Search(expandSteps(steps), budget).run();
}

/** A frame of the backtracking stack: one move, with everything needed to undo it. */
interface Frame {
  readonly move: number;
  readonly chains: readonly (readonly number[])[];
  readonly chainIndex: number;
  /** Required moves taken, in order: hidden puts, the move itself, and the reads after it. */
  readonly linearized: number[];
  readonly stateBefore: number;
}

const emptyChainOnly: readonly (readonly number[])[] = [[]];

class Search {
  readonly #required: readonly AnsweredStep[];
  readonly #optional: OptionalMoves;
  readonly #budget: Budget;
  /** The required moves that are not linearized yet, sorted by call time and by response time. */
  readonly #calls: LinkedList;
  readonly #answers: LinkedList;
  /** A bitset of the required moves that are already linearized. */
  readonly #bits: Uint32Array;
  #linearizedCount = 0;
  #state = initialValue;
  /** For each value: how many remaining required moves read it, and how many write it. */
  readonly #readerCounts: Int32Array;
  readonly #writerCounts: Int32Array;
  readonly #seen = new Set<string>();
  /** For each write, the index of an equal write that was called and answered no later; -1 if there is none. */
  readonly #previousEqual: Int32Array;
  readonly #missing = new Map<number, number>();

  constructor(steps: readonly ModelStep[], budget: Budget) {
    const required = steps.filter(isRequired);
    const optional = pruneUnanswered(steps).filter((step) => !isRequired(step));
    const values = 1 + steps.reduce((max, { reads, writes }) => Math.max(max, reads, writes), 0);
    this.#required = required;
    this.#optional = new OptionalMoves(optional, values, budget);
    this.#budget = budget;
    const byAnswer = required
      .map(({ answeredAt }, move) => ({ answeredAt, move }))
      .sort((a, b) => a.answeredAt - b.answeredAt);
    this.#calls = linkedList(required.map((_, move) => move));
    this.#answers = linkedList(byAnswer.map(({ move }) => move));
    this.#bits = new Uint32Array((required.length >> 5) + 1);
    this.#readerCounts = new Int32Array(values);
    this.#writerCounts = new Int32Array(values);
    this.#previousEqual = previousEqualWrites(required);
    for (const move of required.keys()) this.#count(move, 1);
  }

  run(): OrderSearchResult {
    return { order: this.#run(), missing: this.#missing };
  }

  #run(): OrderSearchResult['order'] {
    const end = this.#required.length;
    const frames: Frame[] = [];
    this.#linearizeReads([]);
    let move = this.#calls.first;
    let chains: readonly (readonly number[])[] | null = null;
    let chainIndex = 0;
    while (this.#linearizedCount < end) {
      if (this.#budget.isSpent) return 'open';
      this.#budget.spend(1);
      if (move === end || this.#stepOf(move).calledAt > this.#horizon) {
        const frame = frames.pop();
        if (!frame) return 'none';
        this.#undo(frame);
        ({ move, chains } = frame);
        chainIndex = frame.chainIndex + 1;
        continue;
      }
      chains ??= this.#chainsTo(move);
      if (chainIndex >= chains.length) {
        move = this.#calls.after(move);
        chains = null;
        chainIndex = 0;
        continue;
      }
      const frame = this.#tryMove(move, chains, chainIndex);
      if (!frame) {
        chainIndex++;
        continue;
      }
      frames.push(frame);
      move = this.#calls.first;
      chains = null;
      chainIndex = 0;
    }
    return 'some';
  }

  /** The time of the earliest response not yet linearized. Moves invoked after it must be ordered later. */
  get #horizon(): number {
    const first = this.#answers.first;
    return first === this.#required.length ? Infinity : this.#stepOf(first).answeredAt;
  }

  #stepOf(move: number): AnsweredStep {
    return this.#required[move] as AnsweredStep;
  }

  /** The chains of unanswered moves that produce the value that `move` needs; an empty chain if it is already there. */
  #chainsTo(move: number): readonly (readonly number[])[] {
    const { reads } = this.#stepOf(move);
    const before = this.#previousEqual[move] as number;
    if (before >= 0 && !this.#isLinearized(before)) return [];
    if (reads === anyValue || reads === this.#state) return emptyChainOnly;
    return this.#optional.chains(this.#state, reads, this.#horizon);
  }

  /** Linearizes `move` after one of its `chains`. Returns `null` and changes nothing if that gives no new configuration. */
  #tryMove(move: number, chains: Frame['chains'], chainIndex: number): Frame | null {
    const linearized: number[] = [];
    const frame: Frame = { move, chains, chainIndex, linearized, stateBefore: this.#state };
    const chain = chains[chainIndex] as readonly number[];
    const { reads, writes } = this.#stepOf(move);
    const overwrites = this.#optional.overwrites(chain) || (chain.length === 0 && reads < 0);
    if (overwrites) this.#hidePuts(move, linearized);
    for (const kind of chain) this.#optional.use(kind);
    this.#applyMove(move, linearized);
    this.#state = writes;
    const left = [frame.stateBefore, ...this.#optional.valuesWrittenBy(chain)];
    const lost = left.find((value) => value !== writes && this.#isLost(value));
    if (lost !== undefined) {
      this.#recordMissing(lost);
      this.#undo(frame);
      return null;
    }
    this.#linearizeReads(linearized);
    const key = this.#key();
    if (this.#seen.has(key)) {
      this.#undo(frame);
      return null;
    }
    this.#seen.add(key);
    const due = this.#answers.first;
    if (due !== this.#required.length) this.#recordMissing(this.#stepOf(due).reads);
    return frame;
  }

  #recordMissing(value: number): void {
    if (value < 0) return;
    const before = this.#missing.get(value) ?? 0;
    this.#missing.set(value, Math.max(before, this.#horizon));
  }

  #undo({ chains, chainIndex, linearized, stateBefore }: Frame): void {
    for (let last = linearized.pop(); last !== undefined; last = linearized.pop()) {
      this.#calls.restore(last);
      this.#answers.restore(last);
      this.#count(last, 1);
      this.#bits[last >> 5] = this.#bitsetWord(last >> 5) & ~(1 << (last & 31));
      this.#linearizedCount--;
    }
    for (const kind of chains[chainIndex] as readonly number[]) this.#optional.release(kind);
    this.#state = stateBefore;
  }

  #applyMove(move: number, linearized: number[]): void {
    this.#calls.remove(move);
    this.#answers.remove(move);
    this.#count(move, -1);
    this.#bits[move >> 5] = this.#bitsetWord(move >> 5) | (1 << (move & 31));
    this.#linearizedCount++;
    linearized.push(move);
  }

  #count(move: number, delta: 1 | -1): void {
    const { reads, writes } = this.#stepOf(move);
    if (reads >= 0) this.#readerCounts[reads] = (this.#readerCounts[reads] ?? 0) + delta;
    if (writes >= 0 && writes !== reads)
      this.#writerCounts[writes] = (this.#writerCounts[writes] ?? 0) + delta;
  }

  /** Linearizes the reads that match the register's current value. */
  #linearizeReads(linearized: number[]): void {
    const end = this.#required.length;
    for (let move = this.#calls.first; move !== end && this.#readerCounts[this.#state];) {
      this.#budget.spend(1);
      const { reads, writes, calledAt } = this.#stepOf(move);
      if (calledAt > this.#horizon) return;
      const next = this.#calls.after(move);
      if (reads === this.#state && writes === reads) this.#applyMove(move, linearized);
      move = next;
    }
  }

  /**
   * `move` is about to overwrite the value. First takes all other puts whose value is needed by nobody, or only by
   * reads that can be placed here too.
   */
  #hidePuts(move: number, linearized: number[]): void {
    const end = this.#required.length;
    const puts: number[] = [];
    const readsByValue = new Map<number, number[]>();
    for (let other = this.#calls.first; other !== end; other = this.#calls.after(other)) {
      this.#budget.spend(1);
      const { reads, writes, calledAt } = this.#stepOf(other);
      if (calledAt > this.#horizon) break;
      if (other === move) continue;
      if (reads === anyValue) puts.push(other);
      else if (reads === writes)
        readsByValue.set(reads, [...(readsByValue.get(reads) ?? []), other]);
    }
    for (const put of puts) {
      const { writes } = this.#stepOf(put);
      const seenBy = readsByValue.get(writes) ?? [];
      if (this.#readerCounts[writes] !== seenBy.length || this.#optional.isNeeded(writes)) continue;
      this.#applyMove(put, linearized);
      for (const read of seenBy) this.#applyMove(read, linearized);
      readsByValue.delete(writes);
    }
  }

  #isUnread(value: number): boolean {
    return !this.#readerCounts[value] && !this.#optional.isNeeded(value);
  }

  /** Whether `value` is still needed but no remaining move can restore it. */
  #isLost(value: number): boolean {
    if (!this.#readerCounts[value]) return false;
    return !this.#writerCounts[value] && !this.#optional.isWritten(value);
  }

  #isLinearized(move: number): boolean {
    return (this.#bitsetWord(move >> 5) & (1 << (move & 31))) !== 0;
  }

  #bitsetWord(index: number): number {
    return this.#bits[index] as number;
  }

  /** Identifies the configuration: the moves taken and the current value. Values that nobody needs count as equal. */
  #key(): string {
    const state = this.#isUnread(this.#state) ? anyValue : this.#state;
    const first = this.#calls.first >> 5;
    let key = `${state} ${this.#optional.key} ${first}`;
    // The words of the bitset before `first` have all bits set, so the key leaves them out.
    let left = this.#linearizedCount - (first << 5);
    for (let index = first; left > 0; index++) {
      const word = this.#bitsetWord(index);
      key += ` ${word}`;
      left -= popCount(word);
    }
    return key;
  }
}

function previousEqualWrites(required: readonly AnsweredStep[]): Int32Array {
  const before = new Int32Array(required.length).fill(-1);
  /** For each group of equal writes, the writes that overlap in time with the group's latest write. */
  const open = new Map<string, { readonly move: number; readonly answeredAt: number }[]>();
  for (const [move, { reads, writes, calledAt, answeredAt }] of required.entries()) {
    if (reads === writes) continue;
    const kind = `${reads} ${writes}`;
    const same = (open.get(kind) ?? []).filter((other) => other.answeredAt >= calledAt);
    before[move] = same.findLast((other) => other.answeredAt <= answeredAt)?.move ?? -1;
    open.set(kind, [...same, { move, answeredAt }]);
  }
  return before;
}

/** The number of set bits in a 32-bit word. */
function popCount(word: number): number {
  let pairs = word - ((word >>> 1) & 0x55555555);
  pairs = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((pairs + (pairs >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
