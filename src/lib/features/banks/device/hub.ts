/** The facilitator's tab: it routes commands between the banks, keeps the room's time, audits, and fills the board. */
import {
  auditorCoroutine,
  accountPollerCoroutine,
  type AuditResult,
  type AccountReading,
} from '#features/banks/program/auditor.ts';
import type { LedgerConfig } from '#features/banks/program/ledger.ts';
import { programFromCoroutine, type Coroutine } from '#features/banks/program/coroutine.ts';
import {
  bankOf,
  newestVersionOf,
  openingBalance,
  payerOf,
  type BankIndex,
} from '#features/banks/program/account-encoding.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { initialBanksBoard, sumBalances } from './status-board.ts';
import {
  randomFirstCommandId,
  ledgerConfigOf,
  banksReportTimeoutMs,
  banksReportIntervalMs,
  type BankingDevice,
} from './device.ts';
import {
  bankingLimits,
  type BankingMessage,
  type BankingMessageOf,
  type BanksStatusBoard,
  type BankGame,
  type BankPhoneReport,
  type BoardTransfer,
} from './messages.ts';
import {
  mostReportedCluster,
  isPayer,
  mergeReportedTransfers,
  mergeReportedBankVotes,
} from './reports.ts';
import { ShardRouter, type EpochsByAccount } from './shard-router.ts';

export interface BanksHubDevice extends BankingDevice {
  readonly send: (account: number, message: BankingMessage) => void;
  readonly broadcast: (message: BankingMessageOf<'bankBoard'>) => void;
  /** Only a hub that can load again needs it. */
  readonly storage?: BanksHubStorage;
}

/** SH5: a bank may start empty before the hub's tab loads again, or while it does. */
export interface BanksHubStorage {
  /** Empty unless the last `save` was for this ledger. */
  stored(ledger: number): EpochsByAccount;
  save(ledger: number, epochs: EpochsByAccount): void;
}

interface ReceivedReport {
  readonly at: number;
  readonly ledger: number;
  readonly report: BankPhoneReport;
}

/** The pause between two audits, and the least time between two answers to one phone's reports, in ms. */
const auditPauseMs = 1_000;
const timePauseMs = 200;

/**
 * A teller may hold one account while it waits for an abandoned hold on the other (SH12). An audit that waited only as
 * long would abort that teller too.
 */
const morePatient = (ledger: LedgerConfig): LedgerConfig => ({
  ...ledger,
  rules: { ...ledger.rules, patience: (epsilonMs) => 2 * ledger.rules.patience(epsilonMs) },
});

/** It serves one ledger at a time. */
export class BanksHub {
  readonly #device: BanksHubDevice;
  /** The newest report of each account. */
  readonly #reports = new Map<number, ReceivedReport>();
  readonly #timeSentAt = new Map<number, number>();
  #game: BankGame;
  #router: ShardRouter;
  /** The parts that come from the hub's own programs. */
  #polled: BanksStatusBoard;
  #poller: ProgramRunner<never, AccountReading> | null = null;
  #auditor: ProgramRunner<never, AuditResult> | null = null;
  /** When the running audit began, or when the last one ended. */
  #auditAt = -Infinity;
  #lastBroadcast = { text: '', at: -Infinity };

  constructor(device: BanksHubDevice, game: BankGame) {
    this.#device = device;
    this.#game = game;
    this.#router = this.#createRouter();
    this.#polled = initialBanksBoard(device.accounts);
  }

