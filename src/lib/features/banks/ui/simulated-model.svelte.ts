/** The model of the banks' free-play page: two simulated clusters, and one user who can control every phone. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { bankIndices, type BankIndex } from '#features/banks/program/account-encoding.ts';
import type { AccountStatus } from '#features/banks/program/auditor.ts';
import type { BankSwitches } from '#features/banks/program/ledger.ts';
import type { BankPhone } from '#features/banks/device/phone.ts';
import {
  SimulatedBanks,
  clusterWithoutFaults,
} from '#features/banks/simulation/simulated-banks.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';
import { BankLog } from './bank-log.ts';
import { bankPhoneViewOf, type BanksView } from './view.ts';

const accounts = 4;
const names = simulatedMemberNames.slice(0, accounts);
/** Replicas per bank. PBFT needs four to tolerate one fault. */
const nodes = 4;
/** The simulation runs this long before it is shown, so that each cluster has a leader. */
const headStartTicks = 4_000;
/** The approximate interval between two automatic payment attempts by the other phones. */
const paymentPauseTicks = 1_000;

export class SimulatedBanksModel {
  /** Whether all phones except the selected one make random payments. */
  areOthersPaying = $state(false);
  #person = 0;
  #changes = $state(0);
  readonly #banks: SimulatedBanks;
  readonly #logs: readonly BankLog[];
  readonly #random: SeededRandom;

  constructor(harnesses: readonly [AnyHarness, AnyHarness], switches: BankSwitches, seed: number) {
    const network = { ...quietWorld.network, delayMin: 20, delayMean: 5 };
    const world = { ...quietWorld, nodes, clients: accounts / 2, pace: 'wifi', network } as const;
    const clusterOf = (bank: BankIndex) => {
      const options = { harness: harnesses[bank], world: { ...world, seed: seed + bank } };
      return clusterWithoutFaults(new Simulation({ ...options, checkers: 'off' }));
    };
    this.#banks = new SimulatedBanks([clusterOf(0), clusterOf(1)], { accounts, switches });
    this.#logs = bankIndices.map((bank) => new BankLog(this.#banks.simulationOf(bank)));
    this.#random = new SeededRandom(seed, 'payments');
    this.#payLater();
    this.pass(headStartTicks);
  }

  get view(): BanksView {
    void this.#changes;
    const { monitor, phones } = this.#banks;
    const titleOf = (bank: BankIndex): string =>
      this.#banks.simulationOf(bank).options.harness.protocol.title;
    return {
      names,
      customers: phones.map(({ reportedTransfer: transfer, clock: { offsetMs } }, i) => ({
        name: names[i] ?? '',
        bankClient: {
          ...(monitor.accounts[i] as AccountStatus),
          offsetMs,
          transfer,
          record: null,
          counted: [],
        },
      })),
      audited: monitor.audits.last,
      protocols: [titleOf(0), titleOf(1)],
      phone: bankPhoneViewOf(this.#phone, this.#person),
    };
  }

  /** Applies `action` to the selected phone, and refreshes the view. */
  withPhone(action: (phone: BankPhone) => void): void {
    action(this.#phone);
    this.#changes++;
  }

  pass(ticks: number): void {
    this.#banks.pass(ticks);
    for (const log of this.#logs) log.collect();
    this.#changes++;
  }

  detailsOf(bank: BankIndex) {
    void this.#changes;
    const log = this.#logs[bank] as BankLog;
    return { replicas: log.replicas, lines: log.lines(names) };
  }

  show(person: number): void {
    this.#person = person;
    this.#changes++;
  }

  crashLeader(bank: BankIndex): void {
    const machine = this.#banks.simulationOf(bank).leader();
    if (machine >= 0) this.#banks.inject(bank, { type: 'crash', machine, write: 'lost' });
  }

  heal(): void {
    const core = Array.from({ length: nodes }, (_, machine) => machine);
    for (const bank of bankIndices) this.#banks.inject(bank, { type: 'heal', core });
  }

  get #phone(): BankPhone {
    return this.#banks.phones[this.#person] as BankPhone;
  }

  #payLater(): void {
    const random = this.#random;
    this.#banks.after(random.exponential(paymentPauseTicks), () => {
      const payer = random.pick(this.#banks.phones);
      if (this.areOthersPaying && payer !== this.#phone) payer.pay(random.between(0, accounts - 1));
      this.#payLater();
    });
  }
}
