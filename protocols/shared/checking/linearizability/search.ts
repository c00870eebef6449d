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
  apart,
  initialValue,
  isRequired,
  withoutUseless,
  type Required,
  type ModelStep,
} from './model.ts';
import { linkedList, OptionalMoves, type LinkedList } from './lists.ts';

export interface Found {
  /** Whether some order explains every answer; `open`: the budget ran out first. */
  readonly order: 'some' | 'none' | 'open';
  /** Values that were needed but absent. For each, the time up to which all answers could be explained without it. */
  readonly missing: ReadonlyMap<number, number>;
}

/** Searches an order for the `steps` of one key, given in order of calls. */
export function search(steps: readonly ModelStep[], budget: Budget): Found {
  return new Search(apart(steps), budget).run();
}

/** A frame of the backtracking stack: one move, with everything needed to undo it. */
interface Frame {
  readonly move: number;
  readonly ways: readonly (readonly number[])[];
  readonly way: number;
  /** Required moves taken, in order: hidden puts, the move itself, and the reads after it. */
  readonly taken: number[];
  readonly stateBefore: number;
}

const direct: readonly (readonly number[])[] = [[]];

class Search {
  readonly #required: readonly Required[];
  readonly #optional: OptionalMoves;
  readonly #budget: Budget;
  /** Remaining required moves, by call and by answer. */
  readonly #calls: LinkedList;
  readonly #answers: LinkedList;
  /** One bit per required move: whether it is taken. */
  readonly #bits: Uint32Array;
  #takenCount = 0;
  #state = initialValue;
  /** For each value: how many remaining required moves read it, and how many write it. */
  readonly #needing: Int32Array;
  readonly #leaving: Int32Array;
  readonly #seen = new Set<string>();
  /** Per write: an equal one that was called and answered no later, or -1. */
  readonly #sameBefore: Int32Array;
  readonly #missing = new Map<number, number>();

  constructor(steps: readonly ModelStep[], budget: Budget) {
    const required = steps.filter(isRequired);
    const optional = withoutUseless(steps).filter((step) => !isRequired(step));
    const values = 1 + steps.reduce((most, { needs, leaves }) => Math.max(most, needs, leaves), 0);
    this.#required = required;
    this.#optional = new OptionalMoves(optional, values, budget);
    this.#budget = budget;
    const byAnswer = required
      .map(({ answeredAt }, move) => ({ answeredAt, move }))
      .sort((a, b) => a.answeredAt - b.answeredAt);
    this.#calls = linkedList(required.map((_, move) => move));
    this.#answers = linkedList(byAnswer.map(({ move }) => move));
    this.#bits = new Uint32Array((required.length >> 5) + 1);
    this.#needing = new Int32Array(values);
    this.#leaving = new Int32Array(values);
    this.#sameBefore = sameBefore(required);
    for (const move of required.keys()) this.#count(move, 1);
  }

  run(): Found {
    return { order: this.#run(), missing: this.#missing };
  }

  #run(): Found['order'] {
    const end = this.#required.length;
    const frames: Frame[] = [];
    this.#takeLooks([]);
    let move = this.#calls.first;
    let ways: readonly (readonly number[])[] | null = null;
    let way = 0;
    while (this.#takenCount < end) {
      if (this.#budget.isSpent) return 'open';
      this.#budget.spend(1);
      if (move === end || this.#at(move).calledAt > this.#horizon) {
        const frame = frames.pop();
        if (!frame) return 'none';
        this.#undo(frame);
        ({ move, ways } = frame);
        way = frame.way + 1;
        continue;
      }
      ways ??= this.#waysTo(move);
      if (way >= ways.length) {
        move = this.#calls.after(move);
        ways = null;
        way = 0;
        continue;
      }
      const frame = this.#make(move, ways, way);
      if (!frame) {
        way++;
        continue;
      }
      frames.push(frame);
      move = this.#calls.first;
      ways = null;
      way = 0;
    }
    return 'some';
  }

  /** The earliest answer not yet explained: moves called after it must come later. */
  get #horizon(): number {
    const first = this.#answers.first;
    return first === this.#required.length ? Infinity : this.#at(first).answeredAt;
  }

