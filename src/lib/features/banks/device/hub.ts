/** The facilitator's tab: it routes commands between the banks, keeps the room's time, audits, and fills the board. */
import {
  auditor,
  surveyor,
  type Audit,
  type AccountReading,
} from '#features/banks/program/auditor.ts';
import type { Ledger } from '#features/banks/program/ledger.ts';
import { programOf, type Routine } from '#features/banks/program/routine.ts';
import {
  bankOf,
  newestOf,
  openingBalance,
  payerOf,
  type Bank,
} from '#features/banks/program/texts.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { openingBoard, totalOf } from './board.ts';
import { firstId, ledgerOf, silentMs, tellMs, type BankingDevice } from './device.ts';
import {
  bankingLimits,
  type BankingMessage,
  type BankingMessageOf,
  type Board,
  type BankGame,
  type Report,
  type ShownTransfer,
} from './messages.ts';
import { commonCluster, isPayer, transfersAfter, votesAfter } from './reports.ts';
import { Way, type KnownEpochs } from './way.ts';

export interface HubDevice extends BankingDevice {
  readonly say: (account: number, message: BankingMessage) => void;
  readonly broadcast: (message: BankingMessageOf<'bankBoard'>) => void;
  /** Only a hub that can load again needs it. */
  readonly disk?: HubDisk;
}

/** SH5: a bank may start empty before the hub's tab loads again, or while it does. */
export interface HubDisk {
  /** Empty unless the last `save` was for this ledger. */
  kept(ledger: number): KnownEpochs;
  keep(ledger: number, epochs: KnownEpochs): void;
}

interface Heard {
  readonly at: number;
  readonly ledger: number;
  readonly report: Report;
}

/** The pause between two audits, and the least time between two answers to one phone's reports, in ms. */
const auditPauseMs = 1_000;
const timePauseMs = 200;

/**
 * A teller may hold one account while it waits for an abandoned hold on the other (SH12). An audit that waited only as
 * long would abort that teller too.
 */
const morePatient = (ledger: Ledger): Ledger => ({
  ...ledger,
  rules: { ...ledger.rules, patience: (epsilonMs) => 2 * ledger.rules.patience(epsilonMs) },
});

/** It serves one ledger at a time. */
export class Hub {
  readonly #device: HubDevice;
  /** The newest report of each account. */
  readonly #heard = new Map<number, Heard>();
  readonly #timeToldAt = new Map<number, number>();
  #game: BankGame;
  #way: Way;
  /** The parts that come from the hub's own programs. */
  #read: Board;
  #surveyor: ProgramRunner<never, AccountReading> | null = null;
  #auditor: ProgramRunner<never, Audit> | null = null;
  /** When the running audit began, or when the last one ended. */
  #auditAt = -Infinity;
  #told = { text: '', at: -Infinity };

  constructor(device: HubDevice, game: BankGame) {
    this.#device = device;
    this.#game = game;
    this.#way = this.#openWay();
    this.#read = openingBoard(device.accounts);
  }

