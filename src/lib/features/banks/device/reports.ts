/** What the hub makes of the phones' reports. A phone may have reloaded, and it may lie. */
import { ledgerScriptedPaymentsOf } from './game.ts';
import {
  bankingLimits,
  type BankCluster,
  type BankGame,
  type BankPhoneReport,
  type ReportedTransfer,
} from './messages.ts';

/** A phone that has reloaded knows no vote. */
export const mergeReportedBankVotes = (
  before: BankPhoneReport['votes'],
  now: BankPhoneReport['votes'],
): BankPhoneReport['votes'] => now.map((vote, round) => vote ?? before[round] ?? null);

/** A phone that has reloaded knows no transfer, and its teller is gone. The newest comes last. */
export function mergeReportedTransfers(
  before: readonly ReportedTransfer[],
  now: readonly ReportedTransfer[],
): ReportedTransfer[] {
  const forgotten = before
    .filter(({ beganAt }) => !now.some((transfer) => transfer.beganAt === beganAt))
    .map((one): ReportedTransfer => (one.answeredAt === null ? { ...one, state: 'left' } : one));
  return [...forgotten, ...now]
    .sort((a, b) => a.beganAt - b.beganAt)
    .slice(-bankingLimits.reportedMax);
}

/** In a scene with scripted payments, only its payers pay. */
export function isPayer(game: BankGame, account: number): boolean {
  const scriptedPayments = ledgerScriptedPaymentsOf(game);
  return (
    scriptedPayments.length === 0 ||
    scriptedPayments.some(({ payer }) => game.participants[payer] === account)
  );
}

/** The cluster that most reports describe. Among equals, one with a leader comes first. */
export function mostReportedCluster(clusters: readonly BankCluster[]): BankCluster | null {
  const texts = clusters.map((cluster) => JSON.stringify(cluster));
  const ranked = clusters.map((cluster, i) => ({
    cluster,
    rank: 2 * texts.filter((text) => text === texts[i]).length + Number(cluster.leader !== null),
  }));
  return ranked.sort((a, b) => b.rank - a.rank)[0]?.cluster ?? null;
}
