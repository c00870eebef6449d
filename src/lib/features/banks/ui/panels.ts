/** The pictures of two banks, as panels of a scene. Lessons and free play make them from the same reports. */
import { seconds } from '#protocols/shared/contract/display/words.ts';
import type {
  BankClientReport,
  ReportedTransfer,
} from '#features/banks/device/bank-client-report.ts';
import {
  bankIndices,
  bankNames,
  bankOf,
  paymentAmount,
  sumBalances,
} from '#features/banks/program/account-encoding.ts';
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { SceneCell, SceneTally, SceneTimeline } from '#runtime/hall/cluster-scene.ts';

/** The owner of an account. Its index in a list of customers is the account's number. */
export interface BankCustomer {
  readonly name: string;
  /** The latest report of the customer's client; absent until the first one. */
  readonly bankClient?: BankClientReport;
}

function transferCell(
  { to, state, tookMs }: ReportedTransfer,
  all: readonly BankCustomer[],
): SceneCell {
  const payee = all[to]?.name;
  if (state === 'blocked') {
    const note = `${Math.floor(tookMs / 1_000)} s for ${payee}`;
    return { text: 'waits', state: 'waits', note, isMarked: true };
  }
  const cells = {
    running: { text: 'paying', state: 'open' },
    paid: { text: 'paid', state: 'done' },
    aborted: { text: 'not paid', state: 'fault' },
    left: { text: 'stopped', state: 'fault' },
  } as const;
  return { ...cells[state], note: `${paymentAmount} to ${payee}` };
}

const recordStates = { open: 'open', commit: 'done', abort: 'plain' } as const;

/** The cell for a customer's transfer record, only if the teller has left. Other records add no information. */
function recordCells({ name, bankClient }: BankCustomer): readonly SceneCell[] {
  if (!bankClient?.record || bankClient.transfer?.state !== 'left') return [];
  const { record } = bankClient;
  return [
    {
      text: `${name}’s record: ${record}`,
      state: recordStates[record],
      isMarked: record !== 'open',
    },
  ];
}

export interface BanksPanelOptions {
  /** For each bank: where it runs. */
  readonly notes: readonly [string, string];
  /** The balances that a reader has seen, by account. `label` is the caption of their sum. */
  readonly count?:
    | { readonly label: string; readonly balances: readonly (number | null)[] }
    | undefined;
  /** The sum of the balances of all accounts. */
  readonly total: number;
  /** The accounts whose holds were just released, and (`by`) the name of the decision that released them. */
  readonly freed?: { readonly by: string; readonly accounts: readonly number[] } | undefined;
}

/** Both banks with their accounts, holds and tellers, and below them a sum that somebody has counted. */
export function banksPanel(
  all: readonly BankCustomer[],
  { notes, count, total, freed }: BanksPanelOptions,
): SceneBanks {
  const accounts = all.map(({ name, bankClient }, number) => {
    const read = count?.balances[number] ?? null;
    return {
      name,
      balance: bankClient?.balance ?? null,
      isHeld: (bankClient?.hold ?? null) !== null,
      ...(freed?.accounts.includes(number) && { freedBy: freed.by }),
      transfer: bankClient?.transfer ? transferCell(bankClient.transfer, all) : null,
      read,
    };
  });
  const isCounted = accounts.every(({ read }) => read !== null);
  const sum = sumBalances(accounts.map(({ read }) => read));
  const sumCell: SceneCell = {
    text: sum === total ? `${sum}` : `${sum}, not ${total}`,
    state: sum === total ? 'done' : 'fault',
    isMarked: true,
  };
  const inBank = (bank: number) => (_: unknown, number: number) => bankOf(number) === bank;
  return {
    type: 'banks',
    banks: bankIndices.map((bank) => ({
      name: bankNames[bank],
      note: notes[bank],
      accounts: accounts.filter(inBank(bank)),
      records: all.filter(inBank(bank)).flatMap(recordCells),
    })),
    count: count
      ? { label: count.label, sum: isCounted ? sumCell : { text: '?', state: 'missing' } }
      : null,
  };
}

const paymentsOf = (all: readonly BankCustomer[]) =>
  all.flatMap(({ name, bankClient }) =>
    bankClient?.transfer ? { ...bankClient.transfer, name, offsetMs: bankClient.offsetMs } : [],
  );

const clockNote = (offsetMs: number): string =>
  offsetMs === 0
    ? 'clock is right'
    : `clock ${Math.abs(offsetMs) / 1_000} s ${offsetMs < 0 ? 'behind' : 'ahead'}`;

/**
 * Compares the real order of payments with their timestamp order. A payment that began after another had finished, but
 * has no higher timestamp, is marked as a fault (SHI5).
 */
export function paymentOrderPanel(all: readonly BankCustomer[]): SceneTally {
  const paid = paymentsOf(all)
    .flatMap(({ state, timestamp, ...one }) =>
      state === 'paid' && timestamp !== null
        ? { ...one, timestamp, answeredAt: one.beganAt + one.tookMs }
        : [],
    )
    .sort((a, b) => a.answeredAt - b.answeredAt);
  type Paid = (typeof paid)[number];
  const isCrossed = (first: Paid, second: Paid): boolean =>
    second.beganAt > first.answeredAt && second.timestamp <= first.timestamp;
  const stamped = paid
    .toSorted((a, b) => a.timestamp - b.timestamp)
    .map((one, i): SceneCell => {
      const isWrong = paid.some((other) => isCrossed(one, other) || isCrossed(other, one));
      return {
        text: `${i + 1}. ${one.name}`,
        state: isWrong ? 'fault' : 'done',
        note: clockNote(one.offsetMs),
        isMarked: true,
      };
    });
  return {
    type: 'tally',
    title: '',
    rows: [
      {
        label: 'Who really paid first',
        cells: paid.map(({ name }, i) => ({ text: `${i + 1}. ${name}`, state: 'plain' })),
      },
      { label: 'By their timestamps', cells: stamped },
    ],
  };
}

/** When each payment ran, and where its timestamp lies, in the room's time since the first one began. */
export function paymentTimelinePanel(
  all: readonly BankCustomer[],
  lengthMs: number,
): SceneTimeline {
  const payments = paymentsOf(all);
  const zero = Math.min(...payments.map(({ beganAt }) => beganAt));
  const at = (ms: number): number => Math.max(0, ms - zero);
  const lanes = payments.flatMap(
    ({ name, state, beganAt, tookMs, timestamp }): SceneTimeline['lanes'] => {
      const isLong = tookMs >= 2_000;
      const cell: SceneCell = isLong
        ? { text: `takes ${seconds(tookMs)}`, state: 'waits' }
        : { text: state === 'paid' ? 'paid' : '', state: state === 'paid' ? 'done' : 'open' };
      const stamps = timestamp === null ? [] : [at(timestamp)];
      return [
        {
          label: `${name} pays`,
          spans: [{ fromMs: at(beganAt), toMs: at(beganAt + tookMs), cell }],
        },
        {
          label: 'timestamp',
          spans: stamps.map((ms) => ({
            fromMs: ms,
            toMs: ms,
            cell: { text: name, state: 'plain', isValue: true },
          })),
        },
      ];
    },
  );
  const ends = lanes.flatMap(({ spans }) => spans.map(({ toMs }) => toMs));
  return { type: 'timeline', title: '', lengthMs: Math.max(lengthMs, ...ends), lanes };
}
