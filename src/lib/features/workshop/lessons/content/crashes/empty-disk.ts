import {
  act,
  allHave,
  answeredOrStuck,
  copies,
  crash,
  cutOff,
  hasReported,
  heal,
  isUp,
  order,
  put,
  restart,
  together,
  unexpected,
  type Lesson,
} from '../../lesson.ts';
import { factAbout, stillWaiting } from '../../scenes/show.ts';

export const emptyDisk: Lesson = {
  id: 'empty-disk',
  title: 'Back without its memory',
  chapter: 6,
  minutes: 7,
  goal: 'See how a replica of Viewstamped Replication comes back without its memory.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'A replica that has lost its memory is only behind.',
    talk: 'Why must the primary be among those who answer? What happens if two of the three lose their memory at once?',
  },
  steps: [
    {
      title: 'Write',
      cluster: { protocol: 'vr', seats: 3, switches: ['memory-only'] },
      say: 'These three run Viewstamped Replication, and keep their logs only in memory. {B} is cut off, and the primary {L} writes pizza.',
      acts: [act('B', 'Cut all links', cutOff), together(order('L', 'pizza'))],
      look: 'logs',
      waits: 'pizza to be committed',
      until: ({ L, A }) => allHave([L, A], 'pizza'),
      result: ({ B }) =>
        copies(B, 'pizza') === 0
          ? 'Pizza is committed. {L} and {A} have it, and {B} does not.'
          : unexpected('{B} has got pizza too.'),
    },
    {
      title: 'Forget',
      say: '{A} crashes, and so forgets its log. {L} has the last copy of pizza, and is cut off.',
      acts: [act('A', 'Crash', crash), act('L', 'Cut all links', cutOff)],
      look: 'logs',
      waits: 'the crash',
      until: ({ A }) => !isUp(A),
    },
    {
      title: 'Ask',
      ask: {
        given:
          '{A} will start again with an empty memory. {A} and {B} can talk, and they are two of three. {B} will write soup.',
        text: 'What happens while {L} is away?',
        answers: [
          'The two commit soup. They are a majority.',
          '{A} copies the log of {B}, and then they commit soup.',
          'Soup waits. {A} does not vote.',
        ],
        right: 2,
        why: '{A} has forgotten that it confirmed pizza. If it voted now, the two would put soup in the place of pizza.',
      },
      say: '{A} starts again, and asks the others what it has forgotten. {B} is connected again, and writes soup.',
      acts: [
        act('A', 'Restart', restart),
        together(act('B', 'Heal the links, write soup', heal, put('lunch', 'soup'))),
      ],
      look: 'logs',
      waits: 'an answer',
      until: answeredOrStuck,
      settles: true,
      show: ({ B, seconds }) => ({
        headline: '{A} needs 2 answers, one of them from the primary.',
        figures: stillWaiting(B, seconds),
      }),
      result: ({ A, B, seconds }) =>
        B.answer || !isUp(A) || A.log.length > 0
          ? unexpected('{A} did not have to wait for {L}.')
          : `Soup has waited for ${seconds} s, and {A} is still recovering. It needs answers from two others, and one of them must be the primary.`,
    },
    {
      title: 'Recover',
      say: '{L} is connected again. Watch the log of {A}.',
      acts: [act('L', 'Heal the links', heal)],
      look: 'logs',
      waits: '{A} to recover',
      until: ({ A, all, leader }) =>
        hasReported(A, 'memoryRecovered') && leader !== undefined && allHave(all, 'soup'),
      show: ({ A }) => ({
        facts: factAbout([A], (one) => hasReported(one, 'memoryRecovered'), 'yes', 'votes again'),
      }),
      result: ({ A, leader }) =>
        A.log[0]?.includes('pizza')
          ? `Both others have answered, and {A} has got the log of the primary ${leader?.name}: first pizza, then soup. {A} votes again, in its old seat.`
          : unexpected('Pizza is lost.'),
    },
  ],
  verdict:
    'A replica that has lost its memory votes again only after a majority has answered it, the newest primary among them. Until then, it counts as crashed.',
};
