/** The queue of virtual time: events ordered by due time; equal ones in the order in which they were added. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';

interface QueueEntry {
  readonly at: Ticks;
  readonly order: number;
  /** Runs the entry, and returns whether it counts as an event. A postponed alarm, for example, does not. */
  readonly run: () => boolean;
}

export class EventQueue {
  /** Ticks since the start of the run. */
  now: Ticks = 0;
  #order = 0;
  readonly #heap: QueueEntry[] = [];

  /** Time of the next entry; `Infinity` for none. */
  get next(): Ticks {
    return this.#heap[0]?.at ?? Infinity;
  }

  /** Number of entries. */
  get size(): number {
    return this.#heap.length;
  }

  /** Schedules `run` for the time `at`, which must not be in the past. */
  at(at: Ticks, run: () => boolean): void {
    const due = { at, order: this.#order++, run };
    const heap = this.#heap;
    let i = heap.length;
    heap.push(due);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = heap[parent] as QueueEntry;
      if (isBefore(above, due)) break;
      heap[i] = above;
      i = parent;
    }
    heap[i] = due;
  }

  after(ticks: Ticks, run: () => boolean): void {
    this.at(this.now + ticks, run);
  }

  /** Runs the next entry, which must exist. Returns whether it was an event. */
  runNext(): boolean {
    const heap = this.#heap;
    const first = heap[0] as QueueEntry;
    const last = heap.pop() as QueueEntry;
    if (heap.length > 0) this.#sink(last);
    this.now = first.at;
    return first.run();
  }

  #sink(due: QueueEntry): void {
    const heap = this.#heap;
    let i = 0;
    for (let child = 1; child < heap.length; child = 2 * i + 1) {
      const right = child + 1;
      if (right < heap.length && isBefore(heap[right] as QueueEntry, heap[child] as QueueEntry))
        child = right;
      const below = heap[child] as QueueEntry;
      if (isBefore(due, below)) break;
      heap[i] = below;
      i = child;
    }
    heap[i] = due;
  }
}

function isBefore(a: QueueEntry, b: QueueEntry): boolean {
  return a.at !== b.at ? a.at < b.at : a.order < b.order;
}
