import {
  act,
  agreed,
  agreedLunch,
  allHave,
  atRest,
  copies,
  order,
  put,
  together,
  unexpected,
  type Lesson,
  type ReportedReplica,
} from '../../lesson.ts';
import { whoHas } from '../../scenes/show.ts';

/** A command that its client sent again may be in the log twice. Only the first one counts. */
const lunchesIn = ({ log }: ReportedReplica): readonly string[] => [
  ...new Set(log.flatMap((entry) => /pizza|soup|rice/.exec(entry) ?? [])),
];

export const oneList: Lesson = {
  id: 'one-list',
  title: 'One list, many copies',
  chapter: 1,
  minutes: 5,
  goal: 'See what several computers do with writes that arrive at the same time.',
  assumes: [],
  notes: {
    belief: 'Replicas copy the result.',
    talk: 'Why must a command never depend on the time or on chance?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'raft', seats: 5, seatsMax: 9 },
      ask: {
        given:
          'Each computer keeps a copy of one list of commands: the log. {A}, {B} and {C} will write three different lunches at the same moment.',
        text: 'Which lunch will the computers have?',
        answers: [
          'The one that was pressed first.',
          'Each keeps its own.',
          'The last one in the log.',
        ],
        right: 2,
        why: 'No computer knows who pressed first. The leader chooses one order, and all follow it.',
      },
      say: '{A}, {B} and {C} each write a lunch. The three commands start together.',
      acts: [order('A', 'pizza'), order('B', 'soup'), order('C', 'rice')].map(together),
      look: 'logs',
      waits: 'all copies',
      until: (seen) => atRest(seen) && allHave(seen.all, agreedLunch(seen)),
      settles: true,
      show: (seen) => ({ figures: [whoHas(seen.all, agreedLunch(seen))] }),
      result: (seen) => {
        const lunches = agreed(seen.all, lunchesIn) ?? [];
        return lunches.length === 3 && lunches.at(-1) === agreedLunch(seen)
          ? `All ${seen.all.length} computers have ${agreedLunch(seen)}. The order in the log is: ${lunches.join(', ')}.`
          : unexpected('The lunch is not the last of the three in the log.');
      },
    },
    {
      title: 'Sleep',
      say: '{D} goes to sleep, like a closed laptop.',
      acts: [act('D', 'Go to sleep', { pull: 'pause' })],
      waits: '{D} to sleep',
      until: ({ D }) => D.condition === 'paused',
    },
    {
      title: 'Go on',
      say: 'The others go on without {D}.',
      acts: [act('L', 'Write salad, then curry', put('lunch', 'salad'), put('lunch', 'curry'))],
      look: 'logs',
      waits: 'two commits',
      until: ({ L }) => allHave([L], 'curry'),
    },
    {
      title: 'Wake',
      say: '{D} has missed two commands, and wakes up. Watch the log of {D}.',
      acts: [act('D', 'Wake up', { pull: 'wake' })],
      look: 'logs',
      waits: '{D} to catch up',
      until: ({ D }) => allHave([D], 'curry'),
      result: ({ D }) =>
        copies(D, 'salad') > 0
          ? '{D} got salad and then curry: both commands, not only their result.'
          : unexpected('{D} got only the result.'),
    },
  ],
  verdict:
    'Computers that execute the same commands in the same order have the same state. Consensus is about that order.',
};
