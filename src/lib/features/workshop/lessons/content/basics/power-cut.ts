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
  type LessonStep,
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
import { seatTable } from '../../scenes/tables.ts';

/** A table with three rows for each replica: before its crash, the crash, and after its restart. */
function throughTheOutage({ A, historyOf }: ObservedCluster): StepPicture {
  function storyOf(one: ReportedReplica) {
    const reports = historyOf(one).map(({ replica }) => replica);
    const crash = reports.findLastIndex(({ condition }) => condition === 'crashed');
    if (crash < 0) return { before: one, hasCrashed: false, after: undefined };
    const before = reports.slice(0, crash).findLast(isReplicaUp);
    return { before, hasCrashed: true, after: reports.slice(crash).find(isReplicaUp) };
  }
  const beforeCell = (one: ReportedReplica) => {
    const { before } = storyOf(one);
    if (!before || countWordInLog(before, 'pizza') === 0) return null;
    return valueCell('pizza', allHaveLunch([before], 'pizza') ? 'done' : 'open');
  };
  const crashCell = (one: ReportedReplica) =>
    storyOf(one).hasCrashed ? textCell('power cut', 'fault') : null;
  const diskCell = (one: ReportedReplica) => {
    const { after } = storyOf(one);
    if (!after || !beforeCell(one)) return null;
    return markedCell(valueCell('pizza', countWordInLog(after, 'pizza') > 0 ? 'plain' : 'lost'));
  };
  const rows = [
    { label: 'in memory', cellOf: beforeCell },
    { label: 'then', cellOf: crashCell },
    { label: 'from disk', cellOf: diskCell },
  ];
  const isWrong = A.commands.at(-1) === 'get lunch' && A.answer?.value === null;
  return { hasRing: false, panels: [seatTable('', rows)], facts: answerFact(A, { isWrong }) };
}

const write: Omit<LessonStep, 'caption'> = {
  title: 'Write',
  acts: [writeLunchAct('A', 'pizza')],
  show: throughTheOutage,
  waits: 'each replica to show its data',
  until: ({ all, isAnswered }) => isAnswered && allHaveLunch(all, 'pizza'),
};
const outage: LessonStep = {
  title: 'Crash',
  caption: 'All three have committed pizza.',
  acts: [asSimultaneousAct(roleAct('all', 'Cut the power', crashAction))],
  show: throughTheOutage,
  waits: 'three crashes',
  until: ({ all }) => !all.some(isReplicaUp),
};
const read: LessonStep = {
  title: 'Read',
  acts: [
    roleAct('A', 'Restart, and read', restartAction, getAction('lunch')),
    roleAct(['L', 'B'], 'Restart', restartAction),
  ].map(asSimultaneousAct),
  show: throughTheOutage,
  waits: 'an answer',
  until: ({ A, all }) => A.answer !== null && all.every(isReplicaUp),
};

export const powerCutLesson: Lesson = {
  id: 'power-cut',
  title: 'Power cut',
  subject: 'Durability',
  chapter: 3,
  minutes: 6,
  goal: 'Find out what a write needs to survive a power cut of all replicas.',
  assumes: ['one-list'],
  notes: {
    belief: 'A majority said yes, so the data is safe.',
    talk: 'Which parts between a program and its disk can say “stored” too early?',
  },
  steps: [
    {
      ...write,
      cluster: { protocol: 'raft', seats: 3, bug: 'entries-not-persisted' },
      caption: 'These replicas keep entries only in memory.',
      ask: {
        given:
          'To be faster, three replicas say “stored” while an entry is only in their memory. They commit pizza. Then the power fails.',
        text: 'Where is pizza afterwards?',
        answers: ['On all three.', 'Only on the leader.', 'On none of the three.'],
        right: 2,
        why: 'A majority helps only if its members remember what they have called stored.',
        situation: { will: { A: 'write pizza, then lose power', all: 'lose power' } },
      },
    },
    outage,
    {
      ...read,
      settles: true,
      recap: 'Only in memory',
      result: ({ A }) =>
        A.answer?.value === null
          ? 'Pizza was committed, but only in memory. After the power cut, pizza is lost: {A} read that there is no lunch.'
          : unexpectedOutcome(`{A} read ${A.answer?.value}.`),
    },
    {
      ...write,
      cluster: { protocol: 'raft', seats: 3 },
      caption:
        'Now each replica waits until its disk has the entry, before it says “stored”. Programs do that with fsync.',
    },
    outage,
    {
      ...read,
      recap: 'Disk first',
      result: ({ A }) =>
        A.answer?.value === 'pizza'
          ? 'This time, all three got pizza back from their disks. {A} read pizza after the same power cut.'
          : unexpectedOutcome('Pizza is lost.'),
    },
  ],
  verdict:
    'If data must survive a power cut of all replicas, each must write to its disk first, and answer afterwards.',
};
