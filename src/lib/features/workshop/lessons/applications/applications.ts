/**
 * An application runs on top of a lesson's cluster: the printer, or two banks. Each player has a client of it, and the
 * presenter's tab runs the rest. The lesson engine knows applications only through this file. They are opened by
 * `room-applications.ts` in a room, and by `simulated-applications.ts` for one person.
 */
import type { BankClient } from '#features/banks/device/bank-client.ts';
import type { BankClientCommand } from '#features/banks/device/bank-client-report.ts';
import type { BankSwitches } from '#features/banks/program/ledger.ts';
import type { PrintClientCommand, PrinterGuard } from '#features/printer/device/messages.ts';
import type { PrintClient } from '#features/printer/device/print-client.ts';
import { lessonRoles, type ReplicaReport } from '../messages.ts';

export const applicationNames = ['printer', 'banks'] as const;

/** The settings of a cluster's application. At most one of the fields is set. */
export interface ApplicationSettings {
  /** Gives the cluster a new printer, and each seat a print client. */
  readonly printer?: PrinterGuard;
  /**
   * Runs the two banks: this cluster is River Bank, and Hill Bank is simulated. It needs Raft and four seats, each of
   * which gets a new account.
   */
  readonly banks?: BankSwitches;
}

export type ApplicationAction =
  | { readonly printClient: PrintClientCommand }
  | { readonly bankClient: BankClientCommand };

type ApplicationReport = Pick<ReplicaReport, 'printClient' | 'bankClient'>;

/** One player's client, once it is ready. */
export interface ApplicationClient {
  /** The fields that this client adds to the player's report. */
  readonly report: ApplicationReport;
  perform(action: ApplicationAction): void;
}

export const applicationOf = (cluster: ApplicationSettings) =>
  applicationNames.find((name) => cluster[name] !== undefined) ?? null;

export const isApplicationAction = (action: object): action is ApplicationAction =>
  'printClient' in action || 'bankClient' in action;

export const hasApplicationReport = ({ printClient, bankClient }: ApplicationReport): boolean =>
  printClient !== undefined || bankClient !== undefined;

export function printerApplicationClient(
  client: PrintClient | null | undefined,
): ApplicationClient | null {
  if (!client) return null;
  const { phase, line, sleepState, watch } = client.view;
  const isAsleep = sleepState === 'asleep';
  return {
    report: {
      printClient: {
        phase,
        line: line.number,
        isAsleep,
        sessions: watch?.here.slice(0, lessonRoles.length) ?? [],
      },
    },
    perform: (action) => 'printClient' in action && client.perform(action.printClient),
  };
}

export function bankApplicationClient(
  client: BankClient | null | undefined,
): ApplicationClient | null {
  const bankClient = client?.report;
  if (!client || !bankClient) return null;
  return {
    report: { bankClient },
    perform: (action) => 'bankClient' in action && client.perform(action.bankClient),
  };
}
