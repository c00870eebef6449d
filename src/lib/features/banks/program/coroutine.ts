/**
 * A transfer is a sequence of steps, so it is written as a generator that yields what it waits for. {@link programFromCoroutine}
 * turns such a coroutine into a program. It stays pure: time and answers come only from the program's events.
 */
import { wasExecuted, type Result } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type {
  StepContext,
  Program,
  ProgramCommand,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import type { BankIndex } from './account-encoding.ts';

interface SendInstruction<Output> {
  readonly type: 'send';
  readonly bank: BankIndex;
  readonly command: ProgramCommand;
  readonly ifLate: Output | undefined;
}

type Instruction<Output> =
  | SendInstruction<Output>
  | { readonly type: 'sleep'; readonly ticks: Ticks }
  | { readonly type: 'emit'; readonly output: Output }
  | { readonly type: 'readMoment' }
  | { readonly type: 'all'; readonly coroutines: readonly Coroutine<Output, unknown>[] };

export type Coroutine<Output, Returned = void> = Generator<Instruction<Output>, Returned, unknown>;

/** The first and the largest timeout of the exponential backoff for resending a command. */
const resendTicks = 4_000;
const resendTicksMax = 16_000;

/**
 * Sends `command` to `bank`, and retries until it has executed. It may execute more than once (SH3).
 * @param ifLate the output to emit at the first timeout
 */
export function* sendToBank<Output = never>(
  bank: BankIndex,
  command: ProgramCommand,
  ifLate?: Output,
): Coroutine<Output, Result> {
  return (yield { type: 'send', bank, command, ifLate }) as Result;
}

export function* sleep(ticks: Ticks): Coroutine<never> {
  yield { type: 'sleep', ticks };
}

export function* emitOutput<Output>(output: Output): Coroutine<Output> {
  yield { type: 'emit', output };
}

export function* readCurrentMoment(): Coroutine<never, StepContext> {
  return (yield { type: 'readMoment' }) as StepContext;
}

/** Runs at least one coroutine concurrently, and returns their results in order. */
export function* runConcurrently<Output, Returned>(
  coroutines: readonly Coroutine<Output, Returned>[],
): Coroutine<Output, readonly Returned[]> {
  return (yield { type: 'all', coroutines }) as Returned[];
}

/**
 * Wraps a coroutine as a client program.
 * @param home the bank of the device's own cluster, or `null`. Commands for another bank name it as their `store`.
 */
export const programFromCoroutine = <Output>(
  coroutine: Coroutine<Output>,
  home: BankIndex | null,
): Program<never, Output> => new CoroutineRunner(coroutine, home);

interface Task<Output> {
  readonly coroutine: Coroutine<Output, unknown>;
  readonly done: (returned: unknown) => void;
}

/** A task that sleeps or waits for an answer. Its id names its timer and its command. */
interface SuspendedTask<Output> {
  readonly task: Task<Output>;
  readonly sending: SendInstruction<Output> | null;
  timeouts: number;
  /** Whether the device's own client is still retrying the command, so that this runner need not resend it. */
  isWithClient: boolean;
}

class CoroutineRunner<Output> implements Program<never, Output> {
  readonly #main: Coroutine<Output>;
  readonly #home: BankIndex | null;
  readonly #waiting = new Map<number, SuspendedTask<Output>>();
  #nextId = 1;
  #moment: StepContext = { now: 0, timeOfDay: 0, random: 0 };
  #effects: ProgramEffect<Output>[] = [];

  constructor(main: Coroutine<Output>, home: BankIndex | null) {
    this.#main = main;
    this.#home = home;
  }

  step(event: ProgramEvent<never>, moment: StepContext): readonly ProgramEffect<Output>[] {
    this.#moment = moment;
    this.#effects = [];
    if (event.type === 'start') this.#resume({ coroutine: this.#main, done: () => undefined });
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

  /** Our addition: if a new epoch has an empty store, all tasks are dropped (SH5). Otherwise their timers resend. */
  #onEpoch({ isEmpty }: { readonly isEmpty: boolean }): void {
    if (this.#home === null) return;
    if (isEmpty) this.#waiting.clear();
    for (const waiting of this.#waiting.values()) waiting.isWithClient = false;
  }

  #send(
    id: number,
    waiting: SuspendedTask<Output>,
    { bank, command }: SendInstruction<Output>,
  ): void {
    const ticks = Math.min(resendTicksMax, resendTicks * 2 ** waiting.timeouts);
    this.#effects.push({ type: 'setTimer', timer: `${id}`, ticks });
    if (waiting.isWithClient) return;
    waiting.isWithClient = bank === this.#home;
    const store = waiting.isWithClient ? {} : { store: `${bank}` };
    this.#effects.push({ type: 'send', id, command, ...store });
  }

  #resume(task: Task<Output>, given?: unknown): void {
    let next = task.coroutine.next(given);
    while (!next.done) {
      const instruction = next.value;
      if (instruction.type === 'all') return this.#fork(task, instruction.coroutines);
      if (instruction.type === 'send' || instruction.type === 'sleep')
        return this.#wait(task, instruction);
      if (instruction.type === 'emit')
        this.#effects.push({ type: 'output', output: instruction.output });
      next = task.coroutine.next(this.#moment);
    }
    task.done(next.value);
  }

  #wait(
    task: Task<Output>,
    instruction: Extract<Instruction<Output>, { type: 'send' | 'sleep' }>,
  ): void {
    const id = this.#nextId++;
    const sending = instruction.type === 'send' ? instruction : null;
    const waiting = { task, sending, timeouts: 0, isWithClient: false };
    this.#waiting.set(id, waiting);
    if (instruction.type === 'send') this.#send(id, waiting, instruction);
    else this.#effects.push({ type: 'setTimer', timer: `${id}`, ticks: instruction.ticks });
  }

  #fork(parent: Task<Output>, coroutines: readonly Coroutine<Output, unknown>[]): void {
    const results: unknown[] = [];
    let running = coroutines.length;
    for (const [i, coroutine] of coroutines.entries()) {
      const done = (returned: unknown): void => {
        results[i] = returned;
        if (--running === 0) this.#resume(parent, results);
      };
      this.#resume({ coroutine, done });
    }
  }
}