  get board(): Board {
    const { accounts, audits, votes } = this.#read;
    const reports = [...this.#heard.values()].map(({ report }) => report);
    const runningMs = this.#auditor ? this.#device.now() - this.#auditAt : 0;
    return {
      ...this.#read,
      clusters: [this.#clusterOf(0), this.#clusterOf(1)],
      accounts: accounts.map((account, number) => ({ ...account, isHere: this.#isHere(number) })),
      audits: { ...audits, runningMs: 1_000 * Math.floor(runningMs / 1_000) },
      transfers: this.#transfers(),
      votes: votes.map((answers, round) =>
        answers.map((_, answer) => reports.filter((one) => one.votes[round] === answer).length),
      ),
      conditions: [this.#way.conditionOf(0), this.#way.conditionOf(1)],
    };
  }

  follow(game: BankGame): void {
    const isFresh = game.ledger !== this.#game.ledger;
    this.#game = game;
    if (!isFresh) return;
    this.close();
    this.#way = this.#openWay();
    this.#read = openingBoard(this.#device.accounts);
  }

  onMessage(from: number, message: BankingMessage): void {
    if (message.type === 'bankReport') return this.#onReport(from, message);
    const { ledger } = this.#game;
    if (message.ledger !== ledger) return;
    if (message.type === 'bankAnswer') this.#way.onAnswer(from, message);
    if (message.type !== 'bankCommand' || !isPayer(this.#game, from)) return;
    this.#way.carry(from, message.command, (result, epoch) =>
      this.#device.say(from, { type: 'bankAnswer', ledger, id: message.id, result, epoch }),
    );
  }

  tick(): void {
    const now = this.#device.now();
    if (this.#hasFollowed(0) && this.#hasFollowed(1)) {
      const ledger = ledgerOf(this.#game, this.#device);
      this.#surveyor ??= this.#run(surveyor(ledger), (reading) => this.#onReading(reading));
      if (!this.#auditor && now - this.#auditAt >= auditPauseMs) {
        this.#auditAt = now;
        this.#auditor = this.#run(auditor(morePatient(ledger)), (audit) => this.#onAudit(audit));
      }
    }
    const { board } = this;
    const text = JSON.stringify(board);
    if (text === this.#told.text && now - this.#told.at < tellMs) return;
    this.#told = { text, at: now };
    this.#device.broadcast({ type: 'bankBoard', ledger: this.#game.ledger, board });
  }

  close(): void {
    this.#surveyor?.end();
    this.#auditor?.end();
    this.#surveyor = null;
    this.#auditor = null;
  }

  #openWay(): Way {
    const { now, say, disk } = this.#device;
    const ledger = ledgerOf(this.#game, this.#device);
    const carriersOf = (bank: Bank): number[] => this.#membersOf(bank);
    const kept = disk?.kept(ledger.number) ?? [];
    const keep = (epochs: KnownEpochs): void => disk?.keep(ledger.number, epochs);
    return new Way({ ledger, firstId: firstId(this.#device), now, carriersOf, say, kept, keep });
  }

  #run<Output>(routine: Routine<Output>, output: (output: Output) => void) {
    return this.#device.run(programOf(routine, null), {
      output,
      timeOfDay: this.#device.now,
      wayTo: () => (command, answer) => this.#way.carry(null, command, answer),
    });
  }

  #onReport(from: number, { ledger, sentAt, report }: BankingMessageOf<'bankReport'>): void {
    const at = this.#device.now();
    const before = this.#heard.get(from);
    const known = before?.ledger === ledger ? before.report.transfers : [];
    const transfers = transfersAfter(known, report.transfers);
    const votes = votesAfter(before?.report.votes ?? [], report.votes);
    this.#heard.set(from, { at, ledger, report: { ...report, transfers, votes } });
    if (report.epoch && ledger === this.#game.ledger) this.#way.onEpoch(from, report.epoch);
    if (at - (this.#timeToldAt.get(from) ?? -Infinity) < timePauseMs) return;
    this.#timeToldAt.set(from, at);
    this.#device.say(from, { type: 'bankTime', ledger, sentAt, roomTime: Math.round(at) });
  }

  #onReading({ number, account }: AccountReading): void {
    const hold = account?.hold ?? null;
    const accounts = this.#read.accounts.with(number, {
      balance: account && newestOf(account)[1],
      hold: hold && { amount: hold.amount, payer: payerOf(hold.transfer) },
      isHere: false,
    });
    const sum = totalOf(accounts.map(({ balance }) => balance));
    const [lowest, highest] = this.#read.range;
    const range = [Math.min(lowest, sum), Math.max(highest, sum)] as const;
    this.#read = { ...this.#read, accounts, range };
  }

  #onAudit({ balances }: Audit): void {
    this.#auditor?.end();
    this.#auditor = null;
    this.#auditAt = this.#device.now();
    const { count, wrong } = this.#read.audits;
    const sum = totalOf(balances);
    const isWrong = sum !== openingBalance * balances.length;
    const audits = { sum, count: count + 1, wrong: wrong + Number(isWrong), runningMs: 0 };
    this.#read = { ...this.#read, audits };
  }

  #isHere(account: number): boolean {
    return this.#device.now() - (this.#heard.get(account)?.at ?? -Infinity) < silentMs;
  }

  /** Those who are here, and whose bank has started. */
  #membersOf(bank: Bank): number[] {
    return [...this.#heard]
      .filter(([account, { report }]) => bankOf(account) === bank && report.cluster)
      .map(([account]) => account)
      .filter((account) => this.#isHere(account));
  }

  /** A phone drops the forwarded commands of a ledger that it does not know yet. */
  #hasFollowed(bank: Bank): boolean {
    return this.#membersOf(bank).some((i) => this.#heard.get(i)?.ledger === this.#game.ledger);
  }

  #clusterOf(bank: Bank): Report['cluster'] {
    const clusters = this.#membersOf(bank).flatMap((i) => this.#heard.get(i)?.report.cluster ?? []);
    return commonCluster(clusters);
  }

  /** A time in the future would keep a liar's transfers on the board. */
  #transfers(): ShownTransfer[] {
    const latest = this.#device.now() + tellMs;
    const transfers = [...this.#heard].flatMap(([from, { ledger, report }]) =>
      (ledger === this.#game.ledger ? report.transfers : []).map((transfer): ShownTransfer => {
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
