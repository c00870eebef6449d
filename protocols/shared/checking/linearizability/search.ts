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
import type { StepBudget } from './budget.ts';
import {
  anyValue,
  expandSteps,
  initialValue,
  isAnsweredStep,
  pruneUnanswered,
  type AnsweredStep,
  type ModelStep,
} from './model.ts';
import { linkedList, UnansweredMoves, type LinkedList } from './lists.ts';

export interface OrderSearchResult {
  /** Whether some order explains every answer; `open`: the budget ran out first. */
  readonly order: 'some' | 'none' | 'open';
  /** Values that were needed but absent. For each, the time up to which all answers could be explained without it. */
  readonly missingValues: ReadonlyMap<number, number>;
}

/** Searches an order for the `steps` of one key, given in order of calls. */
export function searchOrder(steps: readonly ModelStep[], budget: StepBudget): OrderSearchResult {
  return new OrderSearch(expandSteps(steps), budget).run();
}

/** A frame of the backtracking stack: one move, with everything needed to undo it. */
interface StackFrame {
  readonly move: number;
  readonly chains: readonly (readonly number[])[];
  readonly chainIndex: number;
  /** The answered moves that this frame linearized, in order: overwritten puts, the move itself, and the reads after it. */
  readonly linearizedMoves: number[];
  readonly valueBefore: number;
}

const emptyChainOnly: readonly (readonly number[])[] = [[]];

class OrderSearch {
  readonly #answeredSteps: readonly AnsweredStep[];
  readonly #unansweredMoves: UnansweredMoves;
  readonly #budget: StepBudget;
  /** The required moves that are not linearized yet, sorted by call time and by response time. */
  readonly #movesByCall: LinkedList;
  readonly #movesByAnswer: LinkedList;
  /** A bitset of the required moves that are already linearized. */
  readonly #linearizedBits: Uint32Array;
  #linearizedCount = 0;
  #currentValue = initialValue;
  /** For each value: how many remaining required moves read it, and how many write it. */
  readonly #readerCounts: Int32Array;
  readonly #writerCounts: Int32Array;
  readonly #visitedStates = new Set<string>();
  /** For each write, the index of an equal write that was called and answered no later; -1 if there is none. */
  readonly #previousEqualWrite: Int32Array;
  readonly #missingValues = new Map<number, number>();

  constructor(steps: readonly ModelStep[], budget: StepBudget) {
    const required = steps.filter(isAnsweredStep);
    const optional = pruneUnanswered(steps).filter((step) => !isAnsweredStep(step));
    const values =
      1 +
      steps.reduce((max, { readValue, writtenValue }) => Math.max(max, readValue, writtenValue), 0);
    this.#answeredSteps = required;
    this.#unansweredMoves = new UnansweredMoves(optional, values, budget);
    this.#budget = budget;
    const byAnswer = required
      .map(({ answeredAt }, move) => ({ answeredAt, move }))
      .sort((a, b) => a.answeredAt - b.answeredAt);
    this.#movesByCall = linkedList(required.map((_, move) => move));
    this.#movesByAnswer = linkedList(byAnswer.map(({ move }) => move));
    this.#linearizedBits = new Uint32Array((required.length >> 5) + 1);
    this.#readerCounts = new Int32Array(values);
    this.#writerCounts = new Int32Array(values);
    this.#previousEqualWrite = previousEqualWrites(required);
    for (const move of required.keys()) this.#adjustCounts(move, 1);
  }

