/** A player's client in the two-banks lessons. It pays, reads and audits on command, and polls its own account. */
import { bankOf, type TransferRecord } from '#features/banks/program/account-encoding.ts';
import {
  accountNumbersOf,
  balanceAt,
  chooseAuditTimestamp,
  newestBalance,
  watchAccount,
  watchPauseTicks,
  type AccountStatus,
} from '#features/banks/program/auditor.ts';
import { emitOutput, sleep, type Coroutine } from '#features/banks/program/coroutine.ts';
import { readAccount, type BankSwitches } from '#features/banks/program/ledger.ts';
import { bankRules } from '#features/banks/program/rules.ts';
import type { TransferProgress } from '#features/banks/program/teller.ts';
import { readRecord } from '#features/banks/program/transfer-resolution.ts';
import {
  lessonAccounts,
  type BankClientCommand,
  type BankClientReport,
} from './bank-client-report.ts';
import { BankPhone, type BankPhoneDevice } from './phone.ts';

export interface BankClientDevice extends Omit<BankPhoneDevice, 'home' | 'ledger' | 'onProgress'> {
  readonly switches: BankSwitches;
}

/** Polls a transfer's record and emits its state, until the transfer commits or aborts. */
function* watchRecord(transfer: string): Coroutine<TransferRecord['state'] | null> {
  for (;;) {
    const state = (yield* readRecord(transfer))?.state ?? null;
    yield* emitOutput(state);
    if (state === 'commit' || state === 'abort') return;
    yield* sleep(watchPauseTicks);
  }
}

/** Waits until the payment of `payer` is settled. The payer knows the outcome by then: tellers report it first. */
function* awaitPaymentOf(payer: number): Coroutine<null> {
  while ((yield* readAccount(payer))?.versions.length === 1) yield* sleep(watchPauseTicks);
  yield* emitOutput(null);
}

/** A player's client. Its home bank is always River Bank, the lesson's cluster, wherever its account is. */
export class BankClient {
  readonly #phone: BankPhone;
  /** The runners of all programs of this client except the teller, which performs transfers. */
  readonly #runners: { end(): void }[] = [];
  #account: AccountStatus | null = null;
  #record: BankClientReport['record'] = null;
  #counted: BankClientReport['counted'] = Array<null>(lessonAccounts).fill(null);
  #auditTimestamp: number | null = null;
  #walksAway = false;

  constructor(device: BankClientDevice) {
    this.#phone = new BankPhone({
      ...device,
      home: 0,
      ledger: { ...device.switches, accounts: lessonAccounts, rules: bankRules },
      onProgress: (progress) => this.#onProgress(progress),
    });
    this.#run(watchAccount(device.self), (account) => (this.#account = account));
  }

  /** The client's report to the lesson; `null` until it has read its account. */
  get report(): BankClientReport | null {
    return (
      this.#account && {
        ...this.#account,
        offsetMs: Math.round(this.#phone.clock.offsetMs),
        transfer: this.#phone.reportedTransfer,
        record: this.#record,
        counted: this.#counted,
      }
    );
  }

  perform(command: BankClientCommand): void {
    const phone = this.#phone;
    switch (command.type) {
      case 'setClock':
        phone.skew = command.skew;
        return;
      case 'pay':
        if (command.after === undefined) return phone.pay(command.to);
        return this.#run(awaitPaymentOf(command.after), () => phone.pay(command.to));
      case 'payAndWalkAway':
        this.#walksAway = true;
        return phone.pay(command.to);
      case 'read':
      case 'audit':
        return this.#run(this.#count(command), ([number, balance]) => {
          this.#counted = this.#counted.with(number, balance);
        });
    }
  }

  close(): void {
    this.#phone.walkAway();
    for (const runner of this.#runners) runner.end();
  }

  #onProgress({ transfer, step }: TransferProgress): void {
    if (step === 'record' && this.#phone.ledger.hasRecord)
      this.#run(watchRecord(transfer), (record) => (this.#record = record));
    if (step === 'wait' && this.#walksAway) this.#phone.walkAway();
  }

  *#count({
    type,
    banks,
  }: Extract<BankClientCommand, { banks: unknown }>): Coroutine<
    readonly [account: number, balance: number | null]
  > {
    const { ledger } = this.#phone;
    const timestamp =
      type === 'audit' ? (this.#auditTimestamp ??= yield* chooseAuditTimestamp(ledger)) : null;
    for (const number of accountNumbersOf(ledger).filter((one) => banks.includes(bankOf(one)))) {
      const found = yield* timestamp === null
        ? newestBalance(number)
        : balanceAt(ledger, number, timestamp);
      if (found !== 'forgotten') yield* emitOutput([number, found] as const);
    }
  }

  #run<Output>(coroutine: Coroutine<Output>, output: (output: Output) => void): void {
    this.#runners.push(this.#phone.run(coroutine, output));
  }
}
