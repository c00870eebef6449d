import { pbftLie } from '#protocols/pbft/faults/lie-ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  healAction,
  writeLunchAct,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import {
  formatLogEntry,
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { liarCell, seatTable } from '../../scenes/tables.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const first = ({ log }: ReportedReplica): string => formatLogEntry(log[0] || 'nothing');
const haveCommitted = ({ B, C }: ObservedCluster): boolean => B.committed > 0 && C.committed > 0;

/** The COMMIT votes of `sender` for slot 1, as the two honest replicas received them. */
const votesFrom = (observed: ObservedCluster, sender: ReportedReplica) =>
  [observed.B, observed.C].flatMap((to) =>
    votesHeldBy(observed, to)
      .filter((vote) => vote.sender === sender)
      .slice(0, 1)
      .map(({ value }) => ({ to, value })),
  );

function fork(observed: ObservedCluster): StepPicture {
  const voteCell = (sender: ReportedReplica, receiver: ReportedReplica) => {
    const vote = votesFrom(observed, sender).find(({ to }) => to === receiver);
    return vote ? valueCell(vote.value) : null;
  };
  const votes: readonly SeatRow[] = [
    ...[observed.L, observed.A].map((sender): SeatRow => ({
      label: `from ${sender.name}`,
      cellOf: (one) => voteCell(sender, one),
    })),
    { label: 'own vote', cellOf: (one) => voteCell(one, one) },
  ];
  const slot = {
    label: 'slot 1',
    cellOf: (one: ReportedReplica) => {
      if (one.isLying) return liarCell;
      return one.committed > 0 ? markedCell(valueCell(first(one), 'done')) : null;
    },
    isConflict: haveCommitted(observed) && observed.B.log[0] !== observed.C.log[0],
  };
  return {
    panels: [seatTable('Votes: 3 needed', [...votes, slot], [textCell('committed', 'done')])],
  };
}

function signedVotes(observed: ObservedCluster): StepPicture {
  const rows = [observed.L, observed.A].map((sender) => ({
    label: `Signed by ${sender.name}`,
    cells: votesFrom(observed, sender).map(({ to, value }) =>
      markedCell({ ...valueCell(value), note: `to ${to.name}` }),
    ),
  }));
  return { panels: [tallyPanel('Votes for slot 1', rows)] };
}

export const twoLedgersLesson: Lesson = {
  id: 'two-ledgers',
  title: 'Two liars of four',
  subject: 'Byzantine fault threshold',
  chapter: 8,
  minutes: 12,
  goal: 'Find out what happens when PBFT has more liars than it tolerates.',
  assumes: ['one-liar'],
  notes: {
    belief: 'A Byzantine protocol is safe against anything.',
    talk: 'What is a proof of guilt worth among four banks? And among four anonymous replicas? Here every vote is signed. The PBFT paper uses cheaper codes (MACs) for its votes, and those prove nothing to a third party.',
    caveat:
      'A fork is sure to leave proof only while the liars are at most twice as many as PBFT tolerates.',
  },
  steps: [
    {
      title: 'Conspire',
      cluster: { protocol: 'pbft', seats: 4, profile: 'lecture' },
      ask: {
        given:
          'Four PBFT replicas tolerate one liar. Their quorum is three votes. {L} and {A} will lie together. {B} will cut off {C}.',
        text: 'What is the worst that can happen?',
        answers: [
          'The cluster stops for ever.',
          '{B} and {C} commit different lunches.',
          'Nothing. The liars are outvoted.',
        ],
        right: 1,
        why: 'Two liars and one honest replica are a quorum. The liars form one with {B}, and another with {C}.',
        situation: { will: { L: 'lie with {A}', A: 'lie with {L}', B: 'cut off {C}' } },
      },
      caption: 'Three equal votes commit a slot.',
      acts: [
        roleAct(
          'L',
          'Lie together with {A}',
          { lie: pbftLie.equivocate, with: 'A' },
          { lie: pbftLie.voteForBoth, with: 'A' },
        ),
        roleAct('A', 'Lie together with {L}', { lie: pbftLie.voteForBoth, with: 'L' }),
        asSimultaneousAct(
          roleAct(
            'B',
            'Cut off {C}, write pizza',
            { links: 'C', cut: 'both' },
            putAction('lunch', 'pizza'),
          ),
        ),
        asSimultaneousAct(writeLunchAct('C', 'soup')),
      ],
      show: fork,
      waits: '{B} and {C} to commit',
      until: haveCommitted,
      settles: true,
      recap: 'The fork',
      result: ({ B, C }) =>
        B.log[0] === C.log[0]
          ? unexpectedOutcome('{B} and {C} have the same in slot 1.')
          : `In slot 1, {B} has committed “${first(B)}”, and {C} “${first(C)}”. Two honest replicas disagree: this is a fork.`,
    },
    {
      title: 'Compare',
      caption: 'Every vote is signed.',
      acts: [roleAct('B', 'Heal the links', healAction)],
      show: signedVotes,
      recap: 'The proof',
      waits: 'evidence',
      until: ({ isForked, convicted }) => isForked && convicted.length >= 2,
      result: ({ convicted }) =>
        `Their own signatures convict ${joinNames(convicted.map(({ name }) => name))}: each voted for both lunches.`,
    },
  ],
  verdict:
    'With more liars than it tolerates, PBFT can fork. Here all votes were signed, so the fork has left proof against both liars.',
};
