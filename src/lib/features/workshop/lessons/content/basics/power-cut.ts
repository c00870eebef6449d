import {
  act,
  allHave,
  copies,
  crash,
  get,
  isUp,
  order,
  restart,
  together,
  unexpected,
  type Lesson,
  type LessonStep,
} from '../../lesson.ts';
import { answerFact, countOf } from '../../scenes/show.ts';

const write: Omit<LessonStep, 'say'> = {
  title: 'Write',
  acts: [order('A', 'pizza')],
  look: 'logs',
  waits: 'all copies',
  until: ({ all, isAnswered }) => isAnswered && allHave(all, 'pizza'),
};
const outage: LessonStep = {
  title: 'Crash',
  say: 'All three have committed pizza. Now the power fails.',
  acts: [together(act('all', 'Crash', crash))],
  waits: 'three crashes',
  until: ({ all }) => !all.some(isUp),
};
const read: LessonStep = {
  title: 'Read',
  say: 'The power is back. {A} asks for the lunch.',
  acts: [
    act('A', 'Restart, and read', restart, get('lunch')),
    act(['L', 'B'], 'Restart', restart),
  ].map(together),
  look: 'logs',
  waits: 'an answer',
  until: ({ A }) => A.answer !== null,
  show: ({ A, all }) => ({
    facts: [...answerFact(A, 0), ...answerFact(A, 1)],
    figures: [
      countOf('Logs with pizza', all.filter((one) => copies(one, 'pizza') > 0).length, all.length),
    ],
  }),
};

export const powerCut: Lesson = {
  id: 'power-cut',
  title: 'Power cut',
  chapter: 3,
  minutes: 6,
  goal: 'Find out what a write needs to survive a power cut of all replicas.',
  assumes: ['one-list'],
  notes: {
    belief: 'A majority said yes, so the data is safe.',
    talk: 'Which parts between a program and its disk can say “stored” too early?',
  },
  steps: [
    {
      ...write,
      cluster: { protocol: 'raft', seats: 3, bug: 'entries-not-persisted' },
      ask: {
        given:
          'To be faster, these three replicas say “stored” while an entry is only in their memory. All three will confirm pizza. Then the power fails.',
        text: 'Where is pizza afterwards?',
        answers: ['Nowhere.', 'On all three. It was committed.', 'At least on the leader.'],
        right: 0,
        why: 'A majority helps only if its members remember what they have confirmed.',
      },
      say: '{A} writes pizza.',
    },
    outage,
    {
      ...read,
      settles: true,
      result: ({ A }) =>
        A.answer?.value === null
          ? '{A} was told “written”, and now reads that there is no lunch. A committed entry is lost.'
          : unexpected(`{A} read ${A.answer?.value}.`),
    },
    {
      ...write,
      cluster: { protocol: 'raft', seats: 3 },
      say: 'The same again. Now each replica writes to its disk before it answers.',
    },
    outage,
    {
      ...read,
      result: ({ A }) =>
        A.answer?.value === 'pizza'
          ? 'With entries on the disks, {A} reads pizza after the same power cut.'
          : unexpected('Pizza is lost.'),
    },
  ],
  verdict:
    'If data must survive a power cut of all replicas, each must write to its disk first, and answer afterwards.',
};
