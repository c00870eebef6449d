/**
 * Helpers for the lessons about two banks. L and B have their accounts at River Bank, and A and C at Hill Bank. Each
 * reports its own account.
 */
import {
  hillBankReplicas,
  lessonAccounts,
  type BankClientCommand,
} from '#features/banks/device/bank-client-report.ts';
import { openingBalance, sumBalances } from '#features/banks/program/account-encoding.ts';
import type { BankSwitches } from '#features/banks/program/ledger.ts';
import { banksPanel, type BanksPanelOptions } from '#features/banks/ui/panels.ts';
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
import type { LessonAction, LessonCluster, ObservedCluster, ReportedReplica } from '../lesson.ts';
import type { RealWorldCase } from '../real-world-case.ts';
import type { StepPicture } from '../scenes/step-picture.ts';

export const accountOfRole = { L: 0, A: 1, B: 2, C: 3 } as const;
export const moneyInBanks = lessonAccounts * openingBalance;

export const banksCluster = (change: Partial<BankSwitches> = {}): LessonCluster => ({
  protocol: 'raft',
  seats: lessonAccounts,
  banks: { epsilonMs: 100, hasRecord: true, hasCommitWait: true, ...change },
});

/** The caption of each lesson's first step. */
export const whereBanksRun =
  'The players run River Bank. Hill Bank is simulated on the device that leads the lesson.';
export const banksCaveat =
  'River Bank is the players’ cluster. Hill Bank is three simulated Raft replicas with a log of their own, in the tab that leads. If that tab reloads, both banks start again, and bots repeat the earlier payments.';

export const spannerPaper: RealWorldCase['sources'][number] = {
  title: 'Corbett et al.: Spanner, OSDI 2012',
  href: 'https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett',
};
export const cockroachTransactions: RealWorldCase['sources'][number] = {
  title: 'CockroachDB 23.1: Transaction Layer',
  href: 'https://www.cockroachlabs.com/docs/v23.1/architecture/transaction-layer',
};

export const bankAction = (bankClient: BankClientCommand): LessonAction => ({ bankClient });

/** The four customers, in the order of their account numbers. */
export const customersOf = ({ L, A, B, C }: ObservedCluster): readonly ReportedReplica[] => [
  L,
  A,
  B,
  C,
];

/** Whether every customer has reported its account, which the picture needs. */
export const areAccountsKnown = (observed: ObservedCluster): boolean =>
  customersOf(observed).every(({ bankClient }) => bankClient);

export const isHeld = ({ bankClient }: ReportedReplica): boolean =>
  (bankClient?.hold ?? null) !== null;

export const hasPaid = ({ bankClient }: ReportedReplica): boolean =>
  bankClient?.transfer?.state === 'paid';

/** Whether the payment of `payer` has failed, or both accounts show it. */
export function isPaymentOver(observed: ObservedCluster, payer: ReportedReplica): boolean {
  const transfer = payer.bankClient?.transfer;
  const payee = transfer && customersOf(observed)[transfer.to];
  if (!transfer || !payee || !areAccountsKnown(observed)) return false;
  const showsIt = (one: ReportedReplica): boolean =>
    !isHeld(one) && one.bankClient?.balance !== openingBalance;
  return transfer.state === 'aborted' || (hasPaid(payer) && showsIt(payer) && showsIt(payee));
}

/** The number of balances that this player's client has read so far while it sums all accounts. */
export const readCountOf = ({ bankClient }: ReportedReplica): number =>
  bankClient?.counted.filter((balance) => balance !== null).length ?? 0;

export const countedSumOf = ({ bankClient }: ReportedReplica): number =>
  sumBalances(bankClient?.counted ?? []);

const bankNotes = [
  `${lessonAccounts} replicas: the players`,
  `${hillBankReplicas} simulated replicas`,
] as const;

/** The panel of both banks with their opening balances. Each account shows its owner's speech bubble. */
export function openingBanksPanel(customers: readonly SceneSeat[]): SceneBanks {
  const panel = banksPanel(customers, { notes: bankNotes, total: moneyInBanks });
  const banks = panel.banks.map((bank) => ({
    ...bank,
    accounts: bank.accounts.map((account) => ({
      ...account,
      balance: openingBalance,
      transfer: customers.find(({ name }) => name === account.name)?.facts[0] ?? null,
    })),
  }));
  return { ...panel, banks };
}

/**
 * The picture of both banks.
 * @param countLabel if given, the balances that C has read are shown under this label
 */
export function banksPicture(
  observed: ObservedCluster,
  countLabel?: string,
  freed?: BanksPanelOptions['freed'],
): StepPicture {
  const balances = observed.C.bankClient?.counted ?? [];
  const panel = banksPanel(customersOf(observed), {
    notes: bankNotes,
    count: countLabel === undefined ? undefined : { label: countLabel, balances },
    total: moneyInBanks,
    freed,
  });
  return { hasRing: false, panels: [panel] };
}
