/** Two simulated clusters on one clock, with a phone for each account and the hub between them. */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { bankRulesAt, type BankRules } from '#features/banks/program/rules.ts';
import type { TransferProgress } from '#features/banks/program/teller.ts';
import { bankOf, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { banksTickMs, type BankingDevice } from '#features/banks/device/device.ts';
import { BanksHub } from '#features/banks/device/hub.ts';
import type { BankingMessage, BankGame } from '#features/banks/device/messages.ts';
import { BankPhone } from '#features/banks/device/phone.ts';
import { simulateClientProgram } from '#runtime/simulator/client-programs.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

/** A cluster with whatever injects its faults, such as a `ScriptPlayback`. */
export interface SteppableCluster {
  readonly simulation: Simulation;
  readonly next: Ticks;
  runNext(): unknown;
}

export const clusterWithoutFaults = (simulation: Simulation): SteppableCluster => ({
  simulation,
  get next() {
    return simulation.queue.next;
  },
  runNext: () => simulation.runNext(),
});

export interface SimulatedBanksOptions {
  /** Each cluster needs a client for every second account. */
  readonly accounts: number;
  readonly game: BankGame;
  readonly rules?: BankRules;
  /** The delay of each copy of a message between a phone and the hub; none if it is lost. */
  readonly delaysOf?: (message: BankingMessage) => readonly Ticks[];
  readonly onProgress?: (progress: TransferProgress, payment: { from: number; to: number }) => void;
}

const linkTicks = 10;
/** The hub is in neither cluster. Its timers run in the first, under the number of a client that does not exist. */
const hubClient = 1_000;

/** The number of an account's client in its bank, and of its machine if it has one. */
export const clientIndexOfAccount = (account: number): number => Math.floor(account / 2);

export class SimulatedBanks {
  /** The caller may replace one by another driver of the same simulation. */
  readonly clusters: [SteppableCluster, SteppableCluster];
  readonly hub: BanksHub;
  readonly phones: BankPhone[];
  readonly #options: SimulatedBanksOptions;
  readonly #random: SeededRandom;
  #game: BankGame;

  /** Starts both clusters. */
  constructor(
    clusters: readonly [SteppableCluster, SteppableCluster],
    options: SimulatedBanksOptions,
  ) {
    this.clusters = [...clusters];
    this.#options = options;
    this.#game = options.game;
    this.#random = new SeededRandom(clusters[0].simulation.options.world.seed, 'banks');
    this.phones = Array.from({ length: options.accounts }, (_, self) => this.#phone(self));
    const send = (account: number, message: BankingMessage): void =>
      this.#transmit(message, () => this.phones[account]?.onMessage(message));
    const broadcast = (message: BankingMessage): void =>
      this.phones.forEach((_, account) => send(account, message));
    this.hub = new BanksHub({ ...this.#device(0, hubClient), send, broadcast }, options.game);
    for (const { simulation } of clusters) simulation.start();
    this.#tick();
  }

  /** The room's time. */
  get now(): Ticks {
    return this.simulationOf(0).queue.now;
  }

  get events(): number {
    return this.simulationOf(0).events + this.simulationOf(1).events;
  }

  simulationOf(bank: BankIndex): Simulation {
    return this.clusters[bank].simulation;
  }

  update(game: BankGame): void {
    this.#game = game;
    for (const part of [this.hub, ...this.phones]) part.update(game);
  }

  /** The tab of `account` loads again, with a new client and a new clock. Returns its new phone. */
  reload(account: number): BankPhone {
    this.phones[account]?.close();
    this.inject(bankOf(account), { type: 'vanish', client: clientIndexOfAccount(account) });
    const phone = this.#phone(account);
    this.phones[account] = phone;
    return phone;
  }

  inject(bank: BankIndex, action: ScriptAction): void {
    this.simulationOf(bank).inject({ ...action, at: this.now });
  }

  after(ticks: Ticks, run: () => void): void {
    this.simulationOf(0).queue.after(ticks, () => {
      run();
      return true;
    });
  }

  /** Runs the earlier event of the two clusters, until `isReached` or for `ticksMax`. Returns whether it got there. */
  runUntil(isReached: () => boolean, ticksMax: Ticks): boolean {
    const end = this.now + ticksMax;
    while (!isReached()) {
      const [first, second] = this.clusters;
      const cluster = second.next < first.next ? second : first;
      const { next } = cluster;
      const now = Math.max(this.now, Math.min(next, end));
      for (const { simulation } of this.clusters) simulation.queue.now = now;
      if (next > end) return false;
      cluster.runNext();
    }
    return true;
  }

  pass(ticks: Ticks): void {
    this.runUntil(() => false, ticks);
  }

  #tick(): void {
    for (const part of [this.hub, ...this.phones]) part.tick();
    this.after(banksTickMs, () => this.#tick());
  }

  #transmit(message: BankingMessage, deliver: () => void): void {
    const delays = this.#options.delaysOf?.(message) ?? [linkTicks];
    for (const ticks of delays) this.after(ticks, deliver);
  }

  #device(bank: BankIndex, client: number): BankingDevice {
    const { accounts, rules = bankRulesAt(this.simulationOf(bank).timing) } = this.#options;
    return {
      accounts,
      rules,
      now: () => this.now,
      random: () => this.#random.next() / 2 ** 32,
      run: (program, owner) =>
        simulateClientProgram(this.simulationOf(bank), client, program, owner),
    };
  }

  #phone(self: number): BankPhone {
    const { onProgress } = this.#options;
    const simulation = this.simulationOf(bankOf(self));
    const { harness, world } = simulation.options;
    const bank = () => {
      const leader = simulation.leader();
      const protocol = harness.protocol.name;
      const cluster = { protocol, seats: world.nodes, leader: leader < 0 ? null : leader };
      return { cluster, epoch: { number: 1, isCarried: false } };
    };
    // No phone's own clock shows the room's time.
    const differenceMs = this.#random.between(0, 1_000_000);
    return new BankPhone(
      {
        ...this.#device(bankOf(self), clientIndexOfAccount(self)),
        now: () => this.now + differenceMs,
        self,
        bank,
        send: (message) => this.#transmit(message, () => this.hub.onMessage(self, message)),
        onProgress: (progress, to) => onProgress?.(progress, { from: self, to }),
      },
      this.#game,
    );
  }
}
