/** Watches all accounts of the simulated banks, and audits them again and again. Its clock is the room's time. */
import { openingBalance, sumBalances } from '#features/banks/program/account-encoding.ts';
import {
  accountNumbersOf,
  auditorCoroutine,
  watchAccount,
  type AccountStatus,
  type AuditResult,
} from '#features/banks/program/auditor.ts';
import { sleep, type Coroutine } from '#features/banks/program/coroutine.ts';
import type { LedgerConfig } from '#features/banks/program/ledger.ts';

type Run = <Output>(
  coroutine: Coroutine<Output>,
  output: (output: Output) => void,
) => { end(): void };

/** The pause between two audits. */
const auditPauseTicks = 1_000;

/**
 * Doubles the time before an audit aborts a transfer. A live teller may hold one account while it waits for an
 * abandoned hold on the other (SH12), and an audit with the same timeout would abort that teller too.
 */
const morePatient = (ledger: LedgerConfig): LedgerConfig => ({
  ...ledger,
  rules: { ...ledger.rules, patience: (epsilonMs) => 2 * ledger.rules.patience(epsilonMs) },
});

function* auditForEver(ledger: LedgerConfig): Coroutine<AuditResult> {
  for (;;) {
    yield* auditorCoroutine(morePatient(ledger));
    yield* sleep(auditPauseTicks);
  }
}

export class BankMonitor {
  /** The status of each account, as the monitor last read it. */
  readonly accounts: AccountStatus[];
  /** `last`: the balances that the last audit found; `wrong`: how many found a wrong sum. */
  readonly audits = { last: null as AuditResult['balances'] | null, count: 0, wrong: 0 };
  readonly #runners: readonly ReturnType<Run>[];

  constructor(ledger: LedgerConfig, run: Run) {
    const numbers = accountNumbersOf(ledger);
    this.accounts = numbers.map(() => ({ balance: openingBalance, hold: null }));
    this.#runners = [
      ...numbers.map((number) =>
        run(watchAccount(number), (status) => (this.accounts[number] = status)),
      ),
      run(auditForEver(ledger), (audit) => this.#onAudit(audit)),
    ];
  }

  close(): void {
    for (const runner of this.#runners) runner.end();
  }

  #onAudit({ balances }: AuditResult): void {
    this.audits.last = balances;
    this.audits.count++;
    if (sumBalances(balances) !== openingBalance * balances.length) this.audits.wrong++;
  }
}
