/** The view model and the texts of the banks' free-play page. */
import { seconds } from '#protocols/shared/contract/display/words.ts';
import type { OwnTransfer, BankPhone } from '#features/banks/device/phone.ts';
import type { AuditResult } from '#features/banks/program/auditor.ts';
import type { TransferOutcome, TellerStep } from '#features/banks/program/teller.ts';
import type { BankCustomer } from './panels.ts';

/** The protocols that a bank can run. The banks' programs work unchanged with any protocol that has a log. */
export const bankProtocols = ['raft', 'zab', 'pbft'] as const;
export type BankProtocolName = (typeof bankProtocols)[number];

/** The data of the free-play page. `names`, `customers` and `audited` are indexed by account. */
export interface BanksView {
  readonly names: readonly string[];
  readonly customers: readonly BankCustomer[];
  /** The balances that the last audit found; `null` before the first audit. */
  readonly audited: AuditResult['balances'] | null;
  /** The title of each bank's protocol. */
  readonly protocols: readonly [string, string];
  /** The phone that the user currently controls. */
  readonly phone: BankPhoneView;
}

export function bankPhoneViewOf({ transfer, clock, mayPay, skew }: BankPhone, self: number) {
  return { self, mayPay, skew, clock, transfer: transfer && transferViewOf(transfer) };
}
export type BankPhoneView = ReturnType<typeof bankPhoneViewOf>;

function transferViewOf({ to, runner, progress, stoppedAt, beganAt, answeredAt }: OwnTransfer) {
  return {
    to,
    step: (runner.isStopped ? stoppedAt : progress?.step) ?? 'record',
    isStopped: runner.isStopped && !runner.hasEnded,
    hasEnded: runner.hasEnded,
    isBlocked: progress?.isBlocked ?? false,
    outcome: progress?.outcome ?? null,
    tookMs: answeredAt === null ? 0 : answeredAt - beganAt,
  };
}
export type TransferView = ReturnType<typeof transferViewOf>;

export const formatSignedNumber = (number: number): string =>
  number < 0 ? `−${-number}` : `+${number}`;

const steps: readonly TellerStep[] = [
  'record',
  'firstHold',
  'secondHold',
  'wait',
  'decide',
  'settle',
  'done',
];
const indicatorLabels = ['hold 1', 'hold 2', 'wait', 'decide', 'settle'] as const;

/** The progress indicator of each step. A failed transfer shows no step as done. */
export function transferStepIndicatorsOf(transfer: TransferView | null) {
  const hasFailed = transfer?.outcome && !['paid', 'unknown'].includes(transfer.outcome);
  const at = transfer && !hasFailed ? steps.indexOf(transfer.step) - 1 : -1;
  const isWorking = transfer !== null && !transfer.isStopped && !transfer.hasEnded;
  return indicatorLabels.map((word, i) => ({
    word,
    state: i < at ? 'done' : i === at && isWorking ? 'under way' : 'not done',
  }));
}

const stepLabels: Readonly<Record<TellerStep, string>> = {
  record: 'writes the record',
  firstHold: 'holds the first account',
  secondHold: 'holds the second account',
  wait: 'takes a timestamp, and waits until it has passed',
  decide: 'decides',
  settle: 'settles both accounts',
  done: 'is done',
};

const failureLabels: Readonly<Record<Exclude<TransferOutcome, 'paid'>, string>> = {
  aborted: 'Not paid: your teller was too slow, and a helper aborted the transfer.',
  tooLittle: 'Not paid: you have too little money.',
  refused: 'Not paid: an account is damaged, or a bank is full.',
  unknown: 'Your bank has not answered the decision. You may have paid, or not.',
};

export function describeTransfer(transfer: TransferView, names: readonly string[]): string {
  const { to, step, outcome, isStopped, hasEnded, isBlocked, tookMs } = transfer;
  if (outcome === 'paid') return `You paid ${names[to]}. It took ${seconds(tookMs)}.`;
  if (outcome) return failureLabels[outcome];
  if (hasEnded) return 'You walked away. Your teller is gone, and you got no answer.';
  if (isStopped) return `Your teller has stopped. Next it ${stepLabels[step]}.`;
  if (isBlocked) return 'Your teller waits: another transfer holds an account.';
  return `Your teller ${stepLabels[step]}.`;
}

export function describePhoneClock({ offsetMs, epsilonMs }: BankPhoneView['clock']): string {
  const offset = Math.abs(offsetMs);
  const how = offset === 0 ? 'right' : `${seconds(offset)} ${offsetMs < 0 ? 'behind' : 'ahead'}`;
  const isKept = offset <= epsilonMs;
  return `Your clock is ${how}. It ${isKept ? 'keeps' : 'breaks'} its promise of ±\u00a0${seconds(epsilonMs)}.`;
}
