import { majority } from '#protocols/shared/contract/quorum.ts';
import {
  roleAct,
  countWordInLog,
  crashAction,
  cutOffAction,
  healAction,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonAction,
  type ObservedCluster,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { majorityRow, writesRow } from '../../scenes/quorums.ts';
import {
  formatLogEntry,
  textCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { logSeatRows, seatTable } from '../../scenes/tables.ts';

const withoutL: readonly LessonAction[] = [healAction, { links: 'L', cut: 'both' }];

function acceptorsOfTea({ L, all, seats }: ObservedCluster): StepPicture {
  const accepted = majorityRow('Accepted tea', all, (one) => countWordInLog(one, 'tea') > 0, seats);
  const quorum = { count: majority(seats), label: 'enough to choose' };
  return { hasWaits: false, panels: [tallyPanel('', [{ ...accepted, quorum }, writesRow(L)])] };
}

const wishRow: SeatRow = {
  label: 'wants',
  cellOf: ({ commands: [command] }) => (command ? textCell(formatLogEntry(command)) : null),
};

function wishesAboveSlots(observed: ObservedCluster): StepPicture {
  // Only the first slot shows its ballots. The second has separate ballots, which would confuse the reader.
  const first = logSeatRows(observed, { place: 'slot', era: 'ballot', mark: ['tea'], rowsMax: 1 });
  const later = logSeatRows(observed, { place: 'slot', mark: ['tea'], rowsMax: 2 }).filter(
    ({ label }) => label !== first[0]?.label,
  );
  return { panels: [seatTable('', [wishRow, ...first, ...later])] };
}

export const whoseValueWinsLesson: Lesson = {
  id: 'whose-value-wins',
  title: 'Whose value wins?',
  subject: 'Ballots in Paxos',
  chapter: 4,
  minutes: 8,
  goal: 'Follow two ballots of Paxos, and see how a proposer picks its value.',
  assumes: ['two-are-left'],
  notes: {
    belief: 'My ballot is higher, so my value wins.',
    talk: 'Suppose that only one replica had accepted tea. Could the next proposer tell the difference?',
  },
  steps: [
    {
      title: 'Tea',
      cluster: { protocol: 'paxos', seats: 3, profile: 'lecture' },
      caption: 'These three run Paxos.',
      acts: [
        asSimultaneousAct(
          roleAct(
            'L',
            'Write tea, then stop receiving',
            putAction('lunch', 'tea'),
            { on: 'proposed' },
            { links: 'all', cut: 'in' },
          ),
        ),
        roleAct('A', 'Cut yourself off', cutOffAction),
        roleAct('B', 'Accept, then cut yourself off', { on: 'accepted' }, cutOffAction),
      ],
      show: acceptorsOfTea,
      waits: '{B} to accept tea',
      until: ({ L, B, seconds }) =>
        [L, B].every((one) => countWordInLog(one, 'tea') > 0) && seconds >= 4,
      recap: 'The first ballot',
      result: ({ all }) =>
        all.some(({ committed }) => committed > 0)
          ? unexpectedOutcome('The answer arrived, so tea is known to be chosen.')
          : 'A majority has accepted tea in one ballot, so tea is chosen. But {L} is cut off, and still waits for the answer.',
    },
    {
      title: 'Coffee',
      ask: {
        given:
          '{L} will crash. {A} has never heard of tea, and wants coffee. {B} will promise {A} a higher ballot.',
        text: 'What will {A} propose for slot 1?',
        answers: [
          'Tea, which {B} has accepted.',
          'Coffee: the higher ballot wins.',
          'Nothing, until {L} is back.',
        ],
        right: 0,
        why: 'Tea may be chosen already. So a proposer takes the reported value with the highest ballot, however few hold it.',
        situation: { will: { L: 'crash', A: 'reach {B}', B: 'promise' } },
      },
      acts: [
        roleAct('L', 'Crash', crashAction),
        asSimultaneousAct(
          roleAct(
            'A',
            'Talk to the other, write coffee',
            ...withoutL,
            putAction('lunch', 'coffee'),
          ),
        ),
        asSimultaneousAct(roleAct('B', 'Talk to the other', ...withoutL)),
      ],
      show: wishesAboveSlots,
      waits: 'coffee to get a slot',
      until: ({ A, B }) => A.answer !== null && A.committed > 0 && B.committed >= A.committed,
      settles: true,
      recap: 'A higher ballot',
      result: ({ A }) =>
        A.log[0]?.includes('tea') && countWordInLog(A, 'coffee') > 0
          ? '{A} wanted coffee, but slot 1 has tea again. Coffee has a later slot.'
          : unexpectedOutcome('The slots do not have tea, and then coffee.'),
    },
  ],
  verdict:
    'A higher ballot wins the right to propose, but not the choice of the value. So all ballots together choose only one.',
};
