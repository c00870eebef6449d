/**
 * Records the operations of one client, for the linearizability check. Times are in ms on the worker's own clock. Call
 * times are rounded down and answer times up, so that the real operation always lies between them.
 */
import type { Result, ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';

/** The limit on recorded operations. Later ones are dropped; the recorded prefix can still be checked. */
export const historyOperationsMax = 4_096;
/** The limit on the total characters of recorded commands and results, because a few values may be very long. */
const charactersMax = 1_048_576;
/** Operations in one page of the history. */
export const historyPageMax = 256;
/** If wall clock and worker's clock drift apart by more than this (ms), the device slept or its clock was set. */
const unevenMs = 250;

export interface RecordedOperation {
  readonly command: Command;
  /** How the operation is served (log or read mode): as requested, and after the answer as it really was. */
  readonly served: ServedReadMode;
  readonly calledAt: number;
  /** When the answer came. Until then it is `null`, like `result`. */
  readonly answeredAt: number | null;
  readonly result: Result | null;
}

/** A part of a history, from operation `first` on. */
export interface HistoryPage {
  /** The worker's clock when this page was sent. */
  readonly now: number;
  /** Whether the worker's clock has kept pace with the wall clock. If not, the device slept or its clock was set. */
  readonly even: boolean;
  readonly first: number;
  readonly total: number;
  /** Calls after this time are not recorded; `null`: all calls are recorded. */
  readonly endedAt: number | null;
  readonly operations: readonly RecordedOperation[];
}

export class ClientHistory {
  readonly #operations: RecordedOperation[] = [];
  readonly #now: () => number;
  readonly #wallClock: () => number;
  readonly #apart: number;
  #characters = 0;
  #endedAt: number | null = null;

  constructor(now: () => number, wallClock: () => number) {
    this.#now = now;
    this.#wallClock = wallClock;
    this.#apart = wallClock() - now();
  }

  /** Records a call. Returns its index, which its answer needs; `null` once no more are recorded. */
  called(command: Command, served: ServedReadMode): number | null {
    const calledAt = Math.floor(this.#now());
    const isFull =
      this.#operations.length >= historyOperationsMax || this.#characters >= charactersMax;
    if (isFull) this.#endedAt ??= calledAt;
    if (this.#endedAt !== null) return null;
    this.#characters += JSON.stringify(command).length;
    this.#operations.push({ command, served, calledAt, answeredAt: null, result: null });
    return this.#operations.length - 1;
  }

  answered(index: number, served: ServedReadMode, result: Result): void {
    const operation = this.#operations[index];
    if (!operation) return;
    this.#characters += result.value?.length ?? 0;
    const answeredAt = Math.ceil(this.#now());
    this.#operations[index] = { ...operation, served, answeredAt, result };
  }

  page(first: number): HistoryPage {
    const now = this.#now();
    return {
      now: Math.floor(now),
      even: Math.abs(this.#wallClock() - now - this.#apart) < unevenMs,
      first,
      total: this.#operations.length,
      endedAt: this.#endedAt,
      operations: this.#operations.slice(first, first + historyPageMax),
    };
  }
}
