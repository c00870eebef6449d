import {
  act,
  agreed,
  agreedLunch,
  allHave,
  heal,
  order,
  put,
  together,
  unexpected,
  type Lesson,
  type LessonAction,
  type ReportedReplica,
} from '../../lesson.ts';
import { factAbout, whoHas, type SeatFact } from '../../scenes/show.ts';

const split: LessonAction = { links: ['B', 'C', 'D'], cut: 'both' };
const buy = (value: string): LessonAction => ({
  send: { op: 'cas', key: 'car', expected: 'for sale', value },
});

const lunches = (all: readonly ReportedReplica[]): readonly SeatFact[] =>
  ['soup', 'pizza'].flatMap((food) =>
    factAbout(all, (one) => allHave([one], food), 'yes', `stores ${food}`),
  );

export const alwaysOpen: Lesson = {
  id: 'always-open',
  title: 'Always open',
  chapter: 2,
  minutes: 9,
  goal: 'Split a store that has no consensus, and see the other choice of the CAP theorem.',
  assumes: ['both-sides'],
  notes: {
    belief: 'Compare-and-swap is safe by itself. In a conflict, the majority wins.',
    talk: 'For which of your data is a lost write acceptable? What if the clock of one phone is ten seconds ahead?',
  },
  steps: [
    {
      title: 'Offer',
      cluster: { protocol: 'noconsensus', seats: 5 },
      ask: {
        given:
          'This store has no leader: every replica answers by itself. A shop has one car. The network will split into two and three. On each side, somebody buys the car, but only if it is still for sale.',
        text: 'Who gets the car?',
        answers: ['The buyer on the larger side.', 'Nobody, until the network heals.', 'Both.'],
        right: 2,
        why: 'Each replica compares with its own copy. On both sides, that copy says “for sale”.',
      },
      say: '{L} offers the car.',
      acts: [act('L', 'Write car = for sale', put('car', 'for sale'))],
      look: 'decision',
      waits: 'all copies',
      until: ({ all }) => all.every(({ store }) => store['car'] === 'for sale'),
    },
    {
      title: 'Split',
      say: '{L} and {A} cut their links to the other three.',
      acts: [act(['L', 'A'], 'Cut off the three', split)],
      waits: 'the partition',
      until: ({ L, A }) => L.cutTo.length >= 3 && A.cutTo.length >= 3,
    },
    {
      title: 'Buy',
      say: '{A} and {C} each buy the car if it is for sale.',
      acts: [act('A', 'Buy the car', buy('sale 1')), act('C', 'Buy the car', buy('sale 2'))],
      look: 'decision',
      waits: 'two answers',
      until: ({ A, C, isAnswered }) => isAnswered && A.answer !== null && C.answer !== null,
      settles: true,
      show: ({ A, C }) => ({
        facts: factAbout([A, C], ({ answer }) => answer?.ok, 'told', 'got the car'),
      }),
      result: ({ A, C }) =>
        A.answer?.ok && C.answer?.ok
          ? '{A} and {C} both got the car, and neither had to wait. No order of the two commands explains both answers.'
          : unexpected('One buyer heard of the other.'),
    },
    {
      title: 'Soup',
      ask: {
        given:
          'The network is still split. First the three write lunch = soup. Then the two write pizza. Then the network heals.',
        text: 'Which lunch is there in the end?',
        answers: ['Soup. It has the majority.', 'Pizza.', 'Each side keeps its own.'],
        right: 1,
        why: 'Nobody counts votes here. Each write has the time of its writer’s clock, and the later time wins.',
      },
      say: '{B} writes soup on the larger side.',
      acts: [order('B', 'soup')],
      look: 'decision',
      waits: 'three copies',
      until: ({ B, C, D }) => allHave([B, C, D], 'soup'),
    },
    {
      title: 'Pizza',
      say: '{L} writes pizza on the smaller side.',
      acts: [order('L', 'pizza')],
      look: 'decision',
      waits: 'two copies',
      until: ({ L, A, isAnswered }) => isAnswered && allHave([L, A], 'pizza'),
      show: ({ all }) => ({
        facts: lunches(all),
        figures: [whoHas(all, 'soup'), whoHas(all, 'pizza')],
      }),
      result: () => 'Both writers were told “written”. Three have soup, and two have pizza.',
    },
    {
      title: 'Heal',
      say: 'The network heals. The replicas compare their copies.',
      acts: [together(act(['L', 'A'], 'Heal the links', heal))],
      look: 'decision',
      waits: 'equal copies',
      until: (seen) => {
        const car = agreed(seen.all, ({ store }) => store['car']);
        const hasOneCar = seen.all.every(({ store }) => store['car'] === car);
        return hasOneCar && allHave(seen.all, agreedLunch(seen));
      },
      settles: true,
      show: (seen) => ({
        facts: lunches(seen.all),
        figures: [whoHas(seen.all, agreedLunch(seen))],
      }),
      result: (seen) =>
        agreedLunch(seen) === 'pizza'
          ? `All ${seen.all.length} have pizza, which was written later. {B} lost a write, and got no error. One sale of the car is gone too.`
          : unexpected(`All have ${agreedLunch(seen)}. The clock of {L} may be behind.`),
    },
  ],
  verdict:
    'This is the other choice of the CAP theorem. While the network is split, choose between an answer and one order. This store always answers, so it can sell a car twice and lose a write.',
  more: {
    href: '#/compare/last-car/5/raft,noconsensus',
    title: 'Sell the car with and without consensus',
  },
};
