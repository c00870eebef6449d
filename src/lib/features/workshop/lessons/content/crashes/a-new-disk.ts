import {
  roleAct,
  allHaveLunch,
  crashAction,
  writeLunchAct,
  restartAction,
  asSimultaneousAct,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { catchUpPicture, mayVoteRow } from '../../scenes/recovery.ts';
import type { StepPicture } from '../../scenes/step-picture.ts';
import { logSeatRows, seatTable } from '../../scenes/tables.ts';

/**
 * Draws which replicas have the write "pizza" in their logs, and which of them may vote.
 * @param behind the replica that lacks the write at first
 */
function logsAndVoters(observed: ObservedCluster, behind: ReportedReplica): StepPicture {
  const logs = logSeatRows(observed)
    .filter(({ cellOf }) => observed.all.some((one) => cellOf(one)?.text === 'pizza'))
    .map((row) => ({ ...row, label: 'log' }));
  return catchUpPicture(observed, seatTable('', [...logs, mayVoteRow(observed)]), behind, 'pizza');
}

export const aNewDiskLesson: Lesson = {
  id: 'a-new-disk',
  title: 'A new disk',
  subject: 'Disk loss in Raft',
  chapter: 5,
  minutes: 6,
  goal: 'Find out what a Raft replica may do after it has lost its disk.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'A replica that lost its disk is only behind.',
    talk: 'Raft trusts its disks, and has no way to recover a lost one. Viewstamped Replication has one: see “Back without its memory”. What would the replica have to ask the others?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'raft', seats: 3, hasNewcomer: true },
      acts: [roleAct('B', 'Crash', crashAction), asSimultaneousAct(writeLunchAct('L', 'pizza'))],
      show: (observed) => logsAndVoters(observed, observed.B),
      waits: 'pizza to be committed',
      until: ({ L, A }) => allHaveLunch([L, A], 'pizza'),
    },
    {
      title: 'Wipe',
      ask: {
        given: 'Only {L} and {A} have pizza. {A} will lose its disk, with its log and its votes.',
        text: 'In Raft, may {A} simply vote again afterwards?',
        answers: [
          'Yes, as soon as it has caught up.',
          'Yes, but only for the old leader.',
          'No, only as a new member.',
        ],
        right: 2,
        why: '{A} could vote twice in one term. Or it could elect {B}, and pizza would be lost.',
        situation: { will: { A: 'lose its disk' } },
      },
      acts: [
        roleAct('B', 'Restart', restartAction),
        asSimultaneousAct(roleAct('A', 'Wipe the disk', crashAction, { control: 'restartWiped' })),
      ],
      show: (observed) => logsAndVoters(observed, observed.B),
      waits: 'the disk to be gone',
      until: ({ A, B }) => A.condition === 'wiped' && allHaveLunch([B], 'pizza'),
      settles: true,
      recap: 'The disk is lost',
      result: () =>
        '{A} has lost pizza with its disk, and does not vote. {B} has got pizza from {L}.',
    },
    {
      title: 'Afterwards',
      caption: '{Z} is new here, and has never voted.',
      acts: [roleAct('Z', 'Take the seat', { voters: ['L', 'B', 'Z'] })],
      show: (observed) => logsAndVoters(observed, observed.Z),
      waits: 'the new voter',
      until: ({ L, B, Z, events, names }) =>
        [L, B].every(({ voters }) => names(voters).includes(Z.name)) &&
        allHaveLunch([Z], 'pizza') &&
        events('membershipChanged').some(({ ids }) => ids.length > 0),
      recap: 'A new member',
      result: () =>
        '{Z} has got pizza, and votes now in the place of {A}. Instead of a long log, it would get a snapshot: a copy of the state.',
    },
  ],
  verdict:
    'Without its disk, a Raft replica has forgotten its votes and entries. It must join as a new member, and get the log before voting.',
};
