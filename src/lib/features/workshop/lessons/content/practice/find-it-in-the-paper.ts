import {
  roleAct,
  allHaveLunch,
  crashAction,
  hasReportedEvent,
  healAction,
  writeLunchAct,
  restartAction,
  asSimultaneousAct,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { catchUpPicture } from '../../scenes/recovery.ts';
import {
  markedCell,
  seatFacts,
  textCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { logSeatRows, logsTable, seatTable } from '../../scenes/tables.ts';

const hasRefusedOlderLog = ({ notes }: ReportedReplica): boolean =>
  notes.some(({ note, reason }) => note === 'voteRefused' && reason === 'log-behind');

/** Draws the refused vote. The ring is hidden, because its cut link would look like the reason for the refusal. */
function requestAndRefusal(observed: ObservedCluster): StepPicture {
  const { A, B } = observed;
  const logs = logSeatRows(observed, { rowsMax: 1 }).map(({ cellOf }): SeatRow => ({
    label: 'log',
    cellOf: (one) => cellOf(one) ?? textCell('no pizza', 'missing'),
  }));
  const refusal = markedCell({ ...textCell('No, {B}!', 'fault'), note: 'my log is newer' });
  return {
    hasRing: false,
    panels: [seatTable('', logs)],
    facts: [
      ...seatFacts([B], (one) => hasReportedEvent(one, 'preVoteStarted'), textCell('Vote for me?')),
      ...seatFacts([A], hasRefusedOlderLog, refusal),
    ],
  };
}

export const findItInThePaperLesson: Lesson = {
  id: 'find-it-in-the-paper',
  title: 'Find it in the paper',
  subject: 'Reading the Raft paper',
  chapter: 15,
  minutes: 4,
  goal: 'Match a rule of the Raft paper with an event in a running cluster.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'The leader protects the committed entries.',
    talk: 'Read §5.4.1 of the Raft paper. Which two things does a voter compare, and in which order? In a room, “Steps” under “Details” names the rule behind other events too.',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'raft', seats: 3 },
      acts: [roleAct('B', 'Crash', crashAction), asSimultaneousAct(writeLunchAct('L', 'pizza'))],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'a commit',
      until: ({ L, A }) => allHaveLunch([L, A], 'pizza'),
    },
    {
      title: 'Ask',
      ask: {
        given:
          '§5.4.1 of Raft’s paper: every leader has all committed entries. {L} will crash. {B} lacks pizza, and wants votes.',
        text: 'Which event shows this rule?',
        answers: [
          '{B} wins, and then fetches pizza.',
          '{A} refuses: it has voted already.',
          '{A} refuses: its own log is the newer one.',
        ],
        right: 2,
        why: 'A new leader never fetches entries. But every majority has a voter with pizza.',
        situation: { will: { L: 'crash', B: 'ask for votes' } },
      },
      caption: '{A} must not win first.',
      acts: [
        roleAct('L', 'Crash', crashAction),
        roleAct('A', 'Stop sending', { links: 'B', cut: 'out' }),
        asSimultaneousAct(roleAct('B', 'Restart', restartAction)),
      ],
      show: requestAndRefusal,
      waits: 'a refusal',
      until: ({ A, B }) => hasRefusedOlderLog(A) && hasReportedEvent(B, 'preVoteStarted'),
      settles: true,
      result: () => '{A} refuses to vote for {B}, whose log lacks pizza.',
    },
    {
      title: 'Elect',
      acts: [roleAct('A', 'Heal the links', healAction)],
      show: (observed) => catchUpPicture(observed, logsTable(observed), observed.B, 'pizza'),
      waits: 'a leader',
      until: ({ B, leader }) => leader !== undefined && allHaveLunch([B], 'pizza'),
      result: ({ leader }) => `${leader?.name} leads, and {B} has got pizza from ${leader?.name}.`,
    },
  ],
  realCase: {
    text: 'You can find this rule in real code too. In the Raft library of etcd, it is the function “isUpToDate”. It compares the terms of the last entries first, and then their indexes. Kafka copies its topics without Raft, and lets an operator give up the matching rule.',
    systems: [
      {
        product: 'etcd',
        version: '3.5',
        setting: 'No setting switches this check off. A replica whose log is behind gets no vote.',
      },
      {
        product: 'Kafka',
        version: '2026',
        setting:
          'With “unclean.leader.election.enable=true”, a replica that is behind may lead if no better one runs. The topic is available again, but can lose committed messages.',
      },
    ],
    model:
      'Our replicas first ask whether they could win. This pre-vote is not in the paper, and it makes the same check.',
    sources: [
      { title: 'etcd: isUpToDate', href: 'https://github.com/etcd-io/raft/blob/main/log.go' },
      {
        title: 'Kafka: KIP-1275, on unclean recovery',
        href: 'https://cwiki.apache.org/confluence/display/KAFKA/KIP-1275:+New+command+line+tool+for+unclean+recovery',
      },
    ],
  },
  verdict:
    'This is the election restriction of §5.4.1: a voter refuses a candidate whose log is behind its own. So every leader has all committed entries.',
};