  run(): OrderSearchResult {
    return { order: this.#findOrder(), missingValues: this.#missingValues };
  }

  #findOrder(): OrderSearchResult['order'] {
    const end = this.#answeredSteps.length;
    const frames: StackFrame[] = [];
    this.#linearizeReads([]);
    let move = this.#movesByCall.first;
    let chains: readonly (readonly number[])[] | null = null;
    let chainIndex = 0;
    while (this.#linearizedCount < end) {
      if (this.#budget.isSpent) return 'open';
      this.#budget.spend(1);
      if (move === end || this.#stepOf(move).calledAt > this.#nextAnswerAt) {
        const frame = frames.pop();
        if (!frame) return 'none';
        this.#undo(frame);
        ({ move, chains } = frame);
        chainIndex = frame.chainIndex + 1;
        continue;
      }
      chains ??= this.#chainsTo(move);
      if (chainIndex >= chains.length) {
        move = this.#movesByCall.nextOf(move);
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
      move = this.#movesByCall.first;
      chains = null;
      chainIndex = 0;
    }
    return 'some';
  }

  /** The time of the earliest response not yet linearized. Moves invoked after it must be ordered later. */
  get #nextAnswerAt(): number {
    const first = this.#movesByAnswer.first;
    return first === this.#answeredSteps.length ? Infinity : this.#stepOf(first).answeredAt;
  }

  #stepOf(move: number): AnsweredStep {
    return this.#answeredSteps[move] as AnsweredStep;
  }

  /** The chains of unanswered moves that produce the value that `move` needs; an empty chain if it is already there. */
  #chainsTo(move: number): readonly (readonly number[])[] {
    const { readValue } = this.#stepOf(move);
    const before = this.#previousEqualWrite[move] as number;
    if (before >= 0 && !this.#isLinearized(before)) return [];
    if (readValue === anyValue || readValue === this.#currentValue) return emptyChainOnly;
    return this.#unansweredMoves.chainsBetween(this.#currentValue, readValue, this.#nextAnswerAt);
  }

  /** Linearizes `move` after one of its `chains`. Returns `null` and changes nothing if that gives no new configuration. */
  #tryMove(move: number, chains: StackFrame['chains'], chainIndex: number): StackFrame | null {
    const linearizedMoves: number[] = [];
    const frame: StackFrame = {
      move,
      chains,
      chainIndex,
      linearizedMoves,
      valueBefore: this.#currentValue,
    };
    const chain = chains[chainIndex] as readonly number[];
    const { readValue, writtenValue } = this.#stepOf(move);
    const overwrites =
      this.#unansweredMoves.startsWithBlindWrite(chain) || (chain.length === 0 && readValue < 0);
    if (overwrites) this.#linearizeOverwritten(move, linearizedMoves);
    for (const kind of chain) this.#unansweredMoves.markUsed(kind);
    this.#applyMove(move, linearizedMoves);
    this.#currentValue = writtenValue;
    const left = [frame.valueBefore, ...this.#unansweredMoves.valuesWrittenBy(chain)];
    const lost = left.find((value) => value !== writtenValue && this.#isValueLost(value));
    if (lost !== undefined) {
      this.#recordMissingValue(lost);
      this.#undo(frame);
      return null;
    }
    this.#linearizeReads(linearizedMoves);
    const key = this.#stateKey();
    if (this.#visitedStates.has(key)) {
      this.#undo(frame);
      return null;
    }
    this.#visitedStates.add(key);
    const due = this.#movesByAnswer.first;
    if (due !== this.#answeredSteps.length) this.#recordMissingValue(this.#stepOf(due).readValue);
    return frame;
  }

  #recordMissingValue(value: number): void {
    if (value < 0) return;
    const before = this.#missingValues.get(value) ?? 0;
    this.#missingValues.set(value, Math.max(before, this.#nextAnswerAt));
  }

  #undo({ chains, chainIndex, linearizedMoves, valueBefore }: StackFrame): void {
    for (let last = linearizedMoves.pop(); last !== undefined; last = linearizedMoves.pop()) {
      this.#movesByCall.restore(last);
      this.#movesByAnswer.restore(last);
      this.#adjustCounts(last, 1);
      this.#linearizedBits[last >> 5] = this.#bitsetWord(last >> 5) & ~(1 << (last & 31));
      this.#linearizedCount--;
    }
    for (const kind of chains[chainIndex] as readonly number[])
      this.#unansweredMoves.markUnused(kind);
    this.#currentValue = valueBefore;
  }

  #applyMove(move: number, linearized: number[]): void {
    this.#movesByCall.remove(move);
    this.#movesByAnswer.remove(move);
    this.#adjustCounts(move, -1);
    this.#linearizedBits[move >> 5] = this.#bitsetWord(move >> 5) | (1 << (move & 31));
    this.#linearizedCount++;
    linearized.push(move);
  }

