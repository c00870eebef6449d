import { seconds } from '#protocols/contract/words.ts';
import { act, put, together, unexpected, type Lesson } from '../lesson.ts';
import { answerTime, factAbout } from '../show.ts';

const buy = (who: 'A' | 'B', value: string) =>
  together(
    act(who, 'Buy the car', { send: { op: 'cas', key: 'car', expected: 'for sale', value } }),
  );

export const fourCompanies: Lesson = {
  id: 'four-companies',
  title: 'Four companies, no boss',
  chapter: 12,
  minutes: 8,
  goal: 'See how companies that do not trust each other keep one ledger.',
  assumes: ['one-liar'],
  notes: {
    belief: 'This needs a blockchain with mining.',
    talk: 'Save what was signed, and check it with “npm run verify”. What would a chain of hashes add for an auditor?',
  },
  steps: [
    {
      title: 'Offer',
      cluster: { protocol: 'pbft', seats: 4 },
      say: 'Four companies keep one register of cars. Each runs one replica. {L} offers a car.',
      acts: [act('L', 'Write car = for sale', put('car', 'for sale'))],
      look: 'logs',
      waits: 'a commit',
      until: ({ L }) => L.answer !== null,
    },
    {
      title: 'Buy',
      ask: {
        given:
          '{A} and {B} will buy the car at the same moment. There is no boss, no mining and no chain of blocks.',
        text: 'Can the car be sold twice?',
        answers: [
          'Yes, without a blockchain it can.',
          'Yes, until more blocks confirm one sale.',
          'No. One sale is final at once.',
        ],
        right: 2,
        why: 'Mining is for networks that anybody can join. These four know each other, so they can simply vote.',
      },
      say: '{A} and {B} both buy the car, if it is still for sale.',
      acts: [buy('A', 'buyer 1'), buy('B', 'buyer 2')],
      look: 'decision',
      waits: 'two answers',
      until: ({ isAnswered }) => isAnswered,
      settles: true,
      show: ({ A, B }) => ({
        facts: [
          ...factAbout([A, B], ({ answer }) => answer?.ok, 'yes', 'got the car'),
          ...factAbout(
            [A, B],
            ({ answer }) => answer?.ok === false,
            'no',
            'was refused: the car is no longer for sale',
          ),
        ],
        figures: [A, B].filter(({ answer }) => answer?.ok).flatMap(answerTime),
      }),
      result: ({ A, B }) => {
        const [first, second] = A.answer?.ok ? [A, B] : [B, A];
        return first.answer?.ok && second.answer?.ok === false
          ? `${first.name} got the car in ${seconds(first.answer.ms)}. ${second.name} was refused: it was no longer for sale.`
          : unexpected('There were not two buyers for one car.');
      },
    },
  ],
  verdict:
    'Known members need no mining: their votes give one order, which is final at once. They need PBFT only if one of them may lie. Most networks of Hyperledger Fabric trust their members, and use Raft.',
};
