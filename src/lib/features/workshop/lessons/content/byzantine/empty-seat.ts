import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  counterWriteActions,
  crashAction,
  asSimultaneousAct,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { barsOfSteps, barsPanel, tallyPanel } from '../../scenes/charts.ts';
import { markedCell, textCell, type StepPicture } from '../../scenes/step-picture.ts';

const writes = asSimultaneousAct(roleAct('A', 'Write three times', ...counterWriteActions(3)));
const ms = ({ A }: ObservedCluster): number => A.answer?.ms ?? 0;
const timed = {
  waits: 'three commits',
  until: ({ isAnswered }: ObservedCluster) => isAnswered,
} as const;

const runs = [
  { label: 'All four', state: 'done' },
  { label: '{C} is down', state: 'waits' },
  { label: '{C} is down, and skipped', state: 'done' },
] as const;
/** How many leaders' turns are shown: two full rotations of four replicas. */
const turnsShown = 8;
/** The time that fills a whole bar, chosen so that the first run's bar looks short. */
const scaleMs = 2_000;

/** One cell for the leader of each recent view. A leader that proposed nothing is marked as a timeout. */
function turnsOf({ all, events, names }: ObservedCluster) {
  const missed = events('timedOut').map(
    ({ number, ids }) =>
      [
        number,
        markedCell({ ...textCell(names(ids.slice(0, 1)), 'fault'), note: 'timeout' }),
      ] as const,
  );
  const taken = all.flatMap(({ name, notes }) =>
    notes
      .filter(({ note }) => note === 'proposed')
      .map(({ number }) => [number, textCell(name, 'done')] as const),
  );
  return [...new Map([...missed, ...taken])]
    .sort(([a], [b]) => a - b)
    .slice(-turnsShown)
    .map(([, cell]) => cell);
}

const turnsAndTimes =
  (run: number) =>
  (observed: ObservedCluster): StepPicture => ({
    hasRing: false,
    panels: [
      tallyPanel('Turns to lead', [{ label: '', cells: turnsOf(observed) }]),
      barsPanel(
        'Time for a write',
        seconds,
        barsOfSteps(observed, runs.slice(0, run), observed.A.answer?.ms),
        scaleMs,
      ),
    ],
  });

export const emptySeatLesson: Lesson = {
  id: 'empty-seat',
  title: 'The empty seat',
  subject: 'Leader rotation',
  chapter: 9,
  minutes: 6,
  goal: 'Measure what a crashed replica costs when leaders take turns.',
  assumes: ['is-it-final'],
  notes: {
    belief: 'If one of four is away, the cluster is a quarter slower.',
    talk: 'Why does HotStuff change its leader in every view at all?',
    caveat:
      'Our HotStuff goes on only because its timeouts carry the last vote. If votes went only to the next leader, as in the paper, these three would never commit.',
  },
  steps: [
    {
      title: 'All four',
      cluster: { protocol: 'hotstuff', seats: 4 },
      caption: 'In HotStuff, the replicas take turns to lead.',
      acts: [writes],
      show: turnsAndTimes(1),
      ...timed,
      result: (observed) => ({
        text: `All four take turns to lead. The last write took ${seconds(ms(observed))}.`,
        figure: ms(observed),
        isExpected: true,
      }),
    },
    {
      title: 'Crash',
      ask: {
        given: '{C} will crash. The other three are still a quorum.',
        text: 'How long will a write take?',
        answers: ['Just as long as before.', 'About a quarter longer.', 'More than twice as long.'],
        right: 2,
        why: 'Every fourth view has a dead leader. The others must wait for a timeout each time.',
      },
      acts: [roleAct('C', 'Crash', crashAction), writes],
      ...timed,
      show: turnsAndTimes(2),
      settles: true,
      result: (observed) => ({
        text: `Each turn of {C} ends in a timeout. This time, the last write took ${seconds(ms(observed))}.`,
        figure: ms(observed),
        isExpected: ms(observed) > 2 * (observed.figures.at(-1) ?? 0),
      }),
    },
    {
      title: 'Reputation',
      cluster: { protocol: 'hotstuff', seats: 4, switches: ['reputation'] },
      caption:
        'These four have one more rule: a replica that has not voted lately is not chosen to lead.',
      acts: [roleAct('C', 'Crash', crashAction), writes],
      ...timed,
      show: turnsAndTimes(3),
      recap: 'The three runs',
      result: (observed) => ({
        text: `${turnsOf(observed).some(({ text }) => text === observed.C.name) ? 'With this rule,' : 'Now {C} gets no turn, and'} the last write took ${seconds(ms(observed))}.`,
        isExpected: ms(observed) < (observed.figures.at(-1) ?? 0),
      }),
    },
  ],
  realCase: {
    text: 'In the chained HotStuff of the paper, votes go only to the next leader. A commit then needs four good leaders in a row. If four replicas lead in turn and one is down, nothing is ever committed. The blockchain Diem avoided this: its timeouts repeated the last vote to everybody.',
    systems: [
      {
        product: 'Diem',
        version: '2021',
        setting:
          'With the “proposer_type” “RotatingProposer”, a dead replica keeps its turn. The default “LeaderReputation” prefers replicas that took part lately.',
      },
    ],
    model:
      'Our timeouts carry votes too. That is the only reason why a dead replica costs us a timeout, and not all progress.',
    sources: [
      { title: 'BeeGees: Stayin’ Alive in Chained BFT', href: 'https://arxiv.org/abs/2205.11652' },
      { title: 'Diem: its code for consensus', href: 'https://github.com/diem/diem' },
    ],
  },
  verdict:
    'If leaders take turns, a dead replica costs at least a timeout whenever its turn comes, unless the others skip it.',
};
