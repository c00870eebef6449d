import {
  accountOfRole,
  areAccountsKnown,
  bankAction,
  banksCaveat,
  banksCluster,
  banksPicture,
  cockroachTransactions,
  countedSumOf,
  customersOf,
  hasPaid,
  isHeld,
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
import { beforeStep } from '../../scenes/recovery.ts';
import type { StepPicture } from '../../scenes/step-picture.ts';

/** A payment counts as blocked after this wait. It exceeds the timeout for aborting a stalled payment (SH12). */
const blockedSeconds = 15;

const waitedSeconds = ({ B }: ObservedCluster): number =>
  Math.floor((B.bankClient?.transfer?.tookMs ?? 0) / 1_000);

/**
 * Draws the banks, and marks the accounts that an abort has unlocked in this step. The picture names no player, because
 * reports do not say who wrote or applied the abort.
 */
function freedAccountsPicture(observed: ObservedCluster): StepPicture {
  if (observed.L.bankClient?.record !== 'abort') return banksPicture(observed);
  const accounts = customersOf(observed).flatMap((one, account) =>
    isHeld(beforeStep(observed, one)) && one.bankClient && !isHeld(one) ? account : [],
  );
  return banksPicture(observed, undefined, { by: '“abort”', accounts });
}

const walkAway: Omit<LessonStep, 'cluster'> = {
  title: 'Walk away',
  acts: [
    roleAct(
      'L',
      'Pay {A}, and walk away',
      bankAction({ type: 'payAndWalkAway', to: accountOfRole.A }),
    ),
  ],
  waits: 'both holds',
  until: ({ L, A }) => isHeld(L) && isHeld(A) && L.bankClient?.transfer?.state !== 'running',
  show: (observed) => banksPicture(observed),
};

const payToo = {
  title: 'Pay',
  acts: [roleAct('B', 'Pay 10 to {A}', bankAction({ type: 'pay', to: accountOfRole.A }))],
  waits: 'the payment of {B}',
  show: (observed) => banksPicture(observed),
  settles: true,
} satisfies Partial<LessonStep>;

export const twoBanksTellerLesson: Lesson = {
  id: 'two-banks-teller',
  title: 'Two banks: the teller leaves',
  subject: 'Two-phase commit',
  chapter: 11,
  minutes: 7,
  goal: 'Stop a payment between two clusters halfway, and try to use its accounts.',
  assumes: ['two-banks-sum'],
  notes: {
    belief: 'Two-phase commit is a kind of consensus, so it survives a crash.',
    talk: 'The teller is the coordinator, and a hold is a shard’s promise in the first phase. Why may Hill Bank not free the account after a timeout? What if the teller has already told River Bank “commit”?',
    caveat: banksCaveat,
  },
  steps: [
    {
      ...walkAway,
      cluster: banksCluster({ hasRecord: false }),
      ask: {
        given:
          'A teller, a program on the payer’s phone, first holds both accounts. Then it decides alone.',
        text: 'The teller stops after both holds. What happens?',
        answers: [
          'The banks finish the payment.',
          'The banks undo it after a while.',
          'Both accounts stay blocked.',
        ],
        right: 2,
        why: 'The teller may have told its decision only to the other bank. So neither may act.',
        situation: { will: { L: 'stop halfway' } },
      },
      caption: whereBanksRun,
    },
    {
      ...payToo,
      recap: 'The teller decides',
      until: (observed) =>
        isPaymentOver(observed, observed.B) ||
        (waitedSeconds(observed) >= blockedSeconds && areAccountsKnown(observed)),
      result: (observed) =>
        isHeld(observed.L) &&
        isHeld(observed.A) &&
        observed.B.bankClient?.transfer?.state === 'blocked'
          ? `The accounts of {L} and {A} stay blocked, since only the teller could decide. {B} has waited ${waitedSeconds(observed)} s, and cannot pay.`
          : unexpectedOutcome('The payment of {B} was not blocked.'),
    },
    {
      ...walkAway,
      cluster: banksCluster(),
      ask: {
        given:
          'Now the decision is a record in the log of River Bank. The first decision there counts.',
        text: 'The teller stops again. Can {B} pay {A}?',
        answers: ['Yes, after a wait.', 'Yes, at once.', 'No, only the teller can decide.'],
        right: 0,
        why: 'After 10 s, others write “abort”. If the teller comes back, it finds that decision.',
        situation: { will: { L: 'stop halfway', B: 'try to pay' } },
      },
    },
    {
      ...payToo,
      show: freedAccountsPicture,
      until: (observed) =>
        isPaymentOver(observed, observed.B) && observed.L.bankClient?.record !== 'open',
      result: ({ L, B }) =>
        hasPaid(B) && L.bankClient?.record === 'abort'
          ? 'Now the record says “abort”. That freed the account of {A}, and {B} has paid. {L} is still blocked.'
          : unexpectedOutcome('{B} did not pay after an abort.'),
    },
    {
      title: 'Audit',
      recap: 'A log decides',
      acts: [roleAct('C', 'Audit both banks', bankAction({ type: 'audit', banks: [0, 1] }))],
      waits: 'the audit',
      until: (observed) =>
        readCountOf(observed.C) === 4 &&
        areAccountsKnown(observed) &&
        !customersOf(observed).some(isHeld),
      show: freedAccountsPicture,
      result: ({ C }) =>
        countedSumOf(C) === moneyInBanks
          ? 'During the audit, the same “abort” freed the account of {L}. Nothing is blocked any more.'
          : unexpectedOutcome(`The audit of {C} found ${countedSumOf(C)}.`),
    },
  ],
  more: { title: 'Try the banks', href: '#/banks' },
  realCase: {
    text: 'Spanner and CockroachDB both commit across shards, and both keep the decision in a replicated log. The makers of Spanner wrote in 2012 that two-phase commit over Paxos lessens its problems with availability.',
    systems: [
      {
        product: 'Spanner',
        version: '2012',
        setting:
          'A transaction within one Paxos group needs no two-phase commit. Otherwise one of its groups is the coordinator, and logs the decision through Paxos.',
      },
      {
        product: 'CockroachDB',
        version: '23.1',
        setting:
          'Our hold is its write intent. Any operation that meets one reads the transaction record. The record counts as alive only while its coordinator sends heartbeats.',
      },
    ],
    model:
      'There a server coordinates; here a phone does. Our teller sends no heartbeats, so others give it a fixed 10 s. Hill Bank is simulated on the device that leads the lesson.',
    sources: [spannerPaper, cockroachTransactions],
  },
  verdict:
    'Two-phase commit blocks if its decision lives on one machine. With the decision in a replicated log, anybody can end the payment.',
};
