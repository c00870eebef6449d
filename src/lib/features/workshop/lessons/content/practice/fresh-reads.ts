import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  isAnsweredOrStuck,
  cutOffAction,
  getAction,
  healAction,
  hasNewLeader,
  majorityValue,
  putAction,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { markedCell, textCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';

const priceOf = ({ store }: ReportedReplica): string | undefined => store['price'];
const priceRow = (label: string, price: string | undefined) => ({
  label,
  cells: [price ? valueCell(price) : textCell('none', 'missing')],
});

/** The picture before L has read: the price at the majority, and the price at L. */
export const pricesPicture = ({ L, all }: ObservedCluster): StepPicture => ({
  panels: [
    tallyPanel('', [
      priceRow('Price at the majority', majorityValue(all, priceOf)),
      priceRow('Price at {L}', priceOf(L)),
    ]),
  ],
});

/**
 * Draws the price that the majority stores, and the results of two reads by replica L. The second is a quorum read.
 * @param place the index of the first read among L's commands
 * @param label the label of the first read
 */
export function readsPicture(observed: ObservedCluster, place: number, label: string): StepPicture {
  const { L, all } = observed;
  if (L.commands.length <= place) return pricesPicture(observed);
  const price = majorityValue(all, priceOf);
  const reads = [label, '{L} asks a majority'].slice(0, L.commands.length - place);
  const rows = reads.map((label, i) => {
    const answer = L.answers[place + i];
    if (!answer) return { label, cells: [textCell('waits', 'waits')] };
    const value = answer.value ?? 'none';
    const read = value === price ? valueCell(value, 'done') : textCell(`old: ${value}`, 'fault');
    const cell = markedCell(read, i === 1 || !L.answer);
    const time = textCell(seconds(answer.ms), answer.ms < 1_000 ? 'plain' : 'waits');
    // The row shows the latency first, and then the answer.
    return { label, cells: [time, cell] };
  });
  return { panels: [tallyPanel('', [priceRow('Price at the majority', price), ...rows])] };
}

/** The step that raises the price while L is cut off. The lesson *Reading without asking* uses it too. */
export const raisePriceStep: LessonStep = {
  title: 'Write',
  caption: 'The others have a new leader.',
  acts: [roleAct('A', 'Write price = 99', putAction('price', '99'))],
  show: pricesPicture,
  waits: 'a commit',
  until: ({ A }) => A.answer !== null,
};

const showReads = (observed: ObservedCluster): StepPicture =>
  readsPicture(observed, 1, '{L} reads its own copy');

export const freshReadsLesson: Lesson = {
  id: 'fresh-reads',
  title: 'How fresh is your read?',
  subject: 'Read consistency in etcd',
  chapter: 11,
  minutes: 6,
  goal: 'Compare two ways to read, and what each of them promises.',
  assumes: ['both-sides'],
  notes: {
    belief: 'The leader always knows the newest value.',
    talk: 'By default, a read of etcd asks a majority. Even that answer can be old by the time it is used. So why is “read who holds the lock, then write the file” never safe? What must the file’s server check?',
  },
  more: { title: 'A third way: the lease', href: '#/lessons/the-slow-clock' },
  steps: [
    {
      title: 'Cut',
      cluster: { protocol: 'raft', seats: 5 },
      ask: {
        given:
          'The leader {L} will be cut off. The others will change a price. Then {L} will read it.',
        text: 'Which read can give the old price?',
        answers: [
          'A read that asks a majority.',
          'A read from its own copy.',
          'Both of these reads.',
        ],
        right: 1,
        why: 'One replica cannot know what it has missed, but a majority does. A read that is never old is called linearizable.',
        situation: {
          apart: ['A', 'B', 'C', 'D'],
          will: { L: 'read the price', A: 'change the price' },
        },
      },
      acts: [roleAct('L', 'Write, then cut all links', putAction('price', '10'), cutOffAction)],
      show: pricesPicture,
      waits: 'a new leader',
      until: hasNewLeader,
    },
    raisePriceStep,
    {
      title: 'Read',
      recap: 'While cut off',
      caption: 'One read asks nobody, and one asks a majority.',
      acts: [roleAct('L', 'Read twice', getAction('price', 'local'), getAction('price', 'index'))],
      show: showReads,
      waits: 'two answers',
      until: isAnsweredOrStuck,
      result: ({
        L: {
          answers: [, own, asked],
        },
      }) =>
        own?.value === '10' && !asked
          ? 'The copy of {L} gave the old price 10 at once. The other read still waits.'
          : unexpectedOutcome('The copy of {L} did not give the old price.'),
    },
    {
      title: 'Heal',
      recap: 'After healing',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: showReads,
      waits: 'the second answer',
      until: ({ L }) => L.answer !== null,
      settles: true,
      result: ({ L: { answer } }) =>
        answer?.value === '99'
          ? `The read that asks a majority took ${seconds(answer.ms)}, but gave the new price 99.`
          : unexpectedOutcome('The second read did not give the new price.'),
    },
  ],
  realCase: {
    text: 'etcd and ZooKeeper both order all writes with a majority. But their reads have opposite defaults: a read of etcd is linearizable, and one of ZooKeeper can be old.',
    systems: [
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'By default, a read asks a majority. With the option “serializable” (“--consistency=s”), one member answers from its own copy.',
      },
      {
        product: 'ZooKeeper',
        version: '3.9',
        setting: 'The server of the client answers from its own copy, without asking a majority.',
      },
    ],
    model:
      'Our read waits until the network heals. A real client usually gives up after a timeout, or tries another server.',
    sources: [
      { title: 'etcd: API guarantees', href: 'https://etcd.io/docs/v3.5/learning/api_guarantees/' },
      {
        title: 'ZooKeeper: Internals',
        href: 'https://zookeeper.apache.org/doc/current/zookeeperInternals.html',
      },
    ],
  },
  verdict:
    'A read from one copy is fast, but may be old. Asking a majority makes it linearizable, but it may wait.',
};
