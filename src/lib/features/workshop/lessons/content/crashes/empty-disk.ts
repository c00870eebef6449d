import {
  roleAct,
  allHaveLunch,
  isAnsweredOrStuck,
  countWordInLog,
  crashAction,
  cutOffAction,
  hasReportedEvent,
  healAction,
  isReplicaUp,
  writeLunchAct,
  putAction,
  restartAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { catchUpPicture, mayVoteRow } from '../../scenes/recovery.ts';
import type { StepPicture } from '../../scenes/step-picture.ts';
import { logSeatRows, logsTable, seatTable } from '../../scenes/tables.ts';

function logsAndVoters(observed: ObservedCluster): StepPicture {
  const logs = logSeatRows(observed, { rowsMax: 2 }).map((row) => ({ ...row, label: 'log' }));
  return catchUpPicture(
    observed,
    seatTable('', [...logs, mayVoteRow(observed)]),
    observed.A,
    'pizza',
  );
}

export const emptyDiskLesson: Lesson = {
  id: 'empty-disk',
  title: 'Back without its memory',
  subject: 'Diskless recovery',
  chapter: 6,
  minutes: 7,
  goal: 'See how a replica of Viewstamped Replication comes back without its memory.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'A replica that has lost its memory is only behind.',
    talk: 'Why must the primary be among those who answer? What happens if two of the three lose their memory at once?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'vr', seats: 3, switches: ['memory-only'] },
      caption: 'These three run Viewstamped Replication, with their logs only in memory.',
      acts: [
        roleAct('B', 'Cut all links', cutOffAction),
        asSimultaneousAct(writeLunchAct('L', 'pizza')),
      ],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'pizza to be committed',
      until: ({ L, A }) => allHaveLunch([L, A], 'pizza'),
      result: ({ B }) =>
        countWordInLog(B, 'pizza') === 0
          ? 'Pizza is committed. {B} is cut off, and lacks it.'
          : unexpectedOutcome('{B} has got pizza too.'),
    },
    {
      title: 'Forget',
      caption: 'A replica that crashes forgets its log.',
      acts: [roleAct('A', 'Crash', crashAction), roleAct('L', 'Cut all links', cutOffAction)],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'the crash',
      until: ({ A }) => !isReplicaUp(A),
    },
    {
      title: 'Ask',
      ask: {
        given:
          '{A} will restart with an empty memory. {A} and {B} are two of three, and can talk. {B} will write soup.',
        text: 'What happens while {L} is away?',
        answers: [
          'Soup waits, because {A} does not vote yet.',
          'The two commit soup, as a majority.',
          '{A} copies from {B}; then they commit soup.',
        ],
        right: 0,
        why: 'If {A} voted now, soup could replace pizza. {A} must first hear from the primary.',
        situation: { will: { A: 'restart', B: 'reach {A}, and write' } },
      },
      caption: 'After a restart, a replica asks the others what it has forgotten.',
      acts: [
        roleAct('A', 'Restart', restartAction),
        asSimultaneousAct(
          roleAct('B', 'Heal the links, write soup', healAction, putAction('lunch', 'soup')),
        ),
      ],
      show: logsAndVoters,
      waits: 'an answer',
      until: isAnsweredOrStuck,
      settles: true,
      recap: 'Without the primary',
      result: ({ A, B }) =>
        B.answer || !isReplicaUp(A) || A.log.length > 0
          ? unexpectedOutcome('{A} did not have to wait for {L}.')
          : '{A} has forgotten pizza, and does not vote. So soup waits.',
    },
    {
      title: 'Recover',
      caption: '{A} needs answers from two others. One of them must be the primary.',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: logsAndVoters,
      waits: '{A} to recover',
      until: ({ A, all, leader }) =>
        hasReportedEvent(A, 'memoryRecovered') && leader !== undefined && allHaveLunch(all, 'soup'),
      recap: 'With its answer',
      result: ({ A }) =>
        A.log[0]?.includes('pizza')
          ? '{A} has got pizza back, and votes now.'
          : unexpectedOutcome('Pizza is lost.'),
    },
  ],
  verdict:
    'A replica without its memory votes only after a majority has answered it, including the newest primary. Until then, it counts as crashed.',
};