  #at(move: number): Required {
    return this.#required[move] as Required;
  }

  /** The chains of unanswered moves that produce the value that `move` needs; an empty chain if it is already there. */
  #waysTo(move: number): readonly (readonly number[])[] {
    const { needs } = this.#at(move);
    const before = this.#sameBefore[move] as number;
    if (before >= 0 && !this.#isTaken(before)) return [];
    if (needs === anyValue || needs === this.#state) return direct;
    return this.#optional.chains(this.#state, needs, this.#horizon);
  }

  /** Linearizes `move` after one of its `chains`. Returns `null` and changes nothing if that gives no new configuration. */
  #make(move: number, ways: Frame['ways'], way: number): Frame | null {
    const taken: number[] = [];
    const frame: Frame = { move, ways, way, taken, stateBefore: this.#state };
    const chain = ways[way] as readonly number[];
    const { needs, leaves } = this.#at(move);
    const overwrites = this.#optional.overwrites(chain) || (chain.length === 0 && needs < 0);
    if (overwrites) this.#hidePuts(move, taken);
    for (const kind of chain) this.#optional.use(kind);
    this.#applyMove(move, taken);
    this.#state = leaves;
    const left = [frame.stateBefore, ...this.#optional.valuesLeftBy(chain)];
    const lost = left.find((value) => value !== leaves && this.#isLost(value));
    if (lost !== undefined) {
      this.#miss(lost);
      this.#undo(frame);
      return null;
    }
    this.#takeLooks(taken);
    const key = this.#key();
    if (this.#seen.has(key)) {
      this.#undo(frame);
      return null;
    }
    this.#seen.add(key);
    const due = this.#answers.first;
    if (due !== this.#required.length) this.#miss(this.#at(due).needs);
    return frame;
  }

  #miss(value: number): void {
    if (value < 0) return;
    const before = this.#missing.get(value) ?? 0;
    this.#missing.set(value, Math.max(before, this.#horizon));
  }

  #undo({ ways, way, taken, stateBefore }: Frame): void {
    for (let last = taken.pop(); last !== undefined; last = taken.pop()) {
      this.#calls.restore(last);
      this.#answers.restore(last);
      this.#count(last, 1);
      this.#bits[last >> 5] = this.#word(last >> 5) & ~(1 << (last & 31));
      this.#takenCount--;
    }
    for (const kind of ways[way] as readonly number[]) this.#optional.giveBack(kind);
    this.#state = stateBefore;
  }

  #applyMove(move: number, taken: number[]): void {
    this.#calls.remove(move);
    this.#answers.remove(move);
    this.#count(move, -1);
    this.#bits[move >> 5] = this.#word(move >> 5) | (1 << (move & 31));
    this.#takenCount++;
    taken.push(move);
  }

  #count(move: number, by: 1 | -1): void {
    const { needs, leaves } = this.#at(move);
    if (needs >= 0) this.#needing[needs] = (this.#needing[needs] ?? 0) + by;
    if (leaves >= 0 && leaves !== needs) this.#leaving[leaves] = (this.#leaving[leaves] ?? 0) + by;
  }

  /** Takes all reads that find the value they need. */
  #takeLooks(taken: number[]): void {
    const end = this.#required.length;
    for (let move = this.#calls.first; move !== end && this.#needing[this.#state];) {
      this.#budget.spend(1);
      const { needs, leaves, calledAt } = this.#at(move);
      if (calledAt > this.#horizon) return;
      const next = this.#calls.after(move);
      if (needs === this.#state && leaves === needs) this.#applyMove(move, taken);
      move = next;
    }
  }

  /**
   * `move` is about to overwrite the value. First takes all other puts whose value is needed by nobody, or only by
   * reads that can be placed here too.
   */
  #hidePuts(move: number, taken: number[]): void {
    const end = this.#required.length;
    const puts: number[] = [];
    const looks = new Map<number, number[]>();
    for (let other = this.#calls.first; other !== end; other = this.#calls.after(other)) {
      this.#budget.spend(1);
      const { needs, leaves, calledAt } = this.#at(other);
      if (calledAt > this.#horizon) break;
      if (other === move) continue;
      if (needs === anyValue) puts.push(other);
      else if (needs === leaves) looks.set(needs, [...(looks.get(needs) ?? []), other]);
    }
    for (const put of puts) {
      const { leaves } = this.#at(put);
      const seenBy = looks.get(leaves) ?? [];
      if (this.#needing[leaves] !== seenBy.length || this.#optional.isNeeded(leaves)) continue;
      this.#applyMove(put, taken);
      for (const look of seenBy) this.#applyMove(look, taken);
      looks.delete(leaves);
    }
  }

  #isUseless(value: number): boolean {
    return !this.#needing[value] && !this.#optional.isNeeded(value);
  }

  /** Whether `value` is still needed but no remaining move can restore it. */
  #isLost(value: number): boolean {
    if (!this.#needing[value]) return false;
    return !this.#leaving[value] && !this.#optional.isLeft(value);
  }

  #isTaken(move: number): boolean {
    return (this.#word(move >> 5) & (1 << (move & 31))) !== 0;
  }

  #word(index: number): number {
    return this.#bits[index] as number;
  }

  /** Identifies the configuration: the moves taken and the current value. Values that nobody needs count as equal. */
  #key(): string {
    const state = this.#isUseless(this.#state) ? anyValue : this.#state;
    const first = this.#calls.first >> 5;
    let key = `${state} ${this.#optional.key} ${first}`;
    // All moves in earlier words are taken.
    let left = this.#takenCount - (first << 5);
    for (let index = first; left > 0; index++) {
      const word = this.#word(index);
      key += ` ${word}`;
      left -= ones(word);
    }
    return key;
  }
}

function sameBefore(required: readonly Required[]): Int32Array {
  const before = new Int32Array(required.length).fill(-1);
  /** Per kind of write, those that overlap the latest one. */
  const open = new Map<string, { readonly move: number; readonly answeredAt: number }[]>();
  for (const [move, { needs, leaves, calledAt, answeredAt }] of required.entries()) {
    if (needs === leaves) continue;
    const kind = `${needs} ${leaves}`;
    const same = (open.get(kind) ?? []).filter((other) => other.answeredAt >= calledAt);
    before[move] = same.findLast((other) => other.answeredAt <= answeredAt)?.move ?? -1;
    open.set(kind, [...same, { move, answeredAt }]);
  }
  return before;
}

/** The number of set bits in a 32-bit word. */
function ones(word: number): number {
  let pairs = word - ((word >>> 1) & 0x55555555);
  pairs = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((pairs + (pairs >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
