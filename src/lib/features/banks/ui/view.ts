/** What the screens of two banks show, alone and in a room, and its sentences. */
import { seconds } from '#protocols/shared/contract/words.ts';
import type { TransferOutcome, TellerStep } from '#features/banks/program/teller.ts';
import { bankIndices, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { timestampInversionsOf, paidTransfersOf } from '#features/banks/device/status-board.ts';
import { bankGameAtScene, currentBankSceneOf, bankScenes } from '#features/banks/device/game.ts';
import type { BanksStatusBoard, BankGame, BoardTransfer } from '#features/banks/device/messages.ts';
import type { OwnTransfer, BankPhone } from '#features/banks/device/phone.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

/** The programs are the same under every protocol with a log. */
export const bankProtocols = ['raft', 'zab', 'pbft'] as const;
export type BankProtocolName = (typeof bankProtocols)[number];

export const bankNames = ['River Bank', 'Hill Bank'] as const;

export interface BanksView {
  readonly game: BankGame;
  readonly board: BanksStatusBoard;
  /** By account. */
  readonly names: readonly string[];
  /** `null` without an account. */
  readonly phone: BankPhoneView | null;
  /** Whether this person moves the game on. */
  readonly controlsGame: boolean;
  readonly isAlone: boolean;
  /** Empty if there is none. */
  readonly problem: string;
}

export interface BanksModel {
  readonly view: BanksView;
  /** Does something with this person's phone. */
  readonly withPhone: (action: (phone: BankPhone) => void) => void;
  readonly updateGame: (change: (game: BankGame) => BankGame) => void;
}

export const presenceByAccount = ({ accounts }: BanksStatusBoard): boolean[] =>
  accounts.map(({ isHere }) => isHere);

/** Goes to the next or the last scene. A second press on a screen that is late does nothing. */
export function changeBankScene(
  { view, updateGame }: BanksModel,
  direction: 'next' | 'back',
): void {
  const from = view.game.scene;
  const to = direction === 'next' ? from + 1 : from - 1;
  if (!bankScenes[to]) return;
  updateGame((game) =>
    game.scene === from ? bankGameAtScene(game, to, presenceByAccount(view.board)) : game,
  );
}

/** @param deviceOffsetMs what the person has set in the controls of the device (CK1) */
export function bankPhoneViewOf(phone: BankPhone, self: number, deviceOffsetMs: number) {
  const { transfer, clock, scriptedPayment, mayPay, skew } = phone;
  return {
    self,
    scriptedPayment,
    mayPay,
    skew,
    votes: [...phone.votes],
    clock: { ...clock, offsetMs: clock.offsetMs + deviceOffsetMs },
    transfer: transfer && transferViewOf(transfer),
  };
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

/** A transfer that was not paid shows no step as done at its end. */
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

export function describePhoneClock({
  offsetMs,
  epsilonMs,
  errorMs,
}: BankPhoneView['clock']): string {
  const offset = Math.abs(offsetMs);
  const how = offset === 0 ? 'right' : `${seconds(offset)} ${offsetMs < 0 ? 'behind' : 'ahead'}`;
  const isKept = offset + errorMs <= epsilonMs;
  return `Your clock is ${how}. It ${isKept ? 'keeps' : 'breaks'} its promise of ±\u00a0${seconds(epsilonMs)}.`;
}

export const transferStateLabels: Readonly<Record<BoardTransfer['state'], string>> = {
  running: 'under way',
  blocked: 'waits for a hold',
  paid: 'paid',
  aborted: 'not paid',
  left: 'teller is gone',
};

/** The first account of a bank has the bank's number. Its tab starts the cluster, and has the bots. */
function bankProblem({ board, names, isAlone }: BanksView, bank: BankIndex): string {
  const name = bankNames[bank];
  const isFirstGone = !board.accounts[bank]?.isHere;
  if (board.conditions[bank] === 'emptied') {
    return `${name} has started empty, so its accounts are lost. The step must start again.`;
  }
  if (board.clusters[bank] === null) return `Waiting for ${names[bank]}’s tab to open ${name}…`;
  if (board.conditions[bank] === 'sound') return '';
  const why =
    isFirstGone && !isAlone
      ? `${names[bank]} must come back: that tab has a replica, and the bots.`
      : 'It needs a quorum of its replicas.';
  return `${name} does not answer. ${why}`;
}

/** A payer who has not yet paid, and is not here. */
function missingPayerProblem({ game, board, names }: BanksView): string {
  const missing = currentBankSceneOf(game)
    .scriptedPayments.map(({ payer }) => game.participants[payer] ?? 0)
    .filter((payer) => !board.transfers.some(({ from }) => from === payer))
    .find((payer) => !board.accounts[payer]?.isHere);
  return missing === undefined
    ? ''
    : `${names[missing]} is not here. Other people can take this step.`;
}

/** Why the game does not go on; empty if it does. */
export function describeBanksProblem(view: BanksView): string {
  if (view.problem) return view.problem;
  // A screen that has just come has no board yet.
  if (!presenceByAccount(view.board).includes(true)) return 'Waiting for the banks…';
  const ofBanks = bankIndices.map((bank) => bankProblem(view, bank)).filter(Boolean);
  return ofBanks.join(' ') || missingPayerProblem(view);
}

export function describeBalanceSums({
  range: [lowest, highest],
  audits,
}: BanksStatusBoard): string {
  const newest =
    lowest === highest
      ? `The newest balances have always added up to ${lowest} so far.`
      : `The newest balances have added up to anything from ${lowest} to ${highest}.`;
  return `${newest} ${pluralize(audits.count, 'audit')}, ${audits.wrong} with a wrong sum.`;
}

export function describeAccountHolds(
  { accounts }: BanksStatusBoard,
  names: readonly string[],
): string {
  const held = names.filter((_, number) => accounts[number]?.hold);
  return held.length > 0 ? `Held now: ${formatShortList(held)}.` : 'No account is held.';
}

/** In round 2, the second payer can only pay after a helper has freed the payee's account. */
export function describeHoldResolution(board: BanksStatusBoard, names: readonly string[]): string {
  const [first, second] = board.transfers;
  const hasHelped = first?.state === 'left' && second?.state === 'paid';
  const help = hasHelped ? `A helper has aborted the transfer of ${names[first.from]}. ` : '';
  return help + describeAccountHolds(board, names);
}

export function describeTimestampOrder(board: BanksStatusBoard, names: readonly string[]): string {
  const paid = paidTransfersOf(board);
  const [first, second] = timestampInversionsOf(paid).at(-1) ?? [];
  if (first && second) {
    const gap = seconds(first.timestamp - second.timestamp);
    return `${names[second.from]} paid after ${names[first.from]}, but has a timestamp that is ${gap} earlier.`;
  }
  const last = paid.at(-1);
  if (!last) return 'Nobody has paid yet.';
  const took = `The last payment took ${seconds(last.answeredAt - last.beganAt)}.`;
  return paid.length > 1 ? `The timestamps have the true order. ${took}` : took;
}
