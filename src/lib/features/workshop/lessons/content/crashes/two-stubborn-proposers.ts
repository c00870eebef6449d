import type { SceneCell } from '#runtime/hall/cluster-scene.ts';
import {
  hasReportedEvent,
  majorityValue,
  writeLunchAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { spansOf, timelinePanel } from '../../scenes/charts.ts';
import {
  formatLogEntry,
  textCell,
  valueCell,
  type StepPicture,
} from '../../scenes/step-picture.ts';

const both = [
  asSimultaneousAct(writeLunchAct('L', 'pizza')),
  asSimultaneousAct(writeLunchAct('A', 'soup')),
];
const isChosen = (all: readonly ReportedReplica[]): boolean =>
  majorityValue(all, ({ committed }) => committed > 0) ?? false;
const cluster = { protocol: 'paxos', seats: 5, profile: 'lecture' } as const;

const ballotEventsOf = ({ notes }: ReportedReplica) =>
  notes.filter(({ note }) => ['prepared', 'ballotLost', 'chosen'].includes(note));

/**
 * The timeline cell for a proposer at the time of its report `then`. The cell shows a backoff or a ballot. The ballot's
 * outcome comes from the latest report, `now`.
 */
function ballotCell(then: ReportedReplica, now: ReportedReplica): SceneCell | null {
  const events = ballotEventsOf(then);
  const last = events.at(-1);
  if (!last || last.note === 'chosen') return null;
  if (last.note === 'ballotLost') return then.answer ? null : textCell('pause', 'waits');
  const end = ballotEventsOf(now)[events.length]?.note;
  if (end === 'chosen') return textCell('won', 'done');
  return textCell(`#${last.number}`, end ? 'fault' : 'open');
}

function chosenCell({ log, indexes, committed }: ReportedReplica): SceneCell {
  const command = log[indexes.indexOf(committed)];
  return command ? valueCell(formatLogEntry(command), 'done') : textCell('nothing', 'missing');
}

function ballotsInTime(observed: ObservedCluster): StepPicture {
  const { L, A, B } = observed;
  const proposers = [L, A].map((one) => ({
    label: one.name,
    spans: spansOf(observed, one, (then) => ballotCell(then, one)),
  }));
  const chosen = { label: 'Chosen', spans: spansOf(observed, B, chosenCell) };
  const key = [textCell('lost', 'fault')];
  return {
    hasRing: false,
    panels: [{ ...timelinePanel(observed, 'Ballots', [...proposers, chosen]), key }],
  };
}

export const twoStubbornProposersLesson: Lesson = {
  id: 'two-stubborn-proposers',
  title: 'Two stubborn proposers',
  subject: 'Liveness of Paxos',
  chapter: 4,
  minutes: 5,
  goal: 'See two proposers of Paxos compete, and find out what ends it.',
  assumes: ['whose-value-wins'],
  notes: {
    belief: 'A proposer that tries harder is done sooner.',
    talk: 'Waiting lets one proposer work alone for a moment. How does a leader keep that state?',
  },
  steps: [
    {
      title: 'Duel',
      cluster: { ...cluster, bug: 'no-back-off' },
      caption: 'Each proposer answers a higher ballot at once with a still higher one.',
      acts: both,
      show: ballotsInTime,
      waits: 'eight lost ballots',
      until: ({ all, events }) => events('ballotLost').length >= 8 || isChosen(all),
      recap: 'Without a pause',
      result: ({ all }) =>
        isChosen(all)
          ? unexpectedOutcome('One of them was so early that its value was chosen.')
          : '{L} and {A} outbid each other. Ballot after ballot is lost, and nothing is chosen.',
    },
    {
      title: 'Second try',
      cluster,
      ask: {
        given:
          'No message is lost. But the acceptors refuse each value: they have just promised a higher ballot to the other proposer.',
        text: 'Who can end the duel?',
        answers: [
          'The proposer that bids higher.',
          'The proposer that pauses.',
          'The acceptors, by a vote of their own.',
        ],
        right: 1,
        why: 'There is always a higher ballot. Only a pause of one proposer gives the other time for both phases.',
        situation: { remarks: { L: 'proposer', A: 'proposer' } },
      },
      caption: 'Now a proposer that loses its ballot pauses for a random time.',
      acts: both,
      show: ballotsInTime,
      waits: 'both writes',
      until: ({ L, A, B, stillSeconds }) =>
        L.answer !== null && A.answer !== null && B.committed >= 2 && stillSeconds >= 3,
      settles: true,
      recap: 'With a pause',
      result: ({ L, A }) => {
        const loser = [L, A].find((one) => hasReportedEvent(one, 'ballotLost'));
        const duel = loser
          ? `${loser.name} paused after a lost ballot.`
          : 'They did not get in each other’s way.';
        return `${duel} Both pizza and soup are chosen.`;
      },
    },
  ],
  verdict:
    'Paxos is always safe. But it is sure to end only if one proposer works alone for a while. So real systems elect a leader.',
};
