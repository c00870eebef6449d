import { seconds } from '#protocols/shared/contract/words.ts';
import { act, order, together, unexpected, type Lesson } from '../../lesson.ts';
import { answerTime, factAbout, stillWaiting } from '../../scenes/show.ts';

const acts = [
  act('L', 'Stop receiving', { links: 'all', cut: 'in' }),
  together(order('A', 'pizza')),
];

export const iAmHealthy: Lesson = {
  id: 'i-am-healthy',
  title: '“I am healthy”',
  chapter: 13,
  minutes: 6,
  goal: 'Find out what a leader that works only in part does to its cluster.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'As long as heartbeats arrive, all is well.',
    talk: 'What should a health check test, if not that a process is alive?',
  },
  steps: [
    {
      title: 'Without the rule',
      cluster: { protocol: 'raft', seats: 5, bug: 'leads-unheard' },
      ask: {
        given:
          'The leader {L} will still send its heartbeats, but receive nothing. These replicas follow only the basic rules of Raft.',
        text: 'What will the other four do?',
        answers: [
          'Keep following {L}, and commit nothing.',
          'Elect a new leader at once.',
          'Commit without {L}.',
        ],
        right: 0,
        why: 'Each heartbeat restarts their timers. They have no reason to suspect {L}.',
      },
      say: '{L} stops receiving, and {A} writes pizza.',
      acts,
      waits: 'an answer',
      until: ({ isAnswered, seconds }) => isAnswered || seconds >= 15,
      settles: true,
      show: ({ A, seconds }) => ({ figures: stillWaiting(A, seconds) }),
      result: ({ A, L, seconds }) =>
        A.answer || !L.leads
          ? unexpected('The cluster did not stop.')
          : `Pizza has waited for ${seconds} s, and {L} still leads. Every replica looks healthy.`,
    },
    {
      title: 'With the rule',
      cluster: { protocol: 'raft', seats: 5 },
      say: 'The same with one more rule: a leader that hears no majority steps down.',
      acts,
      waits: 'a commit',
      until: ({ A, leader }) => A.answer !== null && leader !== undefined,
      show: ({ A, L }) => ({
        logs: 'committed',
        facts: factAbout([L], ({ leads }) => !leads, 'no', 'stepped down'),
        figures: answerTime(A),
      }),
      result: ({ A, L, leader }) =>
        L.leads
          ? unexpected('{L} still leads.')
          : `{L} stepped down, and ${leader?.name} took over. Pizza was committed after ${seconds(A.answer?.ms ?? 0)}.`,
    },
  ],
  verdict:
    'A leader that works only in part can be worse than a dead one. It must check that a majority answers it.',
};
