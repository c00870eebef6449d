/** One person's device: it runs their teller, is a proxy for its own bank, and makes the scene's scripted payments. */
import type { Result } from '#protocols/shared/contract/client.ts';
import type { LedgerConfig } from '#features/banks/program/ledger.ts';
import { programFromCoroutine, type Coroutine } from '#features/banks/program/coroutine.ts';
import {
  tellerCoroutine,
  type TransferProgress,
  type TellerStep,
} from '#features/banks/program/teller.ts';
import { bankOf } from '#features/banks/program/account-encoding.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import { CommandProxy } from './command-proxy.ts';
import {
  randomFirstCommandId,
  ledgerConfigOf,
  banksReportIntervalMs,
  type BankingDevice,
} from './device.ts';
import {
  paymentAmount,
  honestClockSkew,
  bankRoundCount,
  currentBankSceneOf,
  type ScriptedPayment,
} from './game.ts';
import {
  bankingLimits,
  type BankCluster,
  type BankEpoch,
  type BankingMessage,
  type BanksStatusBoard,
  type BankGame,
  type ReportedTransfer,
} from './messages.ts';
import { RoomTimeEstimator } from './room-time-estimator.ts';

export interface BankPhoneDevice extends BankingDevice {
  /** The number of this person's account. */
  readonly self: number;
  /** The own bank; `null` before it has started. */
  readonly bank: () => { readonly cluster: BankCluster; readonly epoch: BankEpoch } | null;
  /** To the hub. */
  readonly send: (message: BankingMessage) => void;
  /** Gets every output of this phone's tellers. */
  readonly onProgress?: (progress: TransferProgress, to: number) => void;
}

/** Where a teller stops by itself. */
export type TellerBreakpoints = 'nowhere' | 'after each step' | 'after the holds';

export interface OwnTransfer {
  readonly to: number;
  readonly beganAt: number;
  readonly runner: ProgramRunner<never, TransferProgress>;
  readonly stops: TellerBreakpoints;
  progress: TransferProgress | null;
  answeredAt: number | null;
  /** The step before which it stopped last. */
  stoppedAt: TellerStep | null;
}

const stopsBefore: Readonly<Record<TellerBreakpoints, readonly TellerStep[]>> = {
  nowhere: [],
  'after each step': ['secondHold', 'wait', 'decide', 'settle'],
  'after the holds': ['wait'],
};

/** So many commands for the other bank can still get their answer. */
const unansweredMax = 64;
/** A phone that pays by itself does so about this often, in ms. */
const automaticMs = 3_000;

export class BankPhone {
  /** The offset that its person has set, in ε. A scripted payment overrides it. */
  skew = 0;
  /** Whether it pays by itself whenever everybody may pay in a round. */
  isBot = false;
  readonly votes: (number | null)[] = Array.from({ length: bankRoundCount }, () => null);
  readonly #device: BankPhoneDevice;
  readonly #time = new RoomTimeEstimator();
  readonly #proxy: CommandProxy;
  readonly #unanswered = new Map<number, (result: Result) => void>();
  #nextId: number;
  #game: BankGame;
  #board: BanksStatusBoard | null = null;
  /** The newest last. */
  #transfers: readonly OwnTransfer[] = [];
  #paysAt = 0;
  #lastReport = { text: '', at: -Infinity };

  constructor(device: BankPhoneDevice, game: BankGame) {
    this.#device = device;
    this.#game = game;
    this.#proxy = new CommandProxy(device);
    this.#nextId = randomFirstCommandId(device);
  }

  get transfer(): OwnTransfer | null {
    return this.#transfers.at(-1) ?? null;
  }

  /** What the scene asks of this phone. */
  get scriptedPayment(): ScriptedPayment | null {
    const { participants } = this.#game;
    return (
      currentBankSceneOf(this.#game).scriptedPayments.find(
        ({ payer }) => participants[payer] === this.#device.self,
      ) ?? null
    );
  }

