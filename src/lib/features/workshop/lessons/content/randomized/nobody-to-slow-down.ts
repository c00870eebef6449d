import { seconds } from '#protocols/shared/contract/words.ts';
import {
  act,
  allHave,
  heal,
  order,
  together,
  unexpected,
  type Lesson,
  type Seen,
  type Who,
} from '../../lesson.ts';
import { answerTime, factAbout, type AlsoShown } from '../../scenes/show.ts';

const delayMs = 10_000;
const slow = (who: Who) => together(act(who, 'Slow down my links', { links: 'all', delayMs }));
const until = ({ B }: Seen): boolean => B.answer !== null;
const took = ({ B }: Seen): string => seconds(B.answer?.ms ?? 0);

/** The names of the replicas whose batch was left out. */
const leftOut = ({ events, names }: Seen): readonly string[] =>
  events('subsetAgreed').map(({ ids }) => names(ids));

const batches = (seen: Seen): AlsoShown => ({
  facts: factAbout(
    seen.all,
    ({ name }) => leftOut(seen).includes(name),
    'no',
    'its batch was left out',
  ),
  figures: answerTime(seen.B),
});

export const nobodyToSlowDown: Lesson = {
  id: 'nobody-to-slow-down',
  title: 'Slow down the leader',
  chapter: 10,
  minutes: 6,
  goal: 'Compare a protocol with a leader and one without, while one replica is slow.',
  assumes: ['one-liar'],
  notes: {
    belief: 'To go on without a slow replica, the others need a timeout.',
    talk: 'HoneyBadger sends eleven times the messages of PBFT with four replicas. On which networks is that worth it?',
  },
  more: {
    title: 'Both side by side',
    href: '#/compare/slow-leader/4/pbft,honeybadger',
  },
  steps: [
    {
      title: 'PBFT',
      cluster: { protocol: 'pbft', seats: 4 },
      say: 'Under PBFT, {L} leads. An attacker delays all its messages by ten seconds, and {B} writes.',
      acts: [slow('L'), together(order('B', 'pizza'))],
      waits: 'the write',
      until,
      show: ({ L, B, events }) => ({
        facts: factAbout(
          [L],
          () => events('viewChangeStarted').length > 0,
          'no',
          'the others replace it after their timeout',
        ),
        figures: answerTime(B),
      }),
      result: (seen) =>
        seen.events('viewChangeStarted').length === 0
          ? unexpected('Nobody had to replace {L}.')
          : `The write took ${took(seen)}. The others waited for their timeout, and then replaced {L}. The attacker can do the same to the next primary.`,
    },
    {
      title: 'No leader',
      cluster: { protocol: 'honeybadger', seats: 4 },
      ask: {
        given:
          'In HoneyBadger, nobody leads: all four propose a batch for each slot. The messages of {L} will again take ten seconds.',
        text: 'When do the others go on without the batch of {L}?',
        answers: [
          'Never: they wait for it.',
          'After a timeout.',
          'As soon as they have agreed on three batches.',
        ],
        right: 2,
        why: 'They count batches, not seconds. If they disagree whether a batch came in time, they vote again, and a common coin ends the tie.',
      },
      say: 'The same attack on {L}, and {B} writes again.',
      acts: [slow('L'), together(order('B', 'soup'))],
      look: 'decision',
      waits: 'the write',
      until,
      settles: true,
      show: batches,
      result: (seen) =>
        leftOut(seen).includes(seen.L.name)
          ? `The write took ${took(seen)}. The others left out the batch of {L}, and no timeout was needed.`
          : unexpected('The batch of {L} came in time.'),
    },
    {
      title: 'Too late',
      say: 'The attacker leaves {L} alone. Its last delayed messages need up to ten more seconds.',
      acts: [act('L', 'Heal my links', heal)],
      look: 'decision',
      waits: 'the delayed messages',
      // A link keeps the order of its messages, so {L} stays slow until the last delayed one has arrived.
      until: (seen) => seen.seconds * 1_000 >= delayMs && allHave(seen.all, 'soup'),
      show: () => ({
        headline: 'Slot 1 is closed, without the batch of {L}.',
        logs: 'decided',
        place: 'slot',
      }),
      result: () => 'The batch of {L} has arrived at last. It changes nothing: slot 1 is closed.',
    },
    {
      title: 'Next victim',
      say: 'Now the attacker slows down {A}, and {B} writes once more.',
      acts: [slow('A'), together(order('B', 'tea'))],
      look: 'decision',
      waits: 'the write',
      until: (seen) => until(seen) && seen.B.store['lunch'] === 'tea',
      show: batches,
      result: (seen) =>
        leftOut(seen).includes(seen.A.name)
          ? `The write took ${took(seen)}. This time the batch of {A} was left out.`
          : unexpected('The batch of {A} came in time.'),
    },
  ],
  verdict:
    'A protocol with a leader is only as fast as that leader, or as its timeout. Without a leader, it is as fast as any n − f replicas, and pays with many more messages.',
};
