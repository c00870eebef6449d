/**
 * Fuzzes two banks with one seed, and then heals all faults. It injects:
 * - in each cluster, the faults of `npm run synod -- simulate`, including liars, tactics and faulty disks;
 * - message loss, delay and duplication;
 * - tellers that stall or quit, and phones that reload;
 * - clocks that jump between the two ends of their error bound.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { bankRules } from '#features/banks/program/rules.ts';
import type { BankBug } from '#features/banks/program/faults/bugs.ts';
import { bankIndices, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { defaultBankSwitches } from '#features/banks/program/ledger.ts';
import { honestClockSkew, type BankPhone } from '#features/banks/device/phone.ts';
import { faultsForClientPrograms } from '#runtime/simulator/faults/client-program-faults.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { playbackOfSeed } from '#runtime/simulator/run.ts';
import { clusterWithoutFaults } from './simulated-banks.ts';
import { BanksWithChecker } from './banks-with-checker.ts';
import type { BankChecker } from './checker.ts';

export interface BanksFuzzOptions {
  readonly harnesses: readonly [AnyHarness, AnyHarness];
  /** Replicas of each bank. */
  readonly nodes: number;
  readonly seed: number;
  /** How many events both clusters run in total before the faults are healed. */
  readonly eventsMax: number;
  readonly bug?: BankBug | null;
}

export interface BanksFuzzOutcome {
  /** The first violation of each invariant. */
  readonly violations: readonly Violation[];
  /** How many events ran before the faults were healed. */
  readonly events: number;
  readonly counts: BankChecker['counts'];
  /** Whether both banks recovered. Disks that are lost for good can leave one without a quorum. */
  readonly isSettled: boolean;
  readonly trustsClocks: boolean;
}

const accounts = 8;
const lateTicksMax = 4_000;

export const runBanksFuzz = (options: BanksFuzzOptions): BanksFuzzOutcome =>
  new BanksFuzzRun(options).run();

class BanksFuzzRun {
  readonly #options: BanksFuzzOptions;
  readonly #random: SeededRandom;
  readonly #checked: BanksWithChecker;
  readonly #audits = new Map<BankPhone, { readonly hasEnded: boolean }>();
  readonly #patience: Ticks;
  readonly #trustsClocks: boolean;
  /** How far the phones' clocks are off, in multiples of ε, the assumed bound on clock error. */
  readonly #skew: number;
  /** The loss rate of messages between the phones and the other bank. */
  readonly #lossPerMille: number;
  /** How many of 1,000 user actions stall or end a teller. */
  readonly #tellerFaultsPerMille: number;
  #isOver = false;

