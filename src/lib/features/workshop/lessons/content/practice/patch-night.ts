import { seconds } from '#protocols/shared/contract/words.ts';
import {
  act,
  answeredOrStuck,
  crash,
  isUp,
  order,
  together,
  unexpected,
  type Lesson,
} from '../../lesson.ts';
import { answerTime, countOf, stillWaiting } from '../../scenes/show.ts';

export const patchNight: Lesson = {
  id: 'patch-night',
  title: 'Patch night',
  chapter: 11,
  minutes: 8,
  goal: 'Choose the size of a cluster that must go on during maintenance.',
  assumes: ['two-are-left'],
  notes: {
    belief: 'Three replicas tolerate one failure, so we can patch at any time.',
    talk: 'How many replicas do your clusters have? How often is one of them in maintenance?',
  },
  steps: [
    {
      title: 'Patch',
      cluster: { protocol: 'raft', seats: 3 },
      ask: {
        given: 'A cluster has three replicas. {A} will be switched off for a planned update.',
        text: 'How many more may fail meanwhile?',
        answers: ['None.', 'One. That is what three are for.', 'Two.'],
        right: 0,
        why: 'The protocol does not care why a replica is away. A planned absence counts as a failure.',
      },
      say: '{A} is switched off for an update, and {L} writes.',
      acts: [act('A', 'Switch off', crash), together(order('L', 'pizza'))],
      waits: 'a commit',
      until: ({ L }) => L.answer !== null,
    },
    {
      title: 'Failure',
      say: 'That worked. But now {B} loses its power, and {L} writes again.',
      acts: [act('B', 'Crash', crash), together(order('L', 'soup'))],
      waits: 'an answer',
      until: answeredOrStuck,
      settles: true,
      show: ({ L, all, seconds }) => ({
        figures: [
          countOf('Replicas that run', all.filter(isUp).length, all.length),
          ...stillWaiting(L, seconds),
        ],
      }),
      result: ({ L, seconds }) =>
        L.answer
          ? unexpected('Soup was committed.')
          : `With three seats, the cluster has stopped. Soup has waited for ${seconds} s.`,
    },
    {
      title: 'Five',
      cluster: { protocol: 'raft', seats: 5 },
      say: 'The same night with five replicas: {A} is off, and {B} fails.',
      acts: [act(['A', 'B'], 'Crash', crash), together(order('L', 'soup'))],
      waits: 'a commit',
      until: ({ L }) => L.answer !== null,
      show: ({ L, all }) => ({
        logs: 'committed',
        figures: [
          countOf('Replicas that run', all.filter(isUp).length, all.length),
          ...answerTime(L),
        ],
      }),
      result: ({ L }) => `With five seats, soup was committed in ${seconds(L.answer?.ms ?? 0)}.`,
    },
  ],
  verdict: 'To go on after one failure during maintenance, a cluster needs five replicas.',
};
