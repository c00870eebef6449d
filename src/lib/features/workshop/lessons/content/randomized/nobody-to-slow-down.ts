import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  allHaveLunch,
  healAction,
  writeLunchAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
  type RoleSelector,
} from '../../lesson.ts';
import {
  barsOfSteps,
  barsPanel,
  eventSpansOf,
  quorumRow,
  spansOf,
  tallyPanel,
  timelinePanel,
  writeLane,
} from '../../scenes/charts.ts';
import { markedCell, textCell, type StepPicture } from '../../scenes/step-picture.ts';
import { logsTable } from '../../scenes/tables.ts';

const delayMs = 10_000;
const slow = (who: RoleSelector) => roleAct(who, 'Slow down your links', { links: 'all', delayMs });
/** Whether B has its answer and has executed the write. The answer can come first, from the other replicas. */
const hasWritten = ({ B }: ObservedCluster, food: string): boolean =>
  B.answer !== null && allHaveLunch([B], food);
const took = ({ B }: ObservedCluster): string => seconds(B.answer?.ms ?? 0);

/** The replicas whose batches were left out of B's newest slot; `undefined` until the subset is agreed. */
function leftOut({ B, all, names }: ObservedCluster): readonly ReportedReplica[] | undefined {
  const ids = B.notes.findLast(({ note }) => note === 'subsetAgreed')?.ids;
  return ids && all.filter(({ name }) => ids.some((id) => names([id]) === name));
}

function leadersAndWrite(observed: ObservedCluster): StepPicture {
  const { B, names } = observed;
  const leaders = spansOf(
    observed,
    B,
    ({ follows }) => follows && textCell(names([follows]), 'leads'),
  );
  const timeouts = eventSpansOf(observed, B, 'viewChangeStarted', () =>
    textCell('runs out', 'fault'),
  );
  const lanes = [
    { label: 'Leader', spans: leaders },
    { label: 'Timeout', spans: timeouts },
    writeLane(observed, B, { key: 'lunch', value: 'pizza' }),
  ];
  return { panels: [timelinePanel(observed, '', lanes, 4_000)] };
}

function batchesAndTime(observed: ObservedCluster): StepPicture {
  const { B, all, seats } = observed;
  const without = leftOut(observed);
  const taken = without ? all.filter((one) => !without.includes(one)) : [];
  const row = quorumRow(taken, seats - faultsTolerated(seats), without ? taken.length : seats);
  const cells = [
    ...row.cells,
    ...(without ?? []).map(({ name }) => markedCell(textCell(name, 'lost'))),
  ];
  const steps = [
    { label: 'Write, with a slow leader', state: 'waits' },
    { label: 'Write, without a leader', state: 'done' },
  ] as const;
  return {
    panels: [
      tallyPanel('', [{ ...row, label: 'Batches', cells }]),
      barsPanel('', seconds, barsOfSteps(observed, steps, B.answer?.ms)),
    ],
  };
}

export const nobodyToSlowDownLesson: Lesson = {
  id: 'nobody-to-slow-down',
  title: 'Slow down the leader',
  subject: 'Asynchronous BFT',
  chapter: 10,
  minutes: 6,
  goal: 'Compare a protocol with a leader and one without, while one replica is slow.',
  assumes: ['one-liar'],
  notes: {
    belief: 'To go on without a slow replica, the others need a timeout.',
    talk: 'An attacker can slow down each new leader of PBFT in turn. HoneyBadger sends eleven times the messages of PBFT with four replicas. On which networks is that worth it?',
  },
  more: {
    title: 'Both side by side',
    href: '#/compare/slow-leader/4/pbft,honeybadger',
  },
  steps: [
    {
      title: 'PBFT',
      cluster: { protocol: 'pbft', seats: 4 },
      caption: 'PBFT, with {L} as its first leader. Slow links take ten seconds.',
      acts: [slow('L'), asSimultaneousAct(writeLunchAct('B', 'pizza'))],
      show: leadersAndWrite,
      waits: 'the write',
      until: (observed) => hasWritten(observed, 'pizza') && observed.stillSeconds >= 2,
      recap: 'With a leader',
      result: ({ B, events }) =>
        events('viewChangeStarted').length === 0
          ? unexpectedOutcome('Nobody had to replace {L}.')
          : {
              text: 'The write waited until a timeout replaced the slow leader {L}.',
              figure: B.answer?.ms ?? 0,
              isExpected: true,
            },
    },
    {
      title: 'No leader',
      cluster: { protocol: 'honeybadger', seats: 4 },
      ask: {
        given:
          'In HoneyBadger, nobody leads: all four propose a batch for each slot. {L} will be slow again.',
        text: 'When do the others go on without {L}?',
        answers: [
          'Never: a slot needs all four.',
          'When their timeout has run out.',
          'When three batches are in.',
        ],
        right: 2,
        why: 'They count batches, not seconds. If they disagree whether a batch came in time, a common coin ends the tie.',
      },
      acts: [slow('L'), asSimultaneousAct(writeLunchAct('B', 'soup'))],
      show: batchesAndTime,
      waits: 'the write',
      until: (observed) => hasWritten(observed, 'soup'),
      settles: true,
      recap: 'Without one',
      result: (observed) =>
        leftOut(observed)?.includes(observed.L)
          ? `The others left out the batch of {L}. The write took only ${took(observed)}.`
          : unexpectedOutcome('The batch of {L} came in time.'),
    },
    {
      title: 'Heal',
      caption: 'Delayed messages need up to ten seconds.',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: (observed) => ({ panels: [logsTable(observed)] }),
      waits: 'the delayed messages',
      // A link keeps the order of its messages, so {L} stays slow until the last delayed one has arrived.
      until: (observed) =>
        observed.seconds * 1_000 >= delayMs && allHaveLunch(observed.all, 'soup'),
    },
    {
      title: 'Next victim',
      acts: [slow('A'), asSimultaneousAct(writeLunchAct('B', 'tea'))],
      show: batchesAndTime,
      waits: 'the write',
      until: (observed) => hasWritten(observed, 'tea'),
      result: (observed) =>
        leftOut(observed)?.includes(observed.A)
          ? `This time the others left out the batch of {A}. The write took only ${took(observed)}.`
          : unexpectedOutcome('The batch of {A} came in time.'),
    },
  ],
  verdict:
    'A slow leader slows everybody down, until a timeout. Without a leader, the fastest three set the pace, but send many more messages.',
};
