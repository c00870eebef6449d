import { seconds } from '#protocols/shared/contract/display/words.ts';
import { paymentOrderPanel, paymentTimelinePanel } from '#features/banks/ui/panels.ts';
import {
  accountOfRole,
  bankAction,
  banksCaveat,
  banksCluster,
  cockroachTransactions,
  customersOf,
  hasPaid,
  isPaymentOver,
  spannerPaper,
  whereBanksRun,
} from '../../applications/bank-helpers.ts';
import {
  asSimultaneousAct,
  roleAct,
  unexpectedOutcome,
  type Lesson,
  type LessonOutcome,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';
import { barsPanel } from '../../scenes/charts.ts';

/** The clock error, as a fraction of the uncertainty bound: 4 s of 5 s. */
const skew = 0.8;
const { L, A, C } = accountOfRole;

/**
 * Two payments, one after the other, that share no account. If they shared one, the second coordinator (teller) would
 * see the first timestamp and choose a higher one (SH8).
 */
const payInTurn = {
  acts: [
    asSimultaneousAct(
      roleAct(
        'L',
        'Pay first',
        bankAction({ type: 'setClock', skew }),
        bankAction({ type: 'pay', to: A }),
      ),
    ),
    asSimultaneousAct(
      roleAct(
        'B',
        'Pay right after {L}',
        bankAction({ type: 'setClock', skew: -skew }),
        bankAction({ type: 'pay', to: C, after: L }),
      ),
    ),
  ],
  waits: 'both payments',
  until: (observed) => isPaymentOver(observed, observed.L) && isPaymentOver(observed, observed.B),
} satisfies Partial<LessonStep>;

const orderAndTimes =
  (lengthMs: number): NonNullable<LessonStep['show']> =>
  (observed) => ({
    hasRing: false,
    panels: [
      paymentOrderPanel(customersOf(observed)),
      paymentTimelinePanel(customersOf(observed), lengthMs),
    ],
  });

/** Whether L's payment has an earlier timestamp than B's; `null` unless both have paid. */
function isInTrueOrder(observed: ObservedCluster): boolean | null {
  const [first, second] = [observed.L, observed.B].map((one) =>
    hasPaid(one) ? one.bankClient?.transfer?.timestamp : null,
  );
  return typeof first === 'number' && typeof second === 'number' ? first < second : null;
}

const firstPaymentMs = (observed: ObservedCluster): number | undefined =>
  hasPaid(observed.L) ? observed.L.bankClient?.transfer?.tookMs : undefined;

/**
 * The result of a step with commit wait. It is as expected if the timestamps match the order of the payments.
 * @param sentence builds the result's text from the duration of the first payment
 */
function outcomeWithWait(
  observed: ObservedCluster,
  sentence: (took: string) => string,
): LessonOutcome {
  const figure = firstPaymentMs(observed) ?? 0;
  return isInTrueOrder(observed)
    ? { text: sentence(seconds(figure)), isExpected: true, figure }
    : unexpectedOutcome('The two payments did not get timestamps in their true order.');
}

export const twoBanksOrderLesson: Lesson = {
  id: 'two-banks-order',
  title: 'Two banks: who paid first?',
  subject: 'Commit wait',
  chapter: 11,
  minutes: 7,
  goal: 'Give two payments timestamps from clocks that differ, and compare their order.',
  assumes: ['two-banks-sum'],
  notes: {
    belief: 'What happens later gets a later timestamp.',
    talk: 'An audit at a timestamp between the two would see the second payment without the first. When would that hurt? And what happens to commit wait if a clock is worse than it promises?',
    caveat: banksCaveat,
  },
  steps: [
    {
      ...payInTurn,
      title: 'No wait',
      cluster: banksCluster({ epsilonMs: 5_000, hasCommitWait: false }),
      ask: {
        given:
          'Each payment gets a timestamp from its payer’s phone. {L} pays. Only when that is done, {B} pays somebody else.',
        text: 'Can {B} get the earlier timestamp?',
        answers: [
          'Yes, if their clocks differ.',
          'No, the logs prevent it.',
          'Only if a leader crashes.',
        ],
        right: 0,
        why: 'Timestamps come from clocks. The payments share no account, so nothing compares them.',
        situation: { will: { L: 'pay first', B: 'pay next' } },
      },
      caption: whereBanksRun,
      show: orderAndTimes(12_000),
      settles: true,
      recap: 'No wait',
      result: (observed) =>
        isInTrueOrder(observed) === false
          ? '{L} paid first, but the timestamps put {B} first. One clock is 4 s ahead, and the other 4 s behind.'
          : unexpectedOutcome('The timestamps did not put {B} first.'),
    },
    {
      ...payInTurn,
      title: 'Wait',
      cluster: banksCluster({ epsilonMs: 5_000 }),
      ask: {
        given:
          'Clocks are at most 5 s wrong. A phone takes the latest possible time, and waits until it has surely passed.',
        text: 'How long is that?',
        answers: ['About 5 s', 'About 10 s', 'A fast clock waits longer'],
        right: 1,
        why: 'The timestamp is 5 s ahead of the clock, and the clock may be 5 s fast.',
        situation: { will: { L: 'pay first', B: 'pay next' } },
      },
      caption: 'The clocks are as wrong as before.',
      show: orderAndTimes(22_000),
      settles: true,
      recap: 'Commit wait',
      result: (observed) =>
        outcomeWithWait(
          observed,
          (took) =>
            `The timestamps have the true order. But {L} needed ${took}: a payment ends only when its timestamp has passed on every clock.`,
        ),
    },
    {
      ...payInTurn,
      title: 'Better clocks',
      cluster: banksCluster({ epsilonMs: 100 }),
      caption: 'Now clocks are at most 0.1 s wrong.',
      show: (observed) => ({
        hasRing: false,
        panels: [
          paymentOrderPanel(customersOf(observed)),
          barsPanel('One payment takes', seconds, [
            { label: 'Clocks within 5 s', amount: observed.figures[0], state: 'waits' },
            { label: 'Clocks within 0.1 s', amount: firstPaymentMs(observed), state: 'done' },
          ]),
        ],
      }),
      result: (observed) =>
        outcomeWithWait(
          observed,
          (took) =>
            `With better clocks, the order is still true, and the payment of {L} took only ${took}.`,
        ),
    },
  ],
  more: { title: 'Try the banks', href: '#/banks' },
  realCase: {
    text: 'Google’s Spanner makes a commit visible only when its timestamp has surely passed. GPS receivers and atomic clocks keep that wait short.',
    systems: [
      {
        product: 'Spanner',
        version: '2012',
        setting:
          'The wait follows from the uncertainty of its clocks. Google reported about 1 to 7 ms, where this lesson has 5 s.',
      },
      {
        product: 'CockroachDB',
        version: '23.1',
        setting:
          'A write to a table with the locality GLOBAL gets a future timestamp, and waits for it. The option “--max-offset” says how far clocks may differ.',
      },
    ],
    model:
      'Our clocks are wrong on purpose, and a phone chooses the timestamp. Spanner waits while it replicates the decision; we wait before. Hill Bank is simulated on the device that leads the lesson.',
    sources: [spannerPaper, cockroachTransactions],
  },
  verdict:
    'Commit wait gives timestamps the true order. It takes twice the uncertainty of the clocks, so better clocks make it shorter.',
};
