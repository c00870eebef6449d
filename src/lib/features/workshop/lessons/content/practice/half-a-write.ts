import {
  roleAct,
  allHaveLunch,
  isQuiescent,
  countWordInLog,
  crashAction,
  cutOffAction,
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
import { catchUpPicture } from '../../scenes/recovery.ts';
import type { StepPicture } from '../../scenes/step-picture.ts';
import { logsTable } from '../../scenes/tables.ts';

/** Draws the logs with the Zab epoch of each entry. The ring shows the leader's current epoch. */
const oldEntryInNewEpoch = (observed: ObservedCluster): StepPicture => ({
  ...catchUpPicture(observed, logsTable(observed, { era: 'epoch' }), observed.B, 'pizza'),
  era: 'epoch',
});

export const halfAWriteLesson: Lesson = {
  id: 'half-a-write',
  title: 'Half a write in ZooKeeper',
  subject: 'Recovery in Zab',
  chapter: 11,
  minutes: 8,
  goal: 'See what a new leader of Zab does with an unfinished write.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'A write that reached no majority is thrown away. Zab is Raft with other words.',
    talk: 'Suppose that the other two had elected a leader first. What would have happened to the entry with pizza? And why does Raft need a new entry to commit an old one?',
  },
  more: { title: 'Zab’s four phases', href: '#/scenarios/zab/four-phases' },
  steps: [
    {
      // Any replica can win Zab's first election. The first three steps make sure that A wins the next one.
      title: 'Write',
      cluster: { protocol: 'zab', seats: 3 },
      caption: 'These three run Zab, the protocol of ZooKeeper.',
      acts: [roleAct('B', 'Crash', crashAction), asSimultaneousAct(writeLunchAct('L', 'tea'))],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'tea to be committed',
      until: ({ L, A }) => allHaveLunch([L, A], 'tea'),
    },
    {
      title: 'Crash',
      caption: '{L} and {A} have committed tea.',
      acts: [roleAct(['L', 'A'], 'Crash', crashAction)],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'two crashes',
      until: ({ all }) => !all.some(isReplicaUp),
    },
    {
      title: 'Elect',
      ask: {
        given: '{A} and {B} will start again, and elect a leader. {A} has tea, and {B} does not.',
        text: 'Who will lead?',
        answers: [
          'The one that times out first.',
          '{A}, because it has the newest log.',
          '{B}, after it has fetched tea.',
        ],
        right: 1,
        why: 'In this election the replicas compare their logs, and each votes for the newest one that it hears of.',
      },
      acts: [asSimultaneousAct(roleAct(['A', 'B'], 'Restart', restartAction))],
      show: (observed) => catchUpPicture(observed, logsTable(observed), observed.B, 'tea'),
      waits: 'a leader',
      until: ({ B, leader }) => leader !== undefined && allHaveLunch([B], 'tea'),
      settles: true,
      result: ({ A, leader }) =>
        leader === A
          ? '{A} leads, and {B} has got tea from {A}.'
          : unexpectedOutcome(`${leader?.name} leads.`),
    },
    {
      title: 'Half a write',
      caption: 'Zab calls the time of one leader an epoch.',
      acts: [roleAct('A', 'Cut all links, write pizza', cutOffAction, putAction('lunch', 'pizza'))],
      show: (observed) => ({ panels: [logsTable(observed, { mark: ['pizza'] })] }),
      waits: '{A} to give up',
      until: ({ A }) => !A.leads,
      recap: 'Half a write',
      result: ({ A, B }) =>
        countWordInLog(A, 'pizza') > 0 && countWordInLog(B, 'pizza') === 0
          ? {
              text: '{A} is cut off. Only its own log has pizza, so pizza waits.',
              figure: A.log.length,
              isExpected: true,
            }
          : unexpectedOutcome('Pizza is not in the log of {A} alone.'),
    },
    {
      title: 'Next epoch',
      ask: {
        given:
          '{A} will win the next election. Pizza is from an old epoch, and never reached a majority.',
        text: 'What does {A} do with pizza?',
        answers: [
          'It commits it before any new write.',
          'It commits it with the next new write.',
          'It removes it from its own log.',
        ],
        right: 0,
        why: 'A new leader cannot always tell which old entries were committed. So it commits its whole log.',
      },
      acts: [roleAct('A', 'Heal the links', healAction)],
      show: oldEntryInNewEpoch,
      waits: 'pizza to be committed',
      until: (observed) => isQuiescent(observed) && allHaveLunch([observed.A, observed.B], 'pizza'),
      settles: true,
      recap: 'The next epoch',
      result: ({ A, figures }) =>
        A.notes.some(({ note, number }) => note === 'established' && number === figures.at(-1))
          ? `{A} leads epoch ${A.term}, and {B} has got pizza from {A}. So the older pizza is committed, without any new entry.`
          : unexpectedOutcome('{A} did not begin its epoch with the old entry.'),
    },
  ],
  realCase: {
    text: 'Zab orders all writes of ZooKeeper. Its manual says what you have seen: a new leader commits the open proposals of earlier epochs that it has, before it serves. So a write whose client got no answer can still take effect.',
    systems: [
      {
        product: 'ZooKeeper',
        version: '3.9',
        setting:
          'No setting changes this rule, but it relies on the disk. With “forceSync=no”, a server does not wait for its disk, and a power cut can lose the entry.',
      },
    ],
    model:
      'We choose the crashes so that the replica with the entry wins. ZooKeeper relies on TCP to keep messages in order; our links may lose and reorder them.',
    sources: [
      {
        title: 'ZooKeeper: Internals',
        href: 'https://zookeeper.apache.org/doc/current/zookeeperInternals.html',
      },
      {
        title: 'ZooKeeper: Administrator’s Guide',
        href: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html',
      },
    ],
  },
  verdict:
    'A new leader of Zab first copies its log to a majority. That commits its old entries. Only then does it take new writes.',
};
