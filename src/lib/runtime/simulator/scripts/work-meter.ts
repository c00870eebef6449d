/** Aborts a simulation when an untrusted script causes too much work (T9). Until then it does not affect the run. */
import type { Replica, Ticks } from '#protocols/shared/contract/replica.ts';
import { inputBudgets, formatThousands, OverBudgetError } from '#runtime/budget/limits.ts';
import type { EventQueue } from '../event-queue.ts';

type AnyReplica = Replica<unknown, unknown, unknown>;

const { workPerTickMax, effectsMax, queuedMax } = inputBudgets.simulation;

/** Called with the present tick at every event and every step of a replica. It may throw `OverBudgetError`. */
export type WorkBudgetCheck = (now: Ticks) => void;

/** Says that the run needs too much of something at tick `at`. */
export const runTooBusyError = (at: Ticks, what: string): OverBudgetError =>
  new OverBudgetError(`The run is too busy: at ${(at / 1_000).toFixed(3)} s, ${what}.`);

export class WorkMeter {
  /** Metering is off while the machines start, because one that continues a real room then replays all its steps. */
  isOn = false;
  readonly #queue: EventQueue;
  readonly #spend: WorkBudgetCheck;
  #tick: Ticks = 0;
  #work = 0;

  constructor(queue: EventQueue, spend: WorkBudgetCheck) {
    this.#queue = queue;
    this.#spend = spend;
  }

  /** Counts an event or a step. @throws OverBudgetError */
  count(): void {
    if (!this.isOn) return;
    const { now, size } = this.#queue;
    this.#work = now === this.#tick ? this.#work + 1 : 1;
    this.#tick = now;
    if (this.#work > workPerTickMax) {
      throw runTooBusyError(
        now,
        `more than ${formatThousands(workPerTickMax)} events happen in one millisecond`,
      );
    }
    if (size > queuedMax)
      throw runTooBusyError(now, `more than ${formatThousands(queuedMax)} events wait`);
    this.#spend(now);
  }

  /** Wraps `core` so that each of its steps is counted. */
  overCore(core: AnyReplica): AnyReplica {
    return {
      state: core.state,
      step: (event) => {
        this.count();
        return core.step(event);
      },
    };
  }

  /** Wraps `liar` so that a step with too many effects aborts the run. */
  overLie(liar: AnyReplica): AnyReplica {
    return {
      state: liar.state,
      step: (event) => {
        const effects = liar.step(event);
        if (effects.length <= effectsMax) return effects;
        const what = `one step of a liar has more than ${formatThousands(effectsMax)} effects`;
        throw runTooBusyError(this.#queue.now, what);
      },
    };
  }
}
