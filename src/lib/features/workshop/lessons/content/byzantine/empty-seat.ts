import { seconds } from '#protocols/shared/contract/words.ts';
import { act, countTo, crash, together, type Lesson, type Seen } from '../../lesson.ts';
import { barsSoFar } from '../../scenes/show.ts';

const writes = together(act('A', 'Write three times', ...countTo(3)));
const ms = ({ A }: Seen): number => A.answer?.ms ?? 0;
const cases = ['A write with all four', 'With one crashed', 'With one crashed, and the rule'];
const timed = {
  show: (seen: Seen) => ({ figures: barsSoFar(seconds, cases, [...seen.figures, ms(seen)]) }),
  look: 'decision',
  waits: 'three commits',
  until: ({ isAnswered }: Seen) => isAnswered,
} as const;

export const emptySeat: Lesson = {
  id: 'empty-seat',
  title: 'The empty seat',
  chapter: 9,
  minutes: 6,
  goal: 'Measure what a crashed replica costs when leaders take turns.',
  assumes: ['is-it-final'],
  notes: {
    belief: 'If one of four is away, the cluster is a quarter slower.',
    talk: 'Why does HotStuff change its leader in every view at all?',
  },
  steps: [
    {
      title: 'All four',
      cluster: { protocol: 'hotstuff', seats: 4 },
      say: 'In HotStuff, the replicas take turns to lead. {A} writes three times.',
      acts: [writes],
      ...timed,
      result: (seen) => ({
        text: `With all four, the last write took ${seconds(ms(seen))}.`,
        figure: ms(seen),
        isExpected: true,
      }),
    },
    {
      title: 'Crash',
      ask: {
        given: '{C} will crash. The other three are still a quorum.',
        text: 'How long will a write take?',
        answers: ['As long as before.', 'About a quarter longer.', 'More than twice as long.'],
        right: 2,
        why: 'Every fourth view has a dead leader. The others must wait for a timeout each time.',
      },
      say: '{C} crashes, and {A} writes three times again.',
      acts: [act('C', 'Crash', crash), writes],
      ...timed,
      settles: true,
      result: (seen) => ({
        text: `This time, the last write took ${seconds(ms(seen))}.`,
        figure: ms(seen),
        isExpected: ms(seen) > 2 * (seen.figures.at(-1) ?? 0),
      }),
    },
    {
      title: 'Reputation',
      cluster: { protocol: 'hotstuff', seats: 4, switches: ['reputation'] },
      say: 'The same with one more rule: a replica that has not voted lately is not chosen to lead.',
      acts: [act('C', 'Crash', crash), writes],
      ...timed,
      result: (seen) => ({
        text: `With this rule, the last write took ${seconds(ms(seen))}.`,
        isExpected: ms(seen) < (seen.figures.at(-1) ?? 0),
      }),
    },
  ],
  verdict:
    'If leaders take turns, a dead replica costs a timeout whenever its turn comes, unless the others skip it.',
};