  /** SH15: ε grows if the measurement of the room's time is too coarse for it. */
  get clock(): { readonly offsetMs: number; readonly epsilonMs: number; readonly errorMs: number } {
    const { epsilonMs } = this.#game.switches;
    const errorMs = this.#time.best?.errorMs ?? 0;
    return {
      offsetMs: (this.scriptedPayment?.skew ?? this.skew) * epsilonMs,
      epsilonMs: Math.max(epsilonMs, honestClockSkew * epsilonMs + errorMs),
      errorMs,
    };
  }

  /** Its ε follows {@link clock}, because a running program also gets each new estimate of the room's time. */
  get ledger(): LedgerConfig {
    const epsilonNow = (): number => this.clock.epsilonMs;
    return {
      ...ledgerConfigOf(this.#game, this.#device),
      get epsilonMs() {
        return epsilonNow();
      },
    };
  }

  /** Whether both banks run, and the phone knows the room's time. */
  get isReady(): boolean {
    const board = this.#board;
    const isOpen =
      !!board && !board.conditions.includes('emptied') && !board.clusters.includes(null);
    return isOpen && this.#time.best !== null && this.#device.bank() !== null;
  }

  get mayPay(): boolean {
    return this.isReady && (this.transfer?.runner.hasEnded ?? true);
  }

  update(game: BankGame): void {
    const isFresh = game.ledger !== this.#game.ledger;
    this.#game = game;
    if (!isFresh) return;
    this.close();
    this.skew = 0;
    this.#transfers = [];
    this.#board = null;
  }

  /** Does nothing unless {@link mayPay}. */
  pay(to: number, stops: TellerBreakpoints = 'nowhere'): void {
    const { self: from, onProgress } = this.#device;
    if (!this.mayPay || to === from) return;
    const beganAt = this.#roomTime();
    // The first output comes at once, before `transfer` exists.
    let transfer: OwnTransfer | null = null;
    const runner = this.run(
      tellerCoroutine(this.ledger, { from, to, amount: paymentAmount }),
      (progress) => {
        onProgress?.(progress, to);
        if (transfer) this.#onProgress(transfer, progress);
      },
    );
    transfer = { to, beganAt, runner, stops, progress: null, answeredAt: null, stoppedAt: null };
    this.#transfers = [...this.#transfers, transfer].slice(-bankingLimits.reportedMax);
    this.#stopAtNext(transfer);
  }

  /** Pays as the scene asks, if it asks this phone. */
  payAsScripted(): void {
    const { scriptedPayment } = this;
    const payee = scriptedPayment && this.#game.participants[scriptedPayment.payee];
    if (!scriptedPayment || typeof payee !== 'number') return;
    this.pay(payee, scriptedPayment.walksAway ? 'after the holds' : 'nowhere');
  }

  /** Lets a teller that has stopped take its next step. */
  resume(): void {
    const { transfer } = this;
    if (!transfer?.runner.isStopped) return;
    transfer.runner.resume();
    this.#stopAtNext(transfer);
  }

  /** Ends the teller wherever it is, as closing the tab does. */
  walkAway(): void {
    this.transfer?.runner.end();
  }

  /** Runs a program with this phone's clock and its route to the other bank. The caller ends it. */
  run<Output>(coroutine: Coroutine<Output>, output: (output: Output) => void) {
    return this.#device.run(programFromCoroutine(coroutine, bankOf(this.#device.self)), {
      output,
      timeOfDay: () => this.#roomTime() + this.clock.offsetMs,
      routeTo: () => (command, answer) => this.#sendToOtherBank(command, answer),
    });
  }

  /** `message` comes from the hub. */
  onMessage(message: BankingMessage): void {
    if (message.type === 'bankTime') {
      return this.#time.add(message.sentAt, message.roomTime, this.#device.now());
    }
    if (message.ledger !== this.#game.ledger) return;
    if (message.type === 'bankRouted') this.#proxy.forward(message);
    else if (message.type === 'bankBoard') {
      this.#board = message.board;
      if (message.board.conditions.includes('emptied')) this.walkAway();
    } else if (message.type === 'bankAnswer') {
      const answer = this.#unanswered.get(message.id);
      this.#unanswered.delete(message.id);
      answer?.(message.result);
    }
  }

  tick(): void {
    const { now, send, bank } = this.#device;
    this.#play();
    const transfers = this.#transfers.map(toReportedTransfer);
    const { cluster = null, epoch = null } = bank() ?? {};
    const report = { cluster, epoch, votes: [...this.votes], transfers };
    const text = JSON.stringify([this.#game.ledger, report]);
    if (text === this.#lastReport.text && now() - this.#lastReport.at < banksReportIntervalMs)
      return;
    this.#lastReport = { text, at: now() };
    send({ type: 'bankReport', ledger: this.#game.ledger, sentAt: Math.floor(now()), report });
  }

  close(): void {
    this.walkAway();
    this.#proxy.close();
    this.#unanswered.clear();
  }

  #roomTime(): number {
    return Math.round(this.#device.now() + (this.#time.best?.differenceMs ?? 0));
  }

  #sendToOtherBank(command: ProgramCommand, answer: (result: Result) => void): void {
    const id = this.#nextId++;
    this.#unanswered.set(id, answer);
    this.#unanswered.delete(id - unansweredMax);
    this.#device.send({ type: 'bankCommand', ledger: this.#game.ledger, id, command });
  }

  #onProgress(transfer: OwnTransfer, progress: TransferProgress): void {
    transfer.progress = progress;
    if (progress.outcome && progress.outcome !== 'unknown') {
      transfer.answeredAt ??= this.#roomTime();
    }
    if (progress.step === 'done') transfer.runner.end();
  }

  /** Without a record or a wait, the teller may emit several steps at once. It then stops only before the first. */
  #stopAtNext(transfer: OwnTransfer): void {
    transfer.runner.stopBefore((effect) => {
      if (effect.type !== 'output') return false;
      const { step } = effect.output;
      const stops = step !== transfer.progress?.step && stopsBefore[transfer.stops].includes(step);
      if (stops) transfer.stoppedAt = step;
      return stops;
    });
  }

  #play(): void {
    const { kind, round, scriptedPayments } = currentBankSceneOf(this.#game);
    const { isAutomatic, participants } = this.#game;
    const { scriptedPayment } = this;
    if (kind !== 'play') return;
    if (scriptedPayments.length === 0 && (isAutomatic || (this.isBot && round !== null)))
      this.#payAnybody();
    if (!scriptedPayment) return;
    if (isAutomatic && this.transfer?.runner.isStopped) this.walkAway();
    const shown = this.#board?.transfers ?? [];
    if (this.transfer || shown.some(({ from }) => from === this.#device.self)) return;
    const hasFirstEnded = shown.some(
      ({ from, state }) => from === participants[0] && state !== 'running' && state !== 'blocked',
    );
    if (scriptedPayment === scriptedPayments[0] ? isAutomatic : hasFirstEnded) this.payAsScripted();
  }

  #payAnybody(): void {
    const { self, accounts, now, random } = this.#device;
    if (now() < this.#paysAt) return;
    this.#paysAt = now() + 2 * automaticMs * random();
    this.pay((self + 1 + Math.floor(random() * (accounts - 1))) % accounts);
  }
}

function toReportedTransfer(transfer: OwnTransfer): ReportedTransfer {
  const { to, beganAt, answeredAt, progress } = transfer;
  return {
    to,
    beganAt,
    answeredAt,
    timestamp: progress?.timestamp ?? null,
    state: stateOf(transfer),
  };
}

function stateOf({ answeredAt, progress, runner }: OwnTransfer) {
  if (answeredAt !== null) return progress?.outcome === 'paid' ? 'paid' : 'aborted';
  if (runner.hasEnded) return 'left';
  return progress?.isBlocked ? 'blocked' : 'running';
}