  #adjustCounts(move: number, delta: 1 | -1): void {
    const { readValue, writtenValue } = this.#stepOf(move);
    if (readValue >= 0)
      this.#readerCounts[readValue] = (this.#readerCounts[readValue] ?? 0) + delta;
    if (writtenValue >= 0 && writtenValue !== readValue)
      this.#writerCounts[writtenValue] = (this.#writerCounts[writtenValue] ?? 0) + delta;
  }

  /** Linearizes the reads that match the register's current value. */
  #linearizeReads(linearized: number[]): void {
    const end = this.#answeredSteps.length;
    for (
      let move = this.#movesByCall.first;
      move !== end && this.#readerCounts[this.#currentValue];
    ) {
      this.#budget.spend(1);
      const { readValue, writtenValue, calledAt } = this.#stepOf(move);
      if (calledAt > this.#nextAnswerAt) return;
      const next = this.#movesByCall.nextOf(move);
      if (readValue === this.#currentValue && writtenValue === readValue)
        this.#applyMove(move, linearized);
      move = next;
    }
  }

  /**
   * `move` is about to overwrite the value. First takes all other puts whose value is needed by nobody, or only by
   * reads that can be placed here too.
   */
  #linearizeOverwritten(move: number, linearized: number[]): void {
    const end = this.#answeredSteps.length;
    const puts: number[] = [];
    const readsByValue = new Map<number, number[]>();
    for (
      let other = this.#movesByCall.first;
      other !== end;
      other = this.#movesByCall.nextOf(other)
    ) {
      this.#budget.spend(1);
      const { readValue, writtenValue, calledAt } = this.#stepOf(other);
      if (calledAt > this.#nextAnswerAt) break;
      if (other === move) continue;
      if (readValue === anyValue) puts.push(other);
      else if (readValue === writtenValue)
        readsByValue.set(readValue, [...(readsByValue.get(readValue) ?? []), other]);
    }
    for (const put of puts) {
      const { writtenValue } = this.#stepOf(put);
      const seenBy = readsByValue.get(writtenValue) ?? [];
      if (
        this.#readerCounts[writtenValue] !== seenBy.length ||
        this.#unansweredMoves.isNeeded(writtenValue)
      )
        continue;
      this.#applyMove(put, linearized);
      for (const read of seenBy) this.#applyMove(read, linearized);
      readsByValue.delete(writtenValue);
    }
  }

  #isUnread(value: number): boolean {
    return !this.#readerCounts[value] && !this.#unansweredMoves.isNeeded(value);
  }

  /** Whether `value` is still needed but no remaining move can restore it. */
  #isValueLost(value: number): boolean {
    if (!this.#readerCounts[value]) return false;
    return !this.#writerCounts[value] && !this.#unansweredMoves.isWritten(value);
  }

  #isLinearized(move: number): boolean {
    return (this.#bitsetWord(move >> 5) & (1 << (move & 31))) !== 0;
  }

  #bitsetWord(index: number): number {
    return this.#linearizedBits[index] as number;
  }

  /** Identifies the configuration: the moves taken and the current value. Values that nobody needs count as equal. */
  #stateKey(): string {
    const state = this.#isUnread(this.#currentValue) ? anyValue : this.#currentValue;
    const first = this.#movesByCall.first >> 5;
    let key = `${state} ${this.#unansweredMoves.usedSetKey} ${first}`;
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
  for (const [move, { readValue, writtenValue, calledAt, answeredAt }] of required.entries()) {
    if (readValue === writtenValue) continue;
    const kind = `${readValue} ${writtenValue}`;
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
