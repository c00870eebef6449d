/** Checks the banks' invariants (SHI1 to SHI6) from outside, from users' outcomes and all values that clients read. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { HistoryEntry } from '#protocols/shared/client/core.ts';
import type { AuditResult } from '#features/banks/program/auditor.ts';
import type { TransferProgress } from '#features/banks/program/teller.ts';
import {
  decodeAccount,
  parseLedgerKey,
  openingBalance,
  paymentAmount,
  sumBalances,
  decodeTransferRecord,
  encodeTransferRecord,
  type Account,
  type TransferDecision,
} from '#features/banks/program/account-encoding.ts';

/** A transfer as the checker saw it. `beganAt` and `at` are true simulator times, without clock skew. */
interface Transfer {
  readonly from: number;
  readonly to: number;
  readonly beganAt: number;
  answer: { readonly at: number; readonly timestamp: number | 'aborted' } | null;
}

export interface BankCheckInput {
  readonly history: readonly Pick<HistoryEntry, 'command' | 'result'>[];
  /** Whether all programs have finished and each account was then read. If not, invariants are checked only in part. */
  readonly isSettled: boolean;
  /** Whether all clocks stayed within ε. Only then must timestamp order (SHI5) and audits (SHI6) be correct. */
  readonly trustsClocks: boolean;
}

/** The history of both stores, rebuilt from the results that clients received. */
class StoreHistory {
  readonly decisions = new Map<string, TransferDecision>();
  /** Balances by account and timestamp. Each write follows a read, so every version is seen before it is dropped. */
  readonly versions: readonly Map<number, number>[];
  readonly newest: Account[] = [];
  readonly violations: Violation[] = [];

  constructor(accounts: number, { history }: BankCheckInput) {
    this.versions = Array.from({ length: accounts }, () => new Map([[0, openingBalance]]));
    const seen = new Set<string>();
    for (const { command, result } of history) {
      if (!('key' in command) || !result?.value) continue;
      const parsedKey = parseLedgerKey(command.key);
      if (!parsedKey || seen.has(command.key + result.value)) continue;
      seen.add(command.key + result.value);
      if (parsedKey.transfer === null)
        this.#addAccount(parsedKey.account, decodeAccount(result.value));
      else this.#addRecord(parsedKey.transfer, result.value);
    }
  }

  balanceAt(account: number, timestamp: number): number {
    const versions = this.versions[account] as Map<number, number>;
    return versions.get(Math.max(0, ...[...versions.keys()].filter((at) => at <= timestamp))) ?? 0;
  }

  balancesAt(timestamp: number): number[] {
    return this.versions.map((_, account) => this.balanceAt(account, timestamp));
  }

  #addAccount(number: number, account: Account | null): void {
    const versions = this.versions[number];
    if (!account || !versions) {
      return void this.violations.push({ id: 'SHI2', text: `account ${number} is damaged` });
    }
    if (account.revision > (this.newest[number]?.revision ?? 0)) this.newest[number] = account;
    for (const [timestamp, balance] of account.versions) {
      if (balance < 0 || (versions.get(timestamp) ?? balance) !== balance) {
        const text = `account ${number} has a negative or second balance at ${timestamp}`;
        this.violations.push({ id: 'SHI2', text });
      }
      versions.set(timestamp, balance);
    }
  }

  #addRecord(transfer: string, text: string): void {
    const record = decodeTransferRecord(text);
    if (!record || record.state === 'open') return;
    const before = this.decisions.get(transfer);
    if (before) {
      const both = `“${encodeTransferRecord(before).trim()}” and “${text.trim()}”`;
      this.violations.push({ id: 'SHI1', text: `transfer ${transfer} was decided as ${both}` });
    }
    this.decisions.set(transfer, record);
  }
}

export class BankChecker {
  readonly #accounts: number;
  readonly #transfers = new Map<string, Transfer>();
  readonly #audits: (AuditResult & { readonly beganAt: number })[] = [];

  constructor(accounts: number) {
    this.#accounts = accounts;
  }

