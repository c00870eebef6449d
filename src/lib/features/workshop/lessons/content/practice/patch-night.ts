import {
  roleAct,
  isAnsweredOrStuck,
  countWordInLog,
  crashAction,
  isQuiescent,
  isReplicaUp,
  writeLunchAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { majorityRow, writesRow } from '../../scenes/quorums.ts';
import { markedCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';

/**
 * Draws which replicas have the write of `food`, and its outcome. A stopped replica is labelled "crashed", except
 * replica A, which is down for the software update.
 */
function copiesPicture({ L, A, all, seats }: ObservedCluster, food: string): StepPicture {
  const has = (one: ReportedReplica): boolean => isReplicaUp(one) && countWordInLog(one, food) > 0;
  const copies = majorityRow(`Copies of ${food}`, all, has, seats);
  const cells = copies.cells.map((cell) => {
    const away = all.find((one) => one.name === cell.text && !isReplicaUp(one));
    if (!away) return cell;
    return away === A
      ? { ...cell, note: 'update' }
      : { ...cell, state: 'fault' as const, note: 'crashed' };
  });
  // Put the write's status in the row's label. In a cell, the long word “committed” would widen all cells.
  const cell = writesRow(L).cells.find(({ text }) => text === food);
  const write = {
    label: cell ? `The write: ${cell.note}` : 'The write',
    cells: cell ? [markedCell(valueCell(food, cell.state))] : [],
  };
  return { hasRing: false, panels: [tallyPanel('', [{ ...copies, cells }, write])] };
}

export const patchNightLesson: Lesson = {
  id: 'patch-night',
  title: 'Patch night',
  subject: 'Rolling updates',
  chapter: 11,
  minutes: 8,
  goal: 'Choose the size of a cluster that must go on during maintenance.',
  assumes: ['two-are-left'],
  notes: {
    belief: 'Three replicas tolerate one failure, so we can patch at any time.',
    talk: 'How many replicas do your clusters have? How often is one of them in maintenance?',
  },
  steps: [
    {
      title: 'Patch',
      cluster: { protocol: 'raft', seats: 3 },
      ask: {
        given: 'A cluster has three replicas. {A} will be switched off for a planned update.',
        text: 'How many more may fail meanwhile?',
        answers: ['Not a single one.', 'One, as always.', 'Both of the others.'],
        right: 0,
        why: 'The protocol does not care why a replica is away. A planned absence counts as a failure.',
      },
      acts: [
        roleAct('A', 'Switch off', crashAction),
        asSimultaneousAct(writeLunchAct('L', 'pizza')),
      ],
      show: (observed) => copiesPicture(observed, 'pizza'),
      waits: 'a commit',
      until: ({ L }) => L.answer !== null,
    },
    {
      title: 'Failure',
      recap: 'Three: writes stop',
      acts: [roleAct('B', 'Crash', crashAction), asSimultaneousAct(writeLunchAct('L', 'soup'))],
      show: (observed) => copiesPicture(observed, 'soup'),
      waits: 'an answer',
      until: isAnsweredOrStuck,
      settles: true,
      result: ({ L }) =>
        L.answer
          ? unexpectedOutcome('Soup was committed.')
          : '{A} is off for the update, and {B} has crashed. One copy is no majority, so soup waits.',
    },
    {
      title: 'Five',
      recap: 'Five: they go on',
      cluster: { protocol: 'raft', seats: 5 },
      caption: 'The same night with five replicas.',
      acts: [
        roleAct('A', 'Switch off', crashAction),
        roleAct('B', 'Crash', crashAction),
        asSimultaneousAct(writeLunchAct('L', 'soup')),
      ],
      show: (observed) => copiesPicture(observed, 'soup'),
      waits: 'a commit',
      until: isQuiescent,
      result: ({ A, B }) =>
        isReplicaUp(A) || isReplicaUp(B)
          ? unexpectedOutcome('Fewer than two replicas are away.')
          : 'Again {A} and {B} are away. But three copies are a majority, so soup is committed.',
    },
  ],
  realCase: {
    text: 'The manual of ZooKeeper describes this night. Three servers are usually enough, but it suggests five if the service must survive a failure during maintenance.',
    systems: [
      {
        product: 'ZooKeeper',
        version: '3.9',
        setting:
          'The number of servers decides. With five, one can be in maintenance while another fails.',
      },
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'Five members tolerate two failures. To replace a dead one of three, remove it first: a fourth member would raise the quorum to three.',
      },
    ],
    model:
      'Our update is only a crash. In a real one, replicas of two versions must also work together.',
    sources: [
      {
        title: 'ZooKeeper: Administrator’s Guide',
        href: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html',
      },
      { title: 'etcd: FAQ', href: 'https://etcd.io/docs/v3.5/faq' },
    ],
  },
  verdict:
    'A planned absence counts as a failure. To survive one more during maintenance, a cluster needs five replicas.',
};
