/** Combines the simulated banks with their invariant checker, for fuzzing and for hand-written schedules. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { auditorCoroutine, type AuditResult } from '#features/banks/program/auditor.ts';
import {
  accountKey,
  decodeAccount,
  bankOf,
  bankIndices,
  type Account,
} from '#features/banks/program/account-encoding.ts';
import type { BankPhone } from '#features/banks/device/phone.ts';
import {
  clientIndexOfAccount,
  SimulatedBanks,
  type SimulatedBanksOptions,
  type SteppableCluster,
} from './simulated-banks.ts';
import { BankChecker } from './checker.ts';

/** A wait that exceeds both the longest message delay and the longest pause between two resends of a command. */
const calmTicks = 20_000;

export class BanksWithChecker {
  readonly banks: SimulatedBanks;
  readonly checker: BankChecker;
  /** The kind of program that failed to finish in {@link runUntilSettled}, if any. */
  #stuck: 'a teller' | 'an audit' | null = null;

  constructor(
    clusters: readonly [SteppableCluster, SteppableCluster],
    options: SimulatedBanksOptions,
  ) {
    this.checker = new BankChecker(options.accounts);
    this.banks = new SimulatedBanks(clusters, {
      ...options,
      onProgress: (progress, payment) => {
        this.checker.onProgress(progress, payment, this.banks.now);
        options.onProgress?.(progress, payment);
      },
    });
  }

  /** The first violation of either protocol's own invariants, or an exception in a program. */
  get clusterViolation(): Violation | null {
    const [first, second] = this.banks.clusters;
    return first.simulation.monitor.violation ?? second.simulation.monitor.violation;
  }

  /** Starts an audit with the clock of `phone`. */
  audit(phone: BankPhone, done?: (audit: AuditResult) => void) {
    const beganAt = this.banks.now;
    const runner = phone.run(auditorCoroutine(phone.ledger), (audit) => {
      runner.end();
      this.checker.onAudit(audit, beganAt);
      done?.(audit);
    });
    return runner;
  }

  /** Reads each account with its owner's client; `null` if a bank does not answer within `ticksMax`. */
  readAll(ticksMax = calmTicks): readonly (Account | null)[] | null {
    const { accounts } = this.banks.ledger;
    const read = new Map<number, Account | null>();
    for (let number = 0; number < accounts; number++) {
      const command = { op: 'get', key: accountKey(number) } as const;
      const { clients } = this.banks.simulationOf(bankOf(number));
      clients.call(clientIndexOfAccount(number), command, ({ value }) =>
        read.set(number, decodeAccount(value)),
      );
    }
    if (!this.banks.runUntil(() => read.size === accounts, ticksMax)) return null;
    return this.banks.phones.map((_, number) => read.get(number) ?? null);
  }

  /** Runs until the monitor's auditor has had time to resolve all remaining holds. Returns whether both banks answer. */
  runUntilSettled(): boolean {
    if (!this.readAll(6 * calmTicks)) return false;
    const { phones } = this.banks;
    const isIdle = (): boolean => phones.every(({ mayPay }) => mayPay);
    if (!this.banks.runUntil(isIdle, 6 * calmTicks)) this.#stuck = 'a teller';
    for (const phone of phones) phone.walkAway();
    const { rules, epsilonMs } = this.banks.ledger;
    // Wait for two audits: the current one may have read an account before a late duplicate set a hold on it.
    const audits = this.banks.monitor.audits.count + 2;
    const ticksMax = 2 * (2 * rules.patience(epsilonMs) + 2 * epsilonMs + calmTicks);
    const end = this.banks.now + ticksMax;
    do this.banks.pass(1_000);
    while (this.banks.monitor.audits.count < audits && this.banks.now < end);
    if (this.banks.monitor.audits.count < audits) this.#stuck ??= 'an audit';
    return this.readAll() !== null;
  }

  judge(conditions: { readonly isSettled: boolean; readonly trustsClocks: boolean }): Violation[] {
    const { clusterViolation } = this;
    if (clusterViolation) return [clusterViolation];
    const history = bankIndices.flatMap((bank) => this.banks.simulationOf(bank).clients.history);
    const found = this.checker.judge({ ...conditions, history });
    const add = (id: string, text: string): void => {
      if (!found.some((other) => other.id === id)) found.push({ id, text });
    };
    if (conditions.isSettled && this.#stuck) add('SHI4', `${this.#stuck} never ends`);
    // The monitor audits with the room's true time, so its sums must be right whenever the phones' clocks are trusted.
    const { wrong } = this.banks.monitor.audits;
    if (conditions.trustsClocks && wrong > 0)
      add('SHI6', `${wrong} audits of the monitor found a wrong sum`);
    return found;
  }
}