  get counts() {
    const answer = [...this.#transfers.values()].map((transfer) => transfer.answer?.timestamp);
    return {
      transfers: answer.length,
      paid: answer.filter((timestamp) => typeof timestamp === 'number').length,
      aborted: answer.filter((timestamp) => timestamp === 'aborted').length,
      audits: this.#audits.length,
    };
  }

  onProgress(
    progress: TransferProgress,
    payment: Pick<Transfer, 'from' | 'to'>,
    now: number,
  ): void {
    const { transfer: id, outcome, timestamp } = progress;
    const transfer = this.#transfers.get(id) ?? { ...payment, beganAt: now, answer: null };
    this.#transfers.set(id, transfer);
    if (outcome === null || outcome === 'unknown') return;
    transfer.answer ??= { at: now, timestamp: outcome === 'paid' ? (timestamp ?? 0) : 'aborted' };
  }

  onAudit(audit: AuditResult, beganAt: number): void {
    this.#audits.push({ ...audit, beganAt });
  }

  /** The first violation of each invariant. */
  judge(input: BankCheckInput): Violation[] {
    const storeHistory = new StoreHistory(this.#accounts, input);
    const found = [
      ...storeHistory.violations,
      ...this.#answers(storeHistory),
      ...(input.isSettled ? this.#settled(storeHistory) : []),
      ...(input.trustsClocks ? [...this.#order(), ...this.#audited(storeHistory, input)] : []),
    ];
    return found.filter(({ id }, i) => found.findIndex((other) => other.id === id) === i);
  }

  *#answers({ decisions }: StoreHistory): Generator<Violation> {
    for (const [id, { answer }] of this.#transfers) {
      const decision = decisions.get(id);
      if (!answer || !decision) continue;
      if (answer.timestamp === (decision.state === 'commit' ? decision.timestamp : 'aborted'))
        continue;
      const text = `transfer ${id} was answered with ${answer.timestamp}, against its record`;
      yield { id: 'SHI3', text };
    }
  }

  *#settled(storeHistory: StoreHistory): Generator<Violation> {
    for (const timestamp of new Set(
      storeHistory.versions.flatMap((versions) => [...versions.keys()]),
    )) {
      const sum = sumBalances(storeHistory.balancesAt(timestamp));
      if (sum === this.#accounts * openingBalance) continue;
      yield { id: 'SHI2', text: `the balances at ${timestamp} add up to ${sum}` };
    }
    // Each version must belong to exactly one committed transfer.
    const unexplained = storeHistory.versions.map(
      (versions) => new Set([...versions.keys()].slice(1)),
    );
    for (const [id, { from, to, answer }] of this.#transfers) {
      const decision = storeHistory.decisions.get(id);
      const at = decision?.state === 'commit' ? decision.timestamp : answer?.timestamp;
      if (typeof at !== 'number') continue;
      for (const account of [from, to]) {
        const change =
          storeHistory.balanceAt(account, at) - storeHistory.balanceAt(account, at - 1);
        const isRight = change === (account === from ? -paymentAmount : paymentAmount);
        if (unexplained[account]?.delete(at) && isRight) continue;
        yield { id: 'SHI3', text: `transfer ${id} changed account ${account} by ${change}` };
      }
    }
    const strange = unexplained.findIndex(({ size }) => size > 0);
    if (strange >= 0) yield { id: 'SHI3', text: `account ${strange} changed without a commit` };
    const held = storeHistory.newest.findIndex((account) => account?.hold);
    if (held >= 0) yield { id: 'SHI4', text: `account ${held} still has a hold` };
  }

  #paid() {
    return [...this.#transfers].flatMap(([id, { beganAt, answer }]) =>
      typeof answer?.timestamp === 'number'
        ? { id, beganAt, answeredAt: answer.at, timestamp: answer.timestamp }
        : [],
    );
  }

  *#order(): Generator<Violation> {
    const paid = this.#paid();
    for (const first of paid) {
      for (const second of paid) {
        if (second.beganAt <= first.answeredAt || second.timestamp > first.timestamp) continue;
        const text = `a transfer at ${second.timestamp} began after one at ${first.timestamp} was answered`;
        yield { id: 'SHI5', text };
      }
    }
  }

  *#audited(storeHistory: StoreHistory, { isSettled }: BankCheckInput): Generator<Violation> {
    const paid = this.#paid();
    for (const { timestamp, balances, beganAt } of this.#audits) {
      const wrong = (what: string) => ({ id: 'SHI6', text: `the audit at ${timestamp} ${what}` });
      const sum = sumBalances(balances);
      if (sum !== this.#accounts * openingBalance) yield wrong(`found ${sum}`);
      const missed = paid.find((one) => one.answeredAt < beganAt && one.timestamp > timestamp);
      if (missed) yield wrong(`misses the earlier transfer ${missed.id}`);
      if (isSettled && storeHistory.balancesAt(timestamp).join() !== balances.join()) {
        yield wrong('would find other balances now');
      }
    }
  }
}
