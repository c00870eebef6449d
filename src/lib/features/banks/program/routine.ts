/**
 * A transfer is a sequence of steps, so it is written as a generator that yields what it waits for. {@link programOf}
 * turns such a coroutine into a program. It stays pure: time and answers come only from the program's events.
 */
import { wasExecuted, type Result } from '#protocols/shared/contract/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type {
  Moment,
  Program,
  ProgramCommand,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import type { Bank } from './texts.ts';

interface Sending<Output> {
  readonly type: 'send';
  readonly bank: Bank;
  readonly command: ProgramCommand;
  readonly ifLate: Output | undefined;
}

type Wish<Output> =
  | Sending<Output>
  | { readonly type: 'sleep'; readonly ticks: Ticks }
  | { readonly type: 'say'; readonly output: Output }
  | { readonly type: 'look' }
  | { readonly type: 'all'; readonly routines: readonly Routine<Output, unknown>[] };

export type Routine<Output, Returned = void> = Generator<Wish<Output>, Returned, unknown>;

/** The wait for the first answer, and the longest wait between two copies of a command. */
const resendTicks = 4_000;
const resendTicksMax = 16_000;

/**
 * Returns once the command has executed, which it may do more than once (SH3).
 *
 * @param ifLate an output for the case that the answer takes long
 */
export function* send<Output = never>(
  bank: Bank,
  command: ProgramCommand,
  ifLate?: Output,
): Routine<Output, Result> {
  return (yield { type: 'send', bank, command, ifLate }) as Result;
}

export function* sleep(ticks: Ticks): Routine<never> {
  yield { type: 'sleep', ticks };
}

export function* say<Output>(output: Output): Routine<Output> {
  yield { type: 'say', output };
}

export function* look(): Routine<never, Moment> {
  return (yield { type: 'look' }) as Moment;
}

/** Runs at least one coroutine concurrently, and returns their results in order. */
export function* all<Output, Returned>(
  routines: readonly Routine<Output, Returned>[],
): Routine<Output, readonly Returned[]> {
  return (yield { type: 'all', routines }) as Returned[];
}

/** @param home the bank of the device's own cluster. Commands for any other name their bank as the `store`. */
export const programOf = <Output>(
  routine: Routine<Output>,
  home: Bank | null,
): Program<never, Output> => new Routines(routine, home);

interface Task<Output> {
  readonly routine: Routine<Output, unknown>;
  readonly done: (returned: unknown) => void;
}

/** A task that sleeps or waits for an answer. Its id names its timer and its command. */
interface Waiting<Output> {
  readonly task: Task<Output>;
  readonly sending: Sending<Output> | null;
  timeouts: number;
  /** Whether the own client still has the command, and repeats it by itself. */
  isWithClient: boolean;
}

class Routines<Output> implements Program<never, Output> {
  readonly #main: Routine<Output>;
  readonly #home: Bank | null;
  readonly #waiting = new Map<number, Waiting<Output>>();
  #nextId = 1;
  #moment: Moment = { now: 0, timeOfDay: 0, random: 0 };
  #effects: ProgramEffect<Output>[] = [];

  constructor(main: Routine<Output>, home: Bank | null) {
    this.#main = main;
    this.#home = home;
  }

  step(event: ProgramEvent<never>, moment: Moment): readonly ProgramEffect<Output>[] {
    this.#moment = moment;
    this.#effects = [];
    if (event.type === 'start') this.#resume({ routine: this.#main, done: () => undefined });
    else if (event.type === 'answer') this.#onAnswer(event.id, event.result);
    else if (event.type === 'timer') this.#onTimer(Number(event.timer));
    else if (event.type === 'epoch') this.#onEpoch(event);
    return this.#effects;
  }

  /** Our addition: a command that has not executed is sent again when its timer expires. */
  #onAnswer(id: number, result: Result): void {
    const waiting = this.#waiting.get(id);
    if (!waiting?.sending) return;
    waiting.isWithClient = false;
    if (!wasExecuted(result)) return;
    this.#waiting.delete(id);
    this.#effects.push({ type: 'clearTimer', timer: `${id}` });
    this.#resume(waiting.task, result);
  }

  /** Our addition: ends a sleep, or sends a command again that has no answer (SH2). */
  #onTimer(id: number): void {
    const waiting = this.#waiting.get(id);
    if (!waiting) return;
    const { task, sending } = waiting;
    if (!sending) {
      this.#waiting.delete(id);
      return this.#resume(task);
    }
    if (waiting.timeouts++ === 0 && sending.ifLate !== undefined) {
      this.#effects.push({ type: 'output', output: sending.ifLate });
    }
    this.#send(id, waiting, sending);
  }

  /** Our addition: nothing goes on in an empty bank (SH5). In any other new epoch, the timers send the commands again. */
  #onEpoch({ isEmpty }: { readonly isEmpty: boolean }): void {
    if (this.#home === null) return;
    if (isEmpty) this.#waiting.clear();
    for (const waiting of this.#waiting.values()) waiting.isWithClient = false;
  }

  #send(id: number, waiting: Waiting<Output>, { bank, command }: Sending<Output>): void {
    const ticks = Math.min(resendTicksMax, resendTicks * 2 ** waiting.timeouts);
    this.#effects.push({ type: 'setTimer', timer: `${id}`, ticks });
    if (waiting.isWithClient) return;
    waiting.isWithClient = bank === this.#home;
    const store = waiting.isWithClient ? {} : { store: `${bank}` };
    this.#effects.push({ type: 'send', id, command, ...store });
  }

  #resume(task: Task<Output>, given?: unknown): void {
    let next = task.routine.next(given);
    while (!next.done) {
      const wish = next.value;
      if (wish.type === 'all') return this.#fork(task, wish.routines);
      if (wish.type === 'send' || wish.type === 'sleep') return this.#wait(task, wish);
      if (wish.type === 'say') this.#effects.push({ type: 'output', output: wish.output });
      next = task.routine.next(this.#moment);
    }
    task.done(next.value);
  }

  #wait(task: Task<Output>, wish: Extract<Wish<Output>, { type: 'send' | 'sleep' }>): void {
    const id = this.#nextId++;
    const sending = wish.type === 'send' ? wish : null;
    const waiting = { task, sending, timeouts: 0, isWithClient: false };
    this.#waiting.set(id, waiting);
    if (wish.type === 'send') this.#send(id, waiting, wish);
    else this.#effects.push({ type: 'setTimer', timer: `${id}`, ticks: wish.ticks });
  }

  #fork(parent: Task<Output>, routines: readonly Routine<Output, unknown>[]): void {
    const results: unknown[] = [];
    let running = routines.length;
    for (const [i, routine] of routines.entries()) {
      const done = (returned: unknown): void => {
        results[i] = returned;
        if (--running === 0) this.#resume(parent, results);
      };
      this.#resume({ routine, done });
    }
  }
}
