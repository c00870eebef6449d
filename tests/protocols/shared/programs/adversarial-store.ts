/**
 * A store without replicas that does the worst that a program must expect: commands and answers are late, a refused
 * command may still execute, and epochs end. The simulator has no epochs, and a take or a transfer costs it a thousand events.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import type {
  OverwriteCommand,
  Program,
  ProgramCommand,
} from '#protocols/shared/programs/program.ts';
import {
  ProgramRunner,
  healthyDeviceCondition,
  type ProgramOwner,
  type ProgramDevice,
} from '#runtime/host/program-runner.ts';
import { EventQueue } from '#runtime/simulator/event-queue.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

export class RandomScheduler {
  readonly queue = new EventQueue();
  readonly random: SeededRandom;

  constructor(seed: number) {
    this.random = new SeededRandom(seed, 'worst store');
  }

  /** Returns a function that cancels this. */
  readonly after = (ticks: Ticks, run: () => void): (() => void) => {
    let isWanted = true;
    this.queue.after(ticks, () => (isWanted && run(), true));
    return () => (isWanted = false);
  };

  /** Mostly soon, and sometimes after seconds. */
  late(run: () => void): void {
    this.after(1 + this.random.exponential(this.random.chance(60) ? 3_000 : 20), run);
  }

  /** `mean`: of the pause before each call. */
  repeat(mean: Ticks, run: () => void): void {
    this.after(1 + this.random.exponential(mean), () => (run(), this.repeat(mean, run)));
  }

  pass(ticks: Ticks): void {
    const end = this.queue.now + ticks;
    while (this.queue.next <= end) this.queue.runNext();
  }
}

export class AdversarialStore {
  data = new KeyValueStore();
  epoch = 1;
  /** The last epoch that started empty. */
  firstEpoch = 1;
  /** Gets each command when it has executed. */
  onExecuted: (command: ProgramCommand | OverwriteCommand, result: Result) => void = () =>
    undefined;
  readonly devices: StoreClientDevice[] = [];
  readonly world: RandomScheduler;

  constructor(world: RandomScheduler) {
    this.world = world;
  }

  /** Sends from a device that is in `epoch`. */
  send(epoch: number, ...[command, answer]: Parameters<ProgramDevice['send']>): void {
    const { world } = this;
    const isRefused = world.random.chance(30);
    if (isRefused)
      world.late(() => answer({ ok: false, error: 'too-many-in-flight', value: null }));
    const execute = (): void => {
      if (epoch !== this.epoch) return;
      const result = this.data.apply(command, commonQuota);
      this.onExecuted(command, result);
      if (!isRefused) world.late(() => answer(result));
    };
    if (!isRefused) world.late(execute);
    else if (world.random.chance(500)) world.after(world.random.exponential(3_000), execute);
  }

  /** Each device learns of it at its own time. */
  beginEpoch({ isEmpty }: { readonly isEmpty: boolean }): void {
    this.epoch++;
    if (isEmpty) {
      this.data = new KeyValueStore();
      this.firstEpoch = this.epoch;
    }
    for (const device of this.devices) this.world.late(() => device.catchUp());
  }
}

export class StoreClientDevice {
  epoch = 1;
  /** Called in an epoch that has not carried the data, before its programs are told. */
  onEmpty: () => void = () => undefined;
  /** Called after each answer. */
  onAnswer: () => void = () => undefined;
  readonly #store: AdversarialStore;
  readonly #runners = new Set<Pick<ProgramRunner<never, never>, 'onEpoch' | 'setCondition'>>();
  #condition;

  constructor(store: AdversarialStore, rate = 1) {
    this.#store = store;
    this.#condition = { ...healthyDeviceCondition, rate };
    store.devices.push(this);
  }

  run<Input, Output>(program: Program<Input, Output>, owner: ProgramOwner<Output>) {
    const { after, queue, random } = this.#store.world;
    const send: ProgramDevice['send'] = (command, answer) => {
      const { epoch } = this;
      this.#store.send(epoch, command, (result) => {
        if (epoch === this.epoch) answer(result);
        this.onAnswer();
      });
    };
    const ended = (): void => void this.#runners.delete(runner);
    const device = { now: () => queue.now, after, random: () => random.next() / 2 ** 32 };
    const runner: ProgramRunner<Input, Output> = new ProgramRunner(
      program,
      { ...device, send, ended },
      owner,
    );
    this.#runners.add(runner);
    runner.setCondition(this.#condition);
    return runner;
  }

  pause(ticks: Ticks): void {
    const set = (isPaused: boolean): void => {
      this.#condition = { ...this.#condition, isPaused };
      for (const runner of Array.from(this.#runners)) runner.setCondition(this.#condition);
      this.onAnswer();
    };
    set(true);
    this.#store.world.after(ticks, () => set(false));
  }

  catchUp(): void {
    const { epoch, firstEpoch } = this.#store;
    if (this.epoch === epoch) return;
    const isEmpty = this.epoch < firstEpoch;
    const runners = [...this.#runners];
    this.epoch = epoch;
    if (isEmpty) this.onEmpty();
    for (const runner of runners) runner.onEpoch({ isEmpty });
  }
}
