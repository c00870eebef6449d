import { byzantineQuorum } from '#protocols/shared/contract/quorum.ts';
import {
  roleAct,
  allHaveLunch,
  crashAction,
  healAction,
  isReplicaUp,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
} from '../../lesson.ts';
import {
  causesAboveFirstWrite,
  firstCommittedWrite,
  pizzaAndSoupCommands,
} from '../../scenes/missing-rule.ts';
import {
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { logSeatRows, logsTable, seatTable } from '../../scenes/tables.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const preparedByOne = { protocol: 'pbft', seats: 4, scenario: 'commit-phase' } as const;

const preparedRow: SeatRow = {
  label: 'prepared in view 0',
  cellOf: ({ notes }) =>
    notes.some(({ note, number }) => note === 'prepared' && number === 0)
      ? valueCell('pizza')
      : textCell('nothing', 'missing'),
};

const commitCountRow: SeatRow = {
  label: 'COMMIT votes',
  cellOf: ({ heldVotes }) => {
    const count = heldVotes[0]?.from.length ?? 0;
    const needed = byzantineQuorum(preparedByOne.seats);
    return textCell(`${count} of ${needed}`, count < needed ? 'waits' : 'plain');
  },
};

/** PBFT §4.2: the same view change without the commit phase, and with it. */
const commitPhaseSteps: readonly LessonStep[] = [
  {
    title: 'Two phases',
    cluster: { ...preparedByOne, bug: 'no-commit-phase' },
    ask: {
      given:
        'Now nobody waits for COMMIT votes. Only {C} prepares pizza in slot 1, executes it, and crashes.',
      text: 'What can the next view put there?',
      answers: ['Any command.', 'Only pizza.', 'Nothing, until {C} is back.'],
      right: 0,
      why: 'The new primary hears from three replicas, and none of them has prepared pizza. A quorum of COMMIT votes would prove that one of them has.',
    },
    caption: 'This PBFT lacks the commit phase: a prepared command counts as committed.',
    acts: [roleAct('C', 'Prepare pizza, crash, and let {A} write soup', { play: [0, 1_200] })],
    show: (observed) =>
      causesAboveFirstWrite(observed, 'Without the commit phase', [preparedRow], 'slot 1'),
    waits: 'the new view',
    until: ({ L, A, B }) => [L, A, B].every(({ committed }) => committed > 0),
    settles: true,
    result: ({ A, C }) =>
      firstCommittedWrite(C) === 'pizza' && firstCommittedWrite(A) === 'soup'
        ? '{C} has committed pizza, which nobody else had prepared. {L}, {A} and {B} have committed soup in the same slot: the logs contradict each other.'
        : unexpectedOutcome('Slot 1 has no two committed commands.'),
  },
  {
    title: 'Three phases',
    cluster: preparedByOne,
    caption: 'Now PBFT has its commit phase: a replica waits for three COMMIT votes.',
    acts: [roleAct('C', 'Play the same steps again', { play: [0, 1_200] })],
    show: (observed) =>
      causesAboveFirstWrite(
        observed,
        'With the commit phase',
        [preparedRow, commitCountRow],
        'slot 1',
      ),
    waits: 'the new view',
    until: ({ L, A, B }) => [L, A, B].every(({ committed }) => committed > 0),
    result: ({ A, C }) =>
      C.committed === 0 && firstCommittedWrite(A) === 'soup'
        ? '{C} had too few COMMIT votes, and never executed pizza. {L}, {A} and {B} have committed soup, and that contradicts nobody.'
        : unexpectedOutcome('Slot 1 has another command than soup.'),
  },
];

/** Under each replica: the commits that it has, up to a quorum, and then its slot. */
function commitsAboveSlot(observed: ObservedCluster): StepPicture {
  const needed = byzantineQuorum(observed.seats);
  const commits = Array.from({ length: needed }, (_, i): SeatRow => ({
    label: `vote ${i + 1}`,
    cellOf: (one) => {
      const vote = votesHeldBy(observed, one)[i];
      return vote ? textCell(vote.sender.name) : textCell('', 'missing');
    },
  }));
  const slots = logSeatRows(observed, { place: 'slot', rowsMax: 1 }).map((row): SeatRow => ({
    ...row,
    cellOf: (one) => {
      const cell = row.cellOf(one);
      return cell && markedCell(cell, cell.state === 'done');
    },
  }));
  return {
    hasWaits: false,
    panels: [seatTable(`${needed} votes needed`, [...commits, ...slots], logsTable(observed).key)],
  };
}

export const onlyOneSawItLesson: Lesson = {
  id: 'only-one-saw-it',
  title: 'Only one saw it happen',
  subject: 'View change in PBFT',
  chapter: 8,
  minutes: 10,
  goal: 'Follow a view change of PBFT after only one replica has committed a command.',
  assumes: ['one-liar'],
  notes: {
    belief: 'Once a command is prepared, a replica could execute it.',
    talk: 'Suppose that only one replica had prepared pizza, and executed it at once. What could the next primary know?',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Execute',
      cluster: { protocol: 'pbft', seats: 4, profile: 'lecture' },
      caption: 'A replica that has prepared a slot sends a second vote, to commit it.',
      acts: [
        roleAct('C', 'Stop sending', { links: 'all', cut: 'out' }),
        asSimultaneousAct(
          roleAct(
            'L',
            'Stop receiving, write pizza',
            { links: 'all', cut: 'in' },
            putAction('lunch', 'pizza'),
          ),
        ),
      ],
      show: commitsAboveSlot,
      waits: 'somebody to execute pizza',
      until: (observed) =>
        allHaveLunch([observed.C], 'pizza') &&
        [observed.A, observed.B].every((one) => votesHeldBy(observed, one).length >= 2) &&
        observed.stillSeconds >= 1,
      recap: 'One commits',
      result: ({ L, A, B }) =>
        [L, A, B].some(({ committed }) => committed > 0)
          ? unexpectedOutcome('Others have committed pizza too.')
          : 'Only {C} has committed pizza. {A} and {B} have only two of the three votes that they need.',
    },
    {
      title: 'Crash',
      ask: {
        given: '{C} will crash. Nobody else knows that it has committed pizza in slot 1.',
        text: 'What will the next primary put there?',
        answers: ['A command of its own choice.', 'Nothing at all.', 'Pizza, as before.'],
        right: 2,
        why: '{C} committed pizza only after a quorum had prepared it. So every new primary hears of pizza from one of them.',
      },
      acts: [roleAct('C', 'Crash', crashAction)],
      show: commitsAboveSlot,
      waits: 'a view change',
      until: ({ A, B, C }) => !isReplicaUp(C) && A.term > 0 && B.term > 0,
    },
    {
      title: 'New view',
      caption: 'A new primary begins a new view. That needs three replicas.',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: (observed) => ({
        panels: [logsTable(observed, { place: 'slot', era: 'view', mark: ['pizza'], rowsMax: 1 })],
      }),
      waits: 'slot 1 to be committed',
      until: ({ L, A, B }) => [L, A, B].every(({ committed }) => committed > 0),
      settles: true,
      recap: 'The others follow',
      result: ({ A }) =>
        A.log[0]?.includes('pizza')
          ? `{C} has crashed. In view ${A.terms[0]}, {L}, {A} and {B} have committed pizza in the same slot.`
          : unexpectedOutcome('Slot 1 has another command.'),
    },
    ...commitPhaseSteps,
  ],
  verdict:
    'This is what the second vote is for: whatever one replica commits, the next primary must propose again.',
};
