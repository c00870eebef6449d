/** Two simulated clusters on one clock, with a phone for each account: for free play, written schedules and the fuzzer. */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { bankOf, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { programFromCoroutine } from '#features/banks/program/coroutine.ts';
import type { BankSwitches, LedgerConfig } from '#features/banks/program/ledger.ts';
import { bankRulesAt, type BankRules } from '#features/banks/program/rules.ts';
import type { TransferProgress } from '#features/banks/program/teller.ts';
import { BankPhone } from '#features/banks/device/phone.ts';
import type { ProgramCommandSender } from '#runtime/host/program-runner.ts';
import { simulateClientProgram } from '#runtime/simulator/client-programs.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { BankMonitor } from './bank-monitor.ts';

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
  /** The total number of accounts. Each cluster holds half of them, and needs one client for each. */
  readonly accounts: number;
  readonly switches: BankSwitches;
  readonly rules?: BankRules;
  /** Returns one delay per delivered copy of a message to or from the other bank. An empty list drops the message. */
  readonly delays?: () => readonly Ticks[];
  /** How far the phones' estimate of the room's time is ahead, in ms. The phones also get this as their error bound. */
  readonly timeErrorMs?: () => number;
  readonly onProgress?: (progress: TransferProgress, payment: { from: number; to: number }) => void;
}

const linkTicks = 10;
/** The monitor belongs to neither bank. Its timers run in the first cluster, under this unused client number. */
const monitorClient = 1_000;

/** The number of an account's client in its bank, and of its machine if it has one. */
export const clientIndexOfAccount = (account: number): number => Math.floor(account / 2);

export class SimulatedBanks {
  /** The two clusters. The caller may replace either with another driver of the same simulation. */
  readonly clusters: [SteppableCluster, SteppableCluster];
  readonly ledger: LedgerConfig;
  readonly monitor: BankMonitor;
  readonly phones: BankPhone[];
  readonly #options: SimulatedBanksOptions;

  /** Starts both clusters. */
  constructor(
    clusters: readonly [SteppableCluster, SteppableCluster],
    options: SimulatedBanksOptions,
  ) {
    this.clusters = [...clusters];
    this.#options = options;
    const river = this.simulationOf(0);
    const { accounts, switches, rules = bankRulesAt(river.timing) } = options;
    this.ledger = { ...switches, accounts, rules };
    for (const { simulation } of clusters) simulation.start();
    this.phones = Array.from({ length: accounts }, (_, self) => this.#phone(self));
    this.monitor = new BankMonitor(this.ledger, (coroutine, output) =>
      simulateClientProgram(river, monitorClient, programFromCoroutine(coroutine, null), {
        output,
        routeTo: (bank) => this.#routeTo(Number(bank) as BankIndex, 0),
      }),
    );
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

  /** Simulates a reload of the tab of `account`, which gets a new client and a new clock. Returns its new phone. */
  reload(account: number): BankPhone {
    this.phones[account]?.walkAway();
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

  /** Runs both clusters' events in time order until `isReached`, for at most `ticksMax`. Returns `false` on timeout. */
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

  /** Returns a function that sends commands to `client` of `bank`, with simulated delays in both directions. */
  #routeTo(bank: BankIndex, client: number): ProgramCommandSender {
    const transmit = (deliver: () => void): void => {
      for (const ticks of this.#options.delays?.() ?? [linkTicks]) this.after(ticks, deliver);
    };
    return (command, answer) => {
      let isAnswered = false;
      const onResult: typeof answer = (result) =>
        transmit(() => {
          if (!isAnswered) answer(result);
          isAnswered = true;
        });
      transmit(() => this.simulationOf(bank).clients.call(client, command, onResult));
    };
  }

  #phone(self: number): BankPhone {
    const { timeErrorMs, onProgress } = this.#options;
    const home = bankOf(self);
    const client = clientIndexOfAccount(self);
    return new BankPhone({
      self,
      home,
      ledger: this.ledger,
      roomTime: () => {
        const errorMs = timeErrorMs?.() ?? 0;
        return { ms: this.now + errorMs, errorMs };
      },
      run: (program, owner) =>
        simulateClientProgram(this.simulationOf(home), client, program, owner),
      sendToOtherBank: this.#routeTo(bankOf(self + 1), client),
      onProgress: (progress, to) => onProgress?.(progress, { from: self, to }),
    });
  }
}
