/** The status board is what the hub knows, and what every screen shows. */
import { openingBalance } from '#features/banks/program/account-encoding.ts';
import { bankRoundCount } from './game.ts';
import type { BanksStatusBoard, BoardTransfer } from './messages.ts';

export const initialBanksBoard = (accounts: number): BanksStatusBoard => ({
  clusters: [null, null],
  accounts: Array.from({ length: accounts }, () => ({
    balance: openingBalance,
    hold: null,
    isHere: false,
  })),
  range: [openingBalance * accounts, openingBalance * accounts],
  audits: { sum: null, count: 0, wrong: 0, runningMs: 0 },
  transfers: [],
  votes: Array.from({ length: bankRoundCount }, () => [0, 0, 0]),
  conditions: ['sound', 'sound'],
});

/** A damaged account counts as empty. */
export const sumBalances = (balances: readonly (number | null)[]): number =>
  balances.reduce<number>((sum, balance) => sum + (balance ?? 0), 0);

export type PaidTransfer = BoardTransfer & Readonly<Record<'answeredAt' | 'timestamp', number>>;

/** In the order of their answers. */
export const paidTransfersOf = ({ transfers }: BanksStatusBoard): PaidTransfer[] =>
  transfers
    .filter((one): one is PaidTransfer => one.state === 'paid')
    .filter(({ answeredAt, timestamp }) => answeredAt !== null && timestamp !== null)
    .sort((a, b) => a.answeredAt - b.answeredAt);

type Timed = Pick<PaidTransfer, 'beganAt' | 'answeredAt' | 'timestamp'>;

/** The pairs that break SHI5: the second began after the first was answered, and its timestamp is not higher. */
export const timestampInversionsOf = <T extends Timed>(paid: readonly T[]): (readonly [T, T])[] =>
  paid.flatMap((first) =>
    paid
      .filter((second) => second !== first && second.beganAt > first.answeredAt)
      .filter((second) => second.timestamp <= first.timestamp)
      .map((second) => [first, second] as const),
  );
