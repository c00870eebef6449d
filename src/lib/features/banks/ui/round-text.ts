/** The texts of the three rounds. `features/banks/device/game.ts` says what happens in each scene. */
import { currentBankSceneOf, type BankSceneName } from '#features/banks/device/game.ts';
import {
  describeHoldResolution,
  describeAccountHolds,
  describeTimestampOrder,
  describeBalanceSums,
  type BanksView,
} from './view.ts';

export interface BankRoundText {
  readonly title: string;
  /** The verdict repeats it. */
  readonly question: string;
  readonly answers: readonly [string, string, string];
  /** The place of the right answer. */
  readonly right: number;
}

const bankRoundTexts: readonly BankRoundText[] = [
  {
    title: 'Where is the money?',
    question: 'Is the sum always right?',
    answers: [
      'Yes, always',
      'No: for a moment it can be too low or too high',
      'No: money gets lost for good',
    ],
    right: 1,
  },
  {
    title: 'The teller walks away',
    question: 'What happens if the phone dies after both holds?',
    answers: [
      'The banks finish the transfer',
      'The banks undo it after a while',
      'Both accounts stay blocked',
    ],
    right: 2,
  },
  {
    title: 'The answer before the question',
    question: 'Can the later payment get the earlier timestamp?',
    answers: ['Yes, if the clocks differ', 'No: each bank has a log', 'Only if a leader crashes'],
    right: 0,
  },
];

type ParticipantNames = readonly [first: string, payee: string, second: string, otherPayee: string];

const texts: Readonly<Record<BankSceneName, (participants: ParticipantNames) => string>> = {
  sumQuestion: () =>
    'Each bank is a shard with its own log, and every read is linearizable. While people pay, we read each balance and add them up.',
  everybodyPays: () =>
    'Everybody pays. Watch the two sums: one adds the newest balances, and the audit reads all accounts at one timestamp.',
  sumVerdict: () =>
    'Each read is right, but the reads happen at different moments, and a transfer changes two logs. An audit reads every account at one timestamp, so it sees all of a transfer or nothing.',
  walkQuestion: () =>
    'A teller, a program on the payer’s phone, puts a hold on both accounts. Then it decides alone. That is two-phase commit.',
  tellerAlone: ([first, payee, second]) =>
    `The teller alone decides. ${first} pays ${payee}, and walks away after both holds. Then ${second} tries to pay ${payee}.`,
  withRecord: ([first, payee, second]) =>
    `Now the decision is a record in the bank’s log, and after a timeout a helper may abort it. ${first} walks away again, and ${second} tries to pay ${payee}.`,
  walkVerdict: () =>
    'Two-phase commit blocks when its decision lives in one place: nobody else knows whether the teller has said “paid”. With the decision in a replicated log, anybody can finish the transfer.',
  orderQuestion: ([first, , second]) =>
    `Each teller takes a timestamp from its own clock. ${first} pays, and says so. Only then ${second} pays.`,
  noWait: ([first, payee, second, other]) =>
    `Clocks may be 5 s off, and no teller waits. ${first} pays ${payee} with a clock that is 4 s ahead. Then ${second} pays ${other} with one that is 4 s behind.`,
  longWait: ([first]) =>
    `The same clocks, with commit wait: a teller answers only when its timestamp has surely passed. That takes 10 s. ${first} pays again.`,
  shortWait: ([first]) =>
    `Commit wait with better clocks, which are at most 0.1 s off. ${first} pays once more.`,
  orderVerdict: () =>
    'Commit wait gives the true order, and takes twice the uncertainty of the clocks. Spanner has atomic clocks to make that short. CockroachDB mostly skips the wait, and repeats uncertain reads instead.',
  free: () => 'Pay step by step, walk away, or set your clock beyond its promise.',
};

export function describeBankScene({ game, board, names }: BanksView) {
  const { name, round: place, kind } = currentBankSceneOf(game);
  const round = place === null ? null : (bankRoundTexts[place] as BankRoundText);
  const results = [
    describeBalanceSums(board),
    describeHoldResolution(board, names),
    describeTimestampOrder(board, names),
  ] as const;
  const participants = game.participants.map(
    (account) => names[account] ?? '',
  ) as unknown as ParticipantNames;
  return {
    round,
    title: round
      ? `Round ${(place ?? 0) + 1} of ${bankRoundTexts.length}: ${round.title}`
      : 'Free play',
    text:
      kind === 'question'
        ? `${texts[name](participants)} ${round?.question}`
        : texts[name](participants),
    /** What the board shows now, in words. */
    result:
      kind !== 'play'
        ? ''
        : place === null
          ? `${describeAccountHolds(board, names)} ${results[2]}`
          : results[place],
  };
}
