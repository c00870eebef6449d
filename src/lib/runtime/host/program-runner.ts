/** The event loop around one program of a client. A tab and the simulator each give it a {@link ProgramDevice}. */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type {
  OverwriteCommand,
  Program,
  ProgramCommand,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';

/** Sends a program's command to a store, and calls `answer` at most once with the result. */
export type ProgramCommandSender<C = ProgramCommand> = (
  command: C,
  answer: (result: Result) => void,
) => void;

/** The callbacks that a program's owner supplies, in a tab or in the simulator. */
export interface ProgramOwner<Output> {
  readonly output: (output: Output) => void;
  /** Returns the sender for the store that a `send` effect names. If absent, such a command gets no answer. */
  readonly routeTo?: (store: string) => ProgramCommandSender;
  /** The true time of day, in ms; by default, the driver's true clock. */
  readonly timeOfDay?: () => number;
}

export interface ProgramDevice {
  /** The true time, without the device's clock drift or offset. */
  readonly now: () => Ticks;
  /** The time that `now` has missed since the last call: the system slept, or its wall clock was set forward. */
  readonly takeMissedTicks?: () => Ticks;
  /** Calls `run` once, after `ticks` of the true clock or later. Returns a function that cancels this. */
  readonly after: (ticks: Ticks, run: () => void) => () => void;
  /** Returns a uniform random number in [0, 1). */
  readonly random: () => number;
  /** Sends to the device's own cluster. */
  readonly send: ProgramCommandSender<ProgramCommand | OverwriteCommand>;
  /** Called once, when the program has ended. */
  readonly ended: () => void;
}

export interface DeviceCondition {
  /** The speed of the device's clock relative to true time; above 0. */
  readonly rate: number;
  readonly offsetMs: number;
  /** Whether the program is paused while its clock keeps running (LK12). */
  readonly isPaused: boolean;
  /** Whether both the program and its clock are stopped (CK5). */
  readonly isFrozen: boolean;
}

export const healthyDeviceCondition: DeviceCondition = {
  rate: 1,
  offsetMs: 0,
  isPaused: false,
  isFrozen: false,
};

export class ProgramRunner<Input, Output> {
  readonly #program: Program<Input, Output>;
  readonly #device: ProgramDevice;
  readonly #owner: ProgramOwner<Output>;
  #condition = healthyDeviceCondition;
  /** The device's clock showed `shown` at the true time `at`. */
  #clock: { readonly shown: Ticks; readonly at: Ticks };
  /** When each timer expires, by the device's clock. */
  readonly #timers = new Map<string, Ticks>();
  #cancelAlarm: (() => void) | null = null;
  readonly #events: ProgramEvent<Input>[] = [{ type: 'start' }];
  /** The effects of the last step that are not yet performed. */
  #effects: ProgramEffect<Output>[] = [];
  #stopsBefore: ((effect: ProgramEffect<Output>) => boolean) | null = null;
  #isStopped = false;
  #isRunning = false;
  #hasEnded = false;

  /** The program does not start until the first call of {@link setCondition}. */
  constructor(program: Program<Input, Output>, device: ProgramDevice, owner: ProgramOwner<Output>) {
    this.#program = program;
    this.#device = device;
    this.#owner = owner;
    this.#clock = { shown: 0, at: device.now() };
  }

  /** The device's clock, as the program gets it. */
  get now(): Ticks {
    const { shown, at } = this.#clock;
    const { rate, isFrozen } = this.#condition;
    return isFrozen ? shown : shown + (this.#device.now() - at) * rate;
  }

  get condition(): DeviceCondition {
    return this.#condition;
  }

  /** Whether the program has stopped at the effect chosen by {@link stopBefore}, and waits for {@link resume}. */
  get isStopped(): boolean {
    return this.#isStopped;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  input(input: Input): void {
    this.#enqueue({ type: 'input', input });
  }

  onEpoch(epoch: { readonly isEmpty: boolean }): void {
    this.#enqueue({ type: 'epoch', ...epoch });
  }

  setCondition(condition: DeviceCondition): void {
    this.#clock = { shown: this.now, at: this.#device.now() };
    this.#condition = condition;
    this.#run();
  }

  /**
   * The program will stop just before the next effect that passes `test`, as a process does in a long garbage collection.
   * Its clock runs on, and it cannot notice the stop before that effect.
   */
  stopBefore(test: (effect: ProgramEffect<Output>) => boolean): void {
    this.#stopsBefore = test;
  }

  /** Continues a stopped program, or cancels a {@link stopBefore} that has not triggered yet. */
  resume(): void {
    this.#stopsBefore = null;
    this.#isStopped = false;
    this.#run();
  }

  /** Ends the program without notice, as closing its tab does. Commands on their way may still execute. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#cancelAlarm?.();
    this.#device.ended();
  }

  get #mayRun(): boolean {
    const { isPaused, isFrozen } = this.#condition;
    return !isPaused && !isFrozen && !this.#isStopped && !this.#hasEnded;
  }

  #enqueue(event: ProgramEvent<Input>): void {
    if (this.#hasEnded) return;
    this.#events.push(event);
    this.#run();
  }

  /** An effect may cause an event at once. That event waits until the other effects are performed. */
  #run(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      while (this.#mayRun && this.#advance());
    } finally {
      this.#isRunning = false;
      this.#setAlarm();
    }
  }

  /** Performs one effect or takes one step. Returns whether there was anything to do. */
  #advance(): boolean {
    const [effect] = this.#effects;
    if (effect && this.#stopsBefore?.(effect)) this.#isStopped = true;
    else if (effect) this.#perform(this.#effects.shift() as ProgramEffect<Output>);
    else {
      const event = this.#takeSleep() ?? this.#events.shift() ?? this.#takeDueTimer();
      if (!event) return false;
      const timeOfDay = (this.#owner.timeOfDay ?? this.#device.now)() + this.#condition.offsetMs;
      const moment = { now: this.now, timeOfDay, random: this.#device.random() };
      this.#effects = [...this.#program.step(event, moment)];
    }
    return true;
  }

  #perform(effect: ProgramEffect<Output>): void {
    switch (effect.type) {
      case 'send': {
        const { id, command, store } = effect;
        const answer = (result: Result): void => this.#enqueue({ type: 'answer', id, result });
        if (store === undefined) return this.#device.send(command, answer);
        return this.#owner.routeTo?.(store)(command, answer);
      }
      case 'setTimer':
        return void this.#timers.set(effect.timer, this.now + effect.ticks);
      case 'clearTimer':
        return void this.#timers.delete(effect.timer);
      case 'output':
        return this.#owner.output(effect.output);
    }
  }

  #takeSleep(): ProgramEvent<Input> | null {
    if (this.#events[0]?.type === 'start') return null;
    const missed = this.#device.takeMissedTicks?.() ?? 0;
    return missed > 0 ? { type: 'slept', ticks: missed * this.#condition.rate } : null;
  }

  #takeDueTimer(): ProgramEvent<Input> | null {
    const earliest = Math.min(...this.#timers.values());
    if (earliest > this.now) return null;
    const [timer] = [...this.#timers].find(([, dueAt]) => dueAt === earliest) as [string, Ticks];
    this.#timers.delete(timer);
    return { type: 'timer', timer };
  }

  #setAlarm(): void {
    this.#cancelAlarm?.();
    this.#cancelAlarm = null;
    if (!this.#mayRun || this.#timers.size === 0) return;
    const left = (Math.min(...this.#timers.values()) - this.now) / this.#condition.rate;
    this.#cancelAlarm = this.#device.after(Math.max(1, Math.ceil(left)), () => this.#run());
  }
}
