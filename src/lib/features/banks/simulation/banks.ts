/** Two simulated clusters on one clock, with a phone for each account and the hub between them. */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { bankRules, type BankRules } from '#features/banks/program/rules.ts';
import type { Progress } from '#features/banks/program/teller.ts';
import { bankOf, type Bank } from '#features/banks/program/texts.ts';
import { lookMs, type BankingDevice } from '#features/banks/device/device.ts';
import { Hub } from '#features/banks/device/hub.ts';
import type { BankingMessage, BankGame } from '#features/banks/device/messages.ts';
import { Phone } from '#features/banks/device/phone.ts';
import { simulateProgram } from '#runtime/simulator/programs.ts';
import { Random } from '#runtime/simulator/random.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

/** A cluster with whatever injects its faults, such as a `Playback`. */
export interface DrivenCluster {
  readonly simulation: Simulation;
  readonly next: Ticks;
  runNext(): unknown;
}

export const withoutFaults = (simulation: Simulation): DrivenCluster => ({
  simulation,
  get next() {
    return simulation.queue.next;
  },
  runNext: () => simulation.runNext(),
});

export interface BanksOptions {
  /** Each cluster needs a client for every second account. */
  readonly accounts: number;
  readonly game: BankGame;
  readonly rules?: BankRules;
  /** The delay of each copy of a message between a phone and the hub; none if it is lost. */
  readonly delaysOf?: (message: BankingMessage) => readonly Ticks[];
  readonly onProgress?: (progress: Progress, payment: { from: number; to: number }) => void;
}

const linkTicks = 10;
/** The hub is in neither cluster. Its timers run in the first, under the number of a client that does not exist. */
const hubClient = 1_000;

/** The number of an account's client in its bank, and of its machine if it has one. */
export const clientOf = (account: number): number => Math.floor(account / 2);

export class SimulatedBanks {
  /** The caller may replace one by another driver of the same simulation. */
  readonly clusters: [DrivenCluster, DrivenCluster];
  readonly hub: Hub;
  readonly phones: Phone[];
  readonly #options: BanksOptions;
  readonly #random: Random;
  #game: BankGame;

  /** Starts both clusters. */
  constructor(clusters: readonly [DrivenCluster, DrivenCluster], options: BanksOptions) {
    this.clusters = [...clusters];
    this.#options = options;
    this.#game = options.game;
    this.#random = new Random(clusters[0].simulation.options.world.seed, 'banks');
    this.phones = Array.from({ length: options.accounts }, (_, self) => this.#phone(self));
    const say = (account: number, message: BankingMessage): void =>
      this.#carry(message, () => this.phones[account]?.onMessage(message));
    const broadcast = (message: BankingMessage): void =>
      this.phones.forEach((_, account) => say(account, message));
    this.hub = new Hub({ ...this.#device(0, hubClient), say, broadcast }, options.game);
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

  simulationOf(bank: Bank): Simulation {
    return this.clusters[bank].simulation;
  }

  follow(game: BankGame): void {
    this.#game = game;
    for (const part of [this.hub, ...this.phones]) part.follow(game);
  }

  /** The tab of `account` loads again, with a new client and a new clock. Returns its new phone. */
  reload(account: number): Phone {
    this.phones[account]?.close();
    this.inject(bankOf(account), { type: 'vanish', client: clientOf(account) });
    const phone = this.#phone(account);
    this.phones[account] = phone;
    return phone;
  }

  inject(bank: Bank, action: ScriptAction): void {
    this.simulationOf(bank).inject({ ...action, at: this.now });
  }

  after(ticks: Ticks, run: () => void): void {
    this.simulationOf(0).queue.after(ticks, () => {
      run();
      return true;
    });
  }

  /** Runs the earlier event of the two clusters, until `isThere` or for `ticksMax`. Returns whether it got there. */
  runUntil(isThere: () => boolean, ticksMax: Ticks): boolean {
    const end = this.now + ticksMax;
    while (!isThere()) {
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
    this.after(lookMs, () => this.#tick());
  }

  #carry(message: BankingMessage, arrive: () => void): void {
    const delays = this.#options.delaysOf?.(message) ?? [linkTicks];
    for (const ticks of delays) this.after(ticks, arrive);
  }

  #device(bank: Bank, client: number): BankingDevice {
    const { accounts, rules = bankRules } = this.#options;
    return {
      accounts,
      rules,
      now: () => this.now,
      random: () => this.#random.next() / 2 ** 32,
      run: (program, owner) => simulateProgram(this.simulationOf(bank), client, program, owner),
    };
  }

  #phone(self: number): Phone {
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
    return new Phone(
      {
        ...this.#device(bankOf(self), clientOf(self)),
        now: () => this.now + differenceMs,
        self,
        bank,
        say: (message) => this.#carry(message, () => this.hub.onMessage(self, message)),
        onProgress: (progress, to) => onProgress?.(progress, { from: self, to }),
      },
      this.#game,
    );
  }
}
