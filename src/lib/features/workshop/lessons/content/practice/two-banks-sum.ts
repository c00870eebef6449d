import {
  accountOfRole,
  areAccountsKnown,
  bankAction,
  banksCaveat,
  banksCluster,
  banksPicture,
  countedSumOf,
  hasPaid,
  isPaymentOver,
  moneyInBanks,
  readCountOf,
  spannerPaper,
  whereBanksRun,
} from '../../applications/bank-helpers.ts';
import {
  roleAct,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';

/** Builds three steps: player C reads the first bank, L makes a payment, and C reads the second bank. */
function stepsOf(type: 'read' | 'audit', label: string) {
  const show = (observed: ObservedCluster) => banksPicture(observed, label);
  return {
    river: {
      title: 'River Bank',
      cluster: banksCluster(),
      acts: [roleAct('C', 'Read River Bank', bankAction({ type, banks: [0] }))],
      waits: 'two balances',
      until: ({ C }) => readCountOf(C) >= 2,
      show,
    },
    pay: {
      title: 'Pay',
      acts: [roleAct('L', 'Pay 10 to {A}', bankAction({ type: 'pay', to: accountOfRole.A }))],
      waits: 'the payment',
      until: (observed) => isPaymentOver(observed, observed.L),
      show,
    },
    hill: {
      title: 'Hill Bank',
      acts: [roleAct('C', 'Read Hill Bank', bankAction({ type, banks: [1] }))],
      waits: 'the sum',
      until: (observed) => readCountOf(observed.C) === 4 && areAccountsKnown(observed),
      show,
      settles: true,
    },
  } satisfies Record<string, LessonStep>;
}

const plain = stepsOf('read', '{C} reads the newest balances');
const audit = stepsOf('audit', '{C} reads at one timestamp');

export const twoBanksSumLesson: Lesson = {
  id: 'two-banks-sum',
  title: 'Two banks: the sum',
  subject: 'Reads across shards',
  chapter: 11,
  minutes: 6,
  goal: 'Add up the accounts of two clusters while somebody pays.',
  assumes: ['one-list'],
  notes: {
    belief: 'If every read is right, their sum is right too.',
    talk: 'Each bank is a shard: one part of the data, with a log of its own. Which report or backup of yours reads two databases one after the other? What would the sum be if the reader began with Hill Bank?',
    caveat: banksCaveat,
  },
  steps: [
    {
      ...plain.river,
      ask: {
        given:
          'Two banks have one log each, and 400 in all. Every read is fresh. {C} adds up the accounts, while {L} pays {A}.',
        text: 'Is the sum right?',
        answers: [
          'Yes, since every read is right.',
          'It can be wrong.',
          'Only a crash can spoil it.',
        ],
        right: 1,
        why: 'Each read is right at its own moment. But money can move between two reads.',
        situation: { will: { C: 'add up', L: 'pay {A}' } },
      },
      caption: whereBanksRun,
    },
    plain.pay,
    {
      ...plain.hill,
      recap: 'Fresh reads',
      result: ({ C }) =>
        countedSumOf(C) === moneyInBanks + 10
          ? '{C} counted 410, not 400. The same 10 were counted twice: first at {L}, and after the payment at {A}.'
          : unexpectedOutcome(`{C} counted ${countedSumOf(C)}.`),
    },
    {
      ...audit.river,
      ask: {
        given:
          'Payments have timestamps, and accounts keep their old balances. Now {C} reads both banks as they were at one timestamp.',
        text: '{L} pays in between again. What happens?',
        answers: [
          'The sum is 410 again.',
          'The payment must wait for {C}.',
          'The payment works, and the sum is 400.',
        ],
        right: 2,
        why: 'The payment gets a later timestamp than the audit. So the audit reads both old balances, and blocks nobody.',
        situation: { will: { C: 'add up', L: 'pay {A}' } },
      },
    },
    audit.pay,
    {
      ...audit.hill,
      recap: 'One timestamp',
      result: ({ C, L }) =>
        countedSumOf(C) === moneyInBanks && hasPaid(L)
          ? '{C} counted 400. {A} has 110 now, but the audit read the 100 from before the payment.'
          : unexpectedOutcome(
              `{C} counted ${countedSumOf(C)}, and {L} has ${hasPaid(L) ? '' : 'not '}paid.`,
            ),
    },
  ],
  more: { title: 'Try the banks', href: '#/banks' },
  realCase: {
    text: 'Google’s Spanner divides its data among many Paxos groups, and keeps old versions under their commit timestamps. So it can read the whole database at one timestamp while writes go on.',
    systems: [
      {
        product: 'Spanner',
        version: '2012',
        setting:
          'The reads must be in one read-only transaction, or name one timestamp. They then take no locks. Separate reads may each get another timestamp.',
      },
    ],
    model:
      'Our reader stops between the banks on purpose, and our accounts keep only 16 versions. Hill Bank is simulated on the device that leads the lesson.',
    sources: [spannerPaper],
  },
  verdict:
    'Right reads of two logs can give a wrong sum. A read at one timestamp sees a whole payment, or none of it.',
};
