import { lyingDisk } from '#protocols/shared/contract/disk-fault.ts';
import {
  roleAct,
  allHaveLunch,
  countWordInLog,
  crashAction,
  getAction,
  isReplicaUp,
  writeLunchAct,
  restartAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import {
  answerFact,
  markedCell,
  textCell,
  valueCell,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { hasEverCommitted, seatTable } from '../../scenes/tables.ts';

/** The log index of the write "pizza". `undefined` while the replica starts, because its report is then stale. */
const pizzaIndexOf = ({ log, indexes, condition }: ReportedReplica): number | undefined =>
  condition === 'starting' ? undefined : indexes[log.findIndex((one) => one.includes('pizza'))];
const isInMemory = (one: ReportedReplica): boolean =>
  one.condition !== 'crashed' && pizzaIndexOf(one) !== undefined;
function isOnDisk(one: ReportedReplica): boolean {
  const index = pizzaIndexOf(one);
  return index !== undefined && index <= (one.storedIndex ?? index);
}

/** Draws which replicas have the write "pizza" in memory and on disk, and which have lost a copy. */
function copiesPicture(observed: ObservedCluster): StepPicture {
  const { L, B, historyOf } = observed;
  function copyOf(one: ReportedReplica, has: (then: ReportedReplica) => boolean) {
    const isCommitted = hasEverCommitted(observed, one, pizzaIndexOf(one) ?? Infinity);
    if (has(one)) return valueCell('pizza', isCommitted ? 'done' : 'open');
    if (one.condition === 'starting') return null;
    const had = historyOf(one).some(({ atMs, replica }) => atMs === 0 && has(replica));
    return had ? valueCell('pizza', 'lost') : null;
  }
  function diskOf(one: ReportedReplica) {
    const copy = copyOf(one, isOnDisk);
    if (copy) return markedCell(copy);
    return isInMemory(one)
      ? markedCell({ ...textCell('nothing', 'fault'), note: 'says “stored”' })
      : textCell('nothing', 'missing');
  }
  const rows = [
    { label: 'memory', cellOf: (one: ReportedReplica) => copyOf(one, isInMemory) },
    { label: 'disk', cellOf: diskOf },
  ];
  const isWrong = L.answer !== null && B.answer?.value === null;
  return {
    panels: [seatTable('', rows)],
    facts: [...answerFact(L, { isWrong }), ...answerFact(B, { isWrong })],
  };
}

export const theDiskThatLiedLesson: Lesson = {
  id: 'the-disk-that-lied',
  title: 'The disk that lied',
  subject: 'Durability and fsync',
  chapter: 13,
  minutes: 7,
  goal: 'Find out what a majority is worth if one disk says “stored” too early.',
  assumes: ['power-cut'],
  notes: {
    belief: 'With three copies, one bad disk cannot lose data.',
    talk: 'Does your database call fsync before it answers? Do its disks obey? How would you test that?',
  },
  more: { title: 'The same, message by message', href: '#/scenarios/raft/lying-disk' },
  steps: [
    {
      title: 'Write',
      recap: 'Before the crashes',
      // With a faster timing profile, a short stall causes an election, and the lying disk forgets that term too.
      cluster: { protocol: 'raft', seats: 3, profile: 'lecture' },
      ask: {
        given:
          'One of three disks lies: it says “stored”, but keeps the write in memory. All replicas follow Raft.',
        text: 'Can crashes lose a committed write?',
        answers: [
          'No. Two of three disks are good.',
          'Only for a while.',
          'Yes, and it never comes back.',
        ],
        right: 2,
        why: 'Two majorities may share only one replica. If that one forgets, the second majority knows nothing of the first.',
        situation: { will: { A: 'get a lying disk', L: 'write pizza' } },
      },
      acts: [
        roleAct('A', 'Make your disk lie', { device: { disk: lyingDisk } }),
        roleAct('B', 'Crash', crashAction),
        asSimultaneousAct(writeLunchAct('L', 'pizza')),
      ],
      show: copiesPicture,
      waits: 'pizza to be committed',
      until: ({ L, A }) => L.answer !== null && allHaveLunch([L, A], 'pizza'),
      result: ({ A, B }) =>
        A.disk === 'lying' && countWordInLog(B, 'pizza') === 0
          ? 'Pizza is committed, and acknowledged to {L}. But {A} has it only in memory.'
          : unexpectedOutcome('Pizza is on two good disks.'),
    },
    {
      title: 'Power cut',
      acts: [roleAct(['L', 'A'], 'Crash', crashAction)],
      show: copiesPicture,
      waits: 'two crashes',
      until: ({ all }) => !all.some(isReplicaUp),
    },
    {
      title: 'Read',
      acts: [
        roleAct('A', 'Restart', restartAction),
        roleAct('B', 'Restart, and read', restartAction, getAction('lunch')),
      ],
      show: copiesPicture,
      waits: 'an answer',
      until: ({ B, leader }) => B.answer !== null && leader !== undefined,
      result: ({ B }) =>
        B.answer?.value === null
          ? '{B} read that there is no lunch. Only the disk of {L} still holds pizza.'
          : unexpectedOutcome('{B} has found the lunch.'),
    },
    {
      title: 'Return',
      recap: 'After them',
      caption: 'A replica takes over the log of a newer leader.',
      acts: [roleAct('L', 'Restart', restartAction)],
      show: copiesPicture,
      waits: '{L} to catch up',
      until: ({ L, leader }) =>
        isReplicaUp(L) && L.term === leader?.term && L.committed === leader.committed,
      settles: true,
      result: ({ L }) =>
        countWordInLog(L, 'pizza') === 0
          ? '{L} is back, and has removed the last copy of pizza. The committed write is gone.'
          : unexpectedOutcome('{L} still has pizza.'),
    },
  ],
  realCase: {
    text: 'In 2025, Jepsen tested NATS JetStream, which uses Raft. By default it acknowledged writes before it had flushed them to disk. One crash of an operating system, together with delays or pauses, lost committed writes. Kafka copies its topics without Raft. Its makers describe a similar loss: the last replica that is in sync crashes, and loses what it has not flushed.',
    systems: [
      {
        product: 'NATS',
        version: '2.12.1',
        setting:
          'By default, “sync_interval” flushes every two minutes. With “always”, a server flushes each write before it acknowledges it, and is much slower.',
      },
      {
        product: 'Kafka',
        version: '4.0',
        setting:
          'KIP-966 addresses that loss, and “eligible.leader.replicas.version=1” switches its first part on. Since 4.1, that is the default of new clusters.',
      },
    ],
    model:
      'There the software put off the flush; here the disk does, and it never flushes by itself. We also choose the worst order of crashes.',
    sources: [
      { title: 'Jepsen: NATS 2.12.1', href: 'https://jepsen.io/analyses/nats-2.12.1' },
      { title: 'NATS: JetStream', href: 'https://docs.nats.io/nats-concepts/jetstream' },
      {
        title: 'Kafka: KIP-966',
        href: 'https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas',
      },
      {
        title: 'Kafka 4.1: Eligible Leader Replicas',
        href: 'https://kafka.apache.org/41/operations/eligible-leader-replicas',
      },
    ],
  },
  verdict:
    'Raft tolerates replicas that stop, but not one that forgets what it has called stored. One lying disk can lose a committed write.',
};
