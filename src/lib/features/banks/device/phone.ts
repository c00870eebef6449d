/** One person's device: its clock, its teller (the transfer coordinator), and its link to the other bank. */
import { paymentAmount, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { programFromCoroutine, type Coroutine } from '#features/banks/program/coroutine.ts';
import type { LedgerConfig } from '#features/banks/program/ledger.ts';
import {
  tellerCoroutine,
  type TransferProgress,
  type TellerStep,
} from '#features/banks/program/teller.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import type {
  ProgramCommandSender,
  ProgramOwner,
  ProgramRunner,
} from '#runtime/host/program-runner.ts';
import { reportedTimeMsMax, type ReportedTransfer } from './bank-client-report.ts';

/** The largest offset of a correct clock, as a fraction of the uncertainty ε. The rest covers measurement error. */
export const honestClockSkew = 0.8;

/** A device's estimate of the room's time, and how wrong it may be (SH14). Both are in ms. */
export interface RoomTime {
  readonly ms: number;
  readonly errorMs: number;
}

/** What a phone needs of its driver: a tab, or the simulator. */
export interface BankPhoneDevice {
  /** The number of this person's account. */
  readonly self: number;
  /** The bank that the device's own client talks to. */
  readonly home: BankIndex;
  readonly ledger: LedgerConfig;
  readonly roomTime: () => RoomTime;
  readonly run: <Output>(
    program: Program<never, Output>,
    owner: ProgramOwner<Output>,
  ) => ProgramRunner<never, Output>;
  /** Sends a command to the other bank. The command or its answer may be lost, and it may execute twice (SH2). */
  readonly sendToOtherBank: ProgramCommandSender;
  /** Gets every output of this phone's tellers. */
  readonly onProgress?: (progress: TransferProgress, to: number) => void;
}

/** A transfer that this phone started. Times are in ms of the room's time, without the phone's clock offset. */
export interface OwnTransfer {
  readonly to: number;
  readonly beganAt: number;
  readonly runner: ProgramRunner<never, TransferProgress>;
  progress: TransferProgress | null;
  /** When the user got the outcome; `null` until then. */
  answeredAt: number | null;
  /** The step before which the teller last paused; `null` unless it runs step by step. */
  stoppedAt: TellerStep | null;
}

function stateOf({ answeredAt, progress, runner }: OwnTransfer): ReportedTransfer['state'] {
  if (answeredAt !== null) return progress?.outcome === 'paid' ? 'paid' : 'aborted';
  if (runner.hasEnded) return 'left';
  return progress?.isBlocked ? 'blocked' : 'running';
}

const clampTime = (ms: number): number => Math.max(0, Math.min(reportedTimeMsMax, ms));

const stepwiseStops: readonly TellerStep[] = ['secondHold', 'wait', 'decide', 'settle'];

export class BankPhone {
  /** The clock offset that the user has set, in multiples of the uncertainty ε. */
  skew = 0;
  /** The latest transfer that this phone started. */
  transfer: OwnTransfer | null = null;
  readonly #device: BankPhoneDevice;

  constructor(device: BankPhoneDevice) {
    this.#device = device;
  }

  /** The clock's offset and uncertainty ε. ε grows if the estimate of the room's time is too imprecise (SH15). */
  get clock(): { readonly offsetMs: number; readonly epsilonMs: number } {
    const { ledger, roomTime } = this.#device;
    return {
      offsetMs: this.skew * ledger.epsilonMs,
      epsilonMs: Math.max(
        ledger.epsilonMs,
        honestClockSkew * ledger.epsilonMs + roomTime().errorMs,
      ),
    };
  }

  /** The ledger config. Its clock uncertainty ε is a getter on {@link clock}, so running programs see each update. */
  get ledger(): LedgerConfig {
    const epsilonNow = (): number => this.clock.epsilonMs;
    return {
      ...this.#device.ledger,
      get epsilonMs() {
        return epsilonNow();
      },
    };
  }

  /** The newest transfer, as screens show it. */
  get reportedTransfer(): ReportedTransfer | null {
    const { transfer } = this;
    if (!transfer) return null;
    const { to, beganAt, answeredAt, progress, runner } = transfer;
    const runningMs = runner.hasEnded ? 0 : this.#device.roomTime().ms - beganAt;
    const timestamp = progress?.timestamp ?? null;
    return {
      to,
      state: stateOf(transfer),
      beganAt: clampTime(beganAt),
      tookMs: clampTime(
        answeredAt === null ? runningMs - (runningMs % 1_000) : answeredAt - beganAt,
      ),
      timestamp: timestamp === null ? null : clampTime(timestamp),
    };
  }

  get mayPay(): boolean {
    return this.transfer?.runner.hasEnded ?? true;
  }

  /** Starts a transfer to account `to`. Does nothing unless {@link mayPay}. */
  pay(to: number): void {
    const { self: from, roomTime, onProgress } = this.#device;
    if (!this.mayPay || to === from) return;
    const beganAt = roomTime().ms;
    // The teller emits its first outputs synchronously, before `transfer` is assigned.
    let transfer: OwnTransfer | null = null;
    const runner = this.run(
      tellerCoroutine(this.ledger, { from, to, amount: paymentAmount }),
      (progress) => {
        if (transfer) this.#onProgress(transfer, progress);
        onProgress?.(progress, to);
      },
    );
    transfer = { to, beganAt, runner, progress: null, answeredAt: null, stoppedAt: null };
    this.transfer = transfer;
  }

  /** Lets the teller go on, and stops it before its next step. */
  step(): void {
    const { transfer } = this;
    if (!transfer) return;
    transfer.runner.resume();
    // With the transfer record or commit wait turned off, several steps may be emitted at once. Stop only at the first.
    transfer.runner.stopBefore((effect) => {
      if (effect.type !== 'output') return false;
      const { step } = effect.output;
      const stops = step !== transfer.progress?.step && stepwiseStops.includes(step);
      if (stops) transfer.stoppedAt = step;
      return stops;
    });
  }

  /** Terminates the teller program at its current step without any cleanup, as if the user had closed the tab. */
  walkAway(): void {
    this.transfer?.runner.end();
  }

  /** Runs a program with this phone's clock and its link to the other bank. The caller must end the program. */
  run<Output>(coroutine: Coroutine<Output>, output: (output: Output) => void) {
    const { home, run, roomTime, sendToOtherBank } = this.#device;
    return run(programFromCoroutine(coroutine, home), {
      output,
      timeOfDay: () => roomTime().ms + this.clock.offsetMs,
      routeTo: () => sendToOtherBank,
    });
  }

  #onProgress(transfer: OwnTransfer, progress: TransferProgress): void {
    transfer.progress = progress;
    if (progress.outcome && progress.outcome !== 'unknown') {
      transfer.answeredAt ??= this.#device.roomTime().ms;
    }
    if (progress.step === 'done') transfer.runner.end();
  }
}
