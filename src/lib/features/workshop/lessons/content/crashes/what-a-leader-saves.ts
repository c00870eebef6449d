import {
  roleAct,
  isQuiescent,
  counterWriteActions,
  crashAction,
  isReplicaUp,
  putAction,
  restartAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import {
  barsOfSteps,
  barsPanel,
  spansOf,
  tallyPanel,
  timelinePanel,
  writeLane,
} from '../../scenes/charts.ts';
import { majorityRow } from '../../scenes/quorums.ts';
import { textCell, type StepPicture } from '../../scenes/step-picture.ts';

const tenWrites = {
  acts: [roleAct('L', 'Write ten times', ...counterWriteActions(10))],
  waits: 'ten decisions',
  until: (observed: ObservedCluster) => isQuiescent(observed) && observed.L.store['count'] === '10',
} as const;

/** One event for each phase 1 that began: `prepared` in Paxos, `electionStarted` in Multi-Paxos. */
const firstPhasesIn = ({ events }: ObservedCluster) => [
  ...events('prepared'),
  ...events('electionStarted'),
];

/** Draws one cell for each phase 1, above one cell for each write. A skipped phase 1 is an empty cell. */
function phasesOfWrites(observed: ObservedCluster, title: string) {
  const phases = firstPhasesIn(observed).map((_, i) => textCell(`${i + 1}`));
  const writes = observed.L.answers.filter(Boolean).map(() => textCell('', 'done'));
  const saved = writes.slice(phases.length).map(() => textCell('', 'missing'));
  return tallyPanel(title, [
    { label: 'First phase: collect promises', cells: [...phases, ...saved] },
    { label: 'Second phase: write', cells: writes },
  ]);
}

function workWithLeader(observed: ObservedCluster): StepPicture {
  const runs = [{ label: 'No leader' }, { label: 'With a leader' }];
  const messages = barsPanel('Messages', String, barsOfSteps(observed, runs, observed.messages));
  return { hasRing: false, panels: [phasesOfWrites(observed, 'With a leader'), messages] };
}

function promisesToLeader({ all, leader, seats }: ObservedCluster): StepPicture {
  const label = leader ? `Promised ballot ${leader.term}` : 'Promised';
  const promises = majorityRow(label, all, ({ term }) => term === leader?.term, seats);
  return { panels: [tallyPanel('', [promises])] };
}

/**
 * Places the start of each ballot on the timeline. Reports arrive in any order, so the start is the earliest report,
 * from any replica, that has this ballot or a higher one.
 */
function ballotSpansOf({ all, events, historyOf, stepMs }: ObservedCluster) {
  const reports = all.flatMap((one) => historyOf(one));
  return events('electionStarted')
    .map(({ number }) => {
      const times = reports.flatMap(({ atMs, replica }) => (replica.term >= number ? atMs : []));
      const atMs = Math.min(stepMs, ...times);
      return { fromMs: atMs, toMs: atMs, cell: textCell(`ballot ${number}`, 'waits') };
    })
    .sort((a, b) => a.fromMs - b.fromMs);
}

function writeAfterRestart(observed: ObservedCluster): StepPicture {
  const { L, names } = observed;
  const leaders = spansOf(observed, L, (then) =>
    then.follows && isReplicaUp(then)
      ? textCell(names([then.follows]), 'leads')
      : textCell('nobody', 'missing'),
  );
  const lanes = [
    { label: 'First phase', spans: ballotSpansOf(observed) },
    { label: 'Leader', spans: leaders },
    writeLane(observed, L, { key: 'count', value: '11' }),
  ];
  return { panels: [timelinePanel(observed, '', lanes, 4_000)] };
}

export const whatALeaderSavesLesson: Lesson = {
  id: 'what-a-leader-saves',
  title: 'What a leader saves',
  subject: 'Multi-Paxos',
  chapter: 4,
  minutes: 6,
  goal: 'Compare the work of Paxos and Multi-Paxos for several decisions.',
  assumes: ['whose-value-wins'],
  notes: {
    belief: 'Each decision needs both phases of Paxos.',
    talk: 'A new leader hears of values that the old one left unfinished. What must it propose for their slots? And for an empty slot between them?',
    caveat: 'Our count of messages leaves out heartbeats, and passing a write to the leader.',
  },
  steps: [
    {
      title: 'Paxos',
      cluster: { protocol: 'paxos', seats: 5 },
      caption:
        'In the first phase of Paxos, a proposer collects promises. In the second, the others accept its value.',
      ...tenWrites,
      show: (observed) => ({ hasRing: false, panels: [phasesOfWrites(observed, 'No leader')] }),
      recap: 'Without a leader',
      result: ({ events, messages }) => ({
        text: `Without a leader, ten writes took ${events('prepared').length} first phases: one before each write.`,
        figure: messages,
        isExpected: events('prepared').length >= 10,
      }),
    },
    {
      title: 'A leader',
      cluster: { protocol: 'multipaxos', seats: 5 },
      caption: 'Now the five run Multi-Paxos: the leader collects promises once.',
      show: promisesToLeader,
      waits: 'a leader',
      until: ({ leader }) => leader !== undefined,
      result: ({ leader }) =>
        `A majority has given its promise for ballot ${leader?.term}, so ${leader?.name} leads.`,
    },
    {
      title: 'Multi-Paxos',
      ask: {
        given: 'The leader has the promises of a majority. {L} will write ten times again.',
        text: 'How many more first phases does that take?',
        answers: ['None at all.', 'One for all ten.', 'Ten, one each.'],
        right: 0,
        why: 'In Multi-Paxos, one promise holds for all slots, also for future ones. In Raft, the election does the same job.',
      },
      ...tenWrites,
      show: workWithLeader,
      settles: true,
      recap: 'With a leader',
      result: ({ events, messages, figures: [before = 0] }) =>
        events('electionStarted').length > 0
          ? unexpectedOutcome('A replica began a new ballot meanwhile.')
          : `With a leader, ten writes took no first phase, and ${messages} messages instead of ${before}.`,
    },
    {
      title: 'Crash',
      acts: [asSimultaneousAct(roleAct('all', 'Crash', crashAction))],
      waits: 'five crashes',
      until: ({ all }) => !all.some(isReplicaUp),
    },
    {
      title: 'Again',
      acts: [
        roleAct('L', 'Restart, and write', restartAction, putAction('count', '11')),
        roleAct('all', 'Restart', restartAction),
      ].map(asSimultaneousAct),
      show: writeAfterRestart,
      waits: 'a decision',
      until: ({ L, leader, stillSeconds }) =>
        L.answer !== null && L.store['count'] === '11' && leader !== undefined && stillSeconds >= 2,
      result: ({ events, leader }) =>
        events('electionStarted').length > 0
          ? `This write had to wait for a new first phase. ${leader?.name} leads now.`
          : unexpectedOutcome('Nobody began a new ballot.'),
    },
  ],
  verdict: 'Multi-Paxos pays for the first phase once for each leader, not once for each decision.',
};
