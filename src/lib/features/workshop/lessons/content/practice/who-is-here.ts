import {
  roleAct,
  cutOffAction,
  healAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ReportedReplica,
  type ObservedCluster,
} from '../../lesson.ts';
import { memberMentionOf } from '../../lesson-run.ts';
import { printClientAction, hasLiveSession } from '../../applications/printer-helpers.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { beforeStep } from '../../scenes/recovery.ts';
import { markedCell, textCell, type StepPicture } from '../../scenes/step-picture.ts';

const seenBy = ({ printClient }: ReportedReplica): number => printClient?.sessions.length ?? 0;

/**
 * Compares the cluster's live sessions with those in B's watch, and marks the differences. After a partition, it also
 * shows what the watch had while B was cut off.
 * @param absent how a replica without a session is drawn
 */
function sessionsPicture(observed: ObservedCluster, absent: 'missing' | 'lost'): StepPicture {
  const { B, all } = observed;
  const isLive = (one: ReportedReplica): boolean => hasLiveSession(observed, one);
  const watchOf =
    ({ printClient }: ReportedReplica) =>
    ({ name }: ReportedReplica): boolean =>
      printClient?.sessions.map(memberMentionOf).includes(name) ?? false;
  const rowOf = (label: string, has: typeof isLive, other: typeof isLive) => ({
    label,
    cells: all.map((one) =>
      markedCell(textCell(one.name, has(one) ? 'done' : absent), has(one) !== other(one)),
    ),
  });
  const before = beforeStep(observed, B);
  const wasCutOff = before.cutTo.length > 0;
  const rows = [
    rowOf('Sessions in the cluster', isLive, watchOf(B)),
    ...(wasCutOff ? [rowOf('{B}’s watch, while cut off', watchOf(before), watchOf(B))] : []),
    rowOf('What {B}’s watch shows now', watchOf(B), wasCutOff ? watchOf(before) : isLive),
  ];
  return { panels: [tallyPanel('', rows)] };
}

export const whoIsHereLesson: Lesson = {
  id: 'who-is-here',
  title: 'Who is here?',
  subject: 'Sessions and watches',
  chapter: 11,
  minutes: 5,
  goal: 'Keep a list of who is alive, and see how a change of it reaches everybody.',
  assumes: ['dead-or-slow'],
  notes: {
    belief: 'If my watch tells me nothing, nothing has changed.',
    talk: 'A load balancer watches such a list of services. What does it do while it is cut off? How could it notice? Afterwards, open the printer under Room, and let people really lock their phones.',
  },
  steps: [
    {
      title: 'Arrive',
      cluster: { protocol: 'raft', seats: 5, seatsMax: 7, printer: 'lock' },
      caption:
        'A session is a key that a phone renews every 3 s. A watch reports the changes of these keys.',
      acts: [roleAct('all', 'Open your session', printClientAction({ type: 'openSession' }))],
      show: (observed) => sessionsPicture(observed, 'missing'),
      waits: 'all sessions',
      until: ({ board, all, seats }) =>
        board.here.length === seats && all.every((one) => seenBy(one) === seats),
    },
    {
      title: 'Vanish',
      recap: 'While cut off',
      ask: {
        given:
          'A session ends after 12 s without a renewal. {A} will fall asleep, and {B} will be cut off.',
        text: 'Whom does the watch of {B} then show?',
        answers: ['Nobody at all.', 'Only {B}.', 'Everybody but {A}.', 'Everybody.'],
        right: 3,
        why: 'A watch tells what its own replica commits. A replica that is cut off commits nothing, so nothing seems to change.',
      },
      acts: [
        asSimultaneousAct(roleAct('A', 'Fall asleep', { control: 'pause' })),
        asSimultaneousAct(roleAct('B', 'Cut all links', cutOffAction)),
      ],
      show: (observed) => sessionsPicture(observed, 'lost'),
      waits: 'two sessions to end',
      until: (observed) =>
        observed.seconds >= 2 &&
        !hasLiveSession(observed, observed.A) &&
        !hasLiveSession(observed, observed.B),
      settles: true,
      result: ({ B, seats }) =>
        seenBy(B) === seats
          ? `The sessions of {A} and {B} have ended. But the watch of {B} still shows all ${seats}.`
          : unexpectedOutcome('The watch of {B} did not stay as it was.'),
    },
    {
      title: 'Return',
      recap: 'After healing',
      caption: 'A phone that finds its session ended opens a new one.',
      acts: [roleAct('B', 'Heal the links', healAction)],
      show: (observed) => sessionsPicture(observed, 'lost'),
      waits: 'the session of {B}',
      until: (observed) =>
        hasLiveSession(observed, observed.B) && seenBy(observed.B) === observed.board.here.length,
      result: (observed) =>
        hasLiveSession(observed, observed.A)
          ? unexpectedOutcome('{A} still has a session.')
          : '{B} is back, and its watch has caught up: only {A} has no session.',
    },
  ],
  more: { title: 'Try the printer', href: '#/printer' },
  realCase: {
    text: 'Services announce themselves in this way. In etcd, a key can belong to a lease. In ZooKeeper, an ephemeral node belongs to a session. When the lease or the session ends, the cluster deletes the key or the node. But the watches of the two promise different things.',
    systems: [
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'A watch skips no change while the history is kept, but can be late for any time. Only with “WithRequireLeader” does it report that its member is cut off.',
      },
      {
        product: 'ZooKeeper',
        version: '3.9',
        setting:
          'A standard watch fires once, so a client can miss changes until it sets the next. The client is told when it loses its connection.',
      },
    ],
    model:
      'Our watch is like that of etcd without this option. Our session only resembles theirs: it is an ordinary key, and another program frees it.',
    sources: [
      { title: 'etcd: API guarantees', href: 'https://etcd.io/docs/v3.5/learning/api_guarantees/' },
      {
        title: 'ZooKeeper: Programmer’s Guide',
        href: 'https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html',
      },
    ],
  },
  verdict:
    'Silence ends a session, whatever its cause. Our watch catches up, but it can be late, and does not say so.',
};
