/** What a replica's worker has to tell only its own page. It is collected, and posted at the next poll. */
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import {
  lieReportsMax,
  printedLinesMax,
  type FromReplicaWorker,
  type LieReport,
  type OwnLieReport,
} from '../worker-messages.ts';

export class PendingReports {
  /** The number of the last slot that was added. */
  executed = 0;
  readonly #post: (message: FromReplicaWorker) => void;
  readonly #wake: () => void;
  #lies: LieReport[] = [];
  #liesTold = 0;
  #ownLie: OwnLieReport | null = null;
  #prints: string[] = [];
  #slots: ExecutedSlot[] = [];

  /** @param wake asks for a poll */
  constructor(post: (message: FromReplicaWorker) => void, wake: () => void) {
    this.#post = post;
    this.#wake = wake;
  }

  addPrint(line: string): void {
    if (this.#prints.push(line) > printedLinesMax) this.#prints.shift();
    this.#wake();
  }

  readonly addLie = (lie: LieReport): void => {
    this.#liesTold++;
    this.#lies = [...this.#lies.slice(1 - lieReportsMax), lie];
    this.#wake();
  };

  addOwnLie(update: OwnLieReport): void {
    const before = this.#ownLie?.source === update.source ? this.#ownLie : null;
    const sent = [...(before?.sent ?? []), ...update.sent].slice(-lieReportsMax);
    this.#ownLie = { ...update, sent, failure: before?.failure ?? update.failure };
    this.#wake();
  }

  addExecuted(slots: readonly ExecutedSlot[]): void {
    this.executed = slots.at(-1)?.n ?? this.executed;
    if (this.#slots.push(...slots) > 0) this.#wake();
  }

  publish(): void {
    if (this.#prints.length > 0) this.#post({ type: 'prints', lines: this.#prints.splice(0) });
    if (this.#ownLie) this.#post({ type: 'ownLie', ...this.#ownLie });
    this.#ownLie = null;
    if (this.#lies.length > 0)
      this.#post({ type: 'lies', lies: this.#lies.splice(0), count: this.#liesTold });
    this.#liesTold = 0;
    if (this.#slots.length > 0) this.#post({ type: 'executed', slots: this.#slots.splice(0) });
  }
}
