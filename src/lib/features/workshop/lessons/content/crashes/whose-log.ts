import {
  roleAct,
  allHaveLunch,
  crashAction,
  healAction,
  isReplicaUp,
  writeLunchAct,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonAction,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { beforeStep } from '../../scenes/recovery.ts';
import {
  formatLogEntry,
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { logSeatRows, seatTable } from '../../scenes/tables.ts';

const split: LessonAction = { links: ['A', 'B', 'C'], cut: 'both' };

const ordinals = ['1st', '2nd', '3rd', '4th', '5th'];

/** Shows the order in which replicas become primary, above their logs. Turns before the present primary's are over. */
function turnsAboveLogs(observed: ObservedCluster): StepPicture {
  const { leader, names } = observed;
  const turnOf = ({ name, voters }: ReportedReplica) =>
    voters.findIndex((id) => names([id]) === name);
  const turns: SeatRow = {
    label: 'turn to lead',
    cellOf: (one) => {
      const text = ordinals[turnOf(one)] ?? '';
      if (one === leader) return markedCell({ ...textCell(text, 'leads'), note: 'now' });
      const isOver = leader && turnOf(one) < turnOf(leader);
      return isOver ? { ...textCell(text, 'lost'), note: 'over' } : textCell(text);
    },
  };
  const logs = logSeatRows(observed, { rowsMax: 2 }).map((row) => ({ ...row, label: 'log' }));
  return {
    hasWaits: false,
    panels: [seatTable('', [turns, ...logs], [textCell('not committed', 'open')])],
  };
}

/** Draws the logs that the two sides of the partition had before this step. Discarded entries are struck out. */
function competingLogs(observed: ObservedCluster): StepPicture {
  const { L, B, C, D, events, names } = observed;
  const winner = names(events('viewStarted')[0]?.ids);
  const rowOf = (one: ReportedReplica, partner: ReportedReplica) => {
    const { log, terms, committed } = beforeStep(observed, one);
    const hasWon = [one.name, partner.name].includes(winner);
    const cells = log.map((command, i) => {
      const state = i < committed ? 'done' : 'open';
      // Compare the view too: a client resends a lost operation, and the new view may give it the same index.
      const isKept = one.log[i] === command && one.terms[i] === terms[i];
      const cell = valueCell(formatLogEntry(command), isKept ? state : 'lost');
      return hasWon ? markedCell({ ...cell, note: 'wins' }) : cell;
    });
    return { label: `View ${terms.at(-1) ?? 0}: ${one.name}, ${partner.name}`, cells };
  };
  return {
    hasWaits: false,
    panels: [tallyPanel('Logs from the split', [rowOf(L, D), rowOf(B, C)])],
  };
}

export const whoseLogLesson: Lesson = {
  id: 'whose-log',
  title: 'Whose log is it now?',
  subject: 'View change in VR',
  chapter: 6,
  minutes: 8,
  goal: 'Follow a view change, and see how the new primary picks a log.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'The next primary brings its own log, or takes the longest one.',
    talk: 'Why is at least one of any three logs labelled with the view that committed soup? What if a replica took a new label before it had the log?',
    caveat: 'The clients of pizza and cake send them again.',
  },
  steps: [
    {
      title: 'Split',
      cluster: { protocol: 'vr', seats: 5, profile: 'lecture' },
      caption: 'These five run Viewstamped Replication. {L} is the first primary.',
      acts: [
        asSimultaneousAct(
          roleAct('L', 'Cut off the three, write pizza', split, putAction('lunch', 'pizza')),
        ),
        asSimultaneousAct(
          roleAct('D', 'Cut off the three, write cake', split, putAction('lunch', 'cake')),
        ),
      ],
      show: turnsAboveLogs,
      waits: 'a new primary on the larger side',
      until: ({ A, leader }) => leader === A,
      result: ({ L }) =>
        L.log.length === 2 && L.committed === 0
          ? '{L} cannot commit pizza and cake. On the larger side, {A} is the primary now: it is next in turn.'
          : unexpectedOutcome('{L} does not have two operations that wait.'),
    },
    {
      title: 'Write',
      acts: [writeLunchAct('B', 'soup')],
      show: turnsAboveLogs,
      waits: 'soup to be committed',
      until: ({ A, B, C }) => allHaveLunch([A, B, C], 'soup'),
    },
    {
      title: 'Crash',
      caption: 'The larger side has committed soup.',
      acts: [roleAct('A', 'Crash', crashAction)],
      show: turnsAboveLogs,
      waits: 'the others to miss {A}',
      until: ({ A, B, C }) => !isReplicaUp(A) && B.follows === null && C.follows === null,
    },
    {
      title: 'Compare',
      ask: {
        given:
          '{B} and {C} have soup. {L} and {D} have two other operations, from an earlier view.',
        text: 'Which log will the next primary choose?',
        answers: [
          'The one that is longest.',
          'The one from the latest view.',
          'Always the one that it has.',
        ],
        right: 1,
        why: 'A long log from an old view can lack what a later view has committed.',
        situation: { will: { L: 'return', D: 'return' } },
      },
      caption: 'A new primary collects the logs of a majority.',
      acts: [asSimultaneousAct(roleAct(['L', 'D'], 'Heal the links', healAction))],
      show: competingLogs,
      waits: 'a new view',
      until: ({ leader, L, D }) => leader !== undefined && L.committed > 0 && D.committed > 0,
      settles: true,
      result: ({ L, events, names }) =>
        L.log[0]?.includes('soup')
          ? `The log of ${names(events('viewStarted')[0]?.ids)} won: it is shorter, but from a later view. Soup keeps its place.`
          : unexpectedOutcome('Soup is not operation 1.'),
    },
  ],
  verdict:
    'The log from the latest view wins. Only within one view does the longest win. So the chosen log has every committed operation.',
};