  get board(): BanksStatusBoard {
    const { accounts, audits, votes } = this.#polled;
    const reports = [...this.#reports.values()].map(({ report }) => report);
    const runningMs = this.#auditor ? this.#device.now() - this.#auditAt : 0;
    return {
      ...this.#polled,
      clusters: [this.#clusterOf(0), this.#clusterOf(1)],
      accounts: accounts.map((account, number) => ({ ...account, isHere: this.#isHere(number) })),
      audits: { ...audits, runningMs: 1_000 * Math.floor(runningMs / 1_000) },
      transfers: this.#transfers(),
      votes: votes.map((answers, round) =>
        answers.map((_, answer) => reports.filter((one) => one.votes[round] === answer).length),
      ),
      conditions: [this.#router.conditionOf(0), this.#router.conditionOf(1)],
    };
  }

  update(game: BankGame): void {
    const isFresh = game.ledger !== this.#game.ledger;
    this.#game = game;
    if (!isFresh) return;
    this.close();
    this.#router = this.#createRouter();
    this.#polled = initialBanksBoard(this.#device.accounts);
  }

  onMessage(from: number, message: BankingMessage): void {
    if (message.type === 'bankReport') return this.#onReport(from, message);
    const { ledger } = this.#game;
    if (message.ledger !== ledger) return;
    if (message.type === 'bankAnswer') this.#router.onAnswer(from, message);
    if (message.type !== 'bankCommand' || !isPayer(this.#game, from)) return;
    this.#router.forward(from, message.command, (result, epoch) =>
      this.#device.send(from, { type: 'bankAnswer', ledger, id: message.id, result, epoch }),
    );
  }

  tick(): void {
    const now = this.#device.now();
    if (this.#hasFollowed(0) && this.#hasFollowed(1)) {
      const ledger = ledgerConfigOf(this.#game, this.#device);
      this.#poller ??= this.#run(accountPollerCoroutine(ledger), (reading) =>
        this.#onReading(reading),
      );
      if (!this.#auditor && now - this.#auditAt >= auditPauseMs) {
        this.#auditAt = now;
        this.#auditor = this.#run(auditorCoroutine(morePatient(ledger)), (audit) =>
          this.#onAudit(audit),
        );
      }
    }
    const { board } = this;
    const text = JSON.stringify(board);
    if (text === this.#lastBroadcast.text && now - this.#lastBroadcast.at < banksReportIntervalMs)
      return;
    this.#lastBroadcast = { text, at: now };
    this.#device.broadcast({ type: 'bankBoard', ledger: this.#game.ledger, board });
  }

  close(): void {
    this.#poller?.end();
    this.#auditor?.end();
    this.#poller = null;
    this.#auditor = null;
  }

  #createRouter(): ShardRouter {
    const { now, send, storage } = this.#device;
    const ledger = ledgerConfigOf(this.#game, this.#device);
    const proxiesOf = (bank: BankIndex): number[] => this.#membersOf(bank);
    const stored = storage?.stored(ledger.number) ?? [];
    const save = (epochs: EpochsByAccount): void => storage?.save(ledger.number, epochs);
    return new ShardRouter({
      ledger,
      firstId: randomFirstCommandId(this.#device),
      now,
      proxiesOf,
      send,
      stored,
      save,
    });
  }

  #run<Output>(coroutine: Coroutine<Output>, output: (output: Output) => void) {
    return this.#device.run(programFromCoroutine(coroutine, null), {
      output,
      timeOfDay: this.#device.now,
      routeTo: () => (command, answer) => this.#router.forward(null, command, answer),
    });
  }

  #onReport(from: number, { ledger, sentAt, report }: BankingMessageOf<'bankReport'>): void {
    const at = this.#device.now();
    const before = this.#reports.get(from);
    const known = before?.ledger === ledger ? before.report.transfers : [];
    const transfers = mergeReportedTransfers(known, report.transfers);
    const votes = mergeReportedBankVotes(before?.report.votes ?? [], report.votes);
    this.#reports.set(from, { at, ledger, report: { ...report, transfers, votes } });
    if (report.epoch && ledger === this.#game.ledger) this.#router.onEpoch(from, report.epoch);
    if (at - (this.#timeSentAt.get(from) ?? -Infinity) < timePauseMs) return;
    this.#timeSentAt.set(from, at);
    this.#device.send(from, { type: 'bankTime', ledger, sentAt, roomTime: Math.round(at) });
  }

  #onReading({ number, account }: AccountReading): void {
    const hold = account?.hold ?? null;
    const accounts = this.#polled.accounts.with(number, {
      balance: account && newestVersionOf(account)[1],
      hold: hold && { amount: hold.amount, payer: payerOf(hold.transfer) },
      isHere: false,
    });
    const sum = sumBalances(accounts.map(({ balance }) => balance));
    const [lowest, highest] = this.#polled.range;
    const range = [Math.min(lowest, sum), Math.max(highest, sum)] as const;
    this.#polled = { ...this.#polled, accounts, range };
  }

  #onAudit({ balances }: AuditResult): void {
    this.#auditor?.end();
    this.#auditor = null;
    this.#auditAt = this.#device.now();
    const { count, wrong } = this.#polled.audits;
    const sum = sumBalances(balances);
    const isWrong = sum !== openingBalance * balances.length;
    const audits = { sum, count: count + 1, wrong: wrong + Number(isWrong), runningMs: 0 };
    this.#polled = { ...this.#polled, audits };
  }

  #isHere(account: number): boolean {
    return (
      this.#device.now() - (this.#reports.get(account)?.at ?? -Infinity) < banksReportTimeoutMs
    );
  }

  /** Those who are here, and whose bank has started. */
  #membersOf(bank: BankIndex): number[] {
    return [...this.#reports]
      .filter(([account, { report }]) => bankOf(account) === bank && report.cluster)
      .map(([account]) => account)
      .filter((account) => this.#isHere(account));
  }

  /** A phone drops the forwarded commands of a ledger that it does not know yet. */
  #hasFollowed(bank: BankIndex): boolean {
    return this.#membersOf(bank).some((i) => this.#reports.get(i)?.ledger === this.#game.ledger);
  }

  #clusterOf(bank: BankIndex): BankPhoneReport['cluster'] {
    const clusters = this.#membersOf(bank).flatMap(
      (i) => this.#reports.get(i)?.report.cluster ?? [],
    );
    return mostReportedCluster(clusters);
  }

  /** A time in the future would keep a liar's transfers on the board. */
  #transfers(): BoardTransfer[] {
    const latest = this.#device.now() + banksReportIntervalMs;
    const transfers = [...this.#reports].flatMap(([from, { ledger, report }]) =>
      (ledger === this.#game.ledger ? report.transfers : []).map((transfer): BoardTransfer => {
        const hasLeft = transfer.answeredAt === null && !this.#isHere(from);
        return { ...transfer, from, state: hasLeft ? 'left' : transfer.state };
      }),
    );
    return transfers
      .filter(({ from }) => isPayer(this.#game, from))
      .filter(({ to, beganAt }) => to < this.#device.accounts && beganAt <= latest)
      .sort((a, b) => a.beganAt - b.beganAt)
      .slice(-bankingLimits.shownMax);
  }
}
