import {
  roleAct,
  majorityValue,
  majorityLunch,
  allHaveLunch,
  isQuiescent,
  countWordInLog,
  writeLunchAct,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { lunchOrderTable } from '../../scenes/lunches.ts';
import { markedCell, textCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';

/** The lunch values in a replica's log, in order. A retried command can be in the log twice, but is listed once. */
const lunchesIn = ({ log }: ReportedReplica): readonly string[] => [
  ...new Set(log.flatMap((entry) => /pizza|soup|rice|salad|curry/.exec(entry) ?? [])),
];

/** A picture of the leader's log, and of D's log while asleep and after waking. */
function catchingUp({ L, D, leader = L, historyOf }: ObservedCluster): StepPicture {
  const asleep = historyOf(D).findLast(({ replica }) => replica.condition === 'paused')?.replica;
  const all = lunchesIn(leader);
  const before = lunchesIn(asleep ?? D);
  const fetched = lunchesIn(D).filter((lunch) => !before.includes(lunch));
  const cellsOf = (one: ReportedReplica) => [
    ...lunchesIn(one).map((lunch) =>
      markedCell(valueCell(lunch), one === D && fetched.includes(lunch)),
    ),
    ...all.slice(lunchesIn(one).length).map(() => textCell('', 'missing')),
  ];
  const rows = [
    { label: `Log of ${leader.name}`, cells: cellsOf(leader) },
    ...(asleep ? [{ label: 'Log of {D}, asleep', cells: cellsOf(asleep) }] : []),
    ...(D.condition === 'paused' ? [] : [{ label: 'Log of {D}, awake', cells: cellsOf(D) }]),
  ];
  return {
    panels: [tallyPanel('', rows)],
    arrows: fetched.length > 0 ? [[leader, D, textCell('')]] : [],
  };
}

export const oneListLesson: Lesson = {
  id: 'one-list',
  title: 'One list, many copies',
  subject: 'State machine replication',
  isResumable: true,
  chapter: 1,
  minutes: 5,
  goal: 'See what several replicas do with writes that arrive at the same time.',
  assumes: [],
  notes: {
    belief: 'Replicas copy the result.',
    talk: 'Why does a replica that has slept get the commands, and not only the last lunch? Why must a command never depend on the time or on chance?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'raft', seats: 5, seatsMax: 9 },
      ask: {
        given:
          'Servers can crash, so several replicas keep copies of one list, the log. {A}, {B} and {C} write different lunches at once.',
        text: 'Which lunch will the replicas have?',
        answers: [
          'The one that was pressed first.',
          'The last one in the log.',
          'Each keeps its own.',
        ],
        right: 1,
        why: 'No replica knows who pressed first. The leader chooses one order, and all follow it.',
      },
      caption: 'Each circle is a replica. The three writes start together.',
      acts: [
        writeLunchAct('A', 'pizza'),
        writeLunchAct('B', 'soup'),
        writeLunchAct('C', 'rice'),
      ].map(asSimultaneousAct),
      show: (observed) => ({ panels: [lunchOrderTable(observed)] }),
      waits: 'each replica to show its lunch',
      until: (observed) =>
        isQuiescent(observed) && allHaveLunch(observed.all, majorityLunch(observed)),
      settles: true,
      recap: 'One order',
      result: (observed) => {
        const lunches = majorityValue(observed.all, lunchesIn) ?? [];
        return lunches.length === 3 && lunches.at(-1) === majorityLunch(observed)
          ? `All ${observed.all.length} replicas have ${majorityLunch(observed)}, because every log has the same order: ${lunches.join(', ')}.`
          : unexpectedOutcome('The lunch is not the last of the three in the log.');
      },
    },
    {
      title: 'Sleep',
      acts: [roleAct('D', 'Go to sleep', { control: 'pause' })],
      show: catchingUp,
      waits: '{D} to sleep',
      until: ({ D }) => D.condition === 'paused',
    },
    {
      title: 'Go on',
      acts: [
        roleAct(
          'L',
          'Write salad, then curry',
          putAction('lunch', 'salad'),
          putAction('lunch', 'curry'),
        ),
      ],
      show: catchingUp,
      waits: 'both writes',
      until: ({ L }) => allHaveLunch([L], 'curry'),
    },
    {
      title: 'Wake',
      caption: '{D} has missed two commands.',
      acts: [roleAct('D', 'Wake up', { control: 'wake' })],
      recap: 'Also after a sleep',
      show: catchingUp,
      waits: '{D} to catch up',
      until: ({ D }) => allHaveLunch([D], 'curry'),
      result: ({ D }) =>
        countWordInLog(D, 'salad') > 0
          ? '{D} woke up, and got the missed commands in their order: salad, then curry. The others had already committed them. A committed command keeps its place for ever.'
          : unexpectedOutcome('{D} got only the result.'),
    },
  ],
  verdict:
    'Replicas that execute the same commands in the same order have the same state: this is state machine replication. Consensus is about that order.',
};
