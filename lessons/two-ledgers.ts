import { list } from '#protocols/contract/words.ts';
import {
  act,
  allHave,
  cutOff,
  heal,
  order,
  put,
  together,
  unexpected,
  type Lesson,
} from '#lib/lesson/lesson.ts';

export const twoLedgers: Lesson = {
  id: 'two-ledgers',
  title: 'Two liars of four',
  chapter: 8,
  minutes: 12,
  notes: {
    belief: 'A Byzantine protocol is safe against anything.',
    talk: 'What is a proof of guilt worth among four banks? And among four anonymous computers?',
  },
  steps: [
    {
      title: 'Conspire',
      cluster: { protocol: 'pbft', seats: 4, pace: 'lecture' },
      ask: {
        given:
          'Four PBFT replicas tolerate one liar. Now {L} and {A} will lie together, and the honest {B} and {C} cannot reach each other.',
        text: 'What is the worst that can happen?',
        answers: [
          'The cluster stops.',
          'Nothing. The liars are outvoted.',
          '{B} and {C} execute different commands.',
        ],
        right: 2,
        why: 'Two liars and one honest replica are a quorum. The liars form one with {B}, and another with {C}.',
      },
      say: '{L} and {A} lie together. {B} loses its link to {C}, writes pizza, and is then cut off from all.',
      acts: [
        act(
          'L',
          'Lie together with {A}',
          { lie: 'PB5', with: 'A' },
          { lie: 'PB2', to: ['A', 'C'] },
        ),
        act('A', 'Lie together with {L}', { lie: 'PB5', with: 'L' }),
        together(
          act(
            'B',
            'Write lunch = pizza',
            { links: 'C', cut: 'both' },
            put('lunch', 'pizza'),
            cutOff,
          ),
        ),
      ],
      look: 'logs',
      waits: '{B} to execute pizza',
      until: ({ B }) => B.answer !== null && allHave([B], 'pizza'),
    },
    {
      title: 'Write',
      say: '{B} has executed pizza. {C} has never heard of it, and writes soup.',
      acts: [order('C', 'soup')],
      look: 'logs',
      waits: '{C} to execute slot 1',
      until: ({ C }) => C.committed > 0,
      settles: true,
      result: ({ C }) =>
        C.log[0]?.includes('pizza')
          ? unexpected('{B} and {C} both have pizza in slot 1.')
          : '{B} has executed pizza in slot 1, and {C} something else. Two honest replicas disagree for good.',
    },
    {
      title: 'Compare',
      say: '{B} comes back, and the two compare the signed votes.',
      acts: [act('B', 'Heal the links', heal)],
      look: 'evidence',
      waits: 'evidence',
      until: ({ isForked, convicted }) => isForked && convicted.length >= 2,
      result: ({ convicted }) =>
        `Their own signatures convict ${list(convicted.map(({ name }) => name))}.`,
    },
  ],
  verdict:
    'With more liars than it tolerates, PBFT can fork. The signatures then still prove who lied.',
};