  constructor(options: BanksFuzzOptions) {
    const { harnesses, nodes, seed, eventsMax, bug } = options;
    const random = new SeededRandom(seed, 'bank storm');
    this.#options = options;
    this.#random = random;
    const epsilonMs = random.pick([100, 1_000] as const);
    // Usually pick a far too short timeout for aborting others' transfers, so that aborts race with commits.
    this.#patience = random.pick([200, 1_000, 3_000, bankRules.patience(epsilonMs)]);
    this.#lossPerMille = random.pick([0, 5, 30]);
    this.#tellerFaultsPerMille = random.pick([0, 20, 100]);
    this.#trustsClocks = bug ? true : random.chance(800);
    const clusterOf = (bank: BankIndex) => {
      const harness = harnesses[bank];
      const faults = faultsForClientPrograms(harness, 2 * seed + bank);
      // The `clocks` tactic sets offsets of 10 s, far beyond ε, so omit it if clocks must be correct.
      const tactics = faults.tactics.filter((one) => one !== 'clocks' || !this.#trustsClocks);
      const seedOptions = { ...faults, tactics, nodes, eventsMax, clients: accounts / 2 };
      return playbackOfSeed({ harness }, seedOptions);
    };
    this.#checked = new BanksWithChecker([clusterOf(0), clusterOf(1)], {
      accounts,
      switches: { ...defaultBankSwitches, epsilonMs },
      rules: { ...(bug?.rules ?? bankRules), patience: () => this.#patience },
      delays: () => this.#delays(),
      onProgress: ({ step, outcome }) => {
        if (step === 'settle' && outcome === 'paid') this.#followUpPayment();
      },
    });
    this.#skew = bug?.skew ?? (this.#trustsClocks ? honestClockSkew : 3);
    for (const phone of this.#checked.banks.phones) this.#setClock(phone);
    this.#actLater();
  }

  run(): BanksFuzzOutcome {
    const checked = this.#checked;
    const simulated = checked.banks;
    const isDone = (): boolean =>
      simulated.events >= this.#options.eventsMax || checked.clusterViolation !== null;
    simulated.runUntil(isDone, Number.MAX_SAFE_INTEGER / 2);
    const { events } = simulated;
    this.#isOver = true;
    for (const bank of bankIndices) {
      const simulation = simulated.simulationOf(bank);
      simulated.clusters[bank] = clusterWithoutFaults(simulation);
      for (const [machine, { self }] of simulation.machines.entries()) {
        if (simulation.liars.has(self))
          simulated.inject(bank, { type: 'turn', machine, behaviour: null });
      }
      simulated.inject(bank, { type: 'heal', core: [...simulation.machines.keys()] });
    }
    simulated.pass(lateTicksMax);
    const isSettled = !checked.clusterViolation && checked.runUntilSettled();
    const conditions = { isSettled, trustsClocks: this.#trustsClocks };
    return {
      ...conditions,
      violations: checked.judge(conditions),
      events,
      counts: checked.checker.counts,
    };
  }

  #delays(): Ticks[] {
    const random = this.#random;
    if (this.#isOver) return [5];
    if (random.chance(this.#lossPerMille)) return [];
    const delay = 1 + random.exponential(random.chance(20) ? 500 : 5);
    const late = random.chance(150) ? [random.between(1, lateTicksMax)] : [];
    return [Math.min(delay, lateTicksMax), ...late];
  }

  #actLater(): void {
    this.#checked.banks.after(this.#random.exponential(60), () => {
      if (this.#isOver) return;
      this.#act(this.#random.pick(this.#checked.banks.phones));
      this.#actLater();
    });
  }

  /** Starts an audit or new payments right after a payment. Only such close pairs can reveal a wrong timestamp order. */
  #followUpPayment(): void {
    const { banks: simulated } = this.#checked;
    if (this.#isOver) return;
    simulated.after(1, () => {
      const phone = this.#random.pick(simulated.phones);
      if (this.#random.chance(400)) this.#audit(phone);
      else simulated.phones.forEach((one) => one.pay(this.#random.between(0, accounts - 1)));
    });
  }

  #act(phone: BankPhone): void {
    const random = this.#random;
    if (random.chance(this.#tellerFaultsPerMille)) {
      if (random.chance(750)) this.#stall(phone);
      else if (random.chance(500)) phone.walkAway();
      else this.#reload(phone);
    } else if (random.chance(30)) this.#setClock(phone);
    else if (random.chance(60)) this.#audit(phone);
    else phone.pay(random.between(0, accounts - 1));
  }

  #setClock(phone: BankPhone): void {
    phone.skew = this.#random.pick([-this.#skew, this.#skew]);
  }

  #reload(phone: BankPhone): void {
    const { banks: simulated } = this.#checked;
    this.#setClock(simulated.reload(simulated.phones.indexOf(phone)));
  }

  #audit(phone: BankPhone): void {
    const isFree = this.#audits.get(phone)?.hasEnded ?? true;
    if (isFree) this.#audits.set(phone, this.#checked.audit(phone));
  }

  /** Stalls the teller before one of its next commands, often for longer than a helper's timeout. */
  #stall({ transfer }: BankPhone): void {
    if (!transfer) return;
    const random = this.#random;
    transfer.runner.stopBefore(({ type }) => type === 'send' && random.chance(400));
    const ticks = random.between(0, Math.min(3 * this.#patience, 15_000));
    this.#checked.banks.after(ticks, () => transfer.runner.resume());
  }
}
