import { majority } from '#protocols/shared/contract/quorum.ts';
import {
  crashAction,
  hasNewLeader,
  isReplicaUp,
  restartAction,
  roleAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import type { MessagePhase } from '../../scenes/flow.ts';
import { markedCell, textCell, type SeatRow, type StepPicture } from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import {
  inArrivalOrder,
  messagesWith,
  sendersOf,
  stateAfter,
  type Transmission,
} from '../../walk-throughs/transmissions.ts';
import {
  namesOfReplicas,
  otherMessagesOutcome,
  quorumCountRow,
  rolesWith,
  walkThrough,
} from '../../walk-throughs/walk-through.ts';

/** The candidates and the votes of one term (§5.2). */
function votingIn(messages: readonly Transmission[], term: number) {
  const requests = messagesWith(messages, { name: 'RequestVote', term });
  const responses = messagesWith(messages, { name: 'RequestVoteResponse', term });
  const granted = messagesWith(responses, { isRefusal: false });
  const candidates = sendersOf(requests);
  return {
    term,
    requests,
    responses,
    candidates,
    voteOf: (one: ReportedReplica) =>
      candidates.includes(one) ? one : messagesWith(granted, { from: one })[0]?.to,
    votesFor: (one: ReportedReplica): number =>
      new Set([one, ...sendersOf(messagesWith(granted, { to: one, hasArrived: true }))]).size,
  };
}
type Voting = ReturnType<typeof votingIn>;

/** The election timer that ran at a replica before it heard of this term. */
function timerBefore({ term, candidates }: Voting, one: ReportedReplica) {
  const ms = one.recording.find(({ message }) => message.term >= term)?.state.timerMs;
  return ms ? { ms, isTimeout: candidates.includes(one) } : null;
}

/** The two phases by which the `failed` election delays the one that is `won`. */
const retryPhases = (failed: Voting, won: Voting): readonly MessagePhase[] => [
  { name: 'RequestVote', messages: failed.requests, rule: `term ${failed.term} fails` },
  {
    name: 'No leader',
    messages: [],
    rule: 'new random timers',
    // These timers began at different moments, so their lengths cannot be compared.
    silence: { timerOf: (one) => (won.candidates.includes(one) ? timerBefore(won, one) : null) },
  },
];

/** The last heartbeats of L, the silence after its crash, and the election that has made the next leader (§5.2). */
function findElection({ L, leader, seats, transmissions }: ObservedCluster) {
  if (!leader || leader === L) return null;
  const messages = transmissions();
  const heartbeats = messagesWith(messages, {
    name: 'AppendEntries',
    from: L,
    term: L.term,
  }).filter(({ values }) => values.length === 0);
  const first = votingIn(messages, L.term + 1);
  const won = votingIn(messages, leader.term);
  const failed = first.term < won.term ? first : null;
  const [request] = messagesWith(won.requests, { from: leader });
  if (!request || first.candidates.length === 0) return null;
  if (!heartbeats.some(({ to, hasArrived }) => hasArrived && to !== L)) return null;
  const appends = messagesWith(messages, {
    name: 'AppendEntries',
    from: leader,
    term: won.term,
    index: request.index,
  });
  const rivalsAt = (end: 'from' | 'to') => ({
    label: 'for another candidate',
    has: (message: Transmission) => message[end] !== leader,
  });
  const phases: readonly (MessagePhase | null)[] = [
    { name: 'Heartbeat', messages: heartbeats, rule: 'resets the timers' },
    {
      name: 'Silence',
      messages: [],
      rule: 'a random timer runs out',
      silence: { crashed: L, timerOf: (one) => timerBefore(first, one) },
    },
    ...(failed ? retryPhases(failed, won) : [null, null]),
    {
      name: 'RequestVote',
      messages: won.requests,
      rule: 'begins a new term',
      aside: rivalsAt('from'),
    },
    {
      name: 'Response',
      messages: won.responses,
      rule: `${majority(seats)} of ${seats} votes win`,
      aside: rivalsAt('to'),
    },
    { name: 'AppendEntries', messages: appends, rule: 'names the leader' },
  ];
  return { ...won, phases, L, leader, seats, failed, request, heartbeats, appends };
}
type Election = NonNullable<ReturnType<typeof findElection>>;
const election = walkThrough(findElection);

const termRow = (messages: readonly Transmission[]): SeatRow => ({
  label: 'term',
  cellOf(one) {
    const state = stateAfter(messages, one);
    return state ? textCell(`${state.term}`) : null;
  },
});

/** A table row that shows the election timer as "reset" for each replica that received one of `messages`. */
const timerRow = (messages: readonly Transmission[]): SeatRow => ({
  label: 'timer',
  cellOf: (to) =>
    messagesWith(messages, { to, hasArrived: true }).length > 0 ? textCell('reset') : null,
});

const votesRow = (label: string, seats: number, { candidates, votesFor }: Voting): SeatRow =>
  quorumCountRow(label, { needed: majority(seats), of: seats }, (one) =>
    candidates.includes(one) ? votesFor(one) : null,
  );

/** The candidates in the order in which they asked each replica, with its answers. A candidate asks itself first. */
function requestRows({ candidates, requests, responses, voteOf }: Voting): readonly SeatRow[] {
  const askersOf = (to: ReportedReplica) => [
    ...candidates.filter((one) => one === to),
    ...sendersOf(inArrivalOrder(messagesWith(requests, { to }))),
  ];
  return ['first', 'second', 'third', 'fourth'].slice(0, candidates.length).map((order, place) => ({
    label: `asked ${order}`,
    cellOf(one) {
      const asker = askersOf(one)[place];
      if (!asker) return null;
      if (voteOf(one) === asker)
        return {
          ...textCell(asker.name, 'done'),
          note: asker === one ? 'own vote' : 'gets the vote',
        };
      const [refusal] = messagesWith(responses, { from: one, to: asker, isRefusal: true });
      return { ...textCell(asker.name), note: refusal ? 'is refused' : 'no answer' };
    },
  }));
}

/** Says why an election gave no leader. */
function failureOf({ term, candidates, votesFor }: Voting, seats: number): string {
  if (candidates.some((one) => votesFor(one) >= majority(seats)))
    return `The winner of term ${term} was not heard in time.`;
  const cause = candidates.length > 1 ? 'split the votes' : 'got too few votes';
  return `In term ${term}, ${namesOfReplicas(candidates)} ${cause}, so nobody won.`;
}

/** The ring while the election runs: each replica's term, and its vote in that term. */
function liveElection({ L, all, seats, transmissions }: ObservedCluster): StepPicture {
  const messages = transmissions();
  const facts = all.flatMap((of) => {
    const { voteOf, votesFor } = votingIn(messages, of.term);
    const vote = of.term > L.term && voteOf(of);
    if (!vote) return [];
    if (vote !== of) return { of, cell: textCell(`voted for ${vote.name}`) };
    const role = of.leads
      ? textCell('elected', 'done')
      : textCell(of.follows ? 'not elected' : 'candidate', 'open');
    return { of, cell: { ...role, note: `${votesFor(of)} of ${seats} votes` } };
  });
  return { era: 'term', facts };
}

const roleInElection = ({ candidates }: Election, one: ReportedReplica): string =>
  rolesWith(one, candidates.includes(one) ? 'candidate' : 'follower')(one);

/** Draws the role of L, the old leader, before its crash and now. */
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
  isResumable: true,
  chapter: 5,
  minutes: 7,
  goal: 'Crash the leader of Raft, and follow each message until there is a new one.',
  assumes: [],
  notes: {
    belief: 'There is a second in command, and the old leader gets its place back.',
    talk: 'Why does each timer have a random length? Why can a term never have two leaders?',
    caveat:
      'The diagram leaves out the pre-vote, in which a replica first asks whether it could win: Ongaro’s dissertation adds that to the paper. It takes a second here, so another timer can run out without making a candidate. Of several failed elections, only the first is drawn. RequestVote also says where the candidate’s log ends: “Follow one write” shows why.',
  },
  steps: [
    {
      title: 'Crash',
      cluster: { protocol: 'raft', seats: 5, profile: 'lecture' },
      ask: {
        given:
          'Five replicas run Raft, a consensus protocol. Their leader, {L}, tells them what to write. {L} will crash.',
        text: 'How do the others notice?',
        answers: ['{L} sends a last warning.', 'A server tells them.', 'They hear nothing.'],
        right: 2,
        why: 'A crashed replica sends nothing, and no server watches it. Silence is the only sign.',
      },
      caption:
        'Every replica except the leader is a follower, and has a timer. A term is a numbered period with at most one leader.',
      acts: [roleAct('L', 'Crash', crashAction)],
      show: liveElection,
      waits: 'a new leader',
      until: (observed) =>
        !isReplicaUp(observed.L) && hasNewLeader(observed) && election.isRecorded(observed),
    },
    election.review({
      title: 'Before',
      adds: [0, 1],
      carrier: 0,
      settles: true,
      show: ({ L, heartbeats }) => ({
        carries: [textCell(`term ${L.term}`), textCell('no entries')],
        roleOf: (one) => (one === L ? 'leader' : 'follower'),
        rows: [termRow(heartbeats)],
      }),
      result: () =>
        '{L} sent a heartbeat every second. Each one reset the followers’ timers. After the crash, nothing came, so a timer ran out.',
    }),
    election.review({
      title: 'Ask',
      adds: [2, 3, 4],
      show: (run) => ({
        carries: [textCell(`term ${run.term}`)],
        roleOf: (one) => roleInElection(run, one),
        rows: run.failed
          ? [votesRow(`term ${run.failed.term}’s votes`, run.seats, run.failed)]
          : [termRow(run.requests), votesRow('votes', run.seats, { ...run, votesFor: () => 1 })],
      }),
      result({ term, candidates, failed, seats }) {
        const asked = `${namesOfReplicas(candidates)} sent RequestVote for term ${term}`;
        return failed
          ? `After a timeout, a follower becomes a candidate. ${failureOf(failed, seats)} Randomized timers make ties rare. Later, ${asked}.`
          : `After a timeout, a follower becomes a candidate: it begins a new term, and votes for itself. ${asked}. Timers are randomized, because candidates that start together can tie.`;
      },
    }),
    election.explain({
      title: 'Votes',
      ask: {
        given: 'Several candidates may ask in one term. All their logs are equal here.',
        text: 'Who gets a follower’s vote?',
        answers: [
          'Every candidate that asks.',
          'Only the first one that asks.',
          'The oldest replica.',
        ],
        right: 1,
        why: 'Any two majorities share a replica, so two candidates cannot both win.',
      },
      settles: true,
      show: (run) => [
        seatTable(`RequestVote in term ${run.term}`, [
          ...requestRows(run),
          votesRow('votes', run.seats, run),
        ]),
      ],
      result: ({ leader, votesFor, seats }) =>
        votesFor(leader) >= majority(seats)
          ? `A replica votes once in each term. ${leader.name} counted ${votesFor(leader)} votes. That is a majority, more than half, and makes it the leader.`
          : otherMessagesOutcome,
    }),
    election.review({
      title: 'Lead',
      adds: [6],
      recap: 'An election in Raft',
      show: ({ leader, term, appends }) => ({
        carries: [textCell(`term ${term}`)],
        roleOf: rolesWith(leader, 'leader', 'follower'),
        rows: [termRow(appends), timerRow(appends)],
      }),
      result: ({ leader }) =>
        `At once, ${leader.name} sent AppendEntries. It tells the others who has won, and resets their timers. Without entries, this message is the heartbeat.`,
    }),
    {
      title: 'Come back',
      ask: {
        given:
          'Each election begins a new term, with a higher number. {L} knows only the old term, and will start again.',
        text: 'What will {L} do?',
        situation: { will: {} },
        answers: ['Follow the new leader.', 'Take the lead back.', 'Cause a new election.'],
        right: 0,
        why: 'Every message names its term, and the higher term always wins.',
      },
      caption: 'Every message carries the term of its sender.',
      acts: [roleAct('L', 'Restart', restartAction)],
      show: comeback,
      waits: '{L} to hear from the others',
      until: ({ L, leader }) => isReplicaUp(L) && L.follows !== null && L.term === leader?.term,
      settles: true,
      result: ({ L, leader }) =>
        L.leads
          ? unexpectedOutcome('{L} leads.')
          : `{L} is back, but no longer the leader. {L} follows ${leader?.name}, who leads the higher term ${L.term}.`,
    },
  ],
  verdict:
    'Each replica has one vote in each term, and a leader needs a majority. So a term has at most one leader.',
};
