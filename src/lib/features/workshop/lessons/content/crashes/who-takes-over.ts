import {
  roleAct,
  countWordInLog,
  crashAction,
  hasReportedEvent,
  isReplicaUp,
  restartAction,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { memberMentionOf } from '../../lesson-run.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { majorityRow } from '../../scenes/quorums.ts';
import {
  causesAboveFirstWrite,
  firstCommittedWrite,
  pizzaAndSoupCommands,
} from '../../scenes/missing-rule.ts';
import {
  markedCell,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';

const staleCandidate = { protocol: 'raft', seats: 5, scenario: 'stale-candidate' } as const;

const votesAboveLogs =
  (title: string) =>
  (observed: ObservedCluster): StepPicture => {
    const { D, historyOf } = observed;
    const voters = D.notes.find(({ note }) => note === 'becameLeader')?.ids ?? [];
    const before: SeatRow = {
      label: 'log before',
      cellOf: (one) =>
        historyOf(one).some(({ replica }) => countWordInLog(replica, 'pizza') > 0)
          ? valueCell('pizza')
          : textCell('empty', 'missing'),
    };
    const votes: SeatRow = {
      label: 'vote for {D}',
      cellOf: (one) => {
        if (hasReportedEvent(one, 'voteRefused')) return markedCell(textCell('refused', 'fault'));
        return voters.map(memberMentionOf).includes(one.name) ? textCell('yes') : null;
      },
    };
    return causesAboveFirstWrite(observed, title, [before, votes], 'log now');
  };

/** Raft §5.4.1: the same election without the check of the candidate's log, and with it. */
const logCheckSteps: readonly LessonStep[] = [
  {
    title: 'No check',
    cluster: { ...staleCandidate, bug: 'log-not-compared' },
    ask: {
      given:
        'Now voters do not check a candidate’s log. {L} commits pizza, and crashes. {D} lacks pizza, and seeks votes.',
      text: 'What happens to pizza?',
      answers: ['The voters copy it to {D}.', 'It is overwritten.', 'It stays safe.'],
      right: 1,
      why: 'Entries only go from the leader to its followers. So a leader must have every committed entry when it is elected.',
    },
    caption: 'This Raft lacks one rule: voters do not check the candidate’s log.',
    acts: [
      roleAct('L', 'Commit pizza, crash, and let {D} seek votes and write soup', {
        play: [0, 1_500],
      }),
    ],
    show: votesAboveLogs('Without the log check'),
    waits: 'the election, and soup',
    until: ({ A }) => firstCommittedWrite(A) !== '',
    settles: true,
    result: ({ L, D }) =>
      firstCommittedWrite(L) === 'pizza' && firstCommittedWrite(D) === 'soup'
        ? '{L} has committed pizza. Nobody checked logs, so {D} won without it. {D} has committed soup in the same place: the logs contradict each other.'
        : unexpectedOutcome('Soup has not replaced a committed entry.'),
  },
  {
    title: 'With it',
    cluster: staleCandidate,
    caption: 'Now Raft has its rule: no vote for a candidate whose log is behind.',
    acts: [roleAct('L', 'Play the same steps again', { play: [0, 1_500] })],
    show: votesAboveLogs('With the log check'),
    waits: 'the answers of the voters',
    until: ({ A, B }) => [A, B].every((one) => hasReportedEvent(one, 'voteRefused')),
    result: ({ L, D }) =>
      firstCommittedWrite(L) === 'pizza' && !D.leads
        ? '{L} has committed pizza, and it stays. {A} and {B} have it, so they refuse to vote for {D}. Without them, there is no majority.'
        : unexpectedOutcome('The check has not protected pizza.'),
  },
];

/** Those whose votes have made the leader in this step. */
function votersOf({ all, leader }: ObservedCluster): readonly ReportedReplica[] {
  const ids = leader?.notes.findLast(({ note }) => note === 'becameLeader')?.ids ?? [];
  return all.filter(({ name }) => ids.some((id) => memberMentionOf(id) === name));
}

function election(observed: ObservedCluster): StepPicture {
  const { all, leader, seats } = observed;
  const voters = votersOf(observed);
  const label = `Votes for ${voters.length > 0 ? leader?.name : 'a new leader'}`;
  const others = voters.filter((one) => one !== leader);
  const row = majorityRow(label, all, (one) => voters.includes(one), seats);
  // In a larger ring, words would make everything small.
  const hasWords = seats <= 5;
  const cells = row.cells.map((cell) => (hasWords ? cell : textCell('', cell.state)));
  return {
    arrows: leader ? others.map((one) => [one, leader, textCell(hasWords ? 'vote' : '')]) : [],
    panels: [tallyPanel('', [{ ...row, cells }])],
  };
}

/** What L was before its crash, and what it is now. */
function comeback({ L, leader, historyOf, names }: ObservedCluster): StepPicture {
  const led = historyOf(L).find(({ replica }) => replica.leads)?.replica;
  const role =
    L.follows && !L.leads ? `follows ${names([L.follows])}` : L.leads ? 'leads' : 'waits';
  const now = isReplicaUp(L)
    ? markedCell(textCell(role, L.follows ? 'done' : 'open'))
    : textCell('crashed', 'fault');
  const rows = [
    ...(led
      ? [
          {
            label: '{L} before the crash',
            cells: [textCell(`term ${led.term}`), textCell('leads', 'lost')],
          },
        ]
      : []),
    { label: '{L} now', cells: [textCell(`term ${L.term}`), now] },
  ];
  const hasHeard = leader && leader !== L && isReplicaUp(L) && L.term === leader.term;
  return {
    era: 'term',
    arrows: hasHeard ? [[leader, L, textCell(`term ${leader.term}`)]] : [],
    panels: [tallyPanel('', rows)],
  };
}

export const whoTakesOverLesson: Lesson = {
  id: 'who-takes-over',
  title: 'Who takes over?',
  subject: 'Leader election',
  chapter: 5,
  minutes: 5,
  goal: 'See what a cluster does when its leader crashes, and when it comes back.',
  assumes: [],
  notes: {
    belief: 'There is a second in command, and the old leader gets its place back.',
    talk: 'Why does each timer have a random length? Why can a term never have two leaders?',
  },
  commands: pizzaAndSoupCommands,
  steps: [
    {
      title: 'Crash',
      cluster: { protocol: 'raft', seats: 5, seatsMax: 9, profile: 'lecture' },
      ask: {
        given:
          'Several replicas must agree on one list. Their leader tells them what to write. The leader is {L}, and it will crash.',
        text: 'Who takes over?',
        answers: [
          'A deputy that {L} has chosen.',
          'Nobody, until {L} is back.',
          'Whoever wins an election.',
        ],
        right: 2,
        why: 'There is no deputy. When a replica’s timer runs out, it asks the others for their votes. If nobody gets a majority, they try again.',
      },
      caption: 'Each follower has a timer. Whose runs out first?',
      acts: [roleAct('L', 'Crash', crashAction)],
      waits: 'a new leader',
      until: ({ L, leader }) => !isReplicaUp(L) && leader !== undefined,
      settles: true,
      recap: 'A majority elects',
      show: election,
      result: (observed) =>
        `{L} has crashed. ${observed.leader?.name} leads now, with ${votersOf(observed).length} of ${observed.seats} votes. That is a majority: more than half.`,
    },
    {
      title: 'Come back',
      ask: {
        given:
          'Each election begins a new term, with a higher number. {L} knows only the old term, and will start again.',
        text: 'What will {L} do?',
        answers: ['Follow the new leader.', 'Take the lead back.', 'Cause a new election.'],
        right: 0,
        why: 'Every message names its term, and the higher term always wins.',
      },
      caption: 'The number in each circle is its term.',
      acts: [roleAct('L', 'Restart', restartAction)],
      show: comeback,
      recap: 'The higher term wins',
      waits: '{L} to hear from the others',
      until: ({ L, leader }) => isReplicaUp(L) && L.follows !== null && L.term === leader?.term,
      settles: true,
      result: ({ L, leader }) =>
        L.leads
          ? unexpectedOutcome('{L} leads.')
          : `{L} is back, but no longer the leader. {L} follows ${leader?.name}, who leads the higher term ${L.term}.`,
    },
    ...logCheckSteps,
  ],
  verdict:
    'Each replica has one vote in each term, and a leader needs a majority. So a term has at most one leader.',
};
